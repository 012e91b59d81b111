//! Resolves `sample --of`: the roles or resources whose availability is measured.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::sample::watch::Availability;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::words::lists;
use callboard_validator::words::names::{refers_to_resource, refers_to_role};

use crate::error::Error;

/// The `--of` keyword that measures whether the cluster has quorum.
const QUORUM_KEYWORD: &str = "quorum";
/// The `--of` keyword that measures the fraction of nodes that are up.
const NODES_KEYWORD: &str = "nodes";

/// The roles, resources, quorum or nodes whose availability `callboard sample` estimates.
#[derive(Debug, Clone)]
pub(crate) struct AvailabilitySubject {
    /// The condition under which a Monte Carlo run counts the cluster as available.
    pub watch: Availability,
    /// The description of the measured roles or resources for reports, such as `SQL and SSIS`.
    pub text: String,
}

const ANY_OF_PREFIX: &str = "any of ";

/// The measured part of the cluster, parsed back from the text ([`AvailabilitySubject::text`]) that is
/// stored in saved results.
pub(crate) enum ParsedAvailabilitySubject<'a> {
    Quorum,
    Nodes,
    /// Roles or resources of which at least one must be online.
    AnyOnline(Vec<&'a str>),
    /// Roles or resources that must all be online.
    AllOnline(Vec<&'a str>),
}

impl<'a> ParsedAvailabilitySubject<'a> {
    pub(crate) fn parse(text: &'a str) -> Self {
        match (text, text.strip_prefix(ANY_OF_PREFIX)) {
            (QUORUM_KEYWORD, _) => ParsedAvailabilitySubject::Quorum,
            (NODES_KEYWORD, _) => ParsedAvailabilitySubject::Nodes,
            (_, Some(names)) => ParsedAvailabilitySubject::AnyOnline(split_quoted_names(names, " or ")),
            _ => ParsedAvailabilitySubject::AllOnline(split_quoted_names(text, " and ")),
        }
    }
}

/// Puts a name in quotes if [`ParsedAvailabilitySubject::parse`] could mistake it for a list or a keyword.
fn quote_if_ambiguous(name: &str) -> String {
    let is_ambiguous = [QUORUM_KEYWORD, NODES_KEYWORD, ANY_OF_PREFIX.trim_end()].contains(&name)
        || name.starts_with(ANY_OF_PREFIX)
        || name.starts_with('"')
        || name.split(' ').any(|word| matches!(word, "and" | "or"));
    if is_ambiguous { format!("\"{}\"", name.replace('"', "'")) } else { name.to_owned() }
}

/// Splits a list of names that [`quote_if_ambiguous`] wrote, and removes their quotes.
fn split_quoted_names<'a>(mut text: &'a str, separator: &str) -> Vec<&'a str> {
    let mut names = Vec::new();
    while !text.is_empty() {
        let (name, rest) = match text.strip_prefix('"').and_then(|quoted| quoted.split_once('"')) {
            Some((name, rest)) => (name, rest.strip_prefix(separator).unwrap_or(rest)),
            None => text.split_once(separator).unwrap_or((text, "")),
        };
        names.push(name);
        text = rest;
    }
    names
}

/// Resolves role and resource names, `quorum` or `nodes`. No names means every role except the core group.
/// With `any`, one of them being online is enough.
pub(crate) fn resolve_availability_subject(
    estate: &Estate,
    names: &[String],
    any: bool,
) -> Result<AvailabilitySubject, Error> {
    if let [name] = names {
        let keyword_subject = |watch| Ok(AvailabilitySubject { watch, text: name.to_lowercase() });
        match name.to_lowercase().as_str() {
            QUORUM_KEYWORD => return keyword_subject(Availability::Quorum),
            NODES_KEYWORD => return keyword_subject(Availability::Nodes),
            _ => {}
        }
    }
    let parts: Vec<NameWithResourceIds> = match names.is_empty() {
        true => roles_measured_by_default(estate),
        false => names
            .iter()
            .flat_map(|list| lists::split_name_list(list, |name| resolve_name(estate, name).is_ok()))
            .map(|name| resolve_name(estate, name))
            .collect::<Result<_, _>>()?,
    };
    let (named, resources): (Vec<String>, Vec<Vec<ResourceId>>) =
        parts.into_iter().map(|(name, resources)| (quote_if_ambiguous(&name), resources)).unzip();
    let (separator, kind) = if any { (" or ", ANY_OF_PREFIX) } else { (" and ", "") };
    let text = match named.len() {
        0 => NODES_KEYWORD.to_owned(),
        1 => named[0].clone(),
        _ => format!("{kind}{}", named.join(separator)),
    };
    let watch = match (named.is_empty(), any) {
        (true, _) => Availability::Nodes,
        (false, true) => Availability::Any(resources),
        (false, false) => Availability::Every(resources.concat()),
    };
    Ok(AvailabilitySubject { watch, text })
}

type NameWithResourceIds = (String, Vec<ResourceId>);

/// Returns every non-empty role except the core group and the spare disks. Roles that start offline are
/// included only if all roles do.
fn roles_measured_by_default(estate: &Estate) -> Vec<NameWithResourceIds> {
    let roles = estate
        .groups
        .pairs()
        .filter(|(_, group)| !group.core && !group.is_available_storage && !group.resources.is_empty());
    let (running, off): (Vec<NameWithResourceIds>, Vec<NameWithResourceIds>) = roles
        .map(|(id, _)| role_resources(estate, id))
        .partition(|(_, needed)| needed.iter().any(|one| estate.resources[*one].starts_online));
    if running.is_empty() { off } else { running }
}

fn role_resources(estate: &Estate, role: GroupId) -> NameWithResourceIds {
    (estate.groups[role].name.clone(), estate.required_resources(role).collect())
}

fn resolve_name(estate: &Estate, name: &str) -> Result<NameWithResourceIds, Error> {
    if let Some(group) = estate.groups.find(|group| refers_to_role(name, &group.name)) {
        return Ok(role_resources(estate, group));
    }
    if let Some(resource) = estate.resources.find(|resource| refers_to_resource(name, &resource.name)) {
        return Ok((estate.resources[resource].name.clone(), vec![resource]));
    }
    let names = estate.groups.iter().map(|group| group.name.as_str());
    let names = names
        .chain(estate.resources.iter().map(|resource| resource.name.as_str()))
        .chain([QUORUM_KEYWORD, NODES_KEYWORD]);
    Err(Error::UnknownName {
        kind: "role or resource",
        name: name.to_owned(),
        help: match nearest(name, names) {
            Some(near) => format!("did you mean `{near}`?"),
            None => "name roles or resources of the estate, `quorum` or `nodes`".to_owned(),
        },
    })
}
