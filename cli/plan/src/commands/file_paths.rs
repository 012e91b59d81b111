//! The instructions for giving the files of an instance new paths. SQL Server accepts only a path that exists, so
//! after a change of drive letter, in either direction, that takes a minimal start.

use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use crate::planner::Plan;
use crate::planner::differences::folders::{FOLDER_KEYS, keeps_system_folders, moves_folders};
use crate::planner::step::PlanStep;

const MINIMAL_START: &str =
    "start its service outside the cluster with only master (net start SERVICE /f /T3608)";

/// Returns the instances that get their paths while they are offline.
fn offline_instances(plan: &Plan) -> impl Iterator<Item = &String> {
    plan.steps.iter().flat_map(|one| &one.step.changes).filter_map(|change| {
        let Setting::SqlFilePathsUpdated(sql) = &change.setting else { return None };
        let state = Setting::State(sql.clone());
        let states = [&plan.initial_cluster, &change.cluster_before].map(|cluster| cluster.read(&state));
        (states == [Value::ONLINE, Value::OFFLINE]).then_some(sql)
    })
}

pub(crate) fn preparations(plan: &Plan) -> Vec<String> {
    let describe = |sql: &String| {
        let agent = if may_move_system_folders(sql, plan) { " and the log path of Agent" } else { "" };
        format!(
            "Back up the databases of {sql}. If master or the error log is on the old drive letter, change the startup \
             parameters{agent} just before {sql} goes offline, and again before a rollback. The cluster reverts later changes."
        )
    };
    offline_instances(plan).map(describe).chain(describe_unchosen_places(plan)).collect()
}

/// Asks for the startup parameters before a step takes an instance offline, because the cluster reverts later changes.
pub(crate) fn last_check(plan: &Plan, step: &PlanStep, is_undo: bool) -> Option<String> {
    let (state, letter) = if is_undo { (Value::ONLINE, "old") } else { (Value::OFFLINE, "new") };
    let sql = step.changes.iter().find_map(|change| match &change.setting {
        Setting::State(name) if change.to == state => {
            offline_instances(plan).find(|sql| same_name(sql, name))
        }
        _ => None,
    })?;
    may_move_system_folders(sql, plan).then(|| {
        format!(
            "Before {sql} goes offline, give master and the error log their {letter} drive letter in its startup \
             parameters (-d, -l and -e), if they are on that disk. The cluster reverts later changes."
        )
    })
}

fn may_move_system_folders(sql: &str, plan: &Plan) -> bool {
    !keeps_system_folders([&plan.initial_cluster, &plan.final_cluster].map(LiveCluster::description), sql)
}

/// Says where the plan puts the database folders that the desired estate leaves on a drive that goes away.
fn describe_unchosen_places(plan: &Plan) -> impl Iterator<Item = String> {
    let [old, new] = [&plan.initial_cluster, &plan.final_cluster].map(|one| one.description());
    plan.changed_settings.iter().filter_map(move |setting| {
        let Setting::DiskFilesMoved { from, to, .. } = setting else { return None };
        let resources = new.names(Kind::Resource);
        let mut lost = old.mount_points(from);
        lost.retain(|root| resources.iter().all(|disk| !new.mount_points(disk).contains(root)));

        let mut folders = resources.iter().flat_map(|sql| FOLDER_KEYS.map(|key| new.text_values(sql, key)).concat());
        let folder = folders.find(|path| lost.iter().any(|root| path.to_lowercase().starts_with(root)))?;
        Some(format!(
            "The desired estate keeps {folder}, but not its drive, so the plan moves those files to {}. Check that you \
             want them there, and that they fit.",
            to.first()?
        ))
    })
}

pub(super) fn instruction(sql: &str, plan: &Plan, is_undo: bool) -> String {
    let folders = describe_folders(sql, plan);
    let is_offline = offline_instances(plan).any(|one| same_name(one, sql));
    let task = match (is_offline, is_undo) {
        (false, false) => format!(
            "Back up the databases of {sql}. List their files (sys.master_files), and give each file \
             whose drive goes away its new path (ALTER DATABASE ... MODIFY FILE). The paths count from the \
             next start. For master and the error log, change the startup parameters in SQL Server \
             Configuration Manager.{folders}"
        ),
        (false, true) => format!(
            "In {sql}, give each database file its old path again (ALTER DATABASE ... MODIFY FILE). Then \
             bring the databases online that could not start. If the startup parameters were changed, put \
             them back first."
        ),
        (true, false) => format!(
            "On the owner of {sql}, {MINIMAL_START}. Give each file in sys.master_files whose drive is gone its new \
             drive letter, in the same folder (ALTER DATABASE ... MODIFY FILE). Then stop the service.{folders}"
        ),
        (true, true) => {
            "Only confirm this. The old paths follow as soon as the old drive letter is back.".to_owned()
        }
    };
    task + &describe_other_paths(sql, plan, is_offline, is_undo)
}

/// Names the paths in the registry of an instance, unless its system folders are known to stay. The cluster keeps a
/// change there only while the instance is online.
fn describe_other_paths(sql: &str, plan: &Plan, is_offline: bool, is_undo: bool) -> String {
    if !may_move_system_folders(sql, plan) {
        return String::new();
    }

    let time =
        if is_offline { format!("Once {sql} is online again") } else { format!("While {sql} is online") };
    let [from, to] = if is_undo { ["new", "old"] } else { ["old", "new"] };
    format!(
        " {time}, give these their {to} path if they still have the {from} one: the error log of Agent \
         (sp_set_sqlagent_properties @errorlog_file), without which Agent does not start; the default folders \
         (DefaultData, DefaultLog and BackupDirectory); and SQLDataRoot in the registry of each node. A stale folder fails \
         the next update."
    )
}

/// Returns the sentences that follow the rollback of a disk's drive letter.
pub(super) fn after_old_letter(disk: &str, plan: &Plan) -> String {
    let estate = plan.final_cluster.description();
    let users = offline_instances(plan).filter(|sql| same_name(estate.role_of(sql), estate.role_of(disk)));
    let describe = |sql| {
        format!(
            " If {sql} has the new paths, {MINIMAL_START}, give the files on this disk their old paths, and stop the service."
        )
    };
    Vec::from_iter(users.map(describe)).concat()
}

fn describe_folders(sql: &str, plan: &Plan) -> String {
    let mut text = String::new();
    for (key, files, hint) in [
        (Key::SystemFolders, "The system databases belong", ""),
        (Key::DataFolders, "The user databases belong", ""),
        (Key::TempdbFolders, "The files of tempdb belong", " A local folder must exist on every node."),
    ] {
        let clusters = [&plan.initial_cluster, &plan.final_cluster];
        let [old, new] = clusters.map(|one| one.description().text_values(sql, key));
        if old != new && moves_folders(clusters, &plan.changed_settings, sql, key) {
            text += &format!(" {files} in {}.{hint}", new.join(" and "));
        }
    }
    text
}
