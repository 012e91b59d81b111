//! `simulate_hop` and `simulate_chain` each put the exchanges with a KDC in order. A hop and the chain of two
//! calls that says the same must end alike, and as the recorded domain controllers did.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use callboard_sim::call_chain::{
    CallChainOutcome, CallRoute, ChainFault, ChainVerdict, all_routes, simulate_chain,
};
use callboard_sim::delegation::directory::Directory;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::delegation::hop::{FirstHop, Hop, ImpersonationLevel};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::play::simulate_hop;
use callboard_sim::delegation::played::IdentityAtTarget;
use callboard_sim::delegation::policy::NtlmPolicy;
use callboard_sim::delegation::step::{HopStep, StepKind};
use callboard_sim::delegation::ticket::Ticket;
use callboard_sim::delegation::trust::{Trust, TrustDirection, TrustKind, Trusts, logon_name};
use callboard_sim::model::call::{CallAccount, ProcessIdentity};
use callboard_sim::model::ids::{GroupId, Id, NodeId};
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_tests::chains::{ESTATE, estate, text};
use callboard_tests::delegation::{Placement, Setting, User};
use callboard_tests::{Overlay, drawn, workspace};
use callboard_validator::check;
use callboard_validator::recorded::{self, ExpectedResult};
use serde_json::json;

const RANDOM_HOPS: u64 = 5_000;

/// A chain through two services on computers of their own, beside a cluster with the node of the lab.
static TWO_CALLS: LazyLock<CallRoute> = LazyLock::new(|| {
    let service = json!({ "kind": "other", "service-class": "any" });
    let cluster = json!({ "windows-server": "2019", "node": [{ "name": "NODE1" }] });
    let written = estate(&json!({ "chain": [service, service], "estate": cluster }));
    let report = check::estate(&Overlay([(ESTATE.to_owned(), text(&written).into_bytes())].into()), ESTATE);
    all_routes(report.model_for_call_analysis().unwrap()).remove(0)
});

/// Simulates the chain that says the same as a hop. Returns `None` if no chain can say it.
fn as_chain(directory: &Directory, mode: KdcMode, hop: &Hop) -> Option<CallChainOutcome> {
    let Hop { client, front, back, .. } = hop;
    // The programs of a chain make only the requests that Windows makes.
    let by_windows = || simulate_hop(directory, mode, &Hop { method: None, ..hop.clone() }).mechanism;
    let insists = hop.method.is_some_and(|method| Some(method) != by_windows())
        || client.asks_forwardable_ticket.is_some()
        || front.s4u2self_spn.is_some()
        || !front.resource_based;
    // The lab takes a logon with NTLM for granted, even one that Windows would refuse.
    let user = directory.account(&client.user)?;
    let is_granted = !hop.negotiates && client.first_hop == FirstHop::Ntlm;
    if insists || is_granted && (user.protected || user.is_disabled()) {
        return None;
    }
    let account = |name: &str| ProcessIdentity::DomainAccount { name: name.to_owned(), domain: None };
    let mut route = TWO_CALLS.clone();
    (route.directory, route.domain_policy) = (directory.clone(), hop.domain_policy);
    route.trusts = Arc::clone(&hop.trusts);
    (route.client.user, route.client.credentials) = (account(&client.user), client.clone());
    for (leg, (name, spn)) in
        route.legs.iter_mut().zip([(&front.acts_as, &front.spn), (&back.account, &back.spn)])
    {
        let (class, host) = spn.split_once('/')?;
        (leg.service.service_class, leg.call.target_host) = (class.to_owned(), Some(host.to_owned()));
        leg.service.identity_per_node = vec![account(name)];
    }
    route.legs[1].call.calling_account = (!front.impersonates).then_some(CallAccount::OwnServiceAccount);
    let (middle, role) = (&mut route.legs[0].service, GroupId::from_index(0));
    match front.keys.as_slice() {
        _ if !front.in_domain => middle.identity_per_node = vec![ProcessIdentity::LocalService],
        [key] if *key == front.acts_as => {}
        // Only a clustered service has two keys: those of its node and of its network name.
        [node, name] if node == "NODE1$" && *node == front.acts_as => {
            (middle.role, middle.host) = (Some(role), name.strip_suffix('$')?.to_owned());
            middle.identity_per_node = vec![ProcessIdentity::COMPUTER_ACCOUNT];
        }
        _ => return None,
    }
    Some(simulate_chain(&route, &RolePlacement(vec![(role, NodeId::from_index(0))]), mode))
}

fn steps(chain: &CallChainOutcome) -> impl Iterator<Item = &HopStep> {
    chain.hops.iter().flat_map(|call| &call.auth_steps)
}

/// Lists the tickets that were issued. A hop shows a forwarded TGT only if the service goes on to use it.
fn tickets<'a>(steps: impl Iterator<Item = &'a HopStep>) -> Vec<&'a Ticket> {
    steps.filter(|step| step.kind != StepKind::ClientForward).filter_map(HopStep::ticket).collect()
}

/// Returns the first exchange that was refused, with its error, as the lab records it: without NTLM.
fn first_refusal(chain: &CallChainOutcome) -> Option<(StepKind, String)> {
    // A chain sees that its user is disabled without asking the KDC.
    let is_disabled = |fault: &ChainFault| matches!(fault, ChainFault::AccountDisabled { .. });
    if chain.stopped_at_hop == Some(0) && is_disabled(&chain.failure_causes[0].fault) {
        return Some((StepKind::ClientAs, "KDC_ERR_CLIENT_REVOKED".to_owned()));
    }
    let mut kerberos =
        steps(chain).filter(|step| !matches!(step.kind, StepKind::ClientNtlm | StepKind::BackNtlm));
    kerberos.find_map(|step| Some((step.kind, step.refusal()?.error.to_string())))
}

fn arrival(chain: &CallChainOutcome) -> IdentityAtTarget {
    match chain.verdict {
        ChainVerdict::Anonymous => IdentityAtTarget::Anonymous,
        ChainVerdict::Refused => IdentityAtTarget::Never,
        _ => IdentityAtTarget::As(
            chain.account_at_last_service().unwrap().rsplit('\\').next().unwrap().to_owned(),
        ),
    }
}

/// Draws a directory, the programs and the domain's policy. Most settings are sound most of the time, so that
/// many hops get far.
fn drawn_hop(settings: &[Setting], seed: u64) -> (Directory, KdcMode, Hop) {
    let mut bytes = drawn::bytes(seed, 32).into_iter().map(usize::from);
    let mut below = |limit: usize| (bytes.next().unwrap() << 8 | bytes.next().unwrap()) % limit;
    let mut setting = settings[below(settings.len())];
    if below(3) > 0 {
        (setting.front_spn, setting.back_spn) = (Placement::Right, Placement::Right);
    }
    if below(2) > 0 {
        setting.user = User::Ordinary;
    }
    let (mut directory, mut hop) = setting.build();
    hop.negotiates = true;
    hop.client.level = [ImpersonationLevel::Identify, ImpersonationLevel::Impersonate]
        .get(below(8))
        .copied()
        .unwrap_or(hop.client.level);
    hop.client.tgt_forwarding =
        TgtForwarding::NAMED.get(below(8)).map_or(TgtForwarding::IfTrusted, |named| named.1);
    hop.client.credential_guard = below(8) == 0;
    hop.front.impersonates = below(8) > 0;
    hop.front.in_domain = below(16) > 0;
    hop.domain_policy.ntlm = if below(4) == 0 { NtlmPolicy::Blocked } else { NtlmPolicy::Allowed };
    if let Some(account) = directory.accounts.get_mut(below(24)) {
        (account.has_aes_keys, account.enc_types) = (false, Some(EncTypes::AES));
    }
    (directory, KdcMode::ALL[below(3)], hop)
}

#[test]
fn a_hop_and_its_chain_end_alike() {
    let can_be_stated =
        |one: &Setting| one.resource_based && one.ticket_forwardable.is_none() && one.user != User::Missing;
    let settings: Vec<Setting> = Setting::all().filter(can_be_stated).collect();
    let (mut mechanisms, mut verdicts) = (BTreeSet::new(), BTreeSet::new());
    for seed in 0..RANDOM_HOPS {
        let (directory, mode, hop) = drawn_hop(&settings, seed);
        let trace = simulate_hop(&directory, mode, &hop);
        let chain = as_chain(&directory, mode, &hop).unwrap();
        assert_eq!(trace.arrival, arrival(&chain), "seed {seed}: {trace:?}\n{chain:?}");
        verdicts.insert(chain.verdict);
        if trace.is_ok() {
            assert_eq!(trace.mechanism, chain.hops[1].delegation_mechanism, "seed {seed}");
            assert_eq!(tickets(trace.steps.iter()), tickets(steps(&chain)), "seed {seed}");
            mechanisms.extend(trace.mechanism);
        }
    }
    assert_eq!((mechanisms.len(), verdicts.len()), (3, 4), "every way through, and every end, was drawn");
}

#[test(thorough)]
fn they_also_end_alike_across_a_trust_wherever_a_source_settles_it() {
    let can_be_stated =
        |one: &Setting| one.resource_based && one.ticket_forwardable.is_none() && one.user != User::Missing;
    let settings: Vec<Setting> = Setting::all().filter(can_be_stated).collect();
    let mut verdicts = BTreeSet::new();
    for seed in 0..RANDOM_HOPS / 4 {
        let (mut directory, _, mut hop) = drawn_hop(&settings, seed);
        let moved = if seed % 2 == 0 { &mut hop.client.user } else { &mut hop.back.account };
        let account = directory.accounts.iter_mut().find(|account| account.name == *moved).unwrap();
        account.name = format!(r"WEST\{moved}");
        moved.clone_from(&account.name);
        let direction =
            TrustDirection { trusted: "west.example".to_owned(), trusting: "corp.example".to_owned() };
        let trust = Trust {
            is_one_way: seed % 5 == 0,
            enables_tgt_delegation: seed % 7 < 3,
            ..Trust::new(
                direction,
                [TrustKind::WithinForest, TrustKind::Forest, TrustKind::External][seed as usize % 3],
            )
        };
        hop.trusts = Arc::new(Trusts::new("corp.example", vec![trust]));
        let chain = as_chain(&directory, KdcMode::Windows, &hop).unwrap();
        verdicts.insert(chain.verdict);
        let expected = match simulate_hop(&directory, KdcMode::Windows, &hop).arrival {
            _ if chain.verdict == ChainVerdict::Unknown => continue,
            IdentityAtTarget::As(name) => IdentityAtTarget::As(logon_name(&name).to_owned()),
            other => other,
        };
        // A hop follows one of the ways in which a doubt can turn out.
        let mut ways = [&chain].into_iter().chain(chain.branches.iter().map(|branch| &branch.outcome));
        assert!(ways.any(|way| arrival(way) == expected), "seed {seed}: {expected:?} {chain:?}");
    }
    assert_eq!(verdicts.len(), 5);
}

#[test]
fn a_chain_gets_the_recorded_answers() {
    let mut compared = 0;
    for name in ["truth.json", "drawn.json", "encryption.json"] {
        let bytes = std::fs::read(workspace().join("tests/kdc-lab").join(name)).unwrap();
        for case in recorded::read(name, bytes).unwrap().cases {
            for (mode, recorded) in &case.recorded {
                let (step, error, account) = match recorded {
                    ExpectedResult::Observed(one) => (one.failed_step, &one.error, &one.sql_sees),
                    ExpectedResult::Published(one) => (one.failed_step, &one.error, &one.sql_sees),
                    ExpectedResult::Unknown => continue,
                };
                let Some(chain) = as_chain(&case.directory, *mode, &case.hop) else { continue };
                let expected = account.clone().map(IdentityAtTarget::As);
                let arrived = chain.verdict.is_success().then(|| arrival(&chain));
                let (refused_step, refused_with) = first_refusal(&chain).unzip();
                assert_eq!((arrived, refused_step), (expected, step), "{} on {mode:?}", case.id);
                assert!(error.is_none() || *error == refused_with, "{} on {mode:?}", case.id);
                compared += 1;
            }
        }
    }
    assert!(compared > 400, "{compared}");
}
