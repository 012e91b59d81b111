//! The SSIS options of `new cluster`, `plan` and `compare`, and what to say if they leave something open.

use callboard_sim::model::version::SqlVersion;
use callboard_text::phrases::{join_list, quote_argument};
use callboard_validator::change::ssis::{Disk, Layout, Obstacle, Request};
use clap::ValueEnum;

use crate::error::Error;

/// The longest NetBIOS name.
const MAX_NAME: usize = 15;
const COLLECT_AGAIN: &str = "collect again with `collect.ps1` from `callboard import --collector`";

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
pub(crate) enum LayoutOption {
    /// No
    None,
    /// Yes, in the SQL Server role
    SameRole,
    /// Yes, in its own role, with its own disk and network name
    OwnRole,
    /// No, but run it on each node outside the cluster, as Microsoft recommends
    NotClustered,
}

impl LayoutOption {
    pub(crate) fn to_layout(self) -> Option<Layout> {
        match self {
            LayoutOption::None => None,
            LayoutOption::SameRole => Some(Layout::SameRole),
            LayoutOption::OwnRole => Some(Layout::OwnRole),
            LayoutOption::NotClustered => Some(Layout::NotClustered),
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq, clap::Args)]
pub(crate) struct SsisOptions {
    /// Which version of SSIS is installed?
    #[arg(long, value_parser = ["2012", "2014", "2016", "2017", "2019", "2022", "2025"])]
    ssis_version: Option<String>,
    /// Which shared drive gets the SSIS configuration and packages?
    #[arg(long, value_name = "S")]
    ssis_drive: Option<String>,
    /// What is that drive's disk resource called in Failover Cluster Manager?
    #[arg(long, value_name = "Cluster Disk 2")]
    ssis_disk: Option<String>,
    /// What is the SQL Server role called there, if not like its network name?
    #[arg(long, value_name = "SQL Server (MSSQLSERVER)")]
    sql_role: Option<String>,
    /// Which network name does SSIS get? In the SQL Server role it is optional
    #[arg(long, value_name = "SSIS1")]
    ssis_name: Option<String>,
    /// Which IP address does that name get?
    #[arg(long, value_name = "10.0.0.20")]
    ssis_address: Option<String>,
}

fn invalid(what: &'static str, help: impl Into<String>) -> Error {
    Error::Usage { what, help: help.into() }
}

impl SsisOptions {
    pub(crate) fn has_name(&self) -> bool {
        self.ssis_name.is_some()
    }

    /// Checks the options, for one layout or for all.
    pub(crate) fn to_request(&self, layout: Option<Layout>) -> Result<Request<'_>, Error> {
        let [version, drive, disk, sql_role, name, address] =
            self.values().map(|(_, value)| value.map(str::trim));
        let drive =
            drive.map(|drive| match drive.trim_end_matches([':', '\\']).to_ascii_uppercase().parse() {
                Ok(letter @ 'D'..='Z') => Ok(letter),
                _ => Err(invalid("--ssis-drive", "give the letter of a shared drive, such as S")),
            });
        let drive = drive.transpose()?;
        if address.is_some_and(|address| address.parse::<std::net::Ipv4Addr>().is_err()) {
            return Err(invalid("--ssis-address", "give an IPv4 address, such as 10.0.0.20"));
        }
        if layout == Some(Layout::NotClustered) && name.or(address).is_some() {
            return Err(invalid("--ssis", "--ssis-name and --ssis-address go with own-role or same-role"));
        }
        Ok(Request {
            version: version.and_then(SqlVersion::named),
            drive,
            disk,
            sql_role,
            name,
            address,
            ..Request::default()
        })
    }

    /// Returns each option with its value.
    pub(crate) fn values(&self) -> [(&'static str, Option<&str>); 6] {
        [
            ("--ssis-version", self.ssis_version.as_deref()),
            ("--ssis-drive", self.ssis_drive.as_deref()),
            ("--ssis-disk", self.ssis_disk.as_deref()),
            ("--sql-role", self.sql_role.as_deref()),
            ("--ssis-name", self.ssis_name.as_deref()),
            ("--ssis-address", self.ssis_address.as_deref()),
        ]
    }
}

/// Refuses a name that Windows would not register.
pub(crate) fn check_network_name(name: &str) -> Result<(), Error> {
    let is_valid = name.chars().count() <= MAX_NAME
        && name.contains(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    is_valid.then_some(()).ok_or_else(|| {
        invalid(
            "--ssis-name",
            format!("give a computer name of up to {MAX_NAME} letters, digits and hyphens"),
        )
    })
}

/// Says what the user must decide or fetch.
pub(crate) fn explain_obstacle(obstacle: Obstacle) -> Error {
    let text = match obstacle {
        Obstacle::Instance(roles) if roles.is_empty() => "callboard found no failover cluster instance whose disk could hold a common package folder. SSIS needs \
             none: Microsoft recommends it on each node, outside the cluster, which `callboard hop` checks. To \
             cluster it anyway, use `--change ssis --ssis own-role`"
            .to_owned(),
        Obstacle::Instance(roles) => format!(
            "choose the instance with --sql-role: {}",
            join_list(roles.iter().map(|role| quote_argument(role)), "or")
        ),
        Obstacle::Version(all) if all.is_empty() => {
            "no node has SSIS; name the version to install with --ssis-version".to_owned()
        }
        Obstacle::Version(all) => format!(
            "choose an installed version with --ssis-version: {}",
            join_list(all.iter().map(|one| one.ssis_names().name.to_owned()), "or")
        ),
        Obstacle::Disk { role, fitting } if fitting.is_empty() => format!(
            "this layout needs a disk with a drive letter in {role}, and there is none; give the \
             unused letter of a new disk with --ssis-drive"
        ),
        Obstacle::Disk { role, fitting } => format!(
            "choose a disk of {role} with --ssis-drive or --ssis-disk: {}",
            Vec::from_iter(fitting.iter().map(Disk::to_string)).join(", ")
        ),
        Obstacle::NameAndAddress => "give SSIS an unused network name with --ssis-name, and its IP address \
                                     with --ssis-address"
            .to_owned(),
        Obstacle::InUse(value) => {
            format!("the cluster already uses {value}; --ssis-name and --ssis-address must be unused")
        }
        Obstacle::Subnet(all) => {
            format!("--ssis-address must be in a network of the cluster: {}", join_list(all, "or"))
        }
        Obstacle::SeveralResources(all) => {
            format!("{} run the same SSIS service; remove all but one first", join_list(all, "and"))
        }
        Obstacle::OnlySharedVolumes => "this layout needs a disk in the role of SSIS, and a Cluster Shared \
                                        Volume belongs to no role; give the letter of a new disk with --ssis-drive, \
                                        or use --ssis not-clustered"
            .to_owned(),
        Obstacle::OtherSubnet(nodes) => format!(
            "--ssis-address is not in the subnet of {}, so SSIS could not fail over there; use a layout \
             without a name of its own, or a desired estate with an address for each subnet",
            join_list(nodes, "and")
        ),
        Obstacle::RejectedFile(path) => {
            format!("correct {path} first, or its folders would be lost; `callboard validate` names the line")
        }
        Obstacle::ClosedFile { path, account } => format!(
            "{account} may not read {path}; grant it Read on that file, restart SSIS, and {COLLECT_AGAIN}"
        ),
        Obstacle::UnreadNode(node) => format!("the services of {node} were not read; {COLLECT_AGAIN}"),
        Obstacle::UnreadDisks => format!("the drive letters of the disks were not read; {COLLECT_AGAIN}"),
        Obstacle::UnreadFile(path) => format!("the plan needs {path}, which was not read; {COLLECT_AGAIN}"),
    };
    callboard_validator::change::Refusal(text).into()
}
