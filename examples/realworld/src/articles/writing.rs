//! The operations of authors: to publish, change and delete an article.

use arsenal::{prelude::*, request::Patch};
use rusqlite::Connection;

use super::article::{ArticleId, SingleArticleResponse};
use crate::{
    accounts::Session,
    database::Database,
    error::{ConduitError, Result},
};

/// The number of words that a slug takes from the title.
const SLUG_WORDS_MAX: usize = 8;

#[derive(Parameters)]
#[param(rename_all = "camelCase")]
struct NewArticle {
    #[param(length(min = 1, max = 200), example = "Notes on the engine")]
    title: String,
    /// A summary for lists.
    #[param(length(min = 1, max = 1000))]
    description: String,
    /// The text, in Markdown.
    #[param(length(min = 1, max = 100_000))]
    body: String,
    #[param(length(max = 20), items(length(min = 1, max = 64)))]
    tag_list: Patch<Vec<String>>,
}

/// Publishes an article.
#[operation(
    post, "/api/articles", name = "article.create", status = 201,
    rate = "30/m per caller", unknown = ignore,
    openapi(id = "CreateArticle", tag = "Articles", errors(401, 409, 422)),
)]
async fn create(
    #[state] database: Database,
    #[caller] session: Session,
    article: NewArticle,
) -> Result<SingleArticleResponse> {
    let NewArticle { title, description, body, tag_list } = article;
    let slug = new_slug(&title)?;
    let insert = "INSERT INTO articles (author_id, slug, title, description, body)
                  VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (slug) DO NOTHING";
    let publishing = database.write(move |sql| {
        if sql.execute(insert, (session.user_id, slug, title, description, body))? == 0 {
            return Err(ConduitError::Taken { subject: "slug" });
        }
        let article = ArticleId(sql.last_insert_rowid());
        replace_tags(sql, article, tag_list)?;
        article.load(sql, Some(session.user_id))
    });
    publishing.await
}

#[derive(Parameters)]
#[param(rename_all = "camelCase")]
pub(super) struct UpdateArticle {
    /// Another title, with which the article gets another slug.
    #[param(length(min = 1, max = 200))]
    pub(super) title: Patch<String>,
    /// A summary for lists.
    #[param(length(min = 1, max = 1000))]
    pub(super) description: Patch<String>,
    /// The text, in Markdown.
    #[param(length(min = 1, max = 100_000))]
    pub(super) body: Patch<String>,
    /// All tags, in place of the present ones.
    #[param(length(max = 20), items(length(min = 1, max = 64)))]
    pub(super) tag_list: Patch<Vec<String>>,
}

/// Changes one of the caller's articles. Fields that are left out keep their values.
#[operation(
    put, "/api/articles/{slug}", name = "article.update", unknown = ignore,
    openapi(id = "UpdateArticle", tag = "Articles", errors(401, 403, 404, 422)),
)]
pub(super) async fn update(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
    article: UpdateArticle,
) -> Result<SingleArticleResponse> {
    let UpdateArticle { title, description, body, tag_list } = article;
    let [title, description, body] = [title, description, body].map(Patch::into_option);
    let next_slug = title.as_deref().map(new_slug).transpose()?;
    let update =
        "UPDATE articles SET slug = iif(title != ?2, ?3, slug), title = coalesce(?2, title),
                  description = coalesce(?4, description), body = coalesce(?5, body),
                  updated_at = strftime('%FT%R:%fZ') WHERE id = ?1";
    let updating = database.write(move |sql| {
        let article = ArticleId::find_own(sql, &slug, session.user_id)?;
        sql.execute(update, (article.0, title, next_slug, description, body))?;
        replace_tags(sql, article, tag_list)?;
        article.load(sql, Some(session.user_id))
    });
    updating.await
}

/// Deletes one of the caller's articles, with its comments.
#[operation(
    delete, "/api/articles/{slug}", name = "article.delete", status = 204, unknown = ignore,
    openapi(id = "DeleteArticle", tag = "Articles", errors(401, 403, 404, 422)),
)]
async fn delete(
    #[state] database: Database,
    #[caller] session: Session,
    /// The slug of the article.
    slug: String,
) -> Result<()> {
    let deleting = database.write(move |sql| {
        let article = ArticleId::find_own(sql, &slug, session.user_id)?;
        sql.execute("DELETE FROM articles WHERE id = ?1", [article.0])?;
        Ok(())
    });
    deleting.await
}

/// Returns the first words of the title and a random number, so that articles may have the same title.
fn new_slug(title: &str) -> Result<String> {
    let number = format!("{:08x}", getrandom::u32().map_err(ConduitError::internal)?);
    let title = title.to_lowercase();
    let words = title.split(|letter: char| !letter.is_alphanumeric());
    let mut parts: Vec<&str> = words.filter(|word| !word.is_empty()).take(SLUG_WORDS_MAX).collect();
    parts.push(&number);
    Ok(parts.join("-"))
}

/// Stores the tags in their order, each once, if the request has a list.
fn replace_tags(sql: &Connection, article: ArticleId, tags: Patch<Vec<String>>) -> Result<()> {
    let Patch::Set(tags) = tags else { return Ok(()) };
    sql.execute("DELETE FROM tags WHERE article_id = ?1", [article.0])?;
    sql.execute(
        "INSERT OR IGNORE INTO tags (article_id, name, position) SELECT ?1, value, key FROM json_each(?2)",
        (article.0, serde_json::Value::from(tags).to_string()),
    )?;
    Ok(())
}
