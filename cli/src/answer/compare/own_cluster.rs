//! What `compare` adds for a single cluster: the first rows, what it has assumed, and the commands that plan a layout.

use callboard_plan::advice::Proved;
use callboard_text::phrases::{join_list, quote_argument};
use callboard_validator::change::LiveCluster;
use callboard_validator::change::ssis::{PLACEHOLDER_NAME, Request, Setup};

use crate::answer::{Answer, Priority, Statement};
use crate::json::parts::{CommandV1, LabelV1};

/// The result of planning one layout.
pub(crate) enum LayoutPlan<'a> {
    /// The plan passes the safety checks with these options.
    Ready(Proved, Request<'a>),
    /// SSIS already has the layout.
    InPlace,
    Blocked,
}

pub(crate) fn add_choices(
    answer: &mut Answer,
    cluster: &LiveCluster,
    setups @ [same, own, outside]: [&Setup; 3],
) {
    let estate = cluster.estate();
    let exists = |setup: &Setup| cluster.resource(&setup.disk.name).is_ok();
    let disk = |setup: &Setup| {
        setup
            .has_assumed_disk
            .then(|| if exists(setup) { setup.disk.to_string() } else { "a new disk".to_owned() })
    };
    let version = same.version.ssis_names();
    let lacking = Vec::from_iter(
        estate
            .cluster
            .nodes
            .iter()
            .map(|node| node.name.clone())
            .filter(|node| cluster.service(node, version.service_name).is_err()),
    );
    let row =
        |heading: &str, cells: [&str; 3]| [heading].into_iter().chain(cells).map(str::to_owned).collect();
    answer.table.shown.rows = vec![
        row(
            "The packages go on",
            setups.map(|one| if exists(one) { one.disk.root.as_str() } else { "a new disk" }),
        ),
        row(
            "Users connect to",
            setups.map(|one| if one.server == PLACEHOLDER_NAME { "a new name" } else { one.server.as_str() }),
        ),
    ];
    // With only shared volumes, the other layouts need a new disk.
    let of_instance = if !exists(same) && exists(outside) { outside } else { same };
    let mut assumed = Vec::from_iter(
        disk(of_instance).map(|disk| format!("the packages go on {disk}, unless SSIS has its own role")),
    );
    if assumed.is_empty() {
        assumed.extend(disk(outside).map(|disk| format!("outside the cluster, the packages go on {disk}")));
    }
    let mut of_own_role = Vec::from_iter(disk(own));
    of_own_role.extend((own.server == PLACEHOLDER_NAME).then(|| "a new name and IP address".to_owned()));
    assumed.extend(
        (!of_own_role.is_empty())
            .then(|| format!("in its own role, SSIS needs {}", join_list(of_own_role, "and"))),
    );
    assumed.extend(
        (!lacking.is_empty())
            .then(|| format!("{} will have SSIS {}", join_list(lacking.clone(), "and"), version.name)),
    );
    answer.state(LabelV1::Assumed, (!assumed.is_empty()).then(|| assumed.join("; ")));
    answer.assumed.extend(assumed);
}

/// Offers the command of each layout whose plan passes the safety checks. `given` has the user's options.
pub(crate) fn add_plans(answer: &mut Answer, path: &str, given: Request<'_>, plans: [LayoutPlan<'_>; 3]) {
    let mut commands = Vec::new();
    let mut blocked = Vec::new();
    let mut has_example = false;
    for (layout, plan) in ["same-role", "own-role", "not-clustered"].into_iter().zip(plans) {
        match plan {
            LayoutPlan::Ready(_, request) => {
                has_example |= request.name.is_some() && given.name.is_none()
                    || request.address.is_some() && given.address.is_none();
                commands.push(CommandV1::callboard(plan_arguments(path, layout, request)));
            }
            LayoutPlan::InPlace => {}
            LayoutPlan::Blocked => blocked.push(layout.to_owned()),
        }
    }

    if !blocked.is_empty() {
        let note =
            format!("no plan is ready for {}; `plan --change ssis` says why", join_list(blocked, "or"));
        answer.add(Statement::new(LabelV1::Note, note));
    }
    if commands.is_empty() {
        return answer.suggest(
            Priority::Proceed,
            "check the cluster as it is",
            format!("report {}", quote_argument(path)),
        );
    }
    let clause = if has_example {
        "plan one layout; for own-role, replace the example name and IP address with unused ones"
    } else {
        "plan one layout"
    };
    answer.add(Statement::next(Priority::Fix, clause).with_commands(commands));
}

fn plan_arguments(path: &str, layout: &str, request: Request<'_>) -> String {
    let drive = request.drive.map(String::from);
    let options = [
        ("--sql-role", request.sql_role),
        ("--ssis-version", request.version.map(|version| version.ssis_names().name)),
        ("--ssis-drive", drive.as_deref()),
        ("--ssis-disk", request.disk),
        ("--ssis-name", request.name),
        ("--ssis-address", request.address),
        ("--ssis-group", request.managers),
    ];

    let mut words = vec!["plan", path, "--change", "ssis", "--ssis", layout];
    words.extend(options.into_iter().filter_map(|(option, value)| Some([option, value?])).flatten());
    Vec::from_iter(words.into_iter().map(quote_argument)).join(" ")
}
