//! Plans between drawn estates.

use callboard_tests::answers::has_no_steps;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn_changes::drawn_change;
use callboard_tests::{drawn, estates};

fn assert_ways(seeds: std::ops::Range<u64>) {
    let flaws = seeds.filter_map(|seed| {
        let (_, plan) = drawn_change(seed).plan("--override drawn");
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
fn there_is_a_way_between_two_healthy_clusters_and_back() {
    assert_ways(0..1);
}

#[test(thorough)]
fn there_is_a_way_between_healthy_clusters_and_back() {
    assert_ways(1..25);
}

#[test]
#[ignore = "long: in .ci/full"]
fn there_is_a_way_between_many_healthy_clusters_and_back() {
    assert_ways(25..300);
}

#[test(thorough)]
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
