//! Chooses the next question about a logon error: the first one that can tell its remaining causes apart,
//! or that reads a fact on which the fix rests.

use callboard_sim::call_chain::{CallRoute, ChainAnswer, Odds, ReportedError};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::{CallEnd, CheckKind};
use callboard_sim::model::service_type::ServiceType;
use callboard_validator::import::ChainQuestion;

use super::causes::{Evidence, RankedCause};
use super::reason::named_causes;
use super::{SimulatedChain, needs_collector, without_repeats};
use crate::reference::symptoms::{LogonCause, Situation};

/// What the user has handed back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reply {
    To(ChainQuestion),
    /// The output of the collector, which answers the question about the directory in full.
    Collected,
    /// An empty file, which skips the question that was open.
    Empty,
}

pub struct OpenQuestion {
    pub question: ChainQuestion,
    /// Whether the cause is known already.
    pub is_for_fix: bool,
    pub needs_collector: bool,
}

pub fn next_question(
    answer: &ChainAnswer,
    error: &ReportedError,
    causes: &[RankedCause<'_>],
    replies: &[Reply],
) -> Option<OpenQuestion> {
    let mut about_causes = questions_about_causes(&answer.route, error, causes);
    about_causes.extend(questions_about_masking_faults(answer));
    // If no question can confirm an assumed cause, facts for its fix would only distract from the check.
    let is_assumed = causes.first().is_some_and(|first| first.is_simulated() && !first.is_read());
    let awaits_check = is_assumed && about_causes.is_empty() && replies.is_empty();
    let about_fix =
        if leads_to_fix(causes) && !awaits_check { questions_about_fix(answer) } else { Vec::new() };
    let useful =
        ChainQuestion::ALL.into_iter().filter(|one| about_causes.contains(one) || about_fix.contains(one));
    let mut open = Vec::from_iter(useful);
    let skipped = remove_answered(&mut open, replies);

    // The collector repeats the first question, and takes the place of the one that bears on the least likely causes.
    let given = without_repeats(replies.iter().copied().filter(|reply| *reply != Reply::Empty));
    let answered = given.len();
    if given == [Reply::To(ChainQuestion::Directory), Reply::Collected] {
        open.sort_by_key(|question| {
            causes.iter().take_while(|cause| !bears_on(*question, &answer.route, cause)).count()
        });
    } else if given.last() == Some(&Reply::To(ChainQuestion::Directory))
        && !given.contains(&Reply::Collected)
        && needs_collector(answer)
    {
        open.insert(0, ChainQuestion::Directory);
    }

    let asked = answered + replies.iter().filter(|reply| **reply == Reply::Empty).count();
    let question = *open.get(skipped).filter(|_| asked < ChainQuestion::ALL.len())?;
    let needs_collector = question == ChainQuestion::Directory
        && (needs_collector(answer) || !answer.route.trusts.is_one_domain());
    Some(OpenQuestion { question, is_for_fix: about_causes.is_empty(), needs_collector })
}

/// Whether the fixes of the chain answer the message: its first cause is simulated, or is proved and cured with them.
pub fn leads_to_fix(causes: &[RankedCause<'_>]) -> bool {
    causes.first().is_some_and(|first| first.is_read() || first.is_simulated())
}

/// Asks about the defaults by which the chain would stop before it gets to the message. One of them is wrong.
fn questions_about_masking_faults(answer: &ChainAnswer) -> Vec<ChainQuestion> {
    let Some(trace) = &answer.error_trace else { return Vec::new() };
    if answer.outcome.failing_hop().is_none_or(|stop| stop >= trace.hops[0]) {
        return Vec::new();
    }
    let chain = SimulatedChain::of(answer);
    let assumed = answer.outcome.faults().filter(|cause| chain.rests_on_default(cause));
    assumed
        .filter_map(|cause| chain.fact_behind(cause))
        .filter_map(|(owner, fact)| source_of(&answer.route, &owner, fact))
        .collect()
}

fn questions_about_fix(answer: &ChainAnswer) -> Vec<ChainQuestion> {
    let route = &answer.route;
    let fix = answer.fixes.iter().flatten().chain(&answer.kerberos_fix).take(1);
    let premises = fix.flat_map(|fix| &fix.premises).map(|one| (&one.owner, one.fact));
    let facts = premises.chain(answer.needed_fact.iter().map(|(owner, fact)| (owner, *fact)));
    let is_linked_server = |owner: &FactOwner| {
        route.legs[0].service.service_type == ServiceType::SqlServer
            && route.legs.get(1).is_some_and(|leg| *owner == FactOwner::Call(leg.call.index_in_file))
    };
    let source = |(owner, fact)| {
        if fact == ChainFact::CallAs && is_linked_server(owner) {
            Some(ChainQuestion::Names)
        } else {
            source_of(route, owner, fact)
        }
    };
    facts.filter_map(source).collect()
}

fn questions_about_causes(
    route: &CallRoute,
    error: &ReportedError,
    causes: &[RankedCause<'_>],
) -> Vec<ChainQuestion> {
    let Some(first) = causes.first() else { return Vec::new() };
    let is_settled = match &first.evidence {
        Evidence::Message { .. } => true,
        Evidence::Row { call, .. } => first.is_proved() || call.is_sql_login_overridden(),
        Evidence::Simulated { .. }
        | Evidence::OtherValue { .. }
        | Evidence::OtherAccount { .. }
        | Evidence::OtherAddress { .. } => false,
    };
    if is_settled {
        return Vec::new();
    }
    // While the reason in the message stands, no other cause is worth a question.
    let named = named_causes(error);
    let count = causes.iter().take_while(|cause| named.contains(&cause.id())).count();
    let causes = if count == 0 { causes } else { &causes[..count] };
    let is_explained = first.is_simulated()
        && first.is_proved()
        && !causes.iter().any(casts_doubt)
        && !may_have_protocol_transition(route, causes);
    // Beside a fact, only the other faults that were read are worth a question.
    let causes = Vec::from_iter(causes.iter().filter(|cause| !is_explained || cause.is_read()));
    let is_useful = |question: &ChainQuestion| {
        causes.iter().any(|cause| cause.odds > Odds::Remote && bears_on(*question, route, cause))
    };
    ChainQuestion::ALL.into_iter().filter(is_useful).collect()
}

/// A site that accepts only NTLM can still delegate, and only the directory says whether it may. Its account must be
/// known, because the holder of an SPN that is not used proves nothing about that.
fn may_have_protocol_transition(route: &CallRoute, causes: &[RankedCause<'_>]) -> bool {
    let mut simulated = causes.iter().filter(|cause| {
        cause.is_simulated()
            && !cause.condition().is_some_and(|condition| condition.is_about_service_account())
    });
    matches!(causes[0].evidence, Evidence::Simulated { fact: ChainFact::AcceptedProtocols, .. })
        && simulated.any(|cause| bears_on(ChainQuestion::Directory, route, cause))
}

/// Whether a cause shows that a stated one may mislead. An empty list is normal with unconstrained delegation.
fn casts_doubt(cause: &RankedCause<'_>) -> bool {
    match &cause.evidence {
        Evidence::OtherAddress { .. } => true,
        Evidence::OtherValue { variant, .. } => variant.fact == ChainFact::CredentialGuard,
        Evidence::Simulated { cause, .. } => cause.is_doubt(),
        Evidence::OtherAccount { .. } | Evidence::Row { .. } | Evidence::Message { .. } => false,
    }
}

/// Removes the questions that were answered, or skipped before a later one. Returns how many were skipped since.
fn remove_answered(open: &mut Vec<ChainQuestion>, replies: &[Reply]) -> usize {
    let mut skipped = 0;
    for reply in replies {
        let answered = match reply {
            Reply::Empty => {
                skipped += 1;
                continue;
            }
            Reply::To(question) => question,
            Reply::Collected => &ChainQuestion::Directory,
        };
        open.retain(|question| question > answered || question < answered && skipped == 0);
        skipped = 0;
    }
    skipped
}

fn bears_on(question: ChainQuestion, route: &CallRoute, cause: &RankedCause<'_>) -> bool {
    if let Some(condition) = cause.condition().filter(|_| cause.is_read()) {
        let source = condition
            .fact()
            .map_or(Some(ChainQuestion::Directory), |(owner, fact)| source_of(route, &owner, fact));
        return source == Some(question);
    }

    match &cause.evidence {
        Evidence::Simulated { cause, .. } if cause.is_unstated_trust() => {
            question == ChainQuestion::Directory
        }
        Evidence::Simulated { owner, fact, is_read, .. } => {
            !is_read && source_of(route, owner, *fact) == Some(question)
        }
        Evidence::OtherValue { variant, earlier_ntlm_hop, .. } => {
            let shows_in_protocol =
                *earlier_ntlm_hop == Some(0) && route.legs[0].call.observed_authentication.is_none();
            source_of(route, &variant.owner, variant.fact) == Some(question)
                || shows_in_protocol && question == ChainQuestion::Protocol
        }
        Evidence::OtherAccount { owner, fact, .. } => {
            !route.states(owner, *fact) && source_of(route, owner, *fact) == Some(question)
        }
        Evidence::OtherAddress { owner, fact } => source_of(route, owner, *fact) == Some(question),
        Evidence::Row { row, call, .. } => {
            !cause.is_proved() && question_for_row(row, call, cause.odds) == Some(question)
        }
        Evidence::Message { .. } => false,
    }
}

fn question_for_row(row: &LogonCause, call: &Situation<'_>, odds: Odds) -> Option<ChainQuestion> {
    if let Some((owner, fact)) = row.fact(call) {
        return source_of(call.route, &owner, fact);
    }
    if row.kind() == Some(CheckKind::Ticket) {
        return Some(ChainQuestion::Directory);
    }
    let is_measured =
        row.is_about_computer() || row.kind() == Some(CheckKind::LoginMapping) && odds < Odds::Expected;
    match (row.end(), call.hop) {
        _ if !is_measured => None,
        (CallEnd::Caller, 0) => (!call.route.is_called_from_linux(0)).then_some(ChainQuestion::Protocol),
        (CallEnd::Server, 0) | (CallEnd::Caller, 1) => Some(ChainQuestion::Names),
        _ => None,
    }
}

/// Returns the question that reads a fact.
fn source_of(route: &CallRoute, owner: &FactOwner, fact: ChainFact) -> Option<ChainQuestion> {
    use ChainFact::*;
    let hop = route.legs.iter().position(|leg| match owner {
        FactOwner::Call(index) => leg.call.index_in_file == *index,
        FactOwner::Service(name) => leg.service.name == *name,
        _ => false,
    });
    match (fact, hop) {
        (
            SpnHolders
            | AccountControl
            | Spns
            | AllowedToDelegateTo
            | AllowedToAct
            | MemberOf
            | EncTypes
            | LockedOut
            | AccountExpired
            | PasswordExpired
            | OneWay
            | TgtDelegation
            | SelectiveAuthentication
            | NameSuffixes
            | AllowedToAuthenticate,
            _,
        ) => Some(ChainQuestion::Directory),
        (Forwardable | CredentialGuard | ForwardsTicket, _)
        | (Host | CnameOf | Port | Instance | AutomaticLogon, Some(0)) => Some(ChainQuestion::Protocol),
        (Host | CnameOf | Port | Instance, Some(1)) => Some(ChainQuestion::Names),
        (AcceptedProtocols | KernelMode | AppPoolCredentials, Some(0)) if starts_at_iis(route) => {
            Some(ChainQuestion::Names)
        }
        _ => None,
    }
}

pub fn starts_at_iis(route: &CallRoute) -> bool {
    matches!(route.legs[0].service.service_type, ServiceType::Iis | ServiceType::AspNetCore)
}

#[cfg(test)]
mod thorough_tests {
    use super::ChainQuestion::*;
    use super::*;

    #[test]
    fn a_skipped_question_does_not_come_back() {
        let next = |replies: &[Reply]| {
            let mut open = Vec::from(ChainQuestion::ALL);
            let skipped = remove_answered(&mut open, replies);
            open.get(skipped).copied()
        };
        assert_eq!(next(&[Reply::Empty]), Some(Protocol));
        assert_eq!(next(&[Reply::Empty, Reply::To(Protocol)]), Some(Names));
        assert_eq!(next(&[Reply::To(Protocol)]), Some(Directory));
    }
}
