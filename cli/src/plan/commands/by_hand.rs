//! The same changes without the script: where to click, what to paste into a console, and what tends to go wrong.

use callboard_validator::change::{
    AVAILABLE_STORAGE, Key, Kind, LiveCluster, Property, RegistryData, Setting, Value, Volume, Witness,
    parent_of,
};
use callboard_validator::words::accounts::built_in_sid;

use super::Transition;
use crate::plan::planner::addresses;
use crate::plan::planner::step::holder_of;
use crate::text::powershell::pasted_literal as literal;

const REPLICA_QUERY: &str = "the query of `callboard import --query`";

fn get(kind: Kind, name: &str) -> String {
    let noun = match kind {
        Kind::Estate | Kind::Cluster | Kind::Quorum => return "Get-Cluster".to_owned(),
        Kind::Network => "Network",
        Kind::Node => "Node",
        Kind::Role => "Group",
        Kind::Resource => "Resource",
    };
    if name.contains(['*', '?', '[', ']', '`']) {
        format!("Get-Cluster{noun} | Where-Object {{ $_.Name.Equals({}) }}", literal(name))
    } else {
        format!("Get-Cluster{noun} -Name {}", literal(name))
    }
}

fn list(texts: &[String], glue: &str) -> String {
    if texts.is_empty() {
        "''".to_owned()
    } else {
        texts.iter().map(|text| literal(text)).collect::<Vec<_>>().join(glue)
    }
}

/// A command on the node that has the setting.
fn there(setting: &Setting, command: &str) -> String {
    let node = match holder_of(setting) {
        (Kind::Node, node) => literal(node),
        (kind, disk) => format!("({}).OwnerNode.Name", get(kind, disk)),
    };
    format!("Invoke-Command -ComputerName {node} {{ {command} }}")
}

/// Each language of Windows has its own names for the core role and Available Storage.
fn real_name(cluster: &LiveCluster, role: &str) -> String {
    let stated =
        cluster.read(&Setting::Other { kind: Kind::Role, name: role.to_owned(), key: Key::RealName.name() });
    addresses::text(stated).unwrap_or_else(|| role.to_owned())
}

/// An account as `icacls` takes it in every language.
fn trustee(account: &str) -> String {
    built_in_sid(account).map_or_else(|| account.to_owned(), |sid| format!("*{sid}"))
}

fn registry_path(key: &str) -> String {
    literal(&format!("HKLM:\\{key}"))
}

/// The command that shows a setting.
pub(in crate::plan) fn reading(setting: &Setting) -> String {
    let (kind, name) = holder_of(setting);
    let piped = |command: &str| format!("{} | {command} | Format-List *", get(kind, name));
    match setting {
        Setting::Property(_, property) if property.is_private() => {
            piped(&format!("Get-ClusterParameter -Name {}", property.name))
        }
        Setting::PreferredOwners(_) | Setting::PossibleOwners(_) => piped("Get-ClusterOwnerNode"),
        Setting::Dependencies(_) => piped("Get-ClusterResourceDependency"),
        Setting::Checkpoint { .. } => piped("Get-ClusterCheckpoint"),
        Setting::Witness => {
            "Get-ClusterQuorum | Format-List *; (Get-ClusterQuorum).QuorumResource | Get-ClusterParameter"
                .to_owned()
        }
        Setting::StartType { service, .. }
        | Setting::ServiceAccount { service, .. }
        | Setting::Service { service, .. } => there(setting, &format!("sc.exe qc {}", literal(service))),
        Setting::RegistryValue { key, .. } => {
            there(setting, &format!("Get-ItemProperty -LiteralPath {}", registry_path(key)))
        }
        Setting::Folder(_, path) => there(setting, &format!("Test-Path -LiteralPath {}", literal(path))),
        Setting::File(_, path) => there(setting, &format!("Get-Content -LiteralPath {}", literal(path))),
        Setting::Rights { path, .. } => there(setting, &format!("icacls.exe {}", literal(path))),
        Setting::Update(_) => there(setting, "Get-HotFix"),
        Setting::Replica(_) => REPLICA_QUERY.to_owned(),
        Setting::Other { .. } if setting.key() == Some(Key::Replicas) => REPLICA_QUERY.to_owned(),
        Setting::Other { .. } | Setting::Instance { .. } | Setting::Files { .. } | Setting::FilePaths(_) => {
            "the script of `callboard import --collector`".to_owned()
        }
        Setting::Node(_)
        | Setting::Role(_)
        | Setting::Resource(_)
        | Setting::Name { .. }
        | Setting::Owner(_)
        | Setting::State(_)
        | Setting::Property(..) => format!("{} | Format-List *", get(kind, name)),
    }
}

/// The commands for what the script does by itself.
pub(in crate::plan) fn writing(
    &Transition { setting, from, to, before, then, .. }: &Transition<'_>,
) -> String {
    let ((kind, name), text) = (holder_of(setting), literal(&to.to_string()));
    let object = if kind == Kind::Role { get(kind, &real_name(then, name)) } else { get(kind, name) };
    let piped = |command: &str| format!("{object} | {command}");
    match (setting, to) {
        (Setting::Node(_), _) if *from == Value::None => {
            format!("Add-ClusterNode -Name {} -NoStorage", literal(name))
        }
        (Setting::Node(_), Value::None) => piped("Remove-ClusterNode -Force"),
        (Setting::Node(_), _) if *from == Value::DOWN => piped("Start-ClusterNode"),
        (Setting::Node(_), _) if *to == Value::DOWN => piped("Stop-ClusterNode"),
        (Setting::Node(_), _) if *to == Value::PAUSED => piped("Suspend-ClusterNode -Drain -Wait"),
        (Setting::Node(_), _) => piped("Resume-ClusterNode -Failback NoFailback"),
        (Setting::Role(_), Value::None) => piped("Remove-ClusterGroup -Force"),
        (Setting::Role(_), _) => format!("Add-ClusterGroup -Name {}", literal(name)),
        (Setting::Resource(_), Value::Resource { kind, role }) if *from == Value::None => format!(
            "Add-ClusterResource -Name {} -Group {} -ResourceType {}",
            literal(name),
            literal(&real_name(then, role)),
            literal(kind)
        ),
        (Setting::Resource(_), Value::Resource { role, .. }) => {
            piped(&format!("Move-ClusterResource -Group {}", literal(&real_name(then, role))))
        }
        (Setting::Resource(_), _) => piped("Remove-ClusterResource -Force"),
        (Setting::Owner(_), _) => piped(&format!("Move-ClusterGroup -Node {text}")),
        (Setting::State(_), _) => {
            piped(if *to == Value::ONLINE { "Start-ClusterResource" } else { "Stop-ClusterResource" })
        }
        (Setting::Name { .. }, _) => format!("({}).Name = {text}", get(kind, &from.to_string())),
        (Setting::Property(_, of), _)
            if of.id() == Key::Address && !addresses::companions(before, then, name).is_empty() =>
        {
            let companions = addresses::companions(before, then, name).into_iter().map(|(key, value)| {
                format!(
                    "; {} = {}",
                    if key == Key::Network { "Network" } else { "SubnetMask" },
                    literal(&value)
                )
            });
            piped(&format!(
                "Set-ClusterParameter -Multiple @{{ Address = {text}{}; EnableDhcp = 0 }}",
                String::from_iter(companions)
            ))
        }
        (Setting::Property(_, of), _) => property(&object, of, to),
        (Setting::PreferredOwners(_) | Setting::PossibleOwners(_), _) => {
            piped(&format!("Set-ClusterOwnerNode -Owners {}", list(&to.names(), ", ")))
        }
        (Setting::Dependencies(_), _) => {
            piped(&format!("Set-ClusterResourceDependency -Dependency {}", expression(to)))
        }
        (Setting::Witness, Value::Witness(Witness::Share(path), name)) => format!(
            "Set-ClusterQuorum -NodeAndFileShareMajority {}\n(Get-ClusterQuorum).QuorumResource.Name = {}",
            literal(path.as_deref().unwrap_or_default()),
            literal(name)
        ),
        (Setting::Witness, Value::Witness(Witness::DiskOnly, disk)) => {
            format!("Set-ClusterQuorum -DiskOnly {}", literal(disk))
        }
        (Setting::Witness, Value::Witness(_, disk)) => {
            format!("Set-ClusterQuorum -NodeAndDiskMajority {}", literal(disk))
        }
        (Setting::Witness, _) => "Set-ClusterQuorum -NodeMajority".to_owned(),
        (Setting::Checkpoint { key, .. }, Value::None) => piped(&format!(
            "Get-ClusterCheckpoint | Where-Object {{ $_.Name -eq {} }} | Remove-ClusterCheckpoint -Force",
            literal(key)
        )),
        (Setting::Checkpoint { key, .. }, _) => {
            piped(&format!("Add-ClusterCheckpoint -RegistryCheckpoint {}", literal(key)))
        }
        (Setting::StartType { service, .. }, _) => {
            there(setting, &format!("Set-Service -Name {} -StartupType {to}", literal(service)))
        }
        (Setting::Service { service, .. }, _) => there(
            setting,
            &format!(
                "{}-Service -Name {}",
                if *to == Value::RUNNING { "Start" } else { "Stop" },
                literal(service)
            ),
        ),
        (Setting::RegistryValue { key, name, .. }, _) => there(setting, &registry(key, name, from, to)),
        (Setting::File(_, path), Value::File(file)) => {
            let folder = parent_of(path)
                .map(|folder| format!("New-Item -ItemType Directory -Force -Path {}\n    ", literal(folder)));
            let lines = list(&file.text.lines().map(str::to_owned).collect::<Vec<_>>(), ",\n        ");
            there(
                setting,
                &format!(
                    "{}Set-Content -LiteralPath {} -Encoding {} -Value {lines}",
                    folder.unwrap_or_default(),
                    literal(path),
                    if file.is_utf16 { "Unicode" } else { "UTF8" }
                ),
            )
        }
        (Setting::File(_, path), _) | (Setting::Folder(_, path), Value::None) => {
            there(setting, &format!("Remove-Item -LiteralPath {}", literal(path)))
        }
        (Setting::Folder(_, path), _) => {
            there(setting, &format!("New-Item -ItemType Directory -Path {}", literal(path)))
        }
        (Setting::Rights { path, account, .. }, Value::None) => {
            there(setting, &format!("icacls.exe {} /remove:g {}", literal(path), literal(&trustee(account))))
        }
        (Setting::Rights { path, account, .. }, _) => there(
            setting,
            &format!(
                "icacls.exe {} /grant:r {}",
                literal(path),
                literal(&format!("{}:(OI)(CI)({to})", trustee(account)))
            ),
        ),
        (
            Setting::ServiceAccount { .. }
            | Setting::Update(_)
            | Setting::Other { .. }
            | Setting::Instance { .. }
            | Setting::Files { .. }
            | Setting::FilePaths(_)
            | Setting::Replica(_),
            _,
        ) => String::new(),
    }
}

fn property(object: &str, property: &Property, to: &Value) -> String {
    let value = match to {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => literal(text),
        _ => list(&to.names(), ", "),
    };
    match property.name {
        "DnsName" => format!(
            "{object} | Set-ClusterParameter -Multiple @{{ Name = {}; DnsName = {value} }}",
            literal(&to.to_string().chars().take(15).collect::<String>())
        ),
        name if property.is_private() => {
            format!("{object} | Set-ClusterParameter -Name {name} -Value {value}")
        }
        name if property.is_list() => format!(
            "({object}).{name} = [System.Collections.Specialized.StringCollection]@({})",
            if to.names().is_empty() { "" } else { &value }
        ),
        name => format!("({object}).{name} = {value}"),
    }
}

/// A name with a bracket can't stand in an expression, but its id can.
fn expression(to: &Value) -> String {
    let Value::Dependencies(parts) = to else { return literal("") };
    let (names, mut place) = (to.names(), 0..);
    let by_id = names.iter().any(|name| name.contains(['[', ']']));
    let mut part = |any: &Vec<String>| {
        format!(
            "([{}])",
            any.iter()
                .zip(&mut place)
                .map(|(name, at)| if by_id { format!("{{{at}}}") } else { name.clone() })
                .collect::<Vec<_>>()
                .join("] or [")
        )
    };
    let text = literal(&parts.iter().map(&mut part).collect::<Vec<_>>().join(" and "));
    if !by_id {
        return text;
    }
    format!(
        "({text} -f {})",
        names.iter().map(|name| format!("({}).Id", get(Kind::Resource, name))).collect::<Vec<_>>().join(", ")
    )
}

fn registry(key: &str, name: &str, from: &Value, to: &Value) -> String {
    let (path, shown) = (registry_path(key), literal(if name.is_empty() { "(default)" } else { name }));
    let Value::Data(data) = to else {
        return format!(
            "(Get-Item -LiteralPath {path}).OpenSubKey('', $true).DeleteValue({})",
            literal(name)
        );
    };
    let bytes = || format!("[byte[]]({} -split '(..)' -ne '' -replace '^', '0x')", literal(&data.text));
    let value = match data.kind {
        RegistryData::STRING | RegistryData::EXPAND_STRING => literal(&data.text),
        RegistryData::DWORD => format!("0x{:08X}", data.text.parse::<u32>().unwrap_or_default()),
        RegistryData::MULTI_STRING => list(&data.text.lines().map(str::to_owned).collect::<Vec<_>>(), ", "),
        RegistryData::QWORD => format!("([BitConverter]::ToInt64({}, 0))", bytes()),
        _ => format!("({})", bytes()),
    };
    let create = if *from == Value::None {
        format!("if (-not (Test-Path -LiteralPath {path})) {{ New-Item -Path {path} }}\n    ")
    } else {
        String::new()
    };
    format!(
        "{create}Set-ItemProperty -LiteralPath {path} -Name {shown} -Type {} -Value {value}",
        data.type_name()
    )
}

/// The way through today's tools, if they have one.
pub(in crate::plan) fn menu(&Transition { setting, from, to, then, .. }: &Transition<'_>) -> Option<String> {
    let (kind, name) = holder_of(setting);
    let place = match kind {
        Kind::Node => "Nodes, ",
        Kind::Network => "Networks, ",
        Kind::Role => "Roles, ",
        Kind::Resource => "Roles, Resources, ",
        _ => "the cluster",
    };
    let action = match (setting, to) {
        (Setting::Node(_), _) if *from == Value::None => {
            return Some("Failover Cluster Manager: Nodes, Add Node.".to_owned());
        }
        (Setting::Node(_), Value::None) => "More Actions, Evict",
        (Setting::Node(_), _) if *to == Value::PAUSED => "Pause, Drain Roles",
        (Setting::Node(_), _) if *from == Value::PAUSED => "Resume, Do Not Fail Roles Back",
        (Setting::Node(_), _) => "More Actions, Start or Stop Cluster Service",
        (Setting::Role(_) | Setting::Resource(_), Value::None) => "Remove",
        (Setting::Role(_), _) => {
            return Some("Failover Cluster Manager: Roles, Create Empty Role.".to_owned());
        }
        (Setting::Resource(_), Value::Resource { kind, role }) if *from == Value::None => {
            return Some(match kind.as_str() {
                "Physical Disk" => format!(
                    "Failover Cluster Manager: Storage, Disks, Add Disk. It appears in {AVAILABLE_STORAGE}."
                ),
                _ => format!(
                    "Failover Cluster Manager: Roles, {role}, Add Resource, {kind}. In its Properties, name it {name}."
                ),
            });
        }
        (Setting::Resource(_), _) => "More Actions, Assign to Another Role",
        (Setting::Owner(role), _) if !super::has_availability_group(then, role) => "Move, Select Node",
        (Setting::State(_), _) => {
            if *to == Value::ONLINE {
                "Bring Online"
            } else {
                "Take Offline"
            }
        }
        (Setting::Name { .. }, _) => {
            return Some(format!("Failover Cluster Manager: {place}{from}, Properties, General, Name."));
        }
        (Setting::Property(_, of), _) if of.name == "Address" => "Properties, General",
        (Setting::Property(_, of), _) if of.name.starts_with("Restart") || of.name == "PendingTimeout" => {
            "Properties, Policies"
        }
        (Setting::Property(_, of), _) if kind == Kind::Role && of.name.contains("Fail") => {
            "Properties, Failover"
        }
        (Setting::PreferredOwners(_), _) => "Properties, General",
        (Setting::PossibleOwners(_), _) => "Properties, Advanced Policies",
        (Setting::Dependencies(_), _) => "Properties, Dependencies",
        (Setting::Checkpoint { .. }, _) => "Properties, Registry Replication",
        (Setting::Witness, _) => "More Actions, Configure Cluster Quorum Settings",
        (
            Setting::StartType { service, .. }
            | Setting::Service { service, .. }
            | Setting::ServiceAccount { service, .. },
            _,
        ) => return Some(format!("On {name}, services.msc: {service}, Properties.")),
        (Setting::RegistryValue { .. }, _) => {
            return Some(format!(
                "On {name}, regedit. Change the value only: a key that is deleted and made again is no longer saved."
            ));
        }
        (Setting::File(Volume::Disk(_), _) | Setting::Folder(Volume::Disk(_), _), _) => {
            return Some(format!("File Explorer, on the node that owns {name}."));
        }
        (Setting::Rights { path, .. }, _) => {
            return Some(format!("File Explorer: {path}, Properties, Security."));
        }
        (
            Setting::Owner(_)
            | Setting::Property(..)
            | Setting::File(..)
            | Setting::Folder(..)
            | Setting::Update(_)
            | Setting::Instance { .. }
            | Setting::Files { .. }
            | Setting::FilePaths(_)
            | Setting::Replica(_)
            | Setting::Other { .. },
            _,
        ) => return None,
    };
    Some(format!("Failover Cluster Manager: {place}{name}, {action}."))
}

/// The usual cause when it fails.
pub(in crate::plan) fn risk(&Transition { setting, from, to, then, .. }: &Transition<'_>) -> &'static str {
    match setting {
        Setting::Node(_) if *from == Value::None => {
            "the node fails validation, or one was evicted less than a minute ago."
        }
        Setting::Node(_) => "a role has no other node that may own it.",
        Setting::Owner(role) if then.availability_group_in(role).is_some() => {
            "the replica is not synchronized (error 41142), or the statement was not run on it."
        }
        Setting::Replica(_) => "the statement was not run on the primary, or a replica is disconnected.",
        Setting::Owner(_) => "the node is paused, or is no possible owner of one of the resources.",
        Setting::State(name) if *to == Value::ONLINE => match then.description().type_of(name) {
            "IP Address" => "another computer has the address, or the node is not in its network.",
            "Network Name" => "the cluster may not create the computer object (event 1194).",
            "Physical Disk" => "the node has no path to the disk.",
            _ => {
                "the service account cannot log on, or the start takes too long. See events 7000 and 7009 in the System log."
            }
        },
        Setting::State(_) => "running work delays the stop.",
        Setting::Witness => {
            "a node cannot reach the witness, or the computer account of the cluster may not write to it."
        }
        Setting::StartType { .. } | Setting::Service { .. } | Setting::RegistryValue { .. } => {
            "PowerShell remoting to the node is blocked, or a policy protects the setting."
        }
        Setting::Folder(..) | Setting::File(..) => "the disk is full, write-protected or offline.",
        Setting::Rights { .. } | Setting::ServiceAccount { .. } => {
            "the account does not exist in this domain."
        }
        Setting::Update(_) => "the restart takes longer than expected.",
        Setting::Instance { .. } => {
            "the node waits for a restart, or the cluster has no current validation report."
        }
        Setting::Files { .. } => "a file is still open, or the new disk is too small.",
        Setting::FilePaths(_) => "the new folder does not exist, or the service account may not write to it.",
        Setting::Other { .. } if setting.key() == Some(Key::SqlServiceAccount) => {
            "the password is wrong, or a node is down."
        }
        Setting::Other { .. } if setting.key() == Some(Key::Volumes) => {
            "another disk of the node still has the letter."
        }
        Setting::Other { .. } => "nobody checks this change but you.",
        Setting::Role(_)
        | Setting::Name { .. }
        | Setting::Resource(_)
        | Setting::Property(..)
        | Setting::PreferredOwners(_)
        | Setting::PossibleOwners(_)
        | Setting::Dependencies(_)
        | Setting::Checkpoint { .. } => "your account may read this cluster but not change it.",
    }
}
