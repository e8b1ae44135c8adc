//! WebSockets and streams of events on own routes.

use std::{
    io::{Read as _, Write as _},
    net::TcpStream,
};

use rustix::process::Signal;

use crate::kiosk::{Kiosk, OUTSIDE, Plan, eventually, read_head};

/// The client of a WebSocket, for texts of less than 126 bytes.
#[derive(Debug)]
struct Socket(TcpStream);

impl Socket {
    /// Opens a WebSocket, or returns the status of the refusal.
    fn open(kiosk: &Kiosk, path: &str, headers: &[(&str, &str)]) -> Result<Self, u16> {
        let handshake = [
            ("connection", "upgrade"),
            ("upgrade", "websocket"),
            ("sec-websocket-version", "13"),
            ("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ=="),
        ];
        let mut stream = kiosk.begin("GET", path, &[&handshake, headers].concat());
        match read_head(&mut stream).split(' ').nth(1).unwrap().parse().unwrap() {
            101 => Ok(Self(stream)),
            refusal => Err(refusal),
        }
    }

    fn echo(&mut self, text: &str) -> String {
        // A final frame with text, whose mask changes nothing.
        let head = [0x81, 0x80 | u8::try_from(text.len()).unwrap(), 0, 0, 0, 0];
        self.0.write_all(&[&head, text.as_bytes()].concat()).unwrap();
        self.receive()
    }

    fn receive(&mut self) -> String {
        let mut head = [0; 2];
        self.0.read_exact(&mut head).unwrap();
        let [_kind, length] = head;
        let mut text = vec![0; length.into()];
        self.0.read_exact(&mut text).unwrap();
        String::from_utf8(text).unwrap()
    }
}

#[test]
fn a_closed_websocket_needs_the_role_operate() {
    let kiosk = Plan::new(&[]).start();
    let open = |headers: &[(&str, &str)]| Socket::open(&kiosk, "/till/live", headers);
    assert_eq!(open(&[OUTSIDE]).unwrap_err(), 401);
    assert_eq!(open(&[]).unwrap_err(), 401, "a reader on this machine");
    assert_eq!(open(&[("authorization", &kiosk.token("rita", "read", &[]))]).unwrap_err(), 403);
    assert_eq!(open(&[("authorization", &kiosk.bearer)]).unwrap().echo("hello"), "hello");
}

#[test]
fn a_page_of_another_origin_cannot_open_a_websocket_with_the_cookie() {
    let kiosk = Plan::new(&[]).start();
    let cookie = ("cookie", "card=of-ada");
    assert_eq!(Socket::open(&kiosk, "/club", &[cookie]).unwrap().echo("hello"), "hello");
    let foreign = [cookie, ("origin", "https://other.example")];
    assert_eq!(Socket::open(&kiosk, "/club", &foreign).unwrap_err(), 401);
}

#[test]
fn a_websocket_ends_with_its_token() {
    let kiosk = Plan::new(&[]).start();
    let bearer = kiosk.token("otto", "operate", &[]);
    let [mut polite, mut deaf] = ["/till/live", "/till/deaf"]
        .map(|path| Socket::open(&kiosk, path, &[("authorization", &bearer)]).unwrap());
    assert_eq!(kiosk.operate("DELETE", "/api/v1/access/tokens/otto").status, 200);
    assert_eq!(polite.receive(), "goodbye");
    assert_eq!(deaf.0.read(&mut [0]).unwrap(), 0, "the server has cut it");
}

#[test]
fn websockets_count_towards_the_limit_of_connections() {
    let kiosk = Plan::new(&["--http-connections", "16"]).start();
    let open = || Socket::open(&kiosk, "/chat", &[OUTSIDE]);
    let mut sockets: Vec<Socket> = (0..16).map(|_| open().unwrap()).collect();
    assert_eq!(open().unwrap_err(), 503);
    assert_eq!(kiosk.send("GET", "/healthz", &[]).status, 200);
    assert!(sockets.iter_mut().all(|socket| socket.echo("here") == "here"));
    sockets.pop();
    assert!(eventually(|| open().is_ok()));
}

#[test]
fn a_silent_websocket_outlasts_the_idle_timeout() {
    let kiosk = Plan::new(&["--http-idle", "1s"]).start();
    let mut socket = Socket::open(&kiosk, "/chat", &[OUTSIDE]).unwrap();
    // This connection becomes idle later, so its end shows that the timeout has passed.
    kiosk.begin("GET", "/hello", &[]).read_to_end(&mut Vec::new()).unwrap();
    assert_eq!(socket.echo("still here"), "still here");
}

#[test]
fn websockets_and_events_end_when_the_program_stops() {
    let mut kiosk = Plan::new(&[]).start();
    let mut polite = Socket::open(&kiosk, "/chat", &[OUTSIDE]).unwrap();
    let _deaf = Socket::open(&kiosk, "/till/deaf", &[("authorization", &kiosk.bearer)]).unwrap();
    let mut events = kiosk.begin("GET", "/news", &[]);
    read_head(&mut events);
    kiosk.signal(Signal::TERM);
    assert_eq!(polite.receive(), "goodbye");
    let mut rest = String::new();
    events.read_to_string(&mut rest).unwrap();
    assert!(rest.ends_with("0\r\n\r\n"), "the body is complete: {rest:?}");
    assert_eq!(kiosk.exit_code(), 0);
}

#[test]
fn a_websocket_whose_client_reads_nothing_is_cut_when_the_program_stops() {
    let mut kiosk = Plan::new(&[]).start();
    let _unread = Socket::open(&kiosk, "/flood", &[OUTSIDE]).unwrap();
    kiosk.signal(Signal::TERM);
    assert_eq!(kiosk.exit_code(), 0);
    assert!(kiosk.read("data/journal").contains("flood ends"));
}
