//! Explains the output of the checks that `explain` itself suggests: `klist`, and the `auth_scheme` query.

use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult, search_messages};
use callboard_diagnosis::reference::messages::{Entry, entries};
use callboard_text::phrases::join_list;
use callboard_text::printable;
use callboard_validator::import::{CheckOutput, CheckResult};
use clap::builder::styling::Style;

use crate::commands::Format;
use crate::error::Error;
use crate::io::Io;
use crate::json::explain::ExplainV1;
use crate::json::write_json;
use crate::render;
use crate::render::layout::LayoutWriter;

pub(super) fn print_check(
    query: &str,
    output: &CheckOutput,
    format: Format,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let entry = |result: &CheckResult| entries().find(|entry| entry.id == entry_id(*result));
    let mut matches: Vec<&Entry> = output.results.iter().filter_map(entry).collect();
    // A post can have an error message beside the check.
    let beside = search_messages(query);
    let messages = beside
        .matches
        .iter()
        .copied()
        .filter(|found| beside.advice_applies(found) && matches.iter().all(|known| known.id != found.id));
    matches.extend(messages.collect::<Vec<_>>());
    let tickets = describe_tickets(output);
    match format {
        Format::Json => write_json(&ExplainV1::matches(query, matches).with_tickets(tickets), io.out)?,
        Format::Text => {
            if let Some(tickets) = tickets {
                LayoutWriter::for_standard_output(io).print_paragraph(
                    "",
                    Style::new(),
                    &printable(&tickets),
                )?;
                writeln!(io.out)?;
            }
            let found = MessageSearchResult::of(matches, MatchQuality::Full);
            render::message::print_search_result("", &found, &mut LayoutWriter::for_standard_output(io))?;
        }
    }
    Ok(())
}

fn entry_id(result: CheckResult) -> &'static str {
    match result {
        CheckResult::Ntlm => "auth_scheme NTLM",
        CheckResult::Kerberos => "auth_scheme KERBEROS",
        CheckResult::LocalNtlm => "auth_scheme NTLM on the server",
        CheckResult::SqlLogin => "auth_scheme SQL",
        CheckResult::NoTickets => "klist without tickets",
        CheckResult::NotForwardable => "klist without forwardable",
        CheckResult::NoServiceTickets => "klist with only a TGT",
        CheckResult::ServiceTickets => "klist with service tickets",
    }
}

/// Says which tickets a listing has, and which of those that chains usually need it lacks.
fn describe_tickets(output: &CheckOutput) -> Option<String> {
    const USUAL: [(&str, &str); 2] = [("HTTP/", "a web site or remoting"), ("MSSQLSvc/", "SQL Server")];
    let (user, tickets) = (output.user.as_ref()?, &output.service_tickets);
    if tickets.is_empty() {
        return Some(format!("{user} has a TGT, and no ticket for any service."));
    }
    let name = |(spn, is_trusted): &(String, bool)| {
        if *is_trusted { format!("{spn} (trusted for unconstrained delegation)") } else { spn.clone() }
    };
    let lacks = |(class, _): &&(&str, &str)| {
        tickets.iter().all(|(spn, _)| !spn.to_lowercase().starts_with(&class.to_lowercase()))
    };
    let lacking =
        join_list(USUAL.iter().filter(lacks).map(|(class, what)| format!("{what} ({class})")), "or");
    let has = format!("{user} has a ticket for {}.", join_list(tickets.iter().map(name), "and"));
    Some(if lacking.is_empty() { has } else { format!("{has} There is none for {lacking}.") })
}
