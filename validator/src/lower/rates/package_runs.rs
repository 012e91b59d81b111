//! Lowers `[[rates.package-run]]`: SSIS packages that run on a schedule while failures are sampled.

use std::ops::RangeInclusive;

use callboard_sim::model::rates::PackageRuns;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::verb::Verb;

use super::{MAX_MEAN_TIME, RatesLowering};
use crate::document::estate::PackageRunDocument;
use crate::document::scenario::ScriptDocument;
use crate::document::values::{Quantity, TimeDistribution};
use crate::lower::scenario;
use crate::source::{Located, Place};
use crate::survey::script;
use crate::syntax::field::Field;

/// The maximum number of SSIS packages that run on a schedule.
const MAX_PACKAGES: usize = 1000;
/// The maximum number of packages that run at the same time, because the simulation stores each.
const MAX_CONCURRENT_PACKAGES: u64 = 3_000_000;

/// The allowed range for one duration key of a recurring package.
struct ScheduleLimits {
    key: &'static str,
    limits: RangeInclusive<Millis>,
    limits_description: &'static str,
}

/// The allowed range for the interval between starts of a package.
const INTERVAL_LIMITS: ScheduleLimits = ScheduleLimits {
    key: "every",
    limits: Millis(1000)..=MAX_MEAN_TIME,
    limits_description: "from a second to ten thousand years",
};
/// The allowed range for the run time of a package.
const DURATION_LIMITS: ScheduleLimits = ScheduleLimits {
    key: "lasts",
    limits: Millis(1)..=Millis::hours(24 * 30),
    limits_description: "from a millisecond to 30 days",
};

impl RatesLowering<'_, '_> {
    pub(super) fn lower_package_runs(&mut self, runs: &[Located<PackageRunDocument>]) -> Vec<PackageRuns> {
        let lowered: Vec<PackageRuns> =
            runs.iter().take(MAX_PACKAGES).filter_map(|runs| self.lower_package_run(runs)).collect();
        let at_once: u64 = lowered.iter().map(|runs| runs.lasts.nominal().0 / runs.every.nominal().0).sum();
        let (place, message) = match runs.get(MAX_PACKAGES) {
            Some(first_excess) => (
                first_excess.place,
                format!("too many package runs to sample ({}); the limit is {MAX_PACKAGES}", runs.len()),
            ),
            None if at_once > MAX_CONCURRENT_PACKAGES => (
                runs[0].place,
                format!(
                    "{at_once} packages would run at the same time; the limit is {MAX_CONCURRENT_PACKAGES}"
                ),
            ),
            None => return lowered,
        };
        self.reader.report("SYN008", "package-run", place, message).help("remove those that matter least");
        Vec::new()
    }

    /// Lowers one recurring package. Its target is parsed like a script step, and its durations separately.
    fn lower_package_run(&mut self, written: &Located<PackageRunDocument>) -> Option<PackageRuns> {
        let document = &written.value;
        let every = self.parse_schedule(&INTERVAL_LIMITS, written.place, &document.every);
        let lasts = self.parse_schedule(&DURATION_LIMITS, written.place, &document.lasts);
        let to_field = |value| Field::of(Located { value, place: written.place });
        let line = ScriptDocument {
            verb: to_field(Verb::PackageRun.info().name.to_owned()),
            target: document.target.clone(),
            node: document.node.clone(),
            package: document.package.clone(),
            lasts: Field::of(Located { value: Quantity::Number(0), place: written.place }),
            ..ScriptDocument::default()
        };
        let line = Located { value: line, place: written.place };
        let step = script::parse_step(&line, self.survey, self.reader)?;
        match scenario::lower_action(&step, self.estate, self.lowered) {
            Action::PackageRun { service, package, .. } => {
                Some(PackageRuns { service, package, every: every?, lasts: lasts? })
            }
            _ => unreachable!("the line says `package-run`"),
        }
    }

    fn parse_schedule(
        &mut self,
        allowed: &ScheduleLimits,
        line: Place,
        field: &Field<TimeDistribution>,
    ) -> Option<Timing> {
        let Some(written) = field.located() else {
            let message = format!("a recurring package needs `{}`", allowed.key);
            let help = "set how often it starts (`every`) and how long it runs (`lasts`)";
            self.reader.report("SYN005", "package-run", line, message).help(help);
            return None;
        };
        let fits = |timing: &Timing| match *timing {
            Timing::Fixed(length) | Timing::Exponential(length) => allowed.limits.contains(&length),
            Timing::Uniform(low, high) => allowed.limits.contains(&low) && allowed.limits.contains(&high),
        };
        let schedule = written.value.schedule().filter(fits);
        if schedule.is_none() {
            let help = format!(
                "a duration such as \"1h\", or {{ uniform = [\"20min\", \"2h\"] }}, {{ exponential = \"1h\" }}, {}",
                allowed.limits_description
            );
            let message = format!("this is not a valid duration for `{}`", allowed.key);
            self.reader.report("SYN003", "package-run", written.place, message).help(help);
        }
        schedule
    }
}
