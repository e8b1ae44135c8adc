//! The operations on the favorites of a user.

use arsenal::prelude::*;

use super::article::{ArticleId, SingleArticleResponse};
use crate::{accounts::Session, database::Database, error::Result};

/// Adds an article to the caller's favorites.
#[operation(
    post, "/api/articles/{slug}/favorite", name = "article.favorite", unknown = ignore,
    openapi(id = "CreateArticleFavorite", tag = "Favorites", errors(401, 404, 422)),
)]
pub(super) async fn favorite(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
) -> Result<SingleArticleResponse> {
    let insert = "INSERT OR IGNORE INTO favorites (article_id, user_id) VALUES (?1, ?2)";
    change_favorite(&database, session, slug, insert).await
}

/// Removes an article from the caller's favorites.
#[operation(
    delete, "/api/articles/{slug}/favorite", name = "article.unfavorite",
    effect = changes, unknown = ignore,
    openapi(id = "DeleteArticleFavorite", tag = "Favorites", errors(401, 404, 422)),
)]
async fn unfavorite(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
) -> Result<SingleArticleResponse> {
    let delete = "DELETE FROM favorites WHERE article_id = ?1 AND user_id = ?2";
    change_favorite(&database, session, slug, delete).await
}

/// Runs a statement whose parameters are the article and the user, and returns the article.
async fn change_favorite(
    database: &Database,
    session: Session,
    slug: String,
    statement: &'static str,
) -> Result<SingleArticleResponse> {
    let changing = database.write(move |sql| {
        let article = ArticleId::find(sql, &slug)?;
        sql.execute(statement, (article.0, session.user_id))?;
        article.load(sql, Some(session.user_id))
    });
    changing.await
}
