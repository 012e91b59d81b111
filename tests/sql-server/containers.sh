#!/usr/bin/env bash
# Starts two SQL Server containers with an availability group, and runs check.ps1 against them: as sysadmin, and with
# only the two rights that the manual asks for. The results and their imports stay in FOLDER.
# It needs Docker and PowerShell 7.
# Usage: containers.sh PROGRAM IMAGE_TAG COLLATION FOLDER
set -euo pipefail
program=$(realpath "$1") tag=$2 collation=$3 folder=$(realpath -m "$4")
cd "$(dirname "$0")"

SQL_PASSWORD="Aa1-$(od -An -N12 -tx1 /dev/urandom | tr -d ' ')"
export SQL_PASSWORD
run=callboard-$$
trap 'docker rm -f "$run-n1" "$run-n2" >/dev/null; docker network rm "$run" >/dev/null' EXIT

# Images before 2022 have sqlcmd in mssql-tools, later ones in mssql-tools18.
sql() {
    # shellcheck disable=SC2016
    docker exec -e SQLCMDPASSWORD="$SQL_PASSWORD" "$run-$1" \
        bash -c 'tools=(/opt/mssql-tools*/bin/sqlcmd); "${tools[0]}" -C -b -U sa -Q "$0"' "$2"
}

retry() {
    for _ in {1..60}; do
        if "$@" >/dev/null 2>&1; then return; fi
        sleep 3
    done
    "$@"
}

docker network create "$run" >/dev/null
for number in 1 2; do
    docker run -d --name "$run-n$number" --hostname "n$number" --network "$run" --network-alias "n$number" \
        -p "127.0.0.1:1433$number:1433" -e ACCEPT_EULA=Y -e MSSQL_SA_PASSWORD="$SQL_PASSWORD" -e MSSQL_ENABLE_HADR=1 \
        -e MSSQL_AGENT_ENABLED=true -e MSSQL_COLLATION="$collation" "mcr.microsoft.com/mssql/server:$tag" >/dev/null
done
for node in n1 n2; do
    # An instance accepts logins for a moment before it changes its collation.
    retry sql $node "IF CONVERT(sysname, SERVERPROPERTY('Collation')) <> '$collation' THROW 50000, 'starting', 1"
    sql $node "CREATE MASTER KEY ENCRYPTION BY PASSWORD = '$SQL_PASSWORD';
        CREATE LOGIN reader WITH PASSWORD = '$SQL_PASSWORD'; GRANT VIEW ANY DEFINITION, VIEW SERVER STATE TO reader"
done

sql n1 "CREATE CERTIFICATE hadr WITH SUBJECT = 'hadr'; BACKUP CERTIFICATE hadr TO FILE = '/tmp/hadr.cer'
    WITH PRIVATE KEY (FILE = '/tmp/hadr.pvk', ENCRYPTION BY PASSWORD = '$SQL_PASSWORD')"
docker exec "$run-n1" tar -C /tmp -c hadr.cer hadr.pvk | docker exec -i "$run-n2" tar -C /tmp -x
sql n2 "CREATE CERTIFICATE hadr FROM FILE = '/tmp/hadr.cer'
    WITH PRIVATE KEY (FILE = '/tmp/hadr.pvk', DECRYPTION BY PASSWORD = '$SQL_PASSWORD')"
for node in n1 n2; do
    sql $node "CREATE ENDPOINT hadr STATE = STARTED AS TCP (LISTENER_PORT = 5022)
        FOR DATABASE_MIRRORING (ROLE = ALL, AUTHENTICATION = CERTIFICATE hadr, ENCRYPTION = REQUIRED ALGORITHM AES)"
done

options="AVAILABILITY_MODE = SYNCHRONOUS_COMMIT, FAILOVER_MODE = MANUAL, SEEDING_MODE = AUTOMATIC"
sql n1 "CREATE AVAILABILITY GROUP Sales WITH (CLUSTER_TYPE = NONE) FOR REPLICA ON
    N'n1' WITH (ENDPOINT_URL = N'tcp://n1:5022', $options), N'n2' WITH (ENDPOINT_URL = N'tcp://n2:5022', $options)"
retry sql n2 "ALTER AVAILABILITY GROUP Sales JOIN WITH (CLUSTER_TYPE = NONE)"
sql n2 "ALTER AVAILABILITY GROUP Sales GRANT CREATE ANY DATABASE"
sql n1 "CREATE DATABASE Orders"
sql n1 "ALTER DATABASE Orders SET RECOVERY FULL; BACKUP DATABASE Orders TO DISK = '/tmp/orders.bak'"
sql n1 "ALTER AVAILABILITY GROUP Sales ADD DATABASE Orders"
retry sql n2 "IF NOT EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_states WHERE synchronization_state = 2) THROW 50000, 'seeding', 1"

# About 40 MB of log, so that the counter and the backup have something to show.
sql n1 "SELECT TOP 5000 CONVERT(char(8000), 'x') AS filler INTO Orders.dbo.Filler FROM sys.all_columns a, sys.all_columns b"
sql n1 "BACKUP LOG Orders TO DISK = '/tmp/orders.trn' WITH COMPRESSION"

# check LOGIN OPTIONS [SUBFOLDER]
check() {
    pwsh -NoProfile -Command "\$password = ConvertTo-SecureString \$env:SQL_PASSWORD -AsPlainText -Force
        ./check.ps1 -Instance '127.0.0.1,14331', '127.0.0.1,14332' -Program '$program' -Folder '$folder/${3:-$1}' -Credential ([pscredential]::new('$1', \$password)) $2
        exit \$LASTEXITCODE"
}
check sa ''
check reader '-AllowNotRead job, log-backup, log-rate, linked-server'

# Without a cluster, these steps are the planned failover.
sql n1 "ALTER AVAILABILITY GROUP Sales OFFLINE"
sql n2 "ALTER AVAILABILITY GROUP Sales FORCE_FAILOVER_ALLOW_DATA_LOSS"
retry sql n1 "ALTER AVAILABILITY GROUP Sales SET (ROLE = SECONDARY)"
retry sql n1 "ALTER DATABASE Orders SET HADR RESUME"
retry sql n2 "SELECT COUNT(*) FROM Orders.dbo.Filler"
check sa '' failed-over
pwsh -NoProfile -File space.ps1 -Folder "$folder" | tee "$folder/space.txt"
