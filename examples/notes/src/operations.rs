//! The operations on notes.

use arsenal::{answer::columns, prelude::*};
use rusqlite::{OptionalExtension as _, Row};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{database::Database, error::NoteError};

/// A note.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(transform = columns(["id", "title", "changed_at"]))]
struct Note {
    /// The number of the note, which never changes.
    id: u32,
    /// The title, which no other note has.
    title: String,
    /// The text.
    text: String,
    /// The time of the last change.
    changed_at: String,
}

fn note(row: &Row<'_>) -> rusqlite::Result<Note> {
    Ok(Note { id: row.get(0)?, title: row.get(1)?, text: row.get(2)?, changed_at: row.get(3)? })
}

/// Lists the notes, the oldest first.
#[operation(get, "/api/v1/notes", name = "note.list")]
async fn list_notes(
    #[state] database: Database,
    /// Maximum number of notes.
    #[param(default = 20, range(min = 1, max = 100))]
    limit: u8,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<Note>, NoteError> {
    let after = cursor.map_or(Some(0), |cursor| cursor.as_str().parse::<u32>().ok());
    let after = after.ok_or(NoteError::UnknownCursor)?;
    let notes = database.run(move |connection| {
        // One row more than the page has shows whether there is another page.
        let query = "SELECT * FROM notes WHERE id > ?1 ORDER BY id LIMIT ?2 + 1";
        let mut query = connection.prepare(query)?;
        Ok(query.query_map((after, limit), note)?.collect::<Result<Vec<_>, _>>()?)
    });
    Ok(Page::take(notes.await?, limit.into(), |note| Cursor::new(note.id.to_string())))
}

/// Creates a note.
#[operation(post, "/api/v1/notes", name = "note.create", status = 201, idempotent)]
async fn create_note(
    #[state] database: Database,
    /// The title, which no other note may have.
    #[param(length(min = 1, max = 80), example = "Shopping")]
    title: String,
    /// The text.
    #[param(default = "", length(max = 10_000))]
    text: String,
) -> Result<Note, NoteError> {
    let query = "INSERT INTO notes (title, text) VALUES (?1, ?2) RETURNING *";
    database.run(move |connection| Ok(connection.query_row(query, (title, text), note)?)).await
}

/// Changes a note. Fields that are left out keep their values.
#[operation(patch, "/api/v1/notes/{id}", name = "note.change")]
async fn change_note(
    #[state] database: Database,
    /// The number of the note.
    id: u32,
    /// The new title.
    #[param(length(min = 1, max = 80))]
    title: Option<String>,
    /// The new text.
    #[param(length(max = 10_000))]
    text: Option<String>,
) -> Result<Note, NoteError> {
    let query = "UPDATE notes SET title = coalesce(?2, title), text = coalesce(?3, text),
                 changed_at = strftime('%FT%TZ') WHERE id = ?1 RETURNING *";
    let changed = database.run(move |connection| {
        Ok(connection.query_row(query, (id, title, text), note).optional()?)
    });
    changed.await?.ok_or(NoteError::NoSuchNote(id))
}

/// Creates a note for each title, and returns how many it has created.
#[operation(post, "/api/v1/notes/imports", name = "note.import", long)]
async fn import_notes(
    context: NodeContext,
    #[state] database: Database,
    /// The titles.
    #[param(items(length(min = 1, max = 80)))]
    titles: Vec<String>,
) -> Result<u64, NoteError> {
    let (mut done, total) = (0, titles.len() as u64);
    for title in titles.into_iter().take_while(|_| !context.is_cancelled()) {
        create_note(database.clone(), title, String::new()).await?;
        done += 1;
        context.progress(done, total);
    }
    Ok(done)
}

#[cfg(test)]
mod tests {
    use arsenal::testing;
    use serde_json::{Value, json};

    use super::*;

    async fn call(database: &Database, name: &str, input: Value) -> Result<Value, OperationError> {
        testing::node().with(database.clone()).call(name, input).await
    }

    #[tokio::test]
    async fn pages_show_every_note_once() {
        let database = Database::open(":memory:").unwrap();
        let titles = json!({ "titles": ["one", "two", "three"] });
        assert_eq!(call(&database, "note.import", titles).await.unwrap(), 3);
        let first = call(&database, "note.list", json!({ "limit": 2 })).await.unwrap();
        assert_eq!(first["items"][1]["title"], "two");
        let next = json!({ "limit": 2, "cursor": first["next_cursor"] });
        let last = call(&database, "note.list", next).await.unwrap();
        assert_eq!(last["items"][0]["title"], "three");
        assert!(last["items"][1].is_null() && last["next_cursor"].is_null());
    }

    #[tokio::test]
    async fn a_change_keeps_the_rest_and_titles_stay_unique() {
        let database = Database::open(":memory:").unwrap();
        call(&database, "note.import", json!({ "titles": ["one", "two"] })).await.unwrap();
        let changed = call(&database, "note.change", json!({ "id": 1, "text": "milk" })).await;
        assert_eq!(changed.unwrap()["title"], "one");
        let taken = call(&database, "note.change", json!({ "id": 1, "title": "two" })).await;
        assert_eq!(taken.unwrap_err().code().as_str(), "notes.title_taken");
        let missing = call(&database, "note.change", json!({ "id": 9 })).await;
        assert_eq!(missing.unwrap_err().status(), 404);
    }
}
