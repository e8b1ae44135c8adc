//! The lists of articles, and of their tags.

use arsenal::prelude::*;
use rusqlite::{Connection, params_from_iter, types::Value};
use schemars::JsonSchema;
use serde::Serialize;

use super::article::ArticleSummary;
use crate::{
    accounts::{Profile, Session, UserId},
    database::Database,
    error::Result,
};

/// The number of tags in their list.
const TAGS_MAX: u32 = 100;

// The conditions of a list. A query has only those that the request asks for, so that SQLite can use their indexes.
const HAS_TAG: &str = "articles.id IN (SELECT article_id FROM tags WHERE name = ?)";
const WRITTEN_BY: &str = "author_id = (SELECT id FROM users WHERE username = ?)";
const FAVORITE_OF: &str = "articles.id IN (SELECT article_id FROM favorites JOIN users ON users.id = user_id WHERE username = ?)";
const FOLLOWED_BY: &str = "author_id IN (SELECT followed_id FROM follows WHERE follower_id = ?)";

/// A condition in SQL, with the value of its one parameter.
struct Filter {
    condition: &'static str,
    value: Value,
}

#[derive(Clone, Copy, Parameters)]
pub(super) struct Paging {
    /// The number of articles to skip.
    #[param(default = 0)]
    pub(super) offset: u32,
    /// Maximum number of articles.
    #[param(default = 20, range(min = 1, max = 100))]
    pub(super) limit: u32,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct MultipleArticlesResponse {
    articles: Vec<ArticleSummary>,
    /// The number of articles on all pages.
    articles_count: i64,
}

#[derive(Parameters)]
pub(super) struct Search {
    /// Only articles with this tag.
    pub(super) tag: Option<String>,
    /// Only articles of the user with this name.
    pub(super) author: Option<String>,
    /// Only favorites of the user with this name.
    pub(super) favorited: Option<String>,
}

/// Lists articles, the newest first.
#[operation(
    get, "/api/articles", name = "article.list", access = public, unknown = ignore,
    openapi(id = "GetArticles", tag = "Articles", errors(401, 422)),
)]
pub(super) async fn list(
    #[state] database: Database,
    #[caller] session: Option<Session>,
    #[param(flatten)] search: Search,
    #[param(flatten)] paging: Paging,
) -> Result<MultipleArticlesResponse> {
    let viewer = session.map(|session| session.user_id);
    let filters: Vec<Filter> =
        [(HAS_TAG, search.tag), (WRITTEN_BY, search.author), (FAVORITE_OF, search.favorited)]
            .into_iter()
            .filter_map(|(condition, text)| Some(Filter { condition, value: text?.into() }))
            .collect();
    database.read(move |sql| load_page(sql, viewer, &filters, paging)).await
}

/// Lists the articles of the users whom the caller follows, the newest first.
#[operation(
    get, "/api/articles/feed", name = "article.feed", unknown = ignore,
    openapi(id = "GetArticlesFeed", tag = "Articles", errors(401, 422)),
)]
async fn feed(
    #[state] database: Database,
    #[caller] session: Session,
    #[param(flatten)] paging: Paging,
) -> Result<MultipleArticlesResponse> {
    let followed = Filter { condition: FOLLOWED_BY, value: session.user_id.into() };
    database.read(move |sql| load_page(sql, Some(session.user_id), &[followed], paging)).await
}

fn load_page(
    sql: &Connection,
    viewer: Option<UserId>,
    filters: &[Filter],
    paging: Paging,
) -> Result<MultipleArticlesResponse> {
    let conditions: Vec<&str> = filters.iter().map(|filter| filter.condition).collect();
    let condition = if filters.is_empty() { "TRUE" } else { &conditions.join(" AND ") };
    let values = || filters.iter().map(|filter| filter.value.clone());

    let mut count =
        sql.prepare_cached(&format!("SELECT count(*) FROM articles WHERE {condition}"))?;
    let articles_count = count.query_one(params_from_iter(values()), |row| row.get(0))?;

    // The inner query chooses the page, so that tags and favorites are read for no other article.
    let mut page = sql.prepare_cached(&format!(
        "SELECT {}, {} FROM articles JOIN users ON users.id = author_id
         WHERE articles.id IN (SELECT id FROM articles WHERE {condition} ORDER BY id DESC LIMIT ? OFFSET ?)
         ORDER BY articles.id DESC",
        ArticleSummary::COLUMNS,
        Profile::COLUMNS,
    ))?;
    let bounds = [paging.limit.into(), paging.offset.into()];
    let parameters = params_from_iter([viewer.into()].into_iter().chain(values()).chain(bounds));
    let articles =
        page.query_map(parameters, ArticleSummary::from_row)?.collect::<Result<_, _>>()?;
    Ok(MultipleArticlesResponse { articles, articles_count })
}

#[derive(Serialize, JsonSchema)]
struct TagsResponse {
    tags: Vec<String>,
}

/// Lists the 100 most used tags.
#[operation(
    get, "/api/tags", name = "tag.list", access = public, unknown = ignore,
    openapi(id = "GetTags", tag = "Tags", errors(422)),
)]
async fn list_tags(#[state] database: Database) -> Result<TagsResponse> {
    let query =
        "SELECT name FROM tags GROUP BY name ORDER BY count(*) DESC, max(article_id) DESC LIMIT ?1";
    let listing = database.read(|sql| {
        let mut query = sql.prepare_cached(query)?;
        let tags = query.query_map([TAGS_MAX], |row| row.get(0))?.collect::<Result<_, _>>()?;
        Ok(TagsResponse { tags })
    });
    listing.await
}
