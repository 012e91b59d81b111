//! What a sweep found, for people, and line by line.

use std::io::{self, Write};

use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::telling;

use crate::analysis::sweep::SweepResult;
use crate::answer::{availability, wording};
use crate::json::sweep::{CounterExampleV1, PointV1, PromiseV1, SweepV1, facts};
use crate::text::phrases::duration;
use crate::text::{plural, printable};

/// What `--show` can name.
pub(crate) const SECTIONS: &[&str] = &["promises", "outages", "search", "limits", "groups"];

/// Those that a result has: the last one is about availability groups with replicas.
pub(crate) fn sections_of(swept: &SweepResult) -> &'static [&'static str] {
    &SECTIONS[..SECTIONS.len() - usize::from(swept.vocabulary.estate.replicas.is_empty())]
}

/// Every section.
pub fn render(swept: &SweepResult, out: &mut dyn Write) -> io::Result<()> {
    let result = SweepV1::of(swept);
    super::sections(sections_of(swept), &|name, out| section(swept, &result, name, out), out)
}

pub(crate) fn section(
    swept: &SweepResult,
    result: &SweepV1,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    match name {
        "promises" => promises(swept, result, out),
        "outages" => points(result, out),
        "groups" => {
            writeln!(out, "\navailability groups")?;
            let lines = availability::sweep::in_full(&swept.vocabulary.estate, &swept.groups);
            lines.iter().try_for_each(|line| writeln!(out, "{line}"))
        }
        "search" => heading(swept, result, out),
        _ => {
            assumptions(swept, result, out)?;
            super::not_simulated(&result.not_modelled, out)
        }
    }
}

fn promises(swept: &SweepResult, answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\npromises")?;
    if answer.promises.is_empty() {
        writeln!(out, "  no promises to test: add [[promise]] to the file")?;
    }
    let mut examples = swept.examples.iter();
    for promise in &answer.promises {
        writeln!(out, "  {} {}", verdict(promise), printable(&promise.promise))?;
        if let Some(counterexample) = &promise.counterexample {
            let example = examples.next().expect("there is one for each broken promise");
            counter_example(counterexample, example, out)?;
        }
    }
    Ok(())
}

fn heading(swept: &SweepResult, answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    let when = match answer.mode {
        "settled" => "after each recovery",
        "stormy" => "during each recovery",
        _ => "during each recovery and after it",
    };
    let chance = if answer.textbook { "typical times and choices" } else { "every random outcome" };
    let name = printable(&swept.vocabulary.estate.name);
    writeln!(out, "estate {name}: every sequence of up to {}", plural(answer.faults, "fault"))?;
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

fn verdict(promise: &PromiseV1) -> String {
    match (promise.held, promise.tried) {
        (Some(true), _) => "kept  ".to_owned(),
        (Some(false), _) => "BROKEN".to_owned(),
        (None, 0) => "not tried (it covers none of these faults)".to_owned(),
        (None, tried) => format!("not broken by what was tried, up to {}:", plural(tried, "fault")),
    }
}

/// Every line is one fact: a time, what happened, and the rule that says so.
fn counter_example(
    found: &CounterExampleV1,
    example: &CounterExample,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut faults = found.faults.iter().peekable();
    let estate = &example.scenario.estate;
    for fact in facts(example) {
        while let Some(fault) = faults.next_if(|fault| fault.at_ms <= fact.at.0) {
            line(out, fault.at_ms, &format!("fault: {}", fault.fault), &fault.rules)?;
        }
        let node = fact.node.map_or(String::new(), |node| format!("{} ", estate.cluster.nodes[node].name));
        line(out, fact.at.0, &format!("{node}{}", telling::sentence(estate, fact)), fact.rules())?;
    }
    for fault in faults {
        line(out, fault.at_ms, &format!("fault: {}", fault.fault), &fault.rules)?;
    }
    line(out, found.broken_at_ms, &format!("broken: {}", found.instead), &["EXP001"])
}

fn line(out: &mut dyn Write, at_ms: u64, what: &str, rules: &[&str]) -> io::Result<()> {
    writeln!(out, "    {:>9}  {} [{}]", SimTime(at_ms).spoken(), printable(what), rules.join(" "))
}

fn points(answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\noutages by fault, longest first")?;
    if answer.points_of_failure.is_empty() {
        let which = if answer.complete { "" } else { " that was tried" };
        writeln!(out, "  none: no single fault{which} interrupts anything")?;
    }
    for point in &answer.points_of_failure {
        let cost = cost(point);
        let (fault, resource) = (printable(&point.fault), printable(&point.resource));
        let alike = match point.alike {
            1 => String::new(),
            count => format!(", and {} like it", count - 1),
        };
        writeln!(out, "  {cost:24} {resource:16} after {fault}{alike} [{}]", point.rules.join(" "))?;
    }
    Ok(())
}

fn cost(point: &PointV1) -> String {
    let outage = match (point.outage_ms, point.until_retry_ms) {
        (Some(outage), _) => duration(Millis(outage)),
        (None, Some(outage)) => format!("{}, until a retry", duration(Millis(outage))),
        (None, None) => "offline until repaired".to_owned(),
    };
    match point.wrong {
        Some(wrong) => format!("online, wrong configuration: {wrong}"),
        None => outage,
    }
}

fn assumptions(swept: &SweepResult, answer: &SweepV1, out: &mut dyn Write) -> io::Result<()> {
    if answer.assumptions.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nassumed")?;
    for knob in swept.found.knobs.iter() {
        let assumed = wording::assumption(&swept.vocabulary.estate, knob);
        let matters = answer.assumptions_that_matter.as_ref().map(|matter| matter.contains(&knob.name()));
        let verdicts = match matters {
            Some(true) => "; another value changes the result",
            Some(false) => "; no other value changes the result",
            None => "",
        };
        writeln!(out, "  {assumed}: {} [{}]{verdicts}", knob.info().meaning, knob.info().rule)?;
    }
    let Some(combinations) = &answer.combinations else { return Ok(()) };
    let left_out = match combinations.left_out {
        0 => String::new(),
        count => format!(", {count} left out"),
    };
    writeln!(out, "  {} of assumptions tried{left_out}", plural(combinations.played, "combination"))
}

/// One line for each thing, as `key=value`.
pub fn lines(swept: &SweepResult, out: &mut dyn Write) -> io::Result<()> {
    let answer = SweepV1::of(swept);
    for promise in &answer.promises {
        let held = promise.held.map_or("unknown".to_owned(), |held| held.to_string());
        writeln!(out, "promise={} held={held} tried={}", quoted(&promise.promise), promise.tried)?;
        for fault in promise.counterexample.iter().flat_map(|example| &example.faults) {
            let rule = fault.rules.join(",");
            writeln!(
                out,
                "t={} fault={} rule={rule} breaks={}",
                fault.at_ms,
                quoted(&fault.fault),
                quoted(&promise.promise)
            )?;
        }
    }
    for point in &answer.points_of_failure {
        let outage = point.outage_ms.map_or("never-ends".to_owned(), |outage| outage.to_string());
        let wrong = point.wrong.unwrap_or("no");
        let (fault, resource) = (quoted(&point.fault), quoted(&point.resource));
        writeln!(
            out,
            "point={fault} resource={resource} outage={outage} wrong={wrong} rule={}",
            point.rules.join(",")
        )?;
    }
    let (states, sequences, complete) = (answer.states, answer.sequences, answer.complete);
    writeln!(out, "states={states} sequences={sequences} memory={} complete={complete}", answer.memory_bytes)
}

/// A name in quotes, so that a line can be taken apart again.
fn quoted(text: &str) -> String {
    format!("{:?}", printable(text))
}
