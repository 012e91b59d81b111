//! Lists what can break a chain that works as stated, and that no key of the estate says.

use callboard_sim::call_chain::{HopProtocol, ReportedError, Symptom};
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::fact::{ChainFact, FactOwner};

use super::fixes::renew_tickets;
use super::wording::{CallChainDescriber, truncate_identifier};
use crate::reference::symptoms::Situation;
use crate::text::phrases::{display_host, join_list};

impl CallChainDescriber<'_> {
    /// Doubts a call from Linux to a SQL Server whose account is known to have only the SPN with the port.
    pub(super) fn doubt_driver(self, hop: usize) -> Option<String> {
        let route = self.call_route;
        let error =
            &ReportedError { symptom: Symptom::UnknownSpn, targets: &[], account: None, is_over_tcp: true };
        let to = route.endpoint(hop, self.role_placement);
        let call = Situation { error, route, hop, outcome: &self.outcome.hops[hop], to };
        let key = to.decrypting_account()?;
        if !call.may_lack_spn_without_port()
            || !route.states(&FactOwner::Account(key.clone()), ChainFact::Spns)
        {
            return None;
        }
        Some(format!(
            "whether the driver asks for {}, without the port, which {} lacks; HOST,PORT in the connection string prevents that",
            truncate_identifier(&to.spn_without_port(call.call())?),
            self.display_account(&key)
        ))
    }

    /// Lists the suspects, the likeliest first; none unless the chain works as intended.
    pub(super) fn list_suspects(self) -> Vec<String> {
        let (route, hops) = (self.call_route, &self.outcome.hops);
        if !self.outcome.failure_causes.is_empty() {
            return Vec::new();
        }
        let with_tickets =
            || hops.iter().zip(&route.legs).filter(|(hop, _)| hop.protocol == HopProtocol::Kerberos);
        let mut suspects = Vec::new();
        if with_tickets().next().is_some() {
            let restart = if hops.len() > 1 { ", and restart the services in the middle" } else { "" };
            suspects.push(format!(
                "tickets from before a change ({}{restart})",
                renew_tickets(&route.client).to_clause()
            ));
        }
        let to_sql = with_tickets().filter(|(_, leg)| {
            leg.service.service_type.properties().has_sql_logins && leg.call.driver.falls_back_to_ntlm()
        });
        let mut callers: Vec<String> =
            to_sql.map(|(hop, _)| display_host(short_host_name(&hop.from_computer))).collect();
        callers.dedup();
        if !callers.is_empty() {
            suspects.push(format!(
                "a SQL alias or named pipes on {}, which change the SPN",
                join_list(callers, "or")
            ));
        }
        if hops.iter().any(|hop| hop.ntlm_reason.is_some()) {
            suspects.push(
                "a password that has changed while a session stayed open, which NTLM refuses".to_owned(),
            );
        }
        let account = truncate_identifier(self.outcome.account_at_last_service().unwrap_or_default());
        suspects
            .push(format!("a missing permission of {account} at {}", self.display_callee(hops.len() - 1)));
        if !route.trusts.is_one_domain() {
            suspects
                .push("a trust without AES, or a domain controller that a caller cannot reach".to_owned());
        }
        suspects
    }
}
