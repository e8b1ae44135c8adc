//! Generates the client from the document that `ARSENAL_OPENAPI_3_0` names, and a function that
//! calls any read operation.

use std::{env, error::Error, fs, path::PathBuf};

use progenitor::{GenerationSettings, Generator, InterfaceStyle};
use serde_json::Value;

const DOCUMENT: &str = "ARSENAL_OPENAPI_3_0";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed={DOCUMENT}");
    let document = env::var(DOCUMENT)
        .map_err(|_| format!("set {DOCUMENT} to the document file; see clients/README.md"))?;
    println!("cargo::rerun-if-changed={document}");
    let document: Value = serde_json::from_slice(&fs::read(document)?)?;
    let reads = reads(&document);
    let document = serde_json::from_value(document)?;
    let mut settings = GenerationSettings::default();
    settings.with_interface(InterfaceStyle::Builder);
    let tokens = Generator::new(&settings).generate_tokens(&document)?;
    let client = prettyplease::unparse(&syn::parse2(tokens)?);
    let folder = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(folder.join("reads.rs"), reads)?;
    Ok(fs::write(folder.join("client.rs"), client)?)
}

/// Returns the source of `read`, which calls an operation by its name, with its parameters.
fn reads(document: &Value) -> String {
    let paths = document["paths"].as_object().into_iter().flatten();
    let reading = paths.filter_map(|(_, item)| item.get("get"));
    let reading = reading.filter(|operation| operation.get("x-arsenal-stream").is_none());
    let arms = reading.map(|operation| {
        let name = operation["operationId"].as_str().unwrap_or_default();
        let parameters =
            operation["parameters"].as_array().into_iter().flatten().filter_map(setter);
        let (method, parameters) = (name.replace('.', "_"), parameters.collect::<String>());
        format!("{name:?} => drop(client.{method}(){parameters}.send().await?),")
    });
    format!(
        "async fn read(client: &Client, operation: &str, parameters: &BTreeMap<String, Value>) -> Result<()> {{
            match operation {{ {} _ => bail!(\"the client has no such operation\"), }}
            Ok(())
        }}",
        arms.collect::<String>()
    )
}

/// Returns the call of the builder that sets a parameter, if `calls.py` has a value for it.
fn setter(parameter: &Value) -> Option<String> {
    let name = parameter["name"].as_str()?;
    if parameter["in"] != "path" && name != "baseline" {
        return None;
    }
    let getter = if parameter["schema"]["type"] == "integer" { "as_u64" } else { "as_str" };
    Some(format!(".{name}(parameters[{name:?}].{getter}().context({name:?})?)"))
}
