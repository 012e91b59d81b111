//! The SSIS service in a cluster from `new cluster`: before and after Microsoft's procedure, with its files.

use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::ssis::{
    self as procedure, FOLDER_RIGHT, Layout, OWN_ADDRESS, OWN_DISK, OWN_NAME, RESOURCE, configuration,
};
use callboard_validator::words::accounts::ADMINISTRATORS;

use super::draft::Draft;

pub(super) const DEFAULT_VERSION: &str = "2022";
pub(super) const DEFAULT_DRIVE: &str = "S";

#[derive(Clone, Copy)]
pub(super) struct Ssis<'a> {
    pub(super) version: SqlVersion,
    pub(super) drive: char,
    /// The disk resource of that drive.
    pub(super) disk: Option<&'a str>,
    pub(super) sql_role: Option<&'a str>,
    pub(super) layout: Layout,
    /// Its own network name and IP address.
    pub(super) own_name: Option<(&'a str, &'a str)>,
    /// False for the cluster as it is before the procedure.
    pub(super) is_configured: bool,
}

impl Ssis<'_> {
    fn is_clustered(self) -> bool {
        self.is_configured && self.layout != Layout::NotClustered
    }

    fn shared_configuration(self) -> String {
        procedure::shared_configuration(&format!("{}:", self.drive))
    }

    /// Continues the table of a node.
    pub(super) fn add_to_node(self, draft: &mut Draft, server: &str) {
        let names = self.version.ssis_names();
        let local = self.version.default_configuration_file();
        let (variant, path, start_type) = if self.is_clustered() {
            (self.drive.to_string(), self.shared_configuration(), self.layout.start_type())
        } else {
            ("default".to_owned(), local.clone(), Layout::NotClustered.start_type())
        };
        let export = format!(
            "Windows Registry Editor Version 5.00\r\n\r\n[HKEY_LOCAL_MACHINE\\{}]\r\n@=\"{}\"\r\n",
            names.configuration_key,
            path.replace('\\', r"\\")
        );
        draft.attach("registry", format!("ssis-{}-{variant}.reg", names.number), export);
        draft
            .named("node.service", names.service_name)
            .set("start-type", start_type)
            .set("account", procedure::default_account(self.version));
        draft.table("[[node.file]]").set("path", local);
        if self.is_configured && !self.is_clustered() {
            self.attach_configuration(draft, server);
        } else {
            draft.attach("from", "ssis-default.ini.xml".to_owned(), configuration::of_setup());
        }
    }

    fn package_folder(self) -> String {
        procedure::package_folder(&format!("{}:", self.drive))
    }

    fn attach_configuration(self, draft: &mut Draft, server: &str) {
        let name = format!("ssis-{server}-{}.ini.xml", self.drive);
        draft.attach("from", name, configuration::with_stores(server, &self.package_folder()));
    }

    /// Continues the table of the disk that gets the configuration and the packages.
    pub(super) fn add_to_disk(self, draft: &mut Draft, server: &str) {
        draft.set("volumes", vec![format!("{}:", self.drive)]);
        if self.is_clustered() {
            draft.table("[[resource.file]]").set("path", self.shared_configuration());
            self.attach_configuration(draft, server);
        } else {
            draft.set("file", Vec::<String>::new());
        }
        if !self.is_configured {
            return;
        }
        draft.table("[[resource.folder]]").set("path", self.package_folder());
        for account in [procedure::default_account(self.version).as_str(), ADMINISTRATORS] {
            draft.table("[[resource.folder.grant]]").set("to", account).set("rights", vec![FOLDER_RIGHT]);
        }
        draft.assume("local administrators manage the packages, with Management Studio on a workstation");
    }

    /// Adds the service and its user. `server` is the network name of SQL Server.
    pub(super) fn add_service(self, draft: &mut Draft, server: &str, owner: &str, disk: &str) {
        draft.named("client", "WORKSTATION").set("user", "dba").set("groups", vec![ADMINISTRATORS]);
        if !self.is_configured {
            return;
        }
        let names = self.version.ssis_names();
        if self.is_clustered() {
            self.add_resources(draft, server, owner, disk);
        } else {
            draft.summary += ", and SSIS on each node outside the cluster";
        }
        draft.assume(format!("SSIS {} is installed on every server, its files go on drive {}:, and SQL Server is a default instance", names.name, self.drive));
    }

    fn add_resources(self, draft: &mut Draft, server: &str, owner: &str, disk: &str) {
        let own_role = self.own_name.filter(|_| self.layout == Layout::OwnRole);
        let (role, mut providers) = match own_role {
            None => (self.sql_role.unwrap_or(server), vec!["SQL Server", disk]),
            Some((name, _)) => {
                draft.named("group", name).set("owner-node", owner);
                let disk = self.disk.unwrap_or(OWN_DISK);
                draft.resource(name, disk, "Physical Disk");
                self.add_to_disk(draft, server);
                (name, vec![disk])
            }
        };
        let restart_action = self.layout.restart_action();
        if let Some((name, address)) = self.own_name {
            draft
                .resource(role, OWN_ADDRESS, "IP Address")
                .set("address", address)
                .set_if_given("restart-action", restart_action);
            draft
                .resource(role, OWN_NAME, "Network Name")
                .set("dns-name", name)
                .set("depends-on", vec![OWN_ADDRESS])
                .set_if_given("restart-action", restart_action);
            providers.push(OWN_NAME);
        }
        let names = self.version.ssis_names();
        draft
            .resource(role, RESOURCE, "Generic Service")
            .set("service-name", names.service_name)
            .set("depends-on", providers)
            .set_if_given("restart-action", restart_action);
        draft
            .table("[ssis]")
            .set("placement", if own_role.is_some() { "different-group" } else { "same-group" });
        draft.table("[[checkpoint]]").set("resource", RESOURCE).set("key", names.configuration_key);
        draft.summary +=
            if own_role.is_some() { ", and SSIS in its own role" } else { ", and SSIS in the same role" };
    }
}
