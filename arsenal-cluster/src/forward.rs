//! Methods that pass their arguments on to the method of the same name of a part.

/// Defines such methods. The parentheses lead from `self` to the part, and its type follows for the documentation.
macro_rules! forward {
    ($part:tt => $owner:path;) => {};
    (
        ($($part:tt)*) => $owner:path;
        fn $name:ident($($argument:ident: $type:ty),*) $(-> $answer:ty)?;
        $($rest:tt)*
    ) => {
        #[doc = concat!("See [`", stringify!($owner), "::", stringify!($name), "`].")]
        pub fn $name(&self, $($argument: $type),*) $(-> $answer)? {
            self $($part)*.$name($($argument),*)
        }
        forward! { ($($part)*) => $owner; $($rest)* }
    };
    (
        ($($part:tt)*) => $owner:path;
        async fn $name:ident($($argument:ident: $type:ty),*) $(-> $answer:ty)?;
        $($rest:tt)*
    ) => {
        #[doc = concat!("See [`", stringify!($owner), "::", stringify!($name), "`].")]
        pub async fn $name(&self, $($argument: $type),*) $(-> $answer)? {
            self $($part)*.$name($($argument),*).await
        }
        forward! { ($($part)*) => $owner; $($rest)* }
    };
}
