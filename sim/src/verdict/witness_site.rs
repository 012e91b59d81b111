//! Finds out whether the result of a sweep depends on the site of the witness share.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use crate::impact;
use crate::model::scenario::{Action, Scenario, ScriptStep};
use crate::sweep::{Exploration, Settings, explore};

/// The additional harm that the loss of a site would do if the file share witness, whose site the estate does
/// not state, were in that site.
#[derive(Debug, Clone, Default)]
pub struct WitnessSiteRisk {
    /// Whether more resources would stay offline, or more promises would be broken, if the witness share were
    /// in the lost site.
    pub worsens_result: bool,
    /// The indexes of the estate's promises that are violated only if the file share witness is in the lost
    /// site.
    pub broken_promises: BTreeSet<usize>,
}

impl WitnessSiteRisk {
    /// Repeats the losses of sites with the share in the lost site, and compares them with `found`.
    pub fn evaluate(
        fault_scenario: &Scenario,
        settings: &Settings,
        found: &Exploration,
        stop: &AtomicBool,
    ) -> WitnessSiteRisk {
        let is_site_loss = |step: &ScriptStep| matches!(step.action, Action::SiteLoss(_));
        let is_known =
            fault_scenario.estate.cluster.sites.iter().all(|site| site.hosts_witness_share.is_some());
        if is_known || !fault_scenario.script.iter().any(is_site_loss) {
            return WitnessSiteRisk::default();
        }
        let mut varied = fault_scenario.clone();
        varied.script.retain(is_site_loss);
        varied.estate.cluster.sites.iter_mut().for_each(|site| site.hosts_witness_share = Some(true));
        let with_share = explore(&varied, &Settings { faults: 1, ..settings.clone() }, stop);
        let offline = |scenario: &Scenario, found: &Exploration| {
            let points = found.weak_points.iter().filter(|point| point.outage.is_none());
            let of_sites =
                points.filter_map(|point| match scenario.script[usize::from(point.fault)].action {
                    Action::SiteLoss(site)
                        if impact::is_needed_by_clients(&scenario.estate, point.resource) =>
                    {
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
            !promises.is_empty() || !offline(&varied, &with_share).is_subset(&offline(fault_scenario, found));
        WitnessSiteRisk { worsens_result: decides, broken_promises: promises }
    }
}
