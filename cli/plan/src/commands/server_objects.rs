//! The work of a person who gives a replica a login, a job or another object that it lacks.

use callboard_sim::impact::Gap;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_text::phrases::to_sentence;
use callboard_text::side_effects::{Cure, switch_statement};
use callboard_text::tsql::{quote_identifier, quote_literal};
use callboard_validator::change::{ReplicaOperation, Setting};

use super::work::SqlWork;
use crate::file::SqlFactV1;

pub(super) fn supply(work: &mut SqlWork, gap: &Gap) {
    let cure = Cure::of(gap);
    let mut sentences = vec![to_sentence(&cure.step)];
    sentences.extend(cure.caution.map(str::to_owned));
    if let Some(command) = cure.command {
        let is_sql = gap.difference == Difference::Disabled || gap.cdc_job().is_some();
        let tool = if is_sql { "In T-SQL" } else { "In PowerShell" };
        sentences.push(format!("{tool}: {command}"));
    }
    match effect(gap) {
        Some(effect) => work.ask(&gap.replica, sentences.join(" "), effect),
        None => work.note(sentences.join(" ")),
    }
}

/// Words the rollback of [`supply`].
pub(super) fn take_back(work: &mut SqlWork, gap: &Gap) {
    let Gap { kind, name, replica, .. } = gap;
    work.note(match gap.difference {
        Difference::Missing => format!("It stays on {replica}, where it does no harm."),
        Difference::Differs => format!(
            "The old {} is gone. To get it back, drop the copy on {replica}, and run the script that you \
             saved before the change.",
            kind.info().noun
        ),
        Difference::Disabled => {
            format!("Disable it again on {replica}. In T-SQL: {}", switch_statement(*kind, name, false))
        }
    });
}

/// Returns the command that removes a copied object, which the rollback of its step leaves in place.
pub(crate) fn removal_of_copy(setting: &Setting) -> Option<String> {
    let Setting::ReplicaTaskDone(task) = setting else { return None };
    let ReplicaOperation::Supply(gap) = &task.operation else { return None };
    let identifier = quote_identifier(&gap.name);
    let literal = quote_literal(&gap.name);
    let statement = match gap.kind {
        ServerObjectKind::Login => format!("DROP LOGIN {identifier}"),
        ServerObjectKind::Job => format!("EXEC msdb.dbo.sp_delete_job @job_name = {literal}"),
        ServerObjectKind::LinkedServer => format!("EXEC sp_dropserver {literal}, 'droplogins'"),
        ServerObjectKind::Credential => format!("DROP CREDENTIAL {identifier}"),
        ServerObjectKind::Database => format!("DROP DATABASE {identifier}"),
    };
    (gap.difference == Difference::Missing)
        .then(|| format!("On {}, while it is a secondary:  {statement};", gap.replica))
}

/// Returns what shows that a gap is closed. `None` for an object that differs, because an estate holds neither
/// a SID nor a target to compare it with, and for a job that SQL Server names itself.
fn effect(gap: &Gap) -> Option<SqlFactV1> {
    let view = match gap.kind {
        ServerObjectKind::Login => "sys.server_principals",
        ServerObjectKind::Job => "msdb.dbo.sysjobs",
        ServerObjectKind::LinkedServer => "sys.servers",
        ServerObjectKind::Credential => "sys.credentials",
        ServerObjectKind::Database => "sys.databases",
    };
    let (what, column, value) = match (gap.difference, gap.kind) {
        (Difference::Differs, _) => return None,
        _ if gap.cdc_job().is_some() => return None,
        (Difference::Missing, _) => ("The", "name", gap.name.as_str()),
        (Difference::Disabled, ServerObjectKind::Job) => ("enabled of the", "enabled", "1"),
        (Difference::Disabled, _) => ("is_disabled of the", "is_disabled", "0"),
    };
    Some(SqlFactV1::new(
        format!("{what} {} {} on {}", gap.kind.info().noun, gap.name, gap.replica),
        vec![gap.replica.clone()],
        format!("SELECT {column} FROM {view} WHERE name = {}", quote_literal(&gap.name)),
        value,
    ))
}
