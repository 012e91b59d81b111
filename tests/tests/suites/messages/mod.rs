//! `explain` of rules, messages and logs.

mod explain;
mod explain_answers;
mod logs;
