//! Runs jobs that read files on all cores.
//!
//! A [`Files`] cannot be shared between threads, so the calling thread reads for the workers.

use std::io::{self, Cursor, Read};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, Sender};
use std::thread;

use callboard_validator::files::{FileNameOrigin, Files, OpenFile};
use callboard_validator::source::today::Today;

use crate::disk::read_to_end;

const CHUNK_SIZE: u64 = 1 << 16;
/// As large as the stack of a main thread, for which the limits on nested input are made.
const STACK_SIZE: usize = 8 << 20;
const ENDED: &str = "the program is ending";

enum Request<T> {
    /// The reply is the number of the open file, and its size.
    Open(String, FileNameOrigin, Sender<Result<(usize, Option<u64>), String>>),
    Read(usize, Sender<io::Result<Vec<u8>>>),
    Close(usize),
    Done(usize, T),
}

pub(crate) fn core_count() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Calls `work` for each job, and `done` with the position and result of each, in the order in which they end.
pub(crate) fn for_each<J: Sync, T: Send>(
    jobs: &[J],
    threads: usize,
    files: &dyn Files,
    work: impl Fn(&J, &dyn Files) -> T + Sync,
    mut done: impl FnMut(usize, T),
) {
    let next = AtomicUsize::new(0);
    let take = || {
        let at = next.fetch_add(1, Ordering::Relaxed);
        Some((at, jobs.get(at)?))
    };
    let threads = threads.min(jobs.len());
    let today = files.today();
    if threads > 1 {
        thread::scope(|scope| {
            let (sender, requests) = mpsc::channel();
            for sender in vec![sender; threads] {
                let worker = || {
                    let remote = RemoteFiles { requests: sender, today };
                    while let Some((at, job)) = take() {
                        let _ = remote.requests.send(Request::Done(at, work(job, &remote)));
                    }
                };
                // Where no thread can start, as in a browser, the jobs are left for the loop below.
                let _ = thread::Builder::new().stack_size(STACK_SIZE).spawn_scoped(scope, worker);
            }
            serve(requests.into_iter(), files, &mut done);
        });
    }
    while let Some((at, job)) = take() {
        done(at, work(job, files));
    }
}

/// Returns the result of each job, in the order of the jobs.
pub(crate) fn map<J: Sync, T: Send>(
    jobs: &[J],
    threads: usize,
    files: &dyn Files,
    work: impl Fn(&J, &dyn Files) -> T + Sync,
) -> Vec<T> {
    let mut results = Vec::new();
    for_each(jobs, threads, files, work, |at, result| results.push((at, result)));
    results.sort_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}

fn serve<T>(requests: impl Iterator<Item = Request<T>>, files: &dyn Files, done: &mut impl FnMut(usize, T)) {
    let mut open = Vec::new();
    for request in requests {
        match request {
            Request::Open(name, origin, reply) => {
                let _ = reply.send(files.open(&name, origin).map(|file| {
                    open.push(file.bytes);
                    (open.len() - 1, file.size)
                }));
            }
            Request::Read(number, reply) => {
                let mut chunk = Vec::new();
                let result = open[number].by_ref().take(CHUNK_SIZE).read_to_end(&mut chunk);
                let _ = reply.send(result.map(|_| chunk));
            }
            Request::Close(number) => open[number] = Box::new(io::empty()),
            Request::Done(at, result) => done(at, result),
        }
    }
}

struct RemoteFiles<T> {
    requests: Sender<Request<T>>,
    today: Option<Today>,
}

impl<T> Files for RemoteFiles<T> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        let (reply, answer) = mpsc::channel();
        let _ = self.requests.send(Request::Open(name.to_owned(), origin, reply));
        let (number, size) = answer.recv().map_err(|_| ENDED)??;
        Ok(OpenFile {
            bytes: Box::new(RemoteFile { requests: &self.requests, number, chunk: Cursor::default() }),
            size,
        })
    }

    fn today(&self) -> Option<Today> {
        self.today
    }
}

struct RemoteFile<'a, T> {
    requests: &'a Sender<Request<T>>,
    number: usize,
    chunk: Cursor<Vec<u8>>,
}

impl<T> Read for RemoteFile<'_, T> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.chunk.position() == self.chunk.get_ref().len() as u64 {
            let (reply, answer) = mpsc::channel();
            let _ = self.requests.send(Request::Read(self.number, reply));
            self.chunk = Cursor::new(answer.recv().map_err(|_| io::Error::other(ENDED))??);
        }
        self.chunk.read(buffer)
    }
}

impl<T> Drop for RemoteFile<'_, T> {
    fn drop(&mut self) {
        let _ = self.requests.send(Request::Close(self.number));
    }
}

/// Lends a file reader to an [`Io`](crate::io::Io), which owns its own.
pub(crate) struct BorrowedFiles<'a>(pub(crate) &'a dyn Files);

impl Files for BorrowedFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.read(name)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.read_named(name)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        self.0.open(name, origin)
    }

    fn today(&self) -> Option<Today> {
        self.0.today()
    }
}

#[cfg(test)]
mod thorough_tests {
    use callboard_validator::files::MemoryFiles;

    use super::*;

    #[test]
    fn workers_read_what_the_caller_would() {
        let files =
            MemoryFiles([("long".to_owned(), b"abc".repeat(50_000)), ("empty".to_owned(), vec![])].into());
        let names = ["long", "absent", "empty", "long"];
        for threads in [1, 3] {
            let read = map(&names, threads, &files, |name, files| files.read(name).ok());
            assert_eq!(read, names.map(|name| files.read(name).ok()));
        }
    }
}
