//! Committed files that the program or a test makes.

use crate::workspace;

/// A committed file, by its path from the project's root.
pub fn read(path: &str) -> String {
    std::fs::read_to_string(workspace().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Compares a committed file with what it must hold; `UPDATE=1` writes it.
pub fn assert_fresh(path: &str, expected: &str) {
    // Writing an unchanged file would make cargo build the crate that embeds it again.
    let is_stale = || std::fs::read(workspace().join(path)).ok().as_deref() != Some(expected.as_bytes());
    if std::env::var_os("UPDATE").is_some() && is_stale() {
        std::fs::write(workspace().join(path), expected).unwrap_or_else(|error| panic!("{path}: {error}"));
    }
    assert!(
        read(path) == expected,
        "{path} is stale: run the tests with UPDATE=1 (twice when it is embedded)"
    );
}

/// Compares a text with its golden in `tests/snapshots`, which bears this name whatever suite asks.
pub fn assert_golden(name: &str, text: &str) {
    let mut settings = insta::Settings::clone_current();
    settings.set_snapshot_path(workspace().join("tests/snapshots"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, text));
}

/// With `REPLAY=FOLDER`, writes there the full text behind one line of a golden.
pub fn save_for_comparison(golden: &str, group: &str, text: &str) {
    let Some(folder) = std::env::var_os("REPLAY") else { return };
    let folder = std::path::Path::new(&folder).join(golden);
    std::fs::create_dir_all(&folder)
        .and_then(|()| std::fs::write(folder.join(group.replace('/', " ")), text))
        .unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
}
