//! What the suites share: the program run as a user runs it, and files that exist only in a test.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

pub mod acceptances;
pub mod answers;
pub mod big_estate;
pub mod browser;
pub mod cases;
pub mod chains;
pub mod changes;
pub mod collecting;
pub mod collector_fields;
pub mod command_sequences;
pub mod contained;
pub mod delegation;
pub mod drawn;
pub mod drawn_chains;
pub mod drawn_changes;
pub mod estates;
pub mod faults;
#[path = "../../validator/check/tests/examples/findings.rs"]
pub mod findings;
pub mod flaws;
pub mod fresh;
pub mod fuzzing;
pub mod groups;
pub mod harness;
pub mod hop_answers;
pub mod hop_oracle;
pub mod hostile;
pub mod json;
pub mod layout_laws;
pub mod layouts;
pub mod logs;
pub mod manual;
pub mod many_groups;
#[path = "../../validator/check/tests/examples/overlay.rs"]
mod overlay;
pub mod pages;
pub mod peers;
pub mod plans;
pub mod platform;
pub mod powershell;
pub mod readers;
pub mod replica_results;
pub mod rounds;
pub mod saved_results;
pub mod schemas;
pub mod scratch;
pub mod served;
pub mod shaped_clusters;
pub mod simulated_logs;
pub mod small_clusters;
pub mod sql_estates;
pub mod ssis_layouts;
pub mod symptoms;
pub mod tables;
pub mod tools;
pub mod traces;
pub mod tsql;
pub mod twin;
pub mod weeks;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, LazyLock};

use callboard::disk::DiskFiles;
use callboard::io::Io;
use callboard_validator::files::Files;

pub use self::overlay::Overlay;

/// The folder of the workspace.
pub fn workspace() -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the crate lies in the workspace");
    // In a Windows program that was built on Linux, the path has no drive letter yet.
    std::path::absolute(folder).expect("the path is not empty")
}

/// The folders with the source code of the product.
pub const SOURCE_FOLDERS: [&str; 11] = [
    "cli/src",
    "cli/diagnosis/src",
    "cli/mock/src",
    "cli/plan/src",
    "cli/text/src",
    "sim/src",
    "validator/change/src",
    "validator/check/src",
    "validator/import/src",
    "validator/logs/src",
    "validator/tsql/src",
];

/// Returns the path of an optional tool or sample, in the folder that `CALLBOARD_EXTRAS` names, if that is set.
pub fn extra(name: &str) -> Option<PathBuf> {
    std::env::var_os("CALLBOARD_EXTRAS").map(|folder| workspace().join(folder).join(name))
}

/// What a call of the program printed, and how it ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Said {
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
    /// The exit code.
    pub code: u8,
}

impl Said {
    /// Standard error without the warnings of resource types that have no behavior of their own.
    pub fn complaints(&self) -> String {
        self.err
            .split_inclusive('\n')
            .filter(|line| !line.starts_with("warning: the resource type "))
            .collect()
    }
}

/// Runs the program in this process, from the folder of the workspace.
pub fn callboard(arguments: &[&str]) -> Said {
    callboard_on(DiskFiles, arguments)
}

/// The same with other files than those of the disk.
pub fn callboard_on(files: impl Files, arguments: &[&str]) -> Said {
    callboard_in(&workspace(), files, arguments)
}

/// The same from any folder. A process has one working folder: the tests of a suite agree on theirs.
pub fn callboard_in(folder: &Path, files: impl Files, arguments: &[&str]) -> Said {
    run_in(folder, files, arguments, |_| ())
}

/// Runs the program in a terminal of this width or in a pipe.
pub fn laid_out(files: impl Files, arguments: &[&str], width: Option<usize>) -> Said {
    run_in(&workspace(), files, arguments, |io| io.width = width)
}

/// Runs the program, and returns the parts of its answer too, if it printed one as text.
pub fn callboard_with_parts(files: impl Files, arguments: &[&str]) -> (Said, Option<serde_json::Value>) {
    let shown = Arc::default();
    let said = run_in(&workspace(), files, arguments, |io| io.shown = Arc::clone(&shown));
    (said, shown.get().cloned())
}

fn run_in(folder: &Path, files: impl Files, arguments: &[&str], set_up: impl FnOnce(&mut Io<'_>)) -> Said {
    std::env::set_current_dir(folder).expect("the folder exists");
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let code = {
        let captured = Io::captured(&mut out, &mut err);
        let mut io = Io { files: Box::new(files), ..captured };
        set_up(&mut io);
        let arguments = std::iter::once("callboard").chain(arguments.iter().copied());
        callboard::run(arguments.map(Into::into), &mut io).code()
    };
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("the program prints UTF-8");
    Said { out: text(out), err: text(err), code }
}

/// The program as a file, for whoever has to start it as a process. Cargo builds it by itself only for the tests of its own package.
/// `CALLBOARD_PROGRAM` names one that is built already.
pub fn program() -> &'static str {
    static PROGRAM: LazyLock<String> = LazyLock::new(|| {
        std::env::var("CALLBOARD_PROGRAM").unwrap_or_else(|_| build_executable(&["--bin", "callboard"]))
    });
    &PROGRAM
}

/// Builds the target of the workspace that `selection` names, and returns its path.
fn build_executable(selection: &[&str]) -> String {
    // The tests run from below `PROFILE/build`. With their profile, their build is used again.
    let test = std::env::current_exe().expect("the test is a file");
    let folder = test.iter().rev().skip_while(|name| *name != "build").nth(1);
    let folder = folder.and_then(|name| name.to_str()).expect("it lies below `build`");
    let profile = if folder == "debug" { "test" } else { folder };

    let built = Command::new(env!("CARGO"))
        .current_dir(workspace())
        .args(["build", "--workspace", "--message-format", "json", "--profile", profile])
        .args(selection)
        .output()
        .expect("cargo starts");

    let messages = serde_json::Deserializer::from_slice(&built.stdout).into_iter::<serde_json::Value>();
    messages
        .flatten()
        .find_map(|message| message["executable"].as_str().map(str::to_owned))
        .expect("the program builds")
}
