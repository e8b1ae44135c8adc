//! The expansion uses no name from the user's scope, adds none to it, and needs no `unsafe` there.

#![forbid(unsafe_code)]
#![deny(warnings)]
#![allow(clippy::allow_attributes, reason = "the shadows below exist only to be in the way")]

use arsenal_core::context::NodeContext;

/// If the expansion used a short name, it would find one of these.
mod shadowed {
    #![allow(dead_code, reason = "only there to be found by mistake")]

    pub(super) struct Option;
    pub(super) struct Some;
    pub(super) struct None;
    pub(super) struct Result;
    pub(super) struct Ok;
    pub(super) struct Err;
    pub(super) struct Box;
    pub(super) struct Vec;
    pub(super) struct String;
    pub(super) struct Into;
    pub(super) mod core {}
    pub(super) mod std {}
    pub(super) mod private {
        pub(crate) type Text = String;
    }
}

#[allow(unused_imports, reason = "shadows")]
mod inside {
    use super::shadowed::*;

    /// Repeats.
    #[arsenal_core::operation(get, "/hygiene/{text}", tag = "hygiene", gather = join, target = all_nodes)]
    pub(super) async fn repeat(
        text: private::Text,
        #[param(default = 2, range(min = 1, max = 3))] times: usize,
        #[param(pattern = "^.$", length(max = 1))] separator: ::std::option::Option<private::Text>,
    ) -> ::std::result::Result<private::Text, arsenal_core::error::OperationError> {
        let separator = separator.unwrap_or_default();
        ::std::result::Result::Ok(::std::vec![text; times].join(&separator))
    }

    fn join(answers: ::std::vec::Vec<arsenal_core::answer::NodeAnswer<private::Text>>) -> usize {
        answers.into_iter().map(|answer| answer.answer.len()).sum()
    }
}

/// A module without any name in scope.
#[no_implicit_prelude]
mod bare {
    /// Counts.
    #[::arsenal_core::operation(post, "/hygiene/counts/{count}", tag = "hygiene")]
    pub(crate) async fn count(
        count: u8,
        #[param(default = 1)] by: u8,
    ) -> ::core::result::Result<u8, ::arsenal_core::error::OperationError> {
        ::core::result::Result::Ok(count.saturating_add(by))
    }
}

/// Every kind of expansion for the public, without any name in scope and through a renamed crate.
#[no_implicit_prelude]
#[allow(dead_code, clippy::option_option, reason = "it only has to compile")]
mod bare_and_renamed {
    use ::arsenal_core as renamed;
    use ::core::{option::Option as Maybe, result::Result as Outcome};
    use ::std::{string::String as Words, vec::Vec as List};

    use self::renamed::{
        answer::Cookie,
        caller::{Credentials, Identity, Scheme},
        context::NodeContext,
        error::OperationError,
        request::{Patch, PerRequest, Upload},
    };

    #[derive(renamed::Parameters)]
    #[param(crate = self::renamed)]
    struct Word(#[param(secret, length(max = 9), pattern = "^[a-z]*$", format = "word")] Words);

    #[derive(renamed::Parameters)]
    #[param(crate = self::renamed)]
    struct Marks(#[param(items(range(max = 6)))] List<u8>);

    #[derive(renamed::Parameters)]
    #[param(crate = self::renamed, rename_all = "camelCase")]
    #[schemars(extend("x-kind" = "draft"))]
    struct Draft<T, const MAX: usize> {
        #[param(length(max = MAX), items(range(min = 1)))]
        all_values: List<T>,
        #[param(length(min = 1))]
        word: Patch<Word>,
        marks: Maybe<Maybe<Marks>>,
        #[param(schema = u8, default = 1, range(max = 5))]
        level: u16,
    }

    #[derive(renamed::answer::Answer)]
    #[answer(crate = self::renamed)]
    enum Saved {
        #[answer(status = 201)]
        Created {
            #[answer(header)]
            location: Maybe<Words>,
            #[answer(cookie)]
            session: Cookie,
            #[answer(body)]
            id: u8,
        },
        #[answer(content_type = "text/csv")]
        Table(Words),
        #[answer(status = 304)]
        Unchanged,
    }

    #[derive(::core::fmt::Debug, OperationError)]
    #[problem(crate = self::renamed, status = 409, fields)]
    struct Taken {
        by: u8,
    }

    impl ::core::fmt::Display for Taken {
        fn fmt(&self, formatter: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            formatter.write_str("taken")
        }
    }

    impl ::core::error::Error for Taken {}

    impl Identity for super::Author {
        const SCHEMES: &'static [Scheme] = &[Scheme::bearer()];

        async fn identify(_: Credentials, _: &NodeContext) -> Outcome<Self, OperationError> {
            Outcome::Ok(Self)
        }

        fn id(&self) -> Words {
            Words::new()
        }
    }

    struct Transaction;

    impl PerRequest for Transaction {
        async fn create(_: &NodeContext) -> Outcome<Self, OperationError> {
            Outcome::Ok(Self)
        }
    }

    type SaveResult<T> = Outcome<T, Taken>;

    /// Saves.
    #[renamed::operation(
        post, "/hygiene/drafts/{*path}", crate = self::renamed, tag = "hygiene", accepts(json, form),
        unknown = ignore, rate = "3/m per caller", effect = changes, audit = true,
        openapi(id = "Save", tag = "Drafts", errors(409))
    )]
    async fn save(
        #[caller(scopes("write"))] _author: super::Author,
        #[per_request] _transaction: Transaction,
        #[param(name = "path")] _path: Words,
        #[param(cookie)] _theme: Maybe<Words>,
        #[param(flatten)] _draft: Draft<u8, 3>,
    ) -> SaveResult<Saved> {
        Outcome::Ok(Saved::Unchanged)
    }

    /// Attaches.
    #[renamed::operation(put, "/hygiene/file", crate = self::renamed, tag = "hygiene", access = public)]
    async fn attach(#[param(body)] _file: Upload) -> SaveResult<u8> {
        Outcome::Ok(0)
    }
}

#[derive(Clone, serde::Serialize, serde::Deserialize)]
struct Author;

#[test]
fn the_expansions_for_the_public_are_registered() {
    let registry = crate::registry_of("hygiene");
    let parameters = registry.get("hygiene.save").expect("an operation").parameters;
    let names: Vec<&str> = parameters.iter().map(|parameter| parameter.name).collect();
    assert_eq!(names, ["path", "_theme", "allValues", "word", "marks", "level"]);
}

#[test]
fn both_are_registered() {
    let registry = crate::registry_of("hygiene");
    assert!(registry.get("hygiene.repeat").is_some() && registry.get("hygiene.count").is_some());
}

#[tokio::test]
async fn both_are_plain_functions() {
    assert_eq!(inside::repeat("a".to_owned(), 2, None).await.expect("an answer"), "aa");
    assert_eq!(bare::count(1, 2).await.expect("an answer"), 3);
    drop(NodeContext::alone());
}
