//! The path of a request to an SSIS package store whose logon fails, and the message that its user sees.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::step::StepKind;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::Row;
use callboard_text::phrases::display_host;

use crate::answer::{Answer, Statement};
use crate::json::hops::PackageStoreRequestV1;
use crate::json::parts::LabelV1;

pub(super) fn add_path(answer: &mut Answer, estate: &Estate, row: &Row, request: &PackageStoreRequestV1) {
    let (Some(way), Some(node), RequestVerdict::Allowed | RequestVerdict::DeniedDoubleHop) =
        (&row.followed.way, row.followed.answer.node, request.verdict)
    else {
        return;
    };
    let steps = &way.played.steps;
    let passed = |kind| steps.iter().any(|step| step.kind == kind && step.is_allowed());
    let first = if estate.clients[row.client].node == Some(node) {
        Some("local")
    } else if passed(StepKind::ClientNtlm) {
        Some("NTLM")
    } else {
        passed(StepKind::FrontAccept).then_some("Kerberos")
    };
    let second = match steps.last() {
        _ if first.is_none() => "not reached",
        Some(step) if step.kind == StepKind::BackNtlm => "NTLM, anonymous",
        Some(step) if step.is_allowed() => "not supported",
        Some(_) | None => "refused",
    };
    let client = if request.client.eq_ignore_ascii_case(&request.computer) {
        "user".to_owned()
    } else {
        display_host(&request.client)
    };
    let path = format!(
        "{client} ({}) --{}--> SSIS ({}) --{second}--> {}",
        display_host(&request.computer),
        first.unwrap_or("refused"),
        display_host(&estate.cluster.nodes[node].name),
        request.target
    );
    answer.add(Statement::verbatim(LabelV1::Path, path));
    if first.is_none() || request.verdict == RequestVerdict::Allowed {
        answer.state(
            LabelV1::Cause,
            steps.last().and_then(|step| step.refusal()).map(|refusal| refusal.why.to_owned()),
        );
    }
    answer.add_all(request.seen.first().map(|seen| Statement::verbatim(LabelV1::Message, &seen.text)));
}
