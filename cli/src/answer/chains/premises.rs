//! Words the unread facts on which a fix rests.

use callboard_sim::call_chain::FixPremise;
use callboard_sim::model::fact::ChainFact;
use callboard_validator::document::keys::Key;

use super::checks::Subject;
use super::described::PremiseClauses;
use super::facts::Row;
use super::wording::CallChainDescriber;
use crate::json::chains::ChainQuestionV1;

impl CallChainDescriber<'_> {
    pub(super) fn describe_premise(self, premise: &FixPremise) -> (ChainQuestionV1, PremiseClauses) {
        let Row { assumed, check, .. } = self.describe_fact(&premise.owner, premise.fact);
        let to = Subject::new(self, &premise.owner).to;
        let has_default_port =
            to.type_info().has_sql_logins && to.service.port.is_none() && to.service.instance_name.is_none();
        let question = ChainQuestionV1 {
            key: Key::of_fact(premise.fact).name(),
            text: format!("whether {assumed}"),
            command: check.command.clone(),
            run_on: check.run_on.clone(),
        };
        (
            question,
            PremiseClauses {
                noun: noun(premise.fact, has_default_port),
                odds: premise.odds,
                good_output: (premise.fact == ChainFact::HasAesKeys).then_some("False"),
                assumed,
                command: check.command,
                run_on: check.run_on,
            },
        )
    }
}

fn noun(fact: ChainFact, has_default_port: bool) -> &'static str {
    use ChainFact::*;
    match fact {
        Host => "aliases",
        CnameOf => "CNAME records",
        Port | Instance if has_default_port => "ports (1433 is assumed)",
        Port | Instance | IncludePortInSpn => "ports",
        SpnHolders | Spns => "SPNs",
        CredentialGuard => "Credential Guard",
        Forwardable | ForwardsTicket | ImpersonationLevel => "ticket forwarding",
        AutomaticLogon => "the intranet zone",
        ServiceAccount => "service accounts",
        User => "the user's account",
        Computer => "the user's computer",
        AccountControl => "account flags",
        LockedOut | AccountExpired | PasswordExpired => "locked or expired accounts",
        MemberOf => "Protected Users",
        TokenGroupsReadable | AllowedToAuthenticate => "permissions in AD",
        AllowedToDelegateTo | AllowedToAct => "delegation lists",
        KdcUpdate | DefaultEncTypes | KdcEncTypes | EncTypes => "encryption types",
        HasAesKeys => "AES keys",
        Ntlm => "the NTLM policy",
        OneWay | TgtDelegation | SelectiveAuthentication | NameSuffixes => "trusts",
        AcceptedProtocols | OfferedProtocol => "enabled protocols",
        KernelMode | AppPoolCredentials => "kernel mode",
        CallAs | ExecuteAs => "the way of logging on",
        Driver => "the driver",
    }
}
