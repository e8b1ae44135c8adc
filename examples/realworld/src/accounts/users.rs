//! The operations on the own account: to register, to sign in, and to change it.

use arsenal::{prelude::*, request::Patch};
use rusqlite::{Connection, OptionalExtension as _};
use schemars::JsonSchema;
use serde::Serialize;

use super::{Passwords, Session, UserId};
use crate::{
    database::Database,
    error::{ConduitError, Result},
};

/// The caller's account.
#[derive(Serialize, JsonSchema)]
struct User {
    username: String,
    email: String,
    bio: Option<String>,
    /// The address of a picture.
    image: Option<String>,
    /// The value for `Authorization: Token …`.
    token: String,
}

#[derive(Serialize, JsonSchema)]
struct UserResponse {
    user: User,
}

/// The name that other users see.
#[derive(Parameters)]
struct Username(
    #[param(length(min = 1, max = 64), pattern = "^[A-Za-z0-9_][A-Za-z0-9_.-]*$")] String,
);

/// The address with which a user signs in.
#[derive(Parameters)]
struct Email(#[param(length(min = 1, max = 254), pattern = r"^\S+@\S+$")] String);

#[derive(Parameters)]
struct NewUser {
    #[param(example = "ada")]
    username: Username,
    #[param(example = "ada@example.org")]
    email: Email,
    #[param(secret, length(min = 8, max = 128))]
    password: String,
}

/// Creates an account, and signs in.
#[operation(
    post, "/api/users", name = "user.register", access = public, status = 201,
    rate = "100/h per address", unknown = ignore,
    openapi(id = "CreateUser", tag = "User and Authentication", errors(409, 422)),
)]
async fn register(
    #[state] database: Database,
    #[state] passwords: Passwords,
    user: NewUser,
) -> Result<UserResponse> {
    let NewUser { username: Username(username), email: Email(email), password } = user;
    let password_hash = passwords.hash(password).await?;
    let registering = database.write(move |sql| {
        refuse_taken(sql, None, &username, &email)?;
        let insert = "INSERT INTO users (username, email, password_hash) VALUES (?1, ?2, ?3)";
        sql.execute(insert, (username, email, password_hash))?;
        load(sql, Session::open(sql, sql.last_insert_rowid())?)
    });
    Ok(UserResponse { user: registering.await? })
}

#[derive(Parameters)]
struct LoginUser {
    #[param(length(min = 1, max = 254), example = "ada@example.org")]
    email: String,
    #[param(secret, length(min = 1, max = 128))]
    password: String,
}

/// The row of a user, as far as signing in needs it.
struct Account {
    id: UserId,
    password_hash: String,
}

/// Signs in, for 30 days.
#[operation(
    post, "/api/users/login", name = "user.login", access = public,
    rate = "20/m per address", unknown = ignore,
    openapi(id = "Login", tag = "User and Authentication", errors(401, 422)),
)]
async fn login(
    #[state] database: Database,
    #[state] passwords: Passwords,
    user: LoginUser,
) -> Result<UserResponse> {
    const WRONG: ConduitError = ConduitError::WrongCredentials { subject: "credentials" };
    let LoginUser { email, password } = user;
    let account = database.read(move |sql| find_account(sql, &email)).await?;
    let stored_hash = account.as_ref().map(|account| account.password_hash.as_str());
    let is_right = passwords.verify(password, stored_hash).await?;
    let account = account.filter(|_| is_right).ok_or(WRONG)?;
    let signing_in = database.write(move |sql| {
        // A change of the password ends all sessions, also one whose check was under way.
        let mut unchanged =
            sql.prepare("SELECT 1 FROM users WHERE id = ?1 AND password_hash = ?2")?;
        if !unchanged.exists((account.id, account.password_hash))? {
            return Err(WRONG);
        }
        load(sql, Session::open(sql, account.id)?)
    });
    Ok(UserResponse { user: signing_in.await? })
}

/// Shows the caller's account.
#[operation(
    get, "/api/user", name = "user.show", unknown = ignore,
    openapi(id = "GetCurrentUser", tag = "User and Authentication", errors(401, 422)),
)]
async fn show(#[state] database: Database, #[caller] session: Session) -> Result<UserResponse> {
    Ok(UserResponse { user: database.read(|sql| load(sql, session)).await? })
}

#[derive(Parameters)]
struct UpdateUser {
    username: Patch<Username>,
    email: Patch<Email>,
    /// A new password, which ends all other sessions.
    #[param(secret, length(min = 8, max = 128))]
    password: Patch<String>,
    /// A few words about the user. An empty text or `null` removes them.
    #[param(length(max = 1000))]
    bio: Patch<Option<String>>,
    /// The address of a picture. An empty text or `null` removes it.
    #[param(length(max = 1000), pattern = r"^(https?://\S+)?$")]
    image: Patch<Option<String>>,
}

/// Changes the caller's account. Fields that are left out keep their values.
#[operation(
    put, "/api/user", name = "user.update", rate = "60/m per caller", unknown = ignore,
    openapi(id = "UpdateCurrentUser", tag = "User and Authentication", errors(401, 422)),
)]
async fn update(
    #[state] database: Database,
    #[state] passwords: Passwords,
    #[caller] session: Session,
    #[param(name = "user")] changes: UpdateUser,
) -> Result<UserResponse> {
    let password_hash = match changes.password {
        Patch::Set(password) => Some(passwords.hash(password).await?),
        Patch::Keep => None,
    };
    let updating = database.write(move |sql| {
        if password_hash.is_some() {
            session.end_others(sql)?;
        }
        let mut user = load(sql, session.clone())?;
        changes.username.map(|Username(name)| name).apply_to(&mut user.username);
        changes.email.map(|Email(address)| address).apply_to(&mut user.email);
        changes.bio.apply_to(&mut user.bio);
        changes.image.apply_to(&mut user.image);
        refuse_taken(sql, Some(session.user_id), &user.username, &user.email)?;
        sql.execute(
            "UPDATE users SET username = ?2, email = ?3, bio = nullif(?4, ''), image = nullif(?5, ''),
             password_hash = coalesce(?6, password_hash) WHERE id = ?1",
            (session.user_id, user.username, user.email, user.bio, user.image, password_hash),
        )?;
        load(sql, session)
    });
    Ok(UserResponse { user: updating.await? })
}

fn load(sql: &Connection, session: Session) -> Result<User> {
    let Session { user_id, token } = session;
    let query = "SELECT username, email, bio, image FROM users WHERE id = ?1";
    let (username, email, bio, image) =
        sql.prepare_cached(query)?.query_one([user_id], |row| row.try_into())?;
    Ok(User { username, email, bio, image, token })
}

fn find_account(sql: &Connection, email: &str) -> Result<Option<Account>> {
    let query = "SELECT id, password_hash FROM users WHERE email = ?1";
    let account = sql.query_one(query, [email], |row| {
        Ok(Account { id: row.get("id")?, password_hash: row.get("password_hash")? })
    });
    Ok(account.optional()?)
}

/// Fails if anybody but the owner has this name or this address.
fn refuse_taken(
    sql: &Connection,
    owner: Option<UserId>,
    username: &str,
    email: &str,
) -> Result<()> {
    for (column, value) in [("username", username), ("email", email)] {
        let query = format!("SELECT 1 FROM users WHERE {column} = ?1 AND id IS NOT ?2");
        if sql.prepare(&query)?.exists((value, owner))? {
            return Err(ConduitError::Taken { subject: column });
        }
    }
    Ok(())
}
