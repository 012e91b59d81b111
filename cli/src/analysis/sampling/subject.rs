//! What counts as available, by the names of an estate.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::sample::watch::Availability;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::words::lists;
use callboard_validator::words::names::same_name;

use crate::error::Error;

/// The word for the cluster's quorum.
const QUORUM: &str = "quorum";
/// The word for the share of nodes that run.
const NODES: &str = "nodes";

/// What is watched, and how reports say it.
#[derive(Debug, Clone)]
pub struct Subject {
    /// What is watched.
    pub watch: Availability,
    /// In words.
    pub text: String,
}

/// Groups and resources by name, `quorum` or `nodes`; without a name every group but the core group. With `any` one of
/// them is enough.
pub fn subject(estate: &Estate, names: &[String], any: bool) -> Result<Subject, Error> {
    if let [name] = names {
        let of = |watch| Ok(Subject { watch, text: name.to_lowercase() });
        match name.to_lowercase().as_str() {
            QUORUM => return of(Availability::Quorum),
            NODES => return of(Availability::Nodes),
            _ => {}
        }
    }
    let parts: Vec<Part> = match names.is_empty() {
        true => roles(estate),
        false => names
            .iter()
            .flat_map(|list| lists::names(list, |name| part(estate, name).is_ok()))
            .map(|name| part(estate, name))
            .collect::<Result<_, _>>()?,
    };
    let (named, resources): (Vec<String>, Vec<Vec<ResourceId>>) = parts.into_iter().unzip();
    let (glue, kind) = if any { (" or ", "any of ") } else { (" and ", "") };
    let text = match named.len() {
        0 => NODES.to_owned(),
        1 => named[0].clone(),
        _ => format!("{kind}{}", named.join(glue)),
    };
    let watch = match (named.is_empty(), any) {
        (true, _) => Availability::Nodes,
        (false, true) => Availability::Any(resources),
        (false, false) => Availability::Every(resources.concat()),
    };
    Ok(Subject { watch, text })
}

type Part = (String, Vec<ResourceId>);

/// Every group but the core group that has anything to bring online.
fn roles(estate: &Estate) -> Vec<Part> {
    let roles = estate.groups.iter().filter(|group| !group.core && !group.resources.is_empty());
    roles.map(|group| (group.name.clone(), needed(estate, &group.resources))).collect()
}

/// Of the addresses of several subnets only one is online at a time: the name that depends on them stands for all.
fn needed(estate: &Estate, resources: &[ResourceId]) -> Vec<ResourceId> {
    resources.iter().copied().filter(|resource| !estate.is_alternative(*resource)).collect()
}

fn part(estate: &Estate, name: &str) -> Result<Part, Error> {
    let same = |other: &str| same_name(other, name);
    if let Some(group) = estate.groups.iter().find(|group| same(&group.name)) {
        return Ok((group.name.clone(), needed(estate, &group.resources)));
    }
    if let Some(resource) = estate.resources.find(|resource| same(&resource.name)) {
        return Ok((estate.resources[resource].name.clone(), vec![resource]));
    }
    let names = estate.groups.iter().map(|group| group.name.as_str());
    let names =
        names.chain(estate.resources.iter().map(|resource| resource.name.as_str())).chain([QUORUM, NODES]);
    Err(Error::UnknownName {
        kind: "role or resource",
        name: name.to_owned(),
        help: match nearest(name, names) {
            Some(near) => format!("did you mean `{near}`?"),
            None => "name roles or resources of the estate, `quorum` or `nodes`".to_owned(),
        },
    })
}
