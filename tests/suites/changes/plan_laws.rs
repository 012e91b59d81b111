//! Plans between drawn estates.

use callboard_tests::answers::has_no_steps;
use callboard_tests::changes::TestFolder;
use callboard_tests::{drawn, estates};

/// A healthy cluster. Two of them share some nodes, roles and resources.
pub(crate) fn estate(genes: &[u8]) -> String {
    let mut genes = genes.iter().map(|gene| usize::from(*gene));
    let mut below = |count: usize| genes.next().unwrap() % count;
    let nodes = 3 + below(2);
    let mut text = "windows-server = '2019'\ncluster.name = 'C'\n".to_owned();
    if let Some(share) = ["a", "b"].get(below(3)) {
        text += &format!(
            "quorum.quorum-resource = 'W'\n[[resource]]\nname = 'W'\ntype = 'File Share Witness'\ngroup = 'Cluster Group'\nshare-path = '\\\\FS\\{share}'\nrestart-threshold = {}\n",
            1 + below(2)
        );
    }
    text.extend((1..=nodes).map(|node| format!("[[node]]\nname = 'N{node}'\n")));
    text += "[[group]]\nname = 'Cluster Group'\n";
    let owners: Vec<usize> = (0..=below(3)).map(|_| 1 + below(nodes)).collect();
    for (role, owner) in owners.iter().enumerate() {
        text += &format!(
            "[[group]]\nname = 'G{role}'\nowner-node = 'N{owner}'\n{}\n",
            ["", "priority = 3000", &format!("preferred-owners = ['N{owner}']")][below(3)]
        );
    }
    let mut online = vec![Vec::new(); owners.len()];
    for number in 0..6 {
        let (role, is_missing, is_offline) = (below(owners.len()), below(5) == 0, below(6) == 0);
        if is_missing {
            continue;
        }
        let kind =
            if below(8) == 0 { "'IP Address'\naddress" } else { "'Generic Application'\ncommand-line" };
        let providers: Vec<String> = online[role].iter().filter(|_| below(2) == 0).cloned().collect();
        text += &format!(
            "[[resource]]\nname = 'R{number}'\ngroup = 'G{role}'\ntype = {kind} = '192.0.{}.{number}'\ndepends-on = '{}'\n",
            below(5) / 4,
            providers.join([" and ", " or "][below(2)])
        );
        text += [
            "",
            "",
            "restart-action = 1\n",
            &format!("possible-owners = ['N{}', 'N{}']\n", owners[role], owners[role] % nodes + 1),
        ][below(4)];
        if is_offline {
            text += "state = 'Offline'\n";
        } else {
            online[role].push(format!("[R{number}]"));
        }
    }
    text
}

pub(crate) fn change(seed: u64) -> TestFolder {
    TestFolder::between(&estate(&drawn::bytes(2 * seed, 99)), &estate(&drawn::bytes(2 * seed + 1, 99)))
}

fn assert_ways(seeds: std::ops::Range<u64>) {
    let flaws = seeds.filter_map(|seed| {
        let (_, plan) = change(seed).plan("--override drawn");
        // Windows lets what is online become an alternative, but not cease to be one (`wsfc:W-DEP-10`).
        let is_one_way = |step: &serde_json::Value| {
            step["changes"][0]["to"].to_string().contains(" or ")
                && step["no_way_back"].to_string().contains("OR alternative")
        };
        let no_way_back = plan["steps"]
            .as_array()
            .unwrap()
            .iter()
            .find(|step| !step["no_way_back"].is_null() && !is_one_way(step));
        (plan["gate"]["open"] == false)
            .then(|| format!("{seed}: {}", plan["gate"]))
            .or(no_way_back.map(|step| format!("{seed}: {} {}", step["title"], step["no_way_back"])))
    });
    assert_eq!(flaws.collect::<Vec<_>>().join("\n"), "");
}

#[test]
#[cfg_attr(not(feature = "thorough"), ignore = "in .ci/run")]
fn there_is_a_way_between_healthy_clusters_and_back() {
    assert_ways(0..25);
}

#[test]
#[ignore = "long: in .ci/full"]
fn there_is_a_way_between_many_healthy_clusters_and_back() {
    assert_ways(25..300);
}

#[test]
#[cfg_attr(not(feature = "thorough"), ignore = "in .ci/run")]
fn untidy_estates_get_a_plan_or_a_reason() {
    for seed in 0..25 {
        let [current, desired] =
            [seed, seed + 1].map(|seed| estates::made(&drawn::bytes(seed, 400)).estate());
        let change = TestFolder::between(&current, &desired);
        let (same, other) =
            (change.run("plan @current.toml @current.toml"), change.run("plan @current.toml @desired.toml"));
        assert!(
            has_no_steps(&same.out) || same.err.contains("fix the errors"),
            "{seed}: {}{}",
            same.out,
            same.err
        );
        assert!(other.code < 2 || other.err.contains("fix the errors"), "{seed}: {}", other.err);
    }
}
