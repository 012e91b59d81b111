<?xml version="1.0" encoding="utf-8"?>
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <TopLevelFolders>
    <Folder xsi:type="SqlServerFolder"><Name>MSDB</Name><ServerName>DWSQL\DW</ServerName></Folder>
    <Folder xsi:type="FileSystemFolder"><Name>File System</Name><StorePath>\\NAS\etl\Packages</StorePath></Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
