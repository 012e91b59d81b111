//! Decides what a client may do in a package folder, on each node. SSIS014 and the model both take the result.

use super::files::{FileLocation, FolderFacts};
use super::rights::Rights;
use super::{ClientFacts, Survey, same_name};
use crate::words::accounts::{
    Account, acl_entry_covers_account, acl_entry_names_account, built_in_sid, is_unresolved_sid,
    normalize_account,
};

/// Built-in groups that no rule needs to know, except that they have the same SID on every node.
const OTHER_BUILT_IN_GROUPS: [&str; 5] =
    ["Backup Operators", "Guests", "Power Users", "Remote Desktop Users", "Remote Management Users"];

fn is_built_in(name: &str) -> bool {
    built_in_sid(name).is_some() || OTHER_BUILT_IN_GROUPS.iter().any(|group| same_name(group, name))
}

impl Survey {
    /// Returns the only node that knows an account such as `N1\EtlUsers`. `N1\Administrators` is known everywhere.
    pub(crate) fn node_of_account(&self, written: &str) -> Option<usize> {
        let account = Account::of(written);
        self.node(account.domain).filter(|_| !is_built_in(account.name))
    }

    /// Returns the only node on which a permission entry counts. A dot means the node that has the folder today.
    pub(crate) fn node_of_grantee(&self, folder: &FolderFacts, grantee: &str) -> Option<usize> {
        let account = Account::of(grantee);
        if account.domain == "." && !is_built_in(account.name) {
            return self.node_with(folder);
        }
        self.node_of_account(grantee)
    }

    /// Returns the node that has a folder today.
    pub(crate) fn node_with(&self, folder: &FolderFacts) -> Option<usize> {
        match folder.at {
            FileLocation::Local(node) => Some(node),
            FileLocation::Disk(disk) => {
                let role = &self.groups[self.resources[disk].group?];
                role.owner
                    .or(role.preferred.first().copied())
                    .or(self.resources[disk].owners.first().copied())
            }
            FileLocation::Share => None,
        }
    }

    /// Lists the nodes on which a client can have more rights in a folder than on any node.
    pub(crate) fn nodes_with_own_rights(&self, folder: &FolderFacts, client: &ClientFacts) -> Vec<usize> {
        let mut nodes =
            Vec::from_iter(folder.grantees().filter_map(|name| self.node_of_grantee(folder, name)));
        nodes.extend(client.principals.iter().filter_map(|group| self.node_of_account(group)));
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// Returns the rights of a client while `node` has the folder, or for `None` those that hold on every node.
    /// A SID that was not resolved to a name may be one of the user's groups, so it denies nothing.
    pub(crate) fn rights_on(
        &self,
        folder: &FolderFacts,
        client: &ClientFacts,
        node: Option<usize>,
    ) -> Rights {
        let is_known = |home: Option<usize>| home.is_none() || home == node;
        let groups = client.principals.iter().filter(|group| is_known(self.node_of_account(group)));
        let groups = Vec::from_iter(groups.map(|group| self.name_on_any_node(group)));

        folder.rights_of(|grantee| {
            let entry = self.name_on_any_node(grantee);
            is_known(self.node_of_grantee(folder, grantee))
                && (is_unresolved_sid(&entry)
                    || acl_entry_covers_account(&entry, &client.user)
                    || groups.iter().any(|group| acl_entry_names_account(&entry, group)))
        })
    }

    /// Returns `BUILTIN\Administrators` for `N1\Administrators`, and any other account unchanged.
    fn name_on_any_node(&self, written: &str) -> String {
        let account = Account::of(written);
        if self.node(account.domain).is_some() && is_built_in(account.name) {
            normalize_account(&format!(r"BUILTIN\{}", account.name))
        } else {
            written.to_owned()
        }
    }

    /// Removes from each node's DCOM permissions the local accounts of other nodes.
    pub(super) fn drop_foreign_dcom_accounts(&mut self) {
        for node in 0..self.nodes.len() {
            let Some(mut allowed) = self.nodes[node].dcom.take() else { continue };
            allowed.retain(|name| self.node_of_account(name).is_none_or(|home| home == node));
            self.nodes[node].dcom = Some(allowed);
        }
    }
}
