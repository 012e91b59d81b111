## A yes names a log that is full already, but only in a role that the run interrupts.
take scenarios/estates/contoso.toml scenarios/estates/contoso
sed -i 's/used-mb = 1024/used-mb = 20480/; s/free-mb = 230400/free-mb = 0/' contoso.toml
callboard what-if contoso.toml lose SQL2 | labelled Verdict
#>
callboard what-if contoso.toml move Documents to SQL1 | labelled Verdict
#>
## A yes names a service that can start on no node, and the answer has the reason.
take scenarios/estates/k2.toml scenarios/estates/k2
sed -i 's/service-name = "MsDtsServer130"/service-name = "MsDtsServer"/' k2.toml
callboard what-if k2.toml lose N1 | labelled Verdict Warning Note
#>
## Ordered downtime keeps its verdict, and the first line states it if it is long.
callboard what-if shipped:ssis-same-role offline SQLG then online SQLG at=72h | labelled Verdict
#>
## The cluster does not watch the Agent of a replica, so its jobs stop unnoticed.
gzip -dc "$PROJECT/tests/lived-in/erp.json.gz" > erp.json
callboard what-if erp.json service-hang SQLSERVERAGENT node=ERP1 lasts=72h | labelled Verdict Impact
#>
## If only SSIS stays offline, the problem does not say that its whole role does.
take scenarios/estates/k2.toml scenarios/estates/k2
sed -i '/name = "N2"/,/MSSQLSERVER/s/start-type = "Manual"/start-type = "Disabled"/' k2.toml
callboard validate k2.toml | labelled Problem
#>
## A cluster that is broken now keeps that reason in its row beside a new problem.
take scenarios/estates/contoso.toml scenarios/estates/contoso
sed -i 's/used-mb = 1024/used-mb = 20480/; s/free-mb = 230400/free-mb = 0/' contoso.toml
callboard report contoso.toml -o before.json > /dev/null
sed -i 's/"AUTOMATIC"/"MANUAL"/' contoso.toml
callboard report contoso.toml --since before.json | labelled Table
#>
