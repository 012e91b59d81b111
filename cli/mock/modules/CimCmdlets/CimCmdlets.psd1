@{
    RootModule        = 'CimCmdlets.psm1'
    ModuleVersion     = '7.0.0.0'
    GUID              = 'a1c0f0de-2b41-4d55-8f5e-0f4f3c1f9b02'
    Description       = 'WMI of the simulated cluster, answered by callboard serve.'
    CmdletsToExport   = 'Get-CimInstance', 'Get-CimAssociatedInstance'
    FunctionsToExport = 'Get-WmiObject'
    AliasesToExport   = 'gcim', 'gwmi'
}
