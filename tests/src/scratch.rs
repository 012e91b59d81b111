//! Temporary folders whose names spell nothing.
//!
//! Answers quote paths, and tests search answers. Sooner or later a random name would contain "N1" or "bug".

use std::io::ErrorKind;
use std::path::Path;
use std::sync::atomic::{AtomicU32, Ordering};

use tempfile::{Builder, TempDir};

const LETTERS: [char; 8] = ['f', 'h', 'j', 'k', 'q', 'w', 'x', 'z'];

/// Creates a folder in the temporary folder of the system.
pub fn folder() -> TempDir {
    folder_in(std::env::temp_dir())
}

/// Creates a folder in `parent`. All names have one length, so that lines break at the same places in every run.
pub fn folder_in(parent: impl AsRef<Path>) -> TempDir {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    loop {
        let number = (std::process::id() << 12).wrapping_add(COUNT.fetch_add(1, Ordering::Relaxed));
        let letters = String::from_iter((0..9).map(|place| LETTERS[(number >> (3 * place)) as usize % 8]));
        match Builder::new().prefix(&format!(".{letters}")).rand_bytes(0).tempdir_in(&parent) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            result => return result.expect("there is room for a folder"),
        }
    }
}
