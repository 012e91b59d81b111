//! The answer of `hop`: who can manage which packages from where.

use std::collections::BTreeSet;

use callboard_diagnosis::ssis_layout::present_layout;
use callboard_plan::advice::Proved;
use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::model::client::Access;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::service::ServiceKind;
use callboard_sim::model::ssis::SqlTarget;
use callboard_sim::model::verb::RequestAction;
use callboard_sim::second_hop::table::Row;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::phrases::{display_host, join_list, quote_argument, shorten_path};
use callboard_validator::change::ssis::Layout;

use super::store_request::StoreRequest;
use crate::answer::phrases::packages::{advise_on_unserved, describe_why_unserved, setting_of};
use crate::answer::phrases::wording::{describe_refusal, format_access_verdict, simulation_disclaimer};
use crate::answer::{Answer, Headline, Priority, Statement, Table};
use crate::json::hops::{HopsV1, PackageStoreRequestV1};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

const MAX_TABLE_ROWS: usize = 10;
const MAX_STORE_NAME: usize = 60;
const MAX_LISTED_ITEMS: usize = 3;

/// The results of one client's access to one package store: first with the roles on their stated nodes, then
/// on other nodes.
type PackageStoreAccessResults<'a> = &'a [StoreRequest<'a>];

/// Builds the answer. `effect` describes what a simulated change to the domain does, and takes line 1.
pub(crate) fn package_store_access_answer(
    path: &str,
    estate: &Estate,
    (rows, result): (&[Row], &HopsV1),
    effect: Option<String>,
) -> Answer {
    if !estate.services.iter().any(|service| matches!(service.kind, ServiceKind::Ssis { .. })) {
        return answer_without_ssis(path, estate);
    }
    let requests = StoreRequest::list(rows, result);
    let pairs = Vec::from_iter(requests.chunk_by(StoreRequest::has_same_ends));
    // The nodes stand in as clients, for somebody who logs on there. The estate's own clients matter more.
    let is_node =
        |hop: &PackageStoreRequestV1| estate.cluster.nodes.iter().any(|node| node.name == hop.client);
    let only_nodes = result.hops.iter().all(is_node);
    let who = |hop: &PackageStoreRequestV1| {
        format!("{} {}", if is_node(hop) { "a user on" } else { "client" }, display_host(&hop.client))
    };
    let asked: Vec<PackageStoreAccessResults<'_>> =
        pairs.iter().copied().filter(|pair| only_nodes || !is_node(pair[0].json)).collect();
    let mut blocked: Vec<(bool, &StoreRequest<'_>)> = asked
        .iter()
        .filter_map(|pair| Some((pair[0].is_allowed(), pair.iter().find(|hop| !hop.is_allowed())?)))
        .collect();
    blocked.sort_by_key(|(today, hop)| (hop.json.verdict == RequestVerdict::Unknown, *today));
    let clients: BTreeSet<String> = asked.iter().map(|pair| who(pair[0].json)).collect();
    let mut clauses = Vec::from_iter(effect);
    clauses.extend(
        blocked.iter().map(|(works_today, hop)| describe_denial(&who(hop.json), hop.json, *works_today)),
    );
    let verdict = match blocked.first() {
        Some((_, first)) if first.json.verdict == RequestVerdict::Unknown => {
            Headline::new(ToneV1::Unknown, "UNKNOWN")
        }
        Some((true, _)) => Headline::new(ToneV1::Bad, "FAILS AFTER A FAILOVER"),
        Some((false, _)) => Headline::new(ToneV1::Bad, "FAILS"),
        None => {
            clauses.push(format!(
                "{} can manage packages in every store listed below",
                join_list(clients, "and")
            ));
            Headline::new(ToneV1::Good, "WORKS")
        }
    };
    let mut answer = Answer::new(verdict.saying(clauses.remove(0)));
    let label = if blocked.is_empty() { LabelV1::Result } else { LabelV1::Problem };
    let stores = BTreeSet::from_iter(blocked.iter().map(|(_, hop)| hop.json.target.clone()));
    let hides_a_store = clauses.len() > MAX_LISTED_ITEMS && stores.len() > 1;
    answer.state_first(MAX_LISTED_ITEMS - 1, label, clauses);
    answer
        .state(LabelV1::Result, hides_a_store.then(|| format!("this affects {}", join_list(stores, "and"))));
    let mut explained = None;
    if let Some((_, StoreRequest { row, json: first })) = blocked.first() {
        explained = row.followed.answer.unserved.map(|unserved| unserved.cause);
        add_cause(&mut answer, path, estate, row);
        answer.state(LabelV1::Note, row.followed.answer.caveat.map(|caveat| caveat.clause().to_owned()));
        super::store_path::add_path(&mut answer, estate, row, first);
        add_fixes(&mut answer, first);
    }
    answer.table = access_table(&pairs, is_node);
    super::store_notes::add_store_notes(&mut answer, estate, rows, explained);
    add_unknown_settings(&mut answer, estate, result);
    answer.assumed.clone_from(&result.assumed);
    answer.basis = simulation_disclaimer(path);
    answer
}

fn answer_without_ssis(path: &str, estate: &Estate) -> Answer {
    let headline = Headline::new(ToneV1::Neutral, "NO HOP");
    let mut answer = Answer::default();
    if estate.call_graph.calls.is_empty() && !estate.cluster.nodes.is_empty() {
        answer.head(headline.saying("this cluster has no SSIS service to check"));
        answer.add(
            Statement::to_do("for a linked server or a web site, describe its servers")
                .with_commands([CommandV1::callboard("new chain")]),
        );
    } else if estate.call_graph.calls.is_empty() {
        answer.head(headline.saying("the file describes no calls and no SSIS service"));
        let advice = "add a [[client]], a [[service]] for each server, and a [[call]] with `from` and `to` \
                      for each connection; for an example";
        answer.add(
            Statement::to_do(advice)
                .with_commands([CommandV1::callboard("explain shipped:listener-with-two-accounts")]),
        );
    } else {
        answer.head(headline.saying("the file describes no SSIS service"));
        answer.add(Statement::to_do("if SSIS is installed, add it to each node as [[node.service]]"));
    }
    answer.basis = simulation_disclaimer(path);
    answer
}

/// Describes a request that is not known to be allowed. `works_today` is the result with the current owners.
pub(crate) fn describe_denial(who: &str, hop: &PackageStoreRequestV1, works_today: bool) -> String {
    let PackageStoreRequestV1 { target: store, placement, .. } = hop;
    if hop.verdict == RequestVerdict::Unknown {
        let when = if works_today { format!(" with {placement}") } else { String::new() };
        return format!("it is unknown whether {who} can manage packages in {store}{when}");
    }
    let why = denial_reason(hop);
    if works_today {
        format!("{who} can manage packages in {store} today, but not with {placement} ({why})")
    } else {
        format!("{who} can't manage packages in {store} ({why})")
    }
}

fn add_cause(answer: &mut Answer, path: &str, estate: &Estate, denied: &Row) {
    let reply = &denied.followed.answer;
    let lacks_instance =
        denied.target == StoreTarget::Msdb(SqlTarget::Nothing) && reply.connect == ConnectOutcome::Ok;
    let leads_nowhere = denied.target.store().is_none() && reply.connect == ConnectOutcome::Ok;
    let cause = match (reply.unserved, reply.verdict, reply.request.action) {
        (Some(unserved), ..) => &describe_why_unserved(estate, unserved),
        _ if lacks_instance => "ServerName in MsDtsSrvr.ini.xml names no SQL Server instance of this cluster",
        _ if leads_nowhere => {
            let StoreTarget::Broken(folder) = denied.target else { return };
            let location = folder.get(estate).store.location();
            &format!("{} \"{location}\" in MsDtsSrvr.ini.xml leads to no store", setting_of(folder.kind))
        }
        (_, RequestVerdict::DeniedDoubleHop, _) => {
            "SSIS can't pass on the user's credentials, and Microsoft does not support delegation for \
             it; scheduled packages still run"
        }
        (_, RequestVerdict::DeniedLogon, _) => {
            let refusal = denied.followed.way.as_ref().and_then(|way| way.played.failed_step()?.refusal());
            &refusal.map_or_else(|| reply.detail.to_owned(), ToString::to_string)
        }
        (_, RequestVerdict::DeniedPermission, RequestAction::Save) => {
            "the user can list packages, but lacks Write to save one"
        }
        (_, RequestVerdict::DeniedPermission, RequestAction::Load) => {
            "the user can list packages, but lacks Read to open one"
        }
        _ => return,
    };
    answer.add(Statement::new(LabelV1::Cause, cause));
    if lacks_instance && present_layout(estate) == Some(Layout::NotClustered) {
        let clause = "compare the SSIS layouts, because remote users get the double hop even with a correct ServerName";
        answer.suggest(Priority::Fix, clause, format!("compare {}", quote_argument(path)));
    } else if let Some(unserved) = reply.unserved {
        answer.add(advise_on_unserved(estate, reply.client, unserved).claiming_next(Priority::Advice));
    } else if leads_nowhere {
        answer.suggest(
            Priority::Fix,
            "see how to correct the folder",
            format!("validate {}", quote_argument(path)),
        );
    }
}

fn add_fixes(answer: &mut Answer, denied: &PackageStoreRequestV1) {
    if let Some((best, others)) = denied.remedies.split_first() {
        answer.add(
            Statement::proved(Proved::by_hop(), LabelV1::Fix, &best.change).claiming_next(Priority::Fix),
        );
        answer.state_first(
            MAX_LISTED_ITEMS - 1,
            LabelV1::Or,
            others.iter().map(|other| other.change.clone()),
        );
    }
    answer.add(Statement::next(Priority::Look, "see which step fails, with `--show exchanges`"));
}

/// Adds the DCOM and Active Directory settings that decide access, but are missing from the estate.
fn add_unknown_settings(answer: &mut Answer, estate: &Estate, result: &HopsV1) {
    let unstated: BTreeSet<String> = result
        .dcom
        .iter()
        .filter(|entry| entry.access == Access::NotStated)
        .map(|entry| display_host(&entry.node))
        .collect();
    if !unstated.is_empty() {
        answer.lacks(format!(
            "who has DCOM access on {}; callboard assumes everyone until you set `dcom-access`",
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
) -> Table {
    let rows: Vec<&[PackageStoreAccessResults<'_>]> =
        pairs.chunk_by(|a, b| a[0].json.client == b[0].json.client).collect();
    let from = |hop: &PackageStoreRequestV1| {
        if is_node(hop) {
            format!("node {}", display_host(&hop.client))
        } else if hop.client.eq_ignore_ascii_case(&hop.computer) {
            format!("client {}", display_host(&hop.client))
        } else {
            format!("client {} on {}", display_host(&hop.client), display_host(&hop.computer))
        }
    };
    let row = |row: &&[PackageStoreAccessResults<'_>]| {
        [from(row[0][0].json)].into_iter().chain(row.iter().map(|pair| format_access_cell(pair))).collect()
    };
    let mut table = Table::of(&["FROM"], rows.iter().map(row).collect(), MAX_TABLE_ROWS);
    table.shown.columns.extend(
        rows.iter()
            .take(1)
            .flat_map(|row| row.iter())
            .map(|pair| shorten_path(&pair[0].json.target, MAX_STORE_NAME)),
    );
    table
}

/// Describes how a change to the domain, such as "with NTLM blocked", affects the access to package stores.
pub(crate) fn describe_lost_access(
    change: &str,
    before: &[StoreRequest<'_>],
    after: &[StoreRequest<'_>],
) -> String {
    let stopped =
        before.iter().zip(after).filter(|(before, after)| before.is_allowed() && !after.is_allowed());
    let stopped: BTreeSet<String> = stopped
        .map(|(_, hop)| format!("{} to {}", display_host(&hop.json.client), hop.json.target))
        .collect();
    match stopped.is_empty() {
        true => format!("{change}, nobody loses access to a package store"),
        false => format!("{change}, access stops working from {}", join_list(stopped, "and")),
    }
}

fn denial_reason(hop: &PackageStoreRequestV1) -> &str {
    match hop.verdict {
        RequestVerdict::Allowed => "Kerberos refuses it",
        refusal => describe_refusal(refusal),
    }
}

fn format_access_cell(pair: PackageStoreAccessResults<'_>) -> String {
    match (pair[0].is_allowed(), pair[0].json.verdict) {
        (true, _) if !pair.iter().all(StoreRequest::is_allowed) => "yes, until a failover".to_owned(),
        (false, RequestVerdict::Allowed) => "probably not (double hop)".to_owned(),
        _ => format_access_verdict(pair[0].json.verdict.name()),
    }
}
