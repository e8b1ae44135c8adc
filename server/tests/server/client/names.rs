//! Names of the document as Rust writes them.

use proc_macro2::Ident;
use quote::format_ident;

/// Returns the name of a field, an argument or a function. Keywords get an underscore.
pub(crate) fn snake(name: &str) -> Ident {
    let mut snake = String::new();
    for letter in name.replace(['.', '-'], "_").chars() {
        if letter.is_ascii_uppercase() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    // No raw identifier: some keywords cannot be one.
    if syn::parse_str::<Ident>(&snake).is_ok() {
        format_ident!("{snake}")
    } else {
        format_ident!("{snake}_")
    }
}

/// Returns the name of a type or a variant.
pub(crate) fn pascal(name: &str) -> Ident {
    let words = name.split(['.', '-', '_', ' ']);
    let words = words.map(|word| {
        let mut letters = word.chars();
        let first = letters.next().map(|letter| letter.to_ascii_uppercase());
        first.into_iter().chain(letters).collect::<String>()
    });
    format_ident!("{}", words.collect::<String>())
}

#[test]
fn names_are_those_of_rust() {
    assert_eq!(snake("process.list"), "process_list");
    assert_eq!(snake("type"), "type_");
    assert_eq!(snake("self"), "self_");
    assert_eq!(snake("traceEvents"), "trace_events");
    assert_eq!(pascal("process.list_names"), "ProcessListNames");
    assert_eq!(pascal("BlueprintInfo"), "BlueprintInfo");
}
