//! Web farms: sites on several computers that are called by one name. One account has the SPN of that name, so
//! all of them must decrypt tickets with its key.

use std::collections::BTreeMap;

use super::accounts::spn_short_host;
use crate::delegation::trust::in_domain_of;
use crate::model::call::{Call, CalledService, ProcessIdentity, short_host_name};
use crate::model::estate::Estate;

/// The name of the account that a fix proposes to create for a farm.
pub const PROPOSED_FARM_ACCOUNT: &str = "svc-farm";

/// The account under which each farm should run, by its host name in lowercase.
#[derive(Debug)]
pub(super) struct Farms(BTreeMap<String, String>);

impl Farms {
    pub(super) fn of(estate: &Estate) -> Farms {
        let graph = &estate.call_graph;
        let mut sites: BTreeMap<String, Vec<&CalledService>> = BTreeMap::new();
        for call in &graph.calls {
            let service = &graph.services[call.target_service_index];
            if let Some(host) = site_name(call, service) {
                sites.entry(host).or_default().push(service);
            }
        }
        let mut farms = BTreeMap::new();
        for (host, members) in sites {
            if members.iter().any(|one| !one.host.eq_ignore_ascii_case(&members[0].host)) {
                let account = choose_account(estate, &host, &members);
                farms.insert(host, account);
            }
        }
        Farms(farms)
    }

    /// Returns the account for the farm that a call goes to, if it goes to one.
    pub(super) fn account(&self, call: &Call, service: &CalledService) -> Option<&String> {
        self.0.get(&site_name(call, service)?)
    }
}

fn site_name(call: &Call, service: &CalledService) -> Option<String> {
    if !service.service_type.is_web_site() {
        return None;
    }
    call.cname_target.as_ref().or(call.target_host.as_ref()).map(|host| host.to_lowercase())
}

/// Prefers the domain account of a member that has an SPN of the farm, then that of any member.
fn choose_account(estate: &Estate, host: &str, members: &[&CalledService]) -> String {
    let mut accounts = members.iter().filter_map(|member| match member.identity(None) {
        ProcessIdentity::DomainAccount { name, .. } => Some(name),
        _ => None,
    });
    let has_spn = |name: &&String| {
        let stated = estate.domain.stated.iter().filter(|one| one.name.eq_ignore_ascii_case(name));
        let mut spns = stated.flat_map(|one| one.spns.iter().flatten());
        spns.any(|spn| spn_short_host(spn).as_deref() == Some(short_host_name(host)))
    };
    let present = accounts.clone().find(has_spn).or_else(|| accounts.next());
    present.cloned().unwrap_or_else(|| {
        in_domain_of(&estate.domain.trusts.computer_account(&members[0].host), PROPOSED_FARM_ACCOUNT)
    })
}
