## Last month's result does not hide a missing login, in one import or in a later one
pair r
with_login < r/n2.txt | sed 's/2026-05-04/2026-04-03/' > r/april.txt
compare r
compare r/april.txt
#>

## Two results of unknown order that disagree are both named
pair r
with_login < r/n2.txt > r/copy.txt
compare r
#>

## The old result of a secondary does not prove that it lacks a login
pair r
sed -i 's/2026-05-04/2026-04-03/' r/n2.txt
compare r
#>

## The result of one replica shows a fix, and a later one a loss; an edit stays
pair r
compare r
sed -i 's/^name = "CLU1"/& # ours/' prod/estate.toml
with_login < r/n2.txt > fixed.txt
compare fixed.txt
grep -v shop_app fixed.txt > lost.txt
compare lost.txt
grep -c ours prod/estate.toml
#>

## The folder of an earlier version takes the result of one replica, and says what it can't compare
pair r
compare r > /dev/null
sed -i 's/,"listings":.*/}/' prod/last-import.state
compare r/n2.txt
with_login < r/n2.txt > fixed.txt
compare fixed.txt
compare r/n1.txt
#>

## Without the users, the need of a login is unknown until they are read
pair r
grep -v HAS_USER r/n1.txt > closed.txt
compare closed.txt r/n2.txt
callboard what-if prod lose N1 --format json | grep -m 1 '"verdict"'
grep -v 'HAS_USER.*billing' r/n1.txt > open.txt
compare open.txt
#>

## A file that ends among the users does not have them all
pair r
sed -i '/HAS_USER.*billing/d; /HAS_USER.*shop/q' r/n1.txt
compare r
#>

## A sysadmin that works in a database is needed without a user
pair r
sed -i '/billing/s/HAS_USER/HAS_ADMIN_SESSION/' r/n1.txt
compare r
#>

## Truncated Windows SIDs neither hide a login nor make one differ
pair r
sed -i 's/0xF05E[0-9A-F]*\t/0x010500000000000515000000A1B2C3D4A1B2C3D4A1B2C3D451040000\tCORP\\/; s/0xE847[0-9A-F]*\t/0x010500000000000515000000A1B2C3D4A1B2C3D4A1B2C3D452040000\tCORP\\/' r/*
sed -i 's/52040000//' r/n2.txt
compare r
#>

## A list of dbatools in place of a result only suggests that a login is missing
pair r
printf 'SqlInstance : N2\nName        : shop_app\nLoginType   : SqlLogin\n' > r/n2.txt
compare r
#>

## The case of a login matters only on a case-sensitive instance
pair r
with_login Billing_App < r/n2.txt > n2.txt
compare r/n1.txt n2.txt
sed -i '/HAS_LOGIN.*shop_app/i N2\tHAS_COLLATION\t-\t-\tLatin1_General_CS_AS' n2.txt
compare n2.txt
#>

## A server is compared whatever its @@SERVERNAME is
for name in TEMPLATE N1 NULL; do
    rm -rf r prod && pair r
    sed -i -E "s/^N2(\t(HAS_|WAS_|N2\t16))/$name\1/" r/n2.txt
    compare r
done
#>

## Rows that fit no replica are reported
pair r
sed -i -n 's/^N2\(\t[HW]AS_\)/OLD\1/p' r/n2.txt
compare r
#>

## The estate keeps accounts, builds, backups and readers, and a deleted warning stays deleted
pair r
sed -i 's/svc-sql/svc-old/; s/4135.4/4003.1/; s/BACKUP\t-\t7/BACKUP\t-\t4400/' r/n2.txt
sed -i '/HAS_SERVICE/i N2\tHAS_DIRECT_CLIENT\t5F0C1A2B-1111-4000-8000-0000000000A4\t-\tREPORTS1' r/n2.txt
compare r > /dev/null
grep -E '^(account|product-version|log-backups|readers) ' prod/estate.toml
callboard report prod | labelled Caution
callboard what-if prod lose N2 | grep -o 'readers on.*'
callboard redact prod -o hidden > /dev/null
grep -E '^(product-version|text) |0x|REPORTS1' hidden/estate.toml
sed -i '/^\[\[import-warning/,$d' prod/estate.toml
compare r > /dev/null
callboard report prod | labelled Caution
#>

## The backups of a contained group are not checked
pair r
sed -i '/HAS_LOG_BACKUP/d; s/4294967301\t0/4294967301\t1/' r/*
callboard import r -o prod | grep -o '[a-z ]*log backups.*'
grep -E '^(compared|log-backups|text)' prod/estate.toml
#>

## A secondary does not tell its lag
pair r
sed -i '/^N2/s/SYNCHRONOUS_COMMIT\tAUTOMATIC/ASYNCHRONOUS_COMMIT\tMANUAL/; /^N2/s/1\tSYNCHRONIZED/0\tSYNCHRONIZING/' r/*
compare r/n2.txt
compare r/n1.txt
#>

## A replica that was not read is neither better nor worse, and the report names it
pair before && pair unread && pair fixed
rm unread/n2.txt
with_login < before/n2.txt > fixed/n2.txt
callboard diff before unread | labelled Verdict Problem 'Not checked'
callboard diff unread before | labelled Verdict
callboard diff before fixed | labelled Verdict
callboard report unread | labelled 'Not checked'
#>

## A few seconds more of lag are not worse
pair r
sed -i '/^N2/s/SYNCHRONOUS_COMMIT\tAUTOMATIC/ASYNCHRONOUS_COMMIT\tMANUAL/; /^N2/s/1\tSYNCHRONIZED/0\tSYNCHRONIZING/' r/n1.txt
for time in 10:00:00 09:50:00; do
    sed "/^N2/s/10:00:05/$time/" r/n1.txt > later.txt
    callboard diff r/n1.txt later.txt | labelled Verdict | cut -d ' ' -f 1
done
#>
