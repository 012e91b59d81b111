//! Line 1, the outages, the warnings and the next step of a plan.

use callboard_sim::model::time::Millis;

use crate::answer::{Answer, Headline, Priority};
use crate::json::answer::{TableV1, Verdict};
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::json::plan::{PlanInterruptionV1, PlanV1, SimulatedPlanStepV1, WarningWeight};
use crate::text::count_with_noun;
use crate::text::phrases::{quote_argument, quoted_name, rough_duration};

const MAX_SHOWN_OUTAGES: usize = 3;
const MAX_SHOWN_WARNINGS: usize = 6;
const DEFAULT_PLAN_FILE: &str = "plan.json";

/// Where a plan is, which decides how to go on with it.
#[derive(Clone, Copy)]
pub(crate) enum PlanPlace<'a> {
    File(&'a str),
    /// It was only printed. These arguments of `callboard` make it again.
    Screen(&'a str),
}

impl PlanPlace<'_> {
    /// Adds the advice to write the script of a plan whose gate is open.
    pub(super) fn advise(self, answer: &mut Answer) {
        let apply = |file| CommandV1::callboard(format!("apply {} --backend script", quote_argument(file)));
        match self {
            PlanPlace::File(file) => {
                answer.advise_command(Priority::Proceed, "Write the script and the check list", apply(file));
            }
            PlanPlace::Screen(arguments) => {
                let apply = apply(DEFAULT_PLAN_FILE);
                answer.advise_in_detail(format!(
                    "Keep the plan with -o {DEFAULT_PLAN_FILE}, then: {}",
                    apply.text
                ));
                let keep = CommandV1::callboard(format!("{arguments} -o {DEFAULT_PLAN_FILE}"));
                let next = LineV1::next("keep the plan, and write its script").with_commands([keep, apply]);
                answer.propose(Priority::Proceed, next);
            }
        }
    }
}

/// Sets line 1, and shows what a plan changes, interrupts and risks.
pub(super) fn show(answer: &mut Answer, plan: &PlanV1, verdict: Verdict) {
    answer.head(headline(plan, verdict));
    if plan.steps.len() > 1 && plan.gate.open {
        answer.show(LineV1::new(LabelV1::Change, &plan.title));
    }
    let mut outages: Vec<String> = plan.interruptions.iter().map(describe_outage).collect();
    if outages.len() > MAX_SHOWN_OUTAGES {
        let more = outages.split_off(MAX_SHOWN_OUTAGES - 1).len();
        outages.push(format!("{more} more are interrupted (--show steps)"));
    }
    answer.show_together(outages.into_iter().map(|text| LineV1::new(LabelV1::Outage, text)));
    answer.show_together(plan.unsimulated_steps_notice().map(|text| LineV1::new(LabelV1::Caution, text)));
    show_warnings(answer, plan);
    answer.tables = Some(vec![numbered(&answer.table)]);
    if plan.gate.open && !plan.steps.is_empty() {
        if fixed_time(plan).is_none() {
            answer.show(LineV1::new(LabelV1::Time, plan.describe_total_time()));
        }
        answer.show(LineV1::verbatim(LabelV1::Approve, &plan.hash));
    }
}

/// Gives the numbers of the steps a column of their own, so that a wrapped title does not run under them.
fn numbered(steps: &TableV1) -> TableV1 {
    let mut table = steps.clone();
    table.columns.insert(0, "#".to_owned());
    for (number, row) in (1..).zip(&mut table.rows) {
        row[0] = row[0].strip_prefix(&format!("{number} ")).unwrap_or(&row[0]).to_owned();
        row.insert(0, format!("{number}"));
    }
    table
}

fn headline(plan: &PlanV1, verdict: Verdict) -> Headline {
    if !plan.gate.open {
        return if verdict == Verdict::Unknown {
            Headline::new(ToneV1::Unknown, "NOT READY")
                .saying("the gate is closed until a missing fact is read")
        } else {
            Headline::new(ToneV1::Bad, "NOT READY").saying("the gate is closed: do not run this plan")
        };
    }
    let tone = Headline::of_verdict(verdict).tone;
    if plan.steps.is_empty() {
        return Headline::new(tone, if verdict == Verdict::Yes { "NOTHING TO DO" } else { "NO STEPS" });
    }
    let summary = summarize(plan);
    match verdict {
        Verdict::Yes | Verdict::YesIf if plan.gate.overridden.is_some() => {
            Headline::new(ToneV1::Caution, "OVERRIDDEN").saying(summary)
        }
        Verdict::Yes | Verdict::YesIf => Headline::new(tone, "READY").saying(summary),
        Verdict::Unknown => {
            Headline::of_verdict(verdict).saying(format!("whether the plan is safe: {summary}"))
        }
        Verdict::No => Headline::of_verdict(verdict).saying(format!("do not run this plan yet: {summary}")),
    }
}

fn summarize(plan: &PlanV1) -> String {
    let outage = if !plan.interruptions.is_empty() {
        "with an outage"
    } else if plan.steps.iter().all(|step| step.simulated) {
        "no outage"
    } else {
        "outage unknown"
    };
    let can_be_undone = plan.steps.iter().all(|step| step.undo_obstacle().is_none());
    let mut facts = vec![count_with_noun(plan.steps.len(), "step"), outage.to_owned()];
    facts.extend(fixed_time(plan).map(|time| format!("{} in all", rough_duration(time))));
    facts.push(if can_be_undone { "can be undone" } else { "can't be fully undone" }.to_owned());
    facts.join(", ")
}

/// Returns the time of a plan that waits for no person and no update.
fn fixed_time(plan: &PlanV1) -> Option<Millis> {
    let is_timed = |step: &SimulatedPlanStepV1| step.simulated && !step.open_ended && !step.is_manual();
    plan.steps.iter().all(is_timed).then(|| Millis::seconds(plan.steps.iter().map(|step| step.seconds).sum()))
}

fn describe_outage(outage: &PlanInterruptionV1) -> String {
    let name = quoted_name(&outage.of);
    if outage.for_good || outage.waits_for_person {
        return format!("{name} is {}", outage.describe_duration());
    }
    let time = rough_duration(Millis::seconds(outage.seconds));
    match outage.outages.len() {
        ..=1 => format!("{name} is offline for {time}"),
        count => format!("{name} is offline {count} times, for {time} in all"),
    }
}

fn show_warnings(answer: &mut Answer, plan: &PlanV1) {
    let warnings = plan.warnings_by_weight();
    for warning in warnings.iter().take(MAX_SHOWN_WARNINGS) {
        let label = match warning.weight {
            WarningWeight::LastingRisk | WarningWeight::GraveRisk => LabelV1::Risk,
            WarningWeight::Harm | WarningWeight::Doubt | WarningWeight::Caution | WarningWeight::Note => {
                LabelV1::Warning
            }
        };
        let mut line = LineV1::new(label, &warning.reason.text);
        line.text.extend(warning.rule.map(|rule| format!(" ({rule})")));
        answer.show(line);
    }
    if let more @ 1.. = warnings.len().saturating_sub(MAX_SHOWN_WARNINGS) {
        answer.show(LineV1::new(LabelV1::Warning, format!("{more} more (--show gate)")));
    }
}
