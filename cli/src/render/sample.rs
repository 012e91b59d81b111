//! Renders the detailed sections of `sample` and `merge`.

use std::io::{self, Write};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::record::Record;
use callboard_sim::sample::tally::RunTally;
use callboard_text::phrases::display_duration;
use callboard_text::{count_with_noun, printable};

use super::parts::Detail;
use crate::json::sample::{IntervalV1, RareOutageEstimateV1, SampleV1};
use crate::json::shard::SampleParametersV1;

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["statistics", "causes", "packages", "timeline", "limits"];

pub(crate) fn print_section(sample: &SampleV1, name: &str, out: &mut dyn Write) -> io::Result<()> {
    match name {
        "statistics" => print_statistics(sample, out),
        "causes" => print_downtime_causes(sample, out),
        "packages" => print_package_run_statistics(sample, out),
        "limits" => super::print_not_simulated(&sample.not_modelled, out),
        _ => Ok(()),
    }
}

fn print_statistics(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    let years = sample.length_ms as f64 / Millis::hours(24 * 365).0 as f64;
    writeln!(out, "{} ({}): {}", printable(&sample.estate), printable(&sample.path), printable(&sample.of))?;
    writeln!(
        out,
        "{} of {} each, seed {}",
        count_with_noun(usize::try_from(sample.runs).unwrap_or(usize::MAX), "run"),
        format_years(years),
        sample.seed
    )?;
    if !sample.complete {
        writeln!(out, "INCOMPLETE: stopped early; the figures cover only the finished runs")?;
    }
    let confidence = sample.availability.confidence * 100.0;
    writeln!(out, "\n{:<22} {:<14} {confidence} % between", "", "mean")?;
    print_percent_row("available", &sample.availability, out)?;
    print_number_row("unavailable", &sample.unavailability, out)?;
    print_percent_row("runs with an outage", &sample.runs_with_an_outage, out)?;
    writeln!(out, "{:<22} {}", "outages a year", format_number(sample.outages_per_year))?;
    writeln!(out, "{:<22} {}", "downtime per year", format_yearly_downtime(sample.unavailability.mean))?;
    if sample.looks_well > 0.0 {
        writeln!(
            out,
            "{:<22} {} of the time: online with the wrong configuration",
            "wrong configuration",
            format_number(sample.looks_well)
        )?;
    }
    print_outages(sample, out)
}

/// Prints the availability that `sample --rare` estimates for a cluster whose outages are rare.
pub(crate) fn print_rare_outage_statistics(
    rare: &RareOutageEstimateV1,
    out: &mut dyn Write,
) -> io::Result<()> {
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
    print_number_row("unavailable", &rare.unavailability, out)?;
    writeln!(out, "{:<22} {}", "downtime per year", format_yearly_downtime(rare.unavailability.mean))?;
    super::print_not_simulated(&rare.not_modelled, out)
}

pub(crate) fn print_run(
    study: &SampleParametersV1,
    number: u64,
    estate: &Estate,
    (tally, trace): (&RunTally, &[Record]),
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{} ({}): {}", printable(&study.estate), printable(&study.path), printable(&study.of))?;
    writeln!(out, "run {number} of seed {}, {}\n", study.seed, display_duration(Millis(study.length_ms)))?;
    super::trace::print_trace(estate, trace, detail, out)?;
    writeln!(
        out,
        "\ndowntime {} in {}",
        display_duration(Millis(tally.down / u64::from(study.parts))),
        count_with_noun(tally.outages.len(), "outage")
    )?;
    for ([package, through], work) in study.packages.iter().zip(&tally.work) {
        writeln!(
            out,
            "{} through {}: {} started, {} could not start, {} aborted after {} of work",
            printable(package),
            printable(through),
            count_with_noun(usize::try_from(work.started).unwrap_or(usize::MAX), "run"),
            work.refused,
            work.lost,
            display_duration(Millis(work.lost_time))
        )?;
    }
    Ok(())
}

fn print_outages(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    let Some(outage) = &sample.outage_ms else { return writeln!(out, "\nno outage was seen") };
    let shown = |length: u64| display_duration(Millis(length));
    writeln!(
        out,
        "\noutage length: median {}, 95 % under {}, 99 % under {}, longest {}",
        shown(outage.p50),
        shown(outage.p95),
        shown(outage.p99),
        shown(outage.max)
    )
}

fn print_downtime_causes(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    if sample.causes.is_empty() {
        return Ok(());
    }
    writeln!(out, "\ncauses of downtime:")?;
    for cause in &sample.causes {
        let name = cause.failure.as_deref().map_or("not working from the start".into(), printable);
        let mean = display_duration(Millis(cause.mean_ms));
        writeln!(
            out,
            "  {:>5.1} %  {name}: {} of {mean} on average",
            cause.share * 100.0,
            count_with_noun(usize::try_from(cause.outages).unwrap_or(usize::MAX), "outage")
        )?;
    }
    Ok(())
}

fn print_package_run_statistics(sample: &SampleV1, out: &mut dyn Write) -> io::Result<()> {
    if sample.packages.is_empty() {
        return Ok(());
    }
    let confidence = sample.availability.confidence * 100.0;
    writeln!(out, "\npackage runs per year; nothing restarts an aborted package:")?;
    for package in &sample.packages {
        let (name, through) = (printable(&package.package), printable(&package.through));
        let (started, refused) =
            (format_number(package.started_per_year), format_number(package.refused_per_year));
        writeln!(out, "  {name} through {through}: {started} runs; {refused} more could not start")?;
        let lost = &package.lost_per_year;
        writeln!(
            out,
            "    aborted: {} runs ({confidence} % between {} and {}), after {} of work",
            format_number(lost.mean),
            format_number(lost.low),
            format_number(lost.high),
            display_duration(Millis(package.lost_ms_per_year.round() as u64))
        )?;
    }
    Ok(())
}

fn print_percent_row(name: &str, interval: &IntervalV1, out: &mut dyn Write) -> io::Result<()> {
    let percent = |share: f64| format!("{:.6} %", share * 100.0);
    writeln!(
        out,
        "{name:<22} {:<14} {} and {}",
        percent(interval.mean),
        percent(interval.low),
        percent(interval.high)
    )
}

fn print_number_row(name: &str, interval: &IntervalV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "{name:<22} {:<14} {} and {}",
        format_number(interval.mean),
        format_number(interval.low),
        format_number(interval.high)
    )
}

/// Formats a number with four decimals, or in scientific notation if it is very small or large.
fn format_number(figure: f64) -> String {
    match figure {
        0.0 => "0".to_owned(),
        _ if (1e-3..1e6).contains(&figure) => format!("{figure:.4}"),
        _ => format!("{figure:.3e}"),
    }
}

fn format_years(years: f64) -> String {
    if years == 1.0 { "a year".to_owned() } else { format!("{years} years") }
}

fn format_yearly_downtime(share: f64) -> String {
    let lost = share * Millis::hours(24 * 365).0 as f64;
    display_duration(Millis(lost.round() as u64))
}
