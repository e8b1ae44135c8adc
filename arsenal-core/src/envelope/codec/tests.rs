//! The bytes of envelopes and answers, which nodes of different releases exchange.

use std::time::Duration;

use super::*;
use crate::{
    answer::{HttpReply, Payload},
    error::Code,
};

fn envelope(arguments: OwnedArguments) -> Envelope {
    Envelope {
        operation: String::from("process.list"),
        schema_digest: 7,
        principal: Principal::local_reader(),
        request_id: RequestId::from_client("r-1").unwrap(),
        trace_context: None,
        last_event_id: None,
        idempotency_key: None,
        sent_at_ms: 1_700_000_000_000,
        time_left_ms: 900,
        mode: Mode::Cluster,
        arguments,
    }
}

/// The bytes that nodes of this wire version have exchanged since it exists. A change here
/// breaks rolling upgrades: raise the version instead.
const GOLDEN_HEADER: &str = r#"{"operation":"process.list","schema_digest":7,"principal":{"name":"local","role":"read","is_authenticated":false},"request_id":"r-1","sent_at_ms":1700000000000,"time_left_ms":900,"mode":"cluster","http":{"template":"/a/{b}","path":"/a/x%2Fy","query":"limit=1"},"headers":[["x-trace","1"]]}"#;

#[test]
fn an_http_envelope_keeps_its_bytes_over_releases() {
    let mut headers = HeaderMap::new();
    headers.insert("x-trace", HeaderValue::from_static("1"));
    let request = HttpArguments {
        template: String::from("/a/{b}"),
        path: String::from("/a/x%2Fy"),
        query: String::from("limit=1"),
    };
    let body = Bytes::from_static(b"\x00raw\xff");
    let bytes = envelope(OwnedArguments::Http { request, headers, body }).encode();

    let mut golden = vec![1];
    golden.extend(u32::try_from(GOLDEN_HEADER.len()).unwrap().to_le_bytes());
    golden.extend(GOLDEN_HEADER.bytes());
    golden.extend(b"\x00raw\xff");
    assert_eq!(String::from_utf8_lossy(&bytes), String::from_utf8_lossy(&golden));

    let back = Envelope::decode(bytes).unwrap();
    let OwnedArguments::Http { request, headers, body } = back.arguments else {
        panic!("another form")
    };
    assert_eq!(request.path, "/a/x%2Fy");
    assert_eq!(headers["x-trace"], "1");
    assert_eq!(&body[..], b"\x00raw\xff");
}

/// The bytes that nodes of wire version 2 exchange. A change here breaks rolling upgrades.
const GOLDEN_BINARY: &[u8] = b"\x02\x39\0\0\0\x0cprocess.list\x07\x05local\x01\0\x03r-1\0\0\0\x80\xd0\x95\xff\xbc\x31\x84\x07\0\x01\x06/a/{b}\x08/a/x%2Fy\x00\0{}";

#[test]
fn a_binary_envelope_keeps_its_bytes_over_releases() {
    let request = HttpArguments {
        template: String::from("/a/{b}"),
        path: String::from("/a/x%2Fy"),
        query: String::new(),
    };
    let headers = HeaderMap::new();
    let body = Bytes::from_static(b"{}");
    let sent = envelope(OwnedArguments::Http { request, headers, body });
    let bytes = sent.clone().encode_for(2);
    assert_eq!(bytes.escape_ascii().to_string(), GOLDEN_BINARY.escape_ascii().to_string());
    assert_eq!(sent.clone().encode_for(3), bytes, "a later node reads it, too");
    let read = |bytes| format!("{:?}", Envelope::decode(bytes).unwrap());
    assert_eq!(read(bytes), read(sent.encode_for(1)));
    for length in 0..GOLDEN_BINARY.len() - 2 {
        let cut = Envelope::decode(GOLDEN_BINARY[..length].to_vec().into());
        assert!(cut.is_err(), "cut at {length}");
    }
}

/// The header of the envelope of a caller whom the program has identified. A change here breaks rolling upgrades.
const GOLDEN_CALLER: &str = r#"{"operation":"process.list","schema_digest":7,"principal":{"name":"caller:Member:ada","role":"nobody","is_authenticated":true},"request_id":"r-1","sent_at_ms":1700000000000,"time_left_ms":900,"mode":"cluster","identities":[{"name":"caller:Member:ada","value":{"name":"ada"}}],"address":"192.0.2.7"}"#;

fn with_header(header: &str) -> Bytes {
    let length = u32::try_from(header.len()).unwrap().to_le_bytes();
    [&[1], &length[..], header.as_bytes(), b"{}"].concat().into()
}

#[test]
fn the_envelope_of_a_caller_keeps_its_bytes_in_every_version() {
    let received = Envelope::decode(with_header(GOLDEN_CALLER)).unwrap();
    let caller = &received.principal;
    assert_eq!(&**caller.identities()[0].name(), "caller:Member:ada");
    assert_eq!(caller.origin().address, "192.0.2.7".parse().ok());
    for version in [1, 2] {
        assert_eq!(received.clone().encode_for(version), with_header(GOLDEN_CALLER));
    }
}

#[test]
fn only_the_address_of_a_caller_without_a_role_travels() {
    let address: IpAddr = "192.0.2.7".parse().unwrap();
    let sent = |principal: Principal, version| {
        let arguments = OwnedArguments::Json(Bytes::from_static(b"{}"));
        Envelope { principal, ..envelope(arguments) }.encode_for(version)
    };
    for version in [1, 2] {
        let operator = Principal::new("token:ada", Role::Admin);
        assert_eq!(sent(operator.clone().with_address(address), version), sent(operator, version));
        let anonymous = sent(Principal::nobody().with_address(address), version);
        let received = Envelope::decode(anonymous).unwrap().principal;
        assert_eq!(received, Principal::nobody().with_address(address));
    }
}

#[test]
fn a_typed_answer_keeps_its_bytes_over_releases() {
    const GOLDEN: &[u8] =
        b"\x01\x02{\"status\":201,\"headers\":[[\"set-cookie\",\"a=1\"],[\"set-cookie\",\"b=2\"]],\
        \"body_kind\":\"bytes\",\"is_replayed\":false}\nline\n\xff";
    let mut headers = HeaderMap::new();
    for cookie in ["a=1", "b=2"] {
        headers.append("set-cookie", HeaderValue::from_static(cookie));
    }
    let mut reply = HttpReply::new(headers, Payload::Bytes(Bytes::from_static(b"line\n\xff")));
    reply.set_status(201);
    assert_eq!(encode_answer(Ok(reply.into())), GOLDEN);
    assert_eq!(encode_answer(decode_answer(Bytes::from_static(GOLDEN)).unwrap()), GOLDEN);
}

#[test]
fn an_error_keeps_its_fields_and_rules() {
    let problem = serde_json::json!({
        "type": "urn:arsenal:problem:invalid_input",
        "title": "Invalid input",
        "status": 422,
        "detail": "too long",
        "code": "invalid_input",
        "violations": [
            { "in": "body", "name": "a", "pointer": "/a", "message": "m", "rule": "max_length", "limit": 3 },
        ],
        "allowed": 3,
    });
    let sent = [&b"\x01\x01"[..], problem.to_string().as_bytes()].concat();
    let error = decode_answer(sent.into()).unwrap().unwrap_err();
    assert_eq!(error.field::<u32>("allowed"), Some(3));
    let again = encode_answer(Err(error));
    assert_eq!(serde_json::from_slice::<serde_json::Value>(&again[2..]).unwrap(), problem);
}

#[test]
fn roles_and_modes_keep_their_numbers_over_releases() {
    let roles = [Role::Nobody, Role::Read, Role::Operate, Role::Admin];
    let modes = [Mode::Cluster, Mode::Simulated];
    assert_eq!(postcard::to_vec(&roles).unwrap(), [0, 1, 2, 3]);
    assert_eq!(postcard::to_vec(&modes).unwrap(), [0, 1]);
}

#[test]
fn a_binary_envelope_has_everything_that_the_one_in_json_has() {
    let mut headers = HeaderMap::new();
    headers.append("x-trace", HeaderValue::from_static("1"));
    headers.append("x-trace", HeaderValue::from_static("2"));
    let request = HttpArguments {
        template: String::from("/a"),
        path: String::from("/a"),
        query: String::from("b=1"),
    };
    let http = OwnedArguments::Http { request, headers, body: Bytes::from_static(b"\x00raw\xff") };
    for arguments in [http, OwnedArguments::Json(Bytes::from_static(b"{}"))] {
        let sent = Envelope {
            trace_context: Some(String::from("00-1-2-01")),
            idempotency_key: Some(String::from("key")),
            last_event_id: Some(String::from("b=7")),
            mode: Mode::Simulated,
            ..envelope(arguments)
        };
        let [json, binary] = [1, 2].map(|version| {
            format!("{:?}", Envelope::decode(sent.clone().encode_for(version)).unwrap())
        });
        assert_eq!(json, binary);
    }
}

#[test]
fn a_header_of_any_text_arrives() {
    let mut headers = HeaderMap::new();
    headers.insert("x-note", HeaderValue::from_bytes("Käse".as_bytes()).unwrap());
    let back = header_map(texts(&headers)).unwrap();
    assert_eq!(back["x-note"].as_bytes(), "Käse".as_bytes());
}

#[test]
fn more_headers_than_a_request_has_are_refused() {
    let decoded = |count: usize| {
        let texts = vec![(String::from("x-trace"), String::from("1")); count];
        let headers = serde_json::to_string(&texts).unwrap();
        let header = GOLDEN_HEADER.replace(r#"[["x-trace","1"]]"#, &headers);
        let mut bytes = vec![1];
        bytes.extend(u32::try_from(header.len()).unwrap().to_le_bytes());
        bytes.extend(header.bytes());
        Envelope::decode(bytes.into()).map(drop)
    };
    assert_eq!(decoded(HEADERS_MAX), Ok(()));
    for count in [HEADERS_MAX + 1, 40_000] {
        let reason = format!("{count} headers; a request has at most 4096");
        assert_eq!(decoded(count), Err(EnvelopeError::Malformed(reason)));
    }
}

#[test]
fn a_newer_node_may_add_fields() {
    let header = GOLDEN_HEADER.replacen('{', r#"{"added_later":[1,2],"#, 1);
    let mut bytes = vec![1];
    bytes.extend(u32::try_from(header.len()).unwrap().to_le_bytes());
    bytes.extend(header.bytes());
    assert_eq!(Envelope::decode(bytes.into()).unwrap().operation, "process.list");
}

#[test]
fn garbage_is_refused_and_never_panics() {
    let good = envelope(OwnedArguments::Json(Bytes::from_static(b"{}"))).encode();
    for length in 0..good.len() - 2 {
        assert!(Envelope::decode(good.slice(..length)).is_err(), "cut at {length}");
    }
    assert_eq!(Envelope::decode(vec![9].into()).unwrap_err(), EnvelopeError::Version(9));
    assert!(Envelope::decode(vec![1, 255, 255, 255, 255, 0].into()).is_err());
    for bytes in [&b""[..], b"\x01", b"\x01\x07{}", b"\x01\x01{"] {
        assert!(decode_answer(Bytes::copy_from_slice(bytes)).is_err());
    }
}

#[test]
fn what_is_known_of_an_answer_comes_back_with_it() {
    let replayed = encode_answer(Ok(Reply::Replayed(Bytes::from_static(b"1"))));
    assert!(matches!(decode_answer(replayed), Ok(Ok(Reply::Replayed(_)))));
    let error = OperationError::not_found("gone").retry_after(Duration::from_secs(7));
    let error = error.after_run().repeated(true);
    let back = decode_answer(encode_answer(Err(error))).unwrap().unwrap_err();
    assert!(back.has_run() && back.is_replayed());
    assert_eq!(back.retry_after_s(), Some(7));
}

#[test]
fn answers_come_back() {
    let bytes = encode_answer(Ok(Reply::Json(Bytes::from_static(b"[1]"))));
    assert_eq!(bytes, Bytes::from_static(b"\x01\x00[1]"));
    assert_eq!(&decode_answer(bytes).unwrap().unwrap().into_json().unwrap()[..], b"[1]");
    let error = OperationError::not_found("no such row");
    let back = decode_answer(encode_answer(Err(error))).unwrap().unwrap_err();
    assert_eq!((back.code(), back.detail()), (&Code::NotFound, "no such row"));
    assert!(!back.has_run() && !back.is_replayed() && back.retry_after_s().is_none());
}
