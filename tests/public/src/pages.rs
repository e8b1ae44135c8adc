//! Answers that are text, and the less usual paths.

use anyhow::Result;
use arsenal_core::{
    answer::{Answer, Cookie, Html, Redirect, Text},
    prelude::*,
};

/// Returns the start page.
#[operation(get, "/", name = "page.start", access = public)]
async fn start() -> Result<Html> {
    Ok(Html(String::from("<!doctype html><title>Gallery</title>")))
}

/// A table.
#[derive(Answer)]
#[answer(content_type = "text/csv")]
struct Csv(String);

/// Returns a report as a table.
#[operation(get, "/reports/{name}.csv", name = "report.table", access = public)]
async fn table(name: String) -> Result<Csv> {
    Ok(Csv(format!("name\n{name}\n")))
}

/// Returns a report as text.
#[operation(get, "/reports/{name}", name = "report.text", access = public)]
async fn text(name: String) -> Result<Text> {
    Ok(Text(name))
}

/// Leads to the latest report.
#[operation(get, "/reports/", name = "report.latest", access = public)]
async fn latest() -> Result<Redirect<307>> {
    Ok(Redirect::to("/reports/latest"))
}

/// The text, in each place that an answer has.
#[derive(Answer)]
#[answer(status = 302)]
struct Echo {
    #[answer(header, name = "x-echo")]
    header: String,
    #[answer(cookie, name = "theme")]
    cookie: Cookie,
    #[answer(body)]
    redirect: Redirect,
}

/// Returns a text as a header, as a cookie and as an address.
#[operation(get, "/echo", name = "page.echo", access = public)]
async fn echo(text: String) -> Result<Echo> {
    Ok(Echo {
        header: text.clone(),
        cookie: Cookie::new(text.clone()),
        redirect: Redirect::to(text),
    })
}
