//! What counts as available, by the names of an estate.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::sample::watch::Availability;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::words::lists;
use callboard_validator::words::names::{means_resource, means_role};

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

const ANY_OF: &str = "any of ";

/// A subject as results and shards store it: the inverse of [`Subject::text`].
pub(crate) enum StoredSubject<'a> {
    Quorum,
    Nodes,
    /// One of these must be online.
    Any(Vec<&'a str>),
    /// All of these must be online.
    All(Vec<&'a str>),
}

impl<'a> StoredSubject<'a> {
    pub(crate) fn parse(text: &'a str) -> Self {
        match (text, text.strip_prefix(ANY_OF)) {
            (QUORUM, _) => StoredSubject::Quorum,
            (NODES, _) => StoredSubject::Nodes,
            (_, Some(names)) => StoredSubject::Any(names.split(" or ").collect()),
            _ => StoredSubject::All(text.split(" and ").collect()),
        }
    }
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
    let (glue, kind) = if any { (" or ", ANY_OF) } else { (" and ", "") };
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

/// Every group but the core group that has anything to bring online. What is switched off counts only if everything is.
fn roles(estate: &Estate) -> Vec<Part> {
    let roles = estate.groups.pairs().filter(|(_, group)| !group.core && !group.resources.is_empty());
    let (running, off): (Vec<Part>, Vec<Part>) = roles
        .map(|(id, _)| role(estate, id))
        .partition(|(_, needed)| needed.iter().any(|one| estate.resources[*one].starts_online));
    if running.is_empty() { off } else { running }
}

fn role(estate: &Estate, role: GroupId) -> Part {
    (estate.groups[role].name.clone(), estate.needed_in(role).collect())
}

fn part(estate: &Estate, name: &str) -> Result<Part, Error> {
    if let Some(group) = estate.groups.find(|group| means_role(name, &group.name)) {
        return Ok(role(estate, group));
    }
    if let Some(resource) = estate.resources.find(|resource| means_resource(name, &resource.name)) {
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
