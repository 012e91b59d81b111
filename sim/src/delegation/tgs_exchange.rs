//! The Kerberos TGS exchange, in which a client uses its TGT to get a service ticket (RFC 4120 3.3).

use super::kdc::{Kdc, Reply};
use super::refusal::{KrbError, Refusal};
use super::ticket::{Ticket, TicketFlags, TicketTarget};

impl Kdc<'_> {
    /// Answers a client's request for a ticket to `spn`. Client libraries set the option `asks_forwardable`
    /// exactly when the TGT is forwardable.
    pub(crate) fn tgs_exchange(self, tgt: &Ticket, spn: &str, asks_forwardable: bool) -> Reply {
        let service = match self.service_for(&tgt.client, spn) {
            Ok(service) => service,
            Err(refusal) => return refusal.into(),
        };
        if let Err(refusal) = self.check_selective_authentication(&tgt.client, &service.name) {
            return refusal.into();
        }
        if let Err(mismatch) = self.ticket_cipher(service) {
            return Refusal::from(mismatch).into();
        }
        if asks_forwardable && !tgt.flags.forwardable {
            // RFC 4120 3.3.3 lets a KDC refuse this. Windows' behavior is unknown, so it is assumed to refuse
            // too.
            let why = "a forwardable ticket needs a forwardable TGT";
            return Refusal::kerberos(KrbError::KDC_ERR_BADOPTION, why, &["delegation:D-06"]).into();
        }
        let flags = TicketFlags {
            forwardable: asks_forwardable && self.allows_forwardable_tickets_to(service),
            forwarded: tgt.flags.forwarded,
            initial: false,
            pre_authent: true,
            ok_as_delegate: service.is_trusted_for_delegation()
                && self.trusts.path(&tgt.client, &service.name).lets_tgts_cross(),
        };
        let mut rules = vec!["delegation:D-04", "delegation:D-07"];
        if asks_forwardable && !flags.forwardable {
            rules.push("delegation:D-65");
        }
        let ticket = Ticket {
            client: tgt.client.clone(),
            service: spn.to_owned(),
            target: TicketTarget::Account(service.name.clone()),
            flags,
        };
        Reply::Ticket { ticket, rules }
    }
}
