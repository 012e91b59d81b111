//! Renders the detailed sections of `hop`: which client can open which SSIS package store. Assignments of
//! roles to nodes that have the same result are shown together.

use std::io::{self, Write};

use callboard_sim::second_hop::cited::Cited;
use callboard_text::printable;

use crate::answer::chains::described::DescribedChain;
use crate::answer::hop::LeadChain;
use crate::answer::phrases::wording::format_access_verdict;
use crate::json::hops::{
    DoubleHopConditionsV1, DoubleHopVerdictV1, HopsV1, PackageStoreRequestV1, ProtocolExchangeV1, RemedyV1,
};
use crate::json::keyword::Keyword;

/// The section names that `hop --show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["chains", "fixes", "exchanges", "conditions", "dcom", "limits"];

/// The `--show` sections that have content for an estate without call chains.
pub(crate) const SSIS_SECTIONS: &[&str] = SECTION_NAMES.split_at(2).1;

/// Whether a section names the ids of its sources.
#[derive(Clone, Copy)]
pub(crate) struct Ids {
    pub(crate) are_shown: bool,
}

impl Ids {
    fn word(self, text: &Cited) -> String {
        printable(if self.are_shown { text.with_ids() } else { text.plain() }).into_owned()
    }

    /// Returns what follows a text with these sources.
    fn after(self, sources: &[&str]) -> String {
        self.word(&Cited::new("", sources))
    }
}

pub(crate) fn print_section(
    hops: &HopsV1,
    chains: &[DescribedChain],
    lead: Option<LeadChain<'_>>,
    name: &str,
    ids: Ids,
    out: &mut dyn Write,
) -> io::Result<()> {
    super::chains::print_section(chains, lead, name, out)?;
    match name {
        "chains" | "fixes" => Ok(()),
        "limits" if hops.hops.is_empty() => print_not_simulated(ids, out),
        "exchanges" => merge_equal_hops(&hops.hops)
            .chunk_by(|(one, _), (other, _)| has_same_client_and_store(one, other))
            .try_for_each(|results| print_package_store_access(results, hops.mode, ids, out)),
        "conditions" => {
            hops.conditions.iter().try_for_each(|conditions| print_double_hop_conditions(conditions, out))
        }
        "dcom" => print_dcom_access(hops, out),
        _ => print_simulation_limits(hops, ids, out),
    }
}

fn print_dcom_access(hops: &HopsV1, out: &mut dyn Write) -> io::Result<()> {
    if !hops.dcom.is_empty() {
        writeln!(out, "remote DCOM access, by node:")?;
    }
    for entry in &hops.dcom {
        let (node, client, user) = (printable(&entry.node), printable(&entry.client), printable(&entry.user));
        writeln!(out, "  {node}: {client} ({user}) {}", entry.access.keyword())?;
    }
    Ok(())
}

fn print_simulation_limits(hops: &HopsV1, ids: Ids, out: &mut dyn Write) -> io::Result<()> {
    if !hops.assumed.is_empty() {
        writeln!(out, "assumed about the domain, because the estate does not state it:")?;
    }
    for assumed in &hops.assumed {
        writeln!(out, "  {}", printable(assumed))?;
    }
    writeln!(
        out,
        "assumed about the programs: Management Studio lets the service delegate, and the service uses that; neither is documented{}",
        ids.after(&["delegation:D-75"])
    )?;
    print_not_simulated(ids, out)
}

fn print_not_simulated(ids: Ids, out: &mut dyn Write) -> io::Result<()> {
    let note =
        Cited::new("not simulated: SID filtering and unreachable domain controllers", &["chains:T-10"])
            .then(Cited::new(", Kerberos ticket lifetimes", &["delegation:D-66"]));
    writeln!(out, "{}", ids.word(&note))
}

fn has_same_client_and_store(one: &PackageStoreRequestV1, other: &PackageStoreRequestV1) -> bool {
    (&one.client, &one.target) == (&other.client, &other.target)
}

/// Prints one client's access to one package store: the result for each assignment of roles to nodes, then
/// the fixes.
fn print_package_store_access(
    results: &[(PackageStoreRequestV1, Vec<&str>)],
    mode: &str,
    ids: Ids,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Some((first, _)) = results.first() else { return Ok(()) };
    let (client, user, computer) =
        (printable(&first.client), printable(&first.user), printable(&first.computer));
    writeln!(out, "{client} ({user} at {computer}) to {}", printable(&first.target))?;
    for (hop, placements) in results {
        for placement in placements {
            writeln!(out, "  {}", printable(placement))?;
        }
        print_hop(hop, mode, ids, out)?;
    }
    let all = |remedies_of: fn(&PackageStoreRequestV1) -> &Vec<RemedyV1>| {
        let mut all: Vec<&RemedyV1> = Vec::new();
        for remedy in results.iter().flat_map(|(hop, _)| remedies_of(hop)) {
            if !all.iter().any(|known| known.change == remedy.change) {
                all.push(remedy);
            }
        }
        all
    };
    print_remedies("  to allow it, do one of these:", &all(|hop| &hop.remedies), ids, out)?;
    print_remedies(
        "  Kerberos settings that would work, but that Microsoft does not support for SSIS:",
        &all(|hop| &hop.kdc_only),
        ids,
        out,
    )?;
    writeln!(out)
}

fn print_double_hop_conditions(conditions: &DoubleHopConditionsV1, out: &mut dyn Write) -> io::Result<()> {
    let verdict = |separate: bool, third_computer: bool| {
        let is_wanted =
            |cell: &&DoubleHopVerdictV1| (cell.separate, cell.third_computer) == (separate, third_computer);
        conditions
            .cells
            .iter()
            .find(is_wanted)
            .map_or("unknown".to_owned(), |cell| format_access_verdict(cell.verdict))
    };
    writeln!(
        out,
        "Microsoft's two conditions for a double hop, tried for {}:",
        printable(&conditions.target)
    )?;
    writeln!(out, "  {:20}  {:20}  on the SSIS node", "", "client computer")?;
    for (name, separate) in [("separate servers", true), ("one role", false)] {
        writeln!(out, "  {name:20}  {:20}  {}", verdict(separate, true), verdict(separate, false))?;
    }
    Ok(())
}

/// Merges the double-hop results that differ only in which nodes own the roles. Returns each with the
/// assignments of roles to nodes that lead to it.
fn merge_equal_hops(hops: &[PackageStoreRequestV1]) -> Vec<(PackageStoreRequestV1, Vec<&str>)> {
    let mut merged: Vec<(PackageStoreRequestV1, Vec<&str>)> = Vec::new();
    for hop in hops {
        let without_placement = PackageStoreRequestV1 { placement: String::new(), ..hop.clone() };
        let mut same_route =
            merged.iter_mut().rev().take_while(|(known, _)| has_same_client_and_store(known, hop));
        match same_route.find(|(known, _)| *known == without_placement) {
            Some((_, places)) => places.push(&hop.placement),
            None => merged.push((without_placement, vec![&hop.placement])),
        }
    }
    merged
}

fn print_hop(hop: &PackageStoreRequestV1, mode: &str, ids: Ids, out: &mut dyn Write) -> io::Result<()> {
    let rules = ids.after(&hop.rules);
    writeln!(
        out,
        "    Microsoft's rule: {}; {}{rules}",
        format_access_verdict(hop.verdict.name()),
        hop.detail
    )?;
    if let Some(kdc) = &hop.kdc {
        writeln!(out, "    credentials (KDC: {mode}): {}", ids.word(&kdc.0))?;
    }
    if let Some(vendor) = hop.vendor {
        writeln!(
            out,
            "    Microsoft: delegation is {vendor}{}",
            ids.after(&["delegation:D-71", "delegation:D-72"])
        )?;
    }
    if let Some(path) = &hop.token_path {
        writeln!(out, "    token path: {}", ids.word(&path.0))?;
    }
    for (number, step) in hop.steps.iter().enumerate() {
        print_authentication_step(number + 1, step, ids, out)?;
    }
    for seen in &hop.seen {
        writeln!(out, "    {} would show: {}", seen.at, printable(&seen.text))?;
    }
    Ok(())
}

fn print_authentication_step(
    number: usize,
    step: &ProtocolExchangeV1,
    ids: Ids,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (from, to, acting_as) = (printable(&step.from), printable(&step.to), printable(&step.acting_as));
    let end = match &step.error {
        Some(error) => format!("refused: {}", printable(error)),
        None => "allowed".to_owned(),
    };
    let rules = ids.after(&step.rules);
    writeln!(
        out,
        "    {number}. {} ({}): {from} -> {to} as {acting_as}, {}: {end}{rules}",
        step.step, step.exchange, step.protocol
    )
}

fn print_remedies(title: &str, remedies: &[&RemedyV1], ids: Ids, out: &mut dyn Write) -> io::Result<()> {
    if !remedies.is_empty() {
        writeln!(out, "{title}")?;
    }
    for RemedyV1 { change, effect } in remedies {
        writeln!(out, "    - {}", printable(change))?;
        writeln!(out, "      {}", ids.word(&effect.0))?;
    }
    Ok(())
}
