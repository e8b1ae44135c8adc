//! The operations without a server: what the official suite does not ask.

use std::{fs, path::PathBuf};

use arsenal::{
    caller::{Credentials, Identity as _},
    prelude::*,
    testing::{self, TestNode},
};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{
    accounts::{Passwords, Session},
    database::{Database, OpenError},
};

const PASSWORD: &str = "correct horse";

/// The service, with a database of its own.
struct Conduit {
    database: Database,
    folder: TempDir,
}

impl Conduit {
    async fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let database = Database::open(folder.path().join("conduit.db")).await.unwrap();
        Self { database, folder }
    }

    fn file(&self) -> PathBuf {
        self.folder.path().join("conduit.db")
    }

    fn node(&self) -> TestNode {
        testing::node().with(self.database.clone()).with(Passwords::new())
    }

    async fn register(&self, name: &str) -> Session {
        let email = format!("{name}@example.org");
        let user = json!({ "user": { "username": name, "email": email, "password": PASSWORD } });
        let answer: Value = self.node().call("user.register", user).await.unwrap();
        self.identify(&answer["user"]["token"]).await.unwrap()
    }

    async fn login(&self, name: &str, password: &str) -> Result<Session, OperationError> {
        let user = json!({ "email": format!("{name}@example.org"), "password": password });
        let answer: Value = self.node().call("user.login", json!({ "user": user })).await?;
        self.identify(&answer["user"]["token"]).await
    }

    async fn identify(&self, token: &Value) -> Result<Session, OperationError> {
        let credentials = Credentials::new(&Session::SCHEMES[0], token.as_str().unwrap());
        self.node().identify(credentials).await
    }

    async fn call(
        &self,
        user: &Session,
        name: &str,
        input: Value,
    ) -> Result<Value, OperationError> {
        self.node().signed_in(user.clone()).call(name, input).await
    }

    /// Publishes an article, and returns its slug.
    async fn publish(&self, author: &Session, title: &str, tags: &[&str]) -> Value {
        let article = json!({ "title": title, "description": "d", "body": "b", "tagList": tags });
        let answer = self.call(author, "article.create", json!({ "article": article })).await;
        answer.unwrap()["article"]["slug"].take()
    }

    async fn execute(&self, statement: &'static str) -> usize {
        self.database.write(|sql| Ok(sql.execute(statement, [])?)).await.unwrap()
    }
}

#[tokio::test]
async fn the_files_have_neither_passwords_nor_tokens() {
    let conduit = Conduit::new().await;
    let ada = conduit.register("ada").await;
    let files = fs::read_dir(conduit.folder.path()).unwrap();
    let bytes: Vec<u8> = files.flat_map(|file| fs::read(file.unwrap().path()).unwrap()).collect();
    let stored = String::from_utf8_lossy(&bytes);
    assert!(stored.contains("ada@example.org") && stored.contains("$argon2id$"));
    assert!(!stored.contains(PASSWORD) && !stored.contains(&ada.token));
}

#[tokio::test]
async fn a_wrong_password_and_an_unknown_address_get_the_same_error() {
    let conduit = Conduit::new().await;
    conduit.register("ada").await;
    let wrong = conduit.login("ada", "battery staple").await.err().unwrap();
    let unknown = conduit.login("bob", PASSWORD).await.err().unwrap();
    assert_eq!((wrong.status(), wrong.detail()), (401, unknown.detail()));
}

#[tokio::test]
async fn a_new_password_ends_the_other_sessions() {
    let conduit = Conduit::new().await;
    let here = conduit.register("ada").await;
    let elsewhere = conduit.login("ada", PASSWORD).await.unwrap();
    let change = json!({ "user": { "password": "battery staple" } });
    conduit.call(&here, "user.update", change).await.unwrap();
    assert!(conduit.identify(&json!(here.token)).await.is_ok());
    assert!(conduit.identify(&json!(elsewhere.token)).await.is_err());
    assert!(conduit.login("ada", PASSWORD).await.is_err());
    assert!(conduit.login("ada", "battery staple").await.is_ok());
}

#[tokio::test]
async fn a_session_expires_and_is_removed() {
    let conduit = Conduit::new().await;
    let ada = conduit.register("ada").await;
    conduit.execute("UPDATE sessions SET expires_at = unixepoch()").await;
    assert_eq!(conduit.identify(&json!(ada.token)).await.err().unwrap().status(), 401);
    let later = conduit.login("ada", PASSWORD).await.unwrap();
    assert_eq!(conduit.database.write(Session::remove_expired).await.unwrap(), 1);
    assert!(conduit.identify(&json!(later.token)).await.is_ok());
}

#[tokio::test]
async fn a_name_is_taken_in_any_case_and_a_refused_change_leaves_nothing() {
    let conduit = Conduit::new().await;
    conduit.register("ada").await;
    let bob = conduit.register("bob").await;
    let elsewhere = conduit.login("bob", PASSWORD).await.unwrap();
    let change = json!({ "user": { "username": "ADA", "password": "battery staple" } });
    let error = conduit.call(&bob, "user.update", change).await.unwrap_err();
    assert_eq!((error.status(), error.field("subject")), (409, Some(json!("username"))));
    assert!(conduit.identify(&json!(elsewhere.token)).await.is_ok());
}

#[tokio::test]
async fn filters_combine_and_pages_count_all_matches() {
    let conduit = Conduit::new().await;
    let ada = conduit.register("ada").await;
    let bob = conduit.register("bob").await;
    let first = conduit.publish(&ada, "First", &["rust", "http", "rust"]).await;
    let second = conduit.publish(&ada, "Second", &["rust"]).await;
    let untagged = conduit.publish(&ada, "Third", &[]).await;
    let of_bob = conduit.publish(&bob, "Fourth", &["rust"]).await;
    conduit.publish(&ada, "No favorite", &["rust"]).await;
    for slug in [&first, &second, &untagged, &of_bob] {
        conduit.call(&bob, "article.favorite", json!({ "slug": slug })).await.unwrap();
    }
    let search = json!({ "tag": "rust", "author": "ada", "favorited": "bob", "offset": 1 });
    let page = conduit.call(&bob, "article.list", search).await.unwrap();
    assert_eq!(page["articlesCount"], 2);
    let [article] = page["articles"].as_array().unwrap().as_slice() else { panic!("{page}") };
    assert_eq!((&article["slug"], &article["favorited"]), (&first, &json!(true)));
    assert_eq!(article["tagList"], json!(["rust", "http"]));
}

#[tokio::test]
async fn only_another_title_changes_the_slug() {
    let conduit = Conduit::new().await;
    let ada = conduit.register("ada").await;
    let slug = conduit.publish(&ada, "Feed", &[]).await;
    let retitle = async |title: &str| {
        let input = json!({ "slug": slug, "article": { "title": title } });
        conduit.call(&ada, "article.update", input).await.unwrap()["article"]["slug"].take()
    };
    assert_eq!(retitle("Feed").await, slug);
    assert!(retitle("Über/../uns?").await.as_str().unwrap().starts_with("über-uns-"));
}

#[tokio::test]
async fn an_article_takes_its_comments_and_tags_along() {
    let conduit = Conduit::new().await;
    let ada = conduit.register("ada").await;
    let bob = conduit.register("bob").await;
    let slug = conduit.publish(&ada, "First", &["rust"]).await;
    let comment = json!({ "slug": slug, "comment": { "body": "Good." } });
    conduit.call(&bob, "comment.create", comment).await.unwrap();
    let refused = conduit.call(&bob, "article.delete", json!({ "slug": slug })).await;
    assert_eq!(refused.unwrap_err().status(), 403);
    conduit.call(&ada, "article.delete", json!({ "slug": slug })).await.unwrap();
    assert_eq!(conduit.call(&ada, "tag.list", json!({})).await.unwrap()["tags"], json!([]));
    assert_eq!(conduit.execute("DELETE FROM comments").await, 0);
}

#[tokio::test]
async fn programs_that_start_together_share_a_new_file() {
    let folder = TempDir::new().unwrap();
    let open = || Database::open(folder.path().join("conduit.db"));
    let (first, second, third) = tokio::try_join!(open(), open(), open()).unwrap();
    let mut conduit = Conduit { database: first, folder };
    let ada = conduit.register("ada").await;
    for other in [second, third] {
        conduit.database = other;
        assert!(conduit.identify(&json!(ada.token)).await.is_ok());
    }
}

#[tokio::test]
async fn a_newer_schema_is_refused() {
    let conduit = Conduit::new().await;
    conduit.execute("PRAGMA user_version = 99").await;
    assert!(matches!(Database::open(conduit.file()).await, Err(OpenError::NewerSchema(99))));
}

#[tokio::test]
async fn an_empty_password_is_blank_and_a_short_one_is_not() {
    let conduit = Conduit::new().await;
    for (password, is_empty) in [("", true), ("short", false)] {
        let user = json!({ "username": "ada", "email": "ada@example.org", "password": password });
        let refused = conduit.node().call::<Value>("user.register", json!({ "user": user })).await;
        let found: Vec<bool> =
            refused.unwrap_err().broken_rules().map(|rule| rule.is_empty).collect();
        assert_eq!(found, [is_empty]);
    }
}
