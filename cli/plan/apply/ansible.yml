# This is a list of tasks. Keep it beside apply.ps1, and include it in a play for one node of the cluster:
#
#   - hosts: NODE
#     gather_facts: false
#     tasks:
#       - ansible.builtin.import_tasks: ansible.yml
#
# The script reaches the other nodes only after a logon with a password: use --ask-become-pass, or set ansible_become_password.
#
# Ansible may warn that it could not write to the event log, because the script is too long for one event. The task still works.
#
# Variables:
#   callboard_run_sql: true   also runs the T-SQL (-RunSql). Without it, the task fails and lists the statements for you.
#   callboard_done: true      confirms the manual step that the last run asked for (-Done). Set it for one run only.
#   callboard_undo: true      rolls back (-Undo).
#   callboard_folder          keeps the script, its progress file and its log. Default: %LOCALAPPDATA%\callboard on the node.
- name: Apply the rehearsed change (--check previews it)
  run_once: true
  become: true
  become_method: runas
  become_user: "{{ ansible_user }}" # unless the inventory sets ansible_become_user
  ansible.windows.win_powershell:
    depth: 5
    parameters:
      Content: "{{ lookup('file', 'apply.ps1', rstrip=false) | b64encode }}"
      Folder: "{{ callboard_folder | default('') }}"
      RunSql: "{{ callboard_run_sql | default(false) | bool }}"
      Done: "{{ callboard_done | default(false) | bool }}"
      Undo: "{{ callboard_undo | default(false) | bool }}"
    script: |
      [CmdletBinding(SupportsShouldProcess)] param([string]$Content, [string]$Folder, [string]$RunSql, [string]$Done, [string]$Undo)
      if (-not $Folder) { $Folder = Join-Path $env:LOCALAPPDATA 'callboard' }
      $file = Join-Path ([IO.Directory]::CreateDirectory($Folder).FullName) 'apply.ps1'
      [IO.File]::WriteAllBytes($file, [Convert]::FromBase64String($Content))
      $switches = @{ RunSql = $RunSql -eq 'True'; Done = $Done -eq 'True'; Undo = $Undo -eq 'True' }
      # In check mode, Get-FileHash of Windows PowerShell would obey the global preference, and return nothing.
      $switches.WhatIf = [bool]$WhatIfPreference; $global:WhatIfPreference = $false
      $Ansible.Result = $r = & $file -Json @switches | ConvertFrom-Json
      $Ansible.Changed = $r.changed; $Ansible.Failed = $r.exit -ne 0
      $Ansible.Diff = @{ before = @{ settings = @($r.steps.before) }; after = @{ settings = @($r.steps.after) } }
