//! Checks that a script can do the steps on a real cluster: it has every value, Windows accepts its commands,
//! and it can tell how far it has come.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::{HardPlanBlocker, OverridableBlocker, PlanWarning};
use crate::planner::addresses::{LOAD_BALANCER_SUBNET_MASK, network_subnet_mask, subnet_mask};
use crate::planner::differences::Differences;
use crate::planner::services::WindowsServiceKind;
use crate::planner::step::{Lifecycle, PlanStep, owning_object};
use crate::planner::tasks::disks::takes_over_drive_letter;

impl SafetyGate {
    /// Checks that the old value of each changed setting is known, which the undo needs, and also its new
    /// value, which the command needs.
    pub(super) fn check_values_are_known(&mut self, differences: &Differences, steps: &[PlanStep]) {
        let is_optional = |setting: &Setting| {
            matches!(
                setting,
                Setting::Property(_, property)
                    if !property.has_default() && !property.is_needed()
            )
        };
        let lacks_path = |witness: &Value| matches!(witness, Value::Witness(Witness::Share(None), _));
        let mut unread: Vec<Setting> = Vec::new();
        let mut with_unread_dependencies = differences.current.description().names(Kind::Resource);
        with_unread_dependencies
            .retain(|name| !differences.current.is_known(&Setting::Dependencies(name.clone())));
        for change in
            steps.iter().flat_map(|step| &step.changes).filter(|change| change.lifecycle == Lifecycle::Kept)
        {
            let (kind, name) = owning_object(&change.setting);
            if !differences.current.is_known_or_checked(&change.setting) || lacks_path(&change.from) {
                unread.push(change.setting.clone());
            }
            if lacks_path(&change.to) {
                self.hard_blockers.push(HardPlanBlocker::WitnessPathMissing);
            }
            let unknown_settings = |cluster: &LiveCluster| -> Vec<Setting> {
                cluster
                    .settings_of(kind, name)
                    .into_iter()
                    .filter(|one| !cluster.is_known(one) && !is_optional(one))
                    .collect()
            };
            match (&change.setting, &change.from, &change.to) {
                (Setting::Resource(_) | Setting::Role(_), _, Value::None) => {
                    unread.extend(unknown_settings(&differences.current));
                    unread.extend(
                        [Setting::Checkpoint { resource: name.to_owned(), key: "*".to_owned() }]
                            .into_iter()
                            .filter(|any| kind == Kind::Resource && !differences.current.is_known(any)),
                    );
                }
                // The dependencies in a role determine which other resources stop or start with this one.
                (Setting::State(_), _, to) => {
                    let described = change.cluster_before.description();
                    let concerned = |other: &String| {
                        (*to == Value::ONLINE) == same_name(other, name)
                            && same_name(described.role_of(other), described.role_of(name))
                    };
                    unread.extend(
                        with_unread_dependencies
                            .iter()
                            .filter(|other| concerned(other))
                            .cloned()
                            .map(Setting::Dependencies),
                    );
                }
                (Setting::Resource(_), Value::None, _) => {
                    for setting in unknown_settings(&differences.desired) {
                        if let Setting::Property(_, property) = setting
                            && property.is_needed()
                        {
                            self.hard_blockers.push(HardPlanBlocker::ResourcePropertyMissing {
                                resource: name.to_owned(),
                                property,
                            });
                        }
                    }
                }
                _ => {}
            }
        }
        unread.extend(unknown_current_values(differences, steps));
        let mut seen = BTreeSet::new();
        self.settings_with_unknown_value =
            unread.into_iter().filter(|setting| seen.insert(setting.identity())).collect();
    }

    /// Checks for values and commands that the simulation accepts but a real cluster would reject.
    pub(super) fn check_windows_accepts_changes(
        &mut self,
        differences: &Differences,
        steps: &[PlanStep],
        end: &LiveCluster,
    ) {
        let changes = || steps.iter().flat_map(|step| &step.changes);
        let windows = differences.current.estate().cluster.windows;
        if windows < WindowsVersion::Ws2008R2 && !steps.is_empty() {
            self.hard_blockers.push(HardPlanBlocker::NoClusterCmdlets(windows));
        } else if windows < WindowsVersion::Ws2012
            && changes().any(|one| matches!(one.setting, Setting::Checkpoint { .. }))
        {
            self.warnings.push(PlanWarning::NoCheckpointCmdlets(windows));
        }
        let mut addresses = BTreeSet::new();
        for change in changes().filter(|change| change.lifecycle != Lifecycle::Removed) {
            match (&change.setting, &change.to) {
                (_, Value::Witness(Witness::Share(Some(path)), _)) if !path.starts_with(r"\\") => {
                    self.hard_blockers.push(HardPlanBlocker::WitnessPathNotUnc(path.clone()));
                }
                (Setting::StartType { node, service }, to) => {
                    let is_disabled = match differences.service_class(service) {
                        WindowsServiceKind::ClusterService => *to != Value::Word("Automatic"),
                        WindowsServiceKind::ClusteredSqlInstance => *to == Value::DISABLED,
                        WindowsServiceKind::Simulated | WindowsServiceKind::NotSimulated => false,
                    };
                    let (node, service, start_type) = (node.clone(), service.clone(), to.clone());
                    self.overridable_blockers.extend(
                        is_disabled.then_some(OverridableBlocker::ServiceDisabled {
                            node,
                            service,
                            start_type,
                        }),
                    );
                }
                (Setting::Property(name, property), _)
                    if matches!(property.estate_key(), Key::Address | Key::Network | Key::SubnetMask) =>
                {
                    addresses.insert(name);
                }
                (Setting::Resource(new), _) if change.from == Value::None => {
                    let gone = changes().filter_map(|one| match &one.setting {
                        Setting::Resource(old)
                            if one.to == Value::None && takes_over_drive_letter(differences, new, old) =>
                        {
                            Some(old.clone())
                        }
                        _ => None,
                    });
                    self.warnings
                        .extend(gone.map(|old| PlanWarning::PossiblyRenamedDisk { old, new: new.clone() }));
                }
                _ => {}
            }
        }
        for resource in addresses {
            if let Some((mask, of_network)) =
                subnet_mask(end, resource).zip(network_subnet_mask(end, resource))
                && mask != of_network
                && mask != LOAD_BALANCER_SUBNET_MASK
            {
                self.overridable_blockers.push(OverridableBlocker::SubnetMaskDiffers {
                    resource: resource.clone(),
                    mask,
                    network_mask: of_network,
                });
            }
        }
    }

    /// Checks that the cluster looks different after every change, because the script infers its progress
    /// from the cluster's state.
    pub(super) fn check_progress_is_detectable(&mut self, steps: &[PlanStep]) {
        // A state is the set of settings that differ from their first value, each with its present one.
        // Each such pair has a number, so that a state is small.
        let (mut first, mut changed, mut numbers) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let mut seen = BTreeSet::from([Vec::new()]);
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                let from =
                    if change.lifecycle == Lifecycle::Created { &Value::Unknown } else { &change.from };
                for (setting, from, to) in [(&change.setting, from, &change.to)]
                    .into_iter()
                    .chain(change.side_effects.iter().map(|(setting, from, to)| (setting, from, to)))
                {
                    if first.entry(setting.identity()).or_insert(from).is_equivalent_to(to) {
                        changed.remove(&setting.identity());
                    } else {
                        let (pair, next) =
                            ((setting.identity(), to.to_string().to_lowercase()), numbers.len());
                        changed.insert(setting.identity(), *numbers.entry(pair).or_insert(next));
                    }
                }
                // In doubt, the script resumes at the earlier point, and renewing a checkpoint or a default twice does no harm.
                let is_renewal =
                    matches!(change.setting, Setting::Checkpoint { .. }) && change.to == Value::PRESENT;
                if !seen.insert(Vec::from_iter(changed.values().copied()))
                    && !is_renewal
                    && !change.pins_default()
                {
                    return self
                        .hard_blockers
                        .push(HardPlanBlocker::StepProgressUndetectable { step: number });
                }
            }
        }
    }
}

/// Returns the settings to change whose current value is neither stated nor derived.
fn unknown_current_values(differences: &Differences, steps: &[PlanStep]) -> Vec<Setting> {
    // The undo of an address change derives the mask and the network from the old address.
    let implied = steps.iter().flat_map(|step| &step.changes).flat_map(|change| &change.implied_changes);
    let derived: BTreeSet<String> = implied
        .filter(|(setting, ..)| matches!(setting, Setting::Property(..)))
        .map(|(setting, ..)| setting.identity())
        .collect();
    let wanted = differences.changes.iter().map(|(setting, _)| setting);

    wanted
        .filter(|setting| {
            !differences.current.is_known_or_checked(setting) && !derived.contains(&setting.identity())
        })
        .cloned()
        .collect()
}
