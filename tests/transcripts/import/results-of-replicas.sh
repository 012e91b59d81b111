## Last month's result does not hide a missing login, in one import or in a later one
pair r
with_login < r/n2.txt | sed 's/2026-05-04/2026-04-03/' > r/april.txt
compare r
compare r/april.txt
#> name = "billing_app"
#> missing-on = ["N2"]
#> name = "billing_app"
#> missing-on = ["N2"]

## Two results of unknown order that disagree are both named
pair r
with_login < r/n2.txt > r/copy.txt
compare r
#> Warning  r/n2.txt:51: r/copy.txt and r/n2.txt disagree on the logins of `N2` (billing_app), and it is not known which is newer; import only the newer one
#> name = "billing_app"
#> missing-on = ["N2"]
#> unknown = ["needed"]

## The old result of a secondary does not prove that it lacks a login
pair r
sed -i 's/2026-05-04/2026-04-03/' r/n2.txt
compare r
#> Warning  r/n2.txt:51: the result of `N2` is 31 days older than that of `N1` in r/n1.txt, so changes to logins and jobs since then were not checked; run the query on `N2` again
#> name = "billing_app"
#> missing-on = ["N2"]
#> unknown = ["needed"]

## The result of one replica shows a fix, and a later one a loss; an edit stays
# Tier: thorough
pair r
compare r
sed -i 's/^name = "CLU1"/& # ours/' prod/estate.toml
with_login < r/n2.txt > fixed.txt
compare fixed.txt
grep -v shop_app fixed.txt > lost.txt
compare lost.txt
grep -c ours prod/estate.toml
#> name = "billing_app"
#> missing-on = ["N2"]
#> no difference
#> name = "shop_app"
#> missing-on = ["N2"]
#> 2

## The folder of an earlier version takes the result of one replica, and says what it can't compare
# Tier: thorough
pair r
compare r > /dev/null
sed -i 's/,"listings":.*/}/' prod/last-import.state
compare r/n2.txt
with_login < r/n2.txt > fixed.txt
compare fixed.txt
compare r/n1.txt
#> Warning  r/n2.txt:3: `N1` has no current result here, and no secondary shows whether its databases are online; run the query on the primary, `N1`
#>          r/n2.txt:51: the new result was not compared with N1, whose logins and jobs an earlier version did not keep; import the results of all replicas once
#> name = "billing_app"
#> missing-on = ["N2"]
#> Warning  fixed.txt:3: `N1` has no current result here, and no secondary shows whether its databases are online; run the query on the primary, `N1`
#>          fixed.txt:52: the new result was not compared with N1, whose logins and jobs an earlier version did not keep; import the results of all replicas once
#> no difference
#> no difference

## Without the users, the need of a login is unknown until they are read
pair r
grep -v HAS_USER r/n1.txt > closed.txt
compare closed.txt r/n2.txt
callboard what-if prod lose N1 --format json | grep -m 1 '"verdict"'
grep -v 'HAS_USER.*billing' r/n1.txt > open.txt
compare open.txt
#> Warning  r/n2.txt:51: the database users of `Sales` were not read, so it may need the logins that differ on N2: billing_app; run the query on the primary with access to its databases
#> name = "billing_app"
#> missing-on = ["N2"]
#> unknown = ["needed"]
#>     "verdict": "unknown",
#> name = "billing_app"
#> missing-on = ["N2"]
#> needed = false

## A file that ends among the users does not have them all
pair r
sed -i '/HAS_USER.*billing/d; /HAS_USER.*shop/q' r/n1.txt
compare r
#> Warning  r/n1.txt:71: the database users and sessions of `N1` are truncated, so they were not fully checked; run the query there again, and save all of its output with `sqlcmd -W -u -o FILE`
#>          r/n2.txt:51: the database users of `Sales` were not read, so it may need the logins that differ on N2: billing_app; run the query on the primary with access to its databases
#> name = "billing_app"
#> missing-on = ["N2"]
#> unknown = ["needed"]

## A sysadmin that works in a database is needed without a user
# Tier: thorough
pair r
sed -i '/billing/s/HAS_USER/HAS_ADMIN_SESSION/' r/n1.txt
compare r
#> name = "billing_app"
#> missing-on = ["N2"]

## Truncated Windows SIDs neither hide a login nor make one differ
pair r
sed -i 's/0xF05E[0-9A-F]*\t/0x010500000000000515000000A1B2C3D4A1B2C3D4A1B2C3D451040000\tCORP\\/; s/0xE847[0-9A-F]*\t/0x010500000000000515000000A1B2C3D4A1B2C3D4A1B2C3D452040000\tCORP\\/' r/*
sed -i 's/52040000//' r/n2.txt
compare r
#> Warning  r/n2.txt:51: the logins of `N2` have truncated SIDs or other details, so they were not fully checked; run the query there again, and save all of its output with `sqlcmd -W -u -o FILE`
#> name = 'CORP\billing_app'
#> missing-on = ["N2"]

## A list of dbatools in place of a result only suggests that a login is missing
pair r
printf 'SqlInstance : N2\nName        : shop_app\nLoginType   : SqlLogin\n' > r/n2.txt
compare r
#> Warning  r/n2.txt:1: this list of the logins of `N2` lacks billing_app, which `Sales` needs, but it may be filtered; run the query on `N2`
#> no difference

## The case of a login matters only on a case-sensitive instance
# Tier: thorough
pair r
with_login Billing_App < r/n2.txt > n2.txt
compare r/n1.txt n2.txt
sed -i '/HAS_LOGIN.*shop_app/i N2\tHAS_COLLATION\t-\t-\tLatin1_General_CS_AS' n2.txt
compare n2.txt
#> no difference
#> Warning  n2.txt:45: login `billing_app` is spelled `Billing_App` on `N2`, which is case-sensitive; rename it there with ALTER LOGIN instead of copying it
#> name = "billing_app"
#> missing-on = ["N2"]

## A server is compared whatever its @@SERVERNAME is
# Tier: thorough
for name in TEMPLATE N1 NULL; do
    rm -rf r prod && pair r
    sed -i -E "s/^N2(\t(HAS_|WAS_|N2\t16))/$name\1/" r/n2.txt
    compare r
done
#> Warning  r/n2.txt:38: the @@SERVERNAME of replica `N2` is `TEMPLATE`, so backup jobs may never find it preferred; correct it with sp_dropserver and sp_addserver, and restart the instance
#> name = "billing_app"
#> missing-on = ["N2"]
#> Warning  r/n2.txt:38: the @@SERVERNAME of replica `N2` is `N1`, so backup jobs may never find it preferred; correct it with sp_dropserver and sp_addserver, and restart the instance
#> name = "billing_app"
#> missing-on = ["N2"]
#> Warning  r/n2.txt:38: the @@SERVERNAME of replica `N2` is `NULL`, so backup jobs may never find it preferred; correct it with sp_dropserver and sp_addserver, and restart the instance
#> name = "billing_app"
#> missing-on = ["N2"]

## Rows that fit no replica are reported
# Tier: thorough
pair r
sed -i -n 's/^N2\(\t[HW]AS_\)/OLD\1/p' r/n2.txt
compare r
#> Warning  r/n2.txt:9: the rows of `OLD` fit no replica, and there are none of N2; check @@SERVERNAME there, and import the whole result of the query
#> no difference

## The estate keeps accounts, builds, backups and readers, and a deleted warning stays deleted
pair r
sed -i 's/svc-sql/svc-old/; s/4135.4/4003.1/; s/BACKUP\t-\t7/BACKUP\t-\t4400/' r/n2.txt
sed -i '/HAS_SERVICE/i N2\tHAS_DIRECT_CLIENT\t5F0C1A2B-1111-4000-8000-0000000000A4\t-\tREPORTS1' r/n2.txt
compare r > /dev/null
grep -E '^(account|product-version|log-backups|readers) ' prod/estate.toml
callboard report prod | labelled Problem Cause
callboard what-if prod lose N2 | grep -o 'readers on.*'
callboard redact prod -o hidden > /dev/null
grep -E '^(product-version|text) |0x|REPORTS1' hidden/estate.toml
#> account = 'CORP\svc-sql'
#> log-backups = []
#> product-version = "16.0.4135.4"
#> account = 'CORP\svc-old'
#> log-backups = []
#> product-version = "16.0.4003.1"
#> readers = ["REPORTS1"]
#> Problem      if N1 fails, Sales is Online on N2, but not working
#> Cause        login "billing_app" is missing
#> Problem      in Sales, no replica has backed up the log of Orders in the last 24 hours (CLU076)
#> readers on REPORTS1 lose their connections to N2
#> product-version = "16.0.4135.4"
#> product-version = "16.0.4003.1"

## The backups of a contained group are not checked
pair r
sed -i '/HAS_LOG_BACKUP/d; s/4294967301\t0/4294967301\t1/' r/*
callboard import r -o prod | grep -o 'the log backups.*'
grep -E '^(compared|log-backups|text)' prod/estate.toml
#> the log backups of `Sales` were not checked: a contained group has its own msdb
#> compared = ["database"]
#> compared = ["database"]

## A secondary does not tell its lag
pair r
sed -i '/^N2/s/SYNCHRONOUS_COMMIT\tAUTOMATIC/ASYNCHRONOUS_COMMIT\tMANUAL/; /^N2/s/1\tSYNCHRONIZED/0\tSYNCHRONIZING/' r/*
compare r/n2.txt
compare r/n1.txt
#> Warning  r/n2.txt:4: the lag of N2 in `Sales` was not read, because a secondary does not report it; run the query on the primary, `N1`
#> no difference
#> name = "billing_app"
#> missing-on = ["N2"]

## A replica that was not read is neither better nor worse, and the report names it
# Tier: thorough
pair before && pair unread && pair fixed
rm unread/n2.txt
with_login < before/n2.txt > fixed/n2.txt
callboard diff before unread | labelled Verdict Problem 'Not checked'
callboard diff unread before | labelled Verdict
callboard diff before fixed | labelled Verdict
pair closed && sed -i /HAS_USER/d closed/n1.txt
callboard diff before closed | labelled Verdict
callboard diff closed before | labelled Verdict
callboard report unread | labelled 'Not checked'
#> UNKNOWN  whether unread is better: it lacks facts that before has
#> Problem      in before, Sales would not work on N2: login "billing_app" is missing; that was not checked in unread
#> Not checked  in unread, on N2: logins, jobs, linked servers, credentials, databases in no group and 2 more
#> UNKNOWN  whether before is worse: it has a problem that was not checked in unread
#> BETTER  fixed in fixed: Sales would not work on N2: login "billing_app" is missing
#> UNKNOWN  whether closed is better: it lacks facts that before has
#> UNKNOWN  whether before is worse: it has a problem that was not checked in closed
#> Not checked  whether logins, jobs and other server objects match on all replicas: no complete, current list from N2; run the replica query there
#> Not checked  log backups on N2
#> Not checked  database settings, SYSTEM's permissions, endpoints, database states and open transactions on N1; `callboard import --query` reads them

## A few seconds more of lag are not worse
pair r
sed -i '/^N2/s/SYNCHRONOUS_COMMIT\tAUTOMATIC/ASYNCHRONOUS_COMMIT\tMANUAL/; /^N2/s/1\tSYNCHRONIZED/0\tSYNCHRONIZING/' r/n1.txt
for time in 10:00:00 09:50:00; do
    sed "/^N2/s/10:00:05/$time/" r/n1.txt > later.txt
    callboard diff r/n1.txt later.txt | labelled Verdict | cut -d ' ' -f 1
done
#> DIFFERENT
#> WORSE
