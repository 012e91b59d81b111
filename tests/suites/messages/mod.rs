//! `explain` of rules, messages and logs.

mod clock_laws;
mod clues;
mod explain;
mod explain_answers;
mod given_logs;
mod history;
mod log_errors;
mod logs;
mod message_laws;
mod outage_laws;
mod outages;
mod reasons;
mod replay_laws;
mod symptom_causes;
mod symptoms;
mod takeovers;
mod xel;

/// Splits a printed command into its arguments. Double quotes keep blanks together.
fn arguments(command: &str) -> Vec<&str> {
    let parts = command.split('"').enumerate();
    parts
        .flat_map(|(at, part)| if at % 2 == 0 { part.split_whitespace().collect() } else { vec![part] })
        .collect()
}
