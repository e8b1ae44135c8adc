use arsenal_core::prelude::*;

#[derive(Parameters, serde::Serialize)]
#[param(rename_all = "camelCase")]
struct Pet {
    photo_url: String,
}

#[derive(Parameters, serde::Serialize)]
#[param(rename_all = "camelCase")]
struct Wrapped<T> {
    inner_value: T,
}

#[derive(Parameters, serde::Serialize)]
#[param(rename_all = "camelCase")]
#[serde(rename_all = "kebab-case")]
struct Owner {
    first_name: String,
}

fn main() {}
