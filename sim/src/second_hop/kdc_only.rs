//! Searches by simulation for the smallest sets of changes with which a KDC allows the double hop. None of
//! them makes Microsoft support delegation by SSIS (`delegation:D-77`).

use super::change::Change;
use super::domain;
use super::follow::{CredentialPath, CredentialPathKind};
use super::remedy::{DeniedRequest, Remedy};
use crate::decisions::clients;
use crate::delegation::directory::Directory;
use crate::delegation::hop::{FirstHop, Hop, ImpersonationLevel};
use crate::delegation::mode::KdcMode;
use crate::delegation::play::{simulate_hop, simulate_single_hop};
use crate::delegation::spn;
use crate::model::ids::*;

/// The maximum number of changes that one remedy combines.
const MAX_CHANGES_PER_REMEDY: usize = 3;

/// Finds the minimal sets of changes with which the KDC allows a request, smallest first. The result is empty
/// if the KDC allows it already.
pub(crate) fn find_kdc_remedies(denied: DeniedRequest<'_>) -> Vec<Remedy> {
    let Some(path) = denied.followed.way.as_ref().filter(|path| is_connection_refused(path)) else {
        return Vec::new();
    };
    let fronts = ssis_network_accounts(denied);
    let changes = candidate_changes(denied, &path.hop, &fronts);
    let directory = &directory_subset_for_hop(denied, &path.hop, &fronts);
    let mut found: Vec<Vec<usize>> = Vec::new();
    for size in 1..=MAX_CHANGES_PER_REMEDY {
        for set in index_combinations(changes.len(), size) {
            let contains = |smaller: &Vec<usize>| smaller.iter().all(|change| set.contains(change));
            let chosen = set.iter().map(|at| &changes[*at]);
            if !found.iter().any(contains) && succeeds_with_changes(directory, denied.mode, path, chosen) {
                found.push(set);
            }
        }
    }
    found.iter().map(|set| describe_changes(set.iter().map(|at| &changes[*at]))).collect()
}

fn is_connection_refused(path: &CredentialPath) -> bool {
    !path.reaches_package_store()
}

/// Lists every combination of `size` indexes below `count`, each in ascending order.
fn index_combinations(count: usize, size: usize) -> Vec<Vec<usize>> {
    let mut sets = vec![Vec::new()];
    for _ in 0..size {
        let longer = |set: &Vec<usize>| {
            let from = set.last().map_or(0, |last| last + 1);
            (from..count).map(|next| [set.as_slice(), &[next]].concat()).collect::<Vec<_>>()
        };
        sets = sets.iter().flat_map(longer).collect();
    }
    sets
}

fn succeeds_with_changes<'c>(
    directory: &Directory,
    mode: KdcMode,
    path: &CredentialPath,
    changes: impl Iterator<Item = &'c Change>,
) -> bool {
    let (mut directory, mut hop) = (directory.clone(), path.hop.clone());
    for change in changes {
        change.apply(&mut directory, &mut hop);
    }
    match path.kind {
        CredentialPathKind::FromTheHost => simulate_single_hop(&directory, mode, &hop).is_ok(),
        CredentialPathKind::OneMachine | CredentialPathKind::SecondHop => {
            simulate_hop(&directory, mode, &hop).is_ok()
        }
    }
}

fn describe_changes<'c>(changes: impl Iterator<Item = &'c Change> + Clone) -> Remedy {
    let change: Vec<String> = changes.clone().map(ToString::to_string).collect();
    let effect = changes.map(Change::side_effect).reduce(|all, next| all.then("; ").then(next));
    Remedy { change: change.join("; "), effect: effect.unwrap_or_default() }
}

/// Lists the changes to Active Directory or the client that could make a refused double hop work, least
/// intrusive first.
fn candidate_changes(denied: DeniedRequest<'_>, hop: &Hop, fronts: &[String]) -> Vec<Change> {
    let directory = domain::directory(denied.estate);
    let (user, spn) = (&hop.client.user, &hop.back.spn);
    let mut changes = vec![
        Change::Register { spn: spn.clone(), account: hop.back.account.clone() },
        Change::List { accounts: fronts.to_vec(), spn: spn.clone() },
        Change::AllowToAct { account: hop.back.account.clone(), accounts: fronts.to_vec() },
    ];
    if let Some(node) = denied.followed.answer.node {
        let node = &denied.estate.cluster.nodes[node].name;
        let machine = format!("{node}$");
        match hop.front.acts_as.eq_ignore_ascii_case(&machine) {
            true => changes.push(Change::TypeTheNode { node: node.clone() }),
            false => changes
                .push(Change::Register { spn: hop.front.spn.clone(), account: hop.front.acts_as.clone() }),
        }
    }
    changes.push(Change::TrustToAuth { accounts: fronts.to_vec() });
    if let Some(owner) = directory.owner(&hop.front.spn, denied.mode).account() {
        changes.push(Change::TrustForDelegation { account: owner.name.clone() });
    }
    if let Some(account) = directory.account(user) {
        let sensitive = account.is_sensitive().then(|| Change::NotSensitive { user: user.clone() });
        let protected = account.protected.then(|| Change::NotProtected { user: user.clone() });
        changes.extend(sensitive.into_iter().chain(protected));
    }
    let client = &hop.client;
    changes.extend((client.first_hop == FirstHop::Ntlm).then_some(Change::ComeByKerberos));
    changes.extend((!client.asks_forwardable).then_some(Change::AskForwardable));
    changes.extend(client.credential_guard.then_some(Change::NoCredentialGuard));
    changes.extend((client.level < ImpersonationLevel::Impersonate).then_some(Change::AllowImpersonate));
    changes.extend((client.level != ImpersonationLevel::Delegate).then_some(Change::AllowDelegate));
    changes
}

/// Returns a copy of Active Directory that is reduced to the accounts that matter for one double hop: those
/// that a remedy could change, and the owners of the SPNs involved.
fn directory_subset_for_hop(denied: DeniedRequest<'_>, hop: &Hop, fronts: &[String]) -> Directory {
    let node = denied.followed.answer.node.map(|node| &denied.estate.cluster.nodes[node].name);
    let of_node = node.map_or_default(|node| spn::dcom_spn(node));
    let mut accounts =
        vec![hop.client.user.as_str(), &hop.front.account, &hop.front.acts_as, &hop.back.account];
    accounts.extend(fronts.iter().map(String::as_str));
    domain::directory(denied.estate).with_only_accounts(&accounts, &[&hop.front.spn, &hop.back.spn, &of_node])
}

/// Lists the accounts that the SSIS service uses on its possible owner nodes.
fn ssis_network_accounts(denied: DeniedRequest<'_>) -> Vec<String> {
    let estate = denied.estate;
    let here = denied.followed.answer.node.and_then(|node| {
        clients::ssis_service_for_client(estate, denied.world, denied.client, node, denied.target.store())
    });
    let Some((service, running)) = here else { return Vec::new() };
    let account_of = |service: ServiceId| {
        let info = &estate.services[service];
        estate.domain.trusts.identity_of(&info.account).on(&estate.cluster.nodes[info.node].name)
    };
    let mut accounts = vec![account_of(service)];
    if let Some(resource) = running.by {
        let others = estate.resources[resource].possible_owners.iter();
        accounts.extend(others.filter_map(|node| estate.service_of(resource, node)).map(account_of));
    }
    accounts.sort();
    accounts.dedup();
    accounts
}
