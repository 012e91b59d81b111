# `explain placement` and `explain state`, with their details.

## Equally good nodes are a draw, and a single best one is not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', owner-node = 'N1' }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' }]
END
callboard explain placement estate.toml Shop -v | sed -n '/^Shop at/,$p'
#> Shop at 0 s: Online on N1
#>
#> next owner when its owner is lost [wsfc:W-PLC-05 documented]
#>   N1       skipped: it owns the role already [wsfc:W-PLC-01 documented]
#>   N2       chosen
#>   N3       place 2
#>   the cluster picks one of the first 2 at random; without a seed callboard takes the first
#>
#> next owner in other cases
#>   N2       when a resource reaches its restart threshold [wsfc:W-PLC-03 documented]
#>   N2       when an administrator moves it to the best node, or an equally good node at random [wsfc:W-PLC-08 documented]
#>   N2       when its owner is drained, or an equally good node at random [wsfc:W-PLC-08 documented]
callboard explain placement shipped:m3 G -v | sed -n '/^G at/,$p'
#> G at 0 s: Online on N1
#>
#> next owner when its owner is lost [wsfc:W-PLC-04 documented]
#>   N2       chosen
#>   N3       place 2
#>   N1       skipped: it owns the role already [wsfc:W-PLC-01 documented]
#>
#> next owner in other cases
#>   N2       when a resource reaches its restart threshold [wsfc:W-PLC-03 documented]
#>   N2       when an administrator moves it to the best node [wsfc:W-PLC-08 documented]
#>   N2       when its owner is drained [wsfc:W-PLC-08 documented]

## Enforced anti-affinity can leave a role no node
cat > estate.toml <<'END'
windows-server = '2019'
cluster.cluster-enforced-anti-affinity = 1
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'DC1', owner-node = 'N1', anti-affinity-class-names = ['DC'] },
         { name = 'DC2', owner-node = 'N2', anti-affinity-class-names = ['DC'] }]
END
callboard explain placement estate.toml DC1 | head -1
#> PLACEMENT  if its owner is lost, role DC1 has no failover target: anti-affinity rules out every node

## A role and a resource of one name are explained one after the other
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Shop', type = 'Physical Disk', group = 'Shop' }]
END
callboard explain state estate.toml Shop --show rules | without_next
#> STATE  at 0 s, role Shop would be Online on N1: no problem found
#> Result   at 0 s, resource Shop would be Online on N1: no problem found
#> role Shop at 0 s: Online on N1
#> because
#>   no problem found
#> resource Shop at 0 s: Online on N1
#> because
#>   no problem found

## A failed resource shows what comes next, and its history
callboard explain state shipped:k2d SSIS --then fail SSIS --then fail SSIS -v | sed -n '/^next/,$p'
#> next
#>    1 h 6 s  the cluster tries again to bring SSIS online [wsfc:W-RST-09]
#>
#> history
#>      0.5 s  N2   MsDtsServer130 reads P:\SSIS\MsDtsSrvr.ini.xml: ServerName SQLV1, StorePath P:\Packages (the registry points to this file, which the service reads only at startup) [wsfc:W-GS-02 tension:T14]
#>      5.5 s  N2   SSIS OnlinePending -> Online: took 5 s [wsfc:W-RES-02]
#>      5.5 s  N2   ISG Pending -> Online: it follows the state of its resources [wsfc:W-GRP-01]
#>        6 s  N2   fail SSIS
#>        6 s  N2   service MsDtsServer130 stopped: its resource failed or lost a dependency [wsfc:W-RST-02]
#>        6 s  N2   SSIS Online -> Failed: simulated failure [wsfc:W-HP-05]
#>        6 s  N2   SSIS is not restarted (next try at 1 h 6 s): it reached its restart threshold (1) on this node [wsfc:W-RST-05]
#>        6 s  N2   ISG Online -> Failed: it follows the state of its resources [wsfc:W-GRP-01]

## Two nodes leave nothing to draw
callboard explain placement shipped:m2w G -v | sed -n '/^next owner when/,/^$/p'
#> next owner when its owner is lost [wsfc:W-PLC-04 documented]
#>   N2       chosen
#>   N1       skipped: it owns the role already [wsfc:W-PLC-01 documented]
#>
