# Writes error logs. `file a/ERRORLOG` chooses the file, and `day` has the date of the lines that follow.
day=2026-03-10
file() { to=$1 && mkdir -p "$(dirname "$1")"; }
line() { echo "$day $1.00 spid9s      $2" >> "$to"; }
head_at() { line "$1" 'Microsoft SQL Server 2019 (RTM) - 15.0.2000.5 (X64)' && line "$1" "UTC adjustment: ${2:-1:00}"; }
# start TIME SERVER [OFFSET]
start() { head_at "$1" "$3" && line "$1" "Server name is '$2'." && line "$1" "Starting up database 'master'."; }
cycled() { head_at "$1" && line "$1" 'The error log has been reinitialized. See the previous log for older entries.'; }
state() { line "$1" "The state of the local availability replica in availability group '${group:-Sales}' has changed from '$2' to '$3'.  The state changed because ${4:-the availability group state has changed}."; }
primary() { state "$1" PRIMARY_PENDING PRIMARY_NORMAL; }
secondary() { state "$1" RESOLVING_NORMAL SECONDARY_NORMAL; }
waits() { state "$1" SECONDARY_NORMAL RESOLVING_NORMAL "$2"; }
leaves() { state "$1" PRIMARY_NORMAL RESOLVING_NORMAL "${2:-the availability group is going offline}"; }
no_quorum() { line "$1" 'Always On: The availability replica manager is going offline because the local Windows Server Failover Clustering (WSFC) node has lost quorum.'; }
stop() { line "$1" "SQL Server is terminating in response to a 'stop' request from Service Control Manager."; }
shutdown() { line "$1" 'SQL Server is terminating because of a system shutdown.'; }

# Writes a line of cluster.log.
trace() { echo "00000a10.00001b20::2026/03/10-$1.000 INFO  $2" >> "$to"; }

# The first line of the answer for this folder, what it leaves open, and its history.
told() { callboard explain . | without_next | sed '/to simulate it/d; /callboard what-if/d; /^TIME  /d; /^[0-9:]\{8\}  /d'; }

# knows TIME SERVER PARTNER, and alive TIME 'TIME OF THE LAST ACTIVITY'
knows() { line "$1" "A connection for availability group 'Sales' from availability replica '$2' with id  [1F] to '$3' with id [2E] has been successfully established."; }
alive() { line "$1" "This instance of SQL Server last reported using a process ID of 90 at 3/10/2026 $2 (local)."; }
exception() { line "$1" 'SqlDumpExceptionHandler: Process 143 generated fatal exception c0000005 EXCEPTION_ACCESS_VIOLATION. SQL Server is terminating this process.'; }

# clustered TIME NODE, and error TIME NUMBER TEXT
clustered() { start "$1" SQLV1 && line "$1" "The NETBIOS name of the local node that is running the server is '$2'."; }
error() { line "$1" "Error: $2, Severity: 16, State: 1." && line "$1" "$3"; }
no_tempdb() {
    error "$1" 5123 "CREATE FILE encountered operating system error 3(The system cannot find the path specified.) while attempting to open or create the physical file 'D:\Temp\tempdb.mdf'."
    line "$1" 'Could not create tempdb. You may not have enough disk space available.'
}
