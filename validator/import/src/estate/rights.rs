//! Translates the access rules that `Get-Acl` prints into the rights of an estate.

use std::collections::{BTreeMap, BTreeSet};

const LIST_DIRECTORY_MASK: u32 = 0x1;
const CREATE_FILES_MASK: u32 = 0x2;
const EXECUTE_MASK: u32 = 0x20;
const READ_MASK: u32 = 0x2_0089;
const READ_AND_EXECUTE_MASK: u32 = 0x2_00a9;
const WRITE_MASK: u32 = 0x116;
const MODIFY_MASK: u32 = 0x3_01bf;
const FULL_CONTROL_MASK: u32 = 0x1f_01ff;
const SYNCHRONIZE_MASK: u32 = 0x10_0000;

/// The members of the .NET enumeration `FileSystemRights`, with their access masks.
const FILE_SYSTEM_RIGHTS: [(&str, u32); 23] = [
    ("ListDirectory", LIST_DIRECTORY_MASK),
    ("ReadData", LIST_DIRECTORY_MASK),
    ("CreateFiles", CREATE_FILES_MASK),
    ("WriteData", CREATE_FILES_MASK),
    ("CreateDirectories", 0x4),
    ("AppendData", 0x4),
    ("ReadExtendedAttributes", 0x8),
    ("WriteExtendedAttributes", 0x10),
    ("ExecuteFile", EXECUTE_MASK),
    ("Traverse", EXECUTE_MASK),
    ("DeleteSubdirectoriesAndFiles", 0x40),
    ("ReadAttributes", 0x80),
    ("WriteAttributes", 0x100),
    ("Delete", 0x1_0000),
    ("ReadPermissions", 0x2_0000),
    ("ChangePermissions", 0x4_0000),
    ("TakeOwnership", 0x8_0000),
    ("Synchronize", SYNCHRONIZE_MASK),
    ("Write", WRITE_MASK),
    ("Read", READ_MASK),
    ("ReadAndExecute", READ_AND_EXECUTE_MASK),
    ("Modify", MODIFY_MASK),
    ("FullControl", FULL_CONTROL_MASK),
];

/// The access bits `GENERIC_ALL`, `GENERIC_WRITE` and `GENERIC_READ`, each with the file rights that it maps
/// to.
const GENERIC_RIGHTS: [(u32, u32); 3] =
    [(1 << 28, FULL_CONTROL_MASK), (1 << 30, WRITE_MASK), (1 << 31, READ_MASK)];

/// Returns the rights of each account, from lines such as `Allow ALMA\Operators: Write, ReadAndExecute`.
/// Returns `None` if a rule denies access, which an estate can't express.
pub(super) fn parse_access_rules(rules: &str) -> Option<BTreeMap<&str, BTreeSet<&'static str>>> {
    let mut masks: BTreeMap<&str, u32> = BTreeMap::new();
    for rule in rules.lines() {
        let (to, rights) = rule.strip_prefix("Allow ")?.rsplit_once(": ")?;
        *masks.entry(to).or_default() |=
            rights.split(", ").map(parse_access_mask).fold(0, |all, mask| all | mask);
    }
    Some(
        masks
            .into_iter()
            .map(|(to, mask)| (to, right_names_for_mask(mask)))
            .filter(|(_, rights)| !rights.is_empty())
            .collect(),
    )
}

/// Converts the name of a file right to its access mask. Also accepts a signed number, which .NET prints for
/// a mask with generic rights.
fn parse_access_mask(right: &str) -> u32 {
    let Ok(number) = right.parse::<i64>() else {
        return FILE_SYSTEM_RIGHTS.iter().find(|(name, _)| *name == right).map_or(0, |(_, mask)| *mask);
    };
    let mask = number as u32;
    GENERIC_RIGHTS.iter().filter(|(bit, _)| mask & bit != 0).fold(mask, |all, (_, specific)| all | specific)
}

/// Converts an access mask to the names of rights in an estate. Permission to create files counts as Write,
/// because it is enough to save a package. `Get-Letters` in the change script must follow the same rule.
fn right_names_for_mask(mask: u32) -> BTreeSet<&'static str> {
    let has = |needed: u32| mask & needed == needed;
    if has(FULL_CONTROL_MASK & !SYNCHRONIZE_MASK) {
        return ["Full Control"].into();
    }
    if has(MODIFY_MASK & !EXECUTE_MASK) {
        return ["Modify"].into();
    }
    let rights = [("List Folders", LIST_DIRECTORY_MASK), ("Read", READ_MASK), ("Write", CREATE_FILES_MASK)];
    rights.into_iter().filter(|(_, needed)| has(*needed)).map(|(name, _)| name).collect()
}
