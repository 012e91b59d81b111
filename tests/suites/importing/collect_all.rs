//! What the query and `collect.ps1` read from a simulated cluster gives the verdicts of that cluster.

use std::fmt::Write;

use callboard_tests::answers::what_if_lost;
use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::collecting::{collector_script, query_output};
use callboard_tests::drawn;
use callboard_tests::served::run_script;
use callboard_validator::import::{EXPORT_SCRIPT_TEXT, REPLICA_QUERY};
use serde_json::Value;

/// A cluster with one or two groups, whose modes, states, votes, subnets and listeners a seed draws.
/// Returns its text and the number of its nodes. N1 runs, and has a replica of each group.
fn draw_estate(seed: u64) -> (String, usize) {
    let mut genes = drawn::bytes(seed, 200).into_iter();
    let mut below = |limit: usize| usize::from(genes.next().unwrap()) % limit;
    let count = 2 + below(4);
    let subnets: Vec<usize> = (0..count).map(|node| usize::from(node > 0 && below(3) == 0)).collect();
    let down = (count > 2 && below(5) == 0).then_some(count - 1);
    let mut text = format!(
        "windows-server = '2019'\nsql-server = '2019'\n[cluster]\nname = 'CLU'\ndynamic-quorum = {}\n",
        below(5).min(1)
    );
    if let Some(kind) = ["File Share Witness", "Cloud Witness"].get(below(3)) {
        let state = if below(6) == 0 { "Failed" } else { "Online" };
        write!(text, "[quorum]\nquorum-resource = 'W'\n[[resource]]\nname = 'W'\ntype = '{kind}'\ngroup = 'Cluster Group'\nstate = '{state}'\n").unwrap();
    }
    text += "[[group]]\nname = 'Cluster Group'\nowner-node = 'N1'\n";
    let without_vote = below(2);
    for (node, subnet) in subnets.iter().enumerate() {
        let (weight, state) =
            (usize::from(node < 2 || below(4) > 0), if down == Some(node) { "Down" } else { "Up" });
        write!(text, "[[node]]\nname = 'N{}'\nnode-weight = {weight}\nstate = '{state}'\n", node + 1)
            .unwrap();
        writeln!(
            text,
            "subnet = '10.0.{}.0/24'\ndynamic-weight = {}",
            subnet,
            usize::from(node != without_vote)
        )
        .unwrap();
    }
    let used: Vec<usize> = (0..2).filter(|subnet| subnets.contains(subnet)).collect();
    for subnet in &used {
        let nodes: Vec<String> = (0..count)
            .filter(|node| subnets[*node] == *subnet)
            .map(|node| format!("N{}", node + 1))
            .collect();
        write!(text, "[[network]]\nname = 'Net {subnet}'\naddress = '10.0.{subnet}.0'\naddress-mask = '255.255.255.0'\nnodes = {nodes:?}\n").unwrap();
    }
    for group in 1..=1 + below(2) {
        let name = format!("AG {group}");
        write!(text, "[[group]]\nname = '{name}'\nowner-node = 'N1'\n").unwrap();
        let addressed = &used[..below(4).min(used.len())];
        write!(
            text,
            "[[resource]]\nname = '{name}'\ntype = 'SQL Server Availability Group'\ngroup = '{name}'\n"
        )
        .unwrap();
        writeln!(
            text,
            "databases = ['A{group}', 'B {group}']\nrequired-synchronized-secondaries-to-commit = {}",
            below(6) / 5
        )
        .unwrap();
        if !addressed.is_empty() {
            let any: Vec<String> = addressed.iter().map(|subnet| format!("[IP {group} {subnet}]")).collect();
            write!(text, "depends-on = '[L{group}]'\n[[resource]]\nname = 'L{group}'\ntype = 'Network Name'\ngroup = '{name}'\n").unwrap();
            writeln!(text, "dns-name = 'L{group}'\ndepends-on = '{}'", any.join(" or ")).unwrap();
        }
        for subnet in addressed {
            write!(text, "[[resource]]\nname = 'IP {group} {subnet}'\ntype = 'IP Address'\ngroup = '{name}'\nnetwork = 'Net {subnet}'\n").unwrap();
            writeln!(
                text,
                "address = '10.0.{subnet}.{group}'\nstate = '{}'\npersistent-state = 1",
                ["Online", "Offline"][*subnet]
            )
            .unwrap();
        }
        for node in 0..count {
            let kind = if node == 0 {
                below(5) / 4
            } else {
                [0, 0, 0, 1, 2, 3][below(if node == 1 { 5 } else { 6 })]
            };
            let modes = [("SYNCHRONOUS", "AUTOMATIC"), ("SYNCHRONOUS", "MANUAL"), ("ASYNCHRONOUS", "MANUAL")];
            let Some((availability, failover)) = modes.get(kind) else { continue };
            write!(
                text,
                "[[replica]]\navailability-group = '{name}'\nreplica-server-name = 'N{}'\n",
                node + 1
            )
            .unwrap();
            writeln!(text, "availability-mode = '{availability}_COMMIT'\nfailover-mode = '{failover}'")
                .unwrap();
            if let Some(state) = ["SYNCHRONIZING", "NOT SYNCHRONIZING"].get(below(8)).filter(|_| node > 0) {
                writeln!(text, "synchronization-state = '{state}'").unwrap();
            }
        }
    }
    (text, count - usize::from(down.is_some()))
}

/// The verdict without the risk of a second failure, and the roles that stay offline.
fn outcome(answer: &Value) -> (&str, Vec<&Value>) {
    let roles = answer["roles"].as_array().into_iter().flatten();
    let offline = roles.filter(|role| role["needs_person"] == true).map(|role| &role["role"]);
    (answer["verdict"].as_str().unwrap().trim_end_matches("-if"), offline.collect())
}

fn assert_query_suffices(seeds: std::ops::Range<u64>) {
    let mut verdicts = std::collections::BTreeSet::new();
    for seed in seeds {
        let (text, running) = draw_estate(seed);
        let change = TestFolder::between(&text, "");
        let result = query_output(&change, "N1", "");
        if result.contains("RESOLVING") || !result.contains("NORMAL_QUORUM") {
            continue;
        }
        change.write("result.txt", &result);
        for node in (1..=running).map(|node| format!("N{node}")) {
            let [whole, read] = ["current.toml", "result.txt"].map(|file| what_if_lost(&change, file, &node));
            assert_eq!(outcome(&read), outcome(&whole), "seed {seed}, {node}:\n{text}\n{read:#}");
            assert!(
                read["parts"]["closing"].as_str().unwrap().contains("availability groups only"),
                "{read}"
            );
            verdicts.insert(outcome(&read).0.to_owned());
        }
    }
    assert_eq!(Vec::from_iter(verdicts), ["no", "yes"]);
}

#[test(thorough)]
fn the_query_alone_tells_whether_each_group_survives_the_loss_of_each_node() {
    assert_query_suffices(0..16);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_query_alone_suffices_for_many_clusters() {
    assert_query_suffices(16..400);
}

#[test]
fn the_collector_runs_the_query_that_is_printed() {
    let statements = &REPLICA_QUERY[REPLICA_QUERY.find("\n-- Where an older").unwrap() + 1..];
    assert!(EXPORT_SCRIPT_TEXT.contains(&format!("$Query = @'\n{statements}'@")));
}

#[test]
#[ignore = "long: in .ci/full"]
fn one_run_of_the_collector_gives_the_verdicts_of_the_cluster() {
    for (shipped, nodes) in
        [("ssis-own-role", "N1 N2"), ("two-data-centers", "N1 N2 N3"), ("clustered-replica", "N1 N2 N3")]
    {
        let change = TestFolder::between(&estate(shipped, &[]), "");
        change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
        run_script(&change, &collector_script(&change, "all", ""));
        assert!(change.read("all.said").contains("Everything could be read."), "{}", change.read("all.said"));
        for node in nodes.split(' ') {
            let [whole, read] = ["current.toml", "all"].map(|file| what_if_lost(&change, file, node));
            assert_eq!(
                (&read["verdict"], outcome(&read)),
                (&whole["verdict"], outcome(&whole)),
                "{shipped} {node}"
            );
        }
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_replica_with_the_name_of_a_clustered_instance_is_read_while_that_is_down() {
    let change = TestFolder::between(&estate("clustered-replica", &[]), "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let outage = "Stop-Computer N2 -Force; Start-Sleep 120; Stop-Computer N1 -Force; Start-Sleep 120; $env:COMPUTERNAME = 'N3'";
    run_script(&change, &collector_script(&change, "outage", outage));

    let said = change.read("outage.said");
    assert!(said.contains("The instance SQLV1") && !said.contains("No instance showed"), "{said}");
    let report = change.run("report @outage --format json").out;
    assert!(report.contains("ALTER AVAILABILITY GROUP [Sales AG] F"), "{report}");
    assert!(
        report.contains("the databases on N1 are intact") && !report.contains("is not installed"),
        "{report}"
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_collector_lists_what_it_cannot_reach_and_goes_on() {
    let change = TestFolder::between(&estate("replica-pair", &[]), "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let script = collector_script(&change, "refused", "$env:CALLBOARD_SQL_FAULTS = 'N1=no-login'")
        + &collector_script(
            &change,
            "off",
            "$env:CALLBOARD_SQL_FAULTS = ''; Stop-Computer N2 -Force; Start-Sleep 60",
        );
    run_script(&change, &script);
    assert!(
        change.read("refused.said").contains("sql_server: The instance N1"),
        "{}",
        change.read("refused.said")
    );
    // The secondary knows that it is ready.
    assert_eq!(outcome(&what_if_lost(&change, "refused", "N1")).0, "yes");
    assert!(change.read("off.said").contains("other_nodes: The node N2"), "{}", change.read("off.said"));
    assert_eq!(outcome(&what_if_lost(&change, "off", "N1")).0, "no");
}
