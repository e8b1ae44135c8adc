//! Renders the HTML page with the addresses of its files and with preload hints. Pure.

use std::{collections::BTreeSet, fmt::Write as _};

use arsenal_core::lean::CollectInserting as _;

use super::{added::AddedPage, bundle::Bundle, imports::needed};

/// The placeholder for the address of the files in `index.html`.
const ASSETS: &str = "\"-/assets/";

/// The placeholder for the address of the API documentation in `index.html`.
const DOCS: &str = "\"-/docs\"";

/// The page that opens first. The other pages are loaded when the pointer or the focus comes near
/// their links.
const FIRST: &str = "pages/now.js";

/// Returns the HTML page with its files below `root`, which is empty or the mount point of the
/// dashboard, such as `/arsenal/`.
///
/// Without a prefix, the addresses are relative, because a proxy may have removed a prefix.
pub(super) fn written(bundle: &Bundle, root: &str) -> String {
    let address = |file: &str| format!("{root}-/assets/{}/{file}", bundle.version());
    let mut head = String::new();
    let page = bundle.text("index.html").unwrap_or_default();
    let named: BTreeSet<String> = modules(page).map(str::to_owned).collect_inserting();
    let entries = named.iter().cloned().chain([String::from(FIRST)]);
    for module in needed(entries, |name| bundle.text(name)).difference(&named) {
        let address = escaped(&address(module));
        writeln!(head, "  <link rel=\"modulepreload\" href=\"{address}\">")
            .expect("a string takes everything");
    }
    let added = escaped(&AddedPage::list(address).to_string());
    writeln!(head, "  <meta name=\"arsenal-pages\" content=\"{added}\">\n</head>")
        .expect("a string takes everything");
    page.replace(ASSETS, &format!("\"{}", escaped(&address(""))))
        .replace(DOCS, &format!("\"{}docs/\"", escaped(root)))
        .replacen("</head>\n", &head, 1)
}

/// Returns the modules that the HTML page itself references. Browsers load them anyway.
fn modules(page: &str) -> impl Iterator<Item = &str> {
    let files = page.split(ASSETS).skip(1).filter_map(|rest| Some(rest.split_once('"')?.0));
    files.filter(|file| file.rsplit_once('.').is_some_and(|(_, kind)| kind == "js"))
}

/// Escapes a text for an HTML attribute.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::{super::bundle::File, *};

    fn bundle() -> Bundle {
        let page =
            "<head>\n<script src=\"-/assets/app.js\"></script>\n</head>\n<a href=\"-/docs\">";
        let files = [("index.html", page), ("app.js", "import \"./view.js\";"), ("view.js", "")];
        Bundle::new(files.map(|(name, text)| {
            (name.to_owned(), File { plain: Bytes::from_static(text.as_bytes()), gzip: None })
        }))
    }

    #[test]
    fn the_page_names_its_files_by_their_contents_and_preloads_modules() {
        let bundle = bundle();
        let files = format!("-/assets/{}/", bundle.version());
        let page = written(&bundle, "");
        assert!(page.contains(&format!("<script src=\"{files}app.js\">")), "{page}");
        assert!(page.contains(&format!("\"modulepreload\" href=\"{files}view.js\"")), "{page}");
        assert_eq!(page.matches("app.js").count(), 1, "such modules are loaded anyway: {page}");
        assert!(page.contains("name=\"arsenal-pages\" content=\"["), "{page}");
        assert!(page.contains("<a href=\"docs/\">"), "{page}");
    }

    #[test]
    fn below_a_prefix_its_addresses_have_the_prefix() {
        let page = written(&bundle(), "/a&b/");
        assert!(page.contains("src=\"/a&amp;b/-/assets/"), "{page}");
        assert!(page.contains("<a href=\"/a&amp;b/docs/\">"), "{page}");
    }
}
