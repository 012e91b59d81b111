//! Rebuilds when the embedded PowerShell modules change, because `include_dir` does not report them to Cargo.

fn main() {
    println!("cargo::rerun-if-changed=powershell/modules");
}
