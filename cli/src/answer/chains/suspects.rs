//! Words what can break a chain that works as stated.

use callboard_diagnosis::chains::suspects::{MissingSpn, Suspect};
use callboard_text::phrases::join_list;

use super::refresh::{describe_refresh, with_inline_commands};
use super::wording::{CallChainDescriber, display_server, truncate_identifier};

impl CallChainDescriber<'_> {
    pub(super) fn doubt_driver(self, hop: usize) -> Option<String> {
        let MissingSpn { spn, account } = self.simulated().missing_spn_without_port(hop)?;
        Some(format!(
            "whether the driver asks for {}, without the port, which {} lacks; HOST,PORT in the connection string prevents that",
            truncate_identifier(&spn),
            self.display_account(&account)
        ))
    }

    pub(super) fn describe_suspect(self, suspect: &Suspect) -> String {
        let last = self.outcome.hops.len() - 1;
        match suspect {
            Suspect::StaleTickets(purge) => {
                let restart = if last > 0 { ", and restart the middle-tier services" } else { "" };
                format!("stale tickets ({}{restart})", with_inline_commands(&describe_refresh(purge)))
            }
            Suspect::SqlAlias { callers } => format!(
                "a SQL alias or named pipes on {}, which change the SPN",
                join_list(callers.iter().map(|caller| display_server(caller)), "or")
            ),
            Suspect::ChangedPassword => {
                "a password that has changed while a session stayed open, which NTLM refuses".to_owned()
            }
            Suspect::MissingPermission => format!(
                "missing permissions for {} on {}",
                truncate_identifier(self.outcome.account_at_last_service().unwrap_or_default()),
                self.display_callee(last)
            ),
            Suspect::Trust => {
                "a trust without AES, or a domain controller that a caller cannot reach".to_owned()
            }
        }
    }
}
