//! The manual, the generated evidence pages and the lessons.

mod coverage;
mod fidelity;
mod format_page;
mod lessons;
mod library_page;
mod seed;
