//! The law that `validate` reports what `plan` refuses as an end state, and the rules that it rests on.

use callboard_tests::{Overlay, callboard_on};
use callboard_validator::check;
use callboard_validator::finding::Severity;
use proptest::prelude::*;
use serde_json::Value;

/// The values of the second instance. The first of each list is sound.
const ADDRESSES: [&str; 6] =
    ["192.0.2.21", "192.0.2.22", "192.0.2.20", "192.0.2.63", "192.0.2.99", "192.0.2"];
const NAMES: [&str; 5] = ["STOCK", "STORE", "sales", "N1", "CLU"];
const VOLUMES: [&str; 3] = ["T:", "U:", "s:/"];
const DEPENDENCIES: [&str; 2] = ["'Stock Name', 'Stock Disk'", "'Stock Name'"];
const OWNERS: [&str; 3] = ["'N1', 'N2'", "'N2'", "'N1'"];

fn instance(role: &str, node: &str, [address, name, volume, dependencies, owners]: [&str; 5]) -> String {
    format!(
        "[[group]]\nname = '{role}'\nowner-node = '{node}'
[[resource]]\nname = '{role} Disk'\ntype = 'Physical Disk'\ngroup = '{role}'\nvolumes = ['{volume}']\npossible-owners = [{owners}]
[[resource]]\nname = '{role} IP'\ntype = 'IP Address'\ngroup = '{role}'\naddress = '{address}'
[[resource]]\nname = '{role} Name'\ntype = 'Network Name'\ngroup = '{role}'\ndns-name = '{name}'\ndepends-on = ['{role} IP']
[[resource]]\nname = '{role} SQL'\ntype = 'SQL Server'\ngroup = '{role}'\ninstance-name = '{role}'\ndepends-on = [{dependencies}]\n"
    )
}

fn estate([address, name, volume, dependencies, owners]: [usize; 5]) -> String {
    "windows-server = '2019'\ncluster.name = 'CLU'\nquorum.quorum-resource = 'W'\nnode = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'Public', address = '192.0.2.0', address-mask = '255.255.255.192' }]
[[group]]\nname = 'Cluster Group'\n[[resource]]\nname = 'W'\ntype = 'Cloud Witness'\ngroup = 'Cluster Group'\n"
        .to_owned()
        + &instance("Sales", "N1", ["192.0.2.20", "SALES", "S:", "'Sales Name', 'Sales Disk'", OWNERS[0]])
        + &instance("Stock", "N2", [ADDRESSES[address], NAMES[name], VOLUMES[volume], DEPENDENCIES[dependencies], OWNERS[owners]])
}

fn files(desired: &str) -> Overlay {
    Overlay(
        [("now.toml", estate([0; 5])), ("then.toml", desired.to_owned())]
            .map(|(name, text)| (name.to_owned(), text.into_bytes()))
            .into(),
    )
}

/// The errors and warnings, except that a role has one possible owner.
fn alarms(estate: &str) -> Vec<(&'static str, Severity)> {
    let findings = check::check(&files(estate), "then.toml").findings.into_iter();
    findings
        .filter(|one| one.severity > Severity::Info && one.code != "CLU003")
        .map(|one| (one.code, one.severity))
        .collect()
}

/// Mostly the sound value, so that many cases have one defect or none.
fn choice(count: usize) -> impl Strategy<Value = usize> {
    prop_oneof![2 => Just(0), 1 => 1..count]
}

proptest! {
    #![proptest_config(callboard_tests::cases::cases(24))]

    #[test(thorough)]
    fn what_plan_refuses_as_an_end_state_validate_reports(choices in [choice(6), choice(5), choice(3), choice(2), choice(3)]) {
        let desired = estate(choices);
        let said = callboard_on(files(&desired), &["plan", "now.toml", "then.toml", "--format", "json"]);
        let objects = serde_json::from_str::<Value>(&said.out).map_or(true, |plan| plan["gate"]["objections"] != Value::Array(Vec::new()));
        prop_assert!(!objects || !alarms(&desired).is_empty(), "{said:?}");
    }
}

#[test]
fn a_defect_is_an_error_only_where_the_estate_cannot_work() {
    use Severity::{Error, Warning};
    for (choices, expected) in [
        ([1, 1, 1, 0, 1], None),
        ([2, 0, 0, 0, 0], Some(("CLU032", Error))),
        ([3, 0, 0, 0, 0], Some(("CLU031", Error))),
        ([4, 0, 0, 0, 0], Some(("CLU031", Error))),
        ([5, 0, 0, 0, 0], Some(("CLU031", Error))),
        ([0, 2, 0, 0, 0], Some(("CLU034", Error))),
        ([0, 3, 0, 0, 0], Some(("CLU034", Error))),
        ([0, 4, 0, 0, 0], Some(("CLU034", Error))),
        ([0, 0, 2, 0, 0], Some(("CLU033", Warning))),
        ([0, 0, 0, 1, 0], Some(("CLU035", Warning))),
        ([0, 0, 0, 0, 2], Some(("CLU040", Warning))),
    ] {
        assert_eq!(alarms(&estate(choices)), Vec::from_iter(expected), "{choices:?}");
    }
    assert_eq!(
        alarms(&estate([0, 0, 2, 0, 0]).replace("owner-node = 'N2'", "owner-node = 'N1'")),
        [("CLU033", Error)]
    );
}

#[test]
fn no_finding_comes_from_a_key_that_was_not_read() {
    for (choices, resource, key) in [
        ([4, 0, 0, 0, 0], "IP", "subnet-mask"),
        ([2, 0, 0, 0, 0], "IP", "address"),
        ([0, 2, 0, 0, 0], "Name", "dns-name"),
        ([0, 0, 2, 0, 0], "Disk", "possible-owners"),
        ([0, 0, 0, 1, 0], "SQL", "depends-on"),
    ] {
        let stated = estate(choices);
        let (before, table) = stated.split_at(stated.find(&format!("name = 'Stock {resource}'")).unwrap());
        let unread =
            format!("{before}unknown = ['{key}']\n{}", table.replacen(&format!("\n{key} ="), "\n#", 1));
        assert_eq!(alarms(&unread), [], "{key}");
    }
}

#[test(thorough)]
fn a_redacted_copy_has_the_same_findings_about_addresses() {
    for mask in ["255.255.255.192", "255.255.255.0", "255.255.0.0"] {
        for address in 0..ADDRESSES.len() {
            let original = estate([address, 0, 0, 0, 0])
                .replace("255.255.255.192", mask)
                .replace("192.0.2.99", "192.0.7.99");
            let copy = callboard_validator::redact::redact(&files(&original), "then.toml").unwrap().files;
            assert_eq!(
                alarms(str::from_utf8(&copy.0["estate.toml"]).unwrap()),
                alarms(&original),
                "{mask} {address}"
            );
        }
    }
}
