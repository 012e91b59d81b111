//! What a plan of `--change ssis` says beside its steps.

use callboard_validator::change::ssis::Layout;

use crate::json::plan::{PlanWarningV1, SsisChangeV1};

const SHARED_NAME_RULE: &str = "SSIS027";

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
    pub(super) fn reword_shared_name(&self, warnings: &mut [PlanWarningV1]) {
        for warning in warnings.iter_mut().filter(|one| one.rule == Some(SHARED_NAME_RULE)) {
            warning.reason.line = None;
            warning.reason.text = format!(
                "SSIS will use the name {}. For one of its own, add --ssis-name and --ssis-address.",
                self.server
            );
        }
    }

    pub(crate) fn describe_double_hop(&self) -> Option<&'static str> {
        // An own role gets the warning of DEL001.
        (self.layout == Layout::NotClustered)
            .then_some("in this layout, users on a workstation can't manage packages in msdb (double hop), though it may work through the active node")
    }

    pub(crate) fn describe_assumed_managers(&self) -> Option<&'static str> {
        self.managers.is_none().then_some(
            "administrators manage the packages, from a workstation; --ssis-group adds a Windows group",
        )
    }
}
