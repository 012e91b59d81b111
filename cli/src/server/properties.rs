//! Common and private properties. Those that an estate has no key for are stored, and do nothing.

use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value, Witness};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::objects;
use super::requests::Request;

const READ_ONLY: [&str; 10] = [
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

fn note_prefix(is_private: bool) -> &'static str {
    if is_private { "Private." } else { "Common." }
}

/// Adds the common or the private properties of a thing to an object.
pub(super) fn add_to(object: &mut Json, cluster: &LiveCluster, kind: Kind, name: &str, is_private: bool) {
    for property in cluster.properties_of(kind, name).filter(|property| property.is_private() == is_private) {
        object[property.name] = match cluster.read(&Setting::Property(name.to_owned(), property)) {
            Value::Number(number) => json!(number),
            Value::Set(names) => json!(names),
            Value::Text(text) => json!(text),
            _ => json!(object[property.name].as_str().unwrap_or_default()),
        };
    }
    for (key, value) in cluster.description().get(kind, name).as_object().into_iter().flatten() {
        if let Some(property) = key.strip_prefix(note_prefix(is_private)).filter(|_| !value.is_null()) {
            object[property] = value.clone();
        }
    }
}

pub(super) fn set(cluster: &mut LiveCluster, request: Request<'_>) -> Result<(), Refusal> {
    let (property, value, is_private) =
        (request.text("property"), &request.0["value"], request.0["private"] == true);
    let (kind, name) = match (request.text("of"), request.text("name")) {
        ("Cluster", _) => (Kind::Cluster, ""),
        ("ClusterNode", name) => (Kind::Node, name),
        ("ClusterNetwork", name) => (Kind::Network, name),
        ("ClusterGroup", name) => (Kind::Role, name),
        ("ClusterResource", name) => (Kind::Resource, name),
        (other, _) => return Err(Refusal(format!("the simulated cluster does not change a {other}"))),
    };
    if !cluster.description().has(kind, name) {
        return Err(Refusal(format!("there is no {} {name}", kind.word())));
    }
    if let Some(known) = cluster
        .properties_of(kind, name)
        .find(|known| known.is_private() == is_private && same_name(known.name, property))
    {
        let to = match value.as_i64().or(value.as_bool().map(i64::from)) {
            Some(number) if known.is_number() => Value::Number(number),
            _ if known.is_list() => Value::Set(request.texts("value")),
            _ => Value::Text(request.texts("value").concat()),
        };
        return cluster.write(&Setting::Property(name.to_owned(), known), &to);
    }
    match (property, is_private) {
        (_, false) if READ_ONLY.contains(&property) => {
            return Err(Refusal(format!("the property {property} is read-only")));
        }
        ("Name", false) => {
            let id = objects::id(cluster, kind, name);
            cluster.rename(kind, name, request.text("value"))?;
            cluster.note(kind, request.text("value"), "Id", json!(id));
        }
        ("MaintenanceMode", false) => cluster.write(
            &Setting::Other { kind, name: name.to_owned(), key: "maintenance-mode" },
            &Value::Other(json!((*value == true).then_some(1))),
        )?,
        ("SharePath", true) if matches!(cluster.read(&Setting::Witness), Value::Witness(_, witness) if witness == name) =>
        {
            cluster.write(
                &Setting::Witness,
                &Value::Witness(Witness::Share(Some(request.owned("value"))), name.to_owned()),
            )?;
        }
        _ => cluster.note(kind, name, &format!("{}{property}", note_prefix(is_private)), value.clone()),
    }
    Ok(())
}
