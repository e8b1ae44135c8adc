//! Login codes, with which a sign-in in a browser is handed to the command `login` (see [`LoginVerifier`]).
//!
//! A login code has the format of a session, and names the person. It is signed with a key that is derived from the token
//! file and from the challenge of one run of `login`. So every node can check the code without having stored it, only that
//! run can redeem the code, and the code is not valid as a session.

use std::time::Duration;

use arsenal_core::{clock::wall_clock, error::OperationError, principal::Role};
use arsenal_sso::{LoginChallenge, LoginVerifier, Person};

use crate::sessions::{Sessions, signer::SessionHolder, unauthenticated};

/// Time that a person has to copy the code from the browser to the terminal.
pub(super) const LOGIN_CODE_LIFETIME: Duration = Duration::from_mins(5);

impl Sessions {
    /// Returns the login code for a person who has signed in for the run of `login` with this challenge.
    pub(super) fn issue_login_code(&self, person: Person, challenge: &LoginChallenge) -> String {
        let signer = self.file_tokens().main.signer_for(&key_purpose(challenge));
        // No sign-out refers to a login code, so it needs no nonce.
        signer.issue(wall_clock() + LOGIN_CODE_LIFETIME, &SessionHolder::Person(person), 0)
    }

    /// Returns the person in a login code that was issued for this verifier, and has not expired.
    pub(in crate::sessions) fn redeem_login_code(
        &self,
        code: &str,
        verifier: &LoginVerifier,
    ) -> Result<Person, OperationError> {
        let purpose = key_purpose(&verifier.challenge());
        let signed = self
            .file_tokens()
            .iter()
            // Everybody who has the read-only token can derive its keys, and could name any person and role.
            .filter(|file_token| file_token.principal.role() == Role::Admin)
            .find_map(|file_token| file_token.signer_for(&purpose).verify(code));
        let refused = |detail: &str| unauthenticated(detail).suggest("run `login` again");
        let Some(signed) = signed else {
            return Err(refused(
                "the login code is incomplete, or belongs to another run of `login`",
            ));
        };
        match signed.holder {
            SessionHolder::Person(person) if signed.expires_at > wall_clock() => Ok(person),
            SessionHolder::Person(_) | SessionHolder::TokenFile | SessionHolder::NamedToken(_) => {
                Err(refused("the login code has expired"))
            }
        }
    }
}

/// Returns the purpose for which the signing key of a login code is derived.
fn key_purpose(challenge: &LoginChallenge) -> String {
    format!("login code {challenge}")
}

#[cfg(test)]
mod tests {
    use arsenal_access::{
        Access,
        secrets::{Token, Tokens},
    };
    use arsenal_core::principal::TokenRole;

    use super::*;

    fn ada() -> Person {
        Person { name: "ada".into(), subject: "1".into(), role: TokenRole::Admin }
    }

    fn sessions_of(current: &Token, reading: Option<Token>) -> Sessions {
        Sessions::new(
            &Tokens { current: current.clone(), accepted: None, reading },
            Access::in_memory(),
        )
    }

    #[tokio::test]
    async fn a_login_code_works_on_any_node_but_only_with_its_verifier() {
        let token = Token::random().unwrap();
        let verifier = LoginVerifier::random();
        let code = sessions_of(&token, None).issue_login_code(ada(), &verifier.challenge());

        let other_node = sessions_of(&token, None);
        assert_eq!(other_node.redeem_login_code(&code, &verifier).unwrap().name, "ada");
        assert!(other_node.redeem_login_code(&code, &LoginVerifier::random()).is_err());
        assert!(other_node.file_tokens().main.signer.verify(&code).is_none(), "it is no session");
    }

    #[tokio::test]
    async fn a_login_code_expires_and_a_reader_cannot_sign_one() {
        let reader = Token::random().unwrap();
        let sessions = sessions_of(&Token::random().unwrap(), Some(reader.clone()));
        let verifier = LoginVerifier::random();
        let forged = sessions_of(&reader, None).issue_login_code(ada(), &verifier.challenge());
        assert!(sessions.redeem_login_code(&forged, &verifier).is_err());

        let signer = sessions.file_tokens().main.signer_for(&key_purpose(&verifier.challenge()));
        let expired =
            signer.issue(wall_clock() - Duration::from_secs(1), &SessionHolder::Person(ada()), 0);
        let refusal = sessions.redeem_login_code(&expired, &verifier).unwrap_err();
        assert_eq!(refusal.detail(), "the login code has expired");
    }
}
