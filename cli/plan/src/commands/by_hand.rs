//! The commands that a person can paste to make a change without the script.

use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::change::{
    Key, Kind, LiveCluster, Property, RegistryData, Setting, Value, Witness, parent_of,
};
use callboard_validator::survey::paths::is_in_cluster_storage;
use callboard_validator::words::accounts::built_in_sid;

use super::SettingTransition;
use super::repairs::Commands;
use crate::file::PowerShellCall;
use crate::planner::addresses;
use crate::planner::step::owning_object;

pub(super) fn object_lookup_command(kind: Kind, name: &str) -> String {
    let noun = match kind {
        Kind::Estate | Kind::Cluster | Kind::Quorum => return "Get-Cluster".to_owned(),
        Kind::Network => "Network",
        Kind::Node => "Node",
        Kind::Role => "Group",
        Kind::Resource => "Resource",
    };
    if has_wildcard(name) {
        format!("Get-Cluster{noun} | Where-Object {{ $_.Name.Equals({}) }}", literal(name))
    } else {
        format!("Get-Cluster{noun} -Name {}", literal(name))
    }
}

/// Returns true if a cmdlet would take the name for a pattern.
pub(super) fn has_wildcard(name: &str) -> bool {
    name.contains(['*', '?', '[', ']', '`'])
}

fn join_powershell_strings(texts: &[String], separator: &str) -> String {
    if texts.is_empty() {
        "''".to_owned()
    } else {
        texts.iter().map(|text| literal(text)).collect::<Vec<_>>().join(separator)
    }
}

/// Wraps a command in `Invoke-Command`, to run it on the node that has the setting.
pub(super) fn invoke_on_owning_node(setting: &Setting, command: &str) -> String {
    let node = match owning_object(setting) {
        (Kind::Node, node) => literal(node),
        // Every node reaches a Cluster Shared Volume.
        _ if matches!(setting, Setting::Folder(_, path) | Setting::File(_, path) | Setting::Rights { path, .. } if is_in_cluster_storage(path)) =>
        {
            return command.to_owned();
        }
        (kind, disk) => format!("({}).OwnerNode.Name", object_lookup_command(kind, disk)),
    };
    format!("Invoke-Command -ComputerName {node} {{ {command} }}")
}

/// Returns a role's name in Windows, which translates the names of the core role and Available Storage.
fn localized_role_name(cluster: &LiveCluster, role: &str) -> String {
    let stated =
        cluster.read(&Setting::Other { kind: Kind::Role, name: role.to_owned(), key: Key::RealName.name() });
    addresses::non_empty_text(stated).unwrap_or_else(|| role.to_owned())
}

/// Formats an account for `icacls`. Built-in accounts are given by SID, because their names are translated.
fn icacls_account(account: &str) -> String {
    built_in_sid(account).map_or_else(|| account.to_owned(), |sid| format!("*{sid}"))
}

pub(super) fn registry_path(key: &str) -> String {
    literal(&format!("HKLM:\\{key}"))
}

/// Returns the command that a person can paste into PowerShell to make the change that the plan's script
/// makes with `call`.
///
/// Only the changes for which the script uses its own functions or other parameters are written out here.
pub(crate) fn console_write_command(
    transition @ &SettingTransition {
        setting, from, to, cluster_before: before, cluster_after: after, ..
    }: &SettingTransition<'_>,
    call: &PowerShellCall,
) -> String {
    if let Setting::Repair(repair) = setting
        && let Commands::Windows { by_hand, .. } = Commands::of(repair, transition.is_undo)
    {
        return by_hand.into_text();
    }
    if let Some(address) = super::groups::address_for_cmdlet(transition) {
        return call.to_console_text(&object_lookup_command(Kind::Resource, &address));
    }
    let ((kind, name), text) = (owning_object(setting), literal(&to.to_string()));
    let object = if kind == Kind::Role {
        object_lookup_command(kind, &localized_role_name(after, name))
    } else {
        object_lookup_command(kind, name)
    };
    let piped = |command: &str| format!("{object} | {command}");
    match (setting, to) {
        (Setting::Node(_), _) if call.command == "Resume-ClusterNode" => {
            piped("Resume-ClusterNode -Failback NoFailback")
        }
        (Setting::Resource(_), Value::Resource { kind, role }) if *from == Value::None => format!(
            "Add-ClusterResource -Name {} -Group {} -ResourceType {}",
            literal(name),
            literal(&localized_role_name(after, role)),
            literal(kind)
        ),
        (Setting::Resource(_), Value::Resource { role, .. }) => {
            piped(&format!("Move-ClusterResource -Group {}", literal(&localized_role_name(after, role))))
        }
        (Setting::ObjectName { .. }, _) => {
            format!("({}).Name = {text}", object_lookup_command(kind, &from.to_string()))
        }
        (Setting::Property(_, of), _)
            if of.estate_key() == Key::Address
                && !addresses::subnet_changes(before, after, name).is_empty() =>
        {
            let companions =
                addresses::subnet_changes(before, after, name).into_iter().map(|(key, value)| {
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
        (Setting::Dependencies(_), _) => {
            piped(&format!("Set-ClusterResourceDependency -Dependency {}", dependency_expression(to)))
        }
        (Setting::Witness, Value::Witness(Witness::Share(path), name)) => format!(
            "Set-ClusterQuorum -NodeAndFileShareMajority {}\n(Get-ClusterQuorum).QuorumResource.Name = {}",
            literal(path.as_deref().unwrap_or_default()),
            literal(name)
        ),
        (Setting::Checkpoint { key, .. }, Value::None) => piped(&format!(
            "Get-ClusterCheckpoint | Where-Object {{ $_.Name -eq {} }} | Remove-ClusterCheckpoint -Force",
            literal(key)
        )),
        _ => plain_write_command(&object, setting, from, to).unwrap_or_else(|| call.to_console_text(&object)),
    }
}

/// Returns the command for a setting that needs to know nothing else of the cluster. `object` looks its owner up.
pub(super) fn plain_write_command(
    object: &str,
    setting: &Setting,
    from: &Value,
    to: &Value,
) -> Option<String> {
    Some(match setting {
        Setting::State(_) if *to == Value::ONLINE => format!("{object} | Start-ClusterResource"),
        Setting::State(_) => format!("{object} | Stop-ClusterResource"),
        Setting::Property(_, of) => property_command(object, of, to),
        Setting::PreferredOwners(_) | Setting::PossibleOwners(_) => {
            format!("{object} | Set-ClusterOwnerNode -Owners {}", join_powershell_strings(&to.names(), ", "))
        }
        _ => invoke_on_owning_node(setting, &node_local_command(setting, from, to)?),
    })
}

/// Returns the command that changes a service, registry value, file or folder on the node that has it.
/// Returns `None` for a setting of the cluster.
fn node_local_command(setting: &Setting, from: &Value, to: &Value) -> Option<String> {
    Some(match (setting, to) {
        (Setting::StartType { service, .. }, _) => {
            format!("Set-Service -Name {} -StartupType {to}", literal(service))
        }
        (Setting::Service { service, .. }, _) => {
            let verb = if *to == Value::RUNNING { "Start" } else { "Stop" };
            format!("{verb}-Service -Name {}", literal(service))
        }
        (Setting::RegistryValue { key, name, .. }, _) => registry_command(key, name, from, to),
        (Setting::File(_, path), Value::File(file)) => {
            let folder = parent_of(path)
                .map(|folder| format!("New-Item -ItemType Directory -Force -Path {}\n    ", literal(folder)));
            let lines = join_powershell_strings(
                &file.text.lines().map(str::to_owned).collect::<Vec<_>>(),
                ",\n        ",
            );
            format!(
                "{}Set-Content -LiteralPath {} -Encoding {} -Value {lines}",
                folder.unwrap_or_default(),
                literal(path),
                if file.is_utf16 { "Unicode" } else { "UTF8" }
            )
        }
        (Setting::File(_, path), _) | (Setting::Folder(_, path), Value::None) => {
            format!("Remove-Item -LiteralPath {}", literal(path))
        }
        (Setting::Folder(_, path), _) => format!("New-Item -ItemType Directory -Path {}", literal(path)),
        (Setting::Rights { path, account, .. }, Value::None) => {
            format!("icacls.exe {} /remove:g {}", literal(path), literal(&icacls_account(account)))
        }
        (Setting::Rights { path, account, .. }, _) => {
            let grant = format!("{}:(OI)(CI)({to})", icacls_account(account));
            format!("icacls.exe {} /grant:r {}", literal(path), literal(&grant))
        }
        _ => return None,
    })
}

fn property_command(object: &str, property: &Property, to: &Value) -> String {
    let value = match to {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => literal(text),
        _ => join_powershell_strings(&to.names(), ", "),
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

/// Formats a dependency expression. If a resource name contains a bracket, which is not allowed there,
/// resource ids are used.
fn dependency_expression(to: &Value) -> String {
    let Value::Dependencies(parts) = to else { return literal("") };
    let (names, mut indexes) = (to.names(), 0..);
    let by_id = names.iter().any(|name| name.contains(['[', ']']));
    let mut part = |alternatives: &Vec<String>| {
        format!(
            "([{}])",
            alternatives
                .iter()
                .zip(&mut indexes)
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
        names
            .iter()
            .map(|name| format!("({}).Id", object_lookup_command(Kind::Resource, name)))
            .collect::<Vec<_>>()
            .join(", ")
    )
}

fn registry_command(key: &str, name: &str, from: &Value, to: &Value) -> String {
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
        RegistryData::MULTI_STRING => {
            join_powershell_strings(&data.text.lines().map(str::to_owned).collect::<Vec<_>>(), ", ")
        }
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
