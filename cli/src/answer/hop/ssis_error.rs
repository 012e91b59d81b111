//! The answer of `hop --error` for a message from the SSIS service.

use callboard_sim::clients::RequestVerdict;

use super::error::unknown_message;
use crate::answer::phrases::wording::simulation_disclaimer;
use crate::answer::{Answer, Headline, Priority, Statement};
use crate::json::hops::PackageStoreRequestV1;
use crate::json::parts::{LabelV1, ToneV1};
use crate::reference::messages::logon::SsisError;
use crate::text::phrases::quote_argument;

/// Keeps the simulated answer if it explains the message. Otherwise the message overrules it.
pub(crate) fn with_message(
    file: &str,
    simulated: Answer,
    requests: &[&PackageStoreRequestV1],
    error: Option<SsisError>,
) -> Answer {
    let denied = requests.iter().find(|request| request.outcome != RequestVerdict::Allowed);
    let mut answer = match error {
        Some(SsisError::DoubleHop)
            if denied.is_some_and(|one| one.outcome == RequestVerdict::DeniedDoubleHop) =>
        {
            return simulated;
        }
        Some(SsisError::DoubleHop) => unexpected_double_hop(),
        Some(SsisError::Other(entry)) => {
            let mut answer = Answer::new(Headline::new(ToneV1::Bad, "FAILS").saying(entry.title));
            answer.add(Statement::verbatim(LabelV1::Cause, entry.cause));
            answer.add(Statement::verbatim(LabelV1::Fix, entry.fix));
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

fn unexpected_double_hop() -> Answer {
    let headline = Headline::new(ToneV1::Bad, "FAILS AT HOP 2");
    let mut answer =
        Answer::new(headline.saying("SSIS cannot pass the user's credentials to msdb (double hop)"));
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
