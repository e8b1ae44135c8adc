//! The media types of files, by their extensions.

/// The media type of bytes of an unknown kind.
pub const BYTES_MEDIA_TYPE: &str = "application/octet-stream";

/// The media type of a form without files.
pub const FORM_MEDIA_TYPE: &str = "application/x-www-form-urlencoded";

/// The media type of a form that may have files.
pub const MULTIPART_MEDIA_TYPE: &str = "multipart/form-data";

/// The extensions that are common on the web. Of two extensions for one type, the usual one comes first.
const BY_EXTENSION: [(&str, &str); 36] = [
    ("avif", "image/avif"),
    ("css", "text/css; charset=utf-8"),
    ("csv", "text/csv; charset=utf-8"),
    ("docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"),
    ("gif", "image/gif"),
    ("gz", "application/gzip"),
    ("html", "text/html; charset=utf-8"),
    ("htm", "text/html; charset=utf-8"),
    ("ico", "image/x-icon"),
    ("ics", "text/calendar; charset=utf-8"),
    ("jpg", "image/jpeg"),
    ("jpeg", "image/jpeg"),
    ("js", "text/javascript; charset=utf-8"),
    ("mjs", "text/javascript; charset=utf-8"),
    ("json", "application/json"),
    ("md", "text/markdown; charset=utf-8"),
    ("mp3", "audio/mpeg"),
    ("mp4", "video/mp4"),
    ("ogg", "audio/ogg"),
    ("otf", "font/otf"),
    ("pdf", "application/pdf"),
    ("png", "image/png"),
    ("svg", "image/svg+xml"),
    ("tar", "application/x-tar"),
    ("ttf", "font/ttf"),
    ("txt", "text/plain; charset=utf-8"),
    ("wasm", "application/wasm"),
    ("wav", "audio/wav"),
    ("webm", "video/webm"),
    ("webmanifest", "application/manifest+json"),
    ("webp", "image/webp"),
    ("woff", "font/woff"),
    ("woff2", "font/woff2"),
    ("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    ("xml", "application/xml"),
    ("zip", "application/zip"),
];

/// Returns the media type of a file by the extension of its name, in any case.
pub fn media_type_of(name: &str) -> &'static str {
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    let known = BY_EXTENSION.iter().find(|(known, _)| known.eq_ignore_ascii_case(extension));
    known.map_or(BYTES_MEDIA_TYPE, |(_, media_type)| media_type)
}

/// Returns the usual extension of files of a media type, which may have parameters.
pub fn extension_of(media_type: &str) -> Option<&'static str> {
    let is_same = |known: &str| essence(known).eq_ignore_ascii_case(essence(media_type));
    BY_EXTENSION.iter().find(|(_, known)| is_same(known)).map(|(extension, _)| *extension)
}

/// Returns a media type without its parameters.
pub fn essence(media_type: &str) -> &str {
    media_type.split(';').next().unwrap_or_default().trim()
}

/// Returns true if a browser is known to run no script of the page in a file of this type. The type may come from a user, so
/// everything unknown counts as active: a browser also renders all kinds of XML, and takes the last type of a list.
pub(crate) fn is_passive(media_type: &str) -> bool {
    let kind = essence(media_type).to_ascii_lowercase();
    let is_medium = ["image/", "audio/", "video/"].iter().any(|family| kind.starts_with(family));
    !media_type.contains(',') && !kind.contains("xml") && (is_medium || kind == "application/pdf")
}
