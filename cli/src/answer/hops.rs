//! The answer of `hop`: who can manage which packages from where.

use std::collections::BTreeSet;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::client::Access;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::service::ServiceKind;

use super::phrases::wording::{describe_refusal, format_access_verdict, simulation_disclaimer};
use super::{Answer, Headline, OldWeight, Priority};
use crate::json::answer::TableV1;
use crate::json::hops::{HopsV1, PackageStoreRequestV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::text::phrases::{display_host, join_list, to_sentence, truncate_chars};

const MAX_TABLE_ROWS: usize = 10;
const MAX_LISTED_ITEMS: usize = 3;

/// The results of one client's access to one package store: first with the roles on their stated nodes, then
/// on other nodes.
type PackageStoreAccessResults<'a> = &'a [PackageStoreRequestV1];

pub(crate) fn package_store_access_answer(path: &str, estate: &Estate, result: &HopsV1) -> Answer {
    if !estate.services.iter().any(|service| matches!(service.kind, ServiceKind::Ssis { .. })) {
        let (lack, advice) = if estate.call_graph.calls.is_empty() {
            (
                "describes no call and has no SSIS service",
                "Add a [[client]], a [[service]] for each server, and a [[call]] with `from` and `to` for each connection. For an example: callboard explain shipped:listener-with-two-accounts",
            )
        } else {
            ("has no SSIS service", "If SSIS is installed, add it to each node as [[node.service]].")
        };
        let mut answer = Answer::of_sentence(format!("The estate {lack}, so there is no hop to show."));
        answer.head(Headline::new(ToneV1::Neutral, "NO HOP"));
        answer.expect_commands([CommandV1::callboard("explain shipped:listener-with-two-accounts")]);
        answer.advise(advice);
        answer.basis = simulation_disclaimer(path);
        return answer;
    }
    let pairs: Vec<PackageStoreAccessResults<'_>> =
        result.hops.chunk_by(|a, b| (&a.client, &a.target) == (&b.client, &b.target)).collect();
    // The nodes stand in as clients, for somebody who logs on there. The estate's own clients matter more.
    let is_node =
        |hop: &PackageStoreRequestV1| estate.cluster.nodes.iter().any(|node| node.name == hop.client);
    let only_nodes = result.hops.iter().all(is_node);
    let who = |hop: &PackageStoreRequestV1| {
        format!("{} {}", if is_node(hop) { "a user on" } else { "client" }, display_host(&hop.client))
    };
    let asked: Vec<PackageStoreAccessResults<'_>> =
        pairs.iter().copied().filter(|pair| only_nodes || !is_node(&pair[0])).collect();
    let mut blocked: Vec<(bool, &PackageStoreRequestV1)> = asked
        .iter()
        .filter_map(|pair| {
            Some((is_access_allowed(&pair[0]), pair.iter().find(|hop| !is_access_allowed(hop))?))
        })
        .collect();
    blocked.sort_by_key(|(today, _)| *today);
    let clients: BTreeSet<String> = asked.iter().map(|pair| who(&pair[0])).collect();
    let mut answer = Answer::default();
    let problem = |(today, hop): &(bool, &PackageStoreRequestV1)| {
        let (who, store, why) = (who(hop), &hop.target, denial_reason(hop));
        to_sentence(&match today {
            false => format!("{who} can't manage packages in {store} ({why})"),
            true => format!(
                "{who} can manage packages in {store} today, but not after a failover to {} ({why})",
                hop.placement
            ),
        })
    };
    if let Some((works_today, first)) = blocked.first() {
        answer.head(if first.outcome == RequestVerdict::Unknown {
            Headline::new(ToneV1::Unknown, "UNKNOWN")
        } else {
            Headline::new(ToneV1::Bad, if *works_today { "FAILS AFTER A FAILOVER" } else { "FAILS" })
        });
        answer.say_as(
            LabelV1::Problem,
            OldWeight::Headline,
            blocked.iter().take(MAX_LISTED_ITEMS).map(problem),
        );
        if first.outcome == RequestVerdict::DeniedDoubleHop {
            let cause = "SSIS can't pass the user's credentials on, and Microsoft supports no delegation for it. \
                 Scheduled packages still run.";
            answer.say_as(LabelV1::Cause, OldWeight::Note, [cause.to_owned()]);
        }
        for (at, remedy) in first.remedies.iter().take(MAX_LISTED_ITEMS).enumerate() {
            answer.advise_in_detail(to_sentence(&format!(
                "{}{}",
                if at == 0 { "" } else { "or " },
                remedy.change
            )));
            answer.show(LineV1::new(if at == 0 { LabelV1::Fix } else { LabelV1::Or }, &remedy.change));
            answer.propose(Priority::Fix, LineV1::next(&remedy.change));
        }
        answer.propose(Priority::Look, LineV1::next("see where it is refused, with `--show exchanges`"));
    } else {
        let all =
            format!("{} can manage the packages in every store listed below", join_list(clients, "and"));
        answer.head(Headline::new(ToneV1::Good, "WORKS"));
        answer.say(OldWeight::Headline, [to_sentence(&all)]);
    }
    answer.table = access_table(&pairs, is_node);
    add_unknown_settings(&mut answer, estate, result);
    answer.assumed.clone_from(&result.assumed);
    answer.basis = simulation_disclaimer(path);
    answer
}

/// Adds the DCOM and Active Directory settings that decide access, but are missing from the estate.
fn add_unknown_settings(answer: &mut Answer, estate: &Estate, result: &HopsV1) {
    let unstated: BTreeSet<String> = result
        .dcom
        .iter()
        .filter(|entry| entry.stated == Access::NotStated)
        .map(|entry| display_host(&entry.node))
        .collect();
    if !unstated.is_empty() {
        answer.lacks(format!(
            "who has DCOM access on {}; everybody is assumed until you state `dcom-access`",
            join_list(unstated, "and")
        ));
    }
    if estate.unknown.iter().any(|fact| fact.key == "directory") {
        answer.lacks(
            "the SPNs and delegation settings of some accounts; import the file that collect.ps1 writes",
        );
    }
}

/// Builds a table with one row per client and one column per package store.
fn access_table(
    pairs: &[PackageStoreAccessResults<'_>],
    is_node: impl Fn(&PackageStoreRequestV1) -> bool,
) -> TableV1 {
    let rows: Vec<&[PackageStoreAccessResults<'_>]> =
        pairs.chunk_by(|a, b| a[0].client == b[0].client).collect();
    let from = |hop: &PackageStoreRequestV1| {
        if is_node(hop) {
            format!("node {}", display_host(&hop.client))
        } else {
            format!("client {} on {}", display_host(&hop.client), display_host(&hop.computer))
        }
    };
    let row = |row: &&[PackageStoreAccessResults<'_>]| {
        [from(&row[0][0])].into_iter().chain(row.iter().map(|pair| format_access_cell(pair))).collect()
    };
    let mut table = TableV1::of(&["FROM"], rows.iter().map(row).collect(), MAX_TABLE_ROWS);
    table.columns.extend(
        rows.iter().take(1).flat_map(|row| row.iter()).map(|pair| truncate_chars(&pair[0].target, 60)),
    );
    table
}

/// Describes how a change to the domain, such as "With NTLM blocked", affects the access to package stores.
pub(crate) fn describe_lost_access(change: &str, before: &HopsV1, after: &HopsV1) -> String {
    let stopped = before
        .hops
        .iter()
        .zip(&after.hops)
        .filter(|(before, after)| is_access_allowed(before) && !is_access_allowed(after));
    let stopped: BTreeSet<String> =
        stopped.map(|(_, hop)| format!("{} to {}", display_host(&hop.client), hop.target)).collect();
    match stopped.is_empty() {
        true => format!("{change}, nobody loses access to a package store."),
        false => format!("{change}, access stops working from {}.", join_list(stopped, "and")),
    }
}

/// Returns true if a client can use a package store: Microsoft's documented rule allows it, and the last
/// authentication step succeeds.
pub(crate) fn is_access_allowed(hop: &PackageStoreRequestV1) -> bool {
    hop.outcome == RequestVerdict::Allowed && hop.steps.last().is_none_or(|step| step.allowed)
}

pub(crate) fn denial_reason(hop: &PackageStoreRequestV1) -> &str {
    match hop.outcome {
        RequestVerdict::Allowed => "Kerberos refuses it",
        refusal => describe_refusal(refusal),
    }
}

fn format_access_cell(pair: PackageStoreAccessResults<'_>) -> String {
    match (is_access_allowed(&pair[0]), pair[0].outcome) {
        (true, _) if !pair.iter().all(is_access_allowed) => "yes, until a failover".to_owned(),
        (false, RequestVerdict::Allowed) => "expect no (Kerberos)".to_owned(),
        _ => format_access_verdict(pair[0].verdict),
    }
}
