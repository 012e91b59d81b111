//! Words the faults that were read, and that are not among the causes of a chain's result.

use callboard_diagnosis::chains::causes::RankedCause;
use callboard_diagnosis::chains::warnings::Warning;
use callboard_diagnosis::chains::without_repeats;
use callboard_diagnosis::reference::symptoms::describe_state;
use callboard_sim::model::logon_check::{CheckKind, Concern, LogonCheck};

use super::described::DescribedChain;
use super::error::describe_row;
use super::wording::{CallChainDescriber, display_server};

impl<'a> CallChainDescriber<'a> {
    pub(super) fn with_warnings(
        self,
        mut chain: DescribedChain,
        listed: &[RankedCause<'a>],
    ) -> DescribedChain {
        let warnings = self.simulated().warnings(listed);
        chain.is_at_risk = warnings.iter().any(|warning| warning.concern() == Concern::MayStop);
        chain.json.warnings = without_repeats(warnings.iter().map(|warning| self.describe_warning(warning)));
        chain
    }

    fn describe_warning(self, warning: &Warning<'_>) -> String {
        match warning {
            Warning::Row { row, call } => {
                let cause = describe_row(row, call);
                let cure = cause.cure.filter(|_| warning.concern() == Concern::MayStop);
                cure.map_or_else(|| cause.text.clone(), |cure| format!("{}; {cure}", cause.text))
            }
            Warning::Check(check) => self.describe_check(check),
            Warning::State { account, state } => format!(
                "the account {} {}, so it cannot log on again; what already runs under it may go on working",
                self.display_account(account),
                describe_state(*state)
            ),
            Warning::SensitiveService(account) => format!(
                "the service account {} is marked as sensitive; Samba then refuses its constrained delegation, and no source says whether Windows does",
                self.display_account(account)
            ),
        }
    }

    fn describe_check(self, check: &LogonCheck) -> String {
        let on = check.computer.as_ref().map_or_default(|name| format!(" on {}", display_server(name)));
        let of = check.account.as_ref().map_or_default(|name| format!(" of {}", self.display_account(name)));
        let detail = check.detail.as_ref().map_or_default(|text| format!(": {text}"));
        match check.kind {
            CheckKind::SqlcheckWarning => format!("SQLCHECK reports{on}{detail}"),
            CheckKind::SqlcheckCritical => format!("SQLCHECK reports as critical{on}{detail}"),
            CheckKind::ProviderOrder => format!(
                "IIS{on} lists NTLM before Negotiate, so some clients may not use Kerberos; put Negotiate first"
            ),
            CheckKind::ExpirationDate => {
                format!("every logon{of} fails after the account's expiration date{detail}")
            }
            kind => format!("the check `{}`{of} has failed{on}{detail}", kind.name()),
        }
    }
}
