//! The error numbers of SQL Server and of its client. `docs/serve.md` says which were checked against Microsoft's list.
#![allow(missing_docs, reason = "the names say what the errors are")]

// The connection
pub const TIMEOUT: i32 = -2;
pub const NAMED_INSTANCE_NOT_FOUND: i32 = -1;
pub const INSTANCE_NOT_FOUND: i32 = 2;
pub const SERVER_NOT_FOUND: i32 = 53;
pub const CANNOT_OPEN_DATABASE: i32 = 4060;
pub const CONNECTION_REFUSED: i32 = 10061;
pub const LOGIN_FAILED: i32 = 18456;

// The text of a query
pub const INCORRECT_SYNTAX: i32 = 102;
pub(crate) const UNKNOWN_PREFIX: i32 = 107;
pub(crate) const ORDER_POSITION_OUT_OF_RANGE: i32 = 108;
pub(crate) const SUBQUERY_HAS_SEVERAL_COLUMNS: i32 = 116;
pub const UNDECLARED_VARIABLE: i32 = 137;
pub(crate) const ORDER_NOT_SELECTED: i32 = 145;
pub(crate) const MISPLACED_AGGREGATE: i32 = 147;
pub(crate) const UNION_COLUMNS_DIFFER: i32 = 205;
pub(crate) const INVALID_COLUMN: i32 = 207;
pub const INVALID_OBJECT: i32 = 208;
pub(crate) const AMBIGUOUS_COLUMN: i32 = 209;
pub(crate) const DUPLICATE_ALIAS: i32 = 1013;
pub(crate) const UNBOUND_IDENTIFIER: i32 = 4104;
pub(crate) const COLUMN_NOT_GROUPED: i32 = 8120;

// Values
pub(crate) const CONVERSION_FAILED: i32 = 245;
pub(crate) const SUBQUERY_HAS_SEVERAL_ROWS: i32 = 512;
pub(crate) const INVALID_LENGTH: i32 = 537;
pub(crate) const ARITHMETIC_OVERFLOW: i32 = 8115;
pub(crate) const INVALID_OPERAND: i32 = 8117;
pub(crate) const DIVISION_BY_ZERO: i32 = 8134;

pub const ENDPOINT_EXISTS: i32 = 7862;
pub const LOGIN_EXISTS: i32 = 15025;
pub const NOT_FOUND_OR_DENIED: i32 = 15151;
pub const UNKNOWN_WINDOWS_ACCOUNT: i32 = 15401;

// Databases and backups
pub const NO_SUCH_DATABASE: i32 = 911;
pub const DATABASE_RECOVERING: i32 = 922;
pub const DATABASE_RESTORING: i32 = 927;
pub const SECONDARY_NOT_READABLE: i32 = 976;
pub const REPLICA_RESOLVING: i32 = 983;
pub const COPY_IS_RECOVERED: i32 = 1416;
pub const NEEDS_FULL_RECOVERY: i32 = 1465;
pub const NOT_WHILE_IN_GROUP: i32 = 1468;
pub const NEEDS_FULL_BACKUP: i32 = 1475;
pub const DATABASE_EXISTS: i32 = 1801;
pub const CANNOT_RESTORE_IN_GROUP: i32 = 3104;
pub const NOTHING_TO_ROLL_FORWARD: i32 = 3117;
pub const CANNOT_DROP: i32 = 3701;
pub const CANNOT_DROP_IN_GROUP: i32 = 3752;
pub const LOG_BACKUP_IN_SIMPLE_RECOVERY: i32 = 4208;
pub const LOG_BACKUP_WITHOUT_FULL_BACKUP: i32 = 4214;

// Listeners
pub const NO_ADDRESS_IN_SUBNET: i32 = 19456;
pub const ADDRESS_IN_NO_NETWORK: i32 = 19457;
pub const LISTENER_NAME_IN_USE: i32 = 19471;
pub const LISTENER_NOT_CREATED: i32 = 19476;
pub const LISTENER_EXISTS: i32 = 19477;
pub const NO_SUCH_LISTENER: i32 = 19479;

// Availability groups
pub const NOT_IN_MASTER: i32 = 35208;
pub const INVALID_MODES: i32 = 35215;
pub const NODE_NOT_IN_CLUSTER: i32 = 35220;
pub const SYSTEM_DATABASE: i32 = 35234;
pub const NO_LOCAL_REPLICA: i32 = 35237;
pub const ONLY_ON_SECONDARY: i32 = 35240;
pub const DATABASE_NOT_JOINED: i32 = 35242;
pub const NOT_CONNECTED_TO_PRIMARY: i32 = 35250;
pub const ONLY_ON_PRIMARY: i32 = 35251;
pub const DATABASE_ALREADY_IN_GROUP: i32 = 35280;
pub const DATABASE_NOT_IN_GROUP: i32 = 35281;
pub const REPLICA_EXISTS: i32 = 35282;
pub const NO_QUORUM: i32 = 41005;
pub const CANNOT_MOVE_ROLE: i32 = 41018;
pub const GROUP_EXISTS: i32 = 41042;
pub const CANNOT_BRING_ONLINE: i32 = 41066;
pub const REPLICA_ALREADY_JOINED: i32 = 41106;
pub const ALREADY_PRIMARY: i32 = 41122;
pub const QUORUM_WAS_FORCED: i32 = 41125;
pub const NOT_READY_FOR_FAILOVER: i32 = 41142;
pub const DATABASE_ALREADY_JOINED: i32 = 41145;
pub const CREATE_FAILED: i32 = 41152;
pub const JOIN_FAILED: i32 = 41158;
pub const FAILOVER_IN_PROGRESS: i32 = 41165;
pub const DROP_FAILED: i32 = 41172;
pub const GROUP_OPERATION_FAILED: i32 = 41190;
pub const NOT_IN_THIS_EDITION: i32 = 41199;
