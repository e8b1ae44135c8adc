//! Formatting of numbers, lists, times and callers for sentences.

use arsenal_core::name::NodeName;
pub use arsenal_core::vocabulary::caller;

/// Maximum number of names that a sentence lists. The rest is counted.
const LISTED_MAX: usize = 5;

/// Formats a number with commas between thousands.
pub fn count(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats a number with a noun, as `1 message` and `3 messages`, `1 process` and `3 processes`.
pub fn many(number: u64, noun: &str) -> String {
    let ending = match (number, noun.ends_with('s')) {
        (1, _) => "",
        (_, true) => "es",
        (_, false) => "s",
    };
    format!("{} {noun}{ending}", count(number))
}

/// Formats names as `a`, `a and b`, `a, b and c`.
pub fn list(names: &[NodeName]) -> String {
    let names: Vec<&str> = names.iter().map(NodeName::as_str).collect();
    match names.split_at_checked(LISTED_MAX) {
        Some((listed, rest)) if !rest.is_empty() => {
            format!("{} and {} more", listed.join(", "), rest.len())
        }
        _ => match names.split_last() {
            Some((last, [])) => (*last).to_owned(),
            Some((last, others)) => format!("{} and {last}", others.join(", ")),
            None => String::new(),
        },
    }
}

/// Formats a duration as `850 ms`, `12 s`, `3 min 20 s`, `2 h 5 min`.
pub fn span(ms: u64) -> String {
    let seconds = ms / 1000;
    let minutes = ms / 60_000;
    let hours = ms / 3_600_000;
    match (hours, minutes, seconds) {
        (0, 0, 0) => format!("{ms} ms"),
        (0, 0, seconds) => format!("{seconds} s"),
        (0, minutes, seconds) => format!("{minutes} min {} s", seconds % 60),
        (hours, minutes, _) => format!("{hours} h {} min", minutes % 60),
    }
}

/// Returns the text with its first letter in upper case.
pub fn sentence(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}

/// Formats a number of actors as `A Leaky actor` and `3 Leaky actors`.
pub fn actors(number: u64, actor_type: &str) -> String {
    if number != 1 {
        return format!("{} {actor_type} actors", count(number));
    }
    let begins_with_vowel = actor_type.starts_with(['A', 'E', 'I', 'O', 'U']);
    format!("{} {actor_type} actor", if begins_with_vowel { "An" } else { "A" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_lists_and_times_read_well() {
        let counts = [0, 999, 1000, 12_345, 1_234_567].map(count);
        assert_eq!(counts, ["0", "999", "1,000", "12,345", "1,234,567"]);
        assert_eq!([1, 2].map(|number| many(number, "message")), ["1 message", "2 messages"]);
        assert_eq!([1, 2].map(|number| many(number, "process")), ["1 process", "2 processes"]);
        let names: Vec<NodeName> =
            "abcdefg".chars().map(|c| c.to_string().parse().unwrap()).collect();
        assert_eq!(
            [0, 1, 2, 5, 7].map(|count| list(&names[..count])),
            ["", "a", "a and b", "a, b, c, d and e", "a, b, c, d, e and 2 more"]
        );
        assert_eq!(
            [850, 12_345, 200_000, 7_500_000].map(span),
            ["850 ms", "12 s", "3 min 20 s", "2 h 5 min"]
        );
        assert_eq!(
            (actors(1, "Order"), actors(3, "Leaky")),
            ("An Order actor".into(), "3 Leaky actors".into())
        );
        assert_eq!((sentence("it answers"), sentence("")), ("It answers".into(), String::new()));
    }

    #[test]
    fn the_holder_of_the_token_file_is_named_in_words() {
        assert_eq!(
            ["token", "session", "token:deploy"].map(caller),
            ["the admin token", "the admin token", "`token:deploy`"]
        );
    }
}
