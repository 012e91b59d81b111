# How `import` reads Export-Clixml.

## The escapes of XML and of PowerShell are undone, and what only looks like one stays
cat > roles.xml <<'END'
<Objs>
  <Obj RefId="0"><Props>
    <S N="Name">R&amp;D_x005F_x64_B_x00FC_ro_xp</S>
    <S N="OwnerNode">N1</S>
    <S N="AntiAffinityClassNames">Files_x000A_Print</S>
  </Props></Obj>
</Objs>
END
import roles.xml
#>   roles.xml: CLIXML
#> [[node]]  name = "N1"
#> [[group]]  name = "R&D_x64_Büro_xp"  owner-node = "N1"  anti-affinity-class-names = ["Files", "Print"]

## A hashtable is read like an object
# Tier: thorough
cat > node.xml <<'END'
<Objs>
  <Obj RefId="0"><DCT>
    <En><S N="Key">Name</S><S N="Value">N1</S></En>
    <En><S N="Key">NodeWeight</S><I32 N="Value">0</I32></En>
  </DCT></Obj>
</Objs>
END
import node.xml
#>   node.xml: CLIXML
#> [[node]]  name = "N1"  node-weight = 0

## An empty property is unknown, but an empty witness means that there is none
cat > cluster.xml <<'END'
<Objs>
  <Obj RefId="0"><Props><S N="Cluster">EAST</S><Nil N="QuorumResource" /></Props></Obj>
  <Obj RefId="1"><Props><S N="Name">Sales</S><S N="OwnerNode">N1</S><Nil N="AntiAffinityClassNames" /></Props></Obj>
</Objs>
END
notes_of cluster.xml
#>   cluster.xml: CLIXML
grep -e '^\[' -e unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]
#> [cluster]
#> unknown = ["cross-subnet-threshold", "same-subnet-threshold"]
#> [[node]]
#> unknown = ["node-id", "node-weight", "service", "state"]
#> [[group]]
#> unknown = ["anti-affinity-class-names", "preferred-owners"]

## A type says what an object is only if it is one of the cluster
cat > nodes.xml <<'END'
<Objs>
  <Obj RefId="0">
    <TN RefId="0"><T>Microsoft.FailoverClusters.PowerShell.ClusterNode</T><T>System.Object</T></TN>
    <Props><S N="Name">N1</S></Props>
  </Obj>
  <Obj RefId="1"><TNRef RefId="0" /><Props><S N="Name">N2</S></Props></Obj>
  <Obj RefId="2">
    <TN RefId="1"><T>Contoso.Inventory.Node</T></TN>
    <Props><S N="Name">PRINTER1</S></Props>
  </Obj>
</Objs>
END
import nodes.xml
#>   nodes.xml: CLIXML
#> not understood
#>   nodes.xml:9: a value outside any known object
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"

## A file that is cut off between two objects is refused
# Tier: thorough
cat > nodes.xml <<'END'
<Objs>
  <Obj RefId="0"><Props><S N="Name">N1</S><I32 N="NodeWeight">1</I32></Props></Obj>
END
notes_of nodes.xml
#> error: cannot read `nodes.xml`: the XML is damaged or cut off at line 3
#> [exit 2]

## Elements may be nested 64 deep
# Tier: thorough
for depth in 64 65; do echo "$(repeat $depth '<Objs>')$(repeat $depth '<\/Objs>')" > $depth.xml; done
notes_of 64.xml
#>   64.xml: no known export
#> findings
#>   64.xml:1: nothing was taken from it: it is no known export
#> [exit 2]
notes_of 65.xml
#> error: cannot read `65.xml`: its elements are nested more than 64 deep
#> [exit 2]

## A reference stands for a text, a list or a type of at most 2,048 characters
role() { echo "<Obj><Props><S N='Name'>$1</S><S N='OwnerNode'>N1</S>$2</Props></Obj>"; }
for length in 2048 2049; do
    long=$(repeat $length x)
    role First$length "<Obj N='Note' RefId='1$length'><ToString>$long</ToString></Obj>"
    role First$length "<Obj N='Note' RefId='2$length'><LST><S>$long</S></LST></Obj>"
    role Text$length "<Ref N='AntiAffinityClassNames' RefId='1$length' />"
    role List$length "<Ref N='AntiAffinityClassNames' RefId='2$length' />"
    type=FailoverClusters.$(repeat $((length - 22)) x).Node
    echo "<Obj><TN RefId='$length'><T>$type</T></TN><Props><S N='Name'>N$length</S></Props></Obj>"
done | { echo '<Objs>' && cat && echo '</Objs>'; } > long.xml
import long.xml | sed 's/xxx*/xxx/'
#>   long.xml: CLIXML
#> not understood
#>   long.xml:11: a value outside any known object
#>   long.xml:2: `Note`, which has no key in an estate (here and further down)
#> [[node]]  name = "N1"
#> [[node]]  name = "N2048"
#> [[group]]  name = "First2048"  owner-node = "N1"
#> [[group]]  name = "First2049"  owner-node = "N1"
#> [[group]]  name = "List2048"  owner-node = "N1"  anti-affinity-class-names = ["xxx"]
#> [[group]]  name = "List2049"  owner-node = "N1"
#> [[group]]  name = "Text2048"  owner-node = "N1"  anti-affinity-class-names = ["xxx"]
#> [[group]]  name = "Text2049"  owner-node = "N1"
