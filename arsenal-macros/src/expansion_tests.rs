//! The expansions of the attributes, reviewed like code: `tests/expansion/<case>.rs` contains the
//! user's source, and `<case>.expanded.rs` its expansion.
//!
//! To update them, run `ARSENAL_OVERWRITE=1 cargo test -p arsenal-macros`.

use std::{fs, path::Path};

use proc_macro2::TokenStream;
use quote::ToTokens as _;
use syn::{Attribute, File, Item, ItemEnum, ItemStruct, Meta};

use crate::runtime_crate::RuntimeCrate;

/// The environment variable that requests an update of the expected expansions.
const OVERWRITE: &str = "ARSENAL_OVERWRITE";

#[test]
fn expansions_are_as_reviewed() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/expansion");
    let mut cases = 0;
    for entry in fs::read_dir(&folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        let Some(case) = name.strip_suffix(".rs").filter(|case| !case.ends_with(".expanded"))
        else {
            continue;
        };
        compare(&fs::read_to_string(&path).unwrap(), &folder.join(format!("{case}.expanded.rs")));
        cases += 1;
    }
    assert!(cases >= 7, "{cases} cases in {}", folder.display());
}

fn compare(source: &str, expected_at: &Path) {
    let found = expanded(source);
    if std::env::var_os(OVERWRITE).is_some_and(|value| value == "1") {
        fs::write(expected_at, &found).unwrap();
        return;
    }
    let expected = fs::read_to_string(expected_at).unwrap_or_default();
    assert!(
        found == expected,
        "{} differs; run {OVERWRITE}=1 cargo test -p arsenal-macros, then review the change\n\n{found}",
        expected_at.display(),
    );
}

/// Returns the source, with each annotated function replaced by the expansion of its attribute, and
/// each type by the code that is derived for it.
fn expanded(source: &str) -> String {
    let file: File = syn::parse_str(source).unwrap();
    let items: TokenStream = file.items.into_iter().map(expanded_item).collect();
    prettyplease::unparse(&syn::parse2(items).unwrap())
}

fn expanded_item(item: Item) -> TokenStream {
    if let Item::Enum(ItemEnum { attrs, .. }) | Item::Struct(ItemStruct { attrs, .. }) = &item {
        return derived(attrs, item.to_token_stream());
    }
    let Item::Fn(mut function) = item else { return item.into_token_stream() };
    let is_ours = |attribute: &mut Attribute| expand_of(attribute).is_some();
    let Some(own) = function.attrs.extract_if(.., is_ours).next() else {
        return function.into_token_stream();
    };
    let expand = expand_of(&own).unwrap();
    let arguments = match own.meta {
        Meta::List(list) => list.tokens,
        Meta::Path(_) | Meta::NameValue(_) => TokenStream::new(),
    };
    expand(arguments, &function.into_token_stream())
}

/// Returns the code that the derives generate for a type.
fn derived(attributes: &[Attribute], item: TokenStream) -> TokenStream {
    let names = attributes.iter().filter(|attribute| attribute.path().is_ident("derive"));
    let names: String = names.map(|attribute| attribute.to_token_stream().to_string()).collect();
    let mut all = TokenStream::new();
    if names.contains("ArsenalMessage") {
        all.extend(crate::message::expand(item.clone(), RuntimeCrate::Cluster));
    }
    if names.contains("ArsenalState") {
        all.extend(crate::state::expand(item, RuntimeCrate::Cluster));
    }
    all
}

type Expand = fn(TokenStream, &TokenStream) -> TokenStream;

fn expand_of(attribute: &Attribute) -> Option<Expand> {
    let name = attribute.path().get_ident()?.to_string();
    match name.as_str() {
        "operation" => Some(crate::operation::expand),
        "blueprint" => {
            Some(|attribute, item| crate::blueprint::expand(attribute, item, RuntimeCrate::Cluster))
        }
        _ => None,
    }
}
