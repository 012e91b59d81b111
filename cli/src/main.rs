//! The entry point of the `callboard` program.

use std::process::ExitCode;

use callboard::io::IgnoreBrokenPipe;

/// A faster allocator. With that of the C library, allocation took a quarter of the time to check a large
/// estate.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let mut out = IgnoreBrokenPipe::new(anstream::stdout().lock());
    let mut err = IgnoreBrokenPipe::new(anstream::stderr());
    let mut io = callboard::io::Io::for_current_process(&mut out, &mut err);
    match callboard::run(std::env::args_os(), &mut io) {
        callboard::exit::Exit::YourTurn => std::process::exit(3010),
        exit => exit.into(),
    }
}
