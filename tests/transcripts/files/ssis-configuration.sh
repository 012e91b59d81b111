# How MsDtsSrvr.ini.xml is read: first as XML, then as the service's configuration.

## XML that .NET would refuse is reported with its column and its cause
# Tier: thorough
check() {
  printf '%s\n' "$1" > ssis.xml
  callboard validate ssis.xml --format github | sed -n 's/.*,col=\([0-9]*\).*SSIS021[^:]*::/\1: /p' | sed 's/%0A/\n  /'
}
root='DtsServiceConfiguration'
check "<?xml version=\"1.0\" author=\"Ines\"?><$root/>"
#> 1: the XML declaration is not valid XML 1.0
#>   help: write `<?xml version="1.0" encoding="utf-8"?>`; then restart SSIS
check "<?xml standalone=\"1.0\"?><$root/>"
#> 1: the XML declaration is not valid XML 1.0
#>   help: write `<?xml version="1.0" encoding="utf-8"?>`; then restart SSIS
check "<?XML version=\"1.0\"?><$root/>"
#> 1: `XML` is not the name of a processing instruction
#>   help: delete the instruction: the file needs none; then restart SSIS
check "<?editor:tabs 2?><$root/>"
#> 1: `editor:tabs` is not the name of a processing instruction
#>   help: delete the instruction: the file needs none; then restart SSIS
check "<$root><!Folder></$root>"
#> 26: this is not valid XML markup
#>   help: write a `<` in text as `&lt;`; then restart SSIS
check "<!doctype><$root/>"
#> 1: a document type is not supported
#>   help: delete the `<!DOCTYPE`; the file does not need it; then restart SSIS
check "<$root/><![CDATA[x]]>"
#> 27: unexpected `<![CDATA[x]]>` after the root element
#>   help: an XML file must have one root element, with only comments around it; then restart SSIS
check "x<$root/><?xml version=\"1.0\"?>"
#> 1: unexpected `x` before the root element
#>   help: an XML file must have one root element, with only comments around it; then restart SSIS
#> 28: the XML declaration is not at the start of the file
#>   help: delete everything before it, including blank lines; then restart SSIS
check "<$root xmlns:a=\"urn:a\" xmlns:a=\"urn:a\"/>"
#> 42: the attribute `xmlns:a` is given twice
#>   help: delete one of them; then restart SSIS
check "<$root xmlns:xmlns=\"urn:a\"/>"
#> 26: `xmlns:xmlns` cannot be declared like this
#>   help: delete the attribute; then restart SSIS
check "<$root xmlns:a=\"\"/>"
#> 26: `xmlns:a` cannot be declared like this
#>   help: delete the attribute; then restart SSIS
check "<$root xmlns:2=\"urn:a\"/>"
#> 26: `xmlns:2` is not the name of an attribute
#>   help: end the tag with `>`, and write attributes as `name="value"`; then restart SSIS
check "<$root a:b:c=\"1\"/>"
#> 26: `a:b:c` is not the name of an attribute
#>   help: end the tag with `>`, and write attributes as `name="value"`; then restart SSIS
check "<$root a\$b=\"1\"/>"
#> 26: `a$b` is not the name of an attribute
#>   help: end the tag with `>`, and write attributes as `name="value"`; then restart SSIS
check "<$root version=101/>"
#> 26: the attribute `version` has no value in quotes
#>   help: write `version="..."`; then restart SSIS
check "<$root note=\"a<b\"/>"
#> 33: the value of `note` contains `<`
#>   help: close the quote before it, or write the character itself as `&lt;`; then restart SSIS
check "<$root note=\"a&nbsp;b\"/>"
#> 33: the entity `&nbsp;` is not supported
#>   help: only `&amp;`, `&lt;`, `&gt;`, `&quot;`, `&apos;` and numbers such as `&#38;` are known; then restart SSIS
check "<$root note=\"R & D; IT\"/>"
#> 34: `&` does not start a valid reference
#>   help: write the character itself as `&amp;`; then restart SSIS

## A character that XML forbids is reported where reading reaches it, after earlier mistakes
# Tier: thorough
printf 'x<DtsServiceConfiguration>\n\001</DtsServiceConfiguration>\n' > ssis.xml
callboard validate ssis.xml | without_next | grep SSIS021
#> Error    SSIS021 ssis.xml:1: unexpected `x` before the root element
#> Error    SSIS021 ssis.xml:2: XML does not allow the character `\u{1}`

## References are replaced in attributes, names may have digits, and an empty default namespace is none
cat > ssis.xml <<'END'
<DtsServiceConfiguration xmlns="" xmlns:ns-1="http://www.w3.org/2001/XMLSchema-instance">
  <TopLevelFolders>
    <Folder ns-1:nil="false" ns-1:type="Sql&#83;erverFolder"><Name>MSDB</Name><ServerName>SQLV1</ServerName></Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
END
callboard validate ssis.xml | head -1
#> NO ERRORS  in ssis.xml

## A misspelled element is an error only if the folder has no location without it
cat > ssis.xml <<'END'
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><TopLevelFolders>
  <Folder xsi:type="SqlServerFolder"><Name>A</Name><Servername>SQLV1</Servername></Folder>
  <Folder xsi:type="SqlServerFolder"><name>B</name><ServerName>SQLV1</ServerName></Folder>
  <Folder xsi:type="SqlServerFolder"><Name>C</Name><name>C</name><ServerName>SQLV1</ServerName></Folder>
  <Folder xsi:type="SqlServerFolder"><Servername>SQLV1</Servername><ServerName>SQLV1</ServerName></Folder>
  <Folder xsi:type="Sql"><Servername>SQLV1</Servername></Folder>
</TopLevelFolders></DtsServiceConfiguration>
END
callboard validate ssis.xml --format github | sed -n 's/^::\(.*\) file=ssis.xml,line=\([0-9]*\).*SSIS021[^:]*::/\2 \1: /p'
#> 2 error: the service ignores the unknown element `<Servername>`, so the folder has no `<ServerName>`%0Ahelp: did you mean `<ServerName>`? Correct it, then restart SSIS
#> 3 warning: the service ignores the unknown element `<name>`, so the folder has no `<Name>`%0Ahelp: did you mean `<Name>`? Correct it, then restart SSIS
#> 4 warning: the service ignores the unknown element `<name>`%0Ahelp: did you mean `<Name>`? Correct it, then restart SSIS
#> 5 warning: a folder has no `<Name>`%0Ahelp: add `<Name>`; then restart SSIS
#> 5 warning: the service ignores the unknown element `<Servername>`%0Ahelp: did you mean `<ServerName>`? Correct it, then restart SSIS
#> 6 warning: a folder has no `<Name>`%0Ahelp: add `<Name>`; then restart SSIS
#> 6 error: `Sql` is not a folder type%0Ahelp: write `SqlServerFolder` or `FileSystemFolder`; then restart SSIS
#> 6 warning: the service ignores the unknown element `<Servername>`%0Ahelp: did you mean `<ServerName>`? Correct it, then restart SSIS

## A repeated setting, and a line break in a name or a path, are reported
cat > ssis.xml <<'END'
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>
  <StopExecutingPackagesOnShutdown>false</StopExecutingPackagesOnShutdown>
  <TopLevelFolders><Folder xsi:type="FileSystemFolder">
    <Name>File
System</Name>
    <StorePath>
      S:\Packages
    </StorePath>
  </Folder></TopLevelFolders>
</DtsServiceConfiguration>
END
callboard validate ssis.xml | without_next | grep SSIS021
#> Error    SSIS021 ssis.xml:7: `<StorePath>` has a line break or a tab, which the service reads as part of the value
#> Warning  SSIS021 ssis.xml:3: the service ignores a second `<StopExecutingPackagesOnShutdown>`
#> Warning  SSIS021 ssis.xml:5: the folder name contains `\u{a}`

## Text between elements is reported once for each gap, and marked as it is written
cat > ssis.xml <<'END'
<DtsServiceConfiguration>old&amp;new
<TopLevelFolders>&amp;
</TopLevelFolders>\
</DtsServiceConfiguration>
END
callboard validate ssis.xml --show sources | grep -e '^warning\[' -e '^[0-9] |' -e '\^' -e 'help:'
#> warning[SSIS021]: the service ignores the text `old`
#> 1 | <DtsServiceConfiguration>old&amp;new
#>   |                          ^^^
#>   = help: only elements belong here: delete the text; then restart SSIS
#> warning[SSIS021]: the service ignores the text `&`
#> 2 | <TopLevelFolders>&amp;
#>   |                  ^^^^^
#>   = help: only elements belong here: delete the text; then restart SSIS
#> warning[SSIS021]: the service ignores the text `\`
#> 3 | </TopLevelFolders>\
#>   |                   ^
#>   = help: remove the `\` before each `<`: the example in the Microsoft documentation shows Markdown escapes that do not belong to the file; then restart SSIS

## The reason why the service rejects its file is the error in it, and not a warning above that
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's|<StopExecutingPackagesOnShutdown>true|<Owner/>&ish|' k2/MsDtsSrvr.ini.xml
callboard what-if ssis-same-role.toml restart SSIS | grep -i 'boolean\|<owner'
#> Cause    "trueish" is not a boolean (SSIS021)
