//! Reads and sets common and private cluster properties. A property that the estate file has no key for is
//! stored, but does not affect the simulation.

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{Key, Kind, LiveCluster, Refusal, Setting, Value, Witness};
use callboard_validator::keys::{ChangedBy, DefaultValue};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::objects;
use super::requests::CmdletRequest;

const READ_ONLY_PROPERTIES: [&str; 10] = [
    "Id",
    "State",
    "OwnerNode",
    "OwnerGroup",
    "ResourceType",
    "Cluster",
    "DynamicWeight",
    "DrainStatus",
    "StatusInformation",
    "IsCoreGroup",
];

/// Returns the common properties of the cluster or a role that a change plan leaves to an administrator
/// instead of a script.
fn manually_changed_properties(kind: Kind) -> impl Iterator<Item = Key> {
    let rows = kind.keys().filter(move |_| matches!(kind, Kind::Cluster | Kind::Role));
    rows.filter(|key| {
        key.row().changed_by == ChangedBy::Administrator && key.row().powershell_omission_reason.is_none()
    })
}

/// Copies the numeric values of `keys` from an estate table to an object, under their Windows property names.
pub(super) fn add_numeric_properties(object: &mut Json, table: &Json, keys: impl Iterator<Item = Key>) {
    for key in keys {
        if let Some(name) = key.row().windows_name {
            object[name] = json!(key.to_windows_number(&table[key]));
        }
    }
}

/// Adds a cluster object's common or private properties to its JSON form.
pub(super) fn add_properties(
    object: &mut Json,
    cluster: &LiveCluster,
    kind: Kind,
    name: &str,
    is_private: bool,
) {
    for property in cluster.properties_of(kind, name).filter(|property| property.is_private() == is_private) {
        object[property.name] = match cluster.read(&Setting::Property(name.to_owned(), property)) {
            Value::Number(number) => json!(number),
            Value::Set(names) => json!(names),
            Value::Text(text) => json!(text),
            _ => json!(object[property.name].as_str().unwrap_or_default()),
        };
    }
    let (described, extras) = (cluster.description(), cluster.description().unsimulated_state(kind, name));
    add_numeric_properties(object, described.get(kind, name), manually_changed_properties(kind));
    for row in manually_changed_properties(kind).map(Key::row) {
        if let (Some(name), DefaultValue::FromClusterModel(_, read)) = (row.windows_name, row.default)
            && object[name].is_null()
        {
            object[name] = json!(read(&cluster.estate().cluster));
        }
    }
    let others = if is_private { &extras.private_properties } else { &extras.common_properties };
    for (property, value) in others.iter().filter(|(_, value)| !value.is_null()) {
        object[property] = value.clone();
    }
}

pub(super) fn set_property(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let (property, value, is_private) =
        (request.str_field("property"), &request.0["value"], request.0["private"] == true);
    let (kind, name) = match (request.str_field("of"), request.str_field("name")) {
        ("Cluster", _) => (Kind::Cluster, ""),
        ("ClusterNode", name) => (Kind::Node, name),
        ("ClusterNetwork", name) => (Kind::Network, name),
        ("ClusterGroup", name) => (Kind::Role, name),
        ("ClusterResource", name) => (Kind::Resource, name),
        (other, _) => return Err(Refusal(format!("the simulated cluster does not change a {other}"))),
    };
    if !cluster.description().has(kind, name) {
        return Err(Refusal(format!("there is no {} {name}", kind.display_name())));
    }
    if let Some(known) = cluster
        .properties_of(kind, name)
        .find(|known| known.is_private() == is_private && same_name(known.name, property))
    {
        let to = match value.as_i64().or(value.as_bool().map(i64::from)) {
            Some(number) if known.is_number() => Value::Number(number),
            _ if known.is_list() => Value::Set(request.string_list_field("value")),
            _ => Value::Text(request.string_list_field("value").concat()),
        };
        if known.estate_key() == Key::Network {
            preserve_subnet_mask(cluster, name)?;
        }
        return cluster.write(&Setting::Property(name.to_owned(), known), &to);
    }
    if let Some(key) = manually_changed_properties(kind)
        .find(|key| key.row().windows_name.is_some_and(|own| same_name(own, property)))
    {
        return cluster.write(&Setting::from_key(name, key), &Value::Other(value.clone()));
    }
    match (property, is_private) {
        (_, false) if READ_ONLY_PROPERTIES.contains(&property) => {
            return Err(Refusal(format!("the property {property} is read-only")));
        }
        ("Name", false) => {
            let id = objects::object_guid(cluster, kind, name);
            cluster.rename(kind, name, request.str_field("value"))?;
            cluster.unsimulated_state_mut(kind, request.str_field("value"))?.id = Some(id);
        }
        ("MaintenanceMode", false) if kind == Kind::Resource => cluster.write(
            &Setting::from_key(name, Key::MaintenanceMode),
            &Value::Other(json!((*value == true).then_some(1))),
        )?,
        ("SharePath", true)
            if matches!(
                cluster.read(&Setting::Witness),
                Value::Witness(_, witness)
                    if witness == name
            ) =>
        {
            cluster.write(
                &Setting::Witness,
                &Value::Witness(Witness::Share(Some(request.string_field("value"))), name.to_owned()),
            )?;
        }
        _ => {
            let extras = cluster.unsimulated_state_mut(kind, name)?;
            let others =
                if is_private { &mut extras.private_properties } else { &mut extras.common_properties };
            others.insert(property.to_owned(), value.clone());
        }
    }
    Ok(())
}

/// Stores the subnet mask that an IP address resource got from its network, before the resource changes to
/// another network, because Windows keeps the old mask.
fn preserve_subnet_mask(cluster: &mut LiveCluster, address: &str) -> Result<(), Refusal> {
    let (described, estate) = (cluster.description(), cluster.estate());
    let ResourceKind::IpAddress { network: Some(network) } =
        estate.resources[cluster.resource(address)?].kind
    else {
        return Ok(());
    };
    let is_implied = described.has_explicit_value(address, Key::Address)
        && !described.has_explicit_value(address, Key::SubnetMask);
    let mask =
        described.text_value(&estate.cluster.networks[network].name, Key::NetworkMask).filter(|_| is_implied);
    let Some(mask) = mask.map(str::to_owned) else { return Ok(()) };
    cluster.write(&Setting::from_key(address, Key::SubnetMask), &Value::Text(mask))
}
