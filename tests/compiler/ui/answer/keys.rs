use arsenal_core::answer::Answer;

#[derive(Answer)]
enum Saved {
    #[answer(status = 404)]
    Missing,
    #[answer(status = 204)]
    WithBody(String),
    #[answer(content_type = "csv")]
    Table(String),
    #[answer(content_type = "text/csv")]
    WithoutBody,
    #[answer(code = 201)]
    Created,
}

fn main() {}
