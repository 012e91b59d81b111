//! The answer of `sample` and `merge`: downtime per year, and its causes.

use callboard_sim::model::time::Millis;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_duration, join_list, quoted_name};

use super::{Answer, FinishedAnswer, Headline, Statement, Table};
use crate::json::parts::{LabelV1, ToneV1};
use crate::json::sample::{CauseV1, IntervalV1, RareOutageEstimateV1, SampleV1, SingleRunV1};
use crate::json::shard::SampleParametersV1;
use crate::sampling::subject::ParsedAvailabilitySubject;

const YEAR_MS: f64 = 365.0 * 86_400_000.0;
const MAX_TABLE_ROWS: usize = 8;

pub(crate) fn sample_answer(sample: &SampleV1, parameters: &SampleParametersV1) -> FinishedAnswer {
    let years = sample.runs as f64 * sample.length_ms as f64 / YEAR_MS;
    let mut answer =
        yearly_downtime_answer(&sample.of, &sample.unavailability, sample.complete, &sample.path);
    let outages = match &sample.outage_ms {
        Some(outage) => format!(
            "about {} outages a year, with a median of {}; the longest in {} simulated years lasted {}",
            format_number(sample.outages_per_year),
            display_duration(Millis(outage.p50)),
            format_number(years),
            display_duration(Millis(outage.max))
        ),
        None => format!(
            "no outage in {} simulated years; to find rarer ones, raise --runs or use --rare",
            format_number(years)
        ),
    };
    answer.state(LabelV1::Outage, [outages]);
    if sample.looks_well > 0.0 {
        answer.state(
            LabelV1::Note,
            [format!(
                "for {} a year, SSIS is online with the wrong configuration, which counts as downtime",
                downtime_per_year(sample.looks_well)
            )],
        );
    }
    let packages = sample.packages.iter().map(|package| {
        format!(
            "{} of {}",
            format_number(package.lost_per_year.mean + package.refused_per_year),
            quoted_name(&package.package)
        )
    });
    if packages.len() > 0 {
        answer.state(
            LabelV1::Note,
            [format!(
                "package runs that are aborted or can't start, per year: {}",
                join_list(packages, "and")
            )],
        );
    }
    let row = |cause: &CauseV1| {
        vec![
            outage_cause_label(cause.failure.as_deref()),
            format!("{:.0} %", cause.share * 100.0),
            format_number(cause.outages as f64 / years),
            display_duration(Millis(cause.mean_ms)),
        ]
    };
    answer.table = Table::of(
        &["WHAT FAILS", "SHARE OF DOWNTIME", "OUTAGES A YEAR", "AVERAGE LENGTH"],
        sample.causes.iter().map(row).collect(),
        MAX_TABLE_ROWS,
    );
    if let Some(cause) = sample.causes.first().and_then(|cause| cause.failure.as_deref()) {
        answer.state(
            LabelV1::ToDo,
            [format!(
                "start with the largest cause, {}: `callboard what-if` shows where the time goes",
                quoted_name(cause)
            )],
        );
    }
    add_caveats(&mut answer, parameters);
    answer.finish()
}

pub(crate) fn rare_outage_answer(
    rare: &RareOutageEstimateV1,
    parameters: &SampleParametersV1,
) -> FinishedAnswer {
    let mut answer = yearly_downtime_answer(&rare.of, &rare.unavailability, rare.complete, &rare.path);
    answer.state(
        LabelV1::Note,
        [match rare.hits {
            0 => format!("no outage in {} cycles, so there is no upper bound; raise --runs", rare.cycles),
            _ => format!(
                "the {} % confidence interval is {} to {}",
                rare.unavailability.confidence * 100.0,
                downtime_per_year(rare.unavailability.low),
                downtime_per_year(rare.unavailability.high)
            ),
        }],
    );
    if rare.given_up > 0 {
        let alarm = format!("do not use these figures: {} cycles did not finish", rare.given_up);
        answer.append(Answer::new(Headline::new(ToneV1::Bad, "UNRELIABLE").saying(alarm)));
        answer.add(Statement::to_do(
            "run it again without --rare, which does not work with these failure rates",
        ));
    }
    add_caveats(&mut answer, parameters);
    answer.finish()
}

pub(crate) fn single_run_answer(run: &SingleRunV1, parts: u16) -> FinishedAnswer {
    let mark = if run.complete { "" } else { "INCOMPLETE: " };
    let mut answer = Answer::new(Headline::new(ToneV1::Neutral, "RESULT").saying(format!(
        "{mark}simulated run {} has {} of downtime in {}, over {}",
        run.run,
        display_duration(Millis(run.down_ms / u64::from(parts))),
        count_with_noun(run.outages.len(), "outage"),
        display_duration(Millis(run.length_ms))
    )));
    let mut outages: Vec<_> = run.outages.iter().collect();
    outages.sort_by_key(|outage| std::cmp::Reverse(outage.length_ms));
    answer.table = Table::of(
        &["CAUSE", "OUTAGE"],
        outages
            .iter()
            .map(|outage| {
                vec![
                    outage_cause_label(outage.failure.as_deref()),
                    display_duration(Millis(outage.length_ms)),
                ]
            })
            .collect(),
        MAX_TABLE_ROWS,
    );
    answer.basis = failure_rate_disclaimer(&run.path);
    answer.finish()
}

fn yearly_downtime_answer(subject: &str, unavailability: &IntervalV1, complete: bool, path: &str) -> Answer {
    let what = match ParsedAvailabilitySubject::parse(subject) {
        ParsedAvailabilitySubject::Quorum => "for the cluster".to_owned(),
        ParsedAvailabilitySubject::Nodes => "for a node".to_owned(),
        ParsedAvailabilitySubject::AnyOnline(names) => {
            format!("for {} at once", join_list(names.into_iter().map(quoted_name), "and"))
        }
        ParsedAvailabilitySubject::AllOnline(names) if names.len() > 3 => {
            "in which at least one role is offline".to_owned()
        }
        ParsedAvailabilitySubject::AllOnline(names) => {
            format!("for {}", join_list(names.into_iter().map(quoted_name), "or"))
        }
    };
    // Show two more digits after the leading nines.
    let digits =
        if unavailability.mean > 0.0 { (-unavailability.mean.log10()).clamp(1.0, 12.0) as usize } else { 0 };
    let estimate = format!(
        "an estimated {} of downtime a year {what}: {:.digits$} % available",
        downtime_per_year(unavailability.mean),
        (1.0 - unavailability.mean) * 100.0
    );
    let verdict = if complete {
        Headline::new(ToneV1::Neutral, "SAMPLED")
    } else {
        Headline::new(ToneV1::Caution, "INCOMPLETE")
    };
    let mut answer = Answer::new(verdict.saying(estimate));
    if !complete {
        answer.add(Statement::new(LabelV1::Caution, "the figures cover only the runs that finished"));
    }
    answer.basis = failure_rate_disclaimer(path);
    answer
}

/// Adds the problems of the estate. Shards store them as sentences, so they are shown as written.
fn add_caveats(answer: &mut Answer, parameters: &SampleParametersV1) {
    answer.extend_headline(&parameters.present_outages);
    answer.add_all(parameters.caveats.iter().map(|caveat| Statement::verbatim(LabelV1::Note, caveat)));
}

fn failure_rate_disclaimer(path: &str) -> String {
    format!(
        "Simulated from the failure rates in {path}, not measured. Planned work, and faults without a \
         rate, are not included."
    )
}

fn outage_cause_label(failure: Option<&str>) -> String {
    failure.map_or("not working from the start".to_owned(), quoted_name)
}

fn downtime_per_year(share: f64) -> String {
    display_duration(Millis((share * YEAR_MS).round() as u64))
}

/// Formats a number with at least two significant digits.
fn format_number(number: f64) -> String {
    let digits = if number > 0.0 { (1.0 - number.log10().floor()).max(0.0) as usize } else { 0 };
    format!("{number:.digits$}")
}
