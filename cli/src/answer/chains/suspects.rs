//! Lists what can break a chain that works as stated, and that no key of the estate says.

use callboard_sim::call_chain::HopProtocol;
use callboard_sim::model::call::short_host_name;

use super::fixes::renew_tickets;
use super::wording::{CallChainDescriber, truncate_identifier};
use crate::text::phrases::{display_host, join_list};

impl CallChainDescriber<'_> {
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
        let to_sql = with_tickets().filter(|(_, leg)| leg.service.service_type.properties().has_sql_logins);
        let mut callers: Vec<String> =
            to_sql.map(|(hop, _)| display_host(short_host_name(&hop.from_computer))).collect();
        callers.dedup();
        if !callers.is_empty() {
            suspects.push(format!(
                "a SQL alias or named pipes on {}, which change the SPN",
                join_list(callers, "or")
            ));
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
