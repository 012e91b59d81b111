//! The simulated Setup of Windows and SQL Server, and what shows the releases that they have installed.

use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::NodeId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Software, Value};
use callboard_validator::words::names::same_name;
use callboard_validator::words::releases::{parse_sql_release, parse_windows_release};
use serde_json::{Value as Json, json};

use super::requests::CmdletRequest;

pub(super) fn upgrade(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let [node, instance, release] = ["on", "name", "release"].map(|field| request.string_field(field));
    let unknown =
        |product: &str| Refusal(format!("`{release}` is no release of {product}: name one with /RELEASE="));
    match request.str_field("how") {
        "windows" => {
            let to = parse_windows_release(&release).ok_or_else(|| unknown("Windows Server"))?;
            install(cluster, Software::Windows { node: node.clone() }, to.name())?;
            let state = cluster.unsimulated_state_mut(Kind::Node, &node)?;
            (state.last_restart_time, state.is_restart_pending) = (Some(request.string_field("text")), false);
            Ok(())
        }
        "sql" => {
            let to = parse_sql_release(&release).ok_or_else(|| unknown("SQL Server"))?;
            let is_clustered = is_clustered_instance(cluster, cluster.node(&node)?, &instance);
            let instance = (!is_clustered).then_some(instance);
            install(cluster, Software::SqlServer { node, instance }, &to.to_string())
        }
        _ => {
            let newest = cluster.estate().cluster.nodes.iter().map(|node| node.windows).max();
            install(
                cluster,
                Software::FunctionalLevel,
                newest.unwrap_or(cluster.estate().cluster.windows).name(),
            )
        }
    }
}

fn install(cluster: &mut LiveCluster, software: Software, release: &str) -> Result<(), Refusal> {
    let (setting, to) = (Setting::Release(software), Value::Text(release.to_owned()));
    if cluster.read(&setting) == to { Ok(()) } else { cluster.write(&setting, &to) }
}

fn is_clustered_instance(cluster: &LiveCluster, node: NodeId, name: &str) -> bool {
    let estate = cluster.estate();
    let mut resources =
        cluster.clustered_instances_on(node).into_iter().flat_map(|role| &estate.groups[role].resources);
    resources.any(|id| {
        matches!(&estate.resources[*id].kind, ResourceKind::SqlServer { instance_name, .. } if same_name(instance_name, name))
    })
}

/// Gives each service of a database engine the path of its program, whose folder is named after the release.
pub(super) fn add_program_paths(cluster: &LiveCluster, node: NodeId, services: &mut [Json]) {
    for service in services {
        let name = service["Name"].as_str().unwrap_or_default().to_uppercase();
        let instance = if name == "MSSQLSERVER" { Some(name.as_str()) } else { name.strip_prefix("MSSQL$") };
        let Some((instance, release)) =
            instance.and_then(|one| Some((one, cluster.estate().instance_release(node, one)?)))
        else {
            continue;
        };
        let number = release.ssis_names().number;
        let folder = match release {
            SqlVersion::Sql2005 => "MSSQL.1".to_owned(),
            SqlVersion::Sql2008R2 => format!("MSSQL10_50.{instance}"),
            _ => format!("MSSQL{}.{instance}", number.strip_suffix('0').unwrap_or(number)),
        };
        let folder = odd_major_version(cluster, node, &name)
            .map_or(folder, |major| format!("MSSQL{major}.{instance}"));
        service["PathName"] = json!(format!(
            r#""C:\Program Files\Microsoft SQL Server\{folder}\MSSQL\Binn\sqlservr.exe" -s{instance}"#
        ));
    }
}

/// Returns the major version of a service whose stated build is of another version than on the owner node.
fn odd_major_version<'a>(cluster: &'a LiveCluster, node: NodeId, service: &str) -> Option<&'a str> {
    let mut flaws = cluster.estate().resources.iter().flat_map(|resource| &resource.flaws);
    let flaw = flaws.find(|flaw| {
        matches!(flaw.kind, FlawKind::OlderVersion | FlawKind::NewerVersion)
            && flaw.node == node
            && flaw.service.as_ref().is_some_and(|own| same_name(own, service))
    })?;
    flaw.subject.trim().split('.').next()
}
