//! A bounded collection of findings. A malformed file can have an error on every line, so only a fixed number
//! is kept per rule and file. The rest are counted and summarized in one more finding.

use std::collections::{BTreeMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::{Finding, Severity};
use crate::source::limits::truncate_at_char_boundary;
use crate::source::{Located, SourceId};
use crate::syntax::nearest::nearest;

pub(crate) use crate::source::limits::MAX_FINDINGS;

/// The maximum total number of name comparisons for "did you mean" hints.
const MAX_NAME_COMPARISONS: usize = 500_000;
/// The length in bytes at which messages and object names are truncated.
const MAX_MESSAGE_LEN: usize = 1_000;

type RuleAndFile = (&'static str, Option<SourceId>);

/// Collects the findings of one validation, without duplicates and with a limit per rule and file.
#[derive(Debug, Clone, Default)]
pub(crate) struct FindingCollector {
    kept_findings: Vec<Finding>,
    seen_finding_hashes: HashSet<u64>,
    counts_by_rule_and_file: BTreeMap<RuleAndFile, FindingCounts>,
    /// The most recent finding that exceeded the limit for its rule and file. It is stored until the next
    /// one, because the caller may still modify it.
    last_dropped_finding: Option<(RuleAndFile, Finding)>,
    name_comparison_count: usize,
}

/// How many findings of one rule in one file were kept, and how many were dropped for exceeding the limit.
#[derive(Debug, Clone, Default)]
struct FindingCounts {
    kept_count: usize,
    dropped_count: usize,
    /// The first finding that exceeded the limit for its rule and file, raised to the highest severity of all
    /// that did.
    first_dropped_finding: Option<Finding>,
}

impl FindingCollector {
    /// Adds a finding and returns it for further changes. Duplicates are dropped, and findings past the limit
    /// are only counted.
    pub(crate) fn push(&mut self, mut finding: Finding) -> &mut Finding {
        self.count_last_dropped_finding();
        truncate_message(&mut finding.message);
        truncate_message(&mut finding.object);
        let key = (finding.code, finding.place.map(|place| place.source));
        let known = !self.seen_finding_hashes.insert(finding_hash(&finding));
        let count = self.counts_by_rule_and_file.entry(key).or_default();
        if !known && count.kept_count < MAX_FINDINGS {
            count.kept_count += 1;
            self.kept_findings.push(finding);
            return self.kept_findings.last_mut().expect("one was just pushed");
        }
        count.dropped_count += usize::from(!known);
        let (_, last_dropped) = self.last_dropped_finding.insert((key, finding));
        last_dropped
    }

    /// Counts `times` findings as dropped for exceeding the limit per rule and file, without building them.
    /// `like` is a sample that gives their rule and file.
    pub(crate) fn record_dropped_findings(&mut self, like: Finding, times: usize) {
        let key = (like.code, like.place.map(|place| place.source));
        self.count_last_dropped_finding();
        let count = self.counts_by_rule_and_file.entry(key).or_default();
        count.dropped_count = count.dropped_count.max(times);
        self.last_dropped_finding = Some((key, like));
    }

    /// Finds the known name that is most similar to a misspelled one. Skips the search if the finding would
    /// be dropped anyway, or too many names have been compared already.
    pub(crate) fn suggest_name<'n>(
        &mut self,
        code: &'static str,
        name: Located<&String>,
        known: impl Iterator<Item = &'n str> + Clone,
    ) -> Option<&'n str> {
        let is_full = |count: &FindingCounts| count.kept_count >= MAX_FINDINGS;
        if self.counts_by_rule_and_file.get(&(code, Some(name.place.source))).is_some_and(is_full) {
            return None;
        }
        let compared = self.name_comparison_count + known.clone().count();
        if compared > MAX_NAME_COMPARISONS {
            return None;
        }
        self.name_comparison_count = compared;
        nearest(name.value, known)
    }

    /// Whether any finding satisfies `test`. Of those dropped for exceeding the limit per rule and file, the
    /// first is tested too.
    pub(crate) fn any_finding_matches(&self, test: impl Fn(&Finding) -> bool) -> bool {
        let last_dropped = self.last_dropped_finding.iter().map(|(_, finding)| finding);
        let counted =
            self.counts_by_rule_and_file.values().filter_map(|count| count.first_dropped_finding.as_ref());
        self.kept_findings.iter().chain(last_dropped).chain(counted).any(test)
    }

    /// Iterates over the findings within the limit per rule and file, and the most recent one that exceeded
    /// it.
    pub(crate) fn iter_kept_findings(&self) -> impl Iterator<Item = &Finding> {
        self.kept_findings.iter().chain(self.last_dropped_finding.iter().map(|(_, finding)| finding))
    }

    /// Returns the kept findings, plus a summary for each rule and file that exceeded the limit.
    pub(crate) fn into_findings(mut self) -> Vec<Finding> {
        self.count_last_dropped_finding();
        let more =
            self.counts_by_rule_and_file.into_values().filter(|count| count.dropped_count > 0).filter_map(
                |count| {
                    let first = count.first_dropped_finding?;
                    let message = match count.dropped_count {
                        1 => "1 more finding of this rule in this file is not listed".to_owned(),
                        more => format!("{more} more findings of this rule in this file are not listed"),
                    };
                    Some(Finding { message, help: None, related: Vec::new(), ..first })
                },
            );
        self.kept_findings.extend(more);
        self.kept_findings.iter_mut().filter_map(|finding| finding.help.as_mut()).for_each(truncate_message);
        self.kept_findings
    }

    /// Counts the most recent finding that exceeded the limit as dropped, now that the caller can no longer
    /// modify it.
    fn count_last_dropped_finding(&mut self) {
        let Some((key, finding)) = self.last_dropped_finding.take() else { return };
        let count = self.counts_by_rule_and_file.entry(key).or_default();
        if count.dropped_count == 0 {
            return;
        }
        let worst = count
            .first_dropped_finding
            .as_ref()
            .map_or(Severity::Info, |first| first.severity)
            .max(finding.severity);
        // The summary stands for every flaw that is not listed, so that one more of them is still noticed.
        if let Some(first) = count.first_dropped_finding.as_mut().filter(|_| finding.flaw.is_some()) {
            first.stated_causes.extend_from_slice(&finding.stated_causes);
        }
        count.first_dropped_finding.get_or_insert(finding).severity = worst;
    }
}

fn finding_hash(finding: &Finding) -> u64 {
    let mut hasher = DefaultHasher::new();
    (finding.code, &finding.object, finding.place, &finding.message).hash(&mut hasher);
    hasher.finish()
}

fn truncate_message(text: &mut String) {
    if truncate_at_char_boundary(text, MAX_MESSAGE_LEN) {
        text.push('…');
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::finding::codes;
    use crate::source::{Place, Sources};

    fn test_finding(place: Place, message: &str) -> Finding {
        Finding::with_defaults(
            codes::syntax_rule_defaults("SYN006"),
            "x".to_owned(),
            Some(place),
            message.to_owned(),
        )
    }

    #[test]
    fn beyond_the_limit_findings_are_counted_once_each_and_keep_their_worst_severity() {
        let source = Sources::default().add("x", "");
        let mut ledger = FindingCollector::default();
        for round in 0..3 {
            for number in 0..1_000 {
                let place = Place::new(source, number..number);
                let pushed = ledger.push(test_finding(place, &format!("{number}")));
                pushed.severity(if number == 999 { Severity::Error } else { Severity::Warning });
                assert!(round > 0 || pushed.message == format!("{number}"));
            }
        }
        assert!(ledger.any_finding_matches(|finding| finding.severity == Severity::Error));
        let findings = ledger.into_findings();
        assert_eq!(findings.len(), MAX_FINDINGS + 1);
        let last = findings.last().unwrap();
        assert_eq!(last.message, "800 more findings of this rule in this file are not listed");
        assert_eq!((last.severity, last.place.unwrap().start), (Severity::Error, 200));
    }

    #[test]
    fn each_file_has_a_limit_of_its_own_and_texts_are_cut() {
        let mut sources = Sources::default();
        let (a, b) = (sources.add("a", ""), sources.add("b", ""));
        let mut ledger = FindingCollector::default();
        for number in 0..150 {
            ledger.push(test_finding(Place::new(a, number..number), "m"));
            ledger.push(test_finding(Place::new(b, number..number), &"ä".repeat(10_000)));
        }
        let findings = ledger.into_findings();
        assert_eq!(findings.len(), 300);
        assert!(findings.iter().all(|finding| finding.message.len() <= MAX_MESSAGE_LEN + 3));
    }
}
