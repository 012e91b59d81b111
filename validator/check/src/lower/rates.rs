//! Converts the estate's `[rates]` table, which describes recurring failures and their repairs, to the
//! simulator's model.

mod package_runs;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::rates::{Chance, Failure, Rates, Repair};
use callboard_sim::model::resource::Resource;
use callboard_sim::model::scenario::ServiceTarget;
use callboard_sim::model::scenario::{Action, StartKind};
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::verb::{VERBS, Verb};

use super::{ModelIdsAndStorage, scenario};
use crate::document::estate::{FailureDocument, RatesDocument};
use crate::document::scenario::ScriptDocument;
use crate::document::values::{Probability, TimeDistribution};
use crate::finding::Severity;
use crate::reader::Reader;
use crate::source::{Located, Place};
use crate::survey::Survey;
use crate::survey::script;
use crate::syntax::field::Field;

/// The maximum number of recurring failures in `[rates]`.
const MAX_RECURRING_FAILURES: usize = 10_000;
/// The maximum mean time to failure or repair.
const MAX_MTTF_OR_MTTR: Millis = Millis::hours(24 * 366 * 10_000);

/// The scenario actions, such as `node-power-off`, that `[rates]` can use as recurring failures.
const RECURRING_FAILURE_ACTIONS: [Verb; 12] = [
    Verb::NodePowerOff,
    Verb::NetworkCut,
    Verb::WitnessLoss,
    Verb::ServiceKill,
    Verb::ServiceHang,
    Verb::DllHang,
    Verb::DiskPathLoss,
    Verb::DiskCorrupt,
    Verb::IpConflict,
    Verb::DnsLoss,
    Verb::AdLoss,
    Verb::Fail,
];

/// Converts `[rates]`, the estate's failure and repair rates, to the simulator's model. The rest of the
/// estate must be converted already.
pub(super) fn lower_rates(
    survey: &Survey,
    estate: &Estate,
    lowered: &ModelIdsAndStorage,
    reader: &mut Reader<'_>,
) -> Rates {
    let document = &survey.document.rates;
    let mut lowering = RatesLowering { survey, estate, ids_and_storage: lowered, reader };
    let mut failures = lowering.node_power_failures(document);
    if document.failure.len() > MAX_RECURRING_FAILURES {
        let message = format!(
            "too many failures to sample ({}); the limit is {MAX_RECURRING_FAILURES}",
            document.failure.len()
        );
        let place = document.failure[MAX_RECURRING_FAILURES].place;
        lowering.reader.report("SYN008", "failure", place, message).help("remove those that matter least");
    } else {
        failures.extend(document.failure.iter().filter_map(|failure| lowering.lower_failure(failure)));
    }
    let defaults = Rates::default();
    Rates {
        failures,
        crews: lowering.parse_repair_crew_count(&document.crews),
        coverage: probability_or_certain(&document.coverage),
        manual_restart: lowering.parse_mean_time(&document.manual_restart).unwrap_or(defaults.manual_restart),
        restart_success: probability_or_certain(&document.restart_success),
        package_runs: lowering.lower_package_runs(&document.package_run),
    }
}

fn probability_or_certain(field: &Field<Probability>) -> Chance {
    field.value().and_then(|share| Chance::of_millionths(share.0)).unwrap_or(Chance::CERTAIN)
}

struct RatesLowering<'a, 'r> {
    survey: &'a Survey,
    estate: &'a Estate,
    ids_and_storage: &'a ModelIdsAndStorage,
    reader: &'a mut Reader<'r>,
}

impl RatesLowering<'_, '_> {
    /// Creates a power failure for each node, if `[rates]` has `mttf` and `mttr`.
    fn node_power_failures(&mut self, document: &RatesDocument) -> Vec<Failure> {
        let (mttf, mttr) = (self.parse_mean_time(&document.mttf), self.parse_mean_time(&document.mttr));
        let place = document.mttf.place().or(document.mttr.place());
        let (Some(mttf), Some(mttr)) = (mttf, mttr) else {
            if let Some(place) = place.filter(|_| document.mttf.0.is_some() != document.mttr.0.is_some()) {
                self.report_missing_mttf_or_mttr("nodes", place);
            }
            return Vec::new();
        };
        let nodes = self.estate.cluster.nodes.pairs();
        let failure = |(node, info): (_, &callboard_sim::model::cluster::Node)| Failure {
            name: info.name.clone(),
            strikes: vec![Action::NodePowerOff(node)],
            mends: vec![Action::NodeStart { node, how: StartKind::Normal }],
            mttf,
            mttr: Some(mttr),
            repair: Repair::Together,
        };
        nodes.map(failure).collect()
    }

    fn report_missing_mttf_or_mttr(&mut self, object: &str, place: Place) {
        let message = format!("the rates of {object} have only one of `mttf` and `mttr`");
        let help = "set both the mean time to failure (`mttf`) and the mean time to repair (`mttr`)";
        self.reader.report_missing(&["mttf", "mttr"], object, place, message, help);
    }

    fn lower_failure(&mut self, written: &Located<FailureDocument>) -> Option<Failure> {
        let document = &written.value;
        let faults = self.build_fault_injection_actions(written)?;
        let verb = faults.first()?.verb();
        let name = document.name.text().map_or_else(|| default_failure_name(document), str::to_owned);
        let repairs: Vec<Action> = faults.iter().filter_map(Action::action_ending_fault).collect();
        if faults.iter().any(|fault| self.manual_restart_action(fault).is_some()) {
            return self.lower_instance_crash(written, name, faults);
        }
        let (mttf, mttr) = (self.parse_mean_time(&document.mttf), self.parse_mean_time(&document.mttr));
        match (repairs.is_empty(), document.mttr.place()) {
            (true, Some(place)) => {
                let message = format!("`{}` needs no repair, because it ends immediately", verb.info().name);
                self.reader.report("SYN002", &name, place, message).help("remove `mttr`");
            }
            (false, None) if document.mttf.0.is_some() => {
                self.report_missing_mttf_or_mttr(&name, written.place);
            }
            _ => {}
        }
        if document.mttf.0.is_none() {
            self.report_missing_mttf(&name, written.place);
        }
        let mttr = mttr.filter(|_| !repairs.is_empty());
        (repairs.is_empty() || mttr.is_some()).then_some(Failure {
            name,
            strikes: faults,
            mends: repairs,
            mttf: mttf?,
            mttr,
            repair: self.parse_repair_mode(&document.repair),
        })
    }

    /// Returns the simulated action by which a person restarts SQL Server, if `fault` kills an instance that
    /// hosts an availability group.
    fn manual_restart_action(&self, fault: &Action) -> Option<Action> {
        let Action::ServiceKill(target) = *fault else { return None };
        let estate = self.estate;
        let is_instance = match target {
            ServiceTarget::Resource(resource) => estate.resources[resource].is_availability_group(),
            ServiceTarget::Service(service) => {
                estate
                    .stand_alone_instances_on(estate.services[service].node)
                    .any(|instance| instance == service)
                    && estate.resources.iter().any(Resource::is_availability_group)
            }
        };
        is_instance.then_some(Action::ServiceStart(target))
    }

    /// Builds the recurring failure in which the SQL Server of an availability group replica crashes. The
    /// cluster does not restart it, so a person does after `mttr` or `manual-restart`.
    fn lower_instance_crash(
        &mut self,
        written: &Located<FailureDocument>,
        name: String,
        mut faults: Vec<Action>,
    ) -> Option<Failure> {
        let document = &written.value;
        if document.mttf.0.is_none() {
            self.report_missing_mttf(&name, written.place);
        }
        // Each repair belongs to the fault at the same position.
        faults.sort_by_key(|fault| self.manual_restart_action(fault).is_none());
        let repairs = faults.iter().filter_map(|fault| self.manual_restart_action(fault)).collect();
        let manual_restart = self
            .survey
            .document
            .rates
            .manual_restart
            .value()
            .and_then(TimeDistribution::to_failure_or_repair_time);
        let mttr = self
            .parse_mean_time(&document.mttr)
            .or(manual_restart)
            .unwrap_or(Rates::default().manual_restart);
        let (mttf, repair) =
            (self.parse_mean_time(&document.mttf)?, self.parse_repair_mode(&document.repair));
        Some(Failure { name, strikes: faults, mends: repairs, mttf, mttr: Some(mttr), repair })
    }

    fn report_missing_mttf(&mut self, name: &str, place: Place) {
        let message = format!("the failure `{name}` has no `mttf`");
        self.reader.report_missing(&["mttf"], name, place, message, "set its mean time to failure");
    }

    /// Builds the simulator action that injects a recurring failure, one for each object that the failure
    /// hits, using the parser for script steps.
    fn build_fault_injection_actions(&mut self, written: &Located<FailureDocument>) -> Option<Vec<Action>> {
        let document = &written.value;
        if let Some(target) = document.target.located().filter(|_| !document.targets.is_empty()) {
            let message = "`target` is ignored, because the failure has `targets`".to_owned();
            let finding = self.reader.report("SYN002", target.value, target.place, message);
            finding.severity(Severity::Warning).help("put every name into `targets`");
        }
        let named = document.targets.iter().map(|target| Field::of(target.clone()));
        let targets: Vec<Field<String>> = match document.targets.is_empty() {
            true => vec![document.target.clone()],
            false => named.collect(),
        };
        let line = |target| ScriptDocument {
            verb: document.verb.clone(),
            target,
            node: document.node.clone(),
            between: document.between.clone(),
            on: document.on.clone(),
            ..ScriptDocument::default()
        };
        let lines = targets.into_iter().map(|target| Located { value: line(target), place: written.place });
        let mut faults = Vec::new();
        for line in lines {
            let step = script::parse_step(&line, self.survey, self.reader)?;
            let action = scenario::lower_action(&step, self.estate, self.ids_and_storage);
            if !RECURRING_FAILURE_ACTIONS.contains(&action.verb()) {
                return self.report_non_failure_verb(document);
            }
            faults.push(action);
        }
        Some(faults)
    }

    fn parse_repair_mode(&mut self, field: &Field<String>) -> Repair {
        let Some(written) = field.located() else { return Repair::Together };
        match written.value.as_str() {
            "together" => Repair::Together,
            "each" => Repair::Each,
            other => {
                let help =
                    "use \"together\" to repair all targets at once, or \"each\" to repair them separately";
                let message = format!("`{other}` is not a repair mode");
                self.reader.report("SYN003", other, written.place, message).help(help);
                Repair::Together
            }
        }
    }

    fn report_non_failure_verb<T>(&mut self, document: &FailureDocument) -> Option<T> {
        let written = document.verb.located()?;
        let names: Vec<&str> = VERBS
            .iter()
            .filter(|info| RECURRING_FAILURE_ACTIONS.contains(&info.verb))
            .map(|info| info.name)
            .collect();
        let message = format!("`{}` is not a fault", written.value);
        let help = format!("one of: {}", names.join(", "));
        self.reader.report("SYN003", written.value, written.place, message).help(help);
        None
    }

    fn parse_repair_crew_count(&mut self, field: &Field<u32>) -> Option<u32> {
        let written = field.located()?;
        if *written.value == 0 {
            let help = "set 1 or more, or remove the key so that every repair starts immediately";
            self.reader.report("SYN003", "crews", written.place, "repairs need at least one crew").help(help);
        }
        Some(*written.value)
    }

    fn parse_mean_time(&mut self, field: &Field<TimeDistribution>) -> Option<Timing> {
        let written = field.located()?;
        let fits = |timing: &Timing| (Millis(1)..=MAX_MTTF_OR_MTTR).contains(&timing.nominal());
        let rate = written.value.to_failure_or_repair_time().filter(fits);
        if rate.is_none() {
            let help = "a mean such as \"1000h\", or { fixed = \"4h\" }, { uniform = [\"3h\", \"8h\"] }, { exponential = \"4h\" }, \
                        from a millisecond to ten thousand years";
            self.reader.report("SYN003", "rates", written.place, "this is not a valid rate").help(help);
        }
        rate
    }
}

/// Returns the default name of a recurring failure in `[rates]`: its action and targets, such as
/// `node-power-off N1`.
fn default_failure_name(document: &FailureDocument) -> String {
    let verb = document.verb.text().unwrap_or_default();
    let targets: Vec<&str> = match document.targets.is_empty() {
        true => document.target.text().into_iter().collect(),
        false => document.targets.iter().map(|target| target.value.as_str()).collect(),
    };
    format!("{verb} {}", targets.join(", ")).trim_end().to_owned()
}
