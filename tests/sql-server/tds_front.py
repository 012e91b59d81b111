#!/usr/bin/env python3
"""Lets real SQL clients talk to `callboard serve`, on loopback only. It checks no password.

It has a self-signed certificate, like a new instance, and hangs up on a client that does not ask for encryption.

Usage: tds_front.py CALLBOARD ESTATE NAME=ADDRESS:PORT... -- COMMAND...
It runs the command, and ends with its exit code. The formats are those of [MS-TDS].
"""

import contextlib
import ipaddress
import json
import os
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import Callable
from struct import pack, unpack
from typing import Any, NamedTuple

Json = dict[str, Any]

# Types of packet.
BATCH, RESPONSE, ATTENTION, LOGIN, PRELOGIN = 0x01, 0x04, 0x06, 0x10, 0x12
# Types of token.
COLUMNS, ERROR, LOGIN_ACK, ROW, ENV_CHANGE, DONE = 0x81, 0xAA, 0xAD, 0xD1, 0xE3, 0xFD
# Bits in the status of DONE.
DONE_MORE, DONE_ERROR, DONE_COUNT, DONE_ATTENTION = 0x01, 0x02, 0x10, 0x20

HEADER_SIZE, PACKET_SIZE = 8, 4096
COLLATION = bytes.fromhex("0904d00034")
SERVER_VERSION = bytes([16, 0, 3, 232])
TDS_VERSION = bytes.fromhex("74000004")
ENCRYPTION_OPTION, ENCRYPT_ON = 1, 1
SELECT = 0xC1


class Cluster:
    """One process of `callboard serve`, which all connections share."""

    def __init__(self, program: str, estate: str) -> None:
        self.process = subprocess.Popen(
            [program, "serve", estate], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"
        )
        self.lock = threading.Lock()
        self.began = int(time.time() * 1000)

    def ask(self, name: str, batch: str) -> Json:
        request = {
            "do": "sql",
            "name": name,
            "on": os.environ["COMPUTERNAME"],
            "text": batch,
            "how": "batch",
            "began": self.began,
            "faults": os.environ.get("CALLBOARD_SQL_FAULTS", ""),
        }
        assert self.process.stdout
        with self.lock:
            print(json.dumps(request), file=self.process.stdin, flush=True)
            result: Json = json.loads(self.process.stdout.readline())["result"]
        return result


def text(value: str, length_format: str = "B") -> bytes:
    data = value.encode("utf-16le")
    return pack("<" + length_format, len(data) // 2) + data


def with_length(data: bytes) -> bytes:
    return pack("<H", len(data)) + data


def token(kind: int, body: bytes) -> bytes:
    return bytes([kind]) + with_length(body)


def done(status: int = 0, count: int = 0) -> bytes:
    return pack("<BHHQ", DONE, status, SELECT if status & DONE_COUNT else 0, count)


def error(server: str, found: Json) -> bytes:
    state, severity, line = 1, 14, 1
    body = pack("<iBB", found["number"], state, severity) + text(found["message"], "H")
    return token(ERROR, body + text(server) + text("") + pack("<i", line)) + done(DONE_ERROR)


class ColumnType(NamedTuple):
    info: bytes
    encode: Callable[[Any], bytes]
    null: bytes


BIT = ColumnType(b"\x68\x01", lambda cell: pack("BB", 1, cell), b"\0")
BIGINT = ColumnType(b"\x26\x08", lambda cell: pack("<Bq", 8, cell), b"\0")
GUID = ColumnType(b"\x24\x10", lambda cell: b"\x10" + uuid.UUID(cell["id"]).bytes_le, b"\0")
NVARCHAR = ColumnType(
    b"\xe7" + pack("<H", 8000) + COLLATION, lambda cell: with_length(str(cell).encode("utf-16le")), b"\xff\xff"
)


def type_of(cells: list[Any]) -> ColumnType:
    known = [cell for cell in cells if cell is not None]
    if known and all(isinstance(cell, int) for cell in known):
        return BIT if any(isinstance(cell, bool) for cell in known) else BIGINT
    if known and all(isinstance(cell, dict) and "id" in cell for cell in known):
        return GUID
    return NVARCHAR


def table(result: Json) -> bytes:
    names, rows = result["columns"], result["rows"]
    types = [type_of([row[at] for row in rows]) for at in range(len(names))]
    nullable = pack("<IH", 0, 1)
    out = [pack("<BH", COLUMNS, len(names))]
    out += [nullable + kind.info + text(name) for kind, name in zip(types, names, strict=True)]
    for row in rows:
        out.append(bytes([ROW]))
        out += [kind.null if cell is None else kind.encode(cell) for kind, cell in zip(types, row, strict=True)]
    return b"".join(out) + done(DONE_MORE | DONE_COUNT, len(rows))


def accept_login() -> bytes:
    database = token(ENV_CHANGE, b"\1" + text("master") * 2)
    collation = token(ENV_CHANGE, b"\7\5" + COLLATION + b"\0")
    acknowledgment = token(LOGIN_ACK, b"\1" + TDS_VERSION + text("mock") + SERVER_VERSION)
    packet_size = token(ENV_CHANGE, b"\4" + text(str(PACKET_SIZE)) * 2)
    return database + collation + acknowledgment + packet_size + done()


def self_signed_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    # TDS 7 carries no later version.
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    with tempfile.TemporaryDirectory() as folder:
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=mock -keyout key.pem -out certificate.pem"
        subprocess.run(request.split(), cwd=folder, check=True, capture_output=True)
        context.load_cert_chain(f"{folder}/certificate.pem", f"{folder}/key.pem")
    return context


def asks_for_encryption(prelogin: bytes) -> bool:
    at = 0
    while prelogin[at] != 255:
        option, offset, _ = unpack(">BHH", prelogin[at : at + 5])
        if option == ENCRYPTION_OPTION:
            return bool(prelogin[offset] == ENCRYPT_ON)
        at += 5
    return False


class Listener(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, cluster: Cluster, tls: ssl.SSLContext, entry: str) -> None:
        self.cluster = cluster
        self.tls = tls
        self.name, address = entry.split("=")
        host, port = address.split(":")
        if not ipaddress.ip_address(host).is_loopback:
            sys.exit(f"{host} is no loopback address")
        super().__init__((host, int(port)), Connection)

    def answer(self, kind: int, body: bytes) -> bytes:
        if kind == LOGIN:
            refusal = self.cluster.ask(self.name, "").get("error")
            return error(self.name, refusal) if refusal else accept_login()
        if kind == ATTENTION:
            return done(DONE_ATTENTION)
        if kind != BATCH:
            return error(self.name, {"number": 50000, "message": f"Packets of type {kind} are not simulated."})
        (headers_size,) = unpack("<I", body[:4])
        result = self.cluster.ask(self.name, body[headers_size:].decode("utf-16le"))
        end = error(self.name, result["error"]) if "error" in result else done()
        return b"".join(map(table, result["tables"])) + end


class Connection(socketserver.BaseRequestHandler):
    server: Listener

    def setup(self) -> None:
        self.incoming, self.outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self.tls = self.server.tls.wrap_bio(self.incoming, self.outgoing, server_side=True)
        self.is_encrypted = False

    def handle(self) -> None:
        with contextlib.suppress(EOFError, ConnectionError):
            if not asks_for_encryption(self.receive()[1]):
                return
            # The offset and length of two options, the end of that list, and their values.
            options = pack(">BHHBHHB", 0, 11, 6, ENCRYPTION_OPTION, 17, 1, 255)
            self.send(RESPONSE, options + SERVER_VERSION + bytes([0, 0, ENCRYPT_ON]))
            self.shake_hands()
            while True:
                self.send(RESPONSE, self.server.answer(*self.receive()))

    def shake_hands(self) -> None:
        """The handshake travels in packets. After it, the packets travel in TLS."""
        is_done = False
        while not is_done:
            self.incoming.write(self.receive()[1])
            with contextlib.suppress(ssl.SSLWantReadError):
                self.tls.do_handshake()
                is_done = True
            self.send(PRELOGIN, self.outgoing.read())
        self.is_encrypted = True

    def read_some(self, most: int) -> bytes:
        if not self.is_encrypted:
            return bytes(self.request.recv(most))
        while True:
            with contextlib.suppress(ssl.SSLWantReadError):
                return self.tls.read(most)
            if not (record := self.request.recv(PACKET_SIZE)):
                return b""
            self.incoming.write(record)

    def read(self, size: int) -> bytes:
        data = b""
        while len(data) < size:
            if not (more := self.read_some(size - len(data))):
                raise EOFError
            data += more
        return data

    def receive(self) -> tuple[int, bytes]:
        body = b""
        while True:
            kind, status, size = unpack(">BBH", self.read(HEADER_SIZE)[:4])
            body += self.read(size - HEADER_SIZE)
            is_last = status & 1
            if is_last:
                return kind, body

    def send(self, kind: int, message: bytes) -> None:
        room = PACKET_SIZE - HEADER_SIZE
        for at in range(0, len(message), room):
            part = message[at : at + room]
            is_last = at + room >= len(message)
            packet = pack(">BBHHBB", kind, is_last, HEADER_SIZE + len(part), 51, 1, 0) + part
            if self.is_encrypted:
                self.tls.write(packet)
                packet = self.outgoing.read()
            self.request.sendall(packet)


def main() -> int:
    split = sys.argv.index("--")
    program, estate, *entries = sys.argv[1:split]
    tls = self_signed_context()
    cluster = Cluster(program, estate)
    with cluster.process:
        for entry in entries:
            threading.Thread(target=Listener(cluster, tls, entry).serve_forever, daemon=True).start()
        return subprocess.run(sys.argv[split + 1 :]).returncode


if __name__ == "__main__":
    sys.exit(main())
