use callboard_sim::call_chain::{
    AccountChange, CallChange, ChainAnswer, ChainQuery, ReportedError, RouteChange, Symptom, evaluate_chains,
};
use callboard_sim::model::service_type::ServiceType;
use callboard_validator::check;
use callboard_validator::document::keys::Key;

use super::SimulatedChain;
use super::causes::{Evidence, rank_causes};
use super::refresh::{Hosting, Refresh, RefreshAction, TicketCache, along_route};
use super::suspects::Suspect;

const SERVERS: &str = "
directory.domain = 'corp.example'
client = [{ name = 'User', computer = 'PC' }]
service = [
    { name = 'Front', kind = 'sql-server', computer = 'SQLA' },
    { name = 'Back', kind = 'sql-server', computer = 'SQLB' },
]
";
const ONE_HOP: &str = "call = [{ from = 'User', to = 'Front' }]";
const OVER_NTLM: &str = "call = [{ from = 'User', to = 'Front', authentication = 'ntlm' }]";
const DOUBLE_HOP: &str = "call = [{ from = 'User', to = 'Front' }, { from = 'Front', to = 'Back' }]";

fn simulate(calls: &str, error: Option<&ReportedError>) -> ChainAnswer {
    let files = |_: &str| Ok::<_, String>(format!("{SERVERS}{calls}").into_bytes());
    let report = check::estate(&files, "chain.toml");
    let estate = report.model_for_call_analysis().expect("the file is valid");
    evaluate_chains(estate, ChainQuery { error, ..ChainQuery::default() }).expect("it is small").remove(0)
}

fn on(computer: &str, action: RefreshAction) -> Refresh {
    Refresh { computer: computer.to_owned(), action }
}

#[test]
fn a_change_is_followed_by_actions_on_the_servers_that_cache_it() {
    let chain = simulate(DOUBLE_HOP, None);
    let fix = &chain.fixes.as_ref().expect("they were searched for")[0];
    let account = |name: &str, change| RouteChange::Account(name.to_owned(), change);
    let restart = RefreshAction::Restart {
        service: "Front".to_owned(),
        kind: ServiceType::SqlServer,
        hosting: Hosting::Standalone,
    };
    let cases = [
        (
            account("SQLA$", AccountChange::AllowProtocolTransition),
            vec![on("SQLA", RefreshAction::Purge(TicketCache::System)), on("SQLA", restart)],
        ),
        (account("SQLB$", AccountChange::Enable), vec![on("SQLA", RefreshAction::Wait)]),
        (account("User", AccountChange::ClearSensitiveFlag), vec![]),
        (RouteChange::Call(0, CallChange::UseDnsARecord), vec![on("PC", RefreshAction::FlushDns)]),
    ];
    for (change, expected) in cases {
        assert_eq!(along_route(&fix.fixed_route, &chain.role_placement, &[change]), expected);
    }
}

#[test]
fn the_likeliest_cause_comes_first_and_a_stated_one_stands_alone() {
    let cases = [
        (DOUBLE_HOP, Symptom::Anonymous, ("assumed", "ms-ds-allowed-to-delegate-to")),
        (OVER_NTLM, Symptom::UsesNtlm, ("stated", "authentication")),
        (ONE_HOP, Symptom::SspiContext, ("other value", "searched-spns")),
    ];
    for (calls, symptom, expected) in cases {
        let error = ReportedError {
            symptom,
            targets: &[],
            account: None,
            is_over_tcp: false,
            reason: None,
            database: None,
            other_symptom: None,
        };
        let chain = simulate(calls, Some(&error));
        let causes = rank_causes(&error, &chain, chain.error_trace.as_ref().expect("the message fits"));
        let first = match &causes[0].evidence {
            Evidence::Simulated { fact, is_read: true, .. } => ("stated", Key::of_fact(*fact).name()),
            Evidence::Simulated { fact, .. } => ("assumed", Key::of_fact(*fact).name()),
            Evidence::OtherValue { variant, .. } => ("other value", Key::of_fact(variant.fact).name()),
            Evidence::OtherAccount { fact, .. } => ("other account", Key::of_fact(*fact).name()),
            Evidence::OtherAddress { fact, .. } => ("other address", Key::of_fact(*fact).name()),
            Evidence::Row { row, .. } => ("row", row.id),
            Evidence::Message { entry, .. } => ("message", entry.id),
        };
        assert_eq!(first, expected);
        assert_eq!(causes.len() == 1, first.0 == "stated", "{calls}");
        assert!(causes.is_sorted_by(|one, next| one.odds >= next.odds), "{calls}");
    }
}

#[test]
fn suspects_depend_on_the_protocol_and_a_broken_chain_has_none() {
    let tickets = Suspect::StaleTickets(on("PC", RefreshAction::Purge(TicketCache::WindowsUser)));
    let alias = Suspect::SqlAlias { callers: vec!["PC".to_owned()] };
    let cases = [
        (ONE_HOP, vec![tickets, alias, Suspect::MissingPermission]),
        (OVER_NTLM, vec![Suspect::ChangedPassword, Suspect::MissingPermission]),
        (DOUBLE_HOP, vec![]),
    ];
    for (calls, expected) in cases {
        assert_eq!(SimulatedChain::of(&simulate(calls, None)).suspects(), expected, "{calls}");
    }
}
