use arsenal_core::answer::Answer;

#[derive(Answer, serde::Serialize, schemars::JsonSchema)]
#[answer(status = 201)]
struct Created(String);

fn main() {}
