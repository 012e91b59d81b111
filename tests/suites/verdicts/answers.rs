//! The answer comes first, fits a screen, and agrees with the full result.

use callboard_tests::answers::{headline, labelled, shown};
use callboard_tests::estates::made;
use callboard_tests::fresh::{assert_golden, read};
use callboard_tests::{Overlay, Said, callboard, callboard_on, drawn, twin};
use serde_json::Value;

/// Three nodes and six roles. "Reports" can run on N3 only.
fn shop() -> String {
    let role = |(name, owner, more): (&str, &str, &str)| {
        format!(
            "[[group]]\nname = \"{name}\"\nowner-node = \"{owner}\"\n\
             [[resource]]\nname = \"{name} disk\"\ntype = \"Physical Disk\"\ngroup = \"{name}\"\n{more}\n"
        )
    };
    let roles = [
        ("File Share", "N1", ""),
        ("Archive", "N2", ""),
        ("印刷", "N3", ""),
        ("Reports", "N3", "possible-owners = [\"N3\"]"),
    ];
    let two_nodes = read("scenarios/estates/ssis-with-rates.toml")
        .replace("\ntype = \"SQL Server\"\n", "\ntype = \"SQL Server\"\npossible-owners = [\"N1\", \"N2\"]\n")
        .replace(
            "\ntype = \"Generic Service\"\n",
            "\ntype = \"Generic Service\"\npossible-owners = [\"N1\", \"N2\"]\n",
        );
    format!("{two_nodes}\n[[node]]\nname = \"N3\"\n{}", roles.map(role).concat())
}

/// Runs a command line, in which the words in capitals are files.
fn ask(line: &str) -> Said {
    let k2d = read("scenarios/estates/ssis-own-role.toml");
    let unchecked = |text: String| {
        let mut table: toml::Table = text.parse().unwrap();
        table.remove("checkpoint").unwrap();
        table.to_string()
    };
    let files = [
("SHOP", shop()),
("FIXED", shop().replace("possible-owners = [\"N3\"]", "")),
("UNEXPORTED", unchecked(k2d.replace("registry = \"k2d/n1.reg\"", ""))),
("WRONG", unchecked(k2d.replace("k2d/n1.reg", "k2/n1.reg"))),
("DRILL", "title = \"N3 is lost\"\nestate = \"SHOP.toml\"\n[[script]]\nat = 0\ndo = \"node-power-off\"\ntarget = \"N3\"\n".to_owned()),
];
    let path = |name: &str| format!("scenarios/estates/{name}.toml");
    let word =
        |word: &str| if files.iter().any(|(name, _)| *name == word) { path(word) } else { word.to_owned() };
    let words: Vec<String> = line.split(' ').map(word).collect();
    callboard_on(
        Overlay(files.map(|(name, text)| (path(name), text.into_bytes())).into()),
        &words.iter().map(String::as_str).collect::<Vec<_>>(),
    )
}

#[test(thorough)]
fn every_answer_fits_a_screen_and_is_the_same_in_every_format() {
    let mut all = String::new();
    for line in [
        "run DRILL",
        "what-if SHOP lose N3",
        "what-if FIXED patch",
        "sweep SHOP",
        "hop SHOP",
        "compare shipped:k2 SHOP",
        "diff SHOP FIXED",
        "sample SHOP --runs 20",
        "explain placement SHOP Reports",
        "explain state SHOP Reports --then lose N3",
        "validate SHOP",
    ] {
        let [text, brief, json] =
            ["text", "brief", "json"].map(|format| ask(&format!("{line} --format {format}")).out);
        assert!(text.lines().count() <= 30 || line.starts_with("validate"), "{line}\n{text}");
        assert!(brief.lines().count() <= 30 && brief.chars().count() <= 2_000, "{line}\n{brief}");
        assert!(json.starts_with("{\n  \"answer\": "), "{line}: {}", ask(line).err);
        let json: Value = serde_json::from_str(&json).unwrap();
        let answer = &json["answer"];
        assert!(text.starts_with(&headline(answer)), "{line}\n{text}");
        assert!(
            // A next step that only points at a line above is left to JSON.
            shown(answer)
                .lines()
                .filter(|line| *line != answer["parts"]["next"]["text"] || !line.contains(" above"))
                .flat_map(|one| one.split("  "))
                .all(|part| text.contains(part)),
            "{line}\n{text}"
        );
        // The column of the labels is as wide as the longest one of each form.
        let [short, long] = [&brief, &text].map(|form| labelled(form, &["Next"]));
        assert!(short.split_whitespace().eq(long.split_whitespace()), "{line}\n{short}{long}");
        all += &format!("$ {line}\n{text}\n");
    }
    assert_golden("answers", &all);
}

#[test(thorough)]
fn the_verdict_says_whether_it_is_safe_and_fail_on_follows_it() {
    let mut all = String::new();
    for (question, verdict, fails_on) in [
        ("shipped:m5 patch N2", "yes", ""),
        ("FIXED move File Share to N2", "yes", ""),
        ("shipped:k2d patch N2", "yes-if", "at-risk"),
        ("shipped:k2d witness-loss", "yes-if", "at-risk"),
        ("SHOP reboot N1", "yes-if", "at-risk"),
        ("SHOP lose N3", "no", "offline at-risk"),
        ("SHOP patch N3", "no", "offline at-risk"),
        ("SHOP failover Reports to=N1", "no", "offline at-risk"),
        ("SHOP stop Archive", "no", "offline at-risk"),
        ("SHOP service-hang SSIS", "no", "offline at-risk"),
        ("SHOP disk-corrupt Disk S", "no", "offline at-risk"),
        ("shipped:k2d lose N1 N2", "no", "offline at-risk"),
        ("shipped:k2d client-list C1 store=msdb", "no", "offline at-risk"),
        ("WRONG move SSIS", "no", "wrong at-risk"),
        ("UNEXPORTED move SSIS", "unknown", "unknown"),
    ] {
        let said = ask(&format!("what-if {question} --format brief"));
        assert!(said.code == 0 && said.out.starts_with(&format!("{verdict}: ")), "{question}: {said:?}");
        let fails = |concern: &&str| ask(&format!("what-if {question} --fail-on {concern}")).code == 1;
        assert_eq!(
            ["offline", "wrong", "at-risk", "unknown"]
                .into_iter()
                .filter(fails)
                .collect::<Vec<_>>()
                .join(" "),
            fails_on,
            "{question}"
        );
        all += &format!("$ {question}\n{}\n", ask(&format!("what-if {question}")).out);
    }
    assert_golden("verdicts", &all);
}

#[test(thorough)]
fn it_is_never_yes_where_a_role_stays_offline() {
    let mut lost_roles = 0;
    for seed in 0..400 {
        let case = made(&drawn::bytes(seed, 256));
        let mut lines = twin::lines(&case.scenario());
        lines.truncate(3);
        let words = twin::one_after_the_other(&lines);
        let arguments: Vec<&str> = ["what-if", "e.toml", "--format=json"]
            .into_iter()
            .chain(words.iter().map(String::as_str))
            .collect();
        let said =
            callboard_on(Overlay([("e.toml".to_owned(), case.estate().into_bytes())].into()), &arguments);
        let Ok(json) = serde_json::from_str::<Value>(&said.out) else { continue };
        for (role, before) in json["before"]["groups"].as_object().unwrap() {
            if role != "Cluster Group"
                && case.estate().contains(&format!("group = \"{role}\""))
                && before["state"] == "Online"
                && json["after"]["groups"][role]["state"] == "Offline"
            {
                lost_roles += 1;
                assert_eq!(json["answer"]["verdict"], "no", "{seed}: {words:?}");
                assert!(shown(&json["answer"]).contains(role), "{seed}: {}", json["answer"]);
            }
        }
    }
    assert!(lost_roles > 20, "{lost_roles}");
}

#[test(thorough)]
fn everyday_words_do_what_the_verbs_do() {
    for (everyday, verbs) in [
        ("patch N2", "drain N2 --then node-reboot N2 --then resume N2"),
        (
            "patch N2 to=N1 failback=immediate at=5s",
            "drain N2 to=N1 --at 5s --then node-reboot N2 --then resume N2 failback=immediate",
        ),
        ("patch", "patch N3 N2 --then patch N1"),
        ("shutdown N1 then start N1", "node-stop N1 how=shutdown --then node-start N1"),
        ("stop Archive then start Archive", "offline Archive --then online Archive"),
        ("lose N1 N3", "node-power-off N1 N3"),
        ("failover N2", "drain N2"),
        (
            "pause N1 then set SQLG property=priority value=1000",
            "pause N1 --then set SQLG property=priority value=1000",
        ),
    ] {
        let [one, other] =
            [everyday, verbs].map(|words| ask(&format!("what-if FIXED {words} --format lines")));
        assert!(one.code == 0 && one == other, "{everyday}: {}", one.err);
    }
    assert_eq!(
        ask("what-if patch N2 shipped:k2").err,
        "error: the estate comes first: callboard what-if shipped:k2 patch N2\n"
    );
}

#[test(thorough)]
fn show_adds_one_section() {
    let [short, one, all] =
        ["", " --show risks", " -v"].map(|more| ask(&format!("what-if SHOP lose N1{more}")).out);
    assert_eq!(
        [&short, &one, &all].map(|text| (text.contains("\nrisk "), text.contains("\nbefore\n"))),
        [(false, false), (true, false), (true, true)]
    );
    assert!(ask("what-if SHOP lose N1 --show exchanges").err.contains("timeline"));
}

#[test]
fn a_role_in_two_subnets_is_available_with_one_address() {
    let address = |node| {
        format!(
            "[[resource]]\nname = \"IP {node}\"\ntype = \"IP Address\"\ngroup = \"A\"\npossible-owners = [\"N1\", \"N2\", \"N3\"]\n"
        )
    };
    let estate = format!(
        "{}depends-on = \"[IP 1] or [IP 2]\"\n{}{}state = \"Offline\"\n[rates]\nmttf = \"1years\"\nmttr = \"1h\"\n",
        read("scenarios/estates/n3.toml"),
        address(1),
        address(2)
    );
    let said = callboard_on(
        Overlay([("e.toml".to_owned(), estate.into_bytes())].into()),
        &["sample", "e.toml", "--runs", "9"],
    );
    assert!(said.out.contains(": 99.99"), "{said:?}");
}

#[test(thorough)]
fn completions_and_the_man_page_know_the_commands() {
    for shell in ["bash", "zsh", "fish", "powershell"] {
        let script = callboard(&["completions", shell]).out;
        assert!(script.contains("what-if") && script.contains("max-states"), "{shell}");
    }
    assert!(callboard(&["man"]).out.contains(".TH callboard 1"));
    assert!(callboard(&["man", "sweep"]).out.contains(r"max\-states"));
}
