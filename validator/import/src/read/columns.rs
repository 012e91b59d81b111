//! The columns of SQL Server's views: the form of their values, and their order in callboard's query.

use std::net::IpAddr;

use crate::numbers::{parse_number, parse_whole};
use crate::record::{is_guid, normalize_property_name};
use crate::times::is_time;

/// The values that a column can have, besides NULL.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// A name that can contain blanks and separators.
    Name,
    /// One word, such as the name of a server.
    Word,
    Number,
    Flag,
    /// A flag that is never NULL.
    StatedFlag,
    Guid,
    Address,
    /// A date and time, which blanks may separate.
    Time,
    /// A product version, such as `16.0.1000.6`.
    Version,
    /// A word that contains one of these, and is never NULL.
    Keyword(&'static [&'static str]),
    /// A word that contains one of these.
    State(&'static [&'static str]),
}

const SYNCHRONIZATION_STATES: &[&str] = &["SYNCHRONIZ", "REVERTING", "INITIALIZING"];

/// The forms of the known columns, whose names are separated by blanks. Any other column has one word.
const FORMS: [(Form, &str); 16] = [
    (Form::Name, "name group_name database_name member_name"),
    (
        Form::Number,
        "session_timeout backup_priority member_type member_state number_of_quorum_votes number_of_current_votes port \
         network_subnet_prefix_length quorum_type quorum_state",
    ),
    (Form::Flag, "is_failover_ready is_suspended is_public is_ipv4"),
    (Form::StatedFlag, "is_database_joined"),
    (Form::Guid, "group_id resource_id resource_group_id"),
    (Form::Address, "network_subnet_ip network_subnet_ipv4_mask ip_address ip_subnet_mask"),
    (Form::Time, "last_commit last_commit_time read_at"),
    (Form::Version, "product_version"),
    (Form::Keyword(&["SYNCHRONOUS_COMMIT", "CONFIGURATION_ONLY"]), "availability_mode_desc"),
    (Form::Keyword(&["AUTOMATIC", "MANUAL", "EXTERNAL"]), "failover_mode_desc"),
    (Form::Keyword(&["MAJORITY", "UNKNOWN_QUORUM", "WITNESS"]), "quorum_type_desc"),
    (Form::Keyword(&["UP", "DOWN", "UNKNOWN", "LINE"]), "member_state_desc"),
    (Form::State(&["NODE", "WITNESS", "UNKNOWN"]), "member_type_desc"),
    (Form::State(&["CONNECTED"]), "connected_state_desc"),
    (Form::State(&["LINE", "FAILED", "UNKNOWN"]), "state_desc"),
    (Form::State(SYNCHRONIZATION_STATES), "synchronization_state_desc"),
];

#[derive(Clone)]
pub(super) struct Column {
    pub(super) name: String,
    pub(super) normalized_name: String,
    pub(super) form: Form,
}

impl Column {
    pub(super) fn named(name: &str) -> Column {
        let is_listed = |names: &str| names.split(' ').any(|known| known.eq_ignore_ascii_case(name));
        let form = FORMS.iter().find(|(_, names)| is_listed(names)).map_or(Form::Word, |(form, _)| *form);
        Column { name: name.to_owned(), normalized_name: normalize_property_name(name), form }
    }

    pub(super) fn unnamed(form: Form) -> Column {
        Column { name: String::new(), normalized_name: String::new(), form }
    }
}

impl Form {
    /// Returns the largest number of cells that one value can fall into.
    pub(super) fn most_cells(self) -> usize {
        match self {
            Form::Name => usize::MAX,
            // As in `Tuesday, January 5, 2027 10:43:36 AM`.
            Form::Time => 6,
            Form::State(SYNCHRONIZATION_STATES) => 2,
            _ => 1,
        }
    }

    /// Whether a line that has such a value is sure to be a row.
    pub(super) fn is_distinctive(self) -> bool {
        matches!(self, Form::Keyword(_))
    }

    pub(super) fn allows(self, text: &str) -> bool {
        let is_among = |words: &[&str]| {
            let word = text.strip_prefix("NOT ").unwrap_or(text);
            !word.contains(' ') && words.iter().any(|known| word.to_ascii_uppercase().contains(known))
        };
        let is_flag = || matches!(parse_number(text), Some(0 | 1));
        let is_made_of = |marks: &str| text.chars().all(|c| c.is_ascii_digit() || marks.contains(c));
        match self {
            Form::Keyword(words) => is_among(words),
            Form::StatedFlag => is_flag(),
            Form::Version => is_made_of(".") && text.split('.').count() == 4 && text.contains(".0."),
            _ if text.is_empty() || text == "NULL" => true,
            Form::Name => true,
            Form::Word => !text.contains(' '),
            Form::Number => is_made_of(".,") || parse_whole(text).is_some(),
            Form::Flag => is_flag(),
            Form::Guid => is_guid(text),
            Form::Address => text.parse::<IpAddr>().is_ok(),
            Form::Time => is_made_of("-./:TZ#") && text.contains([':', '#', '-']) || is_time(text),
            Form::State(words) => is_among(words),
        }
    }
}

/// A result of `query.sql`, for reading it without its heading.
pub(super) struct Layout {
    /// The names of the columns, separated by blanks.
    pub(super) columns: &'static str,
    /// The number of columns that every release of SQL Server returns.
    pub(super) required: usize,
    /// The texts of which the first row has at least one.
    pub(super) marks: &'static [&'static str],
}

const AVAILABILITY_MODES: &[&str] = &["SYNCHRONOUS_COMMIT", "CONFIGURATION_ONLY"];

/// The columns of the replicas, with those that only some versions of the query have in their place.
macro_rules! replica_columns {
    ($health:literal) => {
        concat!(
            "replica_server_name availability_mode_desc failover_mode_desc session_timeout role_desc database_name \
             is_failover_ready synchronization_state_desc last_commit ",
            $health,
            "group_id name resource_id resource_group_id failure_condition_level health_check_timeout \
             automated_backup_preference automated_backup_preference_desc version basic_features dtc_support \
             db_failover is_distributed cluster_type cluster_type_desc required_synchronized_secondaries_to_commit \
             sequence_number is_contained read_at"
        )
    };
}

/// The columns of the result that has no [`Layout`].
pub(super) const INSTANCE_COLUMNS: &str = "instance_name possible_node current_node";

/// The results of the query, and of its earlier versions. That of the instances has only names, so no mark
/// tells it from other text.
pub(super) const LAYOUTS: [Layout; 8] = [
    Layout {
        columns: replica_columns!(
            "endpoint_url backup_priority secondary_role_allow_connections_desc seeding_mode_desc \
             connected_state_desc is_suspended is_database_joined "
        ),
        required: 19,
        marks: AVAILABILITY_MODES,
    },
    Layout { columns: replica_columns!(""), required: 12, marks: AVAILABILITY_MODES },
    Layout {
        columns: "name replica_server_name availability_mode_desc failover_mode_desc",
        required: 4,
        marks: AVAILABILITY_MODES,
    },
    Layout { columns: "cluster_name quorum_type_desc quorum_state_desc", required: 3, marks: &["_QUORUM"] },
    Layout {
        columns: "member_name member_type member_type_desc member_state member_state_desc \
                  number_of_quorum_votes number_of_current_votes",
        required: 6,
        marks: &["CLUSTER_NODE", "_WITNESS"],
    },
    Layout {
        columns: "member_name network_subnet_ip network_subnet_ipv4_mask network_subnet_prefix_length is_public is_ipv4",
        required: 6,
        marks: &["255.", "::"],
    },
    Layout {
        columns: "group_name primary_replica dns_name port ip_address ip_subnet_mask state_desc",
        required: 7,
        marks: &[
            "NLINE",
            "FFLINE",
            "FAILED",
            "NULL,NULL,NULL,NULL,NULL",
            "NULL;NULL;NULL;NULL;NULL",
            "NULL\tNULL\tNULL\tNULL\tNULL",
        ],
    },
    Layout {
        columns: "server_name computer_name product_version windows_build",
        required: 4,
        marks: &[".0."],
    },
];
