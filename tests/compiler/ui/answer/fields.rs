use arsenal_core::answer::Answer;

#[derive(Answer)]
enum Saved {
    Unmarked {
        pet: String,
    },
    TwoBodies {
        #[answer(body)]
        pet: String,
        #[answer(body)]
        owner: String,
    },
    Reserved {
        #[answer(header)]
        content_type: String,
    },
    Unnamed(#[answer(header)] String),
    Both {
        #[answer(header, cookie)]
        theme: String,
    },
}

fn main() {}
