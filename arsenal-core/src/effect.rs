//! The effect of an operation, for surfaces that warn people or ask them before it runs.

/// The effect that an operation may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// Changes nothing.
    Reads,
    /// Changes something.
    Changes,
    /// Removes something, or changes the cluster itself. People should confirm it.
    Destroys,
}

impl Effect {
    /// Returns the word by which the key `effect` and the extension `x-arsenal-effect` name the effect.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Reads => "reads",
            Self::Changes => "changes",
            Self::Destroys => "destroys",
        }
    }

    /// Returns the effect that a word names.
    pub fn parse(word: &str) -> Option<Self> {
        [Self::Reads, Self::Changes, Self::Destroys]
            .into_iter()
            .find(|effect| effect.as_str() == word)
    }

    /// Returns the effect of an operation with this method and role, as documents spell them.
    pub fn of(method: &str, access: &str) -> Self {
        match (method, access) {
            ("GET", _) => Self::Reads,
            ("DELETE", _) | (_, "admin") => Self::Destroys,
            _ => Self::Changes,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        samples::operation,
        spec::{Access, Method, OperationSpec},
    };

    #[test]
    fn method_and_role_decide_about_the_effect() {
        let effect = |method, access| {
            OperationSpec { access, ..operation("item.x", method, "/items") }.effect()
        };
        assert_eq!(effect(Method::Get, Access::Admin), Effect::Reads);
        assert_eq!(effect(Method::Post, Access::Operate), Effect::Changes);
        assert_eq!(effect(Method::Put, Access::Admin), Effect::Destroys);
        assert_eq!(effect(Method::Delete, Access::Operate), Effect::Destroys);
    }
}
