//! The program, for tests that need it as a process.

fn main() -> std::process::ExitCode {
    let (mut out, mut err) = (std::io::stdout(), std::io::stderr());
    callboard::run(std::env::args_os(), &mut callboard::io::Io::captured(&mut out, &mut err)).into()
}
