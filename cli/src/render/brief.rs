//! `--format brief`, for programs and assistants: the verdict, its reason, and the next step.

use std::io;

use callboard_text::phrases::truncate_chars;
use callboard_text::printable;

use super::answer::list_sentences;
use super::layout::LayoutWriter;
use super::parts::print_lines;
use crate::answer::FinishedAnswer;
use crate::io::Io;
use crate::json::parts::{LabelV1, LineV1, PartsV1, ToneV1};

const MAX_LINES: usize = 30;
const MAX_CHARACTERS: usize = 2_000;
const MAX_REASONS: usize = 2;

/// Prints an answer in `--format brief`.
pub(crate) fn print_brief(answer: &FinishedAnswer, io: &mut Io<'_>) -> io::Result<()> {
    io.out.write_all(to_text(answer, io.prefers_sentences)?.as_bytes())
}

pub(crate) fn to_text(answer: &FinishedAnswer, prefers_sentences: bool) -> io::Result<String> {
    let verdict = answer.verdict.map_or_default(|verdict| format!("{}: ", verdict.name()));
    let text = verdict + &if prefers_sentences { in_sentences(answer) } else { in_lines(answer)? };

    let mut longest = MAX_CHARACTERS;
    loop {
        let lines = text.lines().take(MAX_LINES);
        let short: String = lines.map(|line| truncate_chars(line, longest) + "\n").collect();
        if fits(&short) {
            return Ok(short);
        }
        longest -= longest / 4;
    }
}

fn fits(text: &str) -> bool {
    text.lines().count() <= MAX_LINES && text.chars().count() <= MAX_CHARACTERS
}

fn in_lines(answer: &FinishedAnswer) -> io::Result<String> {
    // The verdict in front already says what the word of line 1 does.
    let headline = answer.headline().filter(|_| answer.verdict.is_none()).unwrap_or(&answer.parts.clause);

    let mut text = format!("{}\n", printable(headline)).into_bytes();
    let next = answer.parts.has_next_step().then_some(&answer.parts.next);
    print_lines(
        reasons(&answer.parts).into_iter().chain(next),
        &mut LayoutWriter::without_wrapping(&mut text),
    )?;
    Ok(String::from_utf8_lossy(&text).into_owned())
}

fn in_sentences(answer: &FinishedAnswer) -> String {
    Vec::from_iter(list_sentences(answer).iter().map(|sentence| printable(sentence))).join("\n")
}

/// Returns the lines that explain the verdict, those about data and downtime, and the advice that the next
/// step can point to.
fn reasons(parts: &PartsV1) -> Vec<&LineV1> {
    use LabelV1::*;
    let labels: &[LabelV1] = match parts.tone {
        ToneV1::Bad => &[Problem, Error, Cause, Warning],
        ToneV1::Unknown => &[Unknown, Caution, Problem, Warning],
        ToneV1::Caution => &[Caution, Risk, Warning, Problem, Cause],
        ToneV1::Neutral => &[Cause, Caution, Problem, Warning],
        ToneV1::Good => &[Caution, Warning],
    };
    let reasons = parts.lines().filter(|line| labels.contains(&line.label) && line.commands.is_empty());
    let losses = parts.lines().filter(|line| matches!(line.label, Data | Outage));
    let advice = parts
        .lines()
        .find(|line| matches!(line.label, Fix | Recover | Try) && parts.next.commands.is_empty());
    let effects = parts.lines().filter(|line| line.label == Effect).take(MAX_REASONS);
    reasons.take(MAX_REASONS).chain(losses).chain(effects).chain(advice).collect()
}
