//! SSIS038: clients should connect to clustered SSIS by a name of its role.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::witness::ShareServer;
use crate::survey::{ClientFacts, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS038",
    name: "client-misses-clustered-ssis",
    severity: Severity::Warning,
    subject: Client,
    summary: "clients should connect to clustered SSIS by a name of its role",
    grade: Grade::Derived,
    sources: &["seed:017", "seed:042"],
    page: include_str!("client_misses_clustered_ssis.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/client-misses-clustered-ssis.toml"),
    checks: &[Check::Estate(check_client_server_names)],
    effect: Refusal,
    implies: [ConcernsSsis],
    needs: [("type", SameRole), ("resource", WholeEstate)],
};

fn check_client_server_names(survey: &Survey, findings: &mut Findings<'_>) {
    for client in &survey.clients {
        let Some(typed) = &client.connects_to else { continue };
        let Some(ssis) = find_missed_resource(survey, client, &typed.value) else { continue };
        // A role without a network name is left to SSIS026.
        let Some(name) = survey.network_name_for(ssis).and_then(|name| survey.dns_name(name)) else {
            continue;
        };

        let message = format!(
            "client `{}` connects to `{}`, so it finds `{}` only while that name is on the same node",
            client.name.value, typed.value, survey.resources[ssis].name.value
        );
        findings
            .report(&client.name.value, typed.place, message)
            .help(format!("connect to `{name}`, which moves with SSIS"))
            .suggest(Edit::set(EstateTable::Listed("client", client.position), "connects-to", name.as_str()));
    }
}

/// Returns the SSIS resource that a client means, if the typed name can be on another node than that resource.
fn find_missed_resource(survey: &Survey, client: &ClientFacts, typed: &str) -> Option<usize> {
    let resources = survey.ssis_resources();
    let first = *resources.first()?;

    match survey.find_share_server(typed)? {
        // Whoever works on a node logs on to the one that owns SSIS.
        ShareServer::Node(node) if client.node == Some(node) => None,
        ShareServer::Node(node) => {
            let owners = |ssis: usize| &survey.resources[ssis].owners;
            match resources.iter().copied().find(|ssis| owners(*ssis).contains(&node)) {
                Some(ssis) => (owners(ssis).len() > 1).then_some(ssis),
                // The node can have a service of its own, outside the cluster.
                None => survey.ssis_release_on(node).is_none().then_some(first),
            }
        }
        ShareServer::ClientAccessPoint(name) => {
            resources.iter().all(|ssis| !survey.shares_group(name, *ssis)).then_some(first)
        }
        ShareServer::ClusterName | ShareServer::Localhost => None,
    }
}
