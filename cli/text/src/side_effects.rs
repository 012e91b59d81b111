//! Words what a change of state costs an availability group, for answers and plans alike.

use callboard_sim::impact::{Gap, GroupSideEffect, SideEffect};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::server_object::{CdcJob, Cost, Difference, ServerObjectKind};

use super::phrases::{display_duration, display_host, join_list, quoted_name, singular_or_plural};
use super::powershell::string_literal_for_console;
use super::tsql::{quote_identifier, quote_literal};

/// How to read what was not compared.
pub const HOW_TO_COMPARE: &str = "to compare them, run the replica query (`callboard import --query`) on every replica and import the results";

/// Returns the keyword of a side effect in JSON.
pub fn keyword(effect: &SideEffect) -> &'static str {
    match effect {
        SideEffect::NotWorking(_) => "not-working",
        SideEffect::JobsDisabled(_) => "jobs-disabled",
        SideEffect::ClientsLeftBehind { .. } => "direct-clients",
        SideEffect::NoListener(_) => "no-listener",
        SideEffect::Redo(_) => "redo",
        SideEffect::ReadersRefused => "readers-refused",
        SideEffect::ReadersOnPrimary => "readers-on-primary",
        SideEffect::ReadersLoseReplica(_) => "readers-lose-replica",
        SideEffect::BackupsSkipped => "backups-skipped",
        SideEffect::BackupsEnd { .. } => "backups-end",
        SideEffect::ReplicationWaits { .. } => "replication-waits",
        SideEffect::LogHeld(_) => "log-held",
        SideEffect::OtherDifferences(_) => "other-differences",
        SideEffect::NotCompared(_) => "not-compared",
    }
}

/// Says how a group fares on a replica with these gaps. Without a job, its databases still serve their clients.
pub fn describe_state(gaps: &[Gap]) -> &'static str {
    if gaps.iter().all(|gap| gap.kind == ServerObjectKind::Job) { "not working fully" } else { "not working" }
}

/// Describes a side effect as a clause. `groups` names those that have it, and `primary` is their primary.
/// `unused` has the [`unused_differences`] of that replica.
pub fn describe(effect: &SideEffect, groups: &str, primary: &str, unused: &[Gap]) -> String {
    let primary = display_host(primary);
    match effect {
        SideEffect::NotWorking(gaps) => describe_effect_and_gaps(groups, &primary, gaps).join(": "),
        SideEffect::JobsDisabled(jobs) => format!(
            "{} {} on {primary}, where {} disabled",
            name_jobs(jobs),
            singular_or_plural(jobs.len(), "does not run", "do not run"),
            singular_or_plural(jobs.len(), "it is", "they are")
        ),
        SideEffect::ClientsLeftBehind { hosts, server } => format!(
            "{} {} {} by its server name, and so {} not reach {groups}",
            list_hosts(hosts),
            singular_or_plural(hosts.len(), "still connects to", "still connect to"),
            display_host(server),
            singular_or_plural(hosts.len(), "does", "do")
        ),
        SideEffect::NoListener(server) => format!(
            "clients that connect to {} must be repointed to {primary}, because there is no listener for {groups}",
            display_host(server)
        ),
        SideEffect::Redo(time) => format!(
            "the databases of {groups} open only after about {} of redo on {primary}",
            display_duration(*time)
        ),
        SideEffect::ReadersRefused => {
            format!("read-only sessions are refused: routing of {groups} finds no readable replica")
        }
        SideEffect::ReadersOnPrimary => {
            format!("read-only sessions land on the primary, {primary}: {groups} routes them to no secondary")
        }
        SideEffect::ReadersLoseReplica(replicas) => {
            format!("read-only sessions lose their replica of {groups} on {}", list_hosts(replicas))
        }
        SideEffect::BackupsSkipped => {
            format!("backups are skipped, yet their jobs report success: no replica of {groups} is preferred")
        }
        SideEffect::BackupsEnd { replica, job } => format!(
            "log backups of {groups} may stop: {} is preferred for them, and has no enabled job like {}",
            display_host(replica),
            quoted_name(job)
        ),
        SideEffect::ReplicationWaits { databases, replicas } => format!(
            "replication or CDC of {} {} stalls until {} {} back or removed from {groups}",
            singular_or_plural(databases.len(), "database", "databases"),
            join_list(databases.iter().map(|name| quoted_name(name)), "and"),
            list_hosts(replicas),
            singular_or_plural(replicas.len(), "is", "are")
        ),
        SideEffect::LogHeld(replicas) => format!(
            "the transaction logs of {primary} keep growing at least until {} {} back or removed from {groups}",
            list_hosts(replicas),
            singular_or_plural(replicas.len(), "is", "are")
        ),
        SideEffect::OtherDifferences(count) => {
            const MAX_NAMED: usize = 3;
            let [verb, them] = if *count == 1 { ["is", "it"] } else { ["are", "them"] };
            if *count > MAX_NAMED {
                return format!(
                    "{count} server objects differ on {primary}, but no AG appears to use them; `callboard validate` names them"
                );
            }

            let names = join_list(unused.iter().map(name_object), "and");
            format!("{names} {verb} missing or different on {primary}, but no AG appears to use {them}")
        }
        SideEffect::NotCompared(kinds) => format!("it was not checked {}", describe_not_compared(kinds)),
    }
}

/// Lists the objects that differ on a replica and that its group is not known to use.
pub fn unused_differences(estate: &Estate, one: &GroupSideEffect) -> Vec<Gap> {
    let replicas =
        estate.availability_group(one.availability_group).into_iter().flat_map(|group| &group.replicas);
    let primary = replicas.filter(|id| estate.replicas[**id].server_name == one.primary);
    match one.effect {
        SideEffect::OtherDifferences(_) => {
            primary.flat_map(|id| Gap::find(estate, *id, Cost::NoneKnown)).collect()
        }
        _ => Vec::new(),
    }
}

/// Names the kinds of object that were not compared, in a phrase that follows "not checked".
pub fn describe_not_compared(kinds: &[ServerObjectKind]) -> String {
    const MAX_NAMED_KINDS: usize = 3;
    let mut names: Vec<String> = kinds.iter().map(|kind| kind.info().plural.to_owned()).collect();
    if names.len() > MAX_NAMED_KINDS {
        names.truncate(MAX_NAMED_KINDS - 1);
        names.push("other server objects".to_owned());
    }
    format!("whether {} match on all replicas", join_list(names, "and"))
}

fn list_hosts(hosts: &[String]) -> String {
    join_list(hosts.iter().map(|host| display_host(host)), "and")
}

fn name_jobs(jobs: &[Gap]) -> String {
    let names = join_list(jobs.iter().map(|job| quoted_name(&job.name)), "and");
    format!("{} {names}", singular_or_plural(jobs.len(), "job", "jobs"))
}

fn name_object(gap: &Gap) -> String {
    format!("{} {}", gap.kind.info().noun, quoted_name(&gap.name))
}

/// Says what is wrong with each object, as one clause.
pub fn describe_gaps(gaps: &[Gap]) -> String {
    join_list(
        gaps.iter().map(|gap| format!("{} {}", name_object(gap), gap.difference.predicate(gap.kind))),
        "and",
    )
}

/// Like [`describe_gaps`], with the harm if there is only one.
pub fn describe_gaps_with_harm(gaps: &[Gap]) -> String {
    match gaps {
        [only] => format!("{} there, so {}", describe_gaps(gaps), only.kind.info().harm),
        _ => describe_gaps(gaps),
    }
}

/// What a person does about one [`Gap`].
pub struct Cure {
    /// The step, as an imperative clause.
    pub step: String,
    /// The trap of the step, as a sentence.
    pub caution: Option<&'static str>,
    /// The command, in T-SQL or with dbatools. The latter names its module in a comment.
    pub command: Option<String>,
}

impl Cure {
    pub fn of(gap: &Gap) -> Cure {
        let info = gap.kind.info();
        let object = name_object(gap);
        let replica = display_host(&gap.replica);
        if gap.difference == Difference::Disabled {
            let step = format!("enable {object} on {replica}");
            return Cure { step, caution: None, command: Some(switch_statement(gap.kind, &gap.name, true)) };
        }
        if let Some(CdcJob { database, job_type }) = gap.cdc_job() {
            let call = |procedure: &str| format!("EXEC sys.{procedure} @job_type = N'{job_type}'");
            let mut statements = vec![format!("USE {}", quote_identifier(database))];
            statements.extend((gap.difference == Difference::Differs).then(|| call("sp_cdc_drop_job")));
            statements.push(call("sp_cdc_add_job"));
            let step = format!("create {object} with sp_cdc_add_job while {replica} is the primary");
            return Cure { step, caution: None, command: Some(statements.join("; ")) };
        }
        let Some(copy) = info.copy else {
            let step = format!("add {object} to the group, or keep a copy on {replica}");
            return Cure { step, caution: Some(info.caution), command: None };
        };
        let Some(source) = &gap.source else {
            let step = format!("create {object} on {replica} as the databases expect it");
            return Cure { step, caution: None, command: None };
        };
        // dbatools rejects the self-signed certificate that an instance has by default, and its copy commands
        // have no switch for that.
        let connect = |server: &str| {
            format!("(Connect-DbaInstance {} -TrustServerCertificate)", string_literal_for_console(server))
        };
        let mut words = vec![
            copy.name.to_owned(),
            format!("-Source {}", connect(source)),
            format!("-Destination {}", connect(&gap.replica)),
            format!("-{} {}", copy.parameter, string_literal_for_console(&gap.name)),
        ];
        words.extend(copy.switches.iter().map(|switch| format!("-{switch}")));
        // dbatools skips an object that exists.
        words.extend((gap.difference == Difference::Differs).then(|| "-Force".to_owned()));
        let command = Some(format!("{} # requires the dbatools module", words.join(" ")));
        let source = display_host(source);
        if gap.difference == Difference::Missing {
            let step = format!("copy {object} from {source} to {replica}");
            return Cure { step, caution: Some(info.caution), command };
        }
        let step = format!("drop {object} on {replica}, and copy it from {source}");
        Cure { step, caution: Some(info.caution_to_replace), command }
    }
}

/// Returns the side effect of supplying an object, as a clause.
pub fn describe_copy_side_effect(gap: &Gap) -> Option<&'static str> {
    Cure::of(gap).caution?;
    match (gap.kind, gap.difference) {
        // dbatools keeps the SID by itself.
        (ServerObjectKind::Login, Difference::Missing) => None,
        (ServerObjectKind::Login, _) => Some(
            "dropping a login gives its databases and jobs to sa, and orphans its users in databases outside the AG",
        ),
        (ServerObjectKind::Job, _) => Some(
            "a copied job is disabled, so enable it after a failover; make sure that dbatools has not skipped it",
        ),
        (ServerObjectKind::LinkedServer, _) => Some("you must enter its passwords again"),
        (ServerObjectKind::Credential, _) => Some("you must enter its secret again"),
        _ => Some("a copy outside the availability group is not kept in sync"),
    }
}

/// Returns the statement that enables or disables a login or a job.
pub fn switch_statement(kind: ServerObjectKind, name: &str, is_enabled: bool) -> String {
    if kind == ServerObjectKind::Job {
        let flag = u8::from(is_enabled);
        format!("EXEC msdb.dbo.sp_update_job @job_name = {}, @enabled = {flag}", quote_literal(name))
    } else {
        format!("ALTER LOGIN {} {}", quote_identifier(name), if is_enabled { "ENABLE" } else { "DISABLE" })
    }
}

/// Returns the clause for groups that do not work on a server, and that for its reason.
pub fn describe_effect_and_gaps(groups: &str, server: &str, gaps: &[Gap]) -> [String; 2] {
    [format!("{groups} is Online on {server}, but {}", describe_state(gaps)), describe_gaps_with_harm(gaps)]
}
