//! Generates `docs/contributing/scenarios.md` from the list of scenarios.

use std::{fmt::Write as _, fs, path::Path};

use crate::list::{Needs, Scenario};

const HEAD: &str = "\
# Scenarios

Faults and changes in a cluster, with the states and answers that must follow. Each scenario is played twice: in the
simulated world, where time is virtual and every time limit is exact, and on real processes with real sockets and
signals. The checks are the same, and the observations of both must match.

```sh
cargo test -p arsenal-tests -F heavy --test scenarios                             # all simulated, and nine on real processes
ARSENAL_SCENARIO=all cargo test -p arsenal-tests -F heavy --test scenarios        # all in both ways, as in the long run
ARSENAL_SCENARIO=flapping cargo test -p arsenal-tests -F heavy --test scenarios   # those with this in their names
```

Links between real processes are cut with network namespaces, which need Linux and root. Without them, the
scenarios that need cuts are skipped, and listed as skipped. Slow links also need netem in the kernel.

The test that checks this file also writes it: `ARSENAL_OVERWRITE=1`.

| scenario | expected behaviour | real links |
|---|---|---|
";

/// Checks that the committed document matches the list.
pub(crate) fn assert_lists(scenarios: &[Scenario]) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/contributing/scenarios.md");
    let expected = written(scenarios);
    if std::env::var("ARSENAL_OVERWRITE").as_deref() == Ok("1") {
        fs::write(&file, &expected).expect("it can be written");
    }
    let committed = fs::read_to_string(&file).unwrap_or_default();
    let outdated = "docs/contributing/scenarios.md is out of date: ARSENAL_OVERWRITE=1";
    assert!(committed == expected, "{outdated}");
    let mut names: Vec<&str> = scenarios.iter().map(|scenario| scenario.name).collect();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), scenarios.len(), "the names are unique");
    assert!(names.len() >= 25, "{}", names.len());
}

fn written(scenarios: &[Scenario]) -> String {
    let mut text = HEAD.to_owned();
    for scenario in scenarios {
        let needs = match scenario.needs {
            Needs::Nothing => "",
            Needs::Cuts => "cut",
            Needs::Delays => "slow",
        };
        let (name, shows) = (scenario.name, scenario.shows);
        writeln!(text, "| `{name}` | {shows} | {needs} |").expect("a string accepts all text");
    }
    text
}
