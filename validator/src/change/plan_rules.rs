//! The rules by which a plan is made. `apply` and `gate` plan a stored plan again, and it must keep its steps. So a
//! correction that changes steps gets a flag, which the plan file stores under the same name.
//!
//! | Flag | Since | With it |
//! |---|---|---|
//! | `has_defaults_of_2022` | 0.2.2 | Windows Server 2022 has its corrected defaults |
//! | `keeps_unread` | 0.2.3 | A file, folder or registry value that no export has looked for is left alone |
//! | | | Packages are copied whenever their store moves |
//! | `copies_from_all_nodes` | 0.2.5 | Packages are also copied from passive nodes, under any display name |
//! | `renews_checkpoints` | 0.2.6 | A stale or unread checkpoint is renewed before an offline SSIS starts |
//! | | | A wrong service name hides no packages on passive nodes |
//! | `accounts_for_edits` | 0.2.6 | Active Directory is changed account by account |
//! | | | An edit of folders, drive letters or data movement gets only the steps that can make it |
//! | | | A leaving replica's logins and jobs are not copied, and the startup type Manual stops no service |
//! | `accounts_for_stores` | 0.2.7 | Setup's SSIS configuration file exists, unless an export has looked for it in vain |
//! | | | Packages are also copied from the folders of a file that SSIS has not loaded, and never for an idle SSIS |
//! | | | A leftover second resource does not count as SSIS |
//! | | | A clustered instance without a stated name has that of its resource, and `NAME\MSSQLSERVER` is a mistake |
//! | `checks_each_step` | 0.2.7 | The order of steps follows from the state that the earlier steps leave |
//! | | | A new server has the version of its build, and an observation that the steps outdate is dropped |
//! | | | A stated value is written if the new functional level has another default |
//! | | | The rollback of a removed replica restores the routing lists, and a retired account loses the SPNs that would fail |
//! | `fails_stopped_primaries` | 0.2.7 | A group whose primary instance is stopped is not online |

use callboard_sim::model::estate::Estate;

use super::ClusterDescription;

/// The flags that travel with the estates of a plan.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PlanRules {
    pub has_defaults_of_2022: bool,
    pub keeps_unread: bool,
    pub copies_from_all_nodes: bool,
    pub renews_checkpoints: bool,
    /// Set only if a user wrote the desired estate.
    pub accounts_for_edits: bool,
    pub accounts_for_stores: bool,
    pub checks_each_step: bool,
    pub fails_stopped_primaries: bool,
}

impl PlanRules {
    /// Adjusts a model that was made from files, which do not hold the rules.
    pub fn apply_to(self, estate: &mut Estate) {
        for group in &mut estate.availability_groups {
            group.is_primary_stopped &= self.fails_stopped_primaries;
        }
    }
}

impl Default for PlanRules {
    /// Returns today's rules for a change that callboard derives.
    fn default() -> PlanRules {
        PlanRules {
            has_defaults_of_2022: true,
            keeps_unread: true,
            copies_from_all_nodes: true,
            renews_checkpoints: true,
            accounts_for_edits: false,
            accounts_for_stores: true,
            checks_each_step: true,
            fails_stopped_primaries: true,
        }
    }
}

#[doc(hidden)]
impl ClusterDescription {
    pub fn with_rules(self, rules: PlanRules) -> ClusterDescription {
        ClusterDescription { rules, ..self }
    }

    pub fn rules(&self) -> PlanRules {
        self.rules
    }
}
