//! The people who use the service: their accounts, passwords, sessions and profiles.

mod passwords;
mod profiles;
mod sessions;
mod users;

pub(crate) use self::{
    passwords::Passwords,
    profiles::Profile,
    sessions::{Session, UserId, remove_expired_sessions},
};
