//! What a plan that sets up or repairs SSIS says beside its steps.

use callboard_text::count_with_noun;
use callboard_text::line::Line;
use callboard_validator::change::ClusterDescription;
use callboard_validator::change::ssis::{Layout, Setup};

use crate::file::checkup::ProblemV1;
use crate::file::{PlanInputsV1, SsisChangeV1};
use crate::model::WeightedWarning;
use crate::planner::Plan;

const SHARED_NAME_RULE: &str = "SSIS027";

/// Returns the title of a fix plan that corrects SSIS in several steps. A single step has a title of its own.
pub(super) fn repair_title(plan: &Plan, origin: &PlanInputsV1) -> Option<String> {
    let is_about_ssis = |problem: &&ProblemV1| problem.findings.iter().any(|code| code.starts_with("SSIS"));
    let (of_ssis, others): (Vec<_>, Vec<_>) = origin.problems.as_ref()?.planned().partition(is_about_ssis);
    if of_ssis.is_empty() || plan.steps.len() < 2 {
        return None;
    }

    let estate = plan.initial_cluster.estate();
    let subject = match &estate.intended[..] {
        [] => "SSIS on the nodes".to_owned(),
        [ssis] => {
            format!("clustered SSIS in role {}", estate.groups[estate.resources[ssis.resource].group].name)
        }
        [_, _, ..] => "clustered SSIS".to_owned(),
    };
    Some(match others.len() {
        0 => format!("Repair {subject}"),
        count => format!("Repair {subject}, and fix {}", count_with_noun(count, "other problem")),
    })
}

impl PlanInputsV1 {
    /// Returns the inputs of the plan that gives SSIS a layout.
    pub fn for_ssis(
        current: &ClusterDescription,
        layout: Layout,
        setup: Setup,
        managers: Option<&str>,
    ) -> PlanInputsV1 {
        let Setup { desired, role, server, .. } = setup;
        PlanInputsV1 {
            ssis: Some(SsisChangeV1 { layout, role, server, managers: managers.map(str::to_owned) }),
            ..PlanInputsV1::for_change(current, &desired)
        }
    }
}

impl SsisChangeV1 {
    pub(super) fn title(&self) -> String {
        match self.layout {
            Layout::SameRole => format!("Cluster SSIS in the role {}", self.role),
            Layout::OwnRole => format!("Cluster SSIS in its own role {}", self.role),
            Layout::NotClustered => "Run SSIS on each node, outside the cluster".to_owned(),
        }
    }

    pub(super) fn follow_ups(&self) -> Vec<String> {
        let users = self.managers.as_deref().unwrap_or("users who are not administrators");
        vec![
            format!("Grant {users} DCOM access to SSIS on every node, in dcomcnfg."),
            format!("Test a failover of {}, and open a package through {} after it.", self.role, self.server),
        ]
    }

    /// The plan itself chose to share the network name, so its warning names the options that choose otherwise.
    pub(super) fn reword_shared_name(&self, warnings: &mut [WeightedWarning]) {
        for warning in warnings.iter_mut().filter(|one| one.rule == Some(SHARED_NAME_RULE)) {
            warning.reason.line = Line::from(format!(
                "SSIS will use the name {}. For one of its own, add --ssis-name and --ssis-address.",
                self.server
            ));
        }
    }

    pub fn describe_double_hop(&self) -> Option<&'static str> {
        // An own role gets the warning of DEL001.
        (self.layout == Layout::NotClustered)
            .then_some("in this layout, users on a workstation can't manage packages in msdb (double hop), though it may work through the active node")
    }

    pub fn describe_assumed_managers(&self) -> Option<&'static str> {
        self.managers.is_none().then_some(
            "administrators manage the packages, from a workstation; --ssis-group adds a Windows group",
        )
    }
}
