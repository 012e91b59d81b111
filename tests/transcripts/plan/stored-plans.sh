## Each released plan keeps its approval, or is STALE and can be planned again
# Tier: thorough
for file in "$PROJECT"/tests/released/files/written-*/*plan.json*; do
    gzip -dcf "$file" > plan.json
    verdict=$(callboard apply plan.json | labelled Verdict | cut -d ' ' -f 1)
    if [ "$verdict" != READY ]; then
        verdict="$verdict, then $(callboard plan plan.json -o new-plan.json | labelled Verdict)"
        rm -f new-plan.json
    fi
    echo "${file#*/written-}: $verdict"
done
#> 0e7a2b9c/login-plan.json: READY
#> 0e7a2b9c/patch-plan.json: READY
#> 0e7a2b9c/replica-plan.json: READY
#> 29c1f981/fail-back-plan.json.gz: READY
#> 2f286231/fix-plan.json.gz: READY
#> 2f286231/patch-plan.json.gz: READY
#> 2f286231/ssis-plan.json.gz: READY
#> 3ca6dbec/edit-plan.json.gz: READY
#> 3ca6dbec/patch-plan.json.gz: READY
#> 3ca6dbec/ssis-fix-plan.json.gz: READY
#> 5ac4eea7/migration-plan.json.gz: READY
#> 5ac4eea7/patch-plan.json.gz: READY
#> 5ac4eea7/ssis-fix-plan.json.gz: READY
#> 6f1dcbfd/database-plan.json: READY
#> 6f1dcbfd/fix-plan.json: READY
#> 6f1dcbfd/upgrade-plan.json: READY
#> 98b900d8/patch-plan.json.gz: READY
#> 98b900d8/ssis-plan.json.gz: READY
#> b0ccf057/dr-instance-plan.json: READY
#> b0ccf057/dr-plan.json: READY
#> b105ef14/patch-plan.json: READY
#> b105ef14/replica-plan.json: READY
#> b105ef14/ssis-plan.json: STALE, then READY  10 steps, with an outage, can be rolled back
#> bbb642b6/plan.json: READY
#> d0b8ea07/fix-plan.json.gz: READY
#> d0b8ea07/overridden-plan.json.gz: READY
#> d0b8ea07/own-role-plan.json.gz: STALE, then READY  16 steps, with an outage, can be rolled back
#> d0b8ea07/patch-plan.json.gz: READY
#> d0b8ea07/ssis-plan.json.gz: STALE, then READY  10 steps, with an outage, can be rolled back
#> f0f2a432/dr-plan.json.gz: READY
#> f0f2a432/fix-plan.json.gz: READY
#> f0f2a432/patch-plan.json.gz: READY

## A stale plan names the first difference, and the command that plans it again with its scenarios
# Tier: thorough
gzip -dc "$PROJECT/tests/released/files/written-d0b8ea07/ssis-plan.json.gz" > plan.json
callboard apply plan.json | without_basis
callboard plan plan.json -o new-plan.json | labelled Verdict Result
#> STALE  this plan is from version 0.2.3, and callboard 0.4.0 would run other commands
#>
#> Problem  at the first difference, the plan has step 4 (Copy the packages to E:\Packages):
#>            Request-Confirmation -Id '08edab62' -IfAny @((Test-Package -Node 'ERPDB01' -Path 'C:\Program Files\Microsoft SQL Server\150\DTS\Packages'), (Test-Package -Node 'ERPDB02' -Path 'C:\Program Files\Microsoft SQL Server\150\DTS\Packages')) -Task 'Copy the packages from C:\Program Files\Microsoft SQL Server\150\DTS\Packages on ERPDB01 and ERPDB02 to E:\Packages, with their subfolders, and overwrite none (robocopy /E /XC /XN /XO). Compare those of the same name. Keep the originals, and let nobody save packages until the plan is done.'
#>          this version has step 4 (Stop MsDtsServer150 on ERPDB02, and set its startup type to Manual):
#>            Set-StartType -Node 'ERPDB02' -Service 'MsDtsServer150' -To 'Manual'
#> Note     if the change has begun, continue or roll back with its own apply.ps1, which callboard never replaces
#>          if that script is lost, callboard 0.2.3 can write it again, and this version prints its commands as a checklist:
#>            callboard apply plan.json --backend script
#>
#> Next     plan again from the estates in the plan file:
#>            callboard plan plan.json -o new-plan.json
#> [exit 3]
#> READY  10 steps, with an outage, can be rolled back
#> Result       your scenario fails today, and passes after the change

## A begun run of a stale plan is sent to its own script, which stays
# Tier: thorough
gzip -dc "$PROJECT/tests/released/files/written-d0b8ea07/ssis-plan.json.gz" > plan.json
gzip -dc "$PROJECT/tests/fixtures/stored-plans/ssis-apply.ps1.gz" | tee approved.ps1 > apply.ps1
take tests/released/files/written-d0b8ea07/progress/progress-947098aef47e.txt
callboard apply plan.json --backend script | labelled Verdict Caution Note Next Exit
callboard plan plan.json -o new-plan.json > /dev/null
callboard apply new-plan.json --backend script
cmp apply.ps1 approved.ps1
#> STALE  this plan is from version 0.2.3, and callboard 0.4.0 would run other commands
#> Caution  the plan's own commands were not rehearsed again; read the difference first, because it may correct a mistake
#> Note     that script can also roll the change back:
#>            .\apply.ps1 -Undo
#> Next     the change has begun, so finish it with its own script, which callboard never replaces:
#>            .\apply.ps1
#> [exit 3]
#> error: cannot write `apply.ps1`: it belongs to another plan, or was edited: choose another folder with -o
#> [exit 2]

## The page and a new plan name the begun run too
# Tier: thorough
gzip -dc "$PROJECT/tests/released/files/written-d0b8ea07/ssis-plan.json.gz" > plan.json
take tests/released/files/written-d0b8ea07/progress/progress-947098aef47e.txt
callboard report plan.json -o page.html
callboard plan plan.json -o new-plan.json | grep -A 1 begun
#> error: this version of callboard plans the change differently. The change has begun, so finish it or roll it back with its own apply.ps1.
#> [exit 2]
#> Caution      a run of the stored plan has begun, and the new plan starts from the cluster before it; finish or roll back that run with its own apply.ps1
#> Result       your scenario fails today, and passes after the change

## Without that script, the approved commands and their rollback are printed
gzip -dc "$PROJECT/tests/released/files/written-d0b8ea07/ssis-plan.json.gz" > plan.json
callboard apply plan.json --backend script | sed -n '/^# /,/^### Step 2/p; /^### Roll back step 1:/,$p'
ls
#> # Cluster SSIS in the role SQL Server (MSSQLSERVER)
#>
#> Use this list only to finish or roll back a run of the plan `947098aef47e4054f0ba67154dbcc063723c00d4ca2d3ed38c86e44accb5562f`, if its apply.ps1 is lost. The commands were not rehearsed again, and nothing checks the cluster for you. Callboard 0.2.3 writes the script again with `apply --backend script`; keep any progress file beside it.
#>
#> ## To finish: skip what is done
#>
#> ### Step 1: Create the resource SSIS in the role SQL Server (MSSQLSERVER), offline
#> Interrupts: nothing
#> - [ ] Resource SSIS:
#> ```powershell
#> Add-ClusterResource -Name 'SSIS' -Group 'SQL Server (MSSQLSERVER)' -ResourceType 'Generic Service'
#> ```
#> - [ ] Dependencies of SSIS:
#> ```powershell
#> Get-ClusterResource -Name 'SSIS' | Set-ClusterResourceDependency -Dependency '([SQL Server]) and ([Cluster Disk 2])'
#> ```
#> - [ ] RestartAction of SSIS:
#> ```powershell
#> (Get-ClusterResource -Name 'SSIS').RestartAction = 1
#> ```
#> - [ ] ServiceName of SSIS:
#> ```powershell
#> Get-ClusterResource -Name 'SSIS' | Set-ClusterParameter -Name ServiceName -Value 'MsDtsServer150'
#> ```
#>
#> ### Step 2: Create the folder E:\Packages, and set its permissions
#> ### Roll back step 1: Create the resource SSIS in the role SQL Server (MSSQLSERVER), offline
#> - [ ] Resource SSIS:
#> ```powershell
#> Get-ClusterResource -Name 'SSIS' | Remove-ClusterResource -Force
#> ```
#> [exit 3]
#> plan.json

## Those commands have no value that may hold a password
# Tier: thorough
gzip -dc "$PROJECT/tests/fixtures/stored-plans/changes-password.json.gz" > plan.json
callboard apply plan.json --backend script | grep -E 'hunter|password'
callboard apply plan.json --backend script --format json | grep -c hunter
#> - [ ] StartupParameters of App: the value may hold a password, so only the plan file has the command.
#> - [ ] StartupParameters of App: the value may hold a password, so only the plan file has the command.
#> 0

## A plan with the same commands may not begin without a copy that it does not mention, but may be finished
gzip -dc "$PROJECT/tests/fixtures/stored-plans/loses-msdb.json.gz" > plan.json
callboard apply plan.json --backend script | labelled Verdict Problem Exit
callboard plan plan.json -o new-plan.json | grep -o 'Before you start, copy.*'
callboard apply new-plan.json | labelled Verdict Exit
echo 'change 1=open' > "progress-$(sed -n 's/^  "hash": "\(.\{12\}\).*/\1/p' plan.json).txt"
callboard apply plan.json --backend script | labelled Verdict Warning Exit
#> REFUSED  the rehearsal finds a problem that was not reported when this plan was made
#> Problem  Afterwards SSIS no longer serves msdb of DWHOST, and no step copies its packages.
#> [exit 1]
#> Before you start, copy the packages in msdb of DWHOST to msdb of SALESSQL, with dtutil /COPY, because SSIS will no longer show them.
#> READY  rehearsed again, and nothing blocks the plan: 3 steps
#> WRITTEN  the script is apply.ps1, with checklist.md and ansible.yml beside it
#> Warning  Afterwards SSIS no longer serves msdb of DWHOST, and no step copies its packages.

## A plan that is refused today still names its script, and prints its commands
gzip -dc "$PROJECT/tests/fixtures/stored-plans/unknown-target.json.gz" > plan.json
callboard apply plan.json --backend script 2>&1 | grep -E '^(error|\[exit|### Step [12]:|### Roll back step 1:)'
#> ### Step 1: Set replica N3 of Orders AG to synchronous commit
#> ### Step 2: Fail Orders AG over to N3
#> ### Roll back step 1: Set replica N3 of Orders AG to synchronous commit
#> error: there is no node, replica or site Gone; choose N1, N2, N3, Main or Recovery; make a new plan from a fresh export. A run that has begun goes on or rolls back with its own apply.ps1, which callboard 0.2.1 can write again
#> [exit 2]
