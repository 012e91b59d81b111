//! Parses durations, numbers and keywords, and checks their ranges.

use std::ops::RangeInclusive;

use callboard_sim::model::assumptions::{ASSUMPTIONS, AllowedValues, Assumption, Assumptions};
use callboard_sim::model::time::{Millis, Timing};

use super::Lowering;
use crate::document::keys::Key;
use crate::document::values::{Flag, Quantity, TimeDistribution, Unit};
use crate::finding::Severity;
use crate::source::Located;
use crate::syntax::field::Field;
use crate::syntax::nearest::nearest;
use crate::words::keywords::{self, same_word};

impl Lowering<'_, '_> {
    /// Parses a duration and checks its range. Both `range` and bare numbers are in `unit`.
    pub(super) fn parse_duration_in_range(
        &mut self,
        key: Key,
        field: &Field<Quantity>,
        unit: Unit,
        range: RangeInclusive<u64>,
    ) -> Option<Millis> {
        let written = field.located()?;
        let time = written.value.time(unit);
        let limit = |bound: u64| Quantity::Number(bound).time(unit).unwrap_or(Millis(u64::MAX));
        match time {
            Some(time) if time >= limit(*range.start()) && time <= limit(*range.end()) => Some(time),
            _ => {
                let help = format!(
                    "{} to {} {}, or a text with a unit such as \"15min\"",
                    range.start(),
                    range.end(),
                    unit.name()
                );
                let message = match time {
                    Some(_) => format!("`{}` is outside the range of `{key}`", written.value),
                    None => format!("`{}` is not a duration", written.value),
                };
                self.reader.report("SYN003", written.value.to_string(), written.place, message).help(help);
                None
            }
        }
    }

    /// Reads a timeout of regroup, the protocol by which nodes agree on cluster membership. Its key may be
    /// spelled with or without `-in-seconds`.
    pub(super) fn regroup_timeout(
        &mut self,
        key: Key,
        plain: &Field<Quantity>,
        in_seconds: &Field<Quantity>,
    ) -> Option<Millis> {
        let Some(written) = plain.located() else { return self.duration_if_set(key, in_seconds) };
        if in_seconds.located().is_some() {
            let message = "this timeout is also set with `-in-seconds` at the end of its key".to_owned();
            self.reader
                .report("SYN003", written.value.to_string(), written.place, message)
                .help("use one spelling");
        }
        self.duration_if_set(key, plain)
    }

    /// Returns the number that the estate states for a key. Reports it and returns `None` if it is outside
    /// `range`.
    pub(super) fn number_in_range(
        &mut self,
        key: Key,
        field: &Field<u32>,
        range: RangeInclusive<u32>,
    ) -> Option<u32> {
        let written = field.located()?;
        if range.contains(written.value) {
            return Some(*written.value);
        }
        let help = format!("{} to {}", range.start(), range.end());
        let message = format!("`{}` is outside the range of `{key}` ({help})", written.value);
        self.reader.report("SYN003", written.value.to_string(), written.place, message).help(help);
        None
    }

    /// Maps a keyword to its value in `words`. Returns `default` if it is missing, or invalid and reported.
    pub(super) fn keyword_or_default<T: Copy>(
        &mut self,
        field: &Field<String>,
        words: &[(&str, T)],
        default: T,
    ) -> T {
        let Some(written) = field.located() else { return default };
        let known = words.iter().find(|(word, _)| same_word(word, written.value));
        match known {
            Some((_, value)) => *value,
            None => {
                let list: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
                let help = match nearest(written.value, list.iter().copied()) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => format!("one of: {}", list.join(", ")),
                };
                let message = format!("`{}` is not a valid value for this key", written.value);
                self.reader.report("SYN003", written.value, written.place, message).help(help);
                default
            }
        }
    }

    /// Returns the value of a boolean field of the estate file, or `default` if it is left out.
    pub(super) fn flag_or_default(&self, field: &Field<Flag>, default: bool) -> bool {
        field.value().map_or(default, |flag| flag.0)
    }

    /// Parses an optional duration or distribution, and reports an invalid one as an error.
    pub(super) fn parse_timing(&mut self, written: Option<Located<&TimeDistribution>>) -> Option<Timing> {
        self.parse_timing_with_severity(written?, Severity::Error)
    }

    /// Parses a duration or distribution, and reports an invalid one with `severity`.
    pub(super) fn parse_timing_with_severity(
        &mut self,
        written: Located<&TimeDistribution>,
        severity: Severity,
    ) -> Option<Timing> {
        const MAX_NOMINAL_DURATION: Millis = Millis::hours(24 * 366);
        let timing = written.value.timing().filter(|timing| timing.nominal() <= MAX_NOMINAL_DURATION);
        if timing.is_none() {
            let help = "a number of milliseconds, \"5s\", { uniform = [\"3s\", \"8s\"] } or { exponential = \"5s\" }, at most a year";
            let finding = self.reader.report("SYN003", "timing", written.place, "this is not a valid timing");
            finding.severity(severity).help(help);
        }
        timing
    }

    /// Sets the time that a node waits during disk arbitration to twice `DiskArbInterval`, unless the estate
    /// overrides that time in `[assumptions]` (`wsfc:W-Q-17m`).
    fn derive_disk_challenge_wait(&mut self, assumptions: &mut Assumptions) {
        let stated = self.survey.assumption_override(Assumption::DiskChallengeWait).is_some();
        if !stated && self.survey.document.cluster.disk_arb_interval.0.is_some() {
            let wait = self.disk_arb_interval().times(2).0.to_string();
            assumptions.set(Assumption::DiskChallengeWait, &wait).expect("a number of milliseconds");
        }
    }

    /// Converts `[assumptions]`, the overrides for values that Microsoft does not document, to the
    /// simulator's model.
    pub(super) fn lower_assumptions(&mut self) -> Assumptions {
        let mut assumptions = Assumptions::default();
        for (name, value) in &self.survey.document.assumptions.0 {
            let Some(assumption) = Assumption::named(&keywords::property_to_key(&name.value)) else {
                let message = format!("no assumption is named `{}`", name.value);
                let names: Vec<&str> = ASSUMPTIONS.iter().map(|info| info.name).collect();
                let help = match nearest(&name.value, names.iter().copied()) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => format!("the assumptions are: {}", names.join(", ")),
                };
                self.reader.report("SYN006", &name.value, name.place, message).help(help);
                continue;
            };
            let text = match (assumption.info().domain, value.value.time(Unit::Milliseconds)) {
                (AllowedValues::Time(_), Some(time)) => time.0.to_string(),
                (AllowedValues::Words(words), _) => {
                    let written = value.value.to_string();
                    keywords::find_keyword(&written, words).map_or(written, str::to_owned)
                }
                (AllowedValues::Time(_), None) => value.value.to_string(),
            };
            if let Err(expected) = assumptions.set(assumption, &text) {
                let message = format!("`{}` is not a valid value for `{}`", value.value, name.value);
                self.reader
                    .report("SYN003", &name.value, value.place, message)
                    .help(format!("use {expected}"));
            }
        }
        self.derive_disk_challenge_wait(&mut assumptions);
        assumptions
    }
}
