//! Keeps the models and findings of the last few estates, because a rollback returns to an estate that was built a moment ago.

use std::cell::RefCell;
use std::collections::VecDeque;

use callboard_check::check;
use callboard_check::finding::Report;
use callboard_check::source::files::MemoryFiles;

const MAX_MODELS: usize = 32;
/// The limit on the text of all kept estates together.
const MAX_BYTES: usize = 1 << 20;
/// Findings are asked for again less often than models, so copying those of a large estate does not pay.
const MAX_BYTES_WITH_RULES: usize = 1 << 14;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Depth {
    ModelOnly,
    WithRules,
}

thread_local! {
    /// The newest comes first.
    static RECENT: RefCell<VecDeque<(Depth, MemoryFiles, Report)>> = const { RefCell::new(VecDeque::new()) };
}

/// Builds the model of a written estate, or reuses that of an estate whose files are identical in every byte.
pub(super) fn build_or_reuse(files: &MemoryFiles, name: &str) -> Report {
    check_or_reuse(Depth::ModelOnly, files, name)
}

/// Like [`build_or_reuse`], with the findings of all rules.
pub(super) fn validate_or_reuse(files: &MemoryFiles, name: &str) -> Report {
    check_or_reuse(Depth::WithRules, files, name)
}

fn check_or_reuse(depth: Depth, files: &MemoryFiles, name: &str) -> Report {
    let known = RECENT.with_borrow(|all| {
        all.iter()
            .find(|(known, own, _)| *known == depth && own.0 == files.0)
            .map(|(.., report)| report.clone())
    });
    known.unwrap_or_else(|| {
        let report = match depth {
            Depth::ModelOnly => check::build_model_without_rules(files, name),
            Depth::WithRules => check::estate(files, name),
        };
        let size: usize = files.0.values().map(Vec::len).sum();
        if depth == Depth::WithRules && size > MAX_BYTES_WITH_RULES {
            return report;
        }

        RECENT.with_borrow_mut(|all| {
            all.push_front((depth, files.clone(), report.clone()));
            all.truncate(MAX_MODELS.min(MAX_BYTES / size.max(1)));
        });
        report
    })
}
