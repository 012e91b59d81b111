# Where a run of the change script resumes, for a table of readings and marks. It needs no cluster.
. "$PSScriptRoot/../../cli/plan/apply/position.ps1"
. "$PSScriptRoot/../../cli/plan/apply/work-position.ps1"

function New-Effect($What, $From, $To) { @{ What = $What; From = $From; To = $To; Read = { } } }

# 1 drains a node. 2 adds a replica with three statements. 3 sets an option of it. 4 is a task that only a person can confirm. 5 resumes the node.
function New-Plan {
    @{ What = 'node'; From = 'Up'; To = 'Paused'; Read = { } }
    @{
        What = 'addition'; IsWork = $true
        Work = @{ Sql = @{ What = 'replica' }, @{ What = 'join' }, @{ What = 'copy' } }; UndoWork = @{ Sql = @{ What = 'replica' } }
        Effects = (New-Effect replica none N3), (New-Effect join $null joined), (New-Effect copy $null 1)
    }
    @{ What = 'change'; IsWork = $true; Work = @{ Sql = @{ What = 'mode' } }; UndoWork = @{ Sql = @{ What = 'mode' } }; Effects = New-Effect mode MANUAL AUTOMATIC }
    @{ What = 'task'; IsWork = $true; Work = @{ Task = 'Do it.' }; UndoWork = @{ Task = 'Take it back.' } }
    @{ What = 'node'; From = 'Paused'; To = 'Up'; Read = { } }
}

# The readings of node, replica, join, copy and mode ("?" cannot be read); the marks of changes 2 to 4; the points that are left.
$table = '
    Up                   | none | none   | none | none      | -    -    -    | 0   | nothing is done
    Paused               | none | none   | none | none      | -    -    -    | 1   | the option has no value before its replica is added
    Paused, drain Failed | none | none   | none | none      | -    -    -    | 0 1 | a failed drain is tried again, or taken back
    Paused               | N3   | none   | none | MANUAL    | open -    -    | 1   | killed after the first statement
    Paused               | N3   | joined | 0    | MANUAL    | -    -    -    | 1   | killed after the second, and the marks are lost
    Paused               | N3   | joined | 1    | MANUAL    | -    -    -    | 2   | what can be read needs no mark
    Paused               | N3   | joined | 1    | MANUAL    | done done -    | 2   | and no mark overrules it
    Paused               | N3   | joined | 0    | AUTOMATIC | done done -    | 3   | a copy counts only next to its change
    Paused               | N3   | joined | 1    | AUTOMATIC | done done open | 3   | a task that was asked for is not done
    Paused               | N3   | joined | 1    | AUTOMATIC | done done done | 4   | until it is confirmed
    Up                   | N3   | joined | 1    | AUTOMATIC | -    -    -    | 5   | the cluster is further than the marks
    Up                   | ?    | ?      | ?    | ?         | -    -    -    | 0   | without SQL Server the marks tell the start
    Up                   | ?    | ?      | ?    | ?         | done done done | 5   | from the end
    Paused               | ?    | ?      | ?    | ?         | done open -    | 2   | and the place between
    Down                 | none | none   | none | none      | -    -    -    |     | a node that is down fits no point
    Up                   | N3   | joined | 1    | MANUAL    | -    -    -    |     | nor does work that was done out of order'

foreach ($row in $table.Trim() -split "`n") {
    $cells = ($row -split '\|').Trim()
    $changes = @(New-Plan)
    $settings = New-SettingTable $changes
    0..4 | ForEach-Object { $settings[$_].Now = if ($cells[$_] -ne '?') { $cells[$_] } }
    $marks = -split $cells[5]
    0..2 | Where-Object { $marks[$_] -ne '-' } | ForEach-Object { $changes[$_ + 1].Mark = $marks[$_] }
    $fitting = @(0..5 | Where-Object { -not (Compare-Point $changes $settings.Values $_ -AllowHalfDone -AllowFailedDrain) })
    $found = "$(Select-Position $changes $fitting)"
    if ($found -ne $cells[6]) { throw "$($cells[7]): expected '$($cells[6])', found '$found'" }
}

# At the end of a run nothing may be half done, and the difference is named.
$changes = @(New-Plan)
$settings = New-SettingTable $changes
0..4 | ForEach-Object { $settings[$_].Now = ('Paused', 'N3', 'none', 'none', 'MANUAL')[$_] }
$found = "$((Compare-Point $changes $settings.Values 1).Values)"
if ($found -ne 'replica none N3') { throw "found '$found'" }
