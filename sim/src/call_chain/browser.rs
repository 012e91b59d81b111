//! The call to SQL Server Browser, which precedes a delegated call to a named instance of Analysis Services
//! (`chains:C-62`).

use super::assumption::ChainAssumption;
use super::connect::{CallFailure, Connection};
use super::endpoint::ServiceEndpoint;
use super::fault::ChainFault;
use crate::delegation::account::Account;
use crate::delegation::hop::Mechanism;
use crate::delegation::spn;
use crate::model::fact::{ChainFact, FactOwner};

impl Connection<'_> {
    /// Fails if the estate shows that `from` gets no ticket for the browser service. What it leaves out is assumed
    /// to be in order.
    pub(super) fn reach_browser(&mut self, from: ServiceEndpoint<'_>) -> Result<(), CallFailure> {
        let Some(spn) = self.target.browser_spn(self.call) else { return Ok(()) };
        let faults = [self.diagnose_browser_spn(&spn), self.diagnose_browser_permission(from, &spn)];
        let causes = Vec::from_iter(faults.into_iter().flatten().map(|fault| self.cause(fault)));
        if !causes.is_empty() {
            return Err(self.fall_back_to_anonymous(causes));
        }

        self.assumptions.push(ChainAssumption::SqlBrowserReachable(spn));
        Ok(())
    }

    fn diagnose_browser_spn(&self, spn: &str) -> Option<ChainFault> {
        let computer = self.target.host_account();
        let mut holders = self.route.spn_owners(spn).1;
        let is_missing = holders.is_empty()
            && (self.route.states(&FactOwner::Spn(spn.to_owned()), ChainFact::SpnHolders)
                || self.states(&computer, ChainFact::Spns));

        holders.retain(|holder| !holder.eq_ignore_ascii_case(&computer));
        (is_missing || !holders.is_empty()).then(|| ChainFault::BrowserSpnMisplaced {
            spn: spn.to_owned(),
            computer,
            holders,
        })
    }

    /// The browser service needs the same kind of constrained delegation as the instance. A forwarded TGT needs none.
    fn diagnose_browser_permission(&self, from: ServiceEndpoint<'_>, spn: &str) -> Option<ChainFault> {
        if self.outcome.delegation_mechanism == Some(Mechanism::ForwardedTgt) {
            return None;
        }
        let requester = self.find_account(&from.network_account()?)?;
        let computer = self.find_account(&self.target.host_account())?;
        if has_on_list(requester, spn)
            || computer.allowed_to_act.iter().any(|one| requester.matches_trustee(one))
        {
            return None;
        }

        let uses_list = has_on_list(requester, self.outcome.spn.as_ref()?)
            && self.route.trusts.share_domain(&requester.name, &computer.name);
        let is_read = if uses_list {
            self.states(&requester.name, ChainFact::AllowedToDelegateTo)
        } else {
            self.states(&computer.name, ChainFact::AllowedToAct)
        };
        is_read.then(|| ChainFault::BrowserNotAllowed {
            account: requester.name.clone(),
            spn: spn.to_owned(),
            uses_list,
        })
    }

    fn states(&self, account: &str, fact: ChainFact) -> bool {
        self.route.states(&FactOwner::Account(account.to_owned()), fact)
    }
}

fn has_on_list(account: &Account, wanted: &str) -> bool {
    account.allowed_to_delegate_to.iter().any(|listed| spn::same(listed, wanted))
}
