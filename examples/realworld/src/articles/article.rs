//! An article, and the queries that find one.

use arsenal::prelude::*;
use rusqlite::{Connection, OptionalExtension as _, Row, types::FromSqlError};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    accounts::{Profile, Session, UserId},
    database::Database,
    error::{ConduitError, Result},
};

const NO_SUCH_ARTICLE: ConduitError = ConduitError::NotFound { subject: "article" };

/// An article without its text.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct ArticleSummary {
    /// The name of the article in addresses.
    slug: String,
    title: String,
    description: String,
    tag_list: Vec<String>,
    #[schemars(extend("format" = "date-time"))]
    created_at: String,
    #[schemars(extend("format" = "date-time"))]
    updated_at: String,
    /// True if the article is a favorite of the caller.
    favorited: bool,
    favorites_count: i64,
    author: Profile,
}

impl ArticleSummary {
    /// The columns beside those of the author, in a query with the table `articles` whose first parameter is the viewer. So one
    /// query reads a whole list.
    pub(super) const COLUMNS: &str = "slug, title, description, created_at, updated_at,
        (SELECT json_group_array(name ORDER BY position) FROM tags WHERE article_id = articles.id) AS tag_list,
        EXISTS (SELECT 1 FROM favorites WHERE article_id = articles.id AND user_id = ?1) AS favorited,
        (SELECT count(*) FROM favorites WHERE article_id = articles.id) AS favorites_count";

    pub(super) fn from_row(row: &Row<'_>) -> rusqlite::Result<Self> {
        let tags_as_json: String = row.get("tag_list")?;
        Ok(Self {
            slug: row.get("slug")?,
            title: row.get("title")?,
            description: row.get("description")?,
            tag_list: serde_json::from_str(&tags_as_json).map_err(FromSqlError::other)?,
            created_at: row.get("created_at")?,
            updated_at: row.get("updated_at")?,
            favorited: row.get("favorited")?,
            favorites_count: row.get("favorites_count")?,
            author: Profile::from_row(row)?,
        })
    }
}

/// An article.
#[derive(Serialize, JsonSchema)]
struct Article {
    #[serde(flatten)]
    summary: ArticleSummary,
    /// The text, in Markdown.
    body: String,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct SingleArticleResponse {
    article: Article,
}

/// Shows an article.
#[operation(
    get, "/api/articles/{slug}", name = "article.show", access = public, unknown = ignore,
    openapi(id = "GetArticle", tag = "Articles", errors(404, 422)),
)]
pub(super) async fn show(
    #[state] database: Database,
    #[caller] session: Option<Session>,
    /// The slug of the article.
    slug: String,
) -> Result<SingleArticleResponse> {
    let viewer = session.map(|session| session.user_id);
    database.read(move |sql| ArticleId::find(sql, &slug)?.load(sql, viewer)).await
}

/// The primary key of an article that exists in the current transaction.
#[derive(Clone, Copy)]
pub(super) struct ArticleId(pub(super) i64);

impl ArticleId {
    pub(super) fn find(sql: &Connection, slug: &str) -> Result<Self> {
        let mut query = sql.prepare_cached("SELECT id FROM articles WHERE slug = ?1")?;
        query.query_one([slug], |row| row.get(0)).optional()?.map(Self).ok_or(NO_SUCH_ARTICLE)
    }

    /// Finds an article that the user may change.
    pub(super) fn find_own(sql: &Connection, slug: &str, user_id: UserId) -> Result<Self> {
        let article = Self::find(sql, slug)?;
        let mut is_own = sql.prepare("SELECT 1 FROM articles WHERE id = ?1 AND author_id = ?2")?;
        if !is_own.exists((article.0, user_id))? {
            return Err(ConduitError::NotTheAuthor { subject: "article" });
        }
        Ok(article)
    }

    pub(super) fn load(
        self,
        sql: &Connection,
        viewer: Option<UserId>,
    ) -> Result<SingleArticleResponse> {
        let query = format!(
            "SELECT body, {}, {} FROM articles JOIN users ON users.id = author_id WHERE articles.id = ?2",
            ArticleSummary::COLUMNS,
            Profile::COLUMNS,
        );
        let article = sql.prepare_cached(&query)?.query_one((viewer, self.0), |row| {
            Ok(Article { summary: ArticleSummary::from_row(row)?, body: row.get("body")? })
        })?;
        Ok(SingleArticleResponse { article })
    }
}
