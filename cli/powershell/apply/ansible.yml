- name: Apply the rehearsed change (--check previews it)
  run_once: true
  become: true # with a password, so that the script can reach the other nodes
  become_method: runas
  ansible.windows.win_powershell:
    parameters: { Content: "{{ lookup('file', 'apply.ps1', rstrip=false) | b64encode }}" }
    script: |
      [CmdletBinding(SupportsShouldProcess)] param([string]$Content)
      $file = Join-Path $Ansible.Tmpdir 'apply.ps1'; [IO.File]::WriteAllBytes($file, [Convert]::FromBase64String($Content))
      $Ansible.Result = $r = & $file -Json -WhatIf:$WhatIfPreference | ConvertFrom-Json
      $Ansible.Changed = $r.changed; $Ansible.Failed = $r.exit -ne 0
      $Ansible.Diff = @{ before = @{ settings = @($r.steps.before) }; after = @{ settings = @($r.steps.after) } }
