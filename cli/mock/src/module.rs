//! The PowerShell modules, which are embedded in the program.

use include_dir::{Dir, include_dir};

static POWERSHELL_MODULES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/modules");

/// Returns the path and content of each module file, plus a file that tells the module where this program is.
pub fn module_files() -> Vec<(String, Vec<u8>)> {
    let program = std::env::current_exe().ok().map(|path| {
        ("FailoverClusters/callboard.path".to_owned(), path.into_os_string().into_encoded_bytes())
    });
    POWERSHELL_MODULES
        .dirs()
        .flat_map(Dir::files)
        .map(|file| (file.path().to_string_lossy().into_owned(), file.contents().to_vec()))
        .chain(program)
        .collect()
}

/// Decides whether an existing file may be overwritten when the PowerShell module is installed. The files of
/// callboard's own module may. The manifest of another module of the same name, such as Microsoft's, gives an
/// error.
pub fn may_overwrite_module_file(old: &[u8], new: &[u8]) -> Result<bool, &'static str> {
    let is_ours = |manifest: &[u8]| String::from_utf8_lossy(manifest).contains("callboard");
    if new.starts_with(b"@{") && !is_ours(old) {
        Err("it belongs to another module: name an empty folder")
    } else {
        Ok(true)
    }
}
