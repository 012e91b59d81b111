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

#[test]
fn a_warning_refers_to_a_cause_that_is_printed_above_it() {
    let cause = "its configuration file points to a different server or folder";
    let answer = answer_of([
        Statement::new(LabelV1::Cause, cause),
        Statement::new(LabelV1::Warning, format!("broken now: SSIS has the wrong configuration: {cause}")),
    ]);

    assert_eq!(
        lines(&answer)[1],
        "Warning|broken now: SSIS has the wrong configuration, from the cause above"
    );
    assert_eq!(answer.sentences.iter().filter(|one| one.contains(cause)).count(), 2);
}

#[test]
fn only_a_warning_in_the_words_of_a_fixed_problem_loses_its_line() {
    let answer = answer_of([
        Statement::new(LabelV1::Cures, "N1 has no registry entry for the file (SSIS018)"),
        Statement::verbatim(LabelV1::Warning, "`N1` has no registry entry for the file. (SSIS018)"),
        Statement::verbatim(LabelV1::Warning, "`N2` has another registry entry for the file. (SSIS018)"),
    ]);

    assert_eq!(
        lines(&answer)[..2],
        [
            "Fixes|N1 has no registry entry for the file (SSIS018)",
            "Warning|`N2` has another registry entry for the file. (SSIS018)"
        ]
    );
}

#[test]
fn one_error_in_the_files_of_two_nodes_has_one_line_with_both_places() {
    let error = |file: &str| {
        Statement::verbatim(LabelV1::Error, "the package folder does not exist on the shared disk")
            .citing(Citation { code: "RULE", place: Some(format!("{file}:5")) })
    };
    let mut answer = Answer::new(Headline::of_verdict(Verdict::No).saying("there are errors"));
    answer.add_group(vec![error("N1.xml"), Statement::verbatim(LabelV1::Fix, "create it")]);
    answer.add(error("N2.xml"));

    assert_eq!(
        lines(&answer.finish())[..2],
        [
            "Error|RULE N1.xml:5: the package folder does not exist on the shared disk; likewise for N2.xml:5",
            "Try|create it"
        ]
    );
}

#[test]
fn a_message_that_ends_two_cautions_is_printed_once() {
    let caution = |server| {
        Statement::new(
            LabelV1::Caution,
            format!("{server} was not read: the server was not found or was not accessible"),
        )
    };
    let answer = answer_of([caution("the instance"), caution("its Agent")]);

    assert_eq!(lines(&answer)[1], "Caution|its Agent was not read, for the same reason");
}
