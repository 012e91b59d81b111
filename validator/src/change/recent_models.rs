//! Keeps the models of the last few estates, because a rollback returns to an estate that was built a moment ago.

use std::cell::RefCell;
use std::collections::VecDeque;

use crate::check;
use crate::finding::Report;
use crate::source::files::MemoryFiles;

const MAX_MODELS: usize = 32;
/// The limit on the text of all kept estates together.
const MAX_BYTES: usize = 1 << 20;

thread_local! {
    /// The newest comes first.
    static RECENT: RefCell<VecDeque<(MemoryFiles, Report)>> = const { RefCell::new(VecDeque::new()) };
}

/// Builds the model of a written estate, or reuses that of an estate whose files are identical in every byte.
pub(super) fn build_or_reuse(files: &MemoryFiles, name: &str) -> Report {
    let known = RECENT
        .with_borrow(|all| all.iter().find(|(own, _)| own.0 == files.0).map(|(_, report)| report.clone()));
    known.unwrap_or_else(|| {
        let report = check::build_model_without_rules(files, name);
        let size: usize = files.0.values().map(Vec::len).sum();
        RECENT.with_borrow_mut(|all| {
            all.push_front((files.clone(), report.clone()));
            all.truncate(MAX_MODELS.min(MAX_BYTES / size.max(1)));
        });
        report
    })
}
