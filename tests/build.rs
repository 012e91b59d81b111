//! Sets `cfg(thorough)` if `CALLBOARD_THOROUGH` is set. Unlike a feature, the variable leaves the command as it is, so
//! that `.ci/run` needs only one build and one run of `cargo test`.

fn main() {
    println!("cargo::rerun-if-env-changed=CALLBOARD_THOROUGH");
    if std::env::var_os("CALLBOARD_THOROUGH").is_some_and(|value| !value.is_empty()) {
        println!("cargo::rustc-cfg=thorough");
    }
}
