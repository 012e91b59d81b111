//! What `compare` adds for a single cluster: the first rows, what it has assumed, and the command that plans a layout.

use callboard_validator::change::LiveCluster;
use callboard_validator::change::ssis::{PLACEHOLDER_NAME, Request, Setup};

use crate::answer::{Answer, Priority};
use crate::json::parts::LabelV1;
use crate::text::phrases::{join_list, quote_argument};

pub(crate) fn add_choices(
    answer: &mut Answer,
    path: &str,
    cluster: &LiveCluster,
    request: Request<'_>,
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
    answer.table.rows = vec![
        row(
            "The packages go on",
            setups.map(|one| if exists(one) { one.disk.root.as_str() } else { "a new disk" }),
        ),
        row(
            "Users connect to",
            setups.map(|one| if one.server == PLACEHOLDER_NAME { "a new name" } else { one.server.as_str() }),
        ),
    ];
    // With only shared volumes, the other layouts cannot be planned yet.
    let (next, layout, others) = if !exists(same) && exists(outside) {
        (outside, "not-clustered", "plan the layout that needs no new disk")
    } else {
        (same, "same-role", "plan one layout (same-role, own-role or not-clustered), for example")
    };
    let mut assumed = Vec::from_iter(
        disk(next).map(|disk| format!("the packages go on {disk}, unless SSIS has its own role")),
    );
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

    let mut words = vec!["plan", path, "--change", "ssis", "--ssis", layout];
    if request.sql_role.is_some() {
        words.extend(["--sql-role", &same.role]);
    }
    if request.version.is_some() || lacking.len() == estate.cluster.nodes.len() {
        words.extend(["--ssis-version", version.name]);
    }
    if exists(next) {
        words.extend(
            next.disk
                .root
                .strip_suffix(':')
                .map_or(["--ssis-disk", &next.disk.name], |drive| ["--ssis-drive", drive]),
        );
    }
    let command = Vec::from_iter(words.into_iter().map(quote_argument)).join(" ");
    answer.suggest(Priority::Fix, others, command);
}
