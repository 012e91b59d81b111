//! Harm that a rule predicts happens in the run, and the run gives the same cause.

use callboard_sim::choices::Nominal;
use callboard_sim::decisions::why;
use callboard_sim::history::record::RecordKind;
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::time::SimTime;
use callboard_sim::run::Run;
use callboard_sim::world::reason::Reason;
use callboard_sim::world::{GroupState, ResourceState};
use callboard_tests::callboard_on;
use callboard_tests::small_clusters::{SmallCluster, WITNESSES, files_with, what_if};

struct Simulated {
    estate: Estate,
    run: Run,
}

fn simulate(estate: &str, steps: &[&str]) -> Simulated {
    let (chain, outcome) = what_if(estate, steps, &mut Nominal);
    Simulated { estate: chain.scenario.estate, run: outcome.run }
}

impl Simulated {
    fn state(&self, name: &str) -> ResourceState {
        self.run.last.resources[self.estate.resources.find(|resource| resource.name == name).unwrap()].state
    }

    fn cluster_stopped_at(&self) -> Option<SimTime> {
        let stops = |what: &RecordKind| matches!(what, RecordKind::QuorumLost { cluster_stops: true, .. });
        self.run.trace.iter().find(|record| stops(&record.what)).map(|record| record.at)
    }

    fn logs(&self, id: u16) -> bool {
        self.run.trace.iter().flat_map(|record| &record.events).any(|event| event.id == id)
    }

    /// The reasons for the state of a resource, or else of a role.
    fn why(&self, name: &str) -> Vec<String> {
        let resource = self.estate.resources.find(|resource| resource.name == name).map(Subject::Resource);
        let subject = resource.or(self.estate.groups.find(|group| group.name == name).map(Subject::Group));
        why::reasons_for_state(&self.estate, &self.run.last, subject.unwrap())
            .into_iter()
            .map(|because| because.text)
            .collect()
    }
}

fn pair() -> String {
    SmallCluster::new("2022", true, WITNESSES[3], 2).estate()
}

/// Two nodes, of which `N1` owns the role and `N2` the core group with its witness share.
fn with_share_on(server: &str) -> String {
    pair()
        .replace("FS1", server)
        .replace("'Cluster Group', owner-node = 'N1'", "'Cluster Group', owner-node = 'N2'")
        .replace("type = 'IP Address'", "type = 'IP Address', address = '192.0.2.7'")
}

#[test(thorough)]
fn a_witness_share_goes_down_with_its_host_however_it_is_spelled() {
    for server in ["N1", "n1", "n1.Contoso.com", r"?\UNC\N1", "FILES", "files.contoso.com", "192.0.2.7"] {
        let estate = with_share_on(server);
        let validated = callboard_on(files_with(&estate), &["validate", "estate.toml"]);
        assert!(validated.out.contains("CLU017"), "{server}");
        for fault in ["node-power-off N1", "network-cut N1", "node-hang N1"] {
            let world = simulate(&estate, &[fault]).run.last;
            assert!(
                world.alive().iter().all(|node| world.nodes[node].cut_off),
                "N2 goes on: {server}, {fault}"
            );
        }
        assert_eq!(simulate(&estate, &["node-power-off N2"]).cluster_stopped_at(), None, "{server}");
    }
    for server in ["FS1", "N11", "192.0.2.70", "fs1.n1.com"] {
        assert_eq!(
            simulate(&with_share_on(server), &["node-power-off N1"]).cluster_stopped_at(),
            None,
            "{server}"
        );
    }
}

#[test]
fn a_share_on_a_node_needs_its_machine_and_not_its_cluster_service() {
    let estate = with_share_on("N1");
    assert_eq!(simulate(&estate, &["service-kill ClusSvc node=N1"]).cluster_stopped_at(), None);
    // The votes stay at three when N1 leaves (W-Q-12), and the shutdown then takes two of them.
    let rebooted = simulate(&estate, &["node-reboot N1"]);
    assert!(rebooted.cluster_stopped_at().is_some());
    assert_eq!(
        (rebooted.state("App"), rebooted.state("Witness")),
        (ResourceState::Online, ResourceState::Online)
    );
    // N2 owns the witness, but only N1 reaches the share.
    let split = simulate(&estate, &["network-cut between=N1,N2"]);
    assert_eq!(
        split.run.last.view.iter().map(|node| &split.estate.cluster.nodes[node].name).collect::<Vec<_>>(),
        ["N1"]
    );
}

#[test]
fn a_share_on_a_role_fails_while_the_role_moves_and_returns_at_the_next_retry() {
    let estate = with_share_on("Files");
    assert_eq!(simulate(&estate, &["move Role"]).state("Witness"), ResourceState::Failed);
    assert_eq!(
        simulate(&estate, &["move Role at=0s", "pause N1 at=16min"]).state("Witness"),
        ResourceState::Online
    );
}

#[test]
fn a_name_without_an_address_runs_until_it_is_next_started() {
    let estate = pair().replace(", depends-on = ['IP']", "");
    assert_eq!(simulate(&estate, &["pause N2"]).state("App"), ResourceState::Online);
    let lost = simulate(&estate, &["node-power-off N1"]);
    assert_eq!((lost.state("Files"), lost.state("App")), (ResourceState::Failed, ResourceState::Offline));
    assert!(lost.why("Files")[0].contains("depends on no IP Address"));
    let unread = pair().replace("depends-on = ['IP']", "unknown = ['depends-on']");
    assert_eq!(simulate(&unread, &["node-power-off N1"]).state("App"), ResourceState::Online);
}

#[test]
fn a_cluster_service_that_lost_quorum_waits_for_its_restart() {
    let estate = SmallCluster::new("2022", true, "", 3).estate();
    let cuts = ["network-cut between=N1,N2+N3 lasts=22s at=0s", "network-cut between=N2,N3 lasts=22s at=0s"];
    for (assumptions, delay) in [("", 15_000), ("[assumptions]\ncluster-service-restart = '1min'", 60_000)] {
        let split = simulate(&format!("{estate}{assumptions}"), &cuts);
        let formed =
            split.run.trace.iter().find(|record| matches!(record.what, RecordKind::ClusterFormed)).unwrap();
        // 20 heartbeats and two ticks of the regroup, then the delay and three ticks of the join.
        assert_eq!(
            (split.cluster_stopped_at(), formed.at),
            (Some(SimTime(20_600)), SimTime(20_600 + delay + 900))
        );
        assert!(split.run.assumptions.contains(&Assumption::ClusterServiceRestart));
    }
}

#[test]
fn a_manual_cluster_service_starts_only_on_demand_or_after_a_crash() {
    let manual = "{ name = 'N1', service = [{ name = 'clussvc', start-type = 'Manual' }]";
    let estate = pair().replace("{ name = 'N1'", manual);
    for (steps, members) in [
        (&["node-reboot N1"][..], 1),
        (&["node-power-off N1 lasts=1min"], 1),
        (&["node-reboot N1", "node-start N1"], 2),
        (&["service-kill ClusSvc node=N1"], 2),
        (&["node-reboot N2"], 2),
    ] {
        assert_eq!(simulate(&estate, steps).run.last.view.len(), members, "{steps:?}");
    }
}

/// One node in each of two sites, with `more` nodes. `private` lists the members of the private network.
fn two_sites(more: &[(&str, &str)], private: &str) -> String {
    let nodes = [&[("N1", "East"), ("N2", "West")], more].concat();
    let in_site =
        |site: &str| nodes.iter().filter(|(_, of)| *of == site).map(|(node, _)| *node).collect::<Vec<_>>();
    let sites = ["East", "West", "North"].into_iter().filter(|site| !in_site(site).is_empty());
    let public: String =
        sites.map(|site| format!("{{ name = '{site}', nodes = {:?} }}, ", in_site(site))).collect();
    let nodes: String = nodes
        .iter()
        .map(|(node, site)| format!("{{ name = '{node}', site = '{site}', subnet = '{site}' }}, "))
        .collect();
    format!(
        "windows-server = '2019'
quorum = {{ quorum-resource = 'Witness' }}
node = [{nodes}]
network = [{public}{{ name = 'Private', role = 1{private} }}]
group = [{{ name = 'Cluster Group', owner-node = 'N1' }}, {{ name = 'Shop', owner-node = 'N1' }}]
resource = [
    {{ name = 'Witness', type = 'Cloud Witness', group = 'Cluster Group' }},
    {{ name = 'IP East', type = 'IP Address', group = 'Shop', network = 'East' }},
    {{ name = 'IP West', type = 'IP Address', group = 'Shop', network = 'West' }},
    {{ name = 'Name', type = 'Network Name', group = 'Shop', depends-on = '[IP East] or [IP West]' }},
]"
    )
}

#[test]
fn the_only_public_interface_of_a_site_fails_with_its_last_peer() {
    for fault in ["network-cut N2 on=West", "network-cut N1 on=East"] {
        assert_eq!(simulate(&two_sites(&[], ""), &[fault]).state("Name"), ResourceState::Offline, "{fault}");
    }
    // The ways out that Microsoft's article gives (`observed:O-041`).
    for estate in [
        two_sites(&[("N3", "East"), ("N4", "West")], ""),
        two_sites(&[("N3", "North")], ""),
        two_sites(&[], ", nodes = ['N1']"),
    ] {
        assert_eq!(
            simulate(&estate, &["network-cut N2 on=West"]).state("Name"),
            ResourceState::Online,
            "{estate}"
        );
    }
}

#[test]
fn the_address_of_the_other_subnet_is_offline_by_design() {
    let healthy = simulate(&two_sites(&[], ""), &["pause N2"]);
    assert_eq!(
        healthy.why("IP West"),
        ["this is normal, because N1 is not in the network West and the role uses its other address"]
    );
}

#[test]
fn a_role_passes_on_what_is_wrong_with_its_resources() {
    assert_eq!(simulate(&pair(), &["pause N2"]).why("Role"), [""; 0]);
    assert_eq!(
        simulate(&pair(), &["service-hang App"]).why("Role"),
        ["App is Online; its process is running but not responding"]
    );
}

#[test]
fn a_failed_drain_records_what_keeps_the_role() {
    let apart = pair()
        .replace("group = [", "cluster = { cluster-enforced-anti-affinity = 1 }\ngroup = [{ name = 'Other', owner-node = 'N2', anti-affinity-class-names = ['a'] }, ")
        .replace("name = 'Role',", "name = 'Role', anti-affinity-class-names = ['a'],");
    let with = |keys: &str| pair().replace("name = 'App',", &format!("name = 'App', {keys},"));
    let trio = SmallCluster::new("2022", true, WITNESSES[3], 3)
        .estate()
        .replace("name = 'App',", "name = 'App', possible-owners = ['N1', 'N2'],");
    for (estate, steps, reason) in [
        (apart.clone(), &["drain N1"][..], Reason::AntiAffinityElsewhere),
        (apart.clone(), &["drain N1 to=N2"], Reason::AntiAffinity),
        (with("locked = 1"), &["drain N1"], Reason::HasLockedResource),
        (with("vetoes-moves = 1"), &["drain N1"], Reason::Vetoed { targeted: false }),
        (with("possible-owners = ['N1']"), &["drain N1"], Reason::NoEligibleNode),
        // Without a third node that is up, the drain would not even begin.
        (trio, &["pause N2", "drain N1"], Reason::OtherOwnersPaused),
    ] {
        let trace = simulate(&estate, steps).run.trace;
        let failed = trace.iter().rfind(|record| matches!(record.what, RecordKind::DrainMoveFailed { .. }));
        assert_eq!(failed.map(|record| record.reason), Some(reason));
    }
    assert!(simulate(&apart, &["node-power-off N1"]).why("App")[0].contains("anti-affinity"));
}

#[test]
fn available_storage_without_disks_is_offline_in_every_language() {
    for (name, state) in [
        ("Available Storage", GroupState::Offline),
        ("verfügbarer speicher", GroupState::Offline),
        ("Stockage disponible", GroupState::Offline),
        ("Empty", GroupState::Online),
    ] {
        let estate = pair().replace("group = [", &format!("group = [{{ name = '{name}' }}, "));
        let Simulated { estate, run } = simulate(&estate, &["node-power-off N1"]);
        assert_eq!(
            run.last.group_state(&estate, estate.groups.find(|group| group.name == name).unwrap()),
            state
        );
    }
}

#[test]
fn only_a_file_share_witness_logs_the_events_of_a_share() {
    for (witness, share, cloud) in
        [(WITNESSES[1], false, false), (WITNESSES[2], false, true), (WITNESSES[3], true, false)]
    {
        let lost = simulate(&SmallCluster::new("2022", true, witness, 2).estate(), &["witness-loss"]);
        assert_eq!([1562, 1563, 1658].map(|id| lost.logs(id)), [share, share, cloud], "{witness}");
    }
}

#[test]
fn a_crashed_service_logs_7031_only_if_it_has_a_recovery_action() {
    for (recovery, has_action) in [("", false), (", restart-service-after = '1min'", true)] {
        let service = format!("{{ name = 'N1', service = [{{ name = 'Mail'{recovery} }}]");
        let crashed = simulate(&pair().replace("{ name = 'N1'", &service), &["service-kill Mail node=N1"]);
        assert_eq!((crashed.logs(7031), crashed.logs(7034)), (has_action, !has_action));
    }
}

/// A second role on `N2` with one more resource, `Twin`, and a disk `S:` in the first role.
fn with_twin(keys: &str) -> String {
    let more = format!(
        "resource = [{{ name = 'Twin', group = 'Other', {keys} }},
        {{ name = 'Other IP', group = 'Other', type = 'IP Address' }},
        {{ name = 'Disk', group = 'Role', type = 'Physical Disk', volumes = ['S:'] }},"
    );
    with_share_on("FS1")
        .replace("group = [", "group = [{ name = 'Other', owner-node = 'N2' }, ")
        .replace("resource = [", &more)
        + "network = [{ name = 'LAN', address = '192.0.2.0', address-mask = '255.255.255.192' }]"
}

#[test]
fn a_wrong_address_or_name_fails_when_it_is_next_started() {
    let name = "type = 'Network Name', depends-on = ['Other IP'], dns-name";
    for (keys, event) in [
        ("type = 'IP Address', address = '192.0.2.8'", None),
        ("type = 'IP Address', address = '192.0.2.300'", Some(1047)),
        ("type = 'IP Address', address = '192.0.2.8', subnet-mask = '255.0.255.0'", Some(1046)),
        ("type = 'IP Address', address = '192.0.2.63'", Some(1360)),
        ("type = 'IP Address', address = '192.0.2.99'", Some(1360)),
        ("type = 'IP Address', address = '192.0.2.7'", Some(1049)),
        (&format!("{name} = 'Twin'"), None),
        (&format!("{name} = 'n1'"), Some(1050)),
        (&format!("{name} = 'FILES'"), Some(1052)),
    ] {
        let estate = with_twin(keys);
        assert_eq!(simulate(&estate, &["pause N1"]).state("Twin"), ResourceState::Online, "{keys}");
        let restarted = simulate(&estate, &["restart Twin"]);
        assert_eq!(restarted.state("Twin") == ResourceState::Failed, event.is_some(), "{keys}");
        assert!(event.is_none_or(|id| restarted.logs(id)), "{keys}");
        assert_eq!(restarted.state("App"), ResourceState::Online, "{keys}");
    }
}

#[test]
fn a_duplicate_fails_only_while_the_other_resource_holds_the_identifier() {
    let address = with_twin("type = 'IP Address', address = '192.0.2.7'");
    assert_eq!(simulate(&address, &["offline Role", "restart Twin"]).state("Twin"), ResourceState::Online);
    let letter = with_twin("type = 'Physical Disk', volumes = ['s:']");
    assert_eq!(simulate(&letter, &["restart Twin"]).state("Twin"), ResourceState::Online);
    let together = simulate(&letter, &["node-power-off N2"]);
    assert_eq!(
        (together.state("Twin"), together.state("Disk")),
        (ResourceState::Failed, ResourceState::Online)
    );
}
