//! The program's own TLS, which leaves the choice of the provider to rustls.

use std::{
    io::{Read as _, Write as _},
    net::{TcpListener, TcpStream},
    sync::Arc,
    thread,
};

use rustls::{
    ClientConfig, ClientConnection, RootCertStore, ServerConfig, ServerConnection, StreamOwned,
    pki_types::PrivatePkcs8KeyDer,
};

use crate::Outcome;

/// Connects to a server of its own, and prints what that says.
pub fn connect() -> Outcome {
    let own = rcgen::generate_simple_self_signed([String::from("localhost")])?;
    let key = PrivatePkcs8KeyDer::from(own.signing_key.serialize_der());
    let server = ServerConfig::builder().with_no_client_auth();
    let server = server.with_single_cert(vec![own.cert.der().clone()], key.into())?;
    let server = ServerConnection::new(Arc::new(server))?;
    let mut roots = RootCertStore::empty();
    roots.add(own.cert.der().clone())?;
    let client = ClientConfig::builder().with_root_certificates(roots).with_no_client_auth();
    let client = ClientConnection::new(Arc::new(client), "localhost".try_into()?)?;

    let listener = TcpListener::bind("127.0.0.1:0")?;
    let mut stream = StreamOwned::new(client, TcpStream::connect(listener.local_addr()?)?);
    thread::spawn(move || StreamOwned::new(server, listener.accept()?.0).write_all(b"connected"));
    let mut said = [0; 9];
    stream.read_exact(&mut said)?;
    eprintln!("{}", String::from_utf8_lossy(&said));
    Ok(())
}
