//! `plan --change fix`, and the diagnosis that it shares with `report`.

use std::collections::BTreeSet;

use callboard_tests::answers::{shown, shown_under};
use callboard_tests::changes::TestFolder;
use callboard_tests::{callboard, drawn, workspace};
use serde_json::{Value as Json, json};

const ROUNDS: u64 = 24;

/// A mistake that is put into a healthy estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mistake {
    /// Only its present owner may own the address of "Files".
    PinnedAddress,
    /// Only its present owner may own the disk of "Mail".
    PinnedDisk,
    DisabledService,
    ManualPrimary,
    AsynchronousPartner,
    OneVoter,
    /// It needs software, so it is a decision.
    MissingService,
}

const MISTAKES: [Mistake; 7] = [
    Mistake::PinnedAddress,
    Mistake::PinnedDisk,
    Mistake::DisabledService,
    Mistake::ManualPrimary,
    Mistake::AsynchronousPartner,
    Mistake::OneVoter,
    Mistake::MissingService,
];

/// Two to four nodes with four roles, each on a random node, and the given mistakes.
fn estate(genes: &[u8], mistakes: &BTreeSet<Mistake>) -> Json {
    let count = 2 + usize::from(genes[0]) % 3;
    let node = |gene: usize, offset: usize| format!("N{}", (usize::from(genes[gene]) + offset) % count + 1);
    let has = |mistake| mistakes.contains(&mistake);
    let nodes = (1..=count).map(|number| {
        let name = format!("N{number}");
        let is_disabled = has(Mistake::DisabledService) && name != node(2, 0);
        let mut services = vec![json!({"name": "Mailer", "start-type": if is_disabled { "Disabled" } else { "Manual" }})];
        if !has(Mistake::MissingService) || name == node(3, 0) {
            services.push(json!({"name": "Web", "start-type": "Manual"}));
        }
        json!({"name": name, "service": services, "node-weight": u8::from(!has(Mistake::OneVoter) || number == 1)})
    });
    let groups = ["Files", "Mail", "Shop", "Sales", "Cluster Group"].into_iter().zip(1..);
    let owners = |mistake, gene| -> Vec<String> {
        (0..if has(mistake) { 1 } else { count }).map(|offset| node(gene, offset)).collect()
    };
    let replica = |offset, is_synchronous, is_automatic| {
        json!({
            "availability-group": "AG", "replica-server-name": node(4, offset),
            "availability-mode": if is_synchronous { "SYNCHRONOUS_COMMIT" } else { "ASYNCHRONOUS_COMMIT" },
            "failover-mode": if is_automatic { "AUTOMATIC" } else { "MANUAL" },
        })
    };
    let is_close = !has(Mistake::AsynchronousPartner);
    json!({
        "windows-server": "2022", "sql-server": "2022", "quorum": {"quorum-resource": "Witness"},
        "node": nodes.collect::<Vec<_>>(),
        "group": groups.map(|(name, gene)| json!({"name": name, "owner-node": node(gene, 0)})).collect::<Vec<_>>(),
        "resource": [
            {"name": "Witness", "type": "Cloud Witness", "group": "Cluster Group"},
            {"name": "Files IP", "type": "IP Address", "group": "Files", "possible-owners": owners(Mistake::PinnedAddress, 1)},
            {"name": "Files disk", "type": "Physical Disk", "group": "Files"},
            {"name": "Mail disk", "type": "Physical Disk", "group": "Mail", "possible-owners": owners(Mistake::PinnedDisk, 2)},
            {"name": "Mailer", "type": "Generic Service", "group": "Mail", "service-name": "Mailer", "depends-on": ["Mail disk"]},
            {"name": "Web", "type": "Generic Service", "group": "Shop", "service-name": "Web"},
            {"name": "AG", "type": "SQL Server Availability Group", "group": "Sales"},
        ],
        "replica": [replica(0, true, !has(Mistake::ManualPrimary)), replica(1, is_close, is_close)],
    })
}

fn to_toml(estate: &Json) -> String {
    toml::to_string(estate).expect("an estate has no null")
}

fn fix(estate: &str) -> Json {
    TestFolder::between(estate, "").plan("--change fix").1
}

fn embedded<'a>(plan: &'a Json, which: &str) -> &'a str {
    plan["origin"][which]["estate.toml"].as_str().expect("a plan holds both estates")
}

/// Asks `what-if` and `validate`, which know nothing of cures: the node losses that are not survived, each
/// with a role that stays offline, and whether there is an error.
fn troubles(estate: &str) -> BTreeSet<String> {
    let (files, mut all) = (TestFolder::between(estate, ""), BTreeSet::new());
    all.extend((files.run("validate @current.toml --fail-on error").code != 0).then(|| "error".to_owned()));
    for node in estate.parse::<toml::Table>().unwrap()["node"].as_array().unwrap() {
        let node = node["name"].as_str().unwrap();
        let said = files.run(&format!("what-if @current.toml lose {node} --format json"));
        if said.out.is_empty() && all.contains("error") {
            break;
        }
        let answer = serde_json::from_str::<Json>(&said.out).unwrap()["answer"].take();
        let offline =
            answer["roles"].as_array().into_iter().flatten().filter(|role| role["offline_ms"].is_null());
        all.extend(offline.map(|role| format!("{node}: {}", role["role"].as_str().unwrap())));
        all.extend((!answer["verdict"].as_str().unwrap().starts_with("yes")).then(|| node.to_owned()));
    }

    all
}

/// Lists the desired estate once for each changed key, with that key as it was.
fn with_one_change_undone(current: &Json, desired: &Json) -> Vec<Json> {
    let children: Vec<(Json, &Json, &Json)> = match (current, desired) {
        _ if current == desired => return Vec::new(),
        (Json::Object(old), Json::Object(_)) => {
            old.iter().map(|(key, old)| (json!(key), old, &desired[key])).collect()
        }
        (Json::Array(old), Json::Array(new)) if old[0].is_object() => {
            old.iter().zip(new).enumerate().map(|(at, (old, new))| (json!(at), old, new)).collect()
        }
        _ => return vec![current.clone()],
    };
    let undone = children.into_iter().flat_map(|(place, old, new)| {
        with_one_change_undone(old, new).into_iter().map(move |child| {
            let mut whole = desired.clone();
            match &place {
                Json::String(key) => whole[key] = child,
                at => whole[at.as_u64().unwrap() as usize] = child,
            }
            whole
        })
    });
    undone.collect()
}

#[test(thorough)]
fn mistakes_are_cured_or_named_and_each_change_is_needed() {
    let mut seen = BTreeSet::new();
    for seed in 0..ROUNDS {
        let genes = drawn::bytes(seed, 10);
        let chosen = genes[7..8 + usize::from(genes[6]) % 3].iter();
        let mistakes: BTreeSet<Mistake> =
            chosen.map(|gene| MISTAKES[usize::from(*gene) % MISTAKES.len()]).collect();
        let context = format!("seed {seed}, {mistakes:?}");
        seen.extend(mistakes.iter().copied());

        let healthy = fix(&to_toml(&estate(&genes, &BTreeSet::new())));
        assert_eq!(
            (&healthy["steps"], &healthy["answer"]["verdict"]),
            (&json!([]), &json!("yes")),
            "{context}"
        );

        let plan = fix(&to_toml(&estate(&genes, &mistakes)));
        assert_eq!(plan["gate"]["open"], true, "{context}: {}", plan["gate"]);
        let [current, desired] = ["current", "desired"].map(|which| embedded(&plan, which));
        let (before, after) = (troubles(current), troubles(desired));
        assert!(!before.is_empty() && after.is_subset(&before), "{context}: {before:?} became {after:?}");

        let named = plan["origin"]["problems"]["mistakes"].as_array().unwrap();
        let open: Vec<&Json> = named.iter().filter(|one| one["remedy"] != "change").collect();
        if mistakes.contains(&Mistake::MissingService) {
            assert!(
                after.iter().all(|one| !one.contains(':') || one.ends_with("Shop")),
                "{context}: {after:?}"
            );
            assert!(
                open.len() == 1 && open[0]["advice"].to_string().contains("install the service"),
                "{context}"
            );
        } else {
            assert!(after.is_empty() && open.is_empty(), "{context}: {after:?} {open:?}");
        }

        let [old, new] = [current, desired].map(|text| toml::from_str::<Json>(text).unwrap());
        let partial = with_one_change_undone(&old, &new);
        assert_eq!(partial.len(), plan["steps"].as_array().unwrap().len(), "{context}");
        for estate in partial {
            let estate = to_toml(&estate);
            assert!(!troubles(&estate).is_subset(&after), "{context}: this is enough:\n{estate}");
        }
        assert_eq!(fix(desired)["steps"], json!([]), "{context}");
    }
    assert_eq!(seen.len(), MISTAKES.len());
}

#[test(thorough)]
fn each_shipped_estate_has_nothing_to_fix_or_leads_with_its_mistake() {
    const NO_WITNESS: &str = "N1 or N2";
    let others = [
        ("ag", "UNKNOWN"),
        ("ag2", NO_WITNESS),
        ("contoso", "Import service"),
        ("dr3", "subnet \"main\""),
        ("ssis-before", "ServerName"),
        ("ssis-with-rates", "even without"),
        ("m2", NO_WITNESS),
        ("other-side", "Online"),
        ("second-node", "offline"),
    ];
    let healthy = "ag2w ag3 app3 bare clustered-replica ssis-same-role k2a ssis-own-role m2w m3 m3w m4 m4w m5 m5w n3 replica-pair \
                   ssis-not-clustered two-data-centers two-subnets";
    let all: Vec<_> = healthy.split(' ').map(|name| (name, "NOTHING TO FIX")).chain(others).collect();
    let files = workspace().join("scenarios/estates").read_dir().unwrap();
    assert_eq!(
        files.filter(|file| file.as_ref().unwrap().path().extension() == Some("toml".as_ref())).count(),
        all.len()
    );
    for (name, expected) in all {
        let said = callboard(&["report", &format!("scenarios/estates/{name}.toml"), "--format", "json"]);
        let answer = serde_json::from_str::<Json>(&said.out).unwrap()["answer"].take();
        let context = format!("{name}: {}", shown(&answer));
        if ["NOTHING TO FIX", "UNKNOWN"].contains(&expected) {
            assert_eq!(answer["parts"]["word"], expected, "{context}");
            assert!(expected == "UNKNOWN" || answer["to_do"] == json!([]), "{context}");
        } else {
            assert_eq!(answer["parts"]["word"], "FIX NEEDED", "{context}");
            assert_eq!(answer["problems"]["mistakes"].as_array().unwrap().len(), 1, "{context}");
            assert!(shown_under(&answer, &["problem"]).contains(expected), "{context}");
        }
    }
}

#[test]
fn the_plan_of_a_fix_can_be_handed_over_and_shown_to_a_board() {
    let change = TestFolder::between(&to_toml(&estate(&[0; 10], &[Mistake::PinnedAddress].into())), "");
    let change = change.handed_over("--change fix");
    let page = change.run("report @plan.json -o -");
    assert!(page.code == 0 && page.out.contains("Files IP"), "{}", page.err);
}
