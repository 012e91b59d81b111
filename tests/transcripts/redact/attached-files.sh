# Registry exports and SSIS configuration files in a redacted copy.

## A configuration file keeps its structure, its damage and its line numbers, and none of its names
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', file = [{ path = 'D:\MsDtsSrvr.ini.xml', from = 'harbor.xml' }] }]
END
cat > harbor.xml <<'END'
<?xml version="1.0" encoding="UTF-8" author="Ines"?>
<!-- Written by Ines
     for the harbor -->
<!-- old -- do not use -->
<DtsServiceConfiguration owner="greek">
  <StopExecutingPackagesOnShutdown>1</StopExecutingPackagesOnShutdown>
  <StopExecutingPackagesOnShutdown>TRUE</StopExecutingPackagesOnShutdown>
  <Password>high
tide</Password>
  <TopLevelFolders>
    <Folder xsi:type="FileSystemFolder">
      <Name>Payroll</Name>
      <StorePath><![CDATA[D:\Payroll]]></StorePath>
    </Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
END
callboard redact estate.toml > log; cat redacted/file-1.ini.xml
#> <?xml version="1.0" encoding="UTF-8" removed-1="removed-2"?>
#> <!--
#> -->
#> <!-- -- -->
#> <DtsServiceConfiguration removed-3="removed-4">
#>   <StopExecutingPackagesOnShutdown>1</StopExecutingPackagesOnShutdown>
#>   <StopExecutingPackagesOnShutdown>TRUE</StopExecutingPackagesOnShutdown>
#>   <removed-5>removed-6
#> </removed-5>
#>   <TopLevelFolders>
#>     <Folder xsi:type="FileSystemFolder">
#>       <Name>path-1</Name>
#>       <StorePath><![CDATA[D:\path-1]]></StorePath>
#>     </Folder>
#>   </TopLevelFolders>
#> </DtsServiceConfiguration>

## A configuration file in a code page stays one, although the names with accents are gone
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', file = [{ path = 'D:\MsDtsSrvr.ini.xml', from = 'harbor.xml' }] }]
END
printf '<?xml version="1.0" encoding="windows-1252"?>\n<DtsServiceConfiguration><!-- In\350s --></DtsServiceConfiguration>\n' > harbor.xml
callboard redact estate.toml > log; iconv -f WINDOWS-1252 redacted/file-1.ini.xml; echo
#> <?xml version="1.0" encoding="windows-1252"?>
#> <DtsServiceConfiguration><!-- --></DtsServiceConfiguration>
#> <!-- § -->

## A file of another kind is not copied, and an empty one stays empty
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', registry = 'notes.txt' }, { name = 'BIRCH', registry = 'empty.reg' }]
END
echo 'The password is tide.' > notes.txt
echo > empty.reg
callboard redact estate.toml > log; grep '' redacted/*.reg; wc -c < redacted/file-2.reg
#> redacted/file-1.reg:The original is neither a registry export nor an SSIS configuration file.
#> 0

## An export keeps the paths of SSIS and those of Windows, and no other text
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', registry = 'alder.reg' }]
END
cat > alder.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="S:\Harbor\\MsDtsSrvr.ini.xml"
"ServiceConfigFile"=hex(1):53,00,3a,00,5c,00,48,00,00,00
"Default"=hex(2):53,00,3a,00,\
  5c,00,00,00
"Setup"=hex(7):53,00,3a,00,00,00,00,00

[HKEY_LOCAL_MACHINE\SOFTWARE\Harbor]
@="D:\\Harbor"
"Setup"="C:\\Program Files\\Microsoft SQL Server"
"Password"="Windows"
"Note"="high
tide"
the password is tide
; and so is the other one
END
callboard redact estate.toml > log; cat redacted/file-1.reg
#> Windows Registry Editor Version 5.00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
#> @="S:\path-1\\MsDtsSrvr.ini.xml"
#> "ServiceConfigFile"="S:\\path-2"
#> "Default"=hex(2):53,00,3a,00,5c,00,00,00
#>
#> "Setup"=hex(7):53,00,3a,00,00,00,00,00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\path-1]
#> @="removed-1"
#> "Setup"="C:\\Program Files\\Microsoft SQL Server"
#> "path-3"="removed-2"
#> "path-4"="removed-3"
#>
#> unreadable
#>

## A path of SSIS that runs over two lines takes two lines in the copy
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', registry = 'alder.reg' }]
END
cat > alder.reg <<'END'
REGEDIT4
[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="S:\\Harbor\\
MsDtsSrvr.ini.xml"
"TcpPort"=dword:00000599
END
callboard redact estate.toml > log; cat redacted/file-1.reg
#> REGEDIT4
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
#> @="S:\\path-1\\
#> MsDtsSrvr.ini.xml"
#> "TcpPort"=dword:00000599
