//! Converts a scenario's `[[choice]]` entries to the simulator's model. They force the outcomes of the
//! simulation's random choices, such as start times.

use callboard_sim::model::decision::{ChoicePoint, Decision, FixedRandomChoice};
use callboard_sim::model::time::Millis;

use crate::document::scenario::ChoiceDocument;
use crate::reader::Reader;
use crate::source::Located;
use crate::syntax::nearest::nearest;

pub(crate) fn lower_fixed_random_choices(
    choices: &[Located<ChoiceDocument>],
    reader: &mut Reader<'_>,
) -> Vec<FixedRandomChoice> {
    choices.iter().filter_map(|choice| lower_fixed_random_choice(choice, reader)).collect()
}

fn lower_fixed_random_choice(
    choice: &Located<ChoiceDocument>,
    reader: &mut Reader<'_>,
) -> Option<FixedRandomChoice> {
    let document = &choice.value;
    let (Some(number), Some(what), Some(takes)) =
        (document.number.value(), document.what.located(), document.takes.value())
    else {
        let message = "a choice needs `number`, `what` and `takes`";
        reader.report_missing(
            &["number", "what", "takes"],
            "choice",
            choice.place,
            message,
            "see docs/scenario.md",
        );
        return None;
    };
    let Some((_, site)) = ChoicePoint::NAMED.iter().find(|(name, _)| name == what.value) else {
        let names = ChoicePoint::NAMED.map(|(name, _)| name);
        let help = match nearest(what.value, names) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("one of: {}", names.join(", ")),
        };
        let message = format!("no random choice is named `{}`", what.value);
        reader.report("SYN003", what.value, what.place, message).help(help);
        return None;
    };
    let decision = match site {
        ChoicePoint::Placement
        | ChoicePoint::TieBreakerVote
        | ChoicePoint::Failover
        | ChoicePoint::Restart => Decision::Picked(*site, *takes as usize),
        ChoicePoint::HeartbeatPhase
        | ChoicePoint::OnlineTime
        | ChoicePoint::OfflineTime
        | ChoicePoint::NodeBoot
        | ChoicePoint::ManualRestart => Decision::Lasted(*site, Millis(u64::from(*takes))),
    };
    Some(FixedRandomChoice { number: *number as usize, decision })
}
