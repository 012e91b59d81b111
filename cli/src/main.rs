//! The program: arguments in, exit code out.

use std::process::ExitCode;

use callboard::io::UntilClosed;

/// A large estate is many small texts: a quarter of the time to check one went into the allocator of the C library.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let mut out = UntilClosed::new(anstream::stdout().lock());
    let mut err = UntilClosed::new(anstream::stderr());
    let mut io = callboard::io::Io::process(&mut out, &mut err);
    match callboard::run(std::env::args_os(), &mut io) {
        callboard::exit::Exit::YourTurn => std::process::exit(3010),
        exit => exit.into(),
    }
}
