//! The tables of `hop`: the calls of one chain, and the results of several.

use callboard_sim::call_chain::{ChainVerdict, HopProtocol};
use callboard_text::phrases::display_host;

use crate::answer::Table;
use crate::answer::chains::describe_owner_nodes;
use crate::answer::chains::described::DescribedChain;
use crate::answer::chains::wording::{format_chain_path, truncate_identifier};
use crate::json::chains::ChainHopV1;

const MAX_TABLE_ROWS: usize = 10;

pub(crate) fn hop_table(chain: &DescribedChain) -> Table {
    let row = |(index, hop): (usize, &ChainHopV1)| {
        let is_reached = index == 0
            || chain.json.hops[index - 1].arrives_as.is_some()
                && chain.json.failing_hop.is_none_or(|at| index < at);
        let has_no_session = chain.opens_no_session && chain.json.failing_hop == Some(index + 1);
        let arrives_as = match (&hop.arrives_as, chain.json.verdict) {
            _ if has_no_session => "no session".to_owned(),
            (Some(account), _) => short_account_name(account),
            (None, ChainVerdict::Unknown) => "unknown".to_owned(),
            (None, _) if is_reached => "refused".to_owned(),
            (None, _) => "not reached".to_owned(),
        };
        let protocol = match hop.protocol {
            _ if has_no_session => "-",
            HopProtocol::Ntlm if hop.local => "local",
            HopProtocol::Kerberos => "Kerberos",
            HopProtocol::Ntlm => "NTLM",
            HopProtocol::CredSsp => "CredSSP",
            HopProtocol::Unknown => "unknown",
            HopProtocol::None => "-",
        };
        vec![
            (index + 1).to_string(),
            format!("{} on {}", display_host(&hop.from), display_host(&hop.from_computer)),
            format!("{} on {}", display_host(&hop.to), display_host(&hop.to_computer)),
            hop.spn.as_deref().map_or_else(|| "-".to_owned(), truncate_identifier),
            protocol.to_owned(),
            arrives_as,
        ]
    };
    let rows = chain.json.hops.iter().enumerate().map(row).collect();
    Table::of(&["HOP", "FROM", "TO", "ASKS FOR", "OVER", "ARRIVES AS"], rows, chain.json.hops.len())
}

pub(super) fn chain_table(ranked: &[&DescribedChain]) -> Table {
    let has_roles = ranked.iter().any(|chain| chain.json.placement.is_some());
    let row = |chain: &&DescribedChain| {
        let result = match (chain.json.verdict, chain.json.failing_hop) {
            (_, Some(hop)) if chain.opens_no_session => format!("no session at hop {hop}"),
            (ChainVerdict::Anonymous, Some(hop)) => format!("ANONYMOUS LOGON at hop {hop}"),
            (_, Some(hop)) => format!("refused at hop {hop}"),
            _ => chain
                .json
                .hops
                .last()
                .and_then(|hop| hop.arrives_as.as_deref())
                .map_or_else(|| "unknown".to_owned(), short_account_name),
        };
        let roles = has_roles.then(|| describe_owner_nodes(chain).unwrap_or_else(|| "-".to_owned()));
        [format_chain_path(&chain.json.path)].into_iter().chain(roles).chain([result]).collect()
    };
    let columns: &[&str] =
        if has_roles { &["CHAIN", "WITH", "ARRIVES AS"] } else { &["CHAIN", "ARRIVES AS"] };
    Table::of(columns, ranked.iter().map(row).collect(), MAX_TABLE_ROWS)
}

fn short_account_name(account: &str) -> String {
    truncate_identifier(account.strip_prefix(r"NT AUTHORITY\").unwrap_or(account))
}
