//! The questions about a cluster, and the estate that the answers give.

use callboard_sim::model::version::SqlVersion;
use callboard_sim::model::version::WindowsVersion;
use callboard_text::phrases::join_list;
use callboard_validator::change::ssis::{Layout::OwnRole, PLACEHOLDER_NAME};
use clap::ValueEnum;

use super::draft::Draft;
use super::invalid;
use super::questions::Answers;
use super::replies::given_name;
use super::ssis::{self, Ssis};
use crate::commands::options::ssis::{LayoutOption as Layout, SsisOptions};
use crate::error::Error;

const DEFAULT_RELEASE: &str = "2022";
const CORE_GROUP: &str = "Cluster Group";
const WITNESS: &str = "Witness";
const WITNESS_SHARE: &str = r"\\WITNESS-SERVER\witness";
const SHARED_DISK: &str = "Shared disk";
const SSIS_ADDRESS: &str = "192.0.2.20";
const MAIN_SITE: &str = "Main";
const FAR_SITE: &str = "Recovery";

#[derive(Debug, Default, PartialEq, clap::Args)]
pub(crate) struct ClusterAnswers {
    /// Which servers are in the cluster? Begin with the active one
    #[arg(long, value_name = "SQL1,SQL2")]
    servers: Option<String>,
    /// What runs on the cluster?
    #[arg(long, value_enum)]
    role: Option<Role>,
    /// What is its name? For an FCI, give the network name
    #[arg(long, value_name = "Sales")]
    name: Option<String>,
    /// Which of the servers, if any, are asynchronous replicas at a DR site?
    #[arg(long, visible_alias = "dr", value_name = "SQL3")]
    far: Option<String>,
    /// Which witness does the cluster have?
    #[arg(long, value_enum)]
    witness: Option<Witness>,
    /// Which modes do the AG replicas at the main site use?
    #[arg(long, value_enum)]
    failover: Option<Failover>,

    /// Which servers, if any, have no vote?
    #[arg(long, value_name = "SQL3")]
    no_vote: Option<String>,
    /// Which version of Windows Server do the servers run?
    // The help shows `--windows-server`, which every command has.
    #[arg(long, hide = true, value_parser = WindowsVersion::ALL.map(|(_, name)| name))]
    release: Option<String>,
    /// Do you want to cluster Integration Services (SSIS) with the FCI?
    #[arg(long, value_enum)]
    ssis: Option<Layout>,
    #[command(flatten)]
    ssis_options: SsisOptions,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Role {
    /// An Always On availability group (AG)
    #[value(alias = "ag")]
    AvailabilityGroup,
    /// A SQL Server failover cluster instance (FCI), on a shared disk
    #[value(alias = "fci")]
    ClusteredInstance,
    /// A file server, on a shared disk
    FileServer,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Witness {
    /// No witness
    None,
    /// A file share at the main site
    FileShare,
    /// A file share at the DR site
    FileShareFar,
    /// A file share at a third site
    FileShareElsewhere,
    /// A cloud witness
    Cloud,
    /// A shared disk
    Disk,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Failover {
    /// Synchronous commit, automatic failover
    Automatic,
    /// Synchronous commit, manual failover
    Manual,
    /// Asynchronous commit
    Asynchronous,
}

/// The answers, with their lists split and checked.
struct Cluster<'a> {
    name: &'a str,
    near: Vec<&'a str>,
    far: Vec<&'a str>,
    ssis: Option<Ssis<'a>>,
    draft: Draft,
}

fn split(list: Option<&str>) -> Vec<&str> {
    let words = given_name(list).unwrap_or_default().split(|c: char| c.is_whitespace() || ",;".contains(c));
    words.filter(|word| !["", "and", "none"].iter().any(|filler| word.eq_ignore_ascii_case(filler))).collect()
}

fn has(list: &[&str], name: &str) -> bool {
    list.iter().any(|one| one.eq_ignore_ascii_case(name))
}

impl Answers for ClusterAnswers {
    const COMMAND: &str = "cluster";

    fn default_of(option: &str) -> Option<&'static str> {
        match option {
            "--servers" => None,
            "--role" => Some("availability group"),
            "--sql-role" => Some("its network name"),
            "--ssis-name" => Some("none, or a placeholder in its own role"),
            "--name" | "--ssis-disk" | "--ssis-address" => Some("a placeholder"),
            "--ssis" => Some("no"),
            "--ssis-version" => Some(ssis::DEFAULT_VERSION),
            "--ssis-drive" => Some(ssis::DEFAULT_DRIVE),
            "--witness" => Some("unknown"),
            "--failover" => Some("automatic"),
            "--release" => Some(DEFAULT_RELEASE),
            _ => Some("none"),
        }
    }

    fn applies(&self, option: &str) -> bool {
        match option {
            "--far" => self.role != Some(Role::FileServer),
            "--ssis" => self.role == Some(Role::ClusteredInstance) && split(self.far.as_deref()).is_empty(),
            "--ssis-version" | "--ssis-drive" | "--ssis-disk" | "--sql-role" => self.has_ssis(),
            "--ssis-name" => matches!(self.ssis, Some(Layout::OwnRole | Layout::SameRole)),
            "--ssis-address" => self.ssis == Some(Layout::OwnRole) || self.ssis_options.has_name(),
            "--failover" => self.role.is_none_or(|role| role == Role::AvailabilityGroup),
            _ => true,
        }
    }

    fn to_draft(&self, release: Option<WindowsVersion>) -> Result<Draft, Error> {
        let ssis = self.checked_ssis()?;
        let mut draft = self.describe(release, ssis)?;
        if let Some(ssis) = ssis {
            let before = self.describe(release, Some(Ssis { is_configured: false, ..ssis }))?;
            draft.before = Some(before.to_text());
            draft.attachments.extend(before.attachments);
        }
        Ok(draft)
    }
}

impl ClusterAnswers {
    fn has_ssis(&self) -> bool {
        self.ssis.is_some_and(|layout| layout != Layout::None)
    }

    fn checked_ssis(&self) -> Result<Option<Ssis<'_>>, Error> {
        let Some(layout) = self.ssis.and_then(Layout::to_layout) else { return Ok(None) };
        if self.role.is_some_and(|role| role != Role::ClusteredInstance)
            || !split(self.far.as_deref()).is_empty()
        {
            return Err(invalid(
                "--ssis",
                "it needs a failover cluster instance at one site; import any other cluster",
            ));
        }
        if given_name(self.name.as_deref())
            .is_some_and(|name| name.trim().contains(|c: char| !c.is_alphanumeric() && !"-_".contains(c)))
        {
            return Err(invalid(
                "--ssis",
                "SSIS connects to the name of the role, so give the network name of SQL Server as --name",
            ));
        }
        let request = self.ssis_options.to_request(Some(layout))?;
        let is_named = request.name.is_some() || request.address.is_some() || layout == OwnRole;
        Ok(Some(Ssis {
            version: request
                .version
                .or(SqlVersion::named(ssis::DEFAULT_VERSION))
                .expect("the default is a version"),
            drive: request.drive.or(ssis::DEFAULT_DRIVE.parse().ok()).expect("the default is a letter"),
            disk: request.disk,
            sql_role: request.sql_role,
            layout,
            own_name: is_named
                .then(|| (request.name.unwrap_or(PLACEHOLDER_NAME), request.address.unwrap_or(SSIS_ADDRESS))),
            is_configured: true,
        }))
    }

    fn describe(&self, release: Option<WindowsVersion>, ssis: Option<Ssis<'_>>) -> Result<Draft, Error> {
        let servers = split(self.servers.as_deref());
        let far = split(self.far.as_deref());
        let no_vote = split(self.no_vote.as_deref());
        self.check(&servers, &far, &no_vote)?;
        let role = self.role.unwrap_or(if ssis.is_some() {
            Role::ClusteredInstance
        } else {
            Role::AvailabilityGroup
        });
        let (kind, default_name) = match role {
            Role::AvailabilityGroup => ("an availability group", "AG1"),
            Role::ClusteredInstance => ("a failover cluster instance", "SQLFCI"),
            Role::FileServer => ("a file server", "FILES"),
        };
        let mut draft = Draft::default();
        draft.summary = format!("{kind} on {}", join_list(servers.iter().map(ToString::to_string), "and"));
        let release = self.release.as_deref().or(release.map(WindowsVersion::name));
        if release.is_none() {
            draft.assume(format!("it is Windows Server {DEFAULT_RELEASE}"));
        }
        let name = given_name(self.name.as_deref()).map_or(default_name, str::trim);
        draft
            .set("name", format!("{name} cluster"))
            .set("windows-server", release.unwrap_or(DEFAULT_RELEASE))
            .set_if_given("sql-server", ssis.map(|ssis| ssis.version.ssis_names().name))
            .set("from-answers", true);

        let (far, near) = servers.iter().partition(|server| has(&far, server));
        let mut cluster = Cluster { name, near, far, ssis, draft };
        cluster.add_nodes(&no_vote);
        cluster.add_witness(self.witness);
        match role {
            Role::AvailabilityGroup => cluster.add_stand_alone_replicas(self.failover),
            Role::ClusteredInstance => cluster.add_instance(),
            Role::FileServer => cluster.add_role_on_disk("File Server"),
        }
        let mut draft = cluster.draft;
        draft.assume("everything is healthy today, and all other settings have their defaults");
        draft.assume("all other names are placeholders, so check them before you run a script");
        Ok(draft)
    }

    fn check(&self, servers: &[&str], far: &[&str], no_vote: &[&str]) -> Result<(), Error> {
        let Some(active) = servers.first() else {
            return Err(invalid("--servers", "name the servers of the cluster, as in --servers SQL1,SQL2"));
        };
        if servers.iter().any(|server| server.contains('\\')) {
            return Err(invalid("--servers", "name the computers, without their instances"));
        }
        if let Some(at) = (1..servers.len()).find(|at| has(&servers[..*at], servers[*at])) {
            return Err(invalid("--servers", &format!("{} is listed twice", servers[at])));
        }
        for (option, list) in [("--far", far), ("--no-vote", no_vote)] {
            if let Some(stranger) = list.iter().find(|name| !has(servers, name)) {
                return Err(invalid(
                    option,
                    &format!("{stranger} is not among the servers that you listed: {}", servers.join(", ")),
                ));
            }
        }
        if has(far, active) {
            return Err(invalid("--far", "the first server is the active one, so it is at the main site"));
        }
        if self.role == Some(Role::FileServer) && !far.is_empty() {
            return Err(invalid(
                "--far",
                "only SQL Server has replicas; import a file server that spans two sites",
            ));
        }
        if self.witness == Some(Witness::FileShareFar) && far.is_empty() {
            return Err(invalid(
                "--witness",
                "no server is at a DR site; name one, or choose the share at a third site",
            ));
        }
        Ok(())
    }
}

impl<'a> Cluster<'a> {
    /// Lists each site with its servers; none if all are in one place.
    fn sites(&self) -> Vec<(&'static str, Vec<&'a str>)> {
        if self.far.is_empty() {
            Vec::new()
        } else {
            vec![(MAIN_SITE, self.near.clone()), (FAR_SITE, self.far.clone())]
        }
    }

    fn add_nodes(&mut self, no_vote: &[&str]) {
        let sites = self.sites();
        for server in self.near.iter().chain(&self.far) {
            let site = sites.iter().find(|(_, servers)| servers.contains(server)).map(|(site, _)| *site);
            self.draft.named("node", server).set_if_given("site", site).set_if_given("subnet", site);
            if has(no_vote, server) {
                self.draft.set("node-weight", 0);
            }
            if let Some(ssis) = self.ssis {
                ssis.add_to_node(&mut self.draft, self.name);
            }
        }
        if no_vote.is_empty() {
            self.draft.assume("every server has a vote");
        }
        if !sites.is_empty() {
            self.draft.assume("each site has a subnet of its own");
        }
        for (site, servers) in sites {
            self.draft.named("network", &format!("{site} network")).set("nodes", servers);
        }
    }

    fn add_group(&mut self, name: &str) {
        self.draft.named("group", name).set("owner-node", self.near[0]);
    }

    /// Returns the servers that reach a shared disk, unless all do.
    fn owners_of_disks(&self) -> Option<Vec<&'a str>> {
        if self.far.is_empty() { None } else { Some(self.near.clone()) }
    }

    fn add_witness(&mut self, witness: Option<Witness>) {
        self.add_group(CORE_GROUP);
        let Some(witness) = witness else {
            self.draft.table("[quorum]").set("unknown", vec!["quorum-resource"]);
            self.draft
                .unknown
                .push("whether the cluster has a witness; Get-ClusterQuorum shows it".to_owned());
            return;
        };
        match witness {
            Witness::None => return self.draft.summary += ", without a witness",
            Witness::FileShare => self.add_witness_share(MAIN_SITE),
            Witness::FileShareFar => self.add_witness_share(FAR_SITE),
            Witness::FileShareElsewhere => self.add_witness_share("Elsewhere"),
            Witness::Cloud => {
                self.draft.resource(CORE_GROUP, WITNESS, "Cloud Witness");
            }
            Witness::Disk => {
                let owners = self.owners_of_disks();
                self.draft
                    .resource(CORE_GROUP, WITNESS, "Physical Disk")
                    .set_if_given("possible-owners", owners);
            }
        }
        self.draft.summary += ", with a witness";
        self.draft.table("[quorum]").set("quorum-resource", WITNESS);
    }

    fn add_witness_share(&mut self, site: &str) {
        self.draft.resource(CORE_GROUP, WITNESS, "File Share Witness").set("share-path", WITNESS_SHARE);
        self.draft.assume("the witness share is not on one of these servers");
        if !self.far.is_empty() {
            self.draft.table("[[share]]").set("path", WITNESS_SHARE).set("site", site);
        }
    }

    fn add_role_on_disk(&mut self, kind: &str) {
        let name = self.name;
        let role = self.ssis.and_then(|ssis| ssis.sql_role).unwrap_or(name);
        let disk = self.shared_disk();
        let owners = self.owners_of_disks();
        let network = self.sites().first().map(|(site, _)| format!("{site} network"));
        self.add_group(role);
        self.draft.resource(role, disk, "Physical Disk").set_if_given("possible-owners", owners.clone());
        if let Some(ssis) = self.ssis.filter(|ssis| ssis.layout != OwnRole) {
            ssis.add_to_disk(&mut self.draft, name);
        }
        self.draft.resource(role, "IP address", "IP Address").set_if_given("network", network);
        self.draft
            .resource(role, "Network name", "Network Name")
            .set("dns-name", name)
            .set("depends-on", vec!["IP address"]);
        self.draft
            .resource(role, kind, kind)
            .set("depends-on", vec!["Network name", disk])
            .set_if_given("possible-owners", owners);
    }

    fn shared_disk(&self) -> &'a str {
        self.ssis.filter(|ssis| ssis.layout != OwnRole).and_then(|ssis| ssis.disk).unwrap_or(SHARED_DISK)
    }

    fn add_instance(&mut self) {
        self.add_role_on_disk("SQL Server");
        if let Some(ssis) = self.ssis {
            let disk = self.shared_disk();
            ssis.add_service(&mut self.draft, self.name, self.near[0], disk);
        }
        if !self.far.is_empty() {
            // The cluster moves the instance, so its replica cannot fail over by itself.
            self.add_availability_group(&format!("{} AG", self.name), &[(self.name, Failover::Manual)]);
        }
    }

    fn add_stand_alone_replicas(&mut self, failover: Option<Failover>) {
        // SQL Server 2016 allows no more synchronous replicas.
        const MAX_PARTNERS: usize = 3;

        if failover.is_none() {
            self.draft.assume("the replicas at the main site have synchronous commit and automatic failover");
        }
        if self.near.len() > MAX_PARTNERS {
            self.draft.assume(format!("all replicas but the first {MAX_PARTNERS} are asynchronous"));
        }
        let mode = |at| {
            if at < MAX_PARTNERS { failover.unwrap_or(Failover::Automatic) } else { Failover::Asynchronous }
        };
        let replicas: Vec<_> = self.near.iter().enumerate().map(|(at, server)| (*server, mode(at))).collect();
        self.add_availability_group(self.name, &replicas);
    }

    fn add_availability_group(&mut self, name: &str, near: &[(&str, Failover)]) {
        self.add_group(name);
        let mut addresses = Vec::new();
        for (site, _) in self.sites() {
            let address = format!("Listener IP {site}");
            self.draft.resource(name, &address, "IP Address").set("network", format!("{site} network"));
            addresses.push(format!("[{address}]"));
        }
        if addresses.is_empty() {
            self.draft.resource(name, "Listener IP", "IP Address");
            addresses.push("[Listener IP]".to_owned());
        }
        self.draft.resource(name, "Listener", "Network Name").set("depends-on", addresses.join(" or "));
        self.draft.resource(name, name, "SQL Server Availability Group").set("depends-on", vec!["Listener"]);
        self.draft.assume("clients connect through a listener");
        let far = self.far.iter().map(|server| (*server, Failover::Asynchronous));
        for (server, mode) in near.iter().copied().chain(far) {
            let (commit, failover) = match mode {
                Failover::Automatic => ("SYNCHRONOUS_COMMIT", "AUTOMATIC"),
                Failover::Manual => ("SYNCHRONOUS_COMMIT", "MANUAL"),
                Failover::Asynchronous => ("ASYNCHRONOUS_COMMIT", "MANUAL"),
            };
            self.draft
                .table("[[replica]]")
                .set("availability-group", name)
                .set("replica-server-name", server);
            self.draft.set("availability-mode", commit).set("failover-mode", failover);
        }
    }
}
