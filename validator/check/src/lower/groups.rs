//! Converts the estate's roles (resource groups), with their failover and failback policies, to the
//! simulator's model.

use std::collections::HashMap;

use callboard_sim::model::cluster::Cluster;
use callboard_sim::model::group::{ColdStartSetting, FailbackWindow, Group, Priority};
use callboard_sim::model::group_set::GroupSet;
use callboard_sim::model::ids::*;
use callboard_sim::model::resource::Resource;
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::WindowsVersion;

use super::rows::default_duration;
use super::{Lowering, indexes_in_id_order};
use crate::document::estate::GroupDocument;
use crate::document::keys::{Key, NOT_SET_SENTINEL};
use crate::document::values::Quantity;
use crate::reader::names::report_unknown_name;
use crate::source::Place;
use crate::survey::same_name;
use crate::syntax::field::Field;
use crate::words::names::folded;
use crate::words::resource_types::AVAILABLE_STORAGE_NAMES;
use crate::words::resource_types::VIRTUAL_MACHINE;

const ROLE_PRIORITIES: [Priority; 4] =
    [Priority::NoAutoStart, Priority::Low, Priority::Medium, Priority::High];
const COLD_START_SETTINGS: [ColdStartSetting; 3] =
    [ColdStartSetting::Always, ColdStartSetting::DoNotStart, ColdStartSetting::Allowed];

impl Lowering<'_, '_> {
    pub(super) fn lower_groups(
        &mut self,
        cluster: &Cluster,
        resources: &IdVec<ResourceId, Resource>,
        sets: &IdVec<GroupSetId, GroupSet>,
    ) -> IdVec<GroupId, Group> {
        let order = indexes_in_id_order(&self.ids.groups);
        let mut set_of: HashMap<GroupId, GroupSetId> = HashMap::new();
        for (id, set) in sets.pairs() {
            for group in &set.groups {
                set_of.entry(*group).or_insert(id);
            }
        }
        order.into_iter().map(|index| self.lower_group(index, cluster, resources, &set_of)).collect()
    }

    fn lower_group(
        &mut self,
        index: usize,
        cluster: &Cluster,
        resources: &IdVec<ResourceId, Resource>,
        set_of: &HashMap<GroupId, GroupSetId>,
    ) -> Group {
        let survey = self.survey;
        let document = &survey.document.group[index].value;
        let facts = &survey.groups[index];
        let first_up = cluster.nodes.find(|node| node.starts_up).unwrap_or(NodeId::from_index(0));
        let mut members: Vec<ResourceId> =
            facts.members.iter().map(|member| self.ids.resources[*member]).collect();
        members.sort();
        let should_run =
            members.is_empty() || members.iter().any(|member| shows_running_role(&resources[*member]));
        let is_machine =
            |resource: &ResourceId| same_name(&resources[*resource].type_name, VIRTUAL_MACHINE.name);
        let classes = document.anti_affinity_class_names.value().map_or(&[][..], Vec::as_slice);
        // The owner of a group that is not online stands for its last primary.
        let lacks_primary = facts.members.iter().any(|member| {
            !resources[self.ids.resources[*member]].starts_online
                && self.survey.replicas_of(*member).next().is_some()
        });
        if !lacks_primary {
            self.check_owner_is_up(index, cluster);
        }
        Group {
            name: facts.name.value.clone(),
            owner_node: facts.owner.map_or(first_up, |owner| self.ids.nodes[owner]),
            preferred_owners: facts.preferred.iter().map(|node| self.ids.nodes[*node]).collect(),
            failover_threshold: Some(
                self.number_or_default(Key::FailoverThreshold, &document.failover_threshold),
            )
            .filter(|count| *count != NOT_SET_SENTINEL),
            failover_period: self.duration_or_default(Key::FailoverPeriod, &document.failover_period),
            virtual_machine: members.iter().any(is_machine),
            resources: members,
            core: facts.is_core(),
            is_available_storage: AVAILABLE_STORAGE_NAMES
                .iter()
                .any(|name| same_name(name, &facts.name.value)),
            resiliency_period: self.lower_resiliency_period(document),
            priority: self.variant_or_default(Key::Priority, &document.priority, &ROLE_PRIORITIES),
            persistent_state: self.flag_or_default(&document.persistent_state, should_run),
            cold_start_setting: self.variant_or_default(
                Key::ColdStartSetting,
                &document.cold_start_setting,
                &COLD_START_SETTINGS,
            ),
            default_owner: self
                .resolve_default_owner(document)
                .filter(|_| self.check_key_supported(Key::DefaultOwner, document.default_owner.place())),
            group_start_delay: self.duration_or_default(Key::GroupStartDelay, &document.group_start_delay),
            failback: self.lower_failback_window(document),
            anti_affinity_class_names: classes.iter().map(|name| folded(&name.value)).collect(),
            preferred_site: self.parse_site_name(Key::RolePreferredSite, &document.preferred_site),
            set: set_of.get(&self.ids.groups[index]).copied(),
        }
    }

    /// Returns a role's `ResiliencyPeriod`. `None` for 0 and -1, which select the cluster's default.
    fn lower_resiliency_period(&mut self, document: &GroupDocument) -> Option<Millis> {
        let period = self.duration_or_default(Key::ResiliencyPeriod, &document.resiliency_period);
        (period > Millis::ZERO && period != default_duration(Key::ResiliencyPeriod)).then_some(period)
    }

    /// Resolves a role's `default-owner`, which is a NodeID or a node name. -1 means none.
    fn resolve_default_owner(&mut self, document: &GroupDocument) -> Option<NodeId> {
        let written = document.default_owner.located()?;
        let node = match written.value {
            Quantity::Number(number) if *number == u64::from(u32::MAX) => return None,
            Quantity::Number(number) => {
                self.survey.nodes.iter().position(|node| u64::from(node.number) == *number)
            }
            Quantity::Text(name) => self.survey.node(name),
        };
        if node.is_none() {
            let name = written.value.to_string();
            let names = self.survey.nodes.iter().map(|node| node.name.value.as_str());
            report_unknown_name(
                self.reader,
                "node",
                crate::source::Located::new(&name, written.place),
                names,
            );
        }
        node.map(|node| self.ids.nodes[node])
    }

    /// Returns when the role may fail back, or `None` if never. A time window needs both hours
    /// (`wsfc:W-FB-03`).
    fn lower_failback_window(&mut self, document: &GroupDocument) -> Option<FailbackWindow> {
        let start = Self::parse_failback_hour(&document.failback_window_start);
        let end = Self::parse_failback_hour(&document.failback_window_end);
        let allowed =
            self.variant_or_default(Key::AutoFailbackType, &document.auto_failback_type, &[false, true]);
        let window = match (start, end) {
            (Some(start), Some(end)) => FailbackWindow::Hours { start, end },
            _ => FailbackWindow::Always,
        };
        allowed.then_some(window)
    }

    /// Returns the start or end hour of a failback window, from 0 to 23. Any other value means no window,
    /// which rule CLU006 reports.
    fn parse_failback_hour(field: &Field<i64>) -> Option<u8> {
        field.value().and_then(|hour| u8::try_from(*hour).ok()).filter(|hour| *hour < 24)
    }

    /// Returns the normalized site name, if the Windows release supports sites.
    pub(super) fn parse_site_name(&mut self, key: Key, field: &Field<String>) -> Option<String> {
        let known = self.check_key_supported(key, field.place());
        let name = field.text().map(folded);
        name.filter(|name| known && !name.is_empty())
    }

    /// Whether the estate's Windows Server release is at least `first`. If not, warns at the location
    /// `stated` that the feature `what` has no effect.
    pub(super) fn check_min_windows_release(
        &mut self,
        first: WindowsVersion,
        stated: Option<Place>,
        what: &str,
    ) -> bool {
        let Some(windows) = self.survey.windows else { return true };
        if let (false, Some(place)) = (windows >= first, stated) {
            let message = format!("`{what}` has no effect on Windows Server {windows}");
            let help =
                format!("it needs Windows Server {first} or later; remove it, or correct `windows-server`");
            self.reader.report("SYN011", what, place, message).help(help);
        }
        windows >= first
    }

    /// Reports a role whose owner node is down, unless the whole cluster is down.
    fn check_owner_is_up(&mut self, group: usize, cluster: &Cluster) {
        let facts = &self.survey.groups[group];
        let any_up = cluster.nodes.iter().any(|node| node.starts_up);
        if let Some(owner) = facts.owner
            && any_up
            && !cluster.nodes[self.ids.nodes[owner]].starts_up
        {
            let message = format!(
                "`{}` is owned by `{}`, which is down",
                facts.name.value, self.survey.nodes[owner].name.value
            );
            let place =
                self.survey.document.group[group].value.owner_node.place().unwrap_or(facts.name.place);
            self.reader
                .report("SYN003", &facts.name.value, place, message)
                .help("set `owner-node` to a node that is up");
        }
    }
}

/// Returns whether a resource shows that nobody has taken its role offline. The query tells that a group has no
/// primary, but not the state of its role.
fn shows_running_role(resource: &Resource) -> bool {
    resource.starts_online
        || resource.starts_failed
        || resource.persistent_state && resource.is_availability_group()
}
