//! The operations on the comments of an article.

use arsenal::prelude::*;
use rusqlite::{OptionalExtension as _, Row};
use schemars::JsonSchema;
use serde::Serialize;

use super::article::ArticleId;
use crate::{
    accounts::{Profile, Session, UserId},
    database::Database,
    error::{ConduitError, Result},
};

/// The number of comments in a list. The contract has no pages of them.
const COMMENTS_MAX: u32 = 500;

/// A comment on an article.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Comment {
    id: i64,
    body: String,
    #[schemars(extend("format" = "date-time"))]
    created_at: String,
    /// The same as `createdAt`, because a comment cannot be changed.
    #[schemars(extend("format" = "date-time"))]
    updated_at: String,
    author: Profile,
}

impl Comment {
    /// Returns a query for comments, whose first parameter is the viewer.
    fn query(clauses: &str) -> String {
        format!(
            "SELECT comments.id, body, created_at, {} FROM comments JOIN users ON users.id = author_id {clauses}",
            Profile::COLUMNS,
        )
    }

    fn from_row(row: &Row<'_>) -> rusqlite::Result<Self> {
        Ok(Self {
            id: row.get("id")?,
            body: row.get("body")?,
            created_at: row.get("created_at")?,
            updated_at: row.get("created_at")?,
            author: Profile::from_row(row)?,
        })
    }
}

#[derive(Serialize, JsonSchema)]
struct MultipleCommentsResponse {
    comments: Vec<Comment>,
}

/// Lists the latest 500 comments on an article, the newest first.
#[operation(
    get, "/api/articles/{slug}/comments", name = "comment.list", access = public, unknown = ignore,
    openapi(id = "GetArticleComments", tag = "Comments", errors(401, 404, 422)),
)]
async fn list(
    #[state] database: Database,
    #[caller] session: Option<Session>,
    /// The slug of the article.
    slug: String,
) -> Result<MultipleCommentsResponse> {
    let viewer = session.map(|session| session.user_id);
    let query = Comment::query("WHERE article_id = ?2 ORDER BY comments.id DESC LIMIT ?3");
    let listing = database.read(move |sql| {
        let article = ArticleId::find(sql, &slug)?;
        let mut query = sql.prepare_cached(&query)?;
        let rows = query.query_map((viewer, article.0, COMMENTS_MAX), Comment::from_row)?;
        Ok(MultipleCommentsResponse { comments: rows.collect::<Result<_, _>>()? })
    });
    listing.await
}

#[derive(Parameters)]
struct NewComment {
    #[param(length(min = 1, max = 10_000))]
    body: String,
}

#[derive(Serialize, JsonSchema)]
struct SingleCommentResponse {
    comment: Comment,
}

/// Comments on an article.
#[operation(
    post, "/api/articles/{slug}/comments", name = "comment.create", status = 201,
    rate = "30/m per caller", unknown = ignore,
    openapi(id = "CreateArticleComment", tag = "Comments", errors(401, 404, 422)),
)]
async fn create(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
    comment: NewComment,
) -> Result<SingleCommentResponse> {
    let insert = "INSERT INTO comments (article_id, author_id, body) VALUES (?1, ?2, ?3)";
    let query = Comment::query("WHERE comments.id = ?2");
    let commenting = database.write(move |sql| {
        let article = ArticleId::find(sql, &slug)?;
        sql.execute(insert, (article.0, session.user_id, comment.body))?;
        let id = sql.last_insert_rowid();
        Ok(sql.query_one(&query, (session.user_id, id), Comment::from_row)?)
    });
    Ok(SingleCommentResponse { comment: commenting.await? })
}

/// Deletes one of the caller's comments.
#[operation(
    delete, "/api/articles/{slug}/comments/{id}", name = "comment.delete", status = 204,
    unknown = ignore,
    openapi(id = "DeleteArticleComment", tag = "Comments", errors(401, 403, 404, 422)),
)]
async fn delete(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
    /// The id of the comment.
    id: i64,
) -> Result<()> {
    let query = "SELECT author_id FROM comments WHERE id = ?1 AND article_id = ?2";
    let deleting = database.write(move |sql| {
        let article = ArticleId::find(sql, &slug)?;
        let author = sql.query_one(query, (id, article.0), |row| row.get(0)).optional()?;
        let author: UserId = author.ok_or(ConduitError::NotFound { subject: "comment" })?;
        if author != session.user_id {
            return Err(ConduitError::NotTheAuthor { subject: "comment" });
        }
        sql.execute("DELETE FROM comments WHERE id = ?1", [id])?;
        Ok(())
    });
    deleting.await
}
