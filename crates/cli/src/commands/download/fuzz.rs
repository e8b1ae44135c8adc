//! Fuzzes the names under which files from a server are saved.

use std::path::{Component, Path};

use super::name::of_answer;

arsenal_core::fuzz_target!(
    saved_name,
    [r#"attachment; filename="a;b.txt""#, "inline; filename*=UTF-8''..%2F%C3%A4.png; filename=a"],
    read
);

fn read(input: &[u8]) -> bool {
    let name = of_answer(&String::from_utf8_lossy(input), "/unnamed", "");
    let components: Vec<_> = Path::new(&name).components().collect();
    assert!(matches!(components[..], [Component::Normal(_)]), "{name}");
    assert!(!name.starts_with(['.', '-']) && !name.contains(char::is_control), "{name}");
    name != "unnamed"
}
