//! Renders the detailed sections of `sweep`, and its `--format lines`.

use std::io::{self, Write};

use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::record_text;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_text::phrases::display_duration;
use callboard_text::{count_with_noun, printable};

use crate::answer::phrases::wording;
use crate::answer::sweep::availability;
use crate::json::sweep::{
    CounterExampleV1, PointOfFailureV1, RecoveryPromiseResultV1, SweepV1, counter_example_events,
};

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["promises", "outages", "search", "limits", "groups"];

/// Returns the `--show` sections that apply to a result of `callboard sweep`. `groups` is omitted if the
/// estate has no availability replicas.
pub(crate) fn available_sections(sweep: &SweepResult) -> &'static [&'static str] {
    &SECTION_NAMES[..SECTION_NAMES.len() - usize::from(sweep.vocabulary.estate.replicas.is_empty())]
}

pub(crate) fn print_section(
    sweep: &SweepResult,
    result: &SweepV1,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    match name {
        "promises" => print_availability_promises(sweep, result, out),
        "outages" => print_outages_by_fault(result, out),
        "groups" => {
            writeln!(out, "\navailability groups")?;
            let lines = availability::downtime_detail_lines(sweep);
            lines.iter().try_for_each(|line| writeln!(out, "{line}"))
        }
        "search" => print_search_statistics(result, out),
        _ => {
            print_assumptions(sweep, result, out)?;
            super::print_not_simulated(&result.not_modelled, out)
        }
    }
}

fn print_availability_promises(sweep: &SweepResult, answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\npromises")?;
    if answer.promises.is_empty() {
        writeln!(out, "  no recovery objectives to test: add [[promise]] to the file")?;
    }
    let mut examples = sweep.examples.iter();
    for promise in &answer.promises {
        writeln!(out, "  {} {}", promise_verdict_label(promise), printable(&promise.promise))?;
        if let Some(counterexample) = &promise.counterexample {
            let example = examples.next().expect("there is one for each broken promise");
            print_counterexample(counterexample, example, out)?;
        }
    }
    Ok(())
}

fn print_search_statistics(answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    let when = match answer.mode {
        "settled" => "after each recovery",
        "stormy" => "during each recovery",
        _ => "during each recovery and after it",
    };
    let chance = if answer.textbook { "typical times and choices" } else { "every random outcome" };
    writeln!(out, "every sequence of up to {}", count_with_noun(answer.faults, "fault"))?;
    writeln!(out, "  timing    {when}, with {chance}")?;
    writeln!(out, "  faults    {}, of {}", answer.vocabulary, answer.classes.join(", "))?;
    writeln!(out, "  tried     {} sequences, {} runs", answer.sequences, answer.courses)?;
    let (states, merged, folded) = (answer.states, answer.merged, answer.folded);
    writeln!(
        out,
        "  states    {states} visited in {} kB, {merged} repeated, {folded} equivalent faults skipped",
        answer.memory_bytes.div_ceil(1024)
    )?;
    match answer.complete {
        true => writeln!(out, "  complete  yes"),
        false => writeln!(out, "  complete  NO; skipped: {}", answer.not_visited.join("; ")),
    }
}

fn promise_verdict_label(promise: &RecoveryPromiseResultV1) -> String {
    match (promise.held, promise.tried) {
        (Some(true), _) => "kept  ".to_owned(),
        (Some(false), _) => "BROKEN".to_owned(),
        (None, 0) => "not tried (it covers none of these faults)".to_owned(),
        (None, tried) => format!("not broken by what was tried, up to {}:", count_with_noun(tried, "fault")),
    }
}

/// Prints the timeline of the faults that break a promise of the estate. Each line has a time, an event, and
/// the rules behind it.
fn print_counterexample(
    found: &CounterExampleV1,
    example: &CounterExample,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut faults = found.faults.iter().peekable();
    let estate = &example.scenario.estate;
    for fact in counter_example_events(example) {
        while let Some(fault) = faults.next_if(|fault| fault.at_ms <= fact.at.0) {
            print_event(out, fault.at_ms, &format!("fault: {}", fault.fault), &fault.rules)?;
        }
        let node = fact.node.map_or(String::new(), |node| format!("{} ", estate.cluster.nodes[node].name));
        print_event(out, fact.at.0, &format!("{node}{}", record_text::sentence(estate, fact)), fact.rules())?;
    }
    for fault in faults {
        print_event(out, fault.at_ms, &format!("fault: {}", fault.fault), &fault.rules)?;
    }
    print_event(out, found.broken_at_ms, &format!("broken: {}", found.instead), &["EXP001"])
}

fn print_event(out: &mut dyn Write, at_ms: u64, text: &str, rules: &[&str]) -> io::Result<()> {
    writeln!(out, "    {:>9}  {} [{}]", SimTime(at_ms).human_readable(), printable(text), rules.join(" "))
}

fn print_outages_by_fault(answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\noutages by fault, longest first")?;
    if answer.points_of_failure.is_empty() {
        let which = if answer.complete { "" } else { " that was tried" };
        writeln!(out, "  none: no single fault{which} interrupts anything")?;
    }
    for point in &answer.points_of_failure {
        let cost = describe_outage(point);
        let (fault, resource) = (printable(&point.fault), printable(&point.resource));
        let alike = match point.alike {
            1 => String::new(),
            count => format!(", and {} like it", count - 1),
        };
        writeln!(out, "  {cost:24} {resource:16} after {fault}{alike} [{}]", point.rules.join(" "))?;
    }
    Ok(())
}

fn describe_outage(point: &PointOfFailureV1) -> String {
    let outage = match (point.outage_ms, point.until_retry_ms) {
        (Some(outage), _) => display_duration(Millis(outage)),
        (None, Some(outage)) => format!("{}, until a retry", display_duration(Millis(outage))),
        (None, None) => "offline until repaired".to_owned(),
    };
    match point.wrong {
        Some(wrong) => format!("online, wrong configuration: {wrong}"),
        None => outage,
    }
}

fn print_assumptions(sweep: &SweepResult, answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    if answer.assumptions.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nassumed")?;
    for assumption in sweep.found.knobs.iter() {
        let assumed = wording::format_assumption(&sweep.vocabulary.estate, assumption);
        let matters =
            answer.assumptions_that_matter.as_ref().map(|matter| matter.contains(&assumption.name()));
        let verdicts = match matters {
            Some(true) => "; another value changes the result",
            Some(false) => "; no other value changes the result",
            None => "",
        };
        writeln!(out, "  {assumed}: {} [{}]{verdicts}", assumption.info().meaning, assumption.info().rule)?;
    }
    let Some(combinations) = &answer.combinations else { return Ok(()) };
    let left_out = match combinations.left_out {
        0 => String::new(),
        count => format!(", {count} left out"),
    };
    writeln!(out, "  {} of assumptions tried{left_out}", count_with_noun(combinations.played, "combination"))
}

/// Prints `sweep --format lines`: one line of `key=value` pairs per promise, fault and single point of
/// failure.
pub(crate) fn lines(sweep: &SweepResult, out: &mut dyn Write) -> io::Result<()> {
    let answer = SweepV1::of(sweep);
    for promise in &answer.promises {
        let held = promise.held.map_or("unknown".to_owned(), |held| held.to_string());
        writeln!(out, "promise={} held={held} tried={}", quote_value(&promise.promise), promise.tried)?;
        for fault in promise.counterexample.iter().flat_map(|example| &example.faults) {
            let rule = fault.rules.join(",");
            writeln!(
                out,
                "t={} fault={} rule={rule} breaks={}",
                fault.at_ms,
                quote_value(&fault.fault),
                quote_value(&promise.promise)
            )?;
        }
    }
    for point in &answer.points_of_failure {
        let outage = point.outage_ms.map_or("never-ends".to_owned(), |outage| outage.to_string());
        let wrong = point.wrong.unwrap_or("no");
        let (fault, resource) = (quote_value(&point.fault), quote_value(&point.resource));
        writeln!(
            out,
            "point={fault} resource={resource} outage={outage} wrong={wrong} rule={}",
            point.rules.join(",")
        )?;
    }
    for broken in &answer.broken_chains {
        let (chain, faults) = (quote_value(&broken.chain.path.join(" > ")), broken.faults.len());
        writeln!(out, "chain={chain} verdict={} faults={faults}", broken.chain.verdict.name())?;
    }
    let (states, sequences, complete) = (answer.states, answer.sequences, answer.complete);
    writeln!(out, "states={states} sequences={sequences} memory={} complete={complete}", answer.memory_bytes)
}

/// Quotes and escapes a value for a `key=value` line, so that programs can parse it.
fn quote_value(text: &str) -> String {
    format!("{:?}", printable(text))
}
