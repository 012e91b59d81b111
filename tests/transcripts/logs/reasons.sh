## Two LOG folders give the reason, with its figures
take tests/fixtures/LOG
callboard explain LOG | labelled Verdict Cause Impact Unknown Assumed Note Next
callboard explain LOG --format html | grep -o 'Percent of the CPU[^"]*'
#> 1 FAILOVER  lease timeout on DB1, probably because other processes used up its CPU
#> Cause    the CPU of DB1 was at 97 to 99 % in 5 samples, from 47 s to 7 s before the failure; SQL Server used 4 %, and other processes the rest
#>          normal before the failure, so ruled out: memory (8.4 GB free) and disks (up to 2 ms)
#> Impact   role Orders failed over from DB1 to DB2 and was down for at least 12.6 s
#> Unknown  which process used the CPU
#> Assumed  evidence counts from 2 min before the failure
#> Note     to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair service-hang "Sales AG"
#> Next     for DB1 at 09:29, find what ran beside SQL Server, such as a virus scan, a backup agent or an update
#> Percent of the CPU in use, oldest first: 15, 23, 21, 21, 24, 98, 97, 97, 97, 98, 98, 99, 98

## An archive of SQL LogScout gives the same, whatever else it has
# It has the files of both nodes in one folder, without SQLDIAG, and with a dump, a trace and lists of its own.
take tests/fixtures/scout.zip
callboard explain scout.zip | labelled Verdict Cause Unknown Note
#> 1 FAILOVER  lease timeout on DB1, probably because other processes used up its CPU
#> Cause    the CPU of DB1 was at 97 % in 2 samples, from 76 s to 16 s before the failure; SQL Server used 2 %, and other processes the rest
#> Unknown  which process used the CPU
#> Note     to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair service-hang "Sales AG"

## Samples that could be of either server give no reason
mkdir all; take tests/fixtures/LOG
cp LOG/DB1/ERRORLOG all/a.log; cp LOG/DB2/ERRORLOG all/b.log; cp LOG/DB1/system_health* all
callboard explain all | labelled Verdict Unknown
#> 1 FAILOVER  the lease between SQL Server and the cluster expired on DB1
#> Unknown  why SQL Server, the Cluster service or the whole node was frozen
#>          no server is named in "all/system_health_0_134230441730000000.xel", so those samples were not used; keep each server's .xel files in one folder with its ERRORLOG

## Another version of the format is refused
printf 'Z7\253\357\13\0\0\2' > new.xel; callboard explain new.xel
#> error: cannot read `new.xel`: it has version 11 of the .xel format, and callboard reads version 10; export it with sys.fn_xe_file_target_read_file
#> [exit 2]
