//! SSIS014: users must have List Folders and Write on the package folder.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::files::{FileLocation, FolderFacts};
use crate::survey::rights::Rights;
use crate::survey::workstation::ASSUMED_WORKSTATION;
use crate::survey::{ClientFacts, Survey};
use crate::words::accounts::Account;
use crate::words::names::same_name;

pub(super) static RULE: Rule = rule! {
    code: "SSIS014",
    name: "folder-rights-missing",
    severity: Severity::Error,
    subject: Other,
    summary: "users must have List Folders and Write on the package folder",
    grade: Grade::Documented,
    sources: &["seed:069", "seed:085", "tension:T9", "ssis:S-14"],
    page: include_str!("folder_rights_missing.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/package-folder/s13-folder-without-write.toml"),
    checks: &[Check::Estate(check_package_folder_rights)],
    effect: Refusal,
    implies: [ConcernsSsis],
};

const GRANT_TO_GROUP: &str =
    "grant List Folders, Read and Write on the folder to a domain group of the users";

fn check_package_folder_rights(survey: &Survey, findings: &mut Findings<'_>) {
    let mut seen = BTreeSet::new();
    for folder in survey.folders_on_clustered_disks(None).filter_map(|store| store.folder) {
        if folder.grants.is_some() && seen.insert(folder.path.place) {
            check_folder_grants(survey, folder, findings);
            check_local_groups(survey, folder, findings);
        }
    }

    for resource in survey.ssis_resources() {
        let mut checked = 0;
        for folder in survey.store_folders(resource).into_iter().filter_map(|store| store.folder) {
            if folder.grants.is_some() {
                checked += 1;
                check_folder_grants(survey, folder, findings);
                check_service_account(survey, resource, folder, findings);
                check_local_groups(survey, folder, findings);
            }
        }
        if checked == 0 {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(
                name,
                SkipReason::Unknown,
                "the estate lists no permissions for its package folder",
            );
        }
    }
}

fn check_folder_grants(survey: &Survey, folder: &FolderFacts, findings: &mut Findings<'_>) {
    let users: Vec<&ClientFacts> = survey.clients_with_explicit_user().collect();
    let rights = |user: &ClientFacts| survey.rights_on(folder, user, survey.node_with(folder));
    let someone_may_save = match users.is_empty() {
        true => folder.grantees().any(|name| folder.rights_of(|other| other == name).can_list_and_write()),
        false => users.iter().any(|user| rights(user).can_list_and_write()),
    };
    if users.is_empty() && !someone_may_save {
        let message = format!(
            "nobody can save packages in `{}`: no account has both List Folders and Write",
            folder.path.value
        );
        report_missing_rights(folder, message, Severity::Error, findings);
    } else if let Some(client) =
        survey.assumed_workstation().filter(|client| !rights(client).can_list_and_write())
    {
        let missing = rights(client).describe_missing();
        let message =
            format!("an administrator on {ASSUMED_WORKSTATION} {missing} on `{}`", folder.path.value);
        findings
            .report_about(Subject::Client, &client.name.value, folder.path.place, message)
            .severity(Severity::Info)
            .help("if other users manage the packages, add one to the estate as a [[client]]");
    }
    for user in users {
        let held = rights(user);
        let message = format!("`{}` {} on `{}`", user.user, held.describe_missing(), folder.path.value);
        match (held.can_list_and_write(), someone_may_save) {
            (true, _) if held.read => {}
            (true, _) => report_missing_read_right(folder, &user.user, findings),
            (false, true) => report_missing_rights(folder, message, Severity::Info, findings),
            (false, false) => {
                findings.report(&folder.path.value, folder.path.place, message).help(format!(
                    "{GRANT_TO_GROUP}; if the user is in such a group, list it in `groups` of the [[client]]"
                ));
            }
        }
    }
}

fn report_missing_rights(
    folder: &FolderFacts,
    message: String,
    severity: Severity,
    findings: &mut Findings<'_>,
) {
    let help = match severity {
        Severity::Error => GRANT_TO_GROUP,
        _ => "grant List Folders, Read and Write if this user must save packages",
    };
    findings.report(&folder.path.value, folder.path.place, message).severity(severity).help(help);
}

/// Warns that a user can save packages but not open them. Microsoft's procedure omits Read (`tension:T9`), so
/// this is never an error.
fn report_missing_read_right(folder: &FolderFacts, user: &str, findings: &mut Findings<'_>) {
    let message =
        format!("`{user}` can list and save packages in `{}`, but cannot open them", folder.path.value);
    findings
        .report(&folder.path.value, folder.path.place, message)
        .severity(Severity::Warning)
        .help("grant Read too, although Microsoft's procedure does not mention it")
        .has_no_effect = true;
}

/// Notes an SSIS service account without rights on the folder. That it needs them is inferred, not
/// documented.
fn check_service_account(survey: &Survey, ssis: usize, folder: &FolderFacts, findings: &mut Findings<'_>) {
    let lacking = survey.service_accounts(ssis).into_iter().find(|account| {
        let held = folder.rights_of(|name| Rights::entry_applies_to(name, account));
        !held.can_list_and_write()
    });
    if let Some(account) = lacking {
        let message = format!(
            "the SSIS service account `{account}` is not granted List Folders and Write on `{}`",
            folder.path.value
        );
        findings
            .report(&folder.path.value, folder.path.place, message)
            .severity(Severity::Info)
            .grade(Grade::Derived)
            .help("grant both, unless the account has them through a group");
    }
}

/// Reports permissions granted to a node's local account, which does not exist on the next owner node
/// (inferred).
fn check_local_groups(survey: &Survey, folder: &FolderFacts, findings: &mut Findings<'_>) {
    let FileLocation::Disk(disk) = folder.at else { return };
    let owners = survey.resources[disk].group.map(|role| survey.possible_owners_of_role(role));
    // A role that is wrongly kept on one node must not hide what the others lack.
    let owners = owners.filter(|nodes| nodes.len() > 1).unwrap_or(&survey.resources[disk].owners);
    let refuses_a_user = survey.clients_with_explicit_user().any(|user| {
        let today = survey.rights_on(folder, user, survey.node_with(folder));
        owners.iter().any(|node| survey.rights_on(folder, user, Some(*node)) != today)
    });

    for name in folder.grantees() {
        let Some(home) = survey.node_of_grantee(folder, name) else { continue };
        if !refuses_a_user && is_granted_on_each(survey, owners, folder, name) {
            continue;
        }
        let message = format!(
            "`{name}` is a local account, so its permission on `{}` counts only on `{}`",
            folder.path.value, survey.nodes[home].name.value
        );
        findings
            .report(&folder.path.value, folder.path.place, message)
            .severity(Severity::Warning)
            .grade(Grade::Derived)
            .help("grant the permission to a domain group of the users instead, and remove this entry")
            .has_no_effect = !refuses_a_user;
    }
}

/// Whether each of some nodes has a local account of this name, with the same rights.
fn is_granted_on_each(survey: &Survey, nodes: &[usize], folder: &FolderFacts, grantee: &str) -> bool {
    let name = Account::of(grantee).name;
    let wanted = folder.rights_of(|other| other == grantee);

    nodes.iter().all(|&node| {
        let held = folder.rights_of(|other| {
            survey.node_of_grantee(folder, other) == Some(node) && same_name(Account::of(other).name, name)
        });
        held == wanted
    })
}
