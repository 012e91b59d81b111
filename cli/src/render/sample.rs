//! What the runs of a sample have shown, as people read it.

use std::io::{self, Write};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::record::Record;
use callboard_sim::sample::tally::LifeTally;

use crate::json::sample::{IntervalV1, RareV1, SampleV1};
use crate::json::shard::StudyV1;
use crate::text::phrases::duration;
use crate::text::{plural, printable};

/// What `--show` can name.
pub(crate) const SECTIONS: &[&str] = &["statistics", "causes", "packages", "timeline", "limits"];

/// Every section of a sample.
pub fn render(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    super::sections(SECTIONS, &|name, out| section(sample, name, out), out)
}

pub(crate) fn section(sample: &SampleV1, name: &str, out: &mut dyn Write) -> io::Result<()> {
    match name {
        "statistics" => statistics(sample, out),
        "causes" => causes(sample, out),
        "packages" => packages(sample, out),
        "limits" => super::not_simulated(&sample.not_modelled, out),
        _ => Ok(()),
    }
}

fn statistics(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    let years = sample.length_ms as f64 / Millis::hours(24 * 365).0 as f64;
    writeln!(out, "{} ({}): {}", printable(&sample.estate), printable(&sample.path), printable(&sample.of))?;
    writeln!(
        out,
        "{} of {} each, seed {}",
        plural(usize::try_from(sample.runs).unwrap_or(usize::MAX), "run"),
        in_years(years),
        sample.seed
    )?;
    if !sample.complete {
        writeln!(out, "INCOMPLETE: stopped early; the figures cover only the finished runs")?;
    }
    let confidence = sample.availability.confidence * 100.0;
    writeln!(out, "\n{:<22} {:<14} {confidence} % between", "", "mean")?;
    share("available", &sample.availability, out)?;
    figure("unavailable", &sample.unavailability, out)?;
    share("runs with an outage", &sample.runs_with_an_outage, out)?;
    writeln!(out, "{:<22} {}", "outages a year", short(sample.outages_per_year))?;
    writeln!(out, "{:<22} {}", "downtime per year", lost_a_year(sample.unavailability.mean))?;
    if sample.looks_well > 0.0 {
        writeln!(
            out,
            "{:<22} {} of the time: online with the wrong configuration",
            "wrong configuration",
            short(sample.looks_well)
        )?;
    }
    outages(sample, out)
}

/// Renders cycles whose failures were made more frequent.
pub fn rare(rare: &RareV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{} ({}): {}", printable(&rare.estate), printable(&rare.path), printable(&rare.of))?;
    writeln!(
        out,
        "{} cycles of failure and repair in {} runs, seed {}; {} of the accelerated cycles had an outage",
        rare.cycles, rare.runs, rare.seed, rare.hits
    )?;
    if !rare.complete {
        writeln!(out, "INCOMPLETE: stopped early; the figures cover only the finished runs")?;
    }
    if rare.given_up > 0 {
        writeln!(out, "{} cycles did not finish: do not use these figures", rare.given_up)?;
    }
    let confidence = rare.availability.confidence * 100.0;
    writeln!(out, "\n{:<22} {:<14} {confidence} % between", "", "mean")?;
    figure("unavailable", &rare.unavailability, out)?;
    writeln!(out, "{:<22} {}", "downtime per year", lost_a_year(rare.unavailability.mean))?;
    super::not_simulated(&rare.not_modelled, out)
}

/// Renders one run.
pub fn life(
    study: &StudyV1,
    number: u64,
    estate: &Estate,
    (life, trace): (&LifeTally, &[Record]),
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{} ({}): {}", printable(&study.estate), printable(&study.path), printable(&study.of))?;
    writeln!(out, "run {number} of seed {}, {}\n", study.seed, duration(Millis(study.length_ms)))?;
    super::trace::render(estate, trace, out)?;
    writeln!(
        out,
        "\ndowntime {} in {}",
        duration(Millis(life.down / u64::from(study.parts))),
        plural(life.outages.len(), "outage")
    )?;
    for ([package, through], work) in study.packages.iter().zip(&life.work) {
        writeln!(
            out,
            "{} through {}: {} started, {} could not start, {} aborted after {} of work",
            printable(package),
            printable(through),
            plural(usize::try_from(work.started).unwrap_or(usize::MAX), "run"),
            work.refused,
            work.lost,
            duration(Millis(work.lost_time))
        )?;
    }
    Ok(())
}

fn outages(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    let Some(outage) = &sample.outage_ms else { return writeln!(out, "\nno outage was seen") };
    let shown = |length: u64| duration(Millis(length));
    writeln!(
        out,
        "\noutage length: median {}, 95 % under {}, 99 % under {}, longest {}",
        shown(outage.p50),
        shown(outage.p95),
        shown(outage.p99),
        shown(outage.max)
    )
}

fn causes(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    if sample.causes.is_empty() {
        return Ok(());
    }
    writeln!(out, "\ncauses of downtime:")?;
    for cause in &sample.causes {
        let name = cause.failure.as_deref().map_or("not working from the start".into(), printable);
        let mean = duration(Millis(cause.mean_ms));
        writeln!(
            out,
            "  {:>5.1} %  {name}: {} of {mean} on average",
            cause.share * 100.0,
            plural(usize::try_from(cause.outages).unwrap_or(usize::MAX), "outage")
        )?;
    }
    Ok(())
}

fn packages(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    if sample.packages.is_empty() {
        return Ok(());
    }
    let confidence = sample.availability.confidence * 100.0;
    writeln!(out, "\npackage runs per year; nothing restarts an aborted package:")?;
    for package in &sample.packages {
        let (name, through) = (printable(&package.package), printable(&package.through));
        let (started, refused) = (short(package.started_per_year), short(package.refused_per_year));
        writeln!(out, "  {name} through {through}: {started} runs; {refused} more could not start")?;
        let lost = &package.lost_per_year;
        writeln!(
            out,
            "    aborted: {} runs ({confidence} % between {} and {}), after {} of work",
            short(lost.mean),
            short(lost.low),
            short(lost.high),
            duration(Millis(package.lost_ms_per_year.round() as u64))
        )?;
    }
    Ok(())
}

fn share(name: &str, found: &IntervalV1, out: &mut dyn Write) -> io::Result<()> {
    let percent = |share: f64| format!("{:.6} %", share * 100.0);
    writeln!(out, "{name:<22} {:<14} {} and {}", percent(found.mean), percent(found.low), percent(found.high))
}

fn figure(name: &str, found: &IntervalV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{name:<22} {:<14} {} and {}", short(found.mean), short(found.low), short(found.high))
}

/// Four digits that matter.
fn short(figure: f64) -> String {
    match figure {
        0.0 => "0".to_owned(),
        _ if (1e-3..1e6).contains(&figure) => format!("{figure:.4}"),
        _ => format!("{figure:.3e}"),
    }
}

fn in_years(years: f64) -> String {
    if years == 1.0 { "a year".to_owned() } else { format!("{years} years") }
}

fn lost_a_year(share: f64) -> String {
    let lost = share * Millis::hours(24 * 365).0 as f64;
    duration(Millis(lost.round() as u64))
}
