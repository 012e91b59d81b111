use super::*;
use crate::json::parts::StepV1;

fn answer_of(statements: impl IntoIterator<Item = Statement>) -> FinishedAnswer {
    let mut answer = Answer::new(Headline::of_verdict(Verdict::No).saying(r#""Data" stays offline"#));
    answer.add_all(statements);
    answer.finish()
}

fn lines(answer: &FinishedAnswer) -> Vec<String> {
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
        ["Try|add a witness", "Next|start with the first fix above, then check again"]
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
fn neighboring_findings_share_their_fix() {
    let finding = |file: &str| {
        let error = Statement::verbatim(LabelV1::Error, "the folder does not exist").citing(Citation {
            code: "RULE",
            place: Some(format!("{file}:5")),
            has_line: true,
        });
        vec![error, Statement::verbatim(LabelV1::Try, "create it")]
    };
    let mut answer = Answer::new(Headline::of_verdict(Verdict::No).saying("there are errors"));
    answer.add_group(finding("N1.xml"));
    answer.add_group(finding("N2.xml"));

    assert_eq!(
        lines(&answer.finish())[..3],
        [
            "Error|RULE N1.xml:5: the folder does not exist",
            "Error|RULE N2.xml:5: the folder does not exist",
            "Try|create it"
        ]
    );
}
