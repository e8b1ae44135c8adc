//! Shares the endpoint among outsiders, the callers without a token of Arsenal.
//!
//! Each of their messages holds places until it is answered: one for each MiB that it may have. Operators need none.

use std::{
    net::IpAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::{
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    principal::Principal,
};
use litemap::LiteMap;

/// The places of all outsiders together. Half of them are kept for small messages of clients that hold no other place, so
/// that a few clients cannot take them all.
const PLACES_MAX: usize = 256;

/// The places of one client. They suffice for one message with the largest upload.
const PLACES_OF_CLIENT_MAX: usize = 20;

/// The time after which a refused client should try again.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// One outsider, as far as it can be told from the others.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Client {
    /// A caller whom the program has identified, by its name.
    Named(String),
    /// An anonymous caller, by its IPv4 address or by the network of its IPv6 address.
    Anonymous(IpAddr),
}

impl Client {
    /// Returns `None` for an anonymous caller whose address the server of the program has not passed on.
    fn of(caller: &Principal) -> Option<Self> {
        if caller.is_authenticated() {
            return Some(Self::Named(caller.name().to_owned()));
        }
        Some(Self::Anonymous(match caller.origin().address? {
            // A customer of a provider has a whole network of 64 bits.
            IpAddr::V6(address) => IpAddr::V6((address.to_bits() >> 64 << 64).into()),
            address @ IpAddr::V4(_) => address,
        }))
    }
}

/// The places that are held.
#[derive(Debug, Default)]
struct Occupancy {
    total: usize,
    /// Only the clients that hold any place, so [`PLACES_MAX`] bounds the map.
    by_client: LiteMap<Client, usize>,
}

/// The places of one endpoint.
#[derive(Clone, Debug, Default)]
pub(crate) struct Places(Arc<Mutex<Occupancy>>);

/// The places of one message, which are free again when this value is dropped.
#[derive(Debug)]
pub(crate) struct Reservation {
    places: Places,
    client: Option<Client>,
    count: usize,
}

impl Places {
    /// Reserves some places for a caller. More than one client may hold count as all that it may hold.
    pub(crate) fn reserve(
        &self,
        caller: &Principal,
        count: usize,
    ) -> Result<Reservation, OperationError> {
        let count = count.clamp(1, PLACES_OF_CLIENT_MAX);
        let client = Client::of(caller);
        let mut occupancy = self.0.lock().ignore_poison();
        let held = client.as_ref().and_then(|client| occupancy.by_client.get(client));
        let of_client = held.copied().unwrap_or(0) + count;
        let total_max = if of_client == 1 { PLACES_MAX } else { PLACES_MAX / 2 };
        if of_client > PLACES_OF_CLIENT_MAX {
            return Err(refusal(Code::RateLimited, "this client has too many calls at once"));
        }
        if occupancy.total + count > total_max {
            return Err(refusal(Code::Overloaded, "this server has too many calls at once"));
        }
        occupancy.total += count;
        if let Some(client) = &client {
            occupancy.by_client.insert(client.clone(), of_client);
        }
        Ok(Reservation { places: self.clone(), client, count })
    }
}

fn refusal(code: Code, why: &str) -> OperationError {
    OperationError::new(code, format!("{why}; nothing ran")).retry_after(RETRY_DELAY)
}

impl Drop for Reservation {
    fn drop(&mut self) {
        let mut occupancy = self.places.0.lock().ignore_poison();
        occupancy.total -= self.count;
        if let Some(client) = self.client.take()
            && let Some(held) = occupancy.by_client.remove(&client)
            && held > self.count
        {
            occupancy.by_client.insert(client, held - self.count);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::iter;

    use super::*;

    fn anonymous(address: &str) -> Principal {
        Principal::nobody().with_address(address.parse().unwrap())
    }

    /// Reserves single places until that is refused.
    fn take_all(places: &Places, caller: &Principal) -> Vec<Reservation> {
        iter::from_fn(|| places.reserve(caller, 1).ok()).collect()
    }

    #[test]
    fn a_client_has_its_share_and_gets_it_back() {
        let places = Places::default();
        let held = take_all(&places, &anonymous("2001:db8::1"));
        assert_eq!(held.len(), PLACES_OF_CLIENT_MAX);
        let neighbour = anonymous("2001:db8::2");
        assert_eq!(places.reserve(&neighbour, 1).unwrap_err().status(), 429);
        assert!(places.reserve(&anonymous("2001:db8:0:1::1"), 1).is_ok());
        drop(held);
        assert!(places.reserve(&neighbour, usize::MAX).is_ok());
        assert!(places.0.lock().unwrap().by_client.is_empty());
    }

    #[test]
    fn greedy_clients_leave_room_for_others() {
        let places = Places::default();
        let greedy = (1..=50).map(|host| take_all(&places, &anonymous(&format!("192.0.2.{host}"))));
        let _held: Vec<_> = greedy.collect();
        let newcomer = anonymous("198.51.100.1");
        assert_eq!(places.reserve(&newcomer, 2).unwrap_err().status(), 503);
        assert!(places.reserve(&newcomer, 1).is_ok());
    }

    #[test]
    fn callers_without_an_address_share_all_places() {
        assert_eq!(take_all(&Places::default(), &Principal::nobody()).len(), PLACES_MAX);
    }
}
