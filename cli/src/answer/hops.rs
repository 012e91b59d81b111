//! The answer of `hop`: who can manage which packages from where.

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::service::ServiceKind;

use super::wording::{refusal, simulated_from, yes_or_no};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::hops::{HopV1, HopsV1};
use crate::text::phrases::{cut, host, list, sentence};

const MAX_ROWS: usize = 10;
const MOST_TOLD: usize = 3;

/// One client and one store: first with the roles where the estate has them, then on other nodes.
type Pair<'a> = &'a [HopV1];

pub(crate) fn of(path: &str, estate: &Estate, result: &HopsV1) -> AnswerV1 {
    if !estate.services.iter().any(|service| matches!(service.kind, ServiceKind::Ssis { .. })) {
        let mut answer =
            AnswerV1::new("The estate has no SSIS service, so there is no hop to show.".to_owned());
        answer.to_do.push("If SSIS is installed, add it to each node as [[node.service]].".to_owned());
        answer.basis = simulated_from(path);
        return answer;
    }
    let pairs: Vec<Pair<'_>> =
        result.hops.chunk_by(|a, b| (&a.client, &a.target) == (&b.client, &b.target)).collect();
    // The nodes stand in as clients, for somebody who logs on there. The estate's own clients matter more.
    let is_node = |hop: &HopV1| estate.cluster.nodes.iter().any(|node| node.name == hop.client);
    let only_nodes = result.hops.iter().all(is_node);
    let who =
        |hop: &HopV1| format!("{} {}", if is_node(hop) { "a user on" } else { "client" }, host(&hop.client));
    let asked: Vec<Pair<'_>> =
        pairs.iter().copied().filter(|pair| only_nodes || !is_node(&pair[0])).collect();
    let mut blocked: Vec<(bool, &HopV1)> = asked
        .iter()
        .filter_map(|pair| Some((works(&pair[0]), pair.iter().find(|hop| !works(hop))?)))
        .collect();
    blocked.sort_by_key(|(today, _)| *today);
    let clients: BTreeSet<String> = asked.iter().map(|pair| who(&pair[0])).collect();
    let mut answer = AnswerV1::new(sentence(&format!(
        "{} can manage the packages in every store listed below",
        list(clients, "and")
    )));
    if let Some((_, first)) = blocked.first() {
        let problem = |(today, hop): &(bool, &HopV1)| {
            sentence(&match today {
                false => format!("{} can't manage packages in {} ({})", who(hop), hop.target, reason(hop)),
                true => format!(
                    "{} can manage packages in {} today, but not after a failover to {} ({})",
                    who(hop),
                    hop.target,
                    hop.placement,
                    reason(hop)
                ),
            })
        };
        answer.sentences = blocked.iter().take(MOST_TOLD).map(problem).collect();
        if first.verdict == "denied-double-hop" {
            answer.sentences.push("SSIS can't pass the user's credentials on, and Microsoft supports no delegation for it. Scheduled packages still run.".to_owned());
        }
        answer.to_do = first
            .remedies
            .iter()
            .take(MOST_TOLD)
            .enumerate()
            .map(|(at, remedy)| sentence(&format!("{}{}", if at == 0 { "" } else { "or " }, remedy.change)))
            .collect();
    }
    let rows: Vec<&[Pair<'_>]> = pairs.chunk_by(|a, b| a[0].client == b[0].client).collect();
    let from = |hop: &HopV1| {
        if is_node(hop) {
            format!("node {}", host(&hop.client))
        } else {
            format!("client {} on {}", host(&hop.client), host(&hop.computer))
        }
    };
    let row =
        |row: &&[Pair<'_>]| [from(&row[0][0])].into_iter().chain(row.iter().map(|pair| cell(pair))).collect();
    answer.table = TableV1::of(&["FROM"], rows.iter().map(row).collect(), MAX_ROWS);
    answer
        .table
        .columns
        .extend(rows.iter().take(1).flat_map(|row| row.iter()).map(|pair| cut(&pair[0].target, 60)));
    let unstated: BTreeSet<String> =
        result.dcom.iter().filter(|one| one.access == "not-stated").map(|one| host(&one.node)).collect();
    if !unstated.is_empty() {
        answer.unknown.push(format!(
            "who has DCOM access on {}; everybody is assumed until you state `dcom-access`",
            list(unstated, "and")
        ));
    }
    if estate.unknown.iter().any(|fact| fact.key == "directory") {
        answer.unknown.push(
            "the SPNs and delegation settings of some accounts; import the file that collect.ps1 writes"
                .to_owned(),
        );
    }
    answer.assumed.clone_from(&result.assumed);
    answer.basis = simulated_from(path);
    answer
}

/// The effect of a change to the domain, such as "With NTLM blocked", on the access to package stores.
pub(crate) fn effect_of_change(change: &str, before: &HopsV1, after: &HopsV1) -> String {
    let stopped =
        before.hops.iter().zip(&after.hops).filter(|(before, after)| works(before) && !works(after));
    let stopped: BTreeSet<String> =
        stopped.map(|(_, hop)| format!("{} to {}", host(&hop.client), hop.target)).collect();
    match stopped.is_empty() {
        true => format!("{change}, nobody loses access to a package store."),
        false => format!("{change}, access stops working from {}.", list(stopped, "and")),
    }
}

/// Microsoft's rule allows it, and the last exchange succeeds.
pub(crate) fn works(hop: &HopV1) -> bool {
    hop.verdict == "allowed" && hop.steps.last().is_none_or(|step| step.allowed)
}

pub(crate) fn reason(hop: &HopV1) -> &str {
    if hop.verdict == "allowed" { "Kerberos refuses it" } else { refusal(hop.verdict) }
}

fn cell(pair: Pair<'_>) -> String {
    match (works(&pair[0]), pair[0].verdict) {
        (true, _) if !pair.iter().all(works) => "yes, until a failover".to_owned(),
        (false, "allowed") => "expect no (Kerberos)".to_owned(),
        (_, verdict) => yes_or_no(verdict),
    }
}
