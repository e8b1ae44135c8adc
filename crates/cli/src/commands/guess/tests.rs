//! Guesses against the commands of the built-in operations.

use super::*;
use crate::{
    catalogue::Details,
    commands::{parse_or_guess, typed_operation, whole},
};

fn program() -> Command {
    Command::new("arsenal").version("1").subcommands([Command::new("dev"), Command::new("serve")])
}

fn words_of(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

/// Returns the command line that runs for a typed one, or the refusal.
fn understood_with(catalogue: &Catalogue, line: &str) -> Result<String, String> {
    let program = program();
    let arguments = words_of(&format!("arsenal {line}")).into_iter().map(Into::into).collect();
    let parsed = parse_or_guess(&program, catalogue, arguments);
    match parsed.outcome {
        Ok(_) => Ok(parsed.words.join(" ")),
        Err(error) if error.kind() == ErrorKind::InvalidSubcommand => {
            let whole = whole(&program, catalogue, &parsed.words);
            Err(refusal(Commands { whole: &whole, program: &program, catalogue }, &parsed.words))
        }
        Err(error) => Err(error.to_string()),
    }
}

#[test]
fn the_habits_of_kubectl_and_gh_lead_to_the_command() {
    let catalogue = Catalogue::built_in();
    for (typed, meant) in [
        ("get nodes", "node list"),
        ("get node b -o wide", "node show b -o wide"),
        ("get pods -A", "actor list --all"),
        ("describe actor/a/b", "actor show a/b"),
        ("actors", "actor list"),
        ("actor view stock --json", "actor show stock --output json"),
        ("Actor List", "actor list"),
        ("process kill stock", "actor stop --mode kill stock"),
        ("terminate actor stock", "actor stop stock"),
        ("delete pod stock", "actor stop stock"),
        ("delete actor stock --force", "actor stop stock --mode kill"),
        ("rollout restart actor/stock", "actor restart stock"),
        ("backup restore Cargo.toml", "backup restore --file Cargo.toml"),
        ("completion -s bash", "completions bash"),
        ("get events", "cluster activity --replay=20 --timeout=2s"),
        ("events --replay 5 -w", "cluster activity --replay 5"),
        ("move actor visits --to c", "child move visits --node c"),
        ("findings list", "findings"),
        ("logs actor/q1", "log search --actor q1"),
        ("logs mailer/1", "log search --actor mailer/1"),
        ("drain node/b", "supervisor drain b"),
        ("get children", "child list"),
        ("problems", "findings"),
        ("get findings", "findings"),
        ("health", "status"),
        ("get proposals", "remedy proposals"),
        ("run list", "operation list-runs"),
        ("logs", "log search"),
        ("logs stock --tail=5", "log search --actor stock --limit 5"),
        ("logs -f stock --tail 5", "log follow --actor stock --replay 5"),
        ("search logs cut", "log search --text=cut"),
        ("token create viewer --read-only", "token create viewer --role read"),
        ("logs follow", "log follow"),
        ("top nodes", "health metrics"),
        ("drain node b", "supervisor drain b"),
        ("drain b", "supervisor drain b"),
        ("alert ack x", "alert acknowledge x"),
        ("alert silence x --for 1h", "silence create --alert x --duration 1h"),
        ("token delete ci", "token revoke ci"),
        ("create sandbox try", "sandbox create --name=try"),
        ("fault add a b", "fault inject --between=a --between=b"),
        ("config use-context prod", "context use prod"),
        ("auth status", "caller show"),
        ("actor list --json name,node", "actor list --output json"),
        ("actor show --json stock", "actor show --output json stock"),
        ("actor mailbox stock", "actor show stock"),
        ("inspect stock", "actor show stock"),
        ("trace stock --duration 5s", "actor trace stock --duration 5s"),
        ("actor restarts stock.0", "actor failures --name stock.0"),
        ("top actors --sort-by mailbox", "health top --by mailbox_depth"),
        ("get actors --sort-by=.cpu", "actor list --sort busy"),
        ("top node a", "health metrics --node a"),
        ("get nodes -A", "node list"),
        ("tree", "supervisor trees"),
        ("audit log --since 1h", "audit list --since 1h"),
        ("audit --limit 10", "audit list --limit 10"),
        ("profile cpu --node a", "profile create --kind cpu --nodes a"),
        ("drain c --ignore-daemonsets --delete-emptydir-data", "supervisor drain c"),
        ("alert ack x -m mine", "alert acknowledge x --note mine"),
        ("drain c --force", "supervisor drain c --yes"),
        ("fault inject partition --nodes a,b", "fault inject --between a,b"),
    ] {
        assert_eq!(understood_with(&catalogue, typed).as_deref(), Ok(meant), "{typed}");
    }
}

#[test]
fn a_verb_without_a_noun_leads_to_its_usual_command() {
    let catalogue = Catalogue::built_in();
    for (typed, meant) in [
        (r#"send stock {"add":5}"#, r#"actor send stock --message={"add":5}"#),
        ("send actor stock get", "actor send stock --message=get"),
        ("move visits --to c", "child move visits --node c"),
        ("pause stock --for 5s", "actor pause stock --duration 5s"),
        ("pause remedies", "remedy pause"),
        ("rebalance", "supervisor rebalance"),
        ("restore -f Cargo.toml --dry-run", "backup restore -f Cargo.toml --dry-run"),
        ("partition a b", "fault inject --between=a --between=b"),
        ("heal", "fault end"),
        ("run scratch --blueprint counter", "actor start --name=scratch --blueprint counter"),
    ] {
        assert_eq!(understood_with(&catalogue, typed).as_deref(), Ok(meant), "{typed}");
    }
    for unclear in ["run scratch", "heal stock", "pause all", "move visits", "partition b"] {
        understood_with(&catalogue, unclear).unwrap_err();
    }
    understood_with(&Catalogue::default(), "send stock get").unwrap_err();
    let own = Operation::served("order.approve".into(), String::new(), Details::default());
    assert_eq!(understood_with(&catalogue, "approve 5").unwrap(), "remedy approve 5");
    understood_with(&catalogue.overlaid(vec![own]), "approve 5").unwrap_err();
}

#[test]
fn the_arguments_of_kubectl_become_parameters() {
    let catalogue = Catalogue::built_in();
    for (typed, meant) in [
        ("create child x --blueprint counter", "child start --name=x --blueprint counter"),
        (
            "create sandbox try --replicas=3 --blueprint counter",
            "sandbox create --name=try --children=blueprint=counter,count=3",
        ),
        ("create fault partition a b", "fault inject --between=a --between=b"),
        (
            "get children -o custom-columns=NAME:.metadata.name,NODE:.node",
            "child list --columns name,node",
        ),
        ("top actors --limit 3", "actor list --limit 3 --sort=mailbox_depth"),
        ("top actors --limit 3 --by busy", "actor list --limit 3 --sort busy"),
        ("top actors --limit 3 --sort busy", "actor list --limit 3 --sort busy"),
        ("drain --dry-run c --force --ignore-daemonsets", "supervisor what-if --without c"),
        ("top actors --sort-by cpu -L 3", "actor list --sort busy --limit 3"),
        ("drain c --dry-run=client", "supervisor what-if --without c"),
        ("supervisor drain c --dry-run", "supervisor drain c --dry-run"),
        ("profile --duration 3s", "profile create --duration 3s"),
        ("top messages", "actor messages"),
        ("get approvals", "remedy proposals"),
    ] {
        assert_eq!(understood_with(&catalogue, typed).as_deref(), Ok(meant), "{typed}");
    }
}

#[test]
fn filters_and_subjects_are_translated_or_left_out() {
    let catalogue = Catalogue::built_in();
    for (typed, meant) in [
        ("silence create x --comment why", "silence create --alert=x --reason why"),
        ("trace list -L 10", "trace list"),
        ("finding list --limit=5", "findings"),
        ("get events --sort-by=.lastTimestamp", "cluster activity --replay=20 --timeout=2s"),
        ("events --for actor/stock -o json", "actor history stock -o json"),
        ("events --for=node/b -w", "cluster activity --node b --replay=20"),
        ("actor children shop", "actor list --supervisor shop"),
        ("get children shop", "actor list --supervisor shop"),
        ("get child visits", "child show visits"),
        ("logs -f node/b --since=5m", "log follow --node b --since=5m"),
        ("logs -f mailer/1", "log follow --actor mailer/1"),
        ("get pods --field-selector spec.nodeName=b,type==A", "actor list --node=b --type=A"),
        ("finding view crash_loop:Fragile", "findings"),
        ("delete faults --all", "fault end --all"),
        ("tree actor shop", "supervisor trees --root shop"),
    ] {
        assert_eq!(understood_with(&catalogue, typed).as_deref(), Ok(meant), "{typed}");
    }
}

#[test]
fn a_value_of_another_command_line_is_translated_with_its_flag() {
    let catalogue = Catalogue::built_in();
    for (typed, meant) in [
        ("token create ci --role viewer --expires 1h", "token create ci --role=read --ttl 1h"),
        ("token create viewer --role=view", "token create viewer --role=read"),
        ("alert list --state firing", "alert list --ended=0"),
        ("get alerts --state=all", "alert list"),
        ("delete actor stock --force --grace-period=0", "actor stop stock --mode kill"),
        ("delete actor stock --grace-period 0", "actor stop stock"),
    ] {
        assert_eq!(understood_with(&catalogue, typed).as_deref(), Ok(meant), "{typed}");
    }
}

#[test]
fn an_unclear_guess_runs_nothing_and_names_the_commands() {
    let catalogue = Catalogue::built_in();
    for (typed, suggested) in [
        ("restart stock", "actor restart"),
        ("kill node b", "node leave"),
        ("node delete b", "node leave"),
        ("child stop visits", "child delete"),
        ("node add d", "serve"),
        ("cordon b", "supervisor drain"),
        ("actr lst", "actor list"),
        ("health metrcs", "health metrics"),
        ("apply -f x.yaml", "sandbox create"),
        ("send clicks a b", "actor send"),
        ("set log-level visits debug", "log raise"),
        ("create name shop", "registry register"),
        ("chaos partition b c", "fault inject"),
        ("run scratch", "actor start"),
        ("describe alert x", "alert list"),
        ("wait --for=condition=Ready node/a", "node show"),
    ] {
        let refusal = understood_with(&catalogue, typed).unwrap_err();
        assert!(refusal.contains(&format!("  arsenal {suggested} ")), "{typed}: {refusal}");
    }
}

#[test]
#[cfg(feature = "cluster")]
fn a_job_that_no_similar_command_does_gets_advice() {
    let program = program();
    let advice_for = |catalogue: &Catalogue, line: &str| {
        let words = words_of(line);
        let whole = whole(&program, catalogue, &words);
        advice(Commands { whole: &whole, program: &program, catalogue }, &words)
    };
    let built_in = Catalogue::built_in();
    assert!(advice_for(&built_in, "actor list --jq .").unwrap().contains("`--columns`"));
    assert!(advice_for(&built_in, "fault inject latency").unwrap().contains("`experiment run`"));
    assert!(advice_for(&built_in, "node list -o=jsonpath={.a}").unwrap().contains("`--columns`"));
    assert_eq!(advice_for(&built_in, "fault list"), None);
    assert_eq!(advice_for(&Catalogue::default(), "cordon b"), None, "a service has no nodes");
}

#[test]
fn a_stray_verb_of_the_group_is_named_as_a_command() {
    let program = program();
    let catalogue = Catalogue::built_in();
    let words = words_of("actor show stock");
    let whole = whole(&program, &catalogue, &words);
    let commands = Commands { whole: &whole, program: &program, catalogue: &catalogue };
    let sentence = other_command(commands, &words, "history").unwrap();
    assert_eq!(sentence, "`arsenal actor history` is a command of its own.");
    assert_eq!(other_command(commands, &words, "show"), None);
    assert_eq!(other_command(commands, &words, "orders"), None);
}

#[test]
fn the_note_says_what_a_guess_has_left_out() {
    let catalogue = Catalogue::built_in();
    let note_for = |line: &str| {
        let understood = words_of(&understood_with(&catalogue, line).unwrap());
        let operation = typed_operation(&catalogue, &understood).unwrap();
        note(operation, &words_of(line), &understood).unwrap_or_default()
    };
    assert!(note_for("actor list --json name,node").contains("which has all fields"));
    assert_eq!(note_for("get actors --json"), "understood as `actor list`");
    assert_eq!(note_for("actor show --json stock"), "");
    assert!(note_for("trace list -L 10").ends_with("has no limit and lists all"));
    assert_eq!(note_for("actor list -L 10"), "");
    assert!(note_for("describe actor stock").contains("`actor state`"));
    assert!(note_for("finding view link_cut:b-c").ends_with("among all others"));
}

#[test]
fn only_a_program_with_a_dashboard_is_asked_for_it() {
    let program = program();
    let asks = |catalogue: &Catalogue, line: &str| {
        let words = words_of(line);
        let whole = whole(&program, catalogue, &words);
        asks_for_dashboard(Commands { whole: &whole, program: &program, catalogue }, &words)
    };
    assert!(asks(&Catalogue::built_in(), "open dashboard --no-browser"));
    assert!(!asks(&Catalogue::built_in(), "open door"));
    assert!(!asks(&Catalogue::default(), "dashboard"));
}

#[test]
fn a_group_of_the_program_comes_before_a_phrase() {
    let own = Operation::served("tree.list".into(), String::new(), Details::default());
    let catalogue = Catalogue::built_in().overlaid(vec![own]);
    assert_eq!(understood_with(&catalogue, "get tree").unwrap(), "tree list");
}

#[test]
fn a_guess_never_changes_the_meaning_of_a_command_or_a_value() {
    let catalogue = Catalogue::built_in();
    let understood = |line: &str| understood_with(&catalogue, line);
    assert_eq!(understood("node drain b --json").unwrap(), "node drain b --output json");
    let odd_name = "actor stop -- --grace-period=0";
    assert_eq!(understood(odd_name).unwrap(), odd_name);
    // The two numbers could be taken in either order.
    understood("threshold set mailbox_depth 5 10").unwrap_err();
    understood("actor send stock --message get --force").unwrap_err();
    for loose in ["actor record counter", "actor heal stock", "actor cast stock", "alert mute"] {
        understood(loose).unwrap_err();
    }
    understood("actor stop stock other").unwrap_err();
    for unclear in [
        "node drain c --force",
        "drain c --dry-run=none",
        "child list failed",
        "trace off",
        "get events --sort-by=.reason",
        "trace list --limit few",
        "get actors --field-selector node!=b",
        "findings 10:30",
        "alert list --state closed",
        "actor stop stock --grace-period=30",
    ] {
        understood(unclear).unwrap_err();
    }
    // The name must not be taken for a field of a list.
    understood("actor view --json stock").unwrap_err();
}

#[test]
fn no_phrase_and_no_synonym_leads_to_a_change_of_the_program() {
    let own = Operation::served("actor.stop".into(), String::new(), Details::default());
    let catalogue = Catalogue::default().overlaid(vec![own]);
    assert_eq!(understood_with(&catalogue, "stop actor").unwrap(), "actor stop");
    understood_with(&catalogue, "delete actor").unwrap_err();
    understood_with(&catalogue, "actor cancel").unwrap_err();
    understood_with(&catalogue, "process stop").unwrap_err();
}

#[test]
#[cfg(feature = "cluster")]
fn the_tables_name_only_commands_that_exist() {
    let catalogue = Catalogue::built_in();
    let program = program();
    let whole = whole(&program, &catalogue, &[]);
    let commands = Commands { whole: &whole, program: &program, catalogue: &catalogue };
    let named = phrases::commands_of_phrases().chain(suggestions::commands_of_tables());
    for command in named.chain(advice::needed_commands()) {
        let exists = commands.named_exactly(&words_of(command)).is_some();
        assert!(exists || command == "--version", "{command}");
    }
}
