//! Commands sign in as callers of the program, and send each credential only where it belongs.

use std::fs;

use super::user::{Recorder, User, gallery};

#[test]
fn a_sign_in_lasts_until_logout() {
    let gallery = gallery();
    let user = User::of(&gallery.address);
    user.run("login").fails(2, "account sign-in");
    let refusal = user.run("account show").fails(5, "account sign-in");
    assert!(!refusal.contains("token-file") && !refusal.contains("header"), "{refusal}");

    let sign_in = "account sign-in --name ada --secret password=-";
    user.run_with_input(sign_in, "wrong").fails(5, "the name or the password is wrong");
    user.run_with_input(&format!("{sign_in} --no-keep"), "password-of-ada").ok();
    user.run("account show").fails(5, "credentials are required");
    let signed_in = user.run_with_input(sign_in, "password-of-ada").ok();
    assert!(signed_in.stderr.starts_with("Signed in to"), "{signed_in:?}");
    assert_eq!(user.json("account show"), "ada");
    assert_eq!(user.run("api GET /me").ok().stdout, "\"ada\"");

    // This operation takes only a form, and answers with a cookie, which replaces the token.
    let session = user
        .run_with_input("account open-session --name b&b --secret password=-", "password-of-b&b")
        .ok();
    assert!(!format!("{session:?}").contains("token-of"), "{session:?}");
    assert_eq!(
        user.json("account greet --theme dark"),
        serde_json::json!(["Dear b&b", true, "dark"])
    );
    user.run("account show --scheme Token").fails(5, "credentials are required");

    assert!(user.run("logout").ok().stderr.starts_with("Signed out of"));
    user.run("account show").fails(5, "credentials are required");
}

#[cfg(unix)]
#[test]
fn only_the_user_can_read_a_kept_credential() {
    use std::os::unix::fs::PermissionsExt as _;

    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    let files = fs::read_dir(ada.home.path().join(".local/state/arsenal/.sessions")).unwrap();
    let modes: Vec<u32> =
        files.map(|file| file.unwrap().metadata().unwrap().permissions().mode() & 0o777).collect();
    assert_eq!(modes, [0o600]);
}

#[test]
fn each_scheme_takes_a_credential_from_a_variable_or_a_file() {
    let gallery = gallery();
    let mut user = User::ada(&gallery.address);
    for (command, scheme, secret, answer) in [
        ("account show", "token", "token-of-bob", "bob"),
        ("account show", "session", "token-of-c;d", "c;d"),
        ("account show", "Basic", "jörg:password-of-jörg", "jörg"),
        ("print order", "X-Api-Key", "partner-with-print", "print"),
        ("print order", "OAuth2", "partner-with-print", "print"),
    ] {
        user.variables =
            vec![("ARSENAL_CREDENTIAL", secret.to_owned()), ("ARSENAL_SCHEME", scheme.to_owned())];
        assert_eq!(user.json(command), answer);
    }
    user.variables = vec![("ARSENAL_CREDENTIAL", String::new())];
    user.run("account show").fails(5, "ARSENAL_CREDENTIAL is set but empty");

    user.variables.clear();
    fs::write(user.path("key"), "partner-with-browse\n").unwrap();
    user.run("print order --credential-file key").fails(5, "print");
    user.run("print order --scheme Token").fails(2, "X-Api-Key, OAuth2");
    user.run("login --scheme OAuth2").fails(2, "no terminal");
    fs::write(user.path("key"), "partner-with-print\n").unwrap();
    user.run("login --scheme OAuth2 --credential-file key").ok();
    assert_eq!(user.json("print order"), "print");
    assert_eq!(user.json("account show"), "ada", "another kind of caller stays signed in");
}

#[test]
fn each_credential_goes_only_where_it_belongs() {
    let gallery = gallery();
    let recorder = Recorder::before(&gallery);
    let mut ada = User::ada(&recorder.address);
    ada.run("statistics show").fails(5, "--token-file");
    assert!(!recorder.last("GET /statistics ").contains("token-of"));

    ada.variables = vec![("ARSENAL_TOKEN", gallery.token.clone())];
    assert_eq!(ada.json("statistics show"), 7);
    assert_eq!(ada.json("account show"), "ada");
    assert_eq!(ada.json("statistics publish"), 7);
    assert!(!recorder.last("GET /size ").contains("authorization"));
    assert_eq!(ada.json("album export --seconds 1"), "albums of ada");
    assert!(
        recorder.last("GET /api/v1/operations/runs/").contains("authorization: Token token-of-ada")
    );

    let other = Recorder::before(&gallery);
    ada.run(&format!("account show --server {}", other.address))
        .fails(5, "credentials are required");
    assert!(!other.last("GET /me ").contains("authorization"));
}

#[cfg(unix)]
#[test]
fn a_caller_cancels_their_own_run() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    let export = ada.command("album export --seconds 600").spawn().unwrap();
    let runs = || ada.run("operation list-runs --columns state --no-headers").ok().stdout;
    crate::server::wait_until("the run has started", || runs().contains("running"));

    let interrupt = format!("kill -INT {}", export.id());
    assert!(std::process::Command::new("sh").args(["-c", &interrupt]).status().unwrap().success());
    assert_eq!(export.wait_with_output().unwrap().status.code(), Some(130));
    assert_eq!(runs(), "cancelled\n");
}
