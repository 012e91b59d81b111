# This is a list of tasks. Keep it beside apply.ps1, and include it in a play for one node of the cluster:
#
#   - hosts: NODE
#     gather_facts: false
#     tasks:
#       - ansible.builtin.import_tasks: ansible.yml
#
# The script reaches the other nodes only after a logon with a password: use --ask-become-pass, or set ansible_become_password.
- name: Apply the rehearsed change (--check previews it)
  run_once: true
  become: true
  become_method: runas
  become_user: "{{ ansible_user }}" # unless the inventory sets ansible_become_user
  ansible.windows.win_powershell:
    depth: 5
    parameters: { Content: "{{ lookup('file', 'apply.ps1', rstrip=false) | b64encode }}" }
    script: |
      [CmdletBinding(SupportsShouldProcess)] param([string]$Content)
      $file = Join-Path $Ansible.Tmpdir 'apply.ps1'; [IO.File]::WriteAllBytes($file, [Convert]::FromBase64String($Content))
      $Ansible.Result = $r = & $file -Json -WhatIf:$WhatIfPreference | ConvertFrom-Json
      $Ansible.Changed = $r.changed; $Ansible.Failed = $r.exit -ne 0
      $Ansible.Diff = @{ before = @{ settings = @($r.steps.before) }; after = @{ settings = @($r.steps.after) } }
