//! CLU017: the witness should be independent of the nodes and roles, and large enough.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::{Located, Place};
use crate::survey::files::FileLocation;
use crate::survey::paths::{canonical, unc_host};
use crate::survey::witness::{ShareServer, unc_server_name};
use crate::survey::{ResourceFacts, ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU017",
    name: "unfit-witness",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the witness should be independent of the nodes and roles, and large enough",
    grade: Grade::Documented,
    sources: &["wsfc:W-Q-26"],
    page: include_str!("unfit_witness.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/unfit-witness.toml"),
    checks: &[Check::Estate(check_witness)],
    effect: None,
    needs: [("type", SameRole)],
};

/// The minimum size of a disk witness, in MB.
const MIN_DISK_SIZE_MB: u32 = 512;
const WITNESS_FILE_SYSTEMS: [&str; 2] = ["NTFS", "ReFS"];

fn check_witness(survey: &Survey, findings: &mut Findings<'_>) {
    let written = survey.document.quorum.quorum_resource.text();
    let Some(witness) = written.and_then(|name| survey.resource(name)) else { return };
    check_witness_group(survey, witness, findings);
    match survey.resources[witness].kind {
        ResourceType::PhysicalDisk => check_disk_witness(survey, witness, findings),
        ResourceType::FileShareWitness => check_file_share_witness(survey, witness, findings),
        _ => {}
    }
}

/// Reports one fault of the witness. Users accept it by its `aspect`, so that word must not change.
fn report_witness_problem(
    survey: &Survey,
    witness: usize,
    aspect: &str,
    place: Place,
    fact: &str,
    help: &str,
    findings: &mut Findings<'_>,
) {
    let name = &survey.resources[witness].name.value;
    findings.report(name, place, format!("the witness `{name}` {fact}")).only_for("", aspect).help(help);
}

/// Checks that the witness is in the core group, and that no resource depends on it.
fn check_witness_group(survey: &Survey, witness: usize, findings: &mut Findings<'_>) {
    let is_core = survey.resources[witness].group.is_none_or(|group| survey.groups[group].is_core());
    if !is_core {
        let fact = format!("is in role `{}`, not in the core group", survey.group_name(witness));
        let help = "use a witness in `Cluster Group` that no role uses";
        return report_witness_problem(
            survey,
            witness,
            "group",
            survey.place_of_group(witness),
            &fact,
            help,
            findings,
        );
    }
    let group = survey.resources[witness].group;
    let depends = |facts: &ResourceFacts| {
        facts.group == group && facts.depends_on.providers().any(|to| to.resource == Some(witness))
    };
    if let Some(user) = survey.resources.iter().find(|facts| depends(facts)) {
        let fact = format!("is also used by `{}`, which depends on it", user.name.value);
        report_witness_problem(
            survey,
            witness,
            "dependency",
            user.name.place,
            &fact,
            "remove that dependency, and use the witness only for quorum",
            findings,
        );
    }
}

fn check_disk_witness(survey: &Survey, witness: usize, findings: &mut Findings<'_>) {
    let document = &survey.document.resource[witness].value;
    if let Some(size) = document.total_size.located().filter(|size| *size.value < MIN_DISK_SIZE_MB) {
        let fact = format!("has only {} MB", size.value);
        report_witness_problem(
            survey,
            witness,
            "size",
            size.place,
            &fact,
            "use a disk of at least 512 MB",
            findings,
        );
    }
    let unfit = |written: &Located<&String>| {
        !WITNESS_FILE_SYSTEMS.iter().any(|known| same_name(known, written.value))
    };
    if let Some(written) = document.file_system.located().filter(unfit) {
        let fact = format!("is formatted with {}", written.value);
        report_witness_problem(
            survey,
            witness,
            "file system",
            written.place,
            &fact,
            "use a disk with NTFS, or with ReFS on Windows Server 2012 and later",
            findings,
        );
    }
    let shared = |volume: &&Located<String>| canonical(&volume.value).starts_with(r"c:\clusterstorage");
    if let Some(volume) = document.volumes.iter().find(shared) {
        report_witness_problem(
            survey,
            witness,
            "shared volume",
            volume.place,
            "is a Cluster Shared Volume",
            "use a disk that is not a Cluster Shared Volume",
            findings,
        );
    }
    let used = survey.files.iter().map(|file| (file.at, file.path.place));
    let used = used.chain(survey.folders.iter().map(|folder| (folder.at, folder.path.place)));
    if let Some((_, place)) = used.into_iter().find(|(at, _)| *at == FileLocation::Disk(witness)) {
        report_witness_problem(
            survey,
            witness,
            "files",
            place,
            "holds files of a role",
            "move the files to a disk of their role",
            findings,
        );
    }
}

fn check_file_share_witness(survey: &Survey, witness: usize, findings: &mut Findings<'_>) {
    let Some(path) = survey.document.resource[witness].value.share_path.located() else { return };
    let Some(host) = unc_server_name(path.value) else {
        let fact = format!("has the SharePath `{}`, which is not a network path", path.value);
        return report_witness_problem(
            survey,
            witness,
            "path",
            path.place,
            &fact,
            r"write `\\server\share`",
            findings,
        );
    };
    let on_node =
        |node: &str| format!("is a share on the node `{node}`, so it fails together with that node");
    let fact = survey.find_share_server(&host).map(|server| match server {
        ShareServer::Node(node) => on_node(&survey.nodes[node].name.value),
        ShareServer::Localhost => on_node("localhost"),
        ShareServer::ClientAccessPoint(_) | ShareServer::ClusterName => {
            format!("is a share on `{host}`, which is online only while this cluster runs")
        }
    });
    if let Some(fact) = fact {
        report_witness_problem(
            survey,
            witness,
            "host",
            path.place,
            &fact,
            "use a share on a file server outside the cluster",
            findings,
        );
    }
    let domain = survey.document.directory.domain.text();
    if unc_host(path.value).zip(domain).is_some_and(|(host, domain)| same_name(&host, domain)) {
        let fact = "is in a DFS namespace of the domain, which is not supported and can give two halves of the cluster a vote each";
        report_witness_problem(
            survey,
            witness,
            "namespace",
            path.place,
            fact,
            "use a share on one file server, by the name of that server",
            findings,
        );
    }
    check_witness_site(survey, witness, path.value, path.place, findings);
}

/// Checks that a cluster with two sites has its witness in a third.
fn check_witness_site(
    survey: &Survey,
    witness: usize,
    path: &str,
    place: Place,
    findings: &mut Findings<'_>,
) {
    let sites: BTreeSet<String> = survey
        .document
        .node
        .iter()
        .filter_map(|node| Some(node.value.site.text()?.trim().to_lowercase()))
        .collect();
    let Some(site) = survey.share_containing(path).and_then(|share| share.site.text()) else { return };
    if sites.len() == 2
        && sites.contains(&site.trim().to_lowercase())
        && !is_main_site_of_manual_recovery(survey, site)
    {
        let fact = format!("is in site `{site}`, so it fails together with the nodes there");
        let help = "if roles must fail over between the sites by themselves, move the witness to a third site; \
                    otherwise it belongs in the main site";
        report_witness_problem(survey, witness, "site", place, &fact, help, findings);
    }
}

/// Returns whether the other site has no vote and gets roles only by a manual failover. Microsoft recommends
/// a witness in the main site for that layout.
fn is_main_site_of_manual_recovery(survey: &Survey, site: &str) -> bool {
    let main = survey.nodes_of_site(site);
    let stands_by = |node: usize| {
        let has_no_vote =
            survey.document.node[node].value.node_weight.value().is_some_and(|weight| !weight.0);
        let groups = survey.resources_of_type(ResourceType::AvailabilityGroup);
        let mut replicas = groups.filter_map(|group| survey.replica_on_node(group, node));
        has_no_vote && !replicas.any(|replica| replica.availability_and_failover_modes.is_automatic())
    };
    (0..survey.nodes.len()).filter(|node| !main.contains(node)).all(stands_by)
}
