//! Lists what can break a chain that works as stated, and that no key of the estate says.

use callboard_sim::call_chain::HopProtocol;
use callboard_sim::model::fact::{ChainFact, FactOwner};

use super::SimulatedChain;
use super::refresh::{Refresh, purge_on_client};

#[derive(Debug, PartialEq)]
pub enum Suspect {
    StaleTickets(Refresh),
    /// An alias or named pipes on one of these computers.
    SqlAlias {
        callers: Vec<String>,
    },
    ChangedPassword,
    MissingPermission,
    Trust,
}

pub struct MissingSpn {
    pub spn: String,
    pub account: String,
}

impl SimulatedChain<'_> {
    /// Doubts a call from Linux to a SQL Server whose account is known to have only the SPN with the port.
    pub fn missing_spn_without_port(self, hop: usize) -> Option<MissingSpn> {
        let route = self.call_route;
        let call = self.situation(hop);
        let to = call.to;
        let key = to.decrypting_account()?;
        if !call.may_lack_spn_without_port()
            || !route.states(&FactOwner::Account(key.clone()), ChainFact::Spns)
        {
            return None;
        }
        Some(MissingSpn { spn: to.spn_without_port(call.call())?, account: key })
    }

    /// Lists the suspects, the likeliest first; none unless the chain works as intended.
    pub fn suspects(self) -> Vec<Suspect> {
        if !self.outcome.failure_causes.is_empty() {
            return Vec::new();
        }
        let route = self.call_route;
        let hops = &self.outcome.hops;
        let with_tickets =
            || hops.iter().zip(&route.legs).filter(|(hop, _)| hop.protocol == HopProtocol::Kerberos);
        let mut suspects = Vec::new();
        if with_tickets().next().is_some() {
            suspects.push(Suspect::StaleTickets(purge_on_client(&route.client)));
        }
        let to_sql = with_tickets().filter(|(_, leg)| {
            leg.service.service_type.properties().has_sql_logins && leg.call.driver.falls_back_to_ntlm()
        });
        let mut callers: Vec<String> = to_sql.map(|(hop, _)| hop.from_computer.clone()).collect();
        callers.dedup();
        if !callers.is_empty() {
            suspects.push(Suspect::SqlAlias { callers });
        }
        if hops.iter().any(|hop| hop.ntlm_reason.is_some()) {
            suspects.push(Suspect::ChangedPassword);
        }
        suspects.push(Suspect::MissingPermission);
        if !route.trusts.is_one_domain() {
            suspects.push(Suspect::Trust);
        }
        suspects
    }
}
