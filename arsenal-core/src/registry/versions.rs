//! Versions of the API: the version that a request is for, and the error if it does not have the
//! operation.

use super::Registry;
use crate::{
    error::{Code, InvalidInput, OperationError, Violation, ViolationPlace},
    lean::SharedSort as _,
    spec::{OperationSpec, Version},
};

impl Registry {
    /// Sets the version of the API, which applies to requests that name none. By default, this is
    /// the newest version that an operation names in `since`.
    #[must_use]
    pub fn with_api_version(self, version: Version) -> Self {
        Self { api_version: Some(version), ..self }
    }

    /// Returns the version for requests that name none. `None` if no operation has `since`: then no
    /// operation has ended yet, either.
    pub fn api_version(&self) -> Option<Version> {
        self.api_version
    }

    /// Returns the operations of one version of the API.
    ///
    /// # Errors
    /// Fails if the version is newer than the API.
    pub fn in_version(&self, version: Version) -> Result<Self, TooNew> {
        let meant = self.meant(Some(version))?;
        Ok(self.those_of(meant))
    }

    /// Returns the operations for requests that name no version.
    #[must_use]
    pub fn in_api_version(&self) -> Self {
        self.those_of(self.api_version)
    }

    /// Checks that the operation exists in the version that a request is for.
    ///
    /// # Errors
    /// `not_found` if the operation was added later, `gone` if it was removed, `invalid_input` if
    /// the API has no such version yet; `place` and `name` say where the request named the version.
    pub fn admit_version(
        &self,
        spec: &OperationSpec,
        asked: Option<Version>,
        place: ViolationPlace,
        name: &str,
    ) -> Result<(), OperationError> {
        let meant = self.meant(asked).map_err(|too_new| too_new.violation(place, name))?;
        match meant {
            Some(version) if !spec.versions.has(version) => Err(self.absent(spec, version)),
            Some(_) | None => Ok(()),
        }
    }

    /// Returns the versions that differ from the ones before, because an operation was added or
    /// removed.
    pub(crate) fn boundaries(&self) -> Vec<Version> {
        let of = |spec: &&'static OperationSpec| [spec.versions.since, spec.versions.until];
        let mut all: Vec<Version> = self.operations.iter().flat_map(of).flatten().collect();
        all.shared_sort();
        all.dedup();
        all
    }

    /// Returns the version of the API that applies to a request. `asked` is the version that the request names, if any.
    ///
    /// # Errors
    /// Fails if the version is newer than the API.
    pub(crate) fn meant(&self, asked: Option<Version>) -> Result<Option<Version>, TooNew> {
        match (asked, self.api_version) {
            (Some(asked), Some(newest)) if asked > newest => Err(TooNew { newest }),
            (asked, newest) => Ok(asked.or(newest)),
        }
    }

    /// Returns the operations of a version; all operations if there is no version.
    pub(crate) fn those_of(&self, version: Option<Version>) -> Self {
        let operations = self.operations.iter().copied();
        let has = |spec: &&OperationSpec| version.is_none_or(|version| spec.versions.has(version));
        Self { api_version: version, ..self.only(operations.filter(has)) }
    }

    #[cold]
    fn absent(&self, spec: &OperationSpec, version: Version) -> OperationError {
        let name = spec.name;
        match (spec.versions.since, spec.versions.until) {
            (_, Some(until)) if until <= version => {
                let detail = format!(
                    "`{name}` was removed in API version {until}; the request is for {version}"
                );
                let error = OperationError::new(Code::Gone, detail);
                let replacement = spec.versions.replaced_by.and_then(|name| self.get(name));
                error.suggest(replacement.map_or_else(
                    || format!("request a version before {until}"),
                    |by| format!("use `{}`: `{} {}`", by.name, by.method.as_str(), by.path),
                ))
            }
            (since, _) => {
                let since = since.map_or_else(String::new, |since| format!(" since {since}"));
                OperationError::not_found(format!(
                    "version {version} of the API has no `{name}`: it exists{since}"
                ))
            }
        }
    }
}

/// The request named a version that the API does not have yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooNew {
    /// The newest version of the API.
    pub newest: Version,
}

impl TooNew {
    /// Returns the violation, for the place where the version was named.
    pub fn violation(self, place: ViolationPlace, name: &str) -> InvalidInput {
        let message = format!("is newer than the API, which is at version {}", self.newest);
        InvalidInput::new(vec![Violation::of(place, name, message)])
    }
}

/// Returns the newest `since`.
pub(super) fn newest(operations: &[&'static OperationSpec]) -> Option<Version> {
    operations.iter().filter_map(|spec| spec.versions.since).max()
}
