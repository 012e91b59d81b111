-- For callboard import. It only reads, and reads no password, hash, job step or query text.
-- Run it on each replica, and save all its results with their column names: with sqlcmd -u -o, or in Management Studio
-- with Query > Results To > Results to File, also for a group of registered servers. The primary alone gives the
-- groups, but no comparison of logins and jobs.
-- It needs SQL Server 2012 or later, VIEW SERVER STATE and VIEW ANY DEFINITION. To compare all, it also needs SELECT on
-- sysjobs, sysjobsteps and backupset in msdb, access to the groups' databases, and ALTER ANY LINKED SERVER.
-- Each statement runs on its own. One that fails gives a NOT_READ row with the number, line and text of its error.
-- Where an older version lacks a column, its name means the NULL of `older`, which has one row.
SET LOCK_TIMEOUT 30000;
BEGIN TRY EXEC sp_executesql N'
SELECT r.replica_server_name, r.availability_mode_desc, r.failover_mode_desc, r.session_timeout,
 s.role_desc, a.database_name, c.is_failover_ready, d.synchronization_state_desc,
 CONVERT(char(19), d.last_commit_time, 126) AS last_commit,
 r.endpoint_url, r.backup_priority, r.secondary_role_allow_connections_desc, r.seeding_mode_desc,
 s.connected_state_desc, d.is_suspended, ISNULL(c.is_database_joined, 0) AS is_database_joined,
 g.group_id, g.name, g.resource_id, g.resource_group_id, g.failure_condition_level, g.health_check_timeout,
 g.automated_backup_preference, g.automated_backup_preference_desc,
 g.version, g.basic_features, g.dtc_support, g.db_failover, g.is_distributed, g.cluster_type, g.cluster_type_desc,
 g.required_synchronized_secondaries_to_commit, g.sequence_number, g.is_contained,
 CONVERT(char(19), GETUTCDATE(), 126) + ''Z'' AS read_at
FROM (SELECT CONVERT(smallint, NULL) AS version, CONVERT(bit, NULL) AS basic_features, CONVERT(bit, NULL) AS dtc_support,
 CONVERT(bit, NULL) AS db_failover, CONVERT(bit, NULL) AS is_distributed, CONVERT(tinyint, NULL) AS cluster_type,
 CONVERT(nvarchar(60), NULL) AS cluster_type_desc, CONVERT(int, NULL) AS required_synchronized_secondaries_to_commit,
 CONVERT(bigint, NULL) AS sequence_number, CONVERT(bit, NULL) AS is_contained) older
CROSS APPLY (SELECT group_id, name, resource_id, resource_group_id, failure_condition_level, health_check_timeout,
 automated_backup_preference, automated_backup_preference_desc, version, basic_features, dtc_support, db_failover,
 is_distributed, cluster_type, cluster_type_desc, required_synchronized_secondaries_to_commit, sequence_number, is_contained
 FROM sys.availability_groups) g
JOIN (SELECT x.* FROM (SELECT CONVERT(nvarchar(60), NULL) AS seeding_mode_desc) older
 CROSS APPLY (SELECT group_id, replica_id, replica_server_name, availability_mode_desc, failover_mode_desc, session_timeout,
  endpoint_url, backup_priority, secondary_role_allow_connections_desc, seeding_mode_desc
  FROM sys.availability_replicas) x) r ON r.group_id = g.group_id
LEFT JOIN sys.availability_databases_cluster a ON a.group_id = g.group_id
LEFT JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id
LEFT JOIN sys.dm_hadr_database_replica_cluster_states c
 ON c.replica_id = r.replica_id AND c.group_database_id = a.group_database_id
LEFT JOIN sys.dm_hadr_database_replica_states d
 ON d.replica_id = r.replica_id AND d.group_database_id = a.group_database_id'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('replica: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT cluster_name, quorum_type_desc, quorum_state_desc FROM sys.dm_hadr_cluster'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('cluster: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT m.member_name, m.member_type, m.member_type_desc, m.member_state, m.member_state_desc, m.number_of_quorum_votes,
 m.number_of_current_votes
FROM (SELECT CONVERT(int, NULL) AS number_of_current_votes) older
CROSS APPLY (SELECT member_name, member_type, member_type_desc, member_state, member_state_desc, number_of_quorum_votes,
 number_of_current_votes FROM sys.dm_hadr_cluster_members) m'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('member: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT member_name, network_subnet_ip, network_subnet_ipv4_mask, network_subnet_prefix_length, is_public, is_ipv4
FROM sys.dm_hadr_cluster_networks'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('subnet: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT g.name AS group_name, s.primary_replica, l.dns_name, l.port, i.ip_address, i.ip_subnet_mask, i.state_desc
FROM sys.availability_groups g LEFT JOIN sys.dm_hadr_availability_group_states s ON s.group_id = g.group_id
LEFT JOIN sys.availability_group_listeners l ON l.group_id = g.group_id
LEFT JOIN sys.availability_group_listener_ip_addresses i ON i.listener_id = l.listener_id'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('listener: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT n.replica_server_name AS instance_name, n.node_name AS possible_node, m.node_name AS current_node
FROM sys.dm_hadr_availability_replica_cluster_nodes n
LEFT JOIN sys.dm_hadr_instance_node_map m ON m.instance_name = n.replica_server_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('node: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS server_name,
 CONVERT(nvarchar(128), SERVERPROPERTY(''ComputerNamePhysicalNetBIOS'')) AS computer_name,
 CONVERT(nvarchar(128), SERVERPROPERTY(''ProductVersion'')) AS product_version,
 SUBSTRING(@@VERSION, CHARINDEX(''(Build '', @@VERSION) + 7, 5) AS windows_build'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 '-' AS fact_detail, CONVERT(nvarchar(250), CONCAT('server: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- What stays on this instance when a group fails over. These results have the same five columns, and `-` for no value.
-- A row with the UTC time ends each part: WAS_READ if it is complete, NOT_READ if the account lacks the right.
SET LOCK_TIMEOUT 30000;
DECLARE @now varchar(20) = CONVERT(char(19), GETUTCDATE(), 126) + 'Z';
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_LOGIN'' AS fact,
 CASE is_disabled WHEN 1 THEN ''disabled'' ELSE ''enabled'' END AS fact_state,
 CONVERT(varchar(172), sid, 1) AS fact_detail, name COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.server_principals WHERE type IN (''S'', ''U'', ''G'', ''E'', ''X'')
UNION ALL SELECT @@SERVERNAME, ''HAS_COLLATION'', ''-'', ''-'', CONVERT(nvarchar(128), SERVERPROPERTY(''Collation''))
UNION ALL SELECT @@SERVERNAME, ''HAS_LINKED_SERVER'', ''-'',
 CONVERT(nvarchar(172), REPLACE(REPLACE(CONCAT(data_source, ''/'', catalog), '' '', ''_''), '','', '':'')) COLLATE DATABASE_DEFAULT, name
FROM sys.servers WHERE is_linked = 1
UNION ALL SELECT @@SERVERNAME, ''HAS_CREDENTIAL'', ''-'',
 CONVERT(nvarchar(172), REPLACE(REPLACE(ISNULL(NULLIF(credential_identity, ''''), ''-''), '' '', ''_''), '','', '':'')), name
FROM sys.credentials
UNION ALL SELECT @@SERVERNAME, ''HAS_DATABASE'', ''-'', ''-'', name
FROM sys.databases WHERE database_id > 4 AND state = 0 AND group_database_id IS NULL AND source_database_id IS NULL
-- The routing of each replica. The last column is the group.
UNION ALL SELECT @@SERVERNAME, ''HAS_ROUTING_URL'', CONVERT(nvarchar(128), r.replica_server_name) COLLATE DATABASE_DEFAULT,
 CONVERT(nvarchar(172), r.read_only_routing_url), g.name
FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
WHERE r.read_only_routing_url IS NOT NULL
UNION ALL SELECT @@SERVERNAME, ''HAS_ROUTE'', CONVERT(nvarchar(128), r.replica_server_name),
 CONVERT(nvarchar(172), CONCAT(l.routing_priority, '':'', t.replica_server_name)), g.name
FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
JOIN sys.availability_read_only_routing_lists l ON l.replica_id = r.replica_id
JOIN sys.availability_replicas t ON t.replica_id = l.read_only_replica_id
UNION ALL SELECT @@SERVERNAME, ''HAS_PRIMARY_ROLE'', CONVERT(nvarchar(128), r.replica_server_name),
 r.primary_role_allow_connections_desc, g.name
FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
-- A session in a contained group sees the objects of that group. Before SQL Server 2022 the name means the outer NULL.
UNION ALL SELECT @@SERVERNAME, ''NOT_READ'', ''-'', ''-'', ''instance''
FROM (SELECT CONVERT(char(36), NULL) AS contained_availability_group_id) older
WHERE (SELECT contained_availability_group_id FROM sys.dm_exec_sessions WHERE session_id = @@SPID) IS NOT NULL
UNION ALL SELECT @@SERVERNAME, CASE WHEN has_right > 0 THEN ''WAS_READ'' ELSE ''NOT_READ'' END, ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', part
FROM (SELECT ''login'' AS part, HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') AS has_right
 UNION ALL SELECT ''credential'', HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'')
 UNION ALL SELECT ''routing'', HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'')
 UNION ALL SELECT ''database'', HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DATABASE'')
 UNION ALL SELECT ''linked-server'', HAS_PERMS_BY_NAME(NULL, NULL, ''ALTER ANY LINKED SERVER'')
  + HAS_PERMS_BY_NAME(NULL, NULL, ''ALTER ANY LOGIN'')) rights
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT(part, ': ', ERROR_MESSAGE())) AS fact_name
 FROM (SELECT 'login' AS part UNION ALL SELECT 'credential' UNION ALL SELECT 'routing' UNION ALL SELECT 'database' UNION ALL SELECT 'linked-server') parts; END CATCH;
-- From here on, a group is given by its group_id.
-- Agent jobs, each with the groups in whose databases it has a step.
BEGIN TRY EXEC sp_executesql N'
SELECT DISTINCT @@SERVERNAME AS read_on, ''HAS_JOB'' AS fact,
 CASE j.enabled WHEN 1 THEN ''enabled'' ELSE ''disabled'' END AS fact_state,
 ISNULL(CONVERT(varchar(36), r.group_id), ''-'') AS fact_detail, j.name AS fact_name
FROM msdb.dbo.sysjobs j LEFT JOIN msdb.dbo.sysjobsteps s ON s.job_id = j.job_id AND s.subsystem = ''TSQL''
LEFT JOIN sys.databases d ON d.name = s.database_name COLLATE DATABASE_DEFAULT
LEFT JOIN sys.availability_replicas r ON r.replica_id = d.replica_id
UNION ALL SELECT @@SERVERNAME, ''WAS_READ'', ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''job''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('job: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The minutes since the last log backup that this instance took of each database, within a week.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_LOG_BACKUP'' AS fact, ''-'' AS fact_state,
 CONVERT(varchar(12), DATEDIFF(minute, MAX(b.backup_finish_date), GETDATE())) AS fact_detail, b.database_name AS fact_name
FROM msdb.dbo.backupset b WHERE b.type = ''L'' AND b.is_copy_only = 0 AND b.backup_finish_date > DATEADD(day, -7, GETDATE())
GROUP BY b.database_name
UNION ALL SELECT @@SERVERNAME, ''WAS_READ'', ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''log-backup''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('log-backup: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- What the groups' databases need from this instance: owner, TRUSTWORTHY, CLR, and whether a password is stored for a
-- master key (never the password). Also the databases that replication or CDC reads.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_OWNER'' AS fact, CASE is_trustworthy_on WHEN 1 THEN ''trustworthy'' ELSE ''-'' END AS fact_state,
 ISNULL(CONVERT(varchar(172), owner_sid, 1), ''-'') AS fact_detail, name COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.databases WHERE replica_id IS NOT NULL
UNION SELECT @@SERVERNAME, ''HAS_MASTER_KEY'', ''-'',
 ISNULL((SELECT CONVERT(varchar(36), s.family_guid) FROM sys.database_recovery_status s WHERE s.database_id = d.database_id), ''-''), d.name
FROM sys.databases d WHERE d.replica_id IS NOT NULL AND d.is_master_key_encrypted_by_server = 1
UNION SELECT @@SERVERNAME, ''HAS_KEY_FAMILY'', ''-'', CONVERT(varchar(36), family_guid), ''-'' FROM sys.master_key_passwords
UNION SELECT @@SERVERNAME, ''HAS_ASSEMBLY'', ''-'', ''-'', d.name
FROM sys.dm_clr_appdomains a JOIN sys.databases d ON d.database_id = a.db_id WHERE d.replica_id IS NOT NULL
UNION SELECT @@SERVERNAME, ''HAS_LOG_READER'', ''-'', ''-'', name
FROM sys.databases WHERE replica_id IS NOT NULL AND (is_published = 1 OR is_cdc_enabled = 1)
UNION SELECT @@SERVERNAME, ''HAS_OPTION'', ''-'', ''-'', ''clr'' FROM sys.configurations
WHERE name = ''clr enabled'' AND CONVERT(int, value_in_use) = 1
UNION SELECT @@SERVERNAME, ''HAS_OPTION'', ''-'', ''-'', ''T1448'' FROM sys.dm_server_registry
WHERE value_name LIKE ''SQLArg%'' AND CONVERT(nvarchar(20), value_data) LIKE ''_[Tt]1448''
UNION SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''setting''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('setting: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- Who has the permissions that the cluster and the other replicas need, directly or through a role.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_PERMISSION'' AS fact, CONVERT(varchar(172), p.state) COLLATE DATABASE_DEFAULT AS fact_state,
 CONVERT(varchar(172), l.sid, 1) AS fact_detail, p.permission_name COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.server_permissions p JOIN sys.server_principals l ON l.principal_id = p.grantee_principal_id
LEFT JOIN sys.database_mirroring_endpoints e ON p.class = 105 AND e.endpoint_id = p.major_id
WHERE l.type IN (''U'', ''G'', ''R'') AND (e.endpoint_id IS NOT NULL OR p.class = 100 AND p.permission_name IN
 (''CONNECT SQL'', ''VIEW SERVER STATE'', ''ALTER SERVER STATE'', ''ALTER ANY AVAILABILITY GROUP'', ''CONTROL SERVER''))
UNION SELECT @@SERVERNAME, ''HAS_ROLE_MEMBER'', CONVERT(varchar(172), r.sid, 1), CONVERT(varchar(172), l.sid, 1), r.name
FROM sys.server_role_members m JOIN sys.server_principals r ON r.principal_id = m.role_principal_id
JOIN sys.server_principals l ON l.principal_id = m.member_principal_id WHERE l.type IN (''U'', ''G'', ''R'')
UNION SELECT @@SERVERNAME, ''HAS_WINDOWS_GROUP'', ''-'', CONVERT(varchar(172), sid, 1), name FROM sys.server_principals WHERE type = ''G''
UNION SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''permission''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('permission: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The endpoint with its owner, and the minutes until its certificate expires (never a key).
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_ENDPOINT'' AS fact, e.state_desc COLLATE DATABASE_DEFAULT AS fact_state,
 ISNULL(CONVERT(varchar(172), l.sid, 1), ''-'') AS fact_detail, e.connection_auth_desc COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.database_mirroring_endpoints e LEFT JOIN sys.server_principals l ON l.principal_id = e.principal_id
UNION SELECT @@SERVERNAME, ''HAS_CERTIFICATE'', ''-'', CONVERT(varchar(12), CASE WHEN c.expiry_date > DATEADD(day, 365, GETUTCDATE())
 THEN 525600 ELSE DATEDIFF(minute, GETUTCDATE(), c.expiry_date) END), ''-''
FROM sys.database_mirroring_endpoints e JOIN master.sys.certificates c ON c.certificate_id = e.certificate_id
UNION SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''endpoint''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('endpoint: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The databases that are not online here, why their log is kept, why a replica gets no data, and the health of distributed groups.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_DATABASE_STATE'' AS fact, CONVERT(nvarchar(128), q.database_state_desc) COLLATE DATABASE_DEFAULT AS fact_state,
 CONVERT(varchar(36), ''-'') AS fact_detail, CONVERT(nvarchar(250), d.name) COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.dm_hadr_database_replica_states q JOIN sys.databases d ON d.database_id = q.database_id
WHERE q.is_local = 1 AND q.database_state_desc <> ''ONLINE''
UNION SELECT @@SERVERNAME, ''HAS_LOG_WAIT'', log_reuse_wait_desc, ''-'', name
FROM sys.databases WHERE replica_id IS NOT NULL AND log_reuse_wait_desc <> ''NOTHING''
UNION SELECT @@SERVERNAME, ''HAS_SUSPEND_REASON'', r.replica_server_name, CONVERT(varchar(36), r.group_id), q.suspend_reason_desc
FROM sys.dm_hadr_database_replica_states q JOIN sys.availability_replicas r ON r.replica_id = q.replica_id
WHERE q.suspend_reason_desc IS NOT NULL
UNION SELECT @@SERVERNAME, ''HAS_SEND_QUEUE'', r.replica_server_name, CONVERT(varchar(36), r.group_id), CONVERT(varchar(20), SUM(q.log_send_queue_size))
FROM sys.dm_hadr_database_replica_states q JOIN sys.availability_replicas r ON r.replica_id = q.replica_id
WHERE q.log_send_queue_size > 0 GROUP BY r.replica_server_name, r.group_id
UNION SELECT @@SERVERNAME, ''HAS_CONNECT_ERROR'', r.replica_server_name, CONVERT(varchar(36), r.group_id),
 CONVERT(nvarchar(250), q.last_connect_error_description)
FROM sys.dm_hadr_availability_replica_states q JOIN sys.availability_replicas r ON r.replica_id = q.replica_id
WHERE q.connected_state_desc = ''DISCONNECTED'' AND q.last_connect_error_description <> ''''
UNION SELECT @@SERVERNAME, ''HAS_LINK_HEALTH'', q.synchronization_health_desc, CONVERT(varchar(36), r.group_id), r.replica_server_name
FROM (SELECT CONVERT(bit, NULL) AS is_distributed) older CROSS APPLY (SELECT group_id, is_distributed FROM sys.availability_groups) g
JOIN sys.availability_replicas r ON r.group_id = g.group_id JOIN sys.dm_hadr_availability_replica_states q ON q.replica_id = r.replica_id
WHERE g.is_distributed = 1 AND q.role_desc = ''SECONDARY'' AND q.synchronization_health_desc IS NOT NULL
UNION SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''health''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('health: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The minutes for which the oldest transaction that has written to each database has been open.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_TRANSACTION'' AS fact, ''-'' AS fact_state,
 CONVERT(varchar(20), DATEDIFF(minute, MIN(a.transaction_begin_time), GETDATE())) AS fact_detail, d.name AS fact_name
FROM sys.dm_tran_active_transactions a JOIN sys.dm_tran_database_transactions t ON t.transaction_id = a.transaction_id
JOIN sys.databases d ON d.database_id = t.database_id
WHERE d.replica_id IS NOT NULL AND t.database_transaction_state = 4 GROUP BY d.name
UNION SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''transaction''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('transaction: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The sizes of the groups' files, the free space of their volumes (asked once for each folder), and the use of each log.
-- Each number ends with a colon, so that a truncated cell is noticed.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_FILE'' AS fact,
 CONVERT(varchar(80), CONCAT(f.file_id, '':'', f.type, '':'', f.size, '':'', f.max_size, '':'', f.growth, '':'', f.is_percent_growth, '':'')) AS fact_state,
 CONVERT(varchar(80), CONCAT(p.sample_file, '':'')) AS fact_detail, CONVERT(nvarchar(250), d.name) COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.master_files f JOIN sys.databases d ON d.database_id = f.database_id
LEFT JOIN (SELECT x.folder, MIN(x.code) AS sample_file
 FROM (SELECT LEFT(m.physical_name, LEN(m.physical_name) - CHARINDEX(''\'', REVERSE(m.physical_name))) AS folder, m.database_id * 32768 + m.file_id AS code
  FROM sys.master_files m JOIN sys.databases b ON b.database_id = m.database_id
  WHERE b.replica_id IS NOT NULL AND b.state = 0 AND m.state = 0 AND m.type < 2) x GROUP BY x.folder) p
 ON p.folder = LEFT(f.physical_name, LEN(f.physical_name) - CHARINDEX(''\'', REVERSE(f.physical_name)))
WHERE d.replica_id IS NOT NULL AND f.state = 0 AND f.type < 2
UNION ALL SELECT @@SERVERNAME, ''HAS_VOLUME'', CONCAT(p.sample_file, '':''), CONCAT(v.total_bytes / 1048576, '':'', v.available_bytes / 1048576, '':''),
 CONVERT(nvarchar(250), ISNULL(NULLIF(v.volume_mount_point, ''''), ''-''))
FROM (SELECT MIN(x.code) AS sample_file
 FROM (SELECT LEFT(m.physical_name, LEN(m.physical_name) - CHARINDEX(''\'', REVERSE(m.physical_name))) AS folder, m.database_id * 32768 + m.file_id AS code
  FROM sys.master_files m JOIN sys.databases b ON b.database_id = m.database_id
  WHERE b.replica_id IS NOT NULL AND b.state = 0 AND m.state = 0 AND m.type < 2) x GROUP BY x.folder) p
CROSS APPLY sys.dm_os_volume_stats(p.sample_file / 32768, p.sample_file % 32768) v
UNION ALL SELECT @@SERVERNAME, ''HAS_LOG_USE'', CONCAT(c.used, '':''),
 CONCAT(c.flushed, '':'', DATEDIFF(minute, i.sqlserver_start_time, GETDATE()), '':''), d.name
FROM (SELECT instance_name, MAX(CASE counter_name WHEN ''Log File(s) Used Size (KB)'' THEN cntr_value ELSE 0 END) AS used,
  MAX(CASE counter_name WHEN ''Log Bytes Flushed/sec'' THEN cntr_value ELSE 0 END) AS flushed
 FROM sys.dm_os_performance_counters
 WHERE object_name LIKE ''%:Databases%'' AND counter_name IN (''Log File(s) Used Size (KB)'', ''Log Bytes Flushed/sec'')
 GROUP BY instance_name) c
JOIN sys.databases d ON d.name = RTRIM(c.instance_name) COLLATE DATABASE_DEFAULT CROSS JOIN sys.dm_os_sys_info i
WHERE d.replica_id IS NOT NULL
UNION ALL SELECT @@SERVERNAME, CASE HAS_PERMS_BY_NAME(NULL, NULL, ''VIEW ANY DEFINITION'') WHEN 1 THEN ''WAS_READ'' ELSE ''NOT_READ'' END,
 ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''space''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('space: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The size of the log backups that this instance took within a week: in all, and in the busiest hour.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on, ''HAS_LOG_RATE'' AS fact, CONVERT(varchar(80), CONCAT(MAX(h.age) + 1, '':'', COUNT(*), '':'')) AS fact_state,
 CONVERT(varchar(80), CONCAT(SUM(h.bytes), '':'', MAX(h.bytes), '':'')) AS fact_detail, h.database_name AS fact_name
FROM (SELECT x.database_name, x.age, SUM(x.backup_size) AS bytes
 FROM (SELECT b.database_name, DATEDIFF(minute, b.backup_finish_date, GETDATE()) / 60 AS age, b.backup_size FROM msdb.dbo.backupset b
  WHERE b.type = ''L'' AND b.is_copy_only = 0 AND b.backup_size > 0 AND b.backup_finish_date > DATEADD(day, -7, GETDATE())
  AND UPPER(b.server_name) IN (UPPER(@@SERVERNAME), UPPER(CONVERT(nvarchar(128), SERVERPROPERTY(''ServerName''))))) x
 GROUP BY x.database_name, x.age) h
GROUP BY h.database_name
UNION ALL SELECT @@SERVERNAME, ''WAS_READ'', ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''log-rate''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('log-rate: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The SIDs of the users in the databases of each group, and the databases that this account cannot open here.
BEGIN TRY EXEC sp_executesql N'
DECLARE @users nvarchar(max) = (SELECT N'' UNION SELECT @@SERVERNAME, ''''HAS_USER'''', '''''' + CONVERT(nvarchar(36), r.group_id)
 + N'''''', CONVERT(varchar(172), sid, 1), name COLLATE DATABASE_DEFAULT FROM '' + QUOTENAME(d.name)
 + N''.sys.database_principals WHERE authentication_type NOT IN (0, 2) AND sid IS NOT NULL''
 FROM sys.databases d JOIN sys.availability_replicas r ON r.replica_id = d.replica_id WHERE HAS_DBACCESS(d.name) = 1
 FOR XML PATH(''''));
-- REPLACE undoes the escaping of FOR XML. The methods of the xml type would fail with the defaults of sqlcmd.
DECLARE @all_users nvarchar(max) = N''
SELECT @@SERVERNAME AS read_on, ''''HAS_CLOSED_DATABASE'''' AS fact, CONVERT(varchar(36), r.group_id) AS fact_state,
 CONVERT(varchar(172), ''''-'''') AS fact_detail, d.name COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.databases d JOIN sys.availability_replicas r ON r.replica_id = d.replica_id WHERE ISNULL(HAS_DBACCESS(d.name), 0) = 0''
 + REPLACE(REPLACE(REPLACE(ISNULL(@users, N''''), N''&lt;'', N''<''), N''&gt;'', N''>''), N''&amp;'', N''&'') + N''
UNION SELECT @@SERVERNAME, ''''WAS_READ'''', ''''-'''', CONVERT(char(19), GETUTCDATE(), 126) + ''''Z'''', ''''user''''
ORDER BY fact, fact_name'';
EXEC sp_executesql @all_users'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('user: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
-- The logins that work in a group's databases now; the computers that came there without its listener; the accounts of
-- this instance's services; and the seconds that a secondary needs for its redo queue.
BEGIN TRY EXEC sp_executesql N'
SELECT @@SERVERNAME AS read_on,
 CASE IS_SRVROLEMEMBER(''sysadmin'', s.original_login_name) WHEN 1 THEN ''HAS_ADMIN_SESSION'' ELSE ''HAS_SESSION'' END AS fact,
 CONVERT(nvarchar(128), r.group_id) COLLATE DATABASE_DEFAULT AS fact_state,
 CONVERT(varchar(172), s.original_security_id, 1) AS fact_detail, s.original_login_name COLLATE DATABASE_DEFAULT AS fact_name
FROM sys.dm_exec_sessions s JOIN sys.databases d ON d.database_id = s.database_id
JOIN sys.availability_replicas r ON r.replica_id = d.replica_id
WHERE s.is_user_process = 1 AND s.authenticating_database_id <= 1 AND ISNULL(s.program_name, '''') NOT LIKE ''%Management Studio%''
 AND s.session_id <> @@SPID AND ISNULL(s.program_name, '''') NOT LIKE ''SQLAgent%'' AND ISNULL(s.program_name, '''') NOT LIKE ''azdata%''
UNION SELECT @@SERVERNAME, ''HAS_DIRECT_CLIENT'', CONVERT(nvarchar(128), r.group_id), ''-'',
 COALESCE(NULLIF(s.host_name, '''') COLLATE DATABASE_DEFAULT, c.client_net_address)
FROM sys.dm_exec_sessions s JOIN sys.dm_exec_connections c ON c.session_id = s.session_id
JOIN sys.databases d ON d.database_id = s.database_id JOIN sys.availability_replicas r ON r.replica_id = d.replica_id
WHERE s.is_user_process = 1 AND s.session_id <> @@SPID AND c.net_transport = ''TCP'' AND c.client_net_address <> c.local_net_address
 AND ISNULL(s.program_name, '''') NOT LIKE ''%Management Studio%''
 AND NOT EXISTS (SELECT 1 FROM sys.availability_group_listeners l
  LEFT JOIN sys.availability_group_listener_ip_addresses i ON i.listener_id = l.listener_id
  WHERE l.group_id = r.group_id
  AND (i.ip_address = c.local_net_address COLLATE DATABASE_DEFAULT OR i.ip_address IS NULL AND l.port = c.local_tcp_port))
UNION SELECT @@SERVERNAME, ''HAS_SERVICE_ACCOUNT'', CASE WHEN LOWER(filename) LIKE ''%sqlservr.exe%'' THEN ''engine'' ELSE ''other'' END,
 ''-'', service_account FROM sys.dm_server_services
UNION SELECT @@SERVERNAME, ''HAS_REDO'', r.replica_server_name, CONVERT(varchar(20), MAX(q.redo_queue_size / NULLIF(q.redo_rate, 0))), g.name
FROM sys.dm_hadr_database_replica_states q JOIN sys.availability_replicas r ON r.replica_id = q.replica_id
JOIN sys.availability_groups g ON g.group_id = r.group_id
WHERE q.redo_queue_size > 0 AND q.redo_rate > 0 GROUP BY r.replica_server_name, g.name
UNION SELECT @@SERVERNAME, ''WAS_READ'', ''-'', CONVERT(char(19), GETUTCDATE(), 126) + ''Z'', ''session''
ORDER BY fact, fact_name'; END TRY
BEGIN CATCH SELECT @@SERVERNAME AS read_on, 'NOT_READ' AS fact, CONCAT(ERROR_NUMBER(), ':', ERROR_LINE()) AS fact_state,
 @now AS fact_detail, CONVERT(nvarchar(250), CONCAT('session: ', ERROR_MESSAGE())) AS fact_name; END CATCH;
