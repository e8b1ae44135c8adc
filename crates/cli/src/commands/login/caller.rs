//! Signs a user in as a caller of the program, or says how that is done.
//!
//! Only the program can check a credential, and only by running an operation. So `login` keeps a credential unchecked.

use console::Term;

use crate::{
    catalogue::{Carrier, Scheme},
    commands::{
        blame::asks_for_credential, call::Call, issued::say_signed_in, paste::CommandWriter,
        secrets::has_terminal,
    },
    error::Failure,
    harmless::plain,
    settings::{CallerSettings, Credential, Given, KeptCredentials},
};

/// The status of a request whose credentials are missing or wrong.
const UNAUTHENTICATED: u16 = 401;

/// Keeps the credential that the user gives or types. If the user must choose a way first, fails with the list of ways.
pub(super) fn login(
    server: &str,
    settings: &CallerSettings,
    writer: &CommandWriter<'_>,
) -> Result<(), Failure> {
    let schemes = writer.catalogue.schemes();
    let scheme = settings.scheme_among(&schemes)?;
    let is_only_way = schemes.len() == 1 && scheme.issued_by.is_empty();
    let secret = match &settings.given {
        Given::Secret(secret) => secret.clone(),
        Given::EmptyVariable(name) => return Err(Failure::usage(empty_variable_note(name))),
        Given::Nothing | Given::Withheld if is_only_way || settings.scheme.is_some() => {
            ask(scheme)?
        }
        Given::Nothing | Given::Withheld => {
            return Err(Failure::usage(format!(
                "sign in to {server} with {}",
                ways(&schemes, writer)
            )));
        }
    };
    // A damaged file must not keep the user from signing in.
    let mut kept = KeptCredentials::read(server).unwrap_or_default();
    kept.add(Credential::new(scheme, &secret)?, writer.catalogue);
    kept.write(server)?;
    say_signed_in(server, &writer.own_command(&["logout"]));
    Ok(())
}

/// Asks for a credential in the terminal. Only a user name is echoed.
fn ask(scheme: &Scheme) -> Result<String, Failure> {
    if !has_terminal() {
        return Err(Failure::usage(format!(
            "there is no terminal to ask for {}; use --credential-file or ARSENAL_CREDENTIAL",
            scheme.credential_in_words()
        )));
    }
    let terminal = Term::stderr();
    let read = |prompt: &str, read_line: fn(&Term) -> std::io::Result<String>| match terminal
        .write_str(&format!("{}: ", plain(prompt)))
        .and_then(|()| read_line(&terminal))
    {
        Ok(line) if !line.is_empty() => Ok(line),
        Ok(_) | Err(_) => Err(Failure::usage("nothing was entered")),
    };
    if scheme.carrier == Carrier::Basic {
        let user = read("user name", Term::read_line)?;
        return Ok(format!("{user}:{}", read("password", Term::read_secure_line)?));
    }
    let prompt = format!("{} ({})", scheme.name, scheme.credential_in_words());
    Ok(read(&prompt, Term::read_secure_line)?.trim().to_owned())
}

/// Returns the commands that sign in by these schemes, each on a line with its description, after an introduction.
fn ways(schemes: &[Scheme], writer: &CommandWriter<'_>) -> String {
    let mut ways: Vec<(String, String)> = Vec::new();
    for scheme in schemes {
        let issuers = scheme.issued_by.iter().filter_map(|name| writer.catalogue.get(name));
        let mut of_scheme: Vec<_> = issuers
            .map(|issuer| (writer.without_parameters(issuer), issuer.summary.clone()))
            .collect();
        if of_scheme.is_empty() {
            let command = writer.own_command(&["login", "--scheme", &scheme.name]);
            of_scheme.push((command, format!("Asks for {}.", scheme.credential_in_words())));
        }
        of_scheme.retain(|way| !ways.contains(way));
        ways.extend(of_scheme);
    }
    let width = ways.iter().map(|(command, _)| command.len()).max().unwrap_or_default();
    let lines: Vec<String> =
        ways.iter().map(|(command, about)| format!("  {command:width$}  {about}")).collect();
    let introduction = if lines.len() == 1 { "this command" } else { "one of these commands" };
    format!("{introduction}:\n{}", lines.join("\n"))
}

/// Replaces the advice of a server about headers, if it has refused a caller, by the commands that sign in.
pub(in crate::commands) fn with_sign_in_advice(mut failure: Failure, call: &Call<'_>) -> Failure {
    let callers = &call.details.callers;
    let Some(problem) = &mut failure.problem else { return failure };
    // An operator who asks for runs needs the advice of the server.
    let is_operator = !callers.audience.is_open()
        && call.credential.is_none()
        && !call.paste.catalogue.is_public_view();
    if problem.status != UNAUTHENTICATED || callers.schemes.is_empty() || is_operator {
        return failure;
    }
    problem
        .suggestion
        .take_if(|suggestion| !callers.audience.is_open() || asks_for_credential(suggestion));
    let advice = match call.flags.caller.read().map(|settings| settings.given) {
        Ok(Given::EmptyVariable(name)) => empty_variable_note(name),
        Ok(Given::Secret(_)) => {
            let scheme = call.credential.as_ref().map_or("", |credential| &credential.scheme);
            let hint = if callers.schemes.len() > 1 { "; --scheme chooses another" } else { "" };
            format!("the given credential was sent by the scheme `{scheme}`{hint}")
        }
        Ok(Given::Nothing | Given::Withheld) | Err(_) => {
            let again = if call.credential.is_some() { " again" } else { "" };
            format!("sign in{again} with {}", ways(&callers.schemes, &call.paste))
        }
    };
    Failure { message: format!("{failure}\n{advice}"), ..failure }
}

fn empty_variable_note(name: &str) -> String {
    format!("{name} is set but empty, so no credential is sent; give it a value, or unset it")
}
