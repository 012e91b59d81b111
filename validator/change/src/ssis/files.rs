//! The services, registry entries, configuration files and package folders of an SSIS layout.

use std::collections::BTreeMap;

use callboard_check::artefact::service_configuration::{Folder, FolderKind};
use callboard_check::survey::paths::{canonical, has_drive, is_in_cluster_storage, unc_host};
use callboard_check::survey::server_names::{is_local_server_name, split_server_name};
use callboard_check::words::names::same_name;
use serde_json::{Value as Json, json};

use super::choice::{Choice, disk_with};
use super::configuration::{self, add_folder, folders, location_of, name_of, set_location, usual_name};
use super::disks_in_use::intended_packages;
use super::merge::{add_local_folders, add_shared_stores, keep_names_in_use};
use super::{Disk, Layout, Obstacle, default_account, package_folder, shared_configuration};
use crate::object::find_or_insert_table;
use crate::{ClusterDescription, Key, Kind, Setting, TextFile, Value, Volume};

impl Choice<'_> {
    /// Configures SSIS on its nodes. `role` has the disk with the packages.
    pub(super) fn configure_nodes(
        &self,
        desired: &mut ClusterDescription,
        role: &str,
    ) -> Result<(), Obstacle> {
        let mut nodes = Vec::from_iter(
            self.nodes.iter().map(|node| self.cluster.estate().cluster.nodes[*node].name.as_str()),
        );
        nodes.sort_by_key(|node| self.node_of_instance() != Some(node));
        nodes.iter().for_each(|node| self.set_start_type(desired, node));
        let today = self.configuration_of_today(&nodes)?;
        let in_use = self.configuration_in_use(&nodes);

        for node in &nodes {
            let path = self.wanted_path(node, desired, role);
            let mut file = match self.read_file(node, &path, self.layout == Layout::NotClustered)? {
                // The local file of a node is idle while SSIS is clustered, so the shared one takes its place.
                Some(idle) if self.layout == Layout::NotClustered && self.resource.is_some() => {
                    self.merged(today.clone(), &idle)
                }
                Some(existing) => self.merged(existing, &today),
                None => today.clone(),
            };
            self.align_msdb(&mut file.text, &today.text);
            in_use.iter().for_each(|used| keep_names_in_use(&mut file.text, &used.text));
            let file = self.adapt(file, desired, role);

            self.add_package_folders(desired, &file, &nodes);
            desired.put_file(&self.volume_of(node, &path), &path, file);
            self.let_service_read(desired, node, &path)?;
            if canonical(&self.named_path(node)) != canonical(&path)
                || self.layout != Layout::NotClustered && desired.ssis_entry(node, self.version).is_none()
            {
                desired.set_ssis_entry(node, self.version, &path);
            }
        }
        Ok(())
    }

    fn set_start_type(&self, desired: &mut ClusterDescription, node: &str) {
        let name = self.version.ssis_names().service_name;
        let account = self.cluster.service(node, name).is_err().then(|| self.account_on(node));
        let service = find_or_insert_table(
            &mut desired.table_mut(Kind::Node, node)[Key::Services],
            Key::InstalledService,
            name,
        );
        service[Key::StartType] = json!(self.layout.start_type());
        service[Key::Stopped] = Json::Null;
        if let Some(account) = account {
            service[Key::ServiceAccount] = json!(account);
        }
    }

    /// Returns the account of the service on a node. A new installation gets that of the others.
    pub(super) fn account_on(&self, node: &str) -> String {
        let service = self.version.ssis_names().service_name;
        let nodes = std::iter::once(node.to_owned()).chain(self.cluster.description().names(Kind::Node));
        let mut accounts = nodes
            .map(|node| self.cluster.read(&Setting::ServiceAccount { node, service: service.to_owned() }));
        accounts
            .find(|account| *account != Value::None)
            .map_or_else(|| default_account(self.version), |account| account.to_string())
    }

    /// Returns the path of the file that the service of a node tries to read today.
    fn named_path(&self, node: &str) -> String {
        self.cluster.description().named_configuration(node, self.version)
    }

    /// Returns the path of the file that the clustered service is meant to read today.
    fn shared_path(&self) -> Option<&str> {
        let estate = self.cluster.estate();
        let intended = estate.intended.iter().find(|ssis| Some(ssis.resource) == self.resource)?;
        Some(&estate.files[intended.configuration_file?].path)
    }

    fn wanted_path(&self, node: &str, desired: &ClusterDescription, role: &str) -> String {
        if self.layout != Layout::NotClustered {
            let may_stay = |disk: Disk| {
                disk == self.disk
                    || self.request.drive.is_none()
                        && self.request.disk.is_none()
                        && desired.role_of(&disk.name) == role
            };
            let kept = self.shared_path().filter(|path| self.disk_of(path).is_some_and(may_stay));
            return kept.map_or_else(|| shared_configuration(&self.disk.root), str::to_owned);
        }
        let (named, current) = (self.named_path(node), self.cluster.description());
        let is_local = current
            .file_or_folder_value(&Setting::File(Volume::Local(node.to_owned()), named.clone()))
            .is_some();
        if is_local { named } else { current.file_of_setup(node, self.version) }
    }

    pub(super) fn disk_of(&self, path: &str) -> Option<Disk> {
        disk_with(self.cluster, path).or_else(|| self.disk.holds(path).then(|| self.disk.clone()))
    }

    pub(super) fn volume_of(&self, node: &str, path: &str) -> Volume {
        self.disk_of(path).map_or_else(|| Volume::Local(node.to_owned()), |disk| Volume::Disk(disk.name))
    }

    /// Returns a file if it has folders. One that `must_be_seen` and was skipped may have some.
    fn read_file(&self, node: &str, path: &str, must_be_seen: bool) -> Result<Option<TextFile>, Obstacle> {
        let current = self.cluster.description();
        let setting = Setting::File(self.volume_of(node, path), path.to_owned());
        let file = match current.file_or_folder_value(&setting) {
            Some(Value::File(file)) => Some(file),
            _ => current.file_on_share(path).cloned(),
        };
        let is_installed = self.cluster.service(node, self.version.ssis_names().service_name).is_ok();
        let can_be_collected =
            (has_drive(path) || unc_host(path).is_some()) && canonical(path).ends_with(".xml");
        if file.is_none()
            && must_be_seen
            && is_installed
            && can_be_collected
            && !self.request.may_assume
            && current.is_unseen(&setting)
        {
            return Err(Obstacle::UnreadFile(path.to_owned()));
        }

        match file {
            Some(file) if !folders(&file.text).is_empty() => Ok(Some(file)),
            Some(file) if !self.request.may_assume && self.may_list_other_folders(&file.text) => {
                Err(Obstacle::RejectedFile(path.to_owned()))
            }
            Some(_) | None => Ok(None),
        }
    }

    /// Finds the file that an entry means, if it lies on the witness disk or was saved as a text file.
    fn misplaced_file(&self, path: &str) -> Option<TextFile> {
        let current = self.cluster.description();
        let mut places = self.cluster.estate().resources.iter().flat_map(|disk| {
            [path.to_owned(), format!("{path}.txt")]
                .map(|path| Setting::File(Volume::Disk(disk.name.clone()), path))
        });
        places.find_map(|place| {
            let Value::File(file) = current.file_or_folder_value(&place)? else { return None };
            (!folders(&file.text).is_empty()).then_some(file)
        })
    }

    /// Whether a file that is not valid XML seems to list a folder that a new file would lack.
    fn may_list_other_folders(&self, text: &str) -> bool {
        let text = text.to_lowercase();
        let usual = [r"..\packages".to_owned(), package_folder(&self.disk.root).to_lowercase()];
        let values = |tag| text.split(tag).skip(1).filter_map(|rest| rest.split('<').next()).map(str::trim);
        let is_in_cluster = |server: &str| {
            let (host, _) = split_server_name(server);
            is_local_server_name(server)
                || self.cluster.node(&host).is_ok()
                || self.instance.is_some_and(|sql| same_name(sql.host, &host))
        };

        values("<servername>").count() > 1
            || !values("<servername>").all(is_in_cluster)
            || values("<storepath>").any(|path| !usual.iter().any(|one| one == path))
    }

    /// Returns a file with the folders that somebody has added to another one.
    fn merged(&self, mut file: TextFile, other: &TextFile) -> TextFile {
        if !configuration::is_unedited(&other.text) {
            add_shared_stores(&mut file.text, &other.text, self.cluster.estate());
            add_local_folders(&mut file.text, &other.text, self.cluster.estate());
        }
        file
    }

    /// Returns the file that the owner of SSIS names, or outside the cluster the first node.
    fn configuration_in_use(&self, nodes: &[&str]) -> Option<TextFile> {
        let estate = self.cluster.estate();
        let owner = self
            .resource
            .and_then(|ssis| self.cluster.owner(&estate.groups[estate.resources[ssis].group].name));
        let node = owner.or(nodes.first().copied())?;
        self.read_file(node, &self.named_path(node), false).ok()?
    }

    /// Returns the shared file, or else the first node's, with the stores of every other file that a node names.
    fn configuration_of_today(&self, nodes: &[&str]) -> Result<TextFile, Obstacle> {
        if let Some((path, node)) = self.shared_path().zip(nodes.first())
            && let Some(shared) = self.read_file(node, path, true)?
        {
            // A file that SSIS rejects serves no store.
            let named =
                nodes.iter().filter_map(|node| self.read_file(node, &self.named_path(node), false).ok()?);
            return Ok(named.fold(shared, |shared, other| self.merged(shared, &other)));
        }

        let mut merged: Option<TextFile> = None;
        for node in nodes {
            let path = self.named_path(node);
            let Some(file) = self.read_file(node, &path, true)?.or_else(|| self.misplaced_file(&path)) else {
                continue;
            };
            let text = &mut merged.get_or_insert_with(|| file.clone()).text;
            add_shared_stores(text, &file.text, self.cluster.estate());
            add_local_folders(text, &file.text, self.cluster.estate());
        }
        Ok(merged.unwrap_or_else(|| TextFile { text: configuration::of_setup(), is_utf16: false }))
    }

    /// Makes a file name the instance and a folder on the disk. Its other folders move there too, if they are local or
    /// their disk is in another role.
    fn adapt(&self, mut file: TextFile, desired: &ClusterDescription, role: &str) -> TextFile {
        self.set_server(&mut file.text);
        let before = folders(&file.text);
        let is_on_disk = |path: &str| self.disk_of(path).as_ref() == Some(&self.disk);
        let known = intended_packages(self.cluster, self.resource).filter(|path| is_on_disk(path));
        set_main_folder(
            &mut file.text,
            FolderKind::FileSystem,
            &known.map_or_else(|| package_folder(&self.disk.root), str::to_owned),
            is_on_disk,
            |path| unc_host(path).is_none(),
        );
        for folder in folders(&file.text).iter().rev().filter(|folder| folder.kind == FolderKind::FileSystem)
        {
            let path = location_of(folder).trim();
            // Outside the cluster, SSIS reaches the disks of any role on its node.
            let is_reachable = |disk: &Disk| {
                desired.role_of(&disk.name) == role
                    || disk.is_shared_volume()
                    || self.layout == Layout::NotClustered && self.own_role.is_none()
            };
            if let Some(end) = self
                .disk_of(path)
                .filter(|disk| !is_reachable(disk))
                .and_then(|disk| path.get(disk.root.len()..))
            {
                set_location(&mut file.text, folder, &format!("{}{end}", self.disk.root));
            }
        }
        self.move_local_folders(&mut file.text, &before);
        file
    }

    /// Gives each folder that is still local a place on the disk, under the name that users see. `before` has the
    /// folders of the unchanged file: two that shared a path go on sharing one.
    fn move_local_folders(&self, text: &mut String, before: &[Folder]) {
        let is_local = |folder: &Folder| {
            let path = location_of(folder).trim();
            folder.kind == FolderKind::FileSystem
                && !path.is_empty()
                && unc_host(path).is_none()
                && !is_in_cluster_storage(path)
                && self.disk_of(path).is_none()
        };
        let all = folders(text);
        let settled =
            before.iter().zip(&all).filter(|(_, now)| now.kind == FolderKind::FileSystem && !is_local(now));
        let mut places = BTreeMap::from_iter(
            settled.map(|(old, now)| (canonical(location_of(old)), location_of(now).to_owned())),
        );
        for folder in all.iter().rev().filter(|folder| is_local(folder)) {
            let name =
                name_of(folder).trim().replace(|c: char| !c.is_alphanumeric() && !" -".contains(c), "_");
            let wanted =
                format!(r"{}\SSIS\{}", self.disk.root, if name.is_empty() { "Packages" } else { &name });
            let mut paths =
                std::iter::once(wanted.clone()).chain((2..).map(|number| format!("{wanted} {number}")));
            let free = paths
                .find(|path| places.values().all(|used| canonical(used) != canonical(path)))
                .unwrap_or_default();
            set_location(text, folder, places.entry(canonical(location_of(folder))).or_insert(free));
        }
    }
}

/// Unless a folder `is_right`, changes one that `may_be_replaced`, preferably Setup's, or else adds one.
fn set_main_folder(
    text: &mut String,
    kind: FolderKind,
    location: &str,
    is_right: impl Fn(&str) -> bool,
    may_be_replaced: impl Fn(&str) -> bool,
) {
    let all: Vec<Folder> = folders(text).into_iter().filter(|folder| folder.kind == kind).collect();
    if all.iter().any(|folder| is_right(location_of(folder))) {
        return;
    }
    let replaceable = all.iter().filter(|folder| may_be_replaced(location_of(folder)));
    match replaceable.min_by_key(|folder| !same_name(name_of(folder), usual_name(kind))) {
        Some(folder) => set_location(text, folder, location),
        None => add_folder(text, kind, usual_name(kind), location),
    }
}
