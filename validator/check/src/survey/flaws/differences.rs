//! The table of what must be the same on a node as on the one that runs the role now.

use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::service::instance_of_engine_service;

use super::instances::has_start_type;
use super::{FlawSearch, Placement};
use crate::document::estate::{NodeDocument, ServiceDocument};
use crate::document::replica::ReplicaDocument;
use crate::source::Located;
use crate::survey::same_name;
use crate::words::accounts::same_account;
use crate::words::names::DEFAULT_INSTANCE;

/// What one node has for a resource.
#[derive(Clone, Copy)]
pub(super) enum Side<'a> {
    /// With its service, if it is a stand-alone instance.
    Replica(&'a ReplicaDocument, Option<&'a ServiceDocument>),
    ClusteredInstance(&'a NodeDocument, &'a ServiceDocument),
    /// With the name of the resource.
    Ssis(&'a NodeDocument, &'a Located<String>),
}

enum Comparison {
    /// The import has compared facts that the estate does not keep, and lists what a replica lacks.
    Listed(fn(&ReplicaDocument) -> &[Located<String>]),
    /// Compares a side with the running one, and returns the subject of the flaw.
    Stated(for<'a> fn(Side<'a>, Side<'a>) -> Option<Located<&'a String>>),
}

const MUST_MATCH: &[(FlawKind, Comparison)] = &[
    (FlawKind::NotTrustworthy, Comparison::Listed(|replica| &replica.lacks_trustworthy)),
    (FlawKind::OtherOwner, Comparison::Listed(|replica| &replica.lacks_owner)),
    (FlawKind::MasterKeyClosed, Comparison::Listed(|replica| &replica.lacks_master_key)),
    (FlawKind::ClrDisabled, Comparison::Listed(|replica| &replica.lacks_clr)),
    (FlawKind::LoginDenied, Comparison::Listed(|replica| &replica.denied_logins)),
    (FlawKind::LoginLacksRights, Comparison::Listed(|replica| &replica.lacks_rights)),
    (FlawKind::OtherDataFolder, Comparison::Listed(|replica| &replica.lacks_data_folders)),
    (FlawKind::OtherCollation, Comparison::Stated(collation)),
    (FlawKind::SelfSignedCertificate, Comparison::Stated(certificate)),
    (FlawKind::OtherAccount, Comparison::Stated(account)),
    (FlawKind::BrowserNotStarted, Comparison::Stated(browser)),
    (FlawKind::DefaultDcomAccess, Comparison::Stated(dcom_access)),
];

fn collation<'a>(own: Side<'a>, running: Side<'a>) -> Option<Located<&'a String>> {
    let (Side::Replica(own, _), Side::Replica(running, _)) = (own, running) else { return None };
    let running = running.collation.text()?;
    own.collation.located().filter(|own| !same_name(own.value, running))
}

fn certificate<'a>(own: Side<'a>, running: Side<'a>) -> Option<Located<&'a String>> {
    let (Side::Replica(_, Some(own)), Side::Replica(_, Some(running))) = (own, running) else { return None };
    let differs = same_name(own.certificate.text()?, "self-signed")
        && same_name(running.certificate.text()?, "present");
    own.name.located().filter(|_| differs)
}

fn account<'a>(own: Side<'a>, running: Side<'a>) -> Option<Located<&'a String>> {
    let (Side::ClusteredInstance(_, own), Side::ClusteredInstance(_, running)) = (own, running) else {
        return None;
    };
    let running = running.account.text()?;
    own.account.located().filter(|own| !same_account(own.value, running))
}

/// A listener has a fixed port, so only a named clustered instance needs it.
fn browser<'a>(own: Side<'a>, running: Side<'a>) -> Option<Located<&'a String>> {
    let (Side::ClusteredInstance(own, engine), Side::ClusteredInstance(running, _)) = (own, running) else {
        return None;
    };
    let browser_of = |node: &'a NodeDocument| {
        let mut services = node.service.iter().map(|service| &service.value);
        services.find(|service| service.name.text().is_some_and(|name| same_name(name, "SQLBrowser")))
    };
    let own = browser_of(own)?;
    let differs = !same_name(instance_of_engine_service(engine.name.text()?)?, DEFAULT_INSTANCE)
        && has_start_type(browser_of(running)?, "Automatic")
        && (has_start_type(own, "Disabled") || has_start_type(own, "Manual"));
    own.name.located().filter(|_| differs)
}

fn dcom_access<'a>(own: Side<'a>, running: Side<'a>) -> Option<Located<&'a String>> {
    let (Side::Ssis(own, name), Side::Ssis(running, _)) = (own, running) else { return None };
    let differs = own.default_dcom_access.value()?.0
        && own.dcom_access.value().is_none()
        && !running.dcom_access.value()?.is_empty();
    differs.then(|| name.as_ref())
}

impl<'a> FlawSearch<'a> {
    pub(super) fn check_differences(&mut self, at: Placement, own: Side<'a>, running: Side<'a>) {
        for (kind, comparison) in MUST_MATCH {
            match comparison {
                Comparison::Listed(list) => {
                    let Side::Replica(replica, _) = own else { continue };
                    list(replica).iter().for_each(|item| self.add(at, *kind, &item.value, item.place));
                }
                Comparison::Stated(compare) => {
                    if let Some(subject) = compare(own, running) {
                        self.add(at, *kind, subject.value, subject.place);
                    }
                }
            }
        }
    }

    pub(super) fn check_ssis_nodes(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        let Some(owner) = self.owner_of(role).filter(|_| survey.is_ssis(resource)) else { return };
        let side =
            |node: usize| Side::Ssis(&survey.document.node[node].value, &survey.resources[resource].name);
        for &node in survey.possible_owners_of_role(role) {
            self.check_differences(Placement { resource, node }, side(node), side(owner));
        }
    }
}
