//! Every sequence of faults against what an estate promises.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::impact;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::{Action, Scenario, ScriptStep};
use callboard_sim::sweep::assumptions::{Combination, Varied, Verdicts, vary};
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::sweep::{Exploration, Settings, explore, vocabulary};
use callboard_sim::verdict::SweepEvidence;
use callboard_sim::verdict::availability::GroupSweep;
use callboard_validator::check;
use callboard_validator::files::Files;

use super::counter_example::WithNewFile;

/// What was asked for, and found.
pub struct SweepResult {
    /// The estate's file.
    pub path: String,
    /// The classes of faults.
    pub classes: Vec<FaultClass>,
    /// How far it went.
    pub settings: Settings,
    /// The faults, as lines of a script.
    pub vocabulary: Scenario,
    /// The losses of idle paths to disks that one in `vocabulary` stands for.
    pub idle_paths: usize,
    /// What depends on the site of the witness share, which the estate doesn't state.
    pub share_site: ShareSite,
    /// What was found.
    pub found: Exploration,
    /// The unread facts that it depends on.
    pub evidence: SweepEvidence,
    /// The faults after which availability groups stay down.
    pub groups: GroupSweep,
    /// The counter-example of each broken promise.
    pub examples: Vec<CounterExample>,
    /// The text of the scenario file of each.
    pub scenarios: Vec<String>,
    /// The verdicts under other assumptions, when they were asked for.
    pub varied: Option<Varied>,
}

/// What would be worse if a witness share of unknown site stood in the site that is lost.
#[derive(Debug, Clone, Default)]
pub struct ShareSite {
    /// Whether more would stay offline.
    pub decides: bool,
    /// The promises that would be broken.
    pub promises: BTreeSet<usize>,
}

impl ShareSite {
    pub(crate) fn of(
        vocabulary: &Scenario,
        settings: &Settings,
        found: &Exploration,
        stop: &AtomicBool,
    ) -> ShareSite {
        let is_site_loss = |step: &ScriptStep| matches!(step.action, Action::SiteLoss(_));
        let is_known = vocabulary.estate.cluster.sites.iter().all(|site| site.has_witness.is_some());
        if is_known || !vocabulary.script.iter().any(is_site_loss) {
            return ShareSite::default();
        }
        let mut varied = vocabulary.clone();
        varied.script.retain(is_site_loss);
        varied.estate.cluster.sites.iter_mut().for_each(|site| site.has_witness = Some(true));
        let with_share = explore(&varied, &Settings { faults: 1, ..settings.clone() }, stop);
        let offline = |scenario: &Scenario, found: &Exploration| {
            let points = found.weak_points.iter().filter(|point| point.outage.is_none());
            let of_sites =
                points.filter_map(|point| match scenario.script[usize::from(point.fault)].action {
                    Action::SiteLoss(site) if impact::is_used(&scenario.estate, point.resource) => {
                        Some((site, point.resource))
                    }
                    _ => None,
                });
            of_sites.collect::<BTreeSet<_>>()
        };
        let promises: BTreeSet<usize> = (with_share.broken.iter().map(|broken| broken.breach.promise))
            .filter(|promise| found.breach_of(*promise).is_none())
            .collect();
        let decides =
            !promises.is_empty() || !offline(&varied, &with_share).is_subset(&offline(vocabulary, found));
        ShareSite { decides, promises }
    }
}

/// Sweeps again with every combination of values of the assumptions that decided something. `first` is the sweep with the
/// values that the estate states: its faults, and what it found.
pub(crate) fn under_assumptions(
    files: &dyn Files,
    path: &str,
    classes: &[FaultClass],
    settings: &Settings,
    first: (&Scenario, &Exploration),
    stop: &AtomicBool,
) -> Varied {
    let (vocabulary, found) = first;
    let stated = &vocabulary.estate;
    let verdicts = |found: &Exploration, knobs: BTreeSet<_>| {
        let promises = 0..stated.promises.len();
        Verdicts { broken: promises.map(|promise| found.breach_of(promise).is_some()).collect(), knobs }
    };
    let first = verdicts(found, found.knobs.iter().collect());
    vary(&stated.assumptions, &first, |changed| {
        if stop.load(Ordering::Relaxed) {
            return None;
        }
        let text = patch(changed);
        let files = WithNewFile { files, name: PATCH, text: &text };
        let estate = check::check_patched(&files, path, PATCH).estate?;
        let (vocabulary, _) = vocabulary::for_sequences(&estate, classes, settings.faults).ok()?;
        let found = explore(&vocabulary, settings, stop);
        let knobs = found.knobs.iter().collect();
        Some(verdicts(&found, knobs)).filter(|_| !found.interrupted)
    })
}

/// The name of a combination, which is no file.
const PATCH: &str = "assumptions of this sweep";

/// A combination as an estate states it.
fn patch(changed: &Combination) -> String {
    let lines = changed.iter().map(|(knob, value)| match value.parse::<u64>() {
        Ok(number) => format!("{} = {number}\n", knob.name()),
        Err(_) => format!("{} = \"{value}\"\n", knob.name()),
    });
    format!("[assumptions]\n{}", lines.collect::<String>())
}
