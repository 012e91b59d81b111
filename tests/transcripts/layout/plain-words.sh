# An answer says what happens to which object.

## A mistyped XML tag does not send the reader to the collector
take scenarios/estates/k2.toml scenarios/estates/k2
sed -i 's|</ServerName>|</Servername>|' k2/MsDtsSrvr.ini.xml
callboard validate k2.toml | labelled Note Unknown
#>

## A resource that the question takes offline is the cause
callboard what-if shipped:ssis-same-role offline 'SQL Server' | labelled Cause
#>

## A paused node reads differently in each direction
take scenarios/estates/k2.toml scenarios/estates/k2
sed '0,/name = "N2"/s//&\nstate = "Paused"/' k2.toml > paused.toml
callboard diff k2.toml paused.toml | labelled Verdict
callboard diff paused.toml k2.toml | labelled Verdict
#>

## The table of a sweep has the time of its headline
callboard sweep shipped:contoso | labelled Verdict Table
#>

## A report that must be cut keeps the failures that need a person
callboard report shipped:contoso | labelled Table
#>

## A patch says first how far it can be rolled back
callboard plan shipped:two-data-centers --change patch --format checklist | grep -A 3 '^## Rollback$'
#>
