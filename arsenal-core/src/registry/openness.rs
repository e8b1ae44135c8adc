//! The part of a catalogue that is for the public: its open operations, and the kinds of their callers.

use std::sync::Arc;

use super::{Registry, error::whence};
use crate::{
    context::Services,
    error::ErrorFormat,
    openapi::DocumentHead,
    spec::{
        OperationSpec,
        caller::{CallerKind, Scheme, SchemeKind},
        supplement::Audience,
    },
};

/// The facts about all open operations. They stay the same in each excerpt of a catalogue.
#[derive(Debug, Default)]
pub(super) struct Openness {
    has_open_operations: bool,
    /// Each kind of caller that an operation asks for.
    callers: Vec<CallerKind>,
    /// The kinds of callers that can start a long operation.
    run_owners: Vec<CallerKind>,
}

impl Openness {
    pub(super) fn of(operations: &[&'static OperationSpec]) -> Self {
        let long_operations = operations.iter().copied().filter(|spec| spec.is_long());
        Self {
            has_open_operations: operations.iter().any(|spec| spec.is_open()),
            callers: kinds_of(operations.iter().copied()),
            run_owners: kinds_of(long_operations),
        }
    }
}

/// Returns the kinds of callers of some operations, each once.
fn kinds_of(operations: impl Iterator<Item = &'static OperationSpec>) -> Vec<CallerKind> {
    let mut kinds: Vec<CallerKind> = Vec::new();
    for caller in operations.filter_map(|spec| spec.supplement().caller) {
        if !kinds.iter().any(|known| (known.type_id)() == (caller.kind.type_id)()) {
            kinds.push(caller.kind);
        }
    }
    kinds
}

#[doc(hidden)]
impl Registry {
    /// Returns true if any operation is public, or has callers of the program's own.
    pub fn has_open_operations(&self) -> bool {
        self.openness.has_open_operations
    }

    /// Returns true if callers without a token of Arsenal may call an operation: it is open, or it serves their runs.
    pub fn admits_outsiders(&self, spec: &OperationSpec) -> bool {
        match spec.supplement().audience {
            Audience::Operators => false,
            Audience::Public | Audience::Callers => true,
            Audience::RunOwners => !self.openness.run_owners.is_empty(),
        }
    }

    /// Returns the catalogue as callers without a token of Arsenal see it.
    #[must_use]
    pub fn for_outsiders(&self) -> Self {
        let open = self.operations.iter().copied().filter(|spec| self.admits_outsiders(spec));
        Self { is_for_outsiders: true, ..self.only(open) }
    }

    /// Returns the kinds of callers that an operation identifies.
    pub fn callers_of(&self, spec: &OperationSpec) -> &[CallerKind] {
        let supplement = spec.supplement();
        match &supplement.caller {
            Some(caller) => std::slice::from_ref(&caller.kind),
            None if supplement.audience == Audience::RunOwners => &self.openness.run_owners,
            None => &[],
        }
    }

    /// Returns the kinds of callers that any operation identifies.
    pub fn callers(&self) -> &[CallerKind] {
        &self.openness.callers
    }

    /// Returns the schemes of all callers. A scheme that several kinds share is repeated.
    pub fn schemes(&self) -> impl Iterator<Item = &'static Scheme> {
        self.callers().iter().flat_map(|kind| kind.schemes)
    }

    /// Returns true if the program gives its errors a shape of its own.
    pub fn shapes_errors(&self) -> bool {
        self.error_format.is_some()
    }
}

impl Registry {
    /// Adds the format of errors and the head of the document, if a program has put them among the services of its node. That
    /// is the one way which programs of all sizes have in common.
    pub(crate) fn presented_by(registry: Arc<Self>, services: &Services) -> Arc<Self> {
        let error_format = services.get::<ErrorFormat>().cloned();
        let head = services.get::<DocumentHead>().cloned().map(Arc::new);
        if error_format.is_none() && head.is_none() {
            return registry;
        }
        Arc::new(Self { error_format, head, ..Arc::unwrap_or_clone(registry) })
    }

    /// Returns the format of the errors of an operation; `None` for problem documents.
    pub(crate) fn error_format_of(&self, spec: &OperationSpec) -> Option<&ErrorFormat> {
        self.error_format.as_ref().filter(|_| !spec.is_built_in())
    }

    pub(crate) fn error_format(&self) -> Option<&ErrorFormat> {
        self.error_format.as_ref()
    }

    pub(crate) fn head(&self) -> Option<&DocumentHead> {
        self.head.as_deref()
    }

    pub(crate) const fn is_for_outsiders(&self) -> bool {
        self.is_for_outsiders
    }
}

/// Returns what is wrong with the callers and the ids of a catalogue.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    let kinds = kinds_of(operations.iter().copied());
    let mut problems = Vec::new();
    let mut schemes: Vec<&Scheme> = Vec::new();
    for (position, kind) in kinds.iter().enumerate() {
        let path = (kind.type_path)();
        if let Some(namesake) =
            kinds.iter().take(position).find(|other| other.name() == kind.name())
        {
            let other_path = (namesake.type_path)();
            problems.push(format!("the callers `{path}` and `{other_path}` need different names: runs and limits belong to the name"));
        }
        if kind.schemes.is_empty() {
            problems.push(format!("the caller `{path}` has no `SCHEMES`"));
        }
        for scheme in kind.schemes {
            let mistake = scheme_problem(scheme, &schemes, operations);
            problems
                .extend(mistake.map(|mistake| {
                    format!("the scheme `{}` of `{path}` {mistake}", scheme.name())
                }));
            schemes.push(scheme);
        }
    }
    problems.extend(operations.iter().filter_map(|spec| undeclared_scope(spec)));
    problems.extend(duplicate_ids(operations));
    problems
}

fn scheme_problem(
    scheme: &Scheme,
    earlier: &[&Scheme],
    operations: &[&OperationSpec],
) -> Option<String> {
    let is_name = |text: &str| {
        !text.is_empty()
            && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    };
    let place = match scheme.kind {
        SchemeKind::Authorization(name) | SchemeKind::Header(name) | SchemeKind::Cookie(name) => {
            Some(name)
        }
        SchemeKind::Basic | SchemeKind::OAuth2 { .. } | SchemeKind::OpenIdConnect(_) => None,
    };
    if !is_name(scheme.name()) || place.is_some_and(|name| !is_name(name)) {
        return Some(String::from(
            "has a name with characters other than letters, digits, `.`, `_` and `-`",
        ));
    }
    let is_taken = earlier.iter().any(|other| other.name() == scheme.name() && *other != scheme);
    if is_taken || scheme.name() == "bearer" {
        return Some(String::from(
            "has the name of another scheme; choose its name with `.named(…)`",
        ));
    }
    let is_linked = |name: &&&str| operations.iter().any(|spec| spec.name == **name);
    let unknown = scheme.issuers.iter().find(|name| !is_linked(name));
    if let Some(name) = unknown {
        return Some(format!("is `issued_by` the operation `{name}`, which does not exist"));
    }
    let needs_pointer = !scheme.issuers.is_empty() && !matches!(scheme.kind, SchemeKind::Cookie(_));
    (needs_pointer && !scheme.issued_at.is_empty() && !scheme.issued_at.starts_with('/')).then(
        || {
            format!(
                "is issued at `{}`, which is not a JSON pointer such as `/user/token`",
                scheme.issued_at
            )
        },
    )
}

/// Reports a scope that no client could ask for, because the scheme of OAuth 2 does not list it.
fn undeclared_scope(spec: &OperationSpec) -> Option<String> {
    let caller = spec.supplement().caller?;
    caller.kind.schemes.iter().find_map(|scheme| {
        let SchemeKind::OAuth2 { scopes: declared, .. } = scheme.kind else { return None };
        let scope =
            caller.scopes.iter().find(|scope| declared.iter().all(|(name, _)| name != *scope))?;
        Some(format!("{}: the scheme `{}` has no scope `{scope}`", whence(spec), scheme.name()))
    })
}

fn duplicate_ids(operations: &[&'static OperationSpec]) -> Vec<String> {
    let duplicate = |spec: &&'static OperationSpec| {
        let id = spec.supplement().openapi.id?;
        // Each pair is reported once, at the later of its names.
        let has_id = |other: &&&OperationSpec| match other.supplement().openapi.id {
            Some(other_id) => {
                other_id == id && other.name < spec.name && other.versions.overlap(spec.versions)
            }
            None => other.name == id,
        };
        let other = operations.iter().find(has_id)?;
        Some(format!("{} has the same id `{id}` as {}", whence(spec), whence(other)))
    };
    operations.iter().filter_map(duplicate).collect()
}
