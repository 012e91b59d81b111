//! The permissions on the folders of an SSIS layout. The procedure only adds to them.

use std::collections::BTreeSet;

use callboard_check::survey::rights::{ReadAccess, Rights};
use callboard_check::words::accounts::{
    ADMINISTRATORS, Account, built_in_sid, is_all_users, is_of_windows_itself, normalize_account,
    same_account, split_accounts,
};
use callboard_check::words::keywords::READ_AND_EXECUTE;

use super::choice::Choice;
use super::configuration::{folders, location_of};
use super::stores::{PackageFolder, StoreMove, is_made_by_setup};
use super::{FOLDER_RIGHT, Obstacle};
use crate::object::{list_as_strings, list_items, text_or_empty};
use crate::storage::rights_of_letters;
use crate::{ClusterDescription, Key, Kind, LiveCluster, TextFile, Volume, format_icacls_rights, parent_of};

struct Grant {
    account: String,
    rights: Vec<String>,
}

impl ClusterDescription {
    fn grants(&self, volume: &Volume, path: &str) -> Vec<Grant> {
        let mut all = Vec::new();
        for grant in list_items(&self.folder_table(volume, path)[Key::Grants]) {
            for account in split_accounts(text_or_empty(&grant[Key::GrantTo])) {
                all.push(Grant {
                    account: normalize_account(account),
                    rights: list_as_strings(&grant[Key::Rights]),
                });
            }
        }
        all
    }

    /// Returns the rights that an account has after a grant, as `icacls` writes them; `None` if it adds nothing.
    fn widened(&self, volume: &Volume, path: &str, grant: &Grant) -> Option<String> {
        let own =
            self.grants(volume, path).into_iter().filter(|one| same_account(&one.account, &grant.account));
        let held = Vec::from_iter(own.flat_map(|one| one.rights));
        let both = format_icacls_rights(&[&held[..], &grant.rights].concat());
        (both != format_icacls_rights(&held)).then_some(both)
    }

    fn add_grant(&mut self, volume: &Volume, path: &str, grant: &Grant) {
        if let Some(letters) = self.widened(volume, path, grant) {
            self.put_grant(volume, path, &grant.account, &rights_of_letters(&letters));
        }
    }

    /// Lists the grants on an old folder, without those that Windows and Setup put there.
    fn grants_to_users(&self, folder: &PackageFolder) -> Vec<Grant> {
        let mut all = folder.volume.as_ref().map_or_default(|volume| self.grants(volume, &folder.path));
        all.retain(|grant| {
            let may_write = grant.rights.iter().any(|right| Rights::of(right).write);
            let is_default = is_of_windows_itself(&grant.account)
                || [ADMINISTRATORS, "LocalSystem"].iter().any(|own| same_account(own, &grant.account))
                || is_all_users(&grant.account) && is_made_by_setup(&folder.path) && !may_write;
            !is_default
        });
        all
    }

    /// Whether a grant can be repeated on a shared disk. The other nodes know no local account, and what all users
    /// inherit on a local drive must not open a disk that somebody has closed.
    fn can_carry(&self, grant: &Grant) -> bool {
        let domain = Account::of(&grant.account).domain;
        if is_all_users(&grant.account) {
            return ["F", "M"].contains(&format_icacls_rights(&grant.rights).as_str());
        }
        built_in_sid(&grant.account).is_some()
            || domain != "." && !self.has(Kind::Node, domain) && !grant.account.starts_with("S-1-")
    }
}

/// Gives each new package folder the rights that users had on the old ones.
pub(super) fn carry_over(cluster: &LiveCluster, desired: &mut ClusterDescription) {
    let current = cluster.description();
    let mut old_folders =
        cluster.listed_stores().into_iter().filter_map(|store| store.folder).chain(cluster.served_folders());
    if old_folders.all(|one| current.grants_to_users(&one.folder).is_empty()) {
        return;
    }
    // The planner reports an estate that cannot be simulated.
    let Ok(after) = LiveCluster::new(desired.clone(), ClusterDescription::default()) else { return };
    for StoreMove { from, to, .. } in cluster.store_moves(&after) {
        let Some(volume) = to.volume.filter(|volume| current.are_folder_rights_known(volume, &to.path))
        else {
            continue;
        };
        for grant in
            from.iter().flat_map(|old| current.grants_to_users(old)).filter(|one| current.can_carry(one))
        {
            desired.add_grant(&volume, &to.path, &grant);
        }
    }
}

impl StoreMove {
    /// Names the accounts that have rights on an old folder which nothing gives them on the new one.
    pub fn accounts_left_behind(
        &self,
        before: &ClusterDescription,
        after: &ClusterDescription,
    ) -> BTreeSet<String> {
        let is_lost = |grant: &Grant| {
            self.to.volume.as_ref().is_none_or(|volume| after.widened(volume, &self.to.path, grant).is_some())
        };
        let old = self.from.iter().flat_map(|old| before.grants_to_users(old));
        old.filter(is_lost).map(|grant| grant.account).collect()
    }

    /// Whether an old folder may hold packages, and its permissions are not known.
    pub fn has_unread_rights(&self, before: &ClusterDescription) -> bool {
        self.from.iter().any(|PackageFolder { volume, path }| {
            volume.as_ref().is_none_or(|volume| {
                before.grants(volume, path).is_empty() && !before.is_without_packages(volume, path)
            })
        })
    }
}

impl Choice<'_> {
    /// Adds the folders of a file that the disk lacks. An existing folder keeps its rights, and gains a named group.
    pub(super) fn add_package_folders(
        &self,
        desired: &mut ClusterDescription,
        file: &TextFile,
        nodes: &[&str],
    ) {
        let (current, volume) = (self.cluster.description(), Volume::Disk(self.disk.name.clone()));
        let served = self.cluster.served_folders();
        for folder in folders(&file.text)
            .iter()
            .filter(|folder| self.disk_of(location_of(folder)).as_ref() == Some(&self.disk))
        {
            let path = location_of(folder).trim().trim_end_matches('\\');
            let is_new = !current.has_folder(&volume, path);
            let is_served = served.iter().any(|one| one.folder.is_at(&volume, path));
            let mut accounts = BTreeSet::from_iter(self.request.managers.map(normalize_account));
            if is_new || !is_served && current.are_folder_rights_known(&volume, path) {
                accounts.insert(ADMINISTRATORS.to_owned());
                accounts.extend(nodes.iter().map(|node| normalize_account(&self.account_on(node))));
            }
            for account in accounts {
                desired.add_grant(&volume, path, &Grant { account, rights: vec![FOLDER_RIGHT.to_owned()] });
            }
        }
    }

    /// Lets the service of a node read the folder of its file, unless it can read the file today.
    pub(super) fn let_service_read(
        &self,
        desired: &mut ClusterDescription,
        node: &str,
        path: &str,
    ) -> Result<(), Obstacle> {
        let (current, volume) = (self.cluster.description(), self.volume_of(node, path));
        let account = normalize_account(&self.account_on(node));
        let access = |readers: &[String]| {
            ReadAccess::of(readers, node, self.version.ssis_names().service_name, Some(&account))
        };
        let today = current.file_readers(&volume, path).map(|readers| access(&readers));
        let is_new = volume.kind() == Kind::Resource && !current.has_folder(&volume, path);
        if !is_new && today.is_none_or(|today| today == ReadAccess::Granted) {
            return Ok(());
        }
        let is_closed = |folder: &&str| {
            let mut grants = current.grants(&volume, folder);
            grants.retain(|grant| grant.rights.iter().any(|right| Rights::of(right).read));
            let readers = Vec::from_iter(grants.into_iter().map(|grant| grant.account));
            current.are_folder_rights_known(&volume, folder) && access(&readers) != ReadAccess::Granted
        };
        match parent_of(path).filter(is_closed) {
            Some(folder) => desired.add_grant(
                &volume,
                folder,
                &Grant { account, rights: vec![READ_AND_EXECUTE.to_owned()] },
            ),
            None if today == Some(ReadAccess::Denied) && !self.request.may_assume => {
                return Err(Obstacle::ClosedFile { path: path.to_owned(), account });
            }
            None => {}
        }
        Ok(())
    }
}
