//! Renders the authentication steps of a double hop as a Mermaid sequence diagram.

use std::io::{self, Write};

use callboard_text::is_unprintable;

use crate::json::chains::ChainV1;
use crate::json::hops::{PackageStoreRequestV1, ProtocolExchangeV1};

/// Writes the authentication exchanges between one client and one package store as a Mermaid diagram.
pub(crate) fn render(hop: &PackageStoreRequestV1, out: &mut dyn Write) -> io::Result<()> {
    let vendor = hop.vendor.map(|vendor| format!("delegation is {vendor}"));
    let notes: Vec<String> =
        [format!("documented rule - {}", hop.verdict.name())].into_iter().chain(vendor).collect();
    write_diagram(&hop.steps, &notes, out)
}

/// Writes the authentication exchanges of a call chain as a Mermaid diagram.
pub(crate) fn render_call_chain(chain: &ChainV1, out: &mut dyn Write) -> io::Result<()> {
    let steps: Vec<ProtocolExchangeV1> =
        chain.hops.iter().flat_map(|hop| hop.steps.iter().cloned()).collect();
    write_diagram(&steps, std::slice::from_ref(&chain.summary), out)
}

fn write_diagram(steps: &[ProtocolExchangeV1], notes: &[String], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "sequenceDiagram")?;
    let mut names: Vec<&str> = Vec::new();
    for name in steps.iter().flat_map(|step| [step.from.as_str(), message_recipient(step)]) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    for (number, name) in names.iter().enumerate() {
        let shown = if *name == KDC_PRINCIPAL { "KDC" } else { name };
        writeln!(out, "    participant P{number} as {}", escape_mermaid(shown))?;
    }
    let number_of = |name: &str| names.iter().position(|known| *known == name).unwrap_or_default();
    for step in steps {
        let (from, to) = (number_of(&step.from), number_of(message_recipient(step)));
        let arrow = if step.allowed { "->>" } else { "-x" };
        writeln!(out, "    P{from}{arrow}P{to}: {}", escape_mermaid(&format_arrow_label(step)))?;
    }
    let Some(last) = steps.last() else { return Ok(()) };
    notes.iter().try_for_each(|note| {
        writeln!(out, "    Note over P{}: {}", number_of(&last.from), escape_mermaid(note))
    })
}

const KDC_PRINCIPAL: &str = "krbtgt";

/// Returns the diagram participant that receives an authentication step's message. Ticket requests go to the
/// KDC, not to the target service.
fn message_recipient(step: &ProtocolExchangeV1) -> &str {
    const TICKET_REQUEST_STEPS: [&str; 6] =
        ["client-tgs", "client-forward", "forwarded-tgs", "front-tgs", "s4u2self", "s4u2proxy"];
    if TICKET_REQUEST_STEPS.contains(&step.step) { KDC_PRINCIPAL } else { &step.to }
}

fn format_arrow_label(step: &ProtocolExchangeV1) -> String {
    let target = if message_recipient(step) == step.to { String::new() } else { format!(" for {}", step.to) };
    let end = step.error.as_ref().map_or_default(|error| format!(" - {error}"));
    format!("{}{target}, {} as {}{end}", step.exchange, step.protocol, step.acting_as)
}

/// Escapes the characters that would end a Mermaid statement or start markup.
fn escape_mermaid(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '#' | ';' | '<' | '>' | '"' | '&' | '{' | '}' | '%' => {
                escaped.push_str(&format!("#{};", u32::from(character)));
            }
            control if is_unprintable(control) => escaped.push(' '),
            other => escaped.push(other),
        }
    }
    escaped
}
