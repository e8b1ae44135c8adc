use arsenal_core::answer::Answer;

struct Pet;

#[derive(Answer)]
enum Saved {
    Body(Pet),
    Header {
        #[answer(header)]
        location: Pet,
    },
    Cookie {
        #[answer(cookie)]
        theme: String,
    },
    #[answer(content_type = "text/csv")]
    Table(Pet),
}

fn main() {}
