//! Operations as a program writes them. Tests that need their own allocator or subscriber are programs beside this folder.

mod hygiene;
mod namesakes;
mod operation_macro;
mod operations;
mod operations_over_http;
mod own_errors;
mod parameters;
mod start_errors;
mod streams_over_http;
mod typed_calls;
mod versions;

use arsenal_core::registry::Registry;

/// Returns the catalogue of the operations that one module of this program has.
fn registry_of(module: &str) -> Registry {
    let specs =
        Registry::linked().filter(|spec| spec.source.file.contains(&format!("program/{module}")));
    Registry::from_specs(specs.collect()).expect("a good catalogue")
}
