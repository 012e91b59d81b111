//! Reports the keys that an estate, or a `set` step, gives to a resource of another type.

use super::Reader;
use crate::document::keys::{Key, TableKind};
use crate::source::COMMAND_LINE;
use crate::syntax::tree::{Node, Tree};
use crate::words::names::same_name;
use crate::words::resource_types::ResourceType;

/// How many findings of one file name the right resource. Each searches all resources.
const MAX_SEARCHES: usize = 100;

fn text_of(resource: &Tree, key: Key) -> &str {
    resource.get(key.name()).and_then(Tree::text).unwrap_or_default()
}

fn type_of(resource: &Tree) -> ResourceType {
    ResourceType::named(text_of(resource, Key::Type))
}

impl Reader<'_> {
    /// A file with such a key still opens. A question about one is refused, because nothing would be simulated.
    pub(super) fn report_misplaced_keys(&mut self, estate: &Tree) {
        let Some(Tree { node: Node::Array(resources), .. }) = estate.get(Key::Resources.name()) else {
            return;
        };
        let mut help_budget = 0..MAX_SEARCHES;

        for resource in resources {
            let Node::Table(entries) = &resource.node else { continue };
            let kind = type_of(resource);
            for (written, value) in entries {
                let Some(key) =
                    TableKind::Resource.key(&written.value).filter(|key| key.is_misplaced_on(kind))
                else {
                    continue;
                };

                let is_asked = self.sources.get(value.place.source).name == COMMAND_LINE;
                let searched = if is_asked || help_budget.next().is_some() { &resources[..] } else { &[] };
                let name = text_of(resource, Key::ResourceName);
                let message = format!("`{key}` has no effect on `{name}`, whose type is {}", kind.name());
                self.report(if is_asked { "SYN003" } else { "SYN013" }, name, value.place, message)
                    .help(describe_holder(key, resource, searched));
            }
        }
    }
}

/// Says which object has the key, preferably one in the same role.
fn describe_holder(key: Key, resource: &Tree, all: &[Tree]) -> String {
    let types = key.row().resource_types;
    let role = text_of(resource, Key::OwnerGroup);
    let holders = all
        .iter()
        .filter(|one| same_name(text_of(one, Key::OwnerGroup), role) && types.contains(&type_of(one)));
    let holders = Vec::from_iter(holders.take(3).map(|one| format!("`{}`", text_of(one, Key::ResourceName))));

    let runs_own_service =
        matches!(type_of(resource), ResourceType::GenericService | ResourceType::SqlServerAgent);
    if key == Key::SqlServiceAccount && runs_own_service {
        "its service has an `account` on each node; change that in a copy of the estate, and run `callboard plan`".to_owned()
    } else if !holders.is_empty() {
        format!("set it on {}", holders.join(" or "))
    } else if key == Key::SqlServiceAccount && type_of(resource) == ResourceType::AvailabilityGroup {
        "each replica has its own `account`; change that in a copy of the estate, and run `callboard plan`"
            .to_owned()
    } else {
        format!(
            "it belongs to a resource of the type {}",
            Vec::from_iter(types.iter().map(|one| one.name())).join(" or ")
        )
    }
}
