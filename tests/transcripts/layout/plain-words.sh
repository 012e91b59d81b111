# An answer says what happens to which object.

## A mistyped XML tag does not send the reader to the collector
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's|</ServerName>|</Servername>|' k2/MsDtsSrvr.ini.xml
callboard validate ssis-same-role.toml | labelled Note Unknown
#> Note     2 more rules can run once the XML is valid

## A resource that the question takes offline is the cause
# Tier: thorough
callboard what-if shipped:ssis-same-role offline 'SQL Server' | labelled Cause
#> Cause    you took "SQL Server" offline, and whatever depends on it stops too

## A paused node reads differently in each direction
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed '0,/name = "N2"/s//&\nstate = "Paused"/' ssis-same-role.toml > paused.toml
callboard diff ssis-same-role.toml paused.toml | labelled Verdict
callboard diff paused.toml ssis-same-role.toml | labelled Verdict
#> WORSE  new in paused.toml: N2 is paused, so no role can move to it
#> BETTER  fixed in ssis-same-role.toml: N2 is no longer paused

## The table of a sweep has the time of its headline
callboard sweep shipped:contoso | labelled Verdict Table
#> OBJECTIVE MISSED  11 of 117 single faults would leave a role offline, and 10 would leave SSIS with the wrong configuration; other outages end within about 80 s
#> IF                                                       ROLES                        RESULT
#> SQL1 loses power (+4 similar)                            "Import service" in Finance  online, wrong configuration
#> SQL1 loses its path to "Finance data disk" (+4 similar)  "Import service" in Finance  online, wrong configuration
#> site "Head office" loses power (SQL1 and SQL2 together)  all 3 roles                  offline until repaired
#> network "Head office LAN" fails                          all 3 roles                  offline until repaired
#> all nodes lose "Documents disk" (+7 similar)             the affected role            offline until repaired
#> "Import service" hangs                                   "Import service" in Finance  offline until repaired
#> the SQL Server of "Orders availability group" hangs      Orders                       offline for about 80 s
#> "Finance SQL Server" hangs                               Finance                      offline for about 55 s
#> SQL1 loses power (+2 similar)                            Finance                      offline for about 50 s
#> the network of SQL1 fails (+1 similar)                   Finance                      offline for about 50 s
#> "Package disk" is damaged                                Finance                      offline for about 45 s
#> SQL2 loses power (+2 similar)                            Documents and Orders         offline for up to about 35 s
#> ... and 10 more rows (-v)

## A report that must be cut keeps the failures that need a person
# Tier: thorough
callboard report shipped:contoso | labelled Table
#> FAILURE                          RECOVERY                                                     DOWNTIME (RTO)  DATA LOSS (RPO)
#> SQL1 is lost                     Online, but not working                                      until you act   none
#> site "Head office" is lost       forced failover to SQL3; Documents and Finance stay offline  until you act   about 4 s
#> network "Head office LAN" fails  forced failover to SQL3; Documents and Finance stay offline  until you act   about 25 s
#> one of 4 disks fails             manual                                                       until you act   since last backup
#> "Import service" hangs           manual                                                       until you act   none
#> ... and 4 more rows (-v)

## A patch says first how far it can be rolled back
callboard plan shipped:two-data-centers --change patch --format checklist | grep -A 3 '^## Rollback$'
#> ## Rollback
#>
#> - Before step 4, every step can be rolled back: .\apply.ps1 -Undo. After that, finish the plan, or follow the checklist.
#> - There is no rollback for steps 4, 7 and 11: the plan does not know which updates were installed (--update names one).
