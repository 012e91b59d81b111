//! Line 1 and the outages of a simulated run.

use std::collections::BTreeSet;

use callboard_sim::impact::{self, RoleImpact};
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{ClusterStop, HarmedObject, Verdict};
use callboard_text::count_with_noun;
use callboard_text::phrases::{name_few, quoted_name, rough_duration, singular_or_plural};

use super::AssessedRun;
use crate::answer::checkup::outages;
use crate::answer::phrases::actions;
use crate::answer::phrases::wording::{
    format_node, format_resource, format_resources, format_role, quoted_group_name,
};
use crate::answer::{Answer, Headline, Statement, Table};
use crate::json::parts::LabelV1;

const MAX_LISTED_ROLES: usize = 6;

impl AssessedRun<'_> {
    /// Words the verdict. `causes` are the steps that were asked about, and `event` is their clause.
    pub(super) fn headline(&self, causes: &[&Action], event: Option<&str>) -> Headline {
        let verdict = self.assessment.verdict;
        let order = actions::describe_order(self.estate(), causes);
        let mut wait = self.describe_wait();
        let is_only_harm = verdict == Verdict::No && self.effects().harms(self.estate()).is_empty();
        let mut split = self.describe_split();
        let is_split = verdict == Verdict::No && self.effects().lasting_split().is_some();
        let has_stopped = matches!(self.effects().cluster_stop, Some(ClusterStop::DownUntil(_)));
        let survives = if has_stopped { "stops and comes back" } else { "survives" };

        let mut remaining = self.describe_remaining_defect().filter(|_| is_only_harm);

        let mut clause = match (verdict, order, event) {
            (_, Some(order), _) if remaining.is_some() => {
                format!("even if you {order}, {}", remaining.take().unwrap_or_default())
            }
            (_, None, Some(event)) if remaining.is_some() => {
                format!("if {event}, {}", remaining.take().unwrap_or_default())
            }
            (_, _, Some(event)) if is_split => {
                let loss = if self.loses_data() { ", and can lose committed data," } else { "" };
                format!("{}{loss} if {event}", split.take().unwrap_or_default())
            }
            (Verdict::Yes, Some(order), _) => format!("you can {order}"),
            (Verdict::YesUnlessAnotherFailure, Some(order), _) => {
                format!("you can {order} only if nothing else fails")
            }
            (Verdict::Unknown, Some(order), _) => format!("whether you can safely {order}"),
            // After the word NO, a clause that begins with "committed data" reads as its opposite.
            (Verdict::No, Some(order), _) if self.loses_data() => {
                format!("you can lose committed data if you {order}")
            }
            (Verdict::No, Some(order), _) if self.effects().failed_commands.is_empty() => {
                self.describe_taken_offline(causes).unwrap_or_else(|| format!("do not {order} yet"))
            }
            (Verdict::No, Some(order), _) => format!("you can't {order}"),
            (Verdict::Yes, None, Some(event)) => format!("the cluster {survives} if {event}"),
            (Verdict::YesUnlessAnotherFailure, None, Some(event)) => {
                format!("the cluster {survives} when {event} only if nothing else fails")
            }
            (Verdict::Unknown, None, Some(event)) => format!("whether the cluster survives if {event}"),
            (Verdict::No, None, Some(event)) => match wait.take_if(|_| is_only_harm) {
                Some(wait) => format!("{wait} if {event}"),
                None => self.describe_worst_harm(event),
            },
            (Verdict::Yes, None, None) => "it works as currently configured".to_owned(),
            (Verdict::YesUnlessAnotherFailure, None, None) => {
                "it works as configured only if nothing fails".to_owned()
            }
            (Verdict::Unknown, None, None) => "whether it works as currently configured".to_owned(),
            (Verdict::No, None, None) => "it does not work as currently configured".to_owned(),
        };
        if let Some(wait) = wait {
            clause += &format!("{} {wait}", if verdict < Verdict::Unknown { ", but" } else { ";" });
        } else if let Some(time) = self.long_downtime().filter(|_| verdict < Verdict::Unknown) {
            let lead = if verdict == Verdict::Yes { ", after" } else { "; expect" };
            clause += &format!("{lead} {time} of downtime");
        }
        clause.extend(split.map(|split| format!("; {split}")));

        let headline = Headline::of_verdict(verdict.into());
        match verdict {
            Verdict::Yes | Verdict::No => headline.saying(clause),
            Verdict::YesUnlessAnotherFailure | Verdict::Unknown => headline.continued(clause),
        }
    }

    /// Words the first defect that a touched role ends with, although the run is not to blame.
    fn describe_remaining_defect(&self) -> Option<String> {
        let all = &self.assessment.remaining_defects;
        let first = outages::describe_as_remaining(self.estate(), all.first()?);
        Some(match all.len() - 1 {
            0 => first,
            count => format!("{first} (and {})", count_with_noun(count, "more outage")),
        })
    }

    /// Names the services that stop, if that is all that was ordered. Waiting would not change the answer.
    fn describe_taken_offline(&self, causes: &[&Action]) -> Option<String> {
        let ([order], [lost]) = (causes, &self.effects().roles_left_offline[..]) else { return None };
        let resources = &lost.impact.resources;
        let is_news = match order {
            Action::OfflineResource(own) => resources.iter().any(|other| other != own),
            _ => matches!(order, Action::OfflineGroup(_)),
        };
        is_news.then(|| format!("this takes {} offline", format_resources(self.estate(), resources)))
    }

    /// A yes alone suggests the usual half minute.
    fn long_downtime(&self) -> Option<String> {
        let [redo, wait] = [Assumption::TolerableRedo, Assumption::TolerableWait]
            .map(|limit| self.estate().assumptions.time(limit));
        let slow = self
            .effects()
            .interrupted_roles
            .iter()
            .filter(|hit| hit.redo > redo || hit.downtime() > Some(wait));
        slow.filter_map(RoleImpact::downtime).max().map(rough_duration)
    }

    fn loses_data(&self) -> bool {
        self.effects().availability_group_effects.failovers_with_data_loss().next().is_some()
    }

    /// A name must not come first: after the word NO, the clause would read as its opposite.
    fn describe_worst_harm(&self, event: &str) -> String {
        let (estate, effects) = (self.estate(), self.effects());
        let lost = effects.roles_left_offline.iter().filter(|lost| lost.recovers_at.is_none());
        let lost = Vec::from_iter(lost.map(|lost| self.role_label(&lost.impact)));

        if self.loses_data() {
            format!("you can lose committed data if {event}")
        } else if effects.cluster_stop == Some(ClusterStop::StillDownAtEnd) {
            format!("the cluster does not survive if {event}")
        } else if !lost.is_empty() {
            let stay = singular_or_plural(lost.len(), "stays", "stay");
            format!("if {event}, {} {stay} offline", name_few(lost, "and"))
        } else {
            format!("if {event}, {}", self.describe_malfunction(estate))
        }
    }

    /// Names what does not work, although no role stays offline for good.
    fn describe_malfunction(&self, estate: &Estate) -> String {
        let effects = self.effects();
        let say = |names: Vec<String>, one, several| {
            let verb = singular_or_plural(names.len(), one, several);
            (!names.is_empty()).then(|| format!("{} {verb}", name_few(names, "and")))
        };
        let wrong = effects.lasting_consequences.wrong_starts.keys().map(|one| format_resource(estate, *one));
        let groups = BTreeSet::from_iter(effects.availability_group_effects.groups_not_working());
        let groups = groups.into_iter().map(|one| quoted_group_name(estate, one));

        let mut roles = Vec::new();
        let mut clients = Vec::new();
        for object in effects.harmed_objects(estate) {
            match object {
                HarmedObject::Role(role) => roles.push(format_role(estate, role)),
                HarmedObject::Client(client) => clients.push(quoted_name(&estate.clients[client].name)),
                HarmedObject::Cluster | HarmedObject::CommittedData(_) | HarmedObject::FailedCommand => {}
            }
        }

        say(wrong.collect(), "loads the wrong configuration", "load the wrong configuration")
            .or_else(|| say(groups.collect(), "is Online but not working", "are Online but not working"))
            .or_else(|| {
                (!effects.failed_commands.is_empty()).then(|| "a step is refused or fails".to_owned())
            })
            .or_else(|| {
                effects
                    .broken_call_chains()
                    .next()
                    .map(|_| "a user's logon no longer gets through".to_owned())
            })
            .or_else(|| say(clients, "loses access to packages", "lose access to packages"))
            .or_else(|| say(roles, "stops working", "stop working"))
            .unwrap_or_else(|| "the cluster does not work as before".to_owned())
    }

    /// Adds what comes back: one role in a line, several in a table.
    pub(super) fn add_outages(&self, answer: &mut Answer) {
        let beside_lasting = impact::downtime_beside_lasting_outages(self.estate(), self.run);
        let hits = self.effects().interrupted_roles.iter().chain(&beside_lasting);
        let recovered: Vec<&RoleImpact> =
            hits.filter(|hit| hit.offline.is_some() && !self.is_move_of_spare_disks(hit)).collect();
        let Some(longest) = recovered.iter().max_by_key(|hit| hit.downtime()) else { return };
        let clause = if let [only] = recovered[..] {
            let is = if only.is_whole || only.resources.len() == 1 { "is" } else { "are" };
            format!(
                "{} {is} offline for {}, {}",
                self.role_label(only),
                self.time_offline(only),
                self.way(only)
            )
        } else {
            let row = |hit: &&RoleImpact| vec![self.role_label(hit), self.time_offline(hit), self.way(hit)];
            let rows = recovered.iter().map(row).collect();
            answer.tables = Some(vec![Table::of(&["ROLE", "DOWNTIME", "NODE"], rows, MAX_LISTED_ROLES)]);
            let how = if self.has_manual_recovery() { "" } else { " automatically" };
            if recovered.iter().any(|hit| self.is_not_working(hit)) {
                format!("{} roles come online again, but not all of them work", recovered.len())
            } else if recovered.iter().any(|hit| self.upgrades_databases(hit)) {
                format!("{} roles come back{how}, once the database upgrade ends", recovered.len())
            } else {
                let time = rough_duration(longest.downtime().unwrap_or_default());
                format!("{} roles come back{how}, the last within {time}", recovered.len())
            }
        };
        let exact = self.outage_length(longest).map(|time| format!("the simulated downtime is {time}"));
        answer
            .add(Statement::new(LabelV1::Outage, clause + &self.describe_spared_roles()).with_details(exact));
    }

    /// Nobody uses the disks in Available Storage, so nobody notices that they move.
    fn is_move_of_spare_disks(&self, hit: &RoleImpact) -> bool {
        self.estate().groups[hit.role].is_available_storage
            && !self.effects().new_owners(self.initial_state, hit.role).is_empty()
    }

    /// Returns the words about the roles that are never interrupted, to end a clause with.
    fn describe_spared_roles(&self) -> String {
        let estate = self.estate();
        let hit: BTreeSet<_> = self.effects().interrupted_roles.iter().map(|hit| hit.role).collect();
        let runs =
            |role: &_| impact::services(estate, *role).iter().any(|one| self.run.last.serving(estate, *one));
        let used = estate.groups.ids().filter(|role| !estate.groups[*role].is_available_storage);
        let outages = self.defects.iter().filter(|one| one.is_outage(&self.scenario.estate));
        let broken = BTreeSet::from_iter(outages.filter_map(|one| one.role(&self.scenario.estate)));
        let spared: Vec<_> =
            used.filter(|role| !hit.contains(role) && !broken.contains(role)).filter(runs).collect();
        match spared[..] {
            [] => String::new(),
            [only] => format!("; {} stays online", format_role(estate, only)),
            _ => format!("; {} roles stay online", spared.len()),
        }
    }

    fn way(&self, hit: &RoleImpact) -> String {
        let before = format_node(self.estate(), self.initial_state.groups[hit.role].owner);
        let after = self.owner_name(hit);
        let way = if before == after { format!("back on {after}") } else { format!("{before} -> {after}") };
        if self.is_not_working(hit) { way + ", then not working" } else { way }
    }

    fn is_not_working(&self, hit: &RoleImpact) -> bool {
        let mut groups = self.effects().availability_group_effects.groups_not_working();
        groups.any(|group| self.estate().resources[group].group == hit.role)
    }

    fn time_offline(&self, hit: &RoleImpact) -> String {
        // An upgrade of databases has only a lower bound, which must not be rounded up.
        let time = if self.upgrades_databases(hit) {
            self.outage_length(hit)
        } else {
            hit.downtime().map(rough_duration)
        };
        let time = time.unwrap_or_default();
        if hit.outages > 1 { format!("{time} in {} outages", hit.outages) } else { time }
    }
}
