//! Who reaches what: each operation of the registry and each route of Arsenal, for each kind of sender, on each surface.

use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::server::{Gallery, Request};

/// The tags of the operations that are only for operators. The test does not believe the document in this.
const CLOSED_TAGS: [&str; 3] = ["audit", "caller", "token"];

/// The one operation of the program that is only for operators.
const CLOSED_OPERATION: &str = "statistics.show";

/// The roles of the document, from the lowest to the highest.
const ROLES: [&str; 3] = ["read", "operate", "admin"];

/// Somebody who sends requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sender {
    Anonymous,
    /// A member with the header `Authorization`.
    Ada,
    /// Another member, with a cookie.
    Bob,
    /// Another kind of caller.
    Partner,
    /// Somebody who has guessed the credential of a member.
    WrongMember,
    /// Somebody who has guessed a token of Arsenal.
    WrongOperator,
    TokenFile,
    /// The holder of a named token with this role.
    Named(&'static str),
    /// An admin whose token has only the scope `statistics`.
    Scoped,
}

/// An operation, as the document for operators describes it.
#[derive(Debug)]
struct Operation {
    name: String,
    method: String,
    template: String,
    audience: Audience,
    role: String,
    /// The names of the schemes by which it identifies its caller.
    schemes: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Audience {
    Operators,
    Public,
    Callers,
    RunOwners,
}

/// A sender with a server of its own, so that no other sender has used up a rate.
struct Visit {
    gallery: Gallery,
    sender: Sender,
    /// The sender's token of Arsenal.
    token: Option<String>,
    /// The folder in which commands run.
    home: TempDir,
}

impl Operation {
    fn all(gallery: &Gallery) -> Vec<Self> {
        let document = gallery.operator("GET /openapi.json").send().expect(200);
        let mut operations = Vec::new();
        for (template, methods) in document["paths"].as_object().unwrap() {
            for (method, entry) in methods.as_object().unwrap() {
                operations.push(Self::read(template, method, entry));
            }
        }
        assert!(operations.len() > 30, "{operations:?}");
        operations
    }

    fn read(template: &str, method: &str, entry: &Value) -> Self {
        let name = entry
            .get("x-arsenal-name")
            .or_else(|| entry.get("operationId"))
            .unwrap()
            .as_str()
            .unwrap();
        let audience = match entry["x-arsenal-audience"].as_str() {
            None => Audience::Operators,
            Some("public") => Audience::Public,
            Some("callers") => Audience::Callers,
            Some(other) => {
                assert_eq!(other, "run_owners");
                Audience::RunOwners
            }
        };
        if name == CLOSED_OPERATION || CLOSED_TAGS.contains(&name.split('.').next().unwrap()) {
            assert_eq!(audience, Audience::Operators, "{name}");
        }
        let requirements = entry["security"].as_array().into_iter().flatten();
        let schemes = requirements.flat_map(|schemes| schemes.as_object().unwrap().keys().cloned());
        Self {
            name: name.to_owned(),
            method: method.to_uppercase(),
            template: template.to_owned(),
            audience,
            role: entry["x-arsenal-access"].as_str().unwrap().to_owned(),
            schemes: schemes.collect(),
        }
    }

    fn captures(&self) -> impl Iterator<Item = &str> {
        self.template.split('{').skip(1).map(|rest| rest.split_once('}').unwrap().0)
    }

    /// Returns the method and a path, in which each capture is `1`.
    fn request_line(&self) -> String {
        let fill = |path: String, name| path.replace(&format!("{{{name}}}"), "1");
        format!("{} {}", self.method, self.captures().fold(self.template.clone(), fill))
    }

    fn has_scheme(&self, name: &str) -> bool {
        self.schemes.iter().any(|scheme| scheme == name)
    }

    /// Returns true if the manual lets a sender call the operation.
    fn admits(&self, sender: Sender) -> bool {
        let is_member = matches!(sender, Sender::Ada | Sender::Bob);
        match self.audience {
            Audience::Public => sender != Sender::WrongMember || !self.has_scheme("Token"),
            Audience::Callers if sender == Sender::Partner => self.has_scheme("X-Api-Key"),
            Audience::Callers => is_member && self.has_scheme("Token"),
            Audience::RunOwners => {
                is_member || (sender != Sender::Named("monitor") && self.admits_operator(sender))
            }
            Audience::Operators => self.admits_operator(sender),
        }
    }

    fn admits_operator(&self, sender: Sender) -> bool {
        let rank = |role: &str| ROLES.iter().position(|known| *known == role);
        let has_tag = |tag| self.name.split('.').next() == Some(tag);
        let is_in_scope = sender != Sender::Scoped
            || ["statistics", "caller", "operation"].into_iter().any(has_tag);
        match sender.role() {
            None => false,
            Some("monitor") => self.role == "read" && self.name != CLOSED_OPERATION,
            Some(role) => is_in_scope && rank(role) >= rank(&self.role),
        }
    }
}

impl Sender {
    fn role(self) -> Option<&'static str> {
        match self {
            Self::TokenFile | Self::Scoped => Some("admin"),
            Self::Named(role) => Some(role),
            Self::Anonymous
            | Self::Ada
            | Self::Bob
            | Self::Partner
            | Self::WrongMember
            | Self::WrongOperator => None,
        }
    }

    /// Returns the sender's credential of the program, if any.
    fn credential(self) -> Option<Credential> {
        let (scheme, header, prefix, secret) = match self {
            Self::Ada => ("Token", "authorization", "Token ", "token-of-ada"),
            Self::WrongMember => ("Token", "authorization", "Token ", "guessed"),
            Self::Bob => ("session", "cookie", "session=", "token-of-bob"),
            Self::Partner => ("X-Api-Key", "x-api-key", "", "partner-with-print"),
            Self::Anonymous
            | Self::WrongOperator
            | Self::TokenFile
            | Self::Named(_)
            | Self::Scoped => return None,
        };
        Some(Credential { scheme, header, prefix, secret })
    }
}

/// A credential of the program, with the way in which it is sent.
struct Credential {
    scheme: &'static str,
    header: &'static str,
    prefix: &'static str,
    secret: &'static str,
}

impl Visit {
    fn of(sender: Sender) -> Self {
        let gallery = Gallery::start_with(&[("ARSENAL_NO_LOCAL_READS", "true")]);
        let create = |body: Value| {
            let created = gallery.operator("POST /api/v1/access/tokens/tried").json(&body).send();
            created.expect(201)["token"].as_str().unwrap().to_owned()
        };
        let token = match sender {
            Sender::TokenFile => Some(gallery.token.clone()),
            Sender::WrongOperator => Some(gallery.token.chars().rev().collect()),
            Sender::Named(role) => Some(create(json!({ "role": role }))),
            Sender::Scoped => Some(create(json!({ "role": "admin", "scopes": ["statistics"] }))),
            Sender::Anonymous
            | Sender::Ada
            | Sender::Bob
            | Sender::Partner
            | Sender::WrongMember => None,
        };
        Self { gallery, sender, token, home: TempDir::new().unwrap() }
    }

    fn request(&self, line: &str) -> Request {
        let request = self.gallery.request(line);
        match (&self.token, self.sender.credential()) {
            (Some(token), _) => request.header("authorization", &format!("Bearer {token}")),
            (None, Some(Credential { header, prefix, secret, .. })) => {
                request.header(header, &format!("{prefix}{secret}"))
            }
            (None, None) => request,
        }
    }

    fn passes_over_http(&self, operation: &Operation) -> bool {
        let request = self.request(&operation.request_line());
        let has_body = !["GET", "DELETE"].contains(&operation.method.as_str());
        let response = if has_body { request.json(&json!({})) } else { request }.send();
        ![401, 403].contains(&response.status)
    }

    fn passes_over_mcp(&self, operation: &Operation) -> bool {
        let values: Value = operation.captures().map(|name| (name, "1")).collect();
        let arguments = json!({ "operation": operation.name, "arguments": values });
        let params = json!({ "name": "call_operation", "arguments": arguments });
        let message =
            json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params });
        let request =
            self.request("POST /mcp").header("accept", "application/json, text/event-stream");
        let response = request.json(&message).send();
        if response.status != 200 {
            return false;
        }
        let content = response.json()["result"]["structuredContent"].take();
        // To somebody who may not call it, an operation does not exist.
        let is_hidden =
            content["status"] == 404 && content["detail"].to_string().contains(&operation.name);
        !is_hidden && content["status"] != 401 && content["status"] != 403
    }

    fn passes_as_command(&self, operation: &Operation) -> bool {
        const ACCESS_REFUSED: i32 = 5;
        let mut command = Command::new(env!("CARGO_BIN_EXE_gallery"));
        command.args(operation.name.replace('_', "-").split('.'));
        command.args(operation.captures().map(|_| "1")).arg("--yes");
        command.current_dir(self.home.path()).env_clear().env("HOME", self.home.path());
        command.env("ARSENAL_SERVER", &self.gallery.address).stdin(Stdio::null());
        command.envs(self.token.iter().map(|token| ("ARSENAL_TOKEN", token)));
        if let Some(Credential { scheme, secret, .. }) = self.sender.credential() {
            command.env("ARSENAL_SCHEME", scheme).env("ARSENAL_CREDENTIAL", secret);
        }
        if operation.name == "picture.put" {
            command.args(["-f", "-"]);
        }
        let output = command.output().unwrap();
        let lacks_scheme =
            String::from_utf8_lossy(&output.stderr).contains("ARSENAL_SCHEME must be");
        output.status.code() != Some(ACCESS_REFUSED) && !lacks_scheme
    }
}

const OUTSIDERS: [Sender; 6] = [
    Sender::Anonymous,
    Sender::Ada,
    Sender::Bob,
    Sender::Partner,
    Sender::WrongMember,
    Sender::WrongOperator,
];

const OPERATORS: [Sender; 6] = [
    Sender::TokenFile,
    Sender::Named("monitor"),
    Sender::Named("read"),
    Sender::Named("operate"),
    Sender::Named("admin"),
    Sender::Scoped,
];

/// Compares a surface with the manual, for each sender and operation. `expects` may make exceptions from the manual's rule.
fn compare(passes: fn(&Visit, &Operation) -> bool, expects: fn(&Operation, Sender) -> bool) {
    let mut differences = Vec::new();
    for sender in OUTSIDERS.into_iter().chain(OPERATORS) {
        let visit = Visit::of(sender);
        for operation in Operation::all(&visit.gallery) {
            let has_passed = passes(&visit, &operation);
            if has_passed != expects(&operation, sender) {
                differences.push(format!("{sender:?}, {}: passed = {has_passed}", operation.name));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn over_http_each_sender_reaches_what_the_manual_says() {
    compare(Visit::passes_over_http, Operation::admits);
}

#[test]
fn over_mcp_each_sender_reaches_what_the_manual_says() {
    // The endpoint refuses wrong credentials before it knows the operation.
    compare(Visit::passes_over_mcp, |operation, sender| {
        operation.admits(sender) && !matches!(sender, Sender::WrongMember | Sender::WrongOperator)
    });
}

#[test]
fn with_commands_each_sender_reaches_what_the_manual_says() {
    // A command does not drop a credential that was named for it, even if its operation also admits everybody.
    compare(Visit::passes_as_command, |operation, sender| {
        let has_callers = operation.has_scheme("Token") || operation.has_scheme("X-Api-Key");
        let fits = sender.credential().is_none_or(|sent| operation.has_scheme(sent.scheme));
        operation.admits(sender) && (fits || !has_callers)
    });
}

#[test]
fn documents_and_pages_show_outsiders_only_open_operations() {
    for sender in OUTSIDERS.into_iter().chain([Sender::TokenFile]) {
        let visit = Visit::of(sender);
        let lists = ["/openapi.json", "/openapi-3.0.json", "/docs/index.json"]
            .map(|path| visit.request(&format!("GET {path}")).send());
        for operation in Operation::all(&visit.gallery) {
            let is_shown = operation.audience != Audience::Operators || sender == Sender::TokenFile;
            let page = visit.request(&format!("GET /docs/operations/{}", operation.name)).send();
            assert_eq!(page.status == 200, is_shown, "{sender:?}, {operation:?}");
            for list in &lists {
                let has_entry = list.text().contains(&format!("\"{}\"", operation.name));
                assert_eq!(has_entry, is_shown, "{sender:?}, {operation:?}");
            }
        }
    }
}

#[test]
fn outsiders_get_only_the_probes_and_the_sign_in_of_arsenal() {
    for sender in OUTSIDERS {
        let visit = Visit::of(sender);
        let status = |line| visit.request(line).send().status;
        for line in ["GET /metrics", "POST /-/session/codes", "GET /-/live", "GET /metrics/"] {
            assert_eq!(status(line), 401, "{sender:?}, {line}");
        }
        assert_eq!(status("GET /docs/"), 200, "{sender:?}");
        // The probes need no credentials, and refuse an `Authorization` that has no token of Arsenal.
        let has_authorization =
            matches!(sender, Sender::Ada | Sender::WrongMember | Sender::WrongOperator);
        for line in ["GET /healthz", "GET /readyz"] {
            assert_eq!(
                status(line),
                if has_authorization { 401 } else { 200 },
                "{sender:?}, {line}"
            );
        }
    }
}

#[test]
fn the_sign_in_of_operators_avoids_the_root_of_the_program() {
    let gallery = Gallery::start();
    let made = gallery.operator("POST /-/session/codes").json(&json!({})).send().expect(200);
    assert!(made["path"].as_str().unwrap().starts_with("/docs/#"), "{made}");
}
