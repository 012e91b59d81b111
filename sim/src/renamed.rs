//! Macros that keep released names compiling, for all three crates.
//!
//! rustc does not warn about a deprecated `pub use`. So `.ci/run` lints with `--cfg no_old_names`, which
//! leaves every old name out and fails where the project itself uses one.

/// Exports items under their old names: `renamed! { Old => New }`.
#[doc(hidden)]
#[macro_export]
macro_rules! renamed {
    ($($old:ident => $($new:ident)::+),+ $(,)?) => {$(
        #[cfg(not(no_old_names))]
        #[deprecated = concat!("use `", stringify!($($new)::+), "`")]
        #[doc(hidden)]
        pub use $($new)::+ as $old;
    )+};
}

/// Forwards methods from their old names: `renamed_methods! { Type { old(self: &Self) -> bool = new; } }`.
#[doc(hidden)]
#[macro_export]
macro_rules! renamed_methods {
    ($($type:ident $(<$life:lifetime>)? {
        $($old:ident($($arg:ident: $arg_type:ty),*) $(-> $result:ty)? = $new:ident;)+
    })+) => {$(
        impl $(<$life>)? $type $(<$life>)? {$(
            #[deprecated = concat!("use `", stringify!($new), "`")]
            #[doc(hidden)]
            pub fn $old($($arg: $arg_type),*) $(-> $result)? {
                Self::$new($($arg),*)
            }
        )+}
    )+};
}
