//! Sets `cfg(thorough)` if `CALLBOARD_THOROUGH` is set. Unlike a feature, the variable leaves the command as it is, so
//! that `.ci/run` needs only one build and one run of `cargo test`.
//!
//! It also stops callboard's clock for the tests and for every program that they start. In `.cargo/config.toml`, the
//! variable would reach `cargo run` too.

fn main() {
    println!("cargo::rustc-env=CALLBOARD_NOW=2024-01-01T00:00Z");
    println!("cargo::rerun-if-env-changed=CALLBOARD_THOROUGH");
    if std::env::var_os("CALLBOARD_THOROUGH").is_some_and(|value| !value.is_empty()) {
        println!("cargo::rustc-cfg=thorough");
    }
}
