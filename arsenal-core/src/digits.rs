//! Fast conversion of numbers to digits without the formatting machinery, because every request
//! needs some.

/// Writes the last hexadecimal digits of a number, until `places` is full.
pub(crate) fn write_hex(places: &mut [u8], mut number: u64) {
    for place in places.iter_mut().rev() {
        let [low, ..] = number.to_le_bytes();
        *place = hex_digit(low & 0xf);
        number >>= 4;
    }
}

/// Writes each byte as two hexadecimal digits, until `places` is full.
pub(crate) fn write_hex_bytes(places: &mut [u8], bytes: &[u8]) {
    let (pairs, _) = places.as_chunks_mut();
    for ([high, low], byte) in pairs.iter_mut().zip(bytes) {
        *high = hex_digit(byte >> 4);
        *low = hex_digit(byte & 0xf);
    }
}

const fn hex_digit(value: u8) -> u8 {
    if value < 10 { b'0' + value } else { b'a' + value - 10 }
}
