//! Many availability groups: the shortcuts change no answer, and like steps are shown as one.

use std::fmt::Write;

use callboard_sim::verdict::trial::are_nodes_identical;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::many_groups::{
    ODDITIES, PATCH, assert_shortcuts_change_no_plan, assert_shortcuts_change_nothing, estate_with_groups,
};
use callboard_tests::served::run_script;
use callboard_validator::check;
use callboard_validator::files::MemoryFiles;

fn assert_for_drawn_cluster(seed: usize) {
    let genes = Vec::from_iter(drawn::bytes(seed as u64, 4).into_iter().map(usize::from));
    let count = 8 + genes[0] % 3;
    let odd =
        [(1 + genes[1] % count, seed % ODDITIES.len()), (genes[2] % (2 * count), genes[3] % ODDITIES.len())];
    for (command, options) in [
        ("plan", PATCH),
        ("plan", "--change dr-test --to N3"),
        ("report", ""),
        ("sweep", ""),
        ("what-if", "patch"),
        ("what-if", "dll-hang G2"),
    ] {
        assert_shortcuts_change_nothing(&estate_with_groups(count, &odd), command, options);
    }
}

#[test(thorough)]
fn the_shortcuts_change_no_plan() {
    assert_shortcuts_change_nothing(&estate_with_groups(6, &[(3, 3)]), "plan", PATCH);
    assert_shortcuts_change_nothing(&estate_with_groups(4, &[(3, 3)]), "sweep", "");
    for faults in
        ["dll-hang G2", "network-cut between=N1,N2", "node-power-off N2 then witness-loss lasts=15s at=0s"]
    {
        assert_shortcuts_change_nothing(&estate_with_groups(4, &[(3, 3)]), "what-if", faults);
    }
    if cfg!(thorough) {
        assert_for_drawn_cluster(0);
    }
}

#[test(thorough)]
fn the_shortcuts_change_no_migration() {
    let current = estate_with_groups(7, &[(4, 3)]);
    let desired = current.replace("N1", "N4").replace("N2", "N5");
    assert_shortcuts_change_no_plan(&current, &desired);

    // An upgrade has a point of no return, so that only the new replicas are taken back.
    if cfg!(thorough) {
        let older = current.replace("sql-server = '2022'", "sql-server = '2019'");
        assert_shortcuts_change_no_plan(&older, &desired.replace("N3", "N6"));
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_shortcuts_change_nothing_with_any_odd_group() {
    (1..2 * ODDITIES.len()).for_each(assert_for_drawn_cluster);
}

#[test(thorough)]
fn the_shortcuts_hide_no_late_recovery_and_no_doubt_about_quorum() {
    // G1 has nowhere to go, or spends its failover threshold on a partner that cannot take over.
    for oddity in [1, 6] {
        for fault in ["service-kill G1", "service-hang G1", "node-power-off N1"] {
            assert_shortcuts_change_nothing(&estate_with_groups(2, &[(1, oddity)]), "what-if", fault);
        }
    }
    let without_majority =
        estate_with_groups(2, &[]).replace("{ name = 'N2' }", "{ name = 'N2', state = 'Down' }");
    assert_shortcuts_change_nothing(&without_majority, "what-if", "dll-hang G1");
}

#[test(thorough)]
fn a_series_of_disabled_logins_is_planned_as_each_would_be_alone() {
    let mut text = estate_with_groups(2, &[]);
    for number in 0..8 {
        let group = 1 + number % 2;
        writeln!(
            text,
            "[[server-object]]\nname = 'app{number}'\nkind = 'login'\navailability-group = 'G{group}'
             disabled-on = ['N2']"
        )
        .unwrap();
    }
    assert_shortcuts_change_nothing(&text, "plan", "--change fix");
    let change = TestFolder::between(&text, "");
    let checklist = change.run("plan @current.toml --change fix --format checklist").out;
    assert_eq!(
        checklist.matches("runs on N2, move it back to N1 before this step").count(),
        8,
        "{checklist}"
    );
    for number in 0..8 {
        let hazard = format!("afterwards login \"app{number}\" is disabled");
        assert_eq!(checklist.matches(&hazard).count(), 1, "{hazard}: {checklist}");
    }
}

#[test(thorough)]
fn a_series_of_moves_hides_no_clash_of_drive_letters() {
    for last_letter in ['P', 'E'] {
        let mut text =
            "windows-server = '2022'\nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]\n"
                .to_owned();
        for (number, letter) in ('E'..'P').chain([last_letter]).enumerate() {
            let owner = 1 + number % 2;
            writeln!(
                text,
                "[[group]]\nname = 'R{number}'\nowner-node = 'N{owner}'
                 [[resource]]\nname = 'D{number}'\ntype = 'Physical Disk'\ngroup = 'R{number}'\nvolumes = ['{letter}:']"
            )
            .unwrap();
        }
        assert_shortcuts_change_nothing(&text, "plan", "--change dr-test --to N3");
    }
}

#[test]
fn only_nodes_that_differ_in_nothing_are_identical() {
    for (keys, expected) in
        [("", true), (", node-weight = 0", false), (", state = 'Paused'", false), (", site = 'Far'", false)]
    {
        let text = format!(
            "windows-server = '2022'\nnode = [{{ name = 'N1' }}, {{ name = 'N2' }}, {{ name = 'N3'{keys} }}]"
        );
        let files = MemoryFiles([("a.toml".to_owned(), text.into_bytes())].into());
        assert_eq!(are_nodes_identical(&check::estate(&files, "a.toml").estate.unwrap()), expected, "{keys}");
    }
}

#[test(thorough)]
fn like_steps_are_shown_as_one_and_an_odd_group_stands_out() {
    let change = TestFolder::between(&estate_with_groups(7, &[(7, 3)]), "");
    let (said, plan) = change.plan(PATCH);
    assert_eq!(plan["steps"].as_array().unwrap().len(), 9 + 5 * 7);
    let page = change.run("report @plan.json -o -").out;
    let checklist = change.run("plan @plan.json --format checklist").out;
    for text in [&said.out, &page, &checklist] {
        for words in [
            "Set N1 and N2 to manual failover in 7 groups",
            "Fail over 6 groups to N2",
            "Fail G7 over to N2",
            "each group (except G7) is offline",
            "For part of steps 1 to 44, each of the 7 groups has no automatic failover",
        ] {
            assert!(text.contains(words), "{words}: {}", said.out);
        }
        assert!(!text.contains("Fail G2 over"));
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_block_of_the_checklist_changes_all_groups_or_none() {
    let change = TestFolder::between(&estate_with_groups(6, &[]), "").handed_over("--change dr-test --to N3");
    run_script(
        &change,
        r#". $env:TESTS/trips.ps1; Open-Trip blocks.state
        $blocks = [regex]::Matches((Get-Content -Raw checklist.md), '(?s)On (N\d), in master:\n```sql\n(.*?)```')
        function Invoke-Block($At, $On = $blocks[$At].Groups[1].Value) { Invoke-Sqlcmd -ServerInstance $On -Query $blocks[$At].Groups[2].Value; Start-Sleep 600 }
        function Get-Owner { (Get-ClusterGroup G*).OwnerNode.Name | Select-Object -Unique }
        Assert-Refused { Invoke-Block 0 N2 } 'Nothing was changed'
        Invoke-Block 0
        Assert-Refused { Invoke-Block 1 N2 } 'Nothing was changed'
        Invoke-Sqlcmd -ServerInstance N3 'ALTER DATABASE D6 SET HADR SUSPEND'
        Assert-Refused { Invoke-Block 1 } 'Nothing was changed: G6 is not ready'
        Assert-Same (Get-Owner) N1
        Invoke-Sqlcmd -ServerInstance N3 'ALTER DATABASE D6 SET HADR RESUME'; Start-Sleep 600
        $env:CALLBOARD_SQL_FAULTS = 'N3=no-alter-any-availability-group'
        Assert-Refused { Invoke-Block 1 } 'permission|ALTER ANY'
        $env:CALLBOARD_SQL_FAULTS = ''
        Invoke-Sqlcmd -ServerInstance N3 'ALTER AVAILABILITY GROUP G2 FAILOVER'; Start-Sleep 600
        Invoke-Block 1
        Assert-Same (Get-Owner) N3
        $People['^The cluster is in the middle of this DR test'] = { }
        Assert-End (Invoke-Trip -RunSql) 0 '(?s)^DONE.*ran steps \d+ to \d+\.'
        Assert-Same (Get-Owner) N1"#,
    );
}

#[test(thorough)]
fn a_server_that_lags_in_every_group_is_named_once() {
    let change =
        TestFolder::between(&estate_with_groups(3, &[]).replace("# N3", "\nestimated-data-loss = 3600"), "");
    for command in ["what-if @current.toml lose N1", "plan @current.toml --change fix"] {
        let answer: serde_json::Value = change.run(&format!("{command} --format json")).out.parse().unwrap();
        let shown = answer["answer"]["parts"].to_string();
        assert!(shown.contains("replica N3 of G1, G2 and G3 was") && !shown.contains("N3 of G2"), "{shown}");
    }
}

#[test]
fn a_fault_that_keeps_every_group_down_is_counted_and_listed_once() {
    let change = TestFolder::between(&estate_with_groups(3, &[]).replace("'AUTOMATIC' # N2", "'MANUAL'"), "");
    let answer: serde_json::Value =
        change.run("sweep @current.toml --only nodes --format json").out.parse().unwrap();
    let shown = answer["answer"]["parts"].to_string();
    assert!(
        answer["answer"]["sentences"].to_string().contains("stays down after 1 single fault;")
            && shown.contains("all 3 groups are down"),
        "{shown}"
    );
    assert!(!shown.contains("G2 is down"), "{shown}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_missing_grant_risks_no_data_however_many_groups_need_it() {
    // 70 groups have more downtimes than the budget has searches for a recovery.
    for count in [2, 70] {
        let change =
            TestFolder::between(&estate_with_groups(count, &[]).replace(ODDITIES[6].0, ODDITIES[6].1), "");
        let report: serde_json::Value = change.run("report @current.toml --format json").out.parse().unwrap();
        let data = &report["estates"][0]["data"];
        assert!(
            data["loss"].is_string() && !data.to_string().contains("If N1 loses power"),
            "{count}: {data}"
        );
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_group_that_the_grant_cannot_save_keeps_its_risk_among_many() {
    // G9 sorts last, so it is beyond the budget.
    let estate = estate_with_groups(70, &[(9, 4)])
        .replace("\ncatch-up-time = 300", "# N2\nsynchronization-state = 'NOT SYNCHRONIZING'")
        .replace(ODDITIES[6].0, ODDITIES[6].1);
    let shown = TestFolder::between(&estate, "").run("report @current.toml -o @report.html").out;
    assert!(shown.contains("if N1 loses power: a failover to N3 can lose data in G9\n"), "{shown}");
}

#[test(thorough)]
fn what_a_server_lacks_in_every_group_is_one_problem_and_one_step() {
    let change = TestFolder::between(&estate_with_groups(5, &[]).replace(ODDITIES[6].0, ODDITIES[6].1), "");
    let (plan, file) = change.plan("--change fix");
    let [report, loss] = ["report @current.toml -o @report.html", "what-if @current.toml lose N1"]
        .map(|command| change.run(command).out);
    assert_eq!(plan.out.matches("\nFixes").count(), 1, "{}", plan.out);
    assert!(plan.out.contains("the 5 groups") && !plan.out.contains("CLU043"), "{}", plan.out);
    for shown in [&report, &loss] {
        assert!(shown.contains("the 5 groups"), "{shown}");
        // A recovery that needs the fix has it among its steps, and then has the only command.
        let advice = shown.lines().filter(|line| !line.trim_start().starts_with("1 grant"));
        assert_eq!(advice.filter(|line| line.contains("its permissions on N2")).count(), 1, "{shown}");
        assert_eq!(shown.matches("GRANT ").count(), 1, "{shown}");
        assert!(!shown.contains("CLU043"), "{shown}");
    }
    assert_eq!(loss.matches("\nCause").count(), 1, "{loss}");
    assert!(
        loss.contains("loses no committed data in the 5 groups") && !loss.contains("more (-v)"),
        "{loss}"
    );
    assert_eq!(file["steps"].as_array().unwrap().len(), 1);
    assert!(plan.out.contains(r"1  Grant NT AUTHORITY\SYSTEM its permissions on N2"), "{}", plan.out);
    let checklist = change.run("plan @plan.json --format checklist").out;
    assert_eq!(checklist.matches("GRANT CONNECT SQL").count(), 1, "{checklist}");
    let page = change.run("report @plan.json -o -").out;
    assert_eq!(page.matches("GRANT CONNECT SQL").count(), 1);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_makes_and_takes_back_a_grant_that_several_groups_need() {
    let estate = estate_with_groups(3, &[]).replace(ODDITIES[6].0, ODDITIES[6].1);
    let change = TestFolder::between(&estate, "").handed_over("--change fix");
    run_script(&change, ". $env:TESTS/trips.ps1; Test-Trip grant -RunSql");
}

#[test(thorough)]
fn a_replica_that_gets_no_data_is_a_problem_and_not_a_warning_too() {
    let shown = TestFolder::between(&estate_with_groups(1, &[(1, 5)]), "")
        .run("report @current.toml -o @report.html")
        .out;
    assert_eq!(shown.to_lowercase().matches("n3 of g1 is not synchronizing").count(), 1, "{shown}");
}

#[test(thorough)]
fn a_question_about_one_database_gets_no_cause_from_another_group() {
    let change = TestFolder::between(&estate_with_groups(2, &[(2, 5)]), "");
    for (database, word) in [("D1", "\"NO CAUSE FOUND\""), ("D2", "\"FOUND\"")] {
        let said =
            change.run(&format!("explain the log of {database} keeps growing @current.toml --format json"));
        assert!(said.out.contains(word), "{said:?}");
    }
}
