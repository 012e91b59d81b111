//! The manual, the generated evidence pages and the lessons.

mod assumptions_page;
mod citations;
mod commands;
mod coverage;
mod everyday_changes;
mod examples;
mod fidelity;
mod first_steps;
mod keys_page;
mod lessons;
mod library_page;
mod overview;
mod pages;
mod seed;
