//! Uploads and downloads that take longer than a connection may be idle.

use std::io::{self, Read as _, Write as _};

use rustix::process::Signal;

use crate::kiosk::{Plan, read_head};

#[test]
fn the_idle_timeout_does_not_cut_a_transfer() {
    let kiosk = Plan::new(&["--http-idle", "1s"]).start();
    let mut upload =
        kiosk.begin("POST", "/upload", &[("content-length", "4"), ("connection", "close")]);
    upload.write_all(b"ab").unwrap();
    let mut download = kiosk.begin("GET", "/large", &[]);
    read_head(&mut download);
    // This connection becomes idle later, so its end shows that the timeout has passed.
    kiosk.begin("GET", "/hello", &[]).read_to_end(&mut Vec::new()).unwrap();

    upload.write_all(b"cd").unwrap();
    assert!(io::read_to_string(upload).unwrap().ends_with("4 bytes"));
    assert_eq!(io::copy(&mut download.take(24 << 20), &mut io::sink()).unwrap(), 24 << 20);
}

#[test]
fn a_client_that_does_not_read_delays_the_stop_for_a_limited_time() {
    let mut kiosk = Plan::new(&[]).start();
    let mut download = kiosk.begin("GET", "/large", &[]);
    read_head(&mut download);
    kiosk.signal(Signal::TERM);
    assert_eq!(kiosk.exit_code(), 0);
    assert!(kiosk.read("output").contains("closed 1 HTTP connections"), "{}", kiosk.read("output"));
    assert!(kiosk.read("data/journal").ends_with("first has stopped\n"));
}
