//! The attributes of Arsenal. Attribute and signature are collected, checked, then expanded.
//!
//! The user's function is always emitted first and stays a plain function. All errors are reported
//! in one compilation, each at its token.

mod answer;
mod blueprint;
mod casing;
mod detector;
mod docs;
mod error_type;
mod errors;
#[cfg(test)]
mod expansion_tests;
mod expected;
mod extractors;
mod front;
mod keys;
mod message;
mod observed;
mod operation;
mod param;
mod parameter;
mod parameter_tokens;
mod parameters;
mod path;
mod provided;
mod runtime_crate;
mod signature;
mod snake_case;
mod state;
mod thread_safe;

use proc_macro::TokenStream;

use runtime_crate::RuntimeCrate;

/// Turns a free `async fn` into an operation.
///
/// `#[operation(METHOD, "PATH", key = value, …)]`: the method is `get`, `post`, `put`, `patch` or
/// `delete`; the path is a template such as `/api/v1/items/{id}`. The first line of the doc comment
/// is the summary, the rest is the description. The doc comments of the arguments describe the
/// parameters. The function returns `Result<T, E>`, where `E` is an `OperationError` or a type that
/// derives it.
///
/// # Keys
///
/// | Key | Meaning | Default |
/// |---|---|---|
/// | `name = "item.show"` | the permanent name | tag, and the function's name without the tag's word |
/// | `tag = "item"` | the group that lists the operation | the name of the module |
/// | `target = here \| any \| node(ARG) \| owner(ARG) \| all_nodes` | the nodes that it runs on | `here` |
/// | `gather = FN` | combines the answers of all nodes, `fn(Vec<NodeAnswer<T>>) -> U` | an answer for each node; pages are merged |
/// | `require = any \| majority \| all` | the number of nodes that must answer | `any` |
/// | `partition = any \| majority \| voters` | the side of a network partition that it runs on | `majority` if it changes something on all nodes, else `any` |
/// | `access = read \| operate \| admin \| public` | the role that a caller needs; `public` lets everybody call | `read` for GET, else `operate` |
/// | `effect = reads \| changes \| destroys` | what it does, for the audit, for agents, and for commands that ask first | GET reads; DELETE and the role `admin` destroy; the rest changes |
/// | `audit = true \| false` | whether the audit and the activity record its requests | changes, unless it is public or has a `#[caller]` |
/// | `timeout = "2s"` | the time limit, after which the function is dropped at its next `.await` (`ms`, `s`, `m`, `h`) | `5s`; with `long`, `1h` |
/// | `body_limit = "64KiB"` | maximum size of the body (`B`, `KiB`, `MiB`, `GiB`) | `1MiB` |
/// | `concurrency = 8` | maximum number of concurrent runs on a node | unlimited |
/// | `rate = "100/s"` | maximum number of starts per second, minute or hour on a node (`s`, `m`, `h`); may end with `per caller`, `per address` or `in total` | unlimited |
/// | `accepts(json, form, multipart)` | the encodings of the body | `json`; `multipart` with an `Upload` |
/// | `unknown = ignore \| refuse` | the treatment of fields and query parameters that it does not have | `refuse` |
/// | `rename_all = "camelCase"` | the spelling of the parameters in the query and the body, as for serde | as in Rust |
/// | `openapi(id = "ShowItem", tag = "Items", errors(404, 422))` | the id, the tags and the listed statuses of errors in the document | the name, its tag, and the errors of the signature |
/// | `idempotent` | accepts an `Idempotency-Key`; not for GET | does not accept it |
/// | `rehearse = FN` | checks a dry run as the operation would; for `target = here` | checks the arguments only |
/// | `status = 201` | the status of a successful response | `200` |
/// | `stream` | returns `impl Stream<Item = Result<T, E>>`, served as server-sent events | one answer |
/// | `long` | answers at once with a run, which clients follow and cancel; the function reports its progress to the `NodeContext` | answers with the result |
/// | `alias = "/other/{id}"` | an additional path; can be repeated | none |
/// | `deprecated`, `deprecated = "2026-11-01"` | clients should stop using it, optionally since that day | not deprecated |
/// | `sunset = "2027-05-01"` | the day on which it is removed | none |
/// | `since = "1.2"`, `until = "2.0"` | the first version of the API with it, and the first without it | all versions |
/// | `replaced_by = "item.show"` | the operation that replaces it | none |
/// | `internal` | for requests between nodes: served, but left out of documents, lists and suggestions | documented |
/// | `call`, `call -> TYPE` | generates a function that calls the operation from Rust; see below | no such function |
/// | `crate = path` | the path of `arsenal` or `arsenal_core`, if it is renamed | the crate that exports the macro |
///
/// # Arguments
///
/// The arguments are a `NodeContext` (first), `#[state] x: T` (a value that the node has), `#[caller] x: T` or
/// `Option<T>` (a caller that the program identifies, optionally with `#[caller(scopes("…"))]`), `#[per_request] x: T` (a value
/// that is created for each request), and parameters. A parameter that the path captures comes from the path. With GET and DELETE, the
/// others come from the query; with other methods, they are fields of the JSON body. `#[param(…)]`
/// has these keys:
///
/// | Key | Meaning |
/// |---|---|
/// | `path`, `query`, `header`, `cookie`, `body` | the part of the request that contains the parameter; `body` is the whole body. The header of `api_key` is `api-key` |
/// | `name = "type"` | the name for clients |
/// | `default = 100` | the value if a request does not contain the parameter |
/// | `range(min = 1, max = 9)` | the bounds of a number |
/// | `length(min = 1, max = 9)` | the length of a text, in characters, or of a list |
/// | `pattern = "^[a-z]+$"` | a regular expression that a text matches |
/// | `items(range(…), length(…), pattern = "…")` | the rules of each item of a list |
/// | `example = "…"` | an example for the document |
/// | `values = "shop.list"` | the GET operation that lists the possible values, for forms |
/// | `deprecated` | clients should stop sending the parameter |
/// | `format = "email"` | the format in the document; it is not checked |
/// | `schema = Type` | the type whose schema describes a parameter of a type without one |
/// | `with = module` | the module whose `deserialize` reads the parameter, as for serde |
/// | `secret` | the value is never shown; not in the path, in the query only beside `query`, and without `default` or `example` |
/// | `flatten` | each field of a struct that derives `Parameters` becomes a parameter |
/// | `content_type = "image/png"` | the media type of a raw body, whose Rust type is `bytes::Bytes` or `Upload` |
///
/// # Calls from Rust
///
/// With `call`, the function `count` gets a sibling `call_count`, with the same visibility. It takes a
/// `&NodeContext` and the parameters, which must implement `serde::Serialize`, and runs the operation on the nodes of
/// its target, for the caller of that context. Its answer must implement `serde::Deserialize`:
///
/// | Operation | Answer of the call |
/// |---|---|
/// | one node | `T` |
/// | `all_nodes` | `FanOut<BTreeMap<NodeName, T>>`; `FanOut<T>` for a `Page` |
/// | `gather = FN` | `FanOut<T>`; `FanOut<U>` with `call -> U`, if the function returns another type |
/// | `stream` | `FollowedStream<T>`, of `NodeEvent<T>` for all nodes; the last argument is the id of the last event |
///
/// The guide `docs/writing-operations.md` of the repository contains an example of each.
#[proc_macro_attribute]
pub fn operation(attribute: TokenStream, item: TokenStream) -> TokenStream {
    operation::expand(attribute.into(), &item.into()).into()
}

/// Turns the fields of a struct into parameters, with the same rules as arguments.
///
/// Each field can have `#[param(…)]` and a doc comment, like an argument of `#[operation]`. The
/// struct can be an argument, a part of an argument, or flattened: `#[param(flatten)]`. The derive
/// implements `serde::Deserialize` and `schemars::JsonSchema`, so that rules, decoding and schema
/// have one source. If the struct is also part of an answer, derive `serde::Serialize`, too; its
/// `#[serde(…)]` must then name the fields as `#[param(name = …)]` does.
///
/// `#[param(rename_all = "camelCase")]` on the struct spells all fields. If the struct is also written, use
/// `#[serde(rename_all = "camelCase")]`, which holds for both directions. The struct may be generic.
///
/// A newtype, `struct Email(#[param(length(max = 254))] String);`, has its rules wherever it is used, also inside of types that
/// serde alone decodes. The place of use may add further rules.
///
/// `#[param(crate = path)]` on the struct sets the path of `arsenal` or `arsenal_core`, if it is
/// renamed.
/// `#[schemars(extend("x-key" = value))]` on the struct adds a keyword to its schema.
#[proc_macro_derive(Parameters, attributes(param, serde, schemars))]
pub fn parameters(item: TokenStream) -> TokenStream {
    parameters::expand(item.into()).into()
}

/// Makes a type the answer of operations, with its own statuses, headers, cookies and bodies.
///
/// Each variant of an enum is one response; so is a struct. The type must not implement `serde::Serialize`, which would make it
/// plain JSON. Doc comments describe the responses and the headers in the OpenAPI document.
///
/// | Attribute | On | Meaning |
/// |---|---|---|
/// | `#[answer(status = 201)]` | a variant or a struct | the status, from 200 to 399; by default that of the operation |
/// | `#[answer(content_type = "text/csv")]` | a variant or a struct | the body is a `String`, `Vec<u8>`, `Bytes` or `Download` of this type |
/// | `#[answer(body)]` | a field | the body: JSON, or another answer such as `Download` or `Redirect`. A single unnamed field needs no attribute |
/// | `#[answer(header)]` | a field | a header: `x_rate_limit` is `X-Rate-Limit`. `None` leaves it out, and a list repeats it |
/// | `#[answer(cookie)]` | a field | a `Cookie`, or an option of it, with the name of the field |
/// | `#[answer(header, name = "…")]` | a field | another name, also for a cookie |
/// | `#[answer(crate = path)]` | the type | the path of `arsenal` or `arsenal_core`, if it is renamed |
///
/// A response to GET with the status 200 and a header `ETag` or `Last-Modified` becomes 304 if the client has it already.
#[proc_macro_derive(Answer, attributes(answer))]
pub fn answer(item: TokenStream) -> TokenStream {
    answer::expand(item.into()).into()
}

#[doc(hidden)]
#[proc_macro_derive(FrontAnswer, attributes(answer))]
pub fn front_answer(item: TokenStream) -> TokenStream {
    front::reroot(answer(item).into()).into()
}

/// Turns a free `fn` that describes a child into a blueprint, from which any node can start such a
/// child.
///
/// `#[blueprint]` or `#[blueprint(name = "…", crate = path)]`: by default, the name is that of the
/// function. The arguments follow the rules of [`macro@operation`], as fields of one JSON object.
/// Places (`path`, `query`, `header`, `body`) are not available. An argument with `#[state]` comes from the node.
///
/// `#[blueprint(actor = Cart)]` names the type of the actor, by which a program declares entities, a singleton or a
/// pool, and gets their handles.
#[proc_macro_attribute]
pub fn blueprint(attribute: TokenStream, item: TokenStream) -> TokenStream {
    blueprint::expand(attribute.into(), &item.into(), RuntimeCrate::Cluster).into()
}

/// The [`macro@blueprint`] of `arsenal_actors`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_attribute]
pub fn actors_blueprint(attribute: TokenStream, item: TokenStream) -> TokenStream {
    blueprint::expand(attribute.into(), &item.into(), RuntimeCrate::Actors).into()
}

/// Lets Arsenal observe the actors of a type: `#[observed]` on its `impl Actor`, `impl ThreadLocalActor` or
/// `impl Worker`, or beside `#[ractor::actor]`.
///
/// Nothing else changes: no call that spawns, no message type, and neither the version nor the features of ractor. It
/// works with ractor 0.14.2 to 0.16, above or below `#[async_trait]`.
///
/// Arsenal then counts the messages of each actor, times its callbacks, records its failures, and can trace, pause and
/// stop it. Messages have names if `handle` matches on them, or if they are an enum that implements `Debug`.
///
/// | Key | Meaning | Default |
/// |---|---|---|
/// | `handling = "5m"` | the time that a handler or a callback may take; `"endless"` if it need not end | learnt |
/// | `handling(Watch = "endless", post_start = "1m")` | the same for single variants and callbacks | that of the type |
/// | `silence = "10m"` | the time for which a handler may wait without being woken, or `"endless"` | learnt |
/// | `backlog = "10m"` | the time for which messages may wait; `"endless"` if the actor always has work | none |
/// | `actors = 10_000` | the number of actors up to which a steady rise is no leak | 19 |
/// | `ractor = path` | the path of ractor, if it is renamed or comes through another crate | `::ractor` |
/// | `crate = path` | the path of `arsenal` or `arsenal_actors`, if it is renamed | the crate that exports the macro |
#[proc_macro_attribute]
pub fn observed(attribute: TokenStream, item: TokenStream) -> TokenStream {
    observed::expand(&attribute.into(), &item.into(), quote::quote!(::arsenal)).into()
}

/// The [`macro@observed`] of `arsenal_actors`: its expansion names that crate.
#[proc_macro_attribute]
pub fn actors_observed(attribute: TokenStream, item: TokenStream) -> TokenStream {
    observed::expand(&attribute.into(), &item.into(), RuntimeCrate::Actors.path(None)).into()
}

/// Lets an `async fn` look for problems of the program. They appear among the findings of the cluster.
///
/// The function takes a `NodeContext`, runs on each node whenever somebody asks for the findings, and returns
/// `Vec<Problem>`, `Option<Problem>`, or a `Result` of one of them. `#[detector(crate = path)]` sets the path of
/// `arsenal` or `arsenal_cluster`, if it is renamed.
#[proc_macro_attribute]
pub fn detector(attribute: TokenStream, item: TokenStream) -> TokenStream {
    detector::expand(attribute.into(), &item.into()).into()
}

/// Turns a user's own error type into an error of operations. `#[problem(…)]` on each variant of an
/// enum, or on a struct, specifies the problem that clients get.
///
/// * `status = 409`: the HTTP status, 400 to 599; required.
/// * `code = "sold_out"`: by default, the name in snake case. Clients get `<crate>.<code>`, with
///   the package's name as Rust spells it.
/// * `suggestion = "…"`: a next step for the client.
/// * `fields`: clients get the named fields as members of the problem, except the `source` and
///   those with `#[problem(skip)]`.
/// * `transparent`: replaces the other keys. The problem is that of the only field, which is an
///   `OperationError` or another error type that derives this.
/// * `crate = path`, on the type: the path of `arsenal` or `arsenal_core`, if it is renamed.
///
/// Clients get the text of `Display`; `source()` is only logged. The doc comment is the description
/// of the code in the `OpenAPI` document.
#[proc_macro_derive(OperationError, attributes(problem))]
pub fn operation_error(item: TokenStream) -> TokenStream {
    error_type::expand(item.into()).into()
}

/// Turns a type into a ractor message that Arsenal knows: its variants have names, and the messages
/// sent are counted. This replaces `RactorMessage` and `RactorClusterMessage`.
///
/// `#[message(…)]` on the type enables more features; the keys can be combined:
///
/// * `json`: operations can call and send the message. Fields implement `serde::Deserialize` and
///   `schemars::JsonSchema`, replies `serde::Serialize` and `JsonSchema`; doc comments are the
///   descriptions. Not for types with generic parameters.
/// * `cluster`: the message can be sent to other nodes, in the format of `RactorClusterMessage`.
///   Fields and replies implement `serde::Serialize` and `Deserialize`, or else `ractor::BytesConvertable`.
/// * `show`: traces may show the content of the message, formatted with `Debug`.
/// * `crate = path`: the path of `arsenal` or `arsenal_cluster`, if it is renamed.
///
/// On a variant, `#[message(skip)]` excludes it from JSON. On a field, `#[message(secret)]` keeps its value out of
/// traces, errors and records.
///
/// In JSON, a variant is named in snake case: `{"add": 5}` if it has one value, `{"move": [1, 2]}`
/// if it has several, `{"move": {"x": 1, "y": 2}}` if they have names, and `"get"` if it has only
/// the `RpcReplyPort` of a call, which is not part of the JSON. A struct is represented by its
/// content, without a name around it. `#[serde(…)]` and `#[schemars(…)]` on named fields are
/// applied.
#[proc_macro_derive(ArsenalMessage, attributes(message, rpc, serde, schemars))]
pub fn arsenal_message(item: TokenStream) -> TokenStream {
    message::expand(item.into(), RuntimeCrate::Cluster).into()
}

/// The [`macro@ArsenalMessage`] of `arsenal_actors`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(ActorsMessage, attributes(message, rpc, serde, schemars))]
pub fn actors_message(item: TokenStream) -> TokenStream {
    message::expand(item.into(), RuntimeCrate::Actors).into()
}

/// Makes the state of actors available if it is of this type, which implements `serde::Serialize`
/// and `schemars::JsonSchema` and has no generic parameters.
///
/// A field with `#[schemars(transform = arsenal::Secret)]`, at any depth, is shown as `***`.
///
/// `#[state(crate = path)]` sets the path of `arsenal` or `arsenal_cluster`, if it is renamed.
#[proc_macro_derive(ArsenalState, attributes(state))]
pub fn arsenal_state(item: TokenStream) -> TokenStream {
    state::expand(item.into(), RuntimeCrate::Cluster).into()
}

/// The [`macro@ArsenalState`] of `arsenal_actors`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(ActorsState, attributes(state))]
pub fn actors_state(item: TokenStream) -> TokenStream {
    state::expand(item.into(), RuntimeCrate::Actors).into()
}

/// The [`macro@operation`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_attribute]
pub fn front_operation(attribute: TokenStream, item: TokenStream) -> TokenStream {
    front::reroot(operation(attribute, item).into()).into()
}

/// The [`macro@blueprint`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_attribute]
pub fn front_blueprint(attribute: TokenStream, item: TokenStream) -> TokenStream {
    front::reroot(blueprint(attribute, item).into()).into()
}

/// The [`macro@detector`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_attribute]
pub fn front_detector(attribute: TokenStream, item: TokenStream) -> TokenStream {
    front::reroot(detector(attribute, item).into()).into()
}

/// The [`macro@Parameters`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(FrontParameters, attributes(param, serde, schemars))]
pub fn front_parameters(item: TokenStream) -> TokenStream {
    front::reroot(parameters(item).into()).into()
}

/// The [`macro@OperationError`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(FrontError, attributes(problem))]
pub fn front_error(item: TokenStream) -> TokenStream {
    front::reroot(operation_error(item).into()).into()
}

/// The [`macro@ArsenalMessage`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(FrontMessage, attributes(message, rpc, serde, schemars))]
pub fn front_message(item: TokenStream) -> TokenStream {
    front::reroot(arsenal_message(item).into()).into()
}

/// The [`macro@ArsenalState`] of `arsenal`: its expansion names that crate.
#[doc(hidden)]
#[proc_macro_derive(FrontState, attributes(state))]
pub fn front_state(item: TokenStream) -> TokenStream {
    front::reroot(arsenal_state(item).into()).into()
}

#[doc(hidden)]
#[proc_macro_derive(ThreadSafe)]
pub fn thread_safe(item: TokenStream) -> TokenStream {
    thread_safe::expand(item.into()).into()
}
