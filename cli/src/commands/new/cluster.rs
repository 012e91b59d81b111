//! The questions about a cluster, and the estate that the answers give.

use callboard_sim::model::version::WindowsVersion;
use clap::ValueEnum;

use super::draft::Draft;
use super::invalid;
use super::questions::NEEDED;
use crate::error::Error;
use crate::text::phrases::join_list;

const DEFAULT_RELEASE: &str = "2022";
const CORE_GROUP: &str = "Cluster Group";
const WITNESS: &str = "Witness";
const WITNESS_SHARE: &str = r"\\WITNESS-SERVER\witness";
const MAIN_SITE: &str = "Main";
const FAR_SITE: &str = "Recovery";

#[derive(Debug, Default, PartialEq, clap::Args)]
pub(crate) struct ClusterAnswers {
    /// Which servers are in the cluster? Begin with the active one
    #[arg(long, value_name = "SQL1,SQL2", help_heading = NEEDED)]
    servers: Option<String>,
    /// What runs on them?
    #[arg(long, value_enum)]
    role: Option<Role>,
    /// What is its name?
    #[arg(long, value_name = "Sales")]
    name: Option<String>,
    /// Which witness does the cluster have?
    #[arg(long, value_enum)]
    witness: Option<Witness>,
    /// In an availability group, how are the replicas at the main site set?
    #[arg(long, value_enum)]
    failover: Option<Failover>,
    /// Which servers, if any, have an asynchronous replica at a recovery site?
    #[arg(long, value_name = "SQL3")]
    far: Option<String>,
    /// Which servers, if any, have no vote?
    #[arg(long, value_name = "SQL3")]
    no_vote: Option<String>,
    /// Which release of Windows Server is it?
    #[arg(long, value_parser = WindowsVersion::ALL.map(|(_, name)| name))]
    release: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Role {
    /// An availability group of SQL Server
    #[value(alias = "ag")]
    AvailabilityGroup,
    /// A failover cluster instance of SQL Server, on a shared disk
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
    /// A file share at the recovery site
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
    draft: Draft,
}

fn split(list: Option<&str>) -> Vec<&str> {
    let words = list.unwrap_or_default().split(|c: char| c.is_whitespace() || ",;".contains(c));
    words.filter(|word| !["", "and", "none"].iter().any(|filler| word.eq_ignore_ascii_case(filler))).collect()
}

fn has(list: &[&str], name: &str) -> bool {
    list.iter().any(|one| one.eq_ignore_ascii_case(name))
}

impl ClusterAnswers {
    /// `release` is that of the global option, which stands in for an answer.
    pub(super) fn to_draft(&self, release: Option<WindowsVersion>) -> Result<Draft, Error> {
        let servers = split(self.servers.as_deref());
        let far = split(self.far.as_deref());
        let no_vote = split(self.no_vote.as_deref());
        self.check(&servers, &far, &no_vote)?;
        let role = self.role.unwrap_or(Role::AvailabilityGroup);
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
        let name = self.name.as_deref().map_or(default_name, str::trim);
        draft
            .set("name", format!("{name} cluster"))
            .set("windows-server", release.unwrap_or(DEFAULT_RELEASE))
            .set("from-answers", true);

        let (far, near) = servers.iter().partition(|server| has(&far, server));
        let mut cluster = Cluster { name, near, far, draft };
        cluster.add_nodes(&no_vote);
        cluster.add_witness(self.witness);
        match role {
            Role::AvailabilityGroup => cluster.add_stand_alone_replicas(self.failover),
            Role::ClusteredInstance => cluster.add_instance(),
            Role::FileServer => cluster.add_role_on_disk("File Server"),
        }
        let mut draft = cluster.draft;
        draft.assume("everything is healthy today, and all other settings have their defaults");
        draft.assume("the names that were not asked are made up, so plan a change only from an import");
        Ok(draft)
    }

    fn check(&self, servers: &[&str], far: &[&str], no_vote: &[&str]) -> Result<(), Error> {
        let Some(active) = servers.first() else {
            return Err(invalid("--servers", "name the servers of the cluster, as in --servers SQL1,SQL2"));
        };
        if servers.iter().any(|server| server.contains('\\')) {
            return Err(invalid("--servers", "name the computers, without their instances"));
        }
        for (option, list) in [("--far", far), ("--no-vote", no_vote)] {
            if let Some(stranger) = list.iter().find(|name| !has(servers, name)) {
                return Err(invalid(
                    option,
                    &format!("{stranger} is not among the servers of the cluster; name it there too"),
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
                "no server is at a recovery site; name one, or choose the share at a third site",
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

    fn add_resource(&mut self, group: &str, name: &str, kind: &str) -> &mut Draft {
        self.draft.named("resource", name).set("type", kind).set("group", group)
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
                self.add_resource(CORE_GROUP, WITNESS, "Cloud Witness");
            }
            Witness::Disk => {
                let owners = self.owners_of_disks();
                self.add_resource(CORE_GROUP, WITNESS, "Physical Disk")
                    .set_if_given("possible-owners", owners);
            }
        }
        self.draft.summary += ", with a witness";
        self.draft.table("[quorum]").set("quorum-resource", WITNESS);
    }

    fn add_witness_share(&mut self, site: &str) {
        self.add_resource(CORE_GROUP, WITNESS, "File Share Witness").set("share-path", WITNESS_SHARE);
        self.draft.assume("the witness share is not on one of these servers");
        if !self.far.is_empty() {
            self.draft.table("[[share]]").set("path", WITNESS_SHARE).set("site", site);
        }
    }

    fn add_role_on_disk(&mut self, kind: &str) {
        let name = self.name;
        let owners = self.owners_of_disks();
        let network = self.sites().first().map(|(site, _)| format!("{site} network"));
        self.add_group(name);
        self.add_resource(name, "Shared disk", "Physical Disk")
            .set_if_given("possible-owners", owners.clone());
        self.add_resource(name, "IP address", "IP Address").set_if_given("network", network);
        self.add_resource(name, "Network name", "Network Name")
            .set("dns-name", name)
            .set("depends-on", vec!["IP address"]);
        self.add_resource(name, kind, kind)
            .set("depends-on", vec!["Network name", "Shared disk"])
            .set_if_given("possible-owners", owners);
    }

    fn add_instance(&mut self) {
        self.add_role_on_disk("SQL Server");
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
            self.add_resource(name, &address, "IP Address").set("network", format!("{site} network"));
            addresses.push(format!("[{address}]"));
        }
        if addresses.is_empty() {
            self.add_resource(name, "Listener IP", "IP Address");
            addresses.push("[Listener IP]".to_owned());
        }
        self.add_resource(name, "Listener", "Network Name").set("depends-on", addresses.join(" or "));
        self.add_resource(name, name, "SQL Server Availability Group").set("depends-on", vec!["Listener"]);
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
