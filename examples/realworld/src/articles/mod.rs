//! Articles, with their tags, favorites and comments.

mod article;
mod comments;
mod favorites;
mod lists;
mod writing;
