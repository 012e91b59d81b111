//! Parses the script steps for availability groups: `failover`, `database-loss`, and `resume` and `set` with a `node`.

use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange};

use super::{ServiceRef, Step, StepParser};
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::replicas::parse_sql_keyword;
use crate::survey::{ResourceType, same_name};
use crate::syntax::field::Field;
use crate::syntax::tree::Tree;

impl StepParser<'_, '_> {
    /// Finds an availability group with replicas by its name, its role's name, or that of another resource in
    /// the role.
    fn resolve_availability_group(&mut self, target: Located<&String>) -> Option<usize> {
        if self.survey.find_availability_group(target.value).is_none() {
            if self.survey.node(target.value).is_none() {
                self.resolve_role(target)?;
            }
            self.report_invalid_step(
                target.place,
                format!("`{}` is not an availability group with replicas", target.value),
            )
            .help("state its replicas with `[[replica]]`; `move` moves any other role");
        }
        self.survey.find_availability_group(target.value)
    }

    /// Finds a node by its own name or by the name of the replica on it.
    fn resolve_replica_node(&mut self, group: usize, name: Located<&String>) -> Option<usize> {
        let replica =
            self.survey.replicas_of(group).find(|replica| same_name(&replica.name.value, name.value));
        replica
            .and_then(|replica| self.survey.initial_replica_node(replica))
            .or_else(|| self.resolve_node(name))
    }

    /// Resolves `target` and `node` to an availability group and a node that hosts one of its replicas.
    fn resolve_replica(&mut self, target: Located<&String>) -> Option<(usize, usize)> {
        let group = self.resolve_availability_group(target)?;
        let Some(name) = self.step_document.value.node.located() else {
            self.report_missing_key("node", "add the node of the replica");
            return None;
        };
        let node = self.resolve_replica_node(group, name)?;
        if self.survey.replica_on_node(group, node).is_none() {
            let names: Vec<&str> =
                self.survey.replicas_of(group).map(|replica| replica.name.value.as_str()).collect();
            self.report_invalid_step(
                name.place,
                format!("`{}` has no replica on `{}`", target.value, name.value),
            )
            .help(format!("its replicas: {}", names.join(", ")));
            return None;
        }
        Some((group, node))
    }

    pub(super) fn parse_database_loss(&mut self, target: Located<&String>) -> Option<Step> {
        let survey = self.survey;
        let mut found: Vec<_> =
            survey.databases().filter(|(_, name)| same_name(name, target.value)).collect();
        if found.is_empty() {
            let known = survey.databases().map(|(_, name)| name);
            report_unknown_name(self.reader, "database of a group with replicas", target, known);
            return None;
        }
        if let Some(node) = self.step_document.value.node.located() {
            let node = self.resolve_node(node)?;
            found.retain(|(group, _)| survey.replica_on_node(*group, node).is_some());
        }
        found.dedup_by_key(|(group, _)| *group);
        let [(availability_group, name)] = found[..] else {
            let message = format!("it is not clear which group's `{}` is meant", target.value);
            self.report_invalid_step(target.place, message)
                .help("name a `node` that has a replica of that group, and of no other with this database");
            return None;
        };
        Some(Step::DatabaseLoss { availability_group, database: name.to_owned() })
    }

    pub(super) fn parse_failover(&mut self, target: Located<&String>) -> Option<Step> {
        let availability_group = self.resolve_availability_group(target)?;
        let allow_data_loss = self.step_document.value.allow_data_loss.value().is_some_and(|allows| allows.0);
        let to = match self.step_document.value.to.located() {
            Some(to) => Some(self.resolve_replica_node(availability_group, to)?),
            None if allow_data_loss => {
                self.report_missing_key(
                    "to",
                    "a forced failover can lose data, so name the replica to go on with",
                );
                return None;
            }
            None => None,
        };
        Some(Step::Failover { availability_group, to, allow_data_loss })
    }

    /// Whether a `resume` or `set` step applies to an availability group replica.
    pub(super) fn targets_replica(&self, target: Located<&String>) -> bool {
        let is_mode =
            self.step_document.value.property.text().is_none_or(|key| ModeChange::KEYS.contains(&key));
        let is_group = self.survey.node(target.value).is_none()
            && self.survey.find_availability_group(target.value).is_some();
        self.step_document.value.node.0.is_some() || is_mode && is_group
    }

    pub(super) fn parse_resume_replica(&mut self, target: Located<&String>) -> Option<Step> {
        if let Some(place) = self.step_document.value.failback.place() {
            self.report_invalid_step(place, "data movement has no `failback`".to_owned()).help("remove it");
        }
        let (availability_group, node) = self.resolve_replica(target)?;
        Some(Step::ResumeReplica { availability_group, node })
    }

    pub(super) fn parse_modify_replica(&mut self, target: Located<&String>) -> Option<Step> {
        let (availability_group, node) = self.resolve_replica(target)?;
        let property = self.step_document.value.property.located()?;
        let value = Tree::from(*self.step_document.value.value.0.clone()?);
        let written =
            self.reader.sources.get(value.place.source).text.get(value.place.span()).unwrap_or_default();
        let word = Field::of(Located::new(value.text().unwrap_or(written).to_owned(), value.place));
        let change = match ModeChange::KEYS.iter().position(|key| key == property.value) {
            Some(0) => {
                ModeChange::Availability(parse_sql_keyword(self.reader, &word, AvailabilityMode::NAMED)?)
            }
            Some(_) => ModeChange::Failover(parse_sql_keyword(self.reader, &word, FailoverMode::NAMED)?),
            None => {
                self.report_invalid_step(
                    property.place,
                    format!("`set` cannot change `{}` of a replica", property.value),
                )
                .help(format!("with `node` it changes one of: {}; for other keys, give `callboard plan` an edited copy of the estate file", ModeChange::KEYS.join(", ")));
                return None;
            }
        };
        Some(Step::ModifyReplica { availability_group, node, change })
    }

    /// Parses a `service-start` script step, which targets a service on a node or an availability group. Any
    /// other resource is reported, because it is started with `online`.
    pub(super) fn parse_service_start(&mut self, target: Located<&String>) -> Option<Step> {
        match self.resolve_service(target)? {
            ServiceRef::Resource(resource)
                if self.survey.resources[resource].kind != ResourceType::AvailabilityGroup =>
            {
                self.report_invalid_step(target.place, format!("the cluster starts `{}`", target.value))
                    .help("use `online`");
                None
            }
            service => Some(Step::ServiceStart(service)),
        }
    }
}
