//! The operations on other users: to see them, and to follow them.
//!
//! Their names begin with `user`. In a cluster, the tag `profile` would take the place of the profiler.

use arsenal::prelude::*;
use rusqlite::{Connection, OptionalExtension as _, Row};
use schemars::JsonSchema;
use serde::Serialize;

use super::{Session, UserId};
use crate::{
    database::Database,
    error::{ConduitError, Result},
};

/// A user, as others see them.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Profile {
    username: String,
    bio: Option<String>,
    /// The address of a picture.
    image: Option<String>,
    /// True if the caller follows this user.
    following: bool,
}

impl Profile {
    /// The columns of a profile, in a query with the table `users` whose first parameter is the viewer.
    pub(crate) const COLUMNS: &str = "username, bio, image,
        EXISTS (SELECT 1 FROM follows WHERE follower_id = ?1 AND followed_id = users.id) AS following";

    pub(crate) fn from_row(row: &Row<'_>) -> rusqlite::Result<Self> {
        Ok(Self {
            username: row.get("username")?,
            bio: row.get("bio")?,
            image: row.get("image")?,
            following: row.get("following")?,
        })
    }
}

#[derive(Serialize, JsonSchema)]
struct ProfileResponse {
    profile: Profile,
}

/// Shows a user.
#[operation(
    get, "/api/profiles/{username}", name = "user.profile", access = public, unknown = ignore,
    openapi(id = "GetProfileByUsername", tag = "Profile", errors(401, 404, 422)),
)]
async fn show(
    #[state] database: Database,
    #[caller] session: Option<Session>,
    /// The name of the user.
    username: String,
) -> Result<ProfileResponse> {
    let viewer = session.map(|session| session.user_id);
    database.read(move |sql| load(sql, viewer, &username)).await
}

/// Adds the articles of a user to the caller's feed.
#[operation(
    post, "/api/profiles/{username}/follow", name = "user.follow", unknown = ignore,
    openapi(id = "FollowUserByUsername", tag = "Profile", errors(401, 404, 422)),
)]
async fn follow(
    #[state] database: Database,
    #[caller] session: Session,
    /// The name of the user.
    username: String,
) -> Result<ProfileResponse> {
    let insert = "INSERT OR IGNORE INTO follows (follower_id, followed_id)
                  SELECT ?1, id FROM users WHERE username = ?2";
    let following = database.write(move |sql| {
        sql.execute(insert, (session.user_id, &username))?;
        load(sql, Some(session.user_id), &username)
    });
    following.await
}

/// Removes the articles of a user from the caller's feed.
#[operation(
    delete, "/api/profiles/{username}/follow", name = "user.unfollow",
    effect = changes, unknown = ignore,
    openapi(id = "UnfollowUserByUsername", tag = "Profile", errors(401, 404, 422)),
)]
async fn unfollow(
    #[state] database: Database,
    #[caller] session: Session,
    /// The name of the user.
    username: String,
) -> Result<ProfileResponse> {
    let delete = "DELETE FROM follows
                  WHERE follower_id = ?1 AND followed_id = (SELECT id FROM users WHERE username = ?2)";
    let unfollowing = database.write(move |sql| {
        sql.execute(delete, (session.user_id, &username))?;
        load(sql, Some(session.user_id), &username)
    });
    unfollowing.await
}

fn load(sql: &Connection, viewer: Option<UserId>, username: &str) -> Result<ProfileResponse> {
    let query = format!("SELECT {} FROM users WHERE username = ?2", Profile::COLUMNS);
    let profile = sql.prepare_cached(&query)?.query_one((viewer, username), Profile::from_row);
    let profile = profile.optional()?.ok_or(ConduitError::NotFound { subject: "profile" })?;
    Ok(ProfileResponse { profile })
}
