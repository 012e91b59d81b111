## The loss of the witness lasts, whatever it is called
pair
verdict estate.toml lose Quorum then lose N2 | head -1
verdict estate.toml lose witness | head -2
verdict estate.toml lose '\\FS1\wit' | head -1
#> unknown: If the witness fails and N2 loses power, a coin toss decides whether the whole cluster stops. What follows is the unlucky case.
#> yes-if: If the witness fails, no role is interrupted.
#> Until that is repaired, N1 and N2 must not fail: the whole cluster would stop.
#> yes-if: If the witness fails, no role is interrupted.

## So does that of a disk or a network
pair
verdict estate.toml lose Data | head -1
verdict estate.toml lose LAN | head -1
verdict estate.toml lose Data lasts=1s | head -1
#> no: If all nodes lose "Data", role "Sales" ("SQL Server") stays offline until somebody acts.
#> no: If network "LAN" fails, role "Sales" ("SQL Server") stays offline until somebody acts.
#> yes: If all nodes lose "Data" for 1 s, "Data" in "Sales" is offline for 1 s and then runs on N1.

## Losses of several kinds happen together
pair
callboard what-if estate.toml lose N1 Quorum | grep '^If\|^ *0 s'
#> If N1 loses power and the witness fails, the whole cluster stops: role "Sales" ("SQL Server") stays offline until somebody acts.
#>    0 s  N1 loses power
#>    0 s  the witness fails
#>    0 s  the cluster marks "Quorum" as failed

## Other resources restart, and the answer says so
pair
verdict estate.toml lose "SQL Server" | head -2
#> yes: If "SQL Server" fails, role "Sales" ("SQL Server") is offline for 15.5 s and then runs on N1.
#> This failure does not last: the cluster restarts "SQL Server".
callboard what-if estate.toml fail Quorum | without_basis
#> If "Quorum" fails, no role is interrupted.
#> This failure does not last: the cluster restarts "Quorum". For a lasting one, use `lose`.
#> One more failure of a node or the witness would cost no more roles than it does today.
#>
#>   0 s  "Quorum" fails
#>   0 s  the cluster marks "Quorum" as failed
#> 1.5 s  "Quorum" is online again
#>
#> More: -v, or --show before,timeline,after,risks,limits

## A mistyped name is still looked up among the nodes
pair
callboard what-if estate.toml lose N3
#> callboard: no node is named `N3`; did you mean `N1`?
#> [exit 2]
