# The rows of table.ps1 that a kind of node is known to get wrong, each with the reason.
@{
    mock    = @{
        'folder: create on a missing drive' = 'An export does not list the local drives, so any of them may exist.'
        'copy: hidden and read-only'        = 'Files have no attributes, and setting one fails.'
        'account: unknown name'             = 'An estate does not list every account, so any name may exist.'
        'rights: grant to an unknown name'  = 'The same.'
        'rights: a new folder inherits'     = 'An export does not have the rights of drives.'
        'remote: sees nothing global'       = 'All nodes share one process. remote-blocks.ps1 proves that the script does not rely on it.'
    }
    linux   = @{
        'registry: *'                = 'Linux has no registry.'
        'rights: *'                  = 'Linux has no access lists.'
        'account: built-in name'     = 'Linux has no SIDs.'
        'certificate: *'             = 'Linux has no drive Cert:.'
        'folder: other case'         = 'Names are case-sensitive.'
        'folder: illegal name'       = 'Linux allows the name.'
        'lock: a writer*'            = 'Only an exclusive lock keeps a reader out.'
        'lock: an open file stays'   = 'An open file can be deleted.'
    }
    wine    = @{
        'rights: grant*' = 'The icacls of Wine does nothing, and reports success.'
    }
    windows = @{}
}
