//! Line 1 and the outages of a simulated run.

use callboard_sim::impact::RoleImpact;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{ClusterStop, Verdict};

use super::impact::AssessedRun;
use super::wording::format_node;
use super::{Answer, Headline, actions};
use crate::json::answer::TableV1;
use crate::json::parts::{LabelV1, LineV1};
use crate::text::count_with_noun;
use crate::text::phrases::{rough_duration, singular_or_plural};

const MAX_LISTED_ROLES: usize = 6;

impl AssessedRun<'_> {
    /// Words the verdict. `causes` are the steps that were asked about, and `event` is their clause.
    pub(super) fn headline(&self, causes: &[&Action], event: Option<&str>) -> Headline {
        let verdict = self.assessment.verdict;
        let order = actions::describe_order(self.estate(), causes);
        let clause = match (verdict, order, event) {
            (Verdict::Yes, Some(order), _) => format!("you can {order}"),
            (Verdict::YesUnlessAnotherFailure, Some(order), _) => {
                format!("nothing else fails: you can {order}")
            }
            (Verdict::Unknown, Some(order), _) => format!("whether you can safely {order}"),
            // After the word NO, a clause that begins with "committed data" reads as its opposite.
            (Verdict::No, Some(order), _) if self.loses_data() => {
                format!("you can lose committed data if you {order}")
            }
            (Verdict::No, Some(order), _) if self.effects().failed_commands.is_empty() => {
                format!("do not {order} yet")
            }
            (Verdict::No, Some(order), _) => format!("you can't {order}"),
            (Verdict::Yes, None, Some(event)) => format!("the cluster survives if {event}"),
            (Verdict::YesUnlessAnotherFailure, None, Some(event)) => {
                format!("nothing else fails: the cluster survives when {event}")
            }
            (Verdict::Unknown, None, Some(event)) => format!("whether the cluster survives if {event}"),
            (Verdict::No, None, Some(event)) => format!("{} if {event}", self.worst_harm()),
            (Verdict::Yes, None, None) => "it works as the cluster is set up".to_owned(),
            (Verdict::YesUnlessAnotherFailure, None, None) => "nothing fails: it works as set up".to_owned(),
            (Verdict::Unknown, None, None) => "whether it works as the cluster is set up".to_owned(),
            (Verdict::No, None, None) => "it does not work as the cluster is set up".to_owned(),
        };
        Headline::of_verdict(verdict.into()).saying(clause)
    }

    fn loses_data(&self) -> bool {
        self.effects().availability_group_effects.failovers_with_data_loss().next().is_some()
    }

    fn worst_harm(&self) -> &'static str {
        let effects = self.effects();
        if self.loses_data() {
            "you can lose committed data"
        } else if effects.cluster_stop == Some(ClusterStop::StillDownAtEnd) {
            "the cluster does not survive"
        } else if effects.roles_left_offline.iter().any(|lost| lost.recovers_at.is_none()) {
            "a person must act"
        } else if effects.has_wrong_configuration() {
            "a service comes back wrong"
        } else {
            "something stops working"
        }
    }

    /// Shows the roles that come back: one in a line, several in a table. `spared` roles never went.
    pub(super) fn show_outages(&self, answer: &mut Answer, recovered: &[&RoleImpact], spared: usize) {
        let Some(longest) = recovered.iter().filter_map(|hit| hit.offline).max() else { return };
        let mut text = if let [only] = recovered {
            format!(
                "{} is offline for {}, {}",
                self.role_label(only),
                self.time_offline(only),
                self.way(only)
            )
        } else {
            let row = |hit: &&RoleImpact| vec![self.role_label(hit), self.time_offline(hit), self.way(hit)];
            let rows = recovered.iter().map(row).collect();
            answer.layout.tables =
                Some(vec![TableV1::of(&["ROLE", "OFFLINE", "WHERE"], rows, MAX_LISTED_ROLES)]);
            let by = if self.has_manual_recovery() { "" } else { " by themselves" };
            if recovered.iter().any(|hit| self.upgrades_databases(hit)) {
                format!("{} roles are back{by}, after no fixed time", recovered.len())
            } else {
                format!("{} roles are back{by} within {}", recovered.len(), rough_duration(longest))
            }
        };
        if spared > 0 {
            let stay = singular_or_plural(spared, "stays", "stay");
            text += &format!("; {} {stay} online", count_with_noun(spared, "role"));
        }
        answer.show(LineV1::new(LabelV1::Outage, text));
    }

    fn way(&self, hit: &RoleImpact) -> String {
        let before = format_node(self.estate(), self.initial_state.groups[hit.role].owner);
        let after = self.owner_name(hit);
        if before == after { format!("back on {after}") } else { format!("{before} -> {after}") }
    }

    fn time_offline(&self, hit: &RoleImpact) -> String {
        // An upgrade of databases has only a lower bound, which must not be rounded up.
        let time = if self.upgrades_databases(hit) {
            self.outage_length(hit)
        } else {
            hit.offline.map(rough_duration)
        };
        let time = time.unwrap_or_default();
        if hit.outages > 1 { format!("{time} in {} outages", hit.outages) } else { time }
    }
}
