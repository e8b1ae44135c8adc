//! The number of rows that each node is asked for, and the request for them. Pure.

use std::collections::BTreeMap;

use bytes::Bytes;
use serde_json::{Map, Value};

use crate::{
    answer::Cursor,
    arguments::{HttpArguments, OwnedArguments},
    decode::{is_name, pairs},
    lean::CollectInserting as _,
    membership::Member,
    name::NodeName,
    spec::OperationSpec,
};

/// Number of rows of a page if neither the request nor the operation sets a limit.
const LIMIT_DEFAULT: usize = 100;

/// Returns the `limit` of the request; without one, the default of the operation.
pub(super) fn limit_of(spec: &OperationSpec, arguments: &OwnedArguments) -> usize {
    let default = || {
        let default = spec.parameter("limit")?.default?;
        usize::try_from(default().as_u64()?).ok()
    };
    given_limit(arguments).or_else(default).unwrap_or(LIMIT_DEFAULT)
}

/// Returns the `limit` of a request that was already checked.
pub(super) fn given_limit(arguments: &OwnedArguments) -> Option<usize> {
    let text = arguments.borrowed().text("limit")?;
    // The check also takes `20.0` and `2e1` as whole numbers. Adding zero drops the sign of `-0.0`.
    text.parse().ok().or_else(|| (text.parse::<f64>().ok()? + 0.0).to_string().parse().ok())
}

/// Splits `rows` over the nodes as evenly as possible. Nodes with an empty share are omitted.
pub(super) fn split(rows: usize, nodes: &[Member]) -> BTreeMap<NodeName, usize> {
    let count = nodes.len().max(1);
    let each = rows / count;
    let more = rows % count;
    nodes
        .iter()
        .enumerate()
        .map(|(index, member)| (member.name.clone(), each + usize::from(index < more)))
        .filter(|(_, share)| *share > 0)
        .collect_inserting()
}

/// Returns the request with `limit` and `cursor` replaced.
pub(super) fn with_share(
    arguments: &OwnedArguments,
    share: usize,
    cursor: Option<Cursor>,
) -> OwnedArguments {
    let cursor = cursor.and_then(|cursor| serde_json::to_value(cursor).ok());
    match arguments {
        OwnedArguments::Http { request, headers, body } => OwnedArguments::Http {
            request: HttpArguments {
                query: query_with(&request.query, share, cursor.as_ref()),
                ..request.clone()
            },
            headers: headers.clone(),
            body: body.clone(),
        },
        OwnedArguments::Json(object) => {
            OwnedArguments::Json(object_with(object, share, cursor.as_ref()))
        }
    }
}

fn query_with(query: &str, share: usize, cursor: Option<&Value>) -> String {
    let kept = pairs(query).filter(|(name, _)| !is_name(name, "limit") && !is_name(name, "cursor"));
    let mut pairs: Vec<String> = kept.map(|(name, value)| format!("{name}={value}")).collect();
    pairs.push(format!("limit={share}"));
    // A cursor is URL-safe base64: nothing in it needs encoding.
    pairs.extend(cursor.and_then(Value::as_str).map(|cursor| format!("cursor={cursor}")));
    pairs.join("&")
}

fn object_with(object: &[u8], share: usize, cursor: Option<&Value>) -> Bytes {
    let mut fields: Map<String, Value> = serde_json::from_slice(object).unwrap_or_default();
    fields.insert(String::from("limit"), share.into());
    fields.remove("cursor");
    fields.extend(cursor.map(|cursor| (String::from("cursor"), cursor.clone())));
    serde_json::to_vec(&fields).expect("a JSON object stays one").into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::membership::NodeStatus;

    fn nodes(names: &str) -> Vec<Member> {
        names
            .split(' ')
            .map(|name| Member {
                name: name.parse().unwrap(),
                generation: 1,
                status: NodeStatus::Up,
            })
            .collect()
    }

    #[test]
    fn shares_add_up_to_the_limit() {
        for rows in [0, 1, 2, 3, 100, 101] {
            let shares = split(rows, &nodes("a b c"));
            assert_eq!(shares.values().sum::<usize>(), rows);
            let most = shares.values().max();
            let least = shares.values().min();
            assert!(most.unwrap_or(&0) - least.unwrap_or(&0) <= 1);
        }
    }

    #[test]
    fn a_limit_counts_in_each_notation_that_the_check_accepts() {
        for limit in ["20", "20.0", "2e1"] {
            let arguments = OwnedArguments::Json(format!(r#"{{"limit":{limit}}}"#).into());
            assert_eq!(given_limit(&arguments), Some(20), "{limit}");
        }
    }

    #[test]
    fn only_limit_and_cursor_are_replaced() {
        let cursor = Cursor::new("x");
        let encoded = serde_json::to_value(&cursor).unwrap();
        let query = query_with("type=a%26b&lim%69t=9&cursor=old&type=c", 3, Some(&encoded));
        assert_eq!(query, "type=a%26b&type=c&limit=3&cursor=eA");
        let object = object_with(br#"{"limit":9,"type":"x","cursor":"old"}"#, 3, None);
        assert_eq!(&object[..], br#"{"limit":3,"type":"x"}"#);
    }
}
