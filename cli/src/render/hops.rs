//! Who can open which package store from where. Owner nodes for which the same happens are shown together.

use std::io::{self, Write};

use crate::answer::wording::yes_or_no;
use crate::json::hops::{CellV1, ConditionsV1, HopV1, HopsV1, RemedyV1, StepV1};
use crate::text::printable;

/// What `--show` can name.
pub(crate) const SECTIONS: &[&str] = &["chains", "fixes", "exchanges", "conditions", "dcom", "limits"];

/// The sections that have content without chains of calls, and those that have content without SSIS.
pub(crate) const SSIS_SECTIONS: &[&str] = SECTIONS.split_at(2).1;
pub(crate) const CHAIN_SECTIONS: &[&str] = SECTIONS.split_at(3).0;

const NOT_SIMULATED: &str =
    "not simulated: forest trusts (delegation:D-09), Kerberos ticket lifetimes (delegation:D-66)";

/// Every section.
pub fn render(hops: &HopsV1, out: &mut dyn Write) -> io::Result<()> {
    super::sections(SECTIONS, &|name, out| section(hops, name, out), out)
}

pub(crate) fn section(hops: &HopsV1, name: &str, out: &mut dyn Write) -> io::Result<()> {
    super::chains::section(&hops.chains, name, out)?;
    match name {
        "chains" | "fixes" => Ok(()),
        "limits" if hops.hops.is_empty() => writeln!(out, "{NOT_SIMULATED}"),
        "exchanges" => folded(&hops.hops)
            .chunk_by(|(one, _), (other, _)| is_one_way(one, other))
            .try_for_each(|way| render_way(way, hops.mode, out)),
        "conditions" => hops.conditions.iter().try_for_each(|conditions| render_conditions(conditions, out)),
        "dcom" => dcom(hops, out),
        _ => limits(hops, out),
    }
}

fn dcom(hops: &HopsV1, out: &mut dyn Write) -> io::Result<()> {
    if !hops.dcom.is_empty() {
        writeln!(out, "remote DCOM access, by node:")?;
    }
    for door in &hops.dcom {
        let (node, client, user) = (printable(&door.node), printable(&door.client), printable(&door.user));
        writeln!(out, "  {node}: {client} ({user}) {}", door.access)?;
    }
    Ok(())
}

fn limits(hops: &HopsV1, out: &mut dyn Write) -> io::Result<()> {
    if !hops.assumed.is_empty() {
        writeln!(out, "assumed about the domain, because the estate does not state it:")?;
    }
    for assumed in &hops.assumed {
        writeln!(out, "  {}", printable(assumed))?;
    }
    writeln!(
        out,
        "assumed about the programs: Management Studio lets the service delegate, and the service uses that; neither is documented (delegation:D-75)"
    )?;
    writeln!(out, "{NOT_SIMULATED}")
}

fn is_one_way(one: &HopV1, other: &HopV1) -> bool {
    (&one.client, &one.target) == (&other.client, &other.target)
}

/// One client computer to one store: what happens with each owner node, then what would change it.
fn render_way(way: &[(HopV1, Vec<&str>)], mode: &str, out: &mut dyn Write) -> io::Result<()> {
    let Some((first, _)) = way.first() else { return Ok(()) };
    let (client, user, computer) =
        (printable(&first.client), printable(&first.user), printable(&first.computer));
    writeln!(out, "{client} ({user} at {computer}) to {}", printable(&first.target))?;
    for (hop, placements) in way {
        for placement in placements {
            writeln!(out, "  {}", printable(placement))?;
        }
        render_hop(hop, mode, out)?;
    }
    let all = |of: fn(&HopV1) -> &Vec<RemedyV1>| {
        let mut all: Vec<&RemedyV1> = Vec::new();
        for remedy in way.iter().flat_map(|(hop, _)| of(hop)) {
            if !all.iter().any(|known| known.change == remedy.change) {
                all.push(remedy);
            }
        }
        all
    };
    render_remedies("  to allow it, do one of these:", &all(|hop| &hop.remedies), out)?;
    render_remedies(
        "  Kerberos settings that would work, but that Microsoft does not support for SSIS:",
        &all(|hop| &hop.kdc_only),
        out,
    )?;
    writeln!(out)
}

fn render_conditions(conditions: &ConditionsV1, out: &mut dyn Write) -> io::Result<()> {
    let verdict = |separate: bool, third_computer: bool| {
        let is_it = |cell: &&CellV1| (cell.separate, cell.third_computer) == (separate, third_computer);
        conditions.cells.iter().find(is_it).map_or("unknown".to_owned(), |cell| yes_or_no(cell.verdict))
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

/// Ways that differ in nothing but the places of the groups, with the places.
fn folded(hops: &[HopV1]) -> Vec<(HopV1, Vec<&str>)> {
    let mut folded: Vec<(HopV1, Vec<&str>)> = Vec::new();
    for hop in hops {
        let anywhere = HopV1 { placement: String::new(), ..hop.clone() };
        let mut alike = folded.iter_mut().rev().take_while(|(known, _)| is_one_way(known, hop));
        match alike.find(|(known, _)| *known == anywhere) {
            Some((_, places)) => places.push(&hop.placement),
            None => folded.push((anywhere, vec![&hop.placement])),
        }
    }
    folded
}

fn render_hop(hop: &HopV1, mode: &str, out: &mut dyn Write) -> io::Result<()> {
    let rules = if hop.rules.is_empty() { String::new() } else { format!(" ({})", hop.rules.join(", ")) };
    writeln!(out, "    Microsoft's rule: {}; {}{rules}", yes_or_no(hop.verdict), hop.detail)?;
    if let Some(kdc) = &hop.kdc {
        writeln!(out, "    credentials (KDC: {mode}): {}", printable(kdc))?;
    }
    if let Some(vendor) = hop.vendor {
        writeln!(out, "    Microsoft: delegation is {vendor} (delegation:D-71, delegation:D-72)")?;
    }
    if let Some(path) = &hop.token_path {
        writeln!(out, "    token path: {}", printable(path))?;
    }
    for (number, step) in hop.steps.iter().enumerate() {
        render_step(number + 1, step, out)?;
    }
    for seen in &hop.seen {
        writeln!(out, "    {} would show: {}", seen.at, printable(&seen.text))?;
    }
    Ok(())
}

fn render_step(number: usize, step: &StepV1, out: &mut dyn Write) -> io::Result<()> {
    let (from, to, acting_as) = (printable(&step.from), printable(&step.to), printable(&step.acting_as));
    let end = match &step.error {
        Some(error) => format!("refused: {}", printable(error)),
        None => "allowed".to_owned(),
    };
    let rules = step.rules.join(", ");
    writeln!(
        out,
        "    {number}. {} ({}): {from} -> {to} as {acting_as}, {}: {end} ({rules})",
        step.step, step.exchange, step.protocol
    )
}

fn render_remedies(title: &str, remedies: &[&RemedyV1], out: &mut dyn Write) -> io::Result<()> {
    if !remedies.is_empty() {
        writeln!(out, "{title}")?;
    }
    for RemedyV1 { change, effect } in remedies {
        writeln!(out, "    - {}", printable(change))?;
        writeln!(out, "      {}", printable(effect))?;
    }
    Ok(())
}
