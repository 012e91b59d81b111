//! Converts `[[rates.package-run]]` to the simulator's model: SSIS packages that run on a schedule while
//! random failures are simulated.

use std::ops::RangeInclusive;

use callboard_sim::model::rates::PackageRuns;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::verb::Verb;

use super::{MAX_MTTF_OR_MTTR, RatesLowering};
use crate::document::estate::PackageRunDocument;
use crate::document::scenario::ScriptDocument;
use crate::document::values::{Quantity, TimeDistribution};
use crate::lower::scenario;
use crate::source::{Located, Place};
use crate::survey::script;
use crate::syntax::field::Field;

/// The maximum number of SSIS packages that run on a schedule.
const MAX_SCHEDULED_PACKAGES: usize = 1000;
/// The maximum number of SSIS packages that run at the same time. It is limited because the simulation keeps
/// state for each.
const MAX_CONCURRENT_PACKAGES: u64 = 3_000_000;

/// The allowed range for a duration of a scheduled SSIS package: the interval between its starts, or its run
/// time.
struct ScheduleLimits {
    key_name: &'static str,
    allowed_range: RangeInclusive<Millis>,
    range_description: &'static str,
}

/// The allowed range for the interval between starts of a package.
const START_INTERVAL_LIMITS: ScheduleLimits = ScheduleLimits {
    key_name: "every",
    allowed_range: Millis(1000)..=MAX_MTTF_OR_MTTR,
    range_description: "from a second to ten thousand years",
};
/// The allowed range for the run time of a package.
const RUN_DURATION_LIMITS: ScheduleLimits = ScheduleLimits {
    key_name: "lasts",
    allowed_range: Millis(1)..=Millis::hours(24 * 30),
    range_description: "from a millisecond to 30 days",
};

impl RatesLowering<'_, '_> {
    pub(super) fn lower_package_runs(&mut self, runs: &[Located<PackageRunDocument>]) -> Vec<PackageRuns> {
        let lowered: Vec<PackageRuns> = runs
            .iter()
            .take(MAX_SCHEDULED_PACKAGES)
            .filter_map(|runs| self.lower_package_run(runs))
            .collect();
        let at_once: u64 = lowered.iter().map(|runs| runs.lasts.nominal().0 / runs.every.nominal().0).sum();
        let (place, message) = match runs.get(MAX_SCHEDULED_PACKAGES) {
            Some(first_excess) => (
                first_excess.place,
                format!(
                    "too many package runs to sample ({}); the limit is {MAX_SCHEDULED_PACKAGES}",
                    runs.len()
                ),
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

    /// Converts one scheduled SSIS package run to the simulator's model. The service that runs it is parsed
    /// like a script step, and its interval and duration separately.
    fn lower_package_run(&mut self, written: &Located<PackageRunDocument>) -> Option<PackageRuns> {
        let document = &written.value;
        let every = self.parse_schedule(&START_INTERVAL_LIMITS, written.place, &document.every);
        let lasts = self.parse_schedule(&RUN_DURATION_LIMITS, written.place, &document.lasts);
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
        match scenario::lower_action(&step, self.estate, self.ids_and_storage) {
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
            let message = format!("a recurring package needs `{}`", allowed.key_name);
            let help = "set how often it starts (`every`) and how long it runs (`lasts`)";
            self.reader.report_missing(&[allowed.key_name], "package-run", line, message, help);
            return None;
        };
        let fits = |timing: &Timing| match *timing {
            Timing::Fixed(length) | Timing::Exponential(length) => allowed.allowed_range.contains(&length),
            Timing::Uniform(low, high) => {
                allowed.allowed_range.contains(&low) && allowed.allowed_range.contains(&high)
            }
        };
        let schedule = written.value.schedule().filter(fits);
        if schedule.is_none() {
            let help = format!(
                "a duration such as \"1h\", or {{ uniform = [\"20min\", \"2h\"] }}, {{ exponential = \"1h\" }}, {}",
                allowed.range_description
            );
            let message = format!("this is not a valid duration for `{}`", allowed.key_name);
            self.reader.report("SYN003", "package-run", written.place, message).help(help);
        }
        schedule
    }
}
