//! What the Setup of SSIS leaves on a simulated node.

use callboard_sim::model::ids::NodeId;
use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};
use callboard_validator::change::ssis::configuration::of_setup;
use callboard_validator::change::{Key, LiveCluster, Setting, Value, Volume};
use callboard_validator::words::accounts::built_in_sid;
use serde_json::{Value as Json, json};

/// Local and remote execution and activation.
const LAUNCH_RIGHTS: u32 = 0x1f;
/// Local and remote execution.
const ACCESS_RIGHTS: u32 = 0x07;

fn releases_on(cluster: &LiveCluster, node: NodeId) -> impl Iterator<Item = SqlVersion> {
    let estate = cluster.estate();
    estate.services_on(node).filter_map(|id| ssis_versions_of_service(&estate.services[id].name).next())
}

/// Returns the registry entries with which Setup names the default configuration files that a node has.
pub(super) fn default_entries(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let estate = cluster.estate();
    let volume = Volume::Local(estate.cluster.nodes[node].name.clone());
    let mut entries = Vec::new();
    for release in releases_on(cluster, node) {
        let path = release.default_configuration_file();
        if matches!(cluster.read(&Setting::File(volume.clone(), path.clone())), Value::File(_)) {
            let key = release.ssis_names().configuration_key;
            entries.push(json!({ "Key": key, "Name": "", "Type": "String", "Text": path }));
        }
    }
    entries
}

/// Returns Setup's package folders, and its configuration files unless the estate speaks of them.
pub(super) fn contents_of_setup(cluster: &LiveCluster, node: NodeId) -> impl Iterator<Item = Json> {
    let files = cluster.description().assumed_setup_files(&cluster.estate().cluster.nodes[node].name);
    releases_on(cluster, node)
        .map(|release| json!({ "Path": release.default_packages_folder() }))
        .chain(files.into_iter().map(|path| json!({ "Path": path, "Text": of_setup() })))
}

pub(super) fn add_program_path(service: &mut Json) {
    if let Some(release) = service["Name"].as_str().and_then(|name| ssis_versions_of_service(name).next()) {
        service["PathName"] =
            json!(format!("\"{}\"", release.default_configuration_file().replace(".ini.xml", ".exe")));
    }
}

/// Returns the DCOM application of each release, with the permissions that the estate states.
pub(super) fn dcom_entries(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let (described, name) = (cluster.description(), &cluster.estate().cluster.nodes[node].name);
    let accounts = described.text_values(name, Key::DcomAccess);
    let mut entries = Vec::new();
    for release in releases_on(cluster, node) {
        let number = release.ssis_names().number;
        let key = format!(r"SOFTWARE\Classes\AppID\{{00000000-0000-0000-0000-{number:0>12}}}");
        let title = format!("Microsoft SQL Server Integration Services {}.0", &number[..number.len() - 1]);
        entries.push(json!({ "Key": key, "Name": "", "Type": "String", "Text": title }));
        if described.has_explicit_value(name, Key::DcomAccess) {
            for (value, rights) in [("LaunchPermission", LAUNCH_RIGHTS), ("AccessPermission", ACCESS_RIGHTS)]
            {
                let digits = String::from_iter(
                    security_descriptor(&accounts, rights).iter().map(|byte| format!("{byte:02x}")),
                );
                entries.push(json!({ "Key": key, "Name": value, "Type": "Binary", "Text": digits }));
            }
        }
    }
    entries
}

/// Builds a self-relative descriptor with only a DACL (MS-DTYP 2.4.6).
fn security_descriptor(accounts: &[String], rights: u32) -> Vec<u8> {
    const HEADER: [u8; 20] = [1, 0, 0x04, 0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 20, 0, 0, 0];
    let word = |number: usize| u16::try_from(number).unwrap_or(u16::MAX).to_le_bytes();
    let allow = |account: &String| {
        let sid = binary_sid(account);
        [&[0, 0], &word(8 + sid.len())[..], &rights.to_le_bytes(), &sid].concat()
    };
    let entries = Vec::from_iter(accounts.iter().flat_map(allow));
    [&HEADER[..], &[2, 0], &word(8 + entries.len()), &word(accounts.len()), &[0, 0], &entries].concat()
}

/// A domain account gets a relative id that follows from its name.
fn binary_sid(account: &str) -> Vec<u8> {
    let id = account.to_lowercase().bytes().fold(0, |id, byte| (id * 31 + u32::from(byte)) % 100_000);
    let made_up = format!("S-1-5-21-1-2-3-{}", 1_000 + id);
    let sid = built_in_sid(account).unwrap_or(if account.starts_with("S-1-") { account } else { &made_up });
    let mut numbers = sid.split('-').skip(2).flat_map(str::parse::<u32>);
    let authority = numbers.next().unwrap_or_default().to_be_bytes();
    let parts = Vec::from_iter(numbers.map(u32::to_le_bytes));
    [&[1, u8::try_from(parts.len()).unwrap_or(u8::MAX), 0, 0], &authority[..], &parts.concat()].concat()
}
