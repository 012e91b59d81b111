## Each export replaces the answers that it covers, and edits stay
callboard new cluster --servers N1,N2 > /dev/null
sed -i 's/^name = "N2"/&\nnode-id = 7/' cluster.toml
printf 'Cluster        : CLU1\nQuorumResource : File Share Witness\nQuorumType     : Majority\n' > quorum.txt
callboard import cluster.toml quorum.txt -o prod | labelled Verdict Warning Next
callboard report prod | labelled Verdict Note
pair r
compare r
grep -E '^#|AG1|Listener|from-answers|^node-id' prod/estate.toml
callboard report prod | labelled Verdict
#> IMPORTED, WITH GAPS  cluster CLU1: 2 nodes and 1 resource
#> Next     see whether it would survive a failure:
#>            callboard report prod/estate.toml
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness
#> Note         this is based on your answers to `callboard new` and on its defaults; import the real cluster before you rely on it
#>              the primary's log grows while a replica is down; free space was not checked
#> name = "billing_app"
#> missing-on = ["N2"]
#> # Written by `callboard import`. Correct it and add to it: the next import into this folder keeps your changes.
#> node-id = 7
#> FIX NEEDED  CLU1 does not survive the loss of N1

## A real export leaves nothing of the answers, whatever they were
pair r
callboard import r -o plain > /dev/null
for answers in 'N1,N2 --name Sales --failover manual --witness disk' 'A,B,C --far C --witness file-share --release 2016'; do
    rm -rf cluster.toml prod
    callboard new cluster --servers $answers > /dev/null
    callboard import cluster.toml r -o prod | labelled Warning
    callboard diff plain prod | labelled Verdict Change
done
#> SAME  no difference between plain/estate.toml and prod/estate.toml in 23 simulated cases
#> SAME  no difference between plain/estate.toml and prod/estate.toml in 23 simulated cases

## A what-if and a plan say that they rest on answers
# Tier: thorough
callboard new cluster --servers N1,N2 --witness cloud > /dev/null
callboard what-if cluster.toml lose N1 | labelled Caution
callboard plan cluster.toml --change patch | labelled Caution
#> Caution      this is based on your answers to `callboard new` and on its defaults; import the real cluster before you rely on it
#> Caution  this is based on your answers to `callboard new` and on its defaults; import the real cluster before you rely on it

## An export adds to an estate that was written by hand
printf 'windows-server = "2022"\n[quorum]\nunknown = ["quorum-resource"]\n[[node]]\nname = "N1"\n[[node]]\nname = "N2"\n' > ours.toml
printf 'Cluster        : CLU1\nQuorumResource : File Share Witness\nQuorumType     : Majority\n' > quorum.txt
callboard import quorum.txt -o ours.toml
callboard import ours.toml quorum.txt -o prod | labelled Verdict Warning
grep -E 'quorum|N2' prod/estate.toml
#> error: cannot write `ours.toml`: -o names a folder; to add to this estate, run `callboard import ours.toml FILE -o FOLDER`
#> [exit 2]
#> IMPORTED, WITH GAPS  cluster CLU1: 2 nodes and 1 resource
#> [quorum]
#> quorum-resource = "File Share Witness"
#> name = "N2"

## validate does not disown the registry exports that import wrote
callboard import shipped:tutorial/after.json -o prod > /dev/null
printf 'REGEDIT4\n' > prod/files/other.reg
callboard validate ./prod | grep skipped
#> Note     skipped 1 file of other programs, such as `./prod/files/other.reg`
