use super::*;
use crate::json::parts::StepV1;

fn answer_of(statements: impl IntoIterator<Item = Statement>) -> AnswerV1 {
    let mut answer = Answer::new(Headline::of_verdict(Verdict::No).saying(r#""Data" stays offline"#));
    answer.add_all(statements);
    answer.finish()
}

fn lines(answer: &AnswerV1) -> Vec<String> {
    let all = answer.parts.lines().chain([&answer.parts.next]);
    all.map(|line| format!("{}|{}", line.label.title(), line.text)).collect()
}

#[test]
fn lines_and_sentences_have_the_same_statements_in_the_same_order() {
    let answer = answer_of([
        Statement::new(LabelV1::Note, "a note").with_detail("its detail"),
        Statement::new(LabelV1::Note, "a footnote").weighing(Prominence::Verbose),
        Statement::new(LabelV1::Cause, r#""Import" needs "Disk S""#),
        Statement::verbatim(LabelV1::Note, r#"prod.toml says "No""#).weighing(Prominence::Alarm),
    ]);
    assert_eq!(answer.parts.clause, "Data stays offline");
    assert_eq!(
        lines(&answer),
        [
            r#"Note|prod.toml says "No""#,
            r#"Cause|Import needs "Disk S""#,
            "Note|a note",
            "Next|read the details with -v"
        ]
    );
    assert_eq!(
        answer.sentences,
        [
            r#"No: "Data" stays offline."#,
            r#"prod.toml says "No""#,
            r#"Cause: "Import" needs "Disk S"."#,
            "A note. Its detail.",
            "A footnote."
        ]
    );
}

#[test]
fn a_command_ends_its_sentence_and_stays_out_of_its_line() {
    let command = || [CommandV1::on_server("Resume-ClusterNode")];
    let answer = answer_of([
        Statement::to_do("resume N1").with_commands(command()),
        Statement::to_do("resume N2").with_commands(command()).with_detail("it is paused"),
        Statement::new(LabelV1::Steps, "")
            .with_steps([StepV1::new("wait", []), StepV1::new("resume", command())]),
    ]);
    assert_eq!(
        answer.to_do,
        [
            "Resume N1: Resume-ClusterNode",
            "Resume N2. It is paused. Run: Resume-ClusterNode",
            "(1) Wait. (2) Resume: `Resume-ClusterNode`."
        ]
    );
    assert_eq!(lines(&answer), ["To do|resume N2", "Steps|", "Next|resume N1"]);
}

#[test]
fn the_next_step_points_to_a_fix_and_does_not_repeat_it() {
    let answer = answer_of([
        Statement::next(Priority::Look, "look around"),
        Statement::new(LabelV1::Fix, "add a witness").claiming_next(Priority::Advice),
    ]);
    assert_eq!(
        lines(&answer),
        ["Fix|add a witness", "Next|start with the first fix above, then check again"]
    );
    assert_eq!(answer.to_do, ["Add a witness."]);
}

#[test]
fn a_repeat_is_found_by_its_subject() {
    let cause = |clause, subject| Statement::new(LabelV1::Cause, clause).about(subject);
    let answer = answer_of([
        cause("no quorum", Subject::Quorum),
        cause("too few votes", Subject::Quorum),
        cause("no owner", Subject::Outage("Files".to_owned())),
    ]);
    assert_eq!(lines(&answer)[..2], ["Cause|no quorum", "Cause|no owner"]);
}

#[test]
fn an_unknown_fact_is_recognized_in_other_words() {
    let fact = |topic, role: &str, text| Unknown::new(text, Source::Query).about(topic, [role.to_owned()]);
    let known = fact(Topic::FailoverTargets, "Sales", "as `sweep` says it");
    assert!(fact(Topic::FailoverTargets, "Sales", "as `what-if` says it").repeats(&known));
    assert!(!fact(Topic::FailoverTargets, "Orders", "as `sweep` says it").repeats(&known));
    assert!(!fact(Topic::DataLoss, "Sales", "as `sweep` says it").repeats(&known));
}

#[test]
fn an_explanation_is_left_out_only_after_the_same_fact_about_another_name() {
    let warning = |fact: &str| {
        Statement::new(LabelV1::Warning, format!("{fact}, so no role can fail over to it (CLU039)"))
    };
    let answer = answer_of([
        warning("N1 is paused").introduced_by("broken now: "),
        warning("N2 is paused"),
        warning("N3 is in quarantine"),
    ]);

    assert_eq!(
        lines(&answer)[..3],
        [
            "Warning|broken now: N1 is paused, so no role can fail over to it (CLU039)",
            "Warning|N2 is paused (CLU039)",
            "Warning|N3 is in quarantine, so no role can fail over to it (CLU039)"
        ]
    );
    assert_eq!(answer.sentences.iter().filter(|one| one.contains("no role can fail over")).count(), 3);
}

#[test]
fn like_causes_in_one_line_are_joined() {
    let cause = |node| format!(r#"ServerName "a; b" points to {node}, which has no such instance"#);
    let text = format!("existing problem: {}", ["N1", "N2", "N3"].map(cause).join("; "));
    let answer = answer_of([Statement::new(LabelV1::Warning, text)]);

    assert_eq!(
        lines(&answer)[0],
        format!("Warning|existing problem: {}; likewise for N2 and N3", cause("N1"))
    );
}
