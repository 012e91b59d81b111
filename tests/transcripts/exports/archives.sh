# A ZIP archive is read like a folder.

## Its files are named by their paths in it, and other types are passed over
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/deflated" support.zip
import support.zip
callboard validate support.zip --windows-server 2019 | labelled Verdict | grep -c support.zip

#>   support.zip/../b.json: JSON
#>   support.zip/dir/a.txt: console output
#> [[node]]  name = "ALMA1"
#> [[node]]  name = "ALMA2"  node-weight = 0
#> [[group]]  name = "Sales"  owner-node = "ALMA1"
#> 1
## Archives may be nested three deep
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/nested-too-deep" 0.zip
notes_of 0.zip

#>   0.zip/1.zip/2.zip/a.txt: console output
#> findings
#>   0.zip/1.zip/2.zip/3.zip: it was not read: ZIP archives are nested more than 3 deep; unpack the files that you need, and name their folder
## A damaged archive is refused, and a damaged file in it is a finding
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/cut-off" cut.zip
notes_of cut.zip
LC_ALL=C sed 's/Sales/Sails/' "$PROJECT/tests/fixtures/fuzzed/export_zip/stored" > changed.zip
import changed.zip

#> error: cannot read `cut.zip`: the ZIP archive is damaged or cut off; copy it again
#> [exit 2]
#>   changed.zip/b/c.csv: CSV
#> findings
#>   changed.zip/a.txt: it was not read: it is damaged in the ZIP archive; copy the archive again
#> [[node]]  name = "ALMA1"  node-weight = 1
#> [[import-warning]]  source = "changed.zip/a.txt"  text = "it was not read: it is damaged in the ZIP archive; copy the archive again"
## The limits on size are checked before anything is unpacked
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/declares-600-mib" file.zip
callboard import file.zip | labelled Warning Exit
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/declares-4500-mib" all.zip
notes_of all.zip

#> error: cannot read `file.zip/a.log`: it unpacks to more than 512 MiB; unpack the files that you need, and name their folder
#> [exit 2]
#> error: cannot read `all.zip`: the ZIP archive unpacks to more than 4096 MiB; unpack the files that you need, and name their folder
#> [exit 2]
## A workbook is no folder of exports
cp "$PROJECT/tests/fixtures/fuzzed/export_zip/workbook" nodes.xlsx
notes_of nodes.xlsx
#> error: cannot read `nodes.xlsx`: it is an Office document; save it as CSV or text
#> [exit 2]
