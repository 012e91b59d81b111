//! Runs the collector on this node, right before a change.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Child;
use std::time::{Duration, Instant};

use callboard_text::phrases::truncate_chars;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use jiff::Timestamp;

use super::powershell::ScriptOptions;
use super::script_folder::read;
use crate::disk::files_below;

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Collects into a new folder below `parent`. Returns the export, or a clause that says why there is none.
pub(super) fn collect(parent: &Path, options: &ScriptOptions, now: Timestamp) -> Result<PathBuf, String> {
    let folder = create_folder(parent, now)
        .map_err(|why| format!("the collector has no folder to write to ({why})"))?;
    let script = folder.join("collect.ps1");
    let log = folder.join("collect.out");
    let has_ended =
        start(&script, &log, &folder, options).and_then(|child| wait(child, options.collect_timeout));
    let printed = read(&log);
    // Only the export stays, so that other commands can take the folder. An empty one goes too.
    let _ = std::fs::remove_file(script);
    let _ = std::fs::remove_file(log);
    let export = files_below(&folder, &["json"]).pop();
    let _ = std::fs::remove_dir(&folder);
    match has_ended {
        Ok(true) => {
            export.ok_or_else(|| match printed.lines().map(str::trim).find(|line| !line.is_empty()) {
                Some(line) => format!("the collector failed ({})", truncate_chars(line, 300)),
                None => "the collector failed without a message".to_owned(),
            })
        }
        Ok(false) => {
            Err(format!("the collector timed out after {} s (--collect-timeout)", options.collect_timeout))
        }
        Err(why) => Err(format!("the collector failed to start ({why})")),
    }
}

/// An earlier export must never pass for today's, so no folder is used twice.
fn create_folder(parent: &Path, now: Timestamp) -> std::io::Result<PathBuf> {
    std::fs::create_dir_all(parent)?;
    let name = now.strftime("export-%Y-%m-%dT%H%M%SZ").to_string();
    let mut folder = parent.join(&name);
    for number in 2.. {
        if folder.symlink_metadata().is_err() {
            break;
        }
        folder = parent.join(format!("{name}-{number}"));
    }
    std::fs::create_dir(&folder).map(|()| folder)
}

fn start(script: &Path, log: &Path, folder: &Path, options: &ScriptOptions) -> std::io::Result<Child> {
    std::fs::write(script, EXPORT_SCRIPT_TEXT)?;
    // A pipe would stay open after a timeout, for as long as a process that the collector has started.
    let log = File::create_new(log)?;
    let mut command = options.command_for(script)?;
    command
        .args(["-All", "-Folder"])
        .arg(std::path::absolute(folder)?)
        .stdout(log.try_clone()?)
        .stderr(log)
        .spawn()
}

/// Returns whether the process has ended in time. If not, it is stopped.
fn wait(mut child: Child, seconds: u64) -> std::io::Result<bool> {
    let start = Instant::now();
    while child.try_wait()?.is_none() {
        if start.elapsed() >= Duration::from_secs(seconds) {
            child.kill()?;
            child.wait()?;
            return Ok(false);
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    Ok(true)
}
