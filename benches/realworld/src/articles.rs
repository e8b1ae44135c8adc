//! The routes. Each checks what the operation of the example declares, and then runs the same code.

#[path = "../../../examples/realworld/src/articles/article.rs"]
mod article;
#[path = "../../../examples/realworld/src/articles/favorites.rs"]
mod favorites;
#[path = "../../../examples/realworld/src/articles/lists.rs"]
mod lists;
#[path = "../../../examples/realworld/src/articles/writing.rs"]
mod writing;

use std::ops::RangeInclusive;

use arsenal::request::Patch;
use axum::{
    Json, Router,
    extract::{Path, Query, State},
    http::StatusCode,
    routing::{get, post},
};
use serde::Deserialize;

use self::{
    article::SingleArticleResponse,
    lists::{MultipleArticlesResponse, Paging, Search},
    writing::UpdateArticle,
};
use crate::{database::Database, refusal::Refusal, viewer::Viewer};

type Answer<T> = Result<Json<T>, Refusal>;

pub(crate) fn routes() -> Router<Database> {
    Router::new()
        .route("/api/articles", get(list))
        .route("/api/articles/{slug}", get(show).put(update))
        .route("/api/articles/{slug}/favorite", post(favorite))
}

#[derive(Deserialize)]
struct ListQuery {
    tag: Option<String>,
    author: Option<String>,
    favorited: Option<String>,
    offset: Option<u32>,
    limit: Option<u32>,
}

async fn list(
    State(database): State<Database>,
    Viewer(session): Viewer,
    Query(query): Query<ListQuery>,
) -> Answer<MultipleArticlesResponse> {
    let ListQuery { tag, author, favorited, offset, limit } = query;
    let paging = Paging { offset: offset.unwrap_or(0), limit: limit.unwrap_or(20) };
    check("limit", paging.limit as usize, 1..=100)?;
    Ok(Json(lists::list(database, session, Search { tag, author, favorited }, paging).await?))
}

async fn show(
    State(database): State<Database>,
    Viewer(session): Viewer,
    Path(slug): Path<String>,
) -> Answer<SingleArticleResponse> {
    Ok(Json(article::show(database, session, slug).await?))
}

async fn favorite(
    State(database): State<Database>,
    viewer: Viewer,
    Path(slug): Path<String>,
) -> Answer<SingleArticleResponse> {
    Ok(Json(favorites::favorite(database, viewer.signed_in()?, slug).await?))
}

#[derive(Deserialize)]
struct UpdateBody {
    article: Changes,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Changes {
    title: Option<String>,
    description: Option<String>,
    body: Option<String>,
    tag_list: Option<Vec<String>>,
}

async fn update(
    State(database): State<Database>,
    viewer: Viewer,
    Path(slug): Path<String>,
    Json(UpdateBody { article }): Json<UpdateBody>,
) -> Answer<SingleArticleResponse> {
    let session = viewer.signed_in()?;
    let Changes { title, description, body, tag_list } = article;
    let texts =
        [("title", &title, 200), ("description", &description, 1000), ("body", &body, 100_000)];
    for (field, text, length_max) in texts {
        if let Some(text) = text {
            check(field, text.chars().count(), 1..=length_max)?;
        }
    }
    let tags = tag_list.as_deref().unwrap_or_default();
    check("tagList", tags.len(), 0..=20)?;
    for tag in tags {
        check("tagList", tag.chars().count(), 1..=64)?;
    }
    let article = UpdateArticle {
        title: patch(title),
        description: patch(description),
        body: patch(body),
        tag_list: patch(tag_list),
    };
    Ok(Json(writing::update(database, session, slug, article).await?))
}

fn patch<T>(value: Option<T>) -> Patch<T> {
    value.map_or_else(Patch::default, Patch::Set)
}

fn check(field: &str, size: usize, allowed: RangeInclusive<usize>) -> Result<(), Refusal> {
    if allowed.contains(&size) {
        return Ok(());
    }
    Err(Refusal(StatusCode::UNPROCESSABLE_ENTITY, format!("{field} is not within {allowed:?}")))
}
