## Each export replaces the answers that it covers, and edits stay
callboard new cluster --servers N1,N2 > /dev/null
sed -i 's/^name = "N2"/&\nboot-time = "9min"/' cluster.toml
printf 'Cluster        : CLU1\nQuorumResource : File Share Witness\nQuorumType     : Majority\n' > quorum.txt
callboard import cluster.toml quorum.txt -o prod | labelled Verdict Warning Next
callboard report prod | labelled Verdict Note
pair r
compare r
grep -E '^#|AG1|Listener|from-answers|boot-time' prod/estate.toml
callboard report prod | labelled Verdict
#>

## A real export leaves nothing of the answers, whatever they were
pair r
callboard import r -o plain > /dev/null
for answers in 'N1,N2 --name Sales --failover manual --witness disk' 'A,B,C --far C --witness file-share --release 2016'; do
    rm -rf cluster.toml prod
    callboard new cluster --servers $answers > /dev/null
    callboard import cluster.toml r -o prod | labelled Warning
    callboard diff plain prod | labelled Verdict Change
done
#>

## A what-if and a plan say that they rest on answers
callboard new cluster --servers N1,N2 --witness cloud > /dev/null
callboard what-if cluster.toml lose N1 | labelled Caution
callboard plan cluster.toml --change patch | labelled Caution
#>

## An export adds to an estate that was written by hand
printf 'windows-server = "2022"\n[quorum]\nunknown = ["quorum-resource"]\n[[node]]\nname = "N1"\n[[node]]\nname = "N2"\n' > ours.toml
printf 'Cluster        : CLU1\nQuorumResource : File Share Witness\nQuorumType     : Majority\n' > quorum.txt
callboard import quorum.txt -o ours.toml
callboard import ours.toml quorum.txt -o prod | labelled Verdict Warning
grep -E 'quorum|N2' prod/estate.toml
#>

## validate does not disown the registry exports that import wrote
callboard import shipped:tutorial/after.json -o prod > /dev/null
printf 'REGEDIT4\n' > prod/files/other.reg
callboard validate ./prod | grep skipped
#>
