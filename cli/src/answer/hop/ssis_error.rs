//! The answer of `hop --error` for a message from the SSIS service.

use callboard_diagnosis::reference::messages::logon::SsisError;
use callboard_plan::advice::Proved;
use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::estate::Estate;
use callboard_text::phrases::quote_argument;

use super::error::unknown_message;
use crate::answer::phrases::wording::simulation_disclaimer;
use crate::answer::{Answer, Headline, Priority, Statement};
use crate::json::hops::PackageStoreRequestV1;
use crate::json::parts::{LabelV1, ToneV1};

/// Keeps the simulated answer if it explains the message. Otherwise the message overrules it.
pub(crate) fn with_message(
    (file, estate): (&str, &Estate),
    simulated: Answer,
    requests: &[&PackageStoreRequestV1],
    error: Option<SsisError>,
) -> Answer {
    let denied = requests.iter().find(|request| request.verdict != RequestVerdict::Allowed);
    let mut answer = match error {
        Some(SsisError::DoubleHop)
            if requests.iter().any(|one| one.verdict == RequestVerdict::DeniedDoubleHop) =>
        {
            return simulated;
        }
        Some(SsisError::DoubleHop) => {
            let is_collected = estate.cluster.nodes.iter().all(|node| node.read_at.is_some());
            let server = estate.clients.iter().find_map(|client| client.connects_to.as_ref());
            match (server.filter(|_| is_collected), denied) {
                (Some(server), None) => double_hop_by_another_name(&server.name),
                (Some(_), Some(denied)) if denied.verdict != RequestVerdict::Unknown => return simulated,
                _ => unexpected_double_hop(),
            }
        }
        Some(SsisError::Other(entry)) => {
            let mut answer = Answer::new(Headline::new(ToneV1::Bad, "FAILS").saying(entry.title));
            answer.add(Statement::verbatim(LabelV1::Cause, entry.cause));
            answer.add(Statement::verbatim(LabelV1::Try, entry.fix));
            answer.suggest(
                Priority::Fetch,
                "see the commands for this error",
                format!("explain {}", quote_argument(entry.id)),
            );
            answer
        }
        None => unknown_message(),
    };
    answer.basis = simulation_disclaimer(file);
    answer
}

fn failed_second_hop() -> Answer {
    let headline = Headline::new(ToneV1::Bad, "FAILS AT HOP 2");
    Answer::new(headline.saying("SSIS cannot pass the user's credentials to msdb (double hop)"))
}

/// The collected configuration is right, which leaves what no export shows.
fn double_hop_by_another_name(server: &str) -> Answer {
    let mut answer = failed_second_hop();
    let cause = format!(
        "the collected configuration works for users who connect to {server}, so this user probably connects to another name, such as that of a node"
    );
    answer.add(Statement::new(LabelV1::Cause, cause));
    let fix = format!("connect to Integration Services as {server}");
    answer.add(Statement::proved(Proved::by_hop(), LabelV1::Fix, fix).claiming_next(Priority::Fix));
    let restart = "restart the SSIS service, if its configuration file was edited after it started";
    answer.add(Statement::new(LabelV1::Or, restart));
    answer
}

fn unexpected_double_hop() -> Answer {
    let mut answer = failed_second_hop();
    let causes = [
        "the file does not show this double hop, so one of the following differs from it",
        "the user connects to another name than that of the SQL Server role, such as a node name",
        "ServerName in MsDtsSrvr.ini.xml points to a SQL Server on another computer",
        "SSIS and SQL Server are in different roles",
    ];
    answer.state(LabelV1::Cause, causes.map(str::to_owned));
    answer.suggest(
        Priority::Fetch,
        "collect the real configuration with this read-only script",
        "import --collector -o collect.ps1",
    );
    answer
}
