//! A node needs a network to reach any witness but a disk.

use callboard_tests::callboard_on;
use callboard_tests::small_clusters::files_with;
use serde_json::Value;

/// Returns the nodes that are Up after a what-if. Each is alone in its network, and N1 owns the witness.
fn survivors(witness: &str, question: &str) -> Vec<&'static str> {
    let estate = format!(
        "windows-server = '2022'
        node = [{{ name = 'N1' }}, {{ name = 'N2' }}]
        network = [{{ name = 'One', nodes = ['N1'] }}, {{ name = 'Two', nodes = ['N2'] }}]
        group = [{{ name = 'Cluster Group', owner-node = 'N1' }}]
        resource = [{{ name = 'Witness', type = '{witness}', group = 'Cluster Group' }}]
        quorum.quorum-resource = 'Witness'"
    );
    let line = format!("what-if --format json estate.toml {question}");
    let said = callboard_on(files_with(&estate), &Vec::from_iter(line.split(' ')));
    let result: Value = serde_json::from_str(&said.out).expect(&said.err);
    ["N1", "N2"].into_iter().filter(|node| result["run"]["final"]["nodes"][node]["state"] == "Up").collect()
}

#[test(thorough)]
fn the_node_that_has_a_network_wins_a_share_or_cloud_witness() {
    for witness in ["Cloud Witness", "File Share Witness"] {
        assert_eq!(survivors(witness, "lose One"), ["N2"], "{witness}");
        assert_eq!(survivors(witness, "lose Two"), ["N1"], "{witness}");
        assert_eq!(survivors(witness, "lose One Two"), [""; 0], "{witness}");
    }
}

#[test]
fn a_disk_stays_with_its_owner() {
    assert_eq!(survivors("Physical Disk", "lose One"), ["N1"]);
}
