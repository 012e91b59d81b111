//! Turns the reasons against an upgrade, and its risks, into sentences.

use std::collections::BTreeSet;

use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_validator::change::{NewServer, Setting, Software};

use super::migration::find_handover;
use super::reasons::{plan_wide_safety_problem, safety_problem_at_step};
use super::{join_with_and, setting_changes};
use crate::model::{PlanReason, WarningWeight};
use crate::planner::Plan;
use crate::planner::databases::DatabaseUpgrade;
use crate::planner::differences::releases::ReleaseObstacle;
use crate::planner::gate::releases::{Period, ReleaseWarning};

pub(super) fn describe_obstacle(obstacle: ReleaseObstacle) -> PlanReason {
    let text = match obstacle {
        ReleaseObstacle::Windows { from, to } => {
            let why = match from.rolls_to() {
                _ if to < from => "a functional level cannot be lowered. Build a new cluster".to_owned(),
                Some(next) => format!(
                    "a rolling upgrade goes only to the next version. Plan {next} first, or build a new cluster"
                ),
                None => "rolling upgrades begin with 2012 R2. Build a new cluster".to_owned(),
            };
            format!("Windows Server {to} cannot follow {from}: {why}.")
        }
        ReleaseObstacle::ClusteredInstance { from, to } => format!(
            "A node joins a failover cluster instance only with its version. First replace the nodes with SQL Server \
             {from}, and leave the upgrade to {to} for a second plan."
        ),
        ReleaseObstacle::SqlServer { from, to } if to < from => format!(
            "SQL Server {to} cannot follow {from}: an older version cannot open the databases (error 948)."
        ),
        ReleaseObstacle::SqlServer { from, to } => format!(
            "SQL Server {to} cannot follow {from}: its Setup upgrades only {} and later. Plan that version first.",
            to.upgrades_from()
        ),
    };
    plan_wide_safety_problem("release-cannot-follow", &[], text)
}

fn supported_releases(windows: WindowsVersion) -> String {
    let (oldest, newest) = windows.supported_sql_releases();
    format!("SQL Server {oldest} to {newest}")
}

pub(super) fn describe_unsupported(windows: WindowsVersion, sql: SqlVersion) -> PlanReason {
    let text = format!(
        "Microsoft does not support SQL Server {sql} on Windows Server {windows}, only {}. Change \
         `sql-server` or `windows-server` in the desired estate.",
        supported_releases(windows)
    );
    plan_wide_safety_problem("release-not-supported", &[], text)
}

pub(super) fn describe_unknown_release(windows: WindowsVersion) -> PlanReason {
    let text = format!(
        "Windows Server {windows} supports only {}, and your SQL Server version was not collected. \
         Set `sql-server`.",
        supported_releases(windows)
    );
    plan_wide_safety_problem("release-unknown", &[], text)
}

pub(super) fn weight(warning: &ReleaseWarning) -> WarningWeight {
    match warning {
        ReleaseWarning::DatabasesUpgraded { .. }
        | ReleaseWarning::CatalogLeftBehind { .. }
        | ReleaseWarning::UnclearVersion(_) => WarningWeight::Harm,
        ReleaseWarning::OlderReplicas { period, .. } | ReleaseWarning::SingleOwner { period, .. }
            if period.until.is_none() =>
        {
            WarningWeight::LastingRisk
        }
        ReleaseWarning::NewerPartner { .. } => WarningWeight::LastingRisk,
        ReleaseWarning::SingleOwner { .. } | ReleaseWarning::TwoSubnets(_) => WarningWeight::GraveRisk,
        ReleaseWarning::OlderReplicas { .. } | ReleaseWarning::MixedCluster(_) => WarningWeight::Caution,
    }
}

fn describe_period(Period { from, until }: Period) -> String {
    until.map_or_else(
        || format!("From step {from} on"),
        |until| format!("From step {from} until step {until}"),
    )
}

pub(super) fn describe_warning(warning: &ReleaseWarning) -> PlanReason {
    match warning {
        ReleaseWarning::DatabasesUpgraded { step, upgrade: DatabaseUpgrade { resource, from, to } } => {
            let text = format!(
                "In step {step}, SQL Server {to} upgrades the databases of \"{resource}\". The outage grows with \
                 their number, and rolling back to {from} requires an earlier backup."
            );
            safety_problem_at_step(*step, "databases-upgraded", &[resource], text)
        }
        ReleaseWarning::CatalogLeftBehind { step, group } => {
            let text = format!(
                "Step {step} does not upgrade the SSIS catalog in {group}, so its packages may not run afterwards. Then \
                 take SSISDB out of the group, drop its copies, run the SSISDB Upgrade Wizard on the primary, and add it \
                 again."
            );
            safety_problem_at_step(*step, "ssisdb-in-group", &[group], text)
        }
        ReleaseWarning::UnclearVersion(NewServer { name, release, is_stated, contradicting_build }) => {
            let source = if *is_stated { "`sql-server`" } else { "build" };
            let other = match contradicting_build {
                Some(build) => format!("its `product-version` {build} contradicts that"),
                None => "that is older than `sql-server` at the top of the file".to_owned(),
            };
            let text = format!(
                "The plan takes {name} to run SQL Server {release}, as its {source} says, but {other}. Correct \
                 `sql-server` or `product-version`, and plan again."
            );
            plan_wide_safety_problem("unclear-version", &[name], text)
        }
        ReleaseWarning::MixedCluster(period) => {
            let text = format!(
                "{}, the cluster is in mixed mode, which should last four weeks at most. Manage it from an \
                 upgraded node, and create or resize no storage.",
                describe_period(*period)
            );
            safety_problem_at_step(period.from, "mixed-mode", &[], text)
        }
        ReleaseWarning::TwoSubnets(period) => {
            let text = format!(
                "{}, the nodes are in two subnets, and a role fails over only where it has an address. Clients \
                 find a new address after HostRecordTTL at the latest.",
                describe_period(*period)
            );
            safety_problem_at_step(period.from, "two-subnets", &[], text)
        }
        ReleaseWarning::NewerPartner { period, group } => {
            let text = format!(
                "{}, an automatic failover of {group} can upgrade its databases for good. To prevent that, give the \
                 newer replicas `failover-mode = \"MANUAL\"`.",
                describe_period(*period)
            );
            safety_problem_at_step(period.from, "newer-partner", &[group], text)
        }
        ReleaseWarning::OlderReplicas { period, group } => {
            let text = format!(
                "{}, the replicas of {group} with the old version receive nothing, and cannot take over.",
                describe_period(*period)
            );
            safety_problem_at_step(period.from, "older-replicas", &[group], text)
        }
        ReleaseWarning::SingleOwner { period, instance } => {
            let text = format!(
                "{}, {instance} cannot fail over: Setup lets it run only on nodes with the same version.",
                describe_period(*period)
            );
            safety_problem_at_step(period.from, "single-owner", &[instance], text)
        }
    }
}

/// Returns the title of a plan that takes the nodes to a new release or subnet.
pub(super) fn upgrade_title(plan: &Plan) -> Option<String> {
    let is_migration = find_handover(plan).is_some();
    let products = setting_changes(plan).filter_map(|change| match &change.setting {
        Setting::Release(Software::FunctionalLevel) if is_migration => None,
        Setting::Release(Software::SqlServer { .. }) => Some(format!("SQL Server {}", change.to)),
        Setting::Adapter(_) => Some(format!("the subnet {}", change.to)),
        Setting::Release(_) => Some(format!("Windows Server {}", change.to)),
        _ => None,
    });
    let products: BTreeSet<String> = products.collect();
    (!products.is_empty() && plan.steps.len() > 1)
        .then(|| format!("Go to {}, node by node", join_with_and(products)))
}
