//! The properties of an operation that [`OperationSpec`] has no fields for.
//!
//! That struct is released and exhaustive, so it cannot grow. `#[operation]` registers a [`Supplement`] beside each
//! specification instead. A specification that was written by hand has the default supplement: it is closed to the
//! public, reads JSON and answers with JSON.

use std::{ptr, sync::LazyLock};

use schemars::{Schema, SchemaGenerator};

use crate::{
    answer::{AnswerShape, JSON_MEDIA_TYPE},
    effect::Effect,
    lean::SharedSort as _,
    limits::{BODY_BYTES_MAX, UPLOAD_IN_JSON_BYTES_MAX},
    media_types::{FORM_MEDIA_TYPE, MULTIPART_MEDIA_TYPE},
    spec::{OperationSpec, Registration, caller::CallerArgument},
    unknown_names::UnknownNames,
};

/// The further properties of one operation.
#[derive(Clone, Copy, Debug)]
pub struct Supplement {
    /// The callers that the operation admits.
    pub audience: Audience,
    /// The argument `#[caller]`, if the function has such an argument.
    pub caller: Option<CallerArgument>,
    /// The key `effect`. Without it, the effect follows from the method.
    pub effect: Option<Effect>,
    /// The key `audit`. Without it, changes are recorded, unless the operation is open.
    pub is_audited: Option<bool>,
    /// Those who share the `rate` of the operation.
    pub rate_scope: RateScope,
    /// The treatment of fields and query parameters that the operation does not have.
    pub unknown_names: UnknownNames,
    /// The encodings in which clients may send the body.
    pub body_formats: BodyFormats,
    /// The responses of a success; `None` if the answer is plain JSON.
    pub answer: Option<&'static AnswerShape>,
    /// The fields that the errors of the operation carry; `None` if no error has fields.
    pub error_fields: Option<ErrorFieldsFn>,
    /// The names and statuses that a foreign contract prescribes for the document.
    pub openapi: OpenApiEntry,
}

/// Returns the schema of the fields of the error with a code; `None` if that error has no fields.
pub type ErrorFieldsFn = fn(&str, &mut SchemaGenerator) -> Option<Schema>;

/// The callers that an operation admits. Each variant but the first makes the operation *open*.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Audience {
    /// The holders of Arsenal's own credentials, by their role.
    #[default]
    Operators,
    /// Everybody: `access = public`.
    Public,
    /// Those whom the program identifies as the type of the argument `#[caller]`.
    Callers,
    /// Operators, and the callers who can start a long operation. Each of those sees only their own runs.
    RunOwners,
}

/// Those who share a rate limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RateScope {
    /// All callers together.
    Total,
    /// Each caller. Anonymous callers count by their address.
    Caller,
    /// Each address of a client.
    Address,
}

/// The encodings in which an operation accepts its body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each named")]
pub struct BodyFormats {
    /// `application/json`.
    pub json: bool,
    /// `application/x-www-form-urlencoded`.
    pub form: bool,
    /// `multipart/form-data`.
    pub multipart: bool,
    /// The whole body is one [`Upload`](crate::request::Upload), of any media type. Excludes the other formats.
    pub upload: bool,
}

/// The content of the key `openapi(…)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenApiEntry {
    /// The `operationId`, in place of the name of the operation.
    pub id: Option<&'static str>,
    /// The tags, in place of the first part of that name.
    pub tags: &'static [&'static str],
    /// The only statuses of errors that get an entry of their own. All others are described as `default`.
    pub errors: Option<&'static [u16]>,
}

impl Audience {
    /// Returns the value of `x-arsenal-audience`; `None` for a closed operation, which has no such extension.
    pub const fn as_str(self) -> Option<&'static str> {
        match self {
            Self::Operators => None,
            Self::Public => Some("public"),
            Self::Callers => Some("callers"),
            Self::RunOwners => Some("run_owners"),
        }
    }

    /// Reads the value of `x-arsenal-audience`. An unknown value leaves the operation closed.
    pub fn parse(text: &str) -> Self {
        let open = [Self::Public, Self::Callers, Self::RunOwners];
        open.into_iter().find(|audience| audience.as_str() == Some(text)).unwrap_or_default()
    }

    /// Returns true if the operation is meant for the public or for the program's own callers, and not for operators.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Public | Self::Callers)
    }
}

impl BodyFormats {
    /// The formats of an operation that does not choose any.
    pub const JSON: Self = Self { json: true, form: false, multipart: false, upload: false };

    /// Returns the formats of an operation that does not choose any, but may have files as fields or as its whole body.
    pub const fn with_files(as_fields: bool, as_body: bool) -> Self {
        Self { json: !as_fields && !as_body, form: false, multipart: as_fields, upload: as_body }
    }

    /// Returns true if a body may contain files, which are written to disk while they arrive.
    pub const fn has_uploads(self) -> bool {
        self.multipart || self.upload
    }

    /// Returns the media types of the formats that have fields.
    pub fn media_types(self) -> Vec<&'static str> {
        let formats = [
            (self.json, JSON_MEDIA_TYPE),
            (self.form, FORM_MEDIA_TYPE),
            (self.multipart, MULTIPART_MEDIA_TYPE),
        ];
        formats
            .into_iter()
            .filter_map(|(is_accepted, media_type)| is_accepted.then_some(media_type))
            .collect()
    }
}

impl OpenApiEntry {
    /// The entry of an operation without the key.
    pub const DEFAULT: Self = Self { id: None, tags: &[], errors: None };
}

impl Supplement {
    /// The supplement of an operation that uses none of these properties.
    pub const DEFAULT: Self = Self {
        audience: Audience::Operators,
        caller: None,
        effect: None,
        is_audited: None,
        rate_scope: RateScope::Total,
        unknown_names: UnknownNames::Refused,
        body_formats: BodyFormats::JSON,
        answer: None,
        error_fields: None,
        openapi: OpenApiEntry::DEFAULT,
    };

    /// Returns true if a response may be a [`Download`](crate::answer::Download).
    pub const fn has_download(&self) -> bool {
        matches!(self.answer, Some(shape) if shape.has_download())
    }

    /// Returns true if no property differs from [`Self::DEFAULT`].
    fn is_default(&self) -> bool {
        let Self {
            audience,
            caller,
            effect,
            is_audited,
            rate_scope,
            unknown_names,
            body_formats,
            answer,
            error_fields,
            openapi,
        } = *self;
        audience == Audience::Operators
            && caller.is_none()
            && effect.is_none()
            && is_audited.is_none()
            && rate_scope == RateScope::Total
            && unknown_names == UnknownNames::Refused
            && body_formats == BodyFormats::JSON
            && answer.is_none()
            && error_fields.is_none()
            && openapi == OpenApiEntry::DEFAULT
    }
}

/// The supplements that differ from the default, sorted by the address of their specifications.
static SUPPLEMENTS: LazyLock<Vec<&'static Registration>> = LazyLock::new(|| {
    let registered = inventory::iter::<Registration>();
    let mut unusual: Vec<_> = registered.filter(|entry| !entry.supplement.is_default()).collect();
    unusual.shared_sort_by_key(|entry| ptr::from_ref(entry.spec).addr());
    unusual
});

#[doc(hidden)]
impl OperationSpec {
    /// Returns the further properties of the operation. This is a search, so the path of a request keeps the result.
    pub fn supplement(&self) -> &'static Supplement {
        let address = ptr::from_ref(self).addr();
        let position =
            SUPPLEMENTS.binary_search_by_key(&address, |entry| ptr::from_ref(entry.spec).addr());
        let entry = position.ok().and_then(|position| SUPPLEMENTS.get(position));
        entry.map_or(&Supplement::DEFAULT, |entry| &entry.supplement)
    }

    /// Returns the largest body that may be held in memory as a whole. It is less than the limit of the operation if
    /// that limit is meant for uploads.
    pub fn buffered_bytes_max(&self) -> usize {
        let bytes_max = self.limits.body_bytes_max;
        if bytes_max > BODY_BYTES_MAX && self.supplement().body_formats.has_uploads() {
            return bytes_max.min(UPLOAD_IN_JSON_BYTES_MAX);
        }
        bytes_max
    }
}

impl OperationSpec {
    /// Returns the effect that the key `effect` declares, or else that of the method and the role.
    pub fn effect(&self) -> Effect {
        self.supplement()
            .effect
            .unwrap_or_else(|| Effect::of(self.method.as_str(), self.access.as_str()))
    }

    /// Returns true if the operation needs no token of Arsenal: it is public, or has callers of the program's own.
    ///
    /// [`access`](Self::access) then only says which operators may see its runs.
    pub fn is_open(&self) -> bool {
        self.supplement().audience.is_open()
    }
}
