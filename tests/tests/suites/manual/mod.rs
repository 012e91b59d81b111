//! The manual, the generated evidence pages and the lessons.

mod assumptions_page;
mod commands;
mod coverage;
mod examples;
mod fidelity;
mod keys_page;
mod lessons;
mod library_page;
mod pages;
mod seed;
