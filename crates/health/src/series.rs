//! The numbers that each node measures about itself.
//!
//! A new series is one entry below `later` in the table, and the code that measures it.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::judging::anomaly::SmallestChange;

/// Declares the series.
///
/// An entry has the variant with its number (its place in memory and in files), its name in JSON,
/// its [`Unit`], the way in which the values of several nodes are combined ([`Together`]), and a
/// [`Watch`] if unusual values are to be reported. The entries below `released` form the frozen
/// enum `Series`; its successor `open::Series` also has the entries below `later`.
macro_rules! series {
    (released { $($released:tt)+ } later { $($later:tt)* }) => {
        series!(@enum [#[schemars(with = "open::Series")]] $($released)+);
        series!(@frozen $($released)+);
        series!(@watch $($released)+ $($later)*);

        /// The successor of the released `Series`, which also has the series of later releases.
        pub mod open {
            use super::{Deserialize, JsonSchema, Serialize, Together, Unit};

            series!(@enum [#[non_exhaustive]] $($released)+ $($later)*);
        }
    };
    (
        @enum [$($attribute:tt)*]
        $(
            $(#[doc = $doc:literal])+
            $variant:ident = $id:literal, $name:literal, $unit:ident, $together:ident $(, $watch:expr)?;
        )+
    ) => {
        /// A measurement that each node takes of itself.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
        #[serde(rename_all = "snake_case")]
        $($attribute)*
        #[repr(u8)]
        // The numbers are stored in files: they are never used again for another series.
        pub enum Series {
            $($(#[doc = $doc])+ $variant = $id,)+
        }

        impl Series {
            /// All variants, in the order of their numbers.
            pub(crate) const VARIANTS: [Self; [$($id as u8,)+].len()] = [$(Self::$variant,)+];

            /// Returns the series with this number; `None` if this type does not have it.
            pub fn of_number(number: u8) -> Option<Self> {
                Self::VARIANTS.get(usize::from(number)).copied()
            }

            /// Returns the name, as it appears in JSON.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            /// Returns the unit of the values.
            pub const fn unit(self) -> Unit {
                match self { $(Self::$variant => Unit::$unit,)+ }
            }

            /// Returns how the values of several nodes become one.
            pub const fn together(self) -> Together {
                match self { $(Self::$variant => Together::$together,)+ }
            }
        }
    };
    (
        @frozen
        $(
            $(#[doc = $doc:literal])+
            $variant:ident = $id:literal, $name:literal, $unit:ident, $together:ident $(, $watch:expr)?;
        )+
    ) => {
        impl From<Series> for open::Series {
            fn from(released: Series) -> Self {
                match released { $(Series::$variant => Self::$variant,)+ }
            }
        }
    };
    (
        @watch
        $(
            $(#[doc = $doc:literal])+
            $variant:ident = $id:literal, $name:literal, $unit:ident, $together:ident $(, $watch:expr)?;
        )+
    ) => {
        impl open::Series {
            /// Returns the rules for reporting unusual values; `None` if they are not reported.
            #[doc(hidden)]
            pub const fn watch(self) -> Option<Watch> {
                match self { $(Self::$variant => series!(@optional $($watch)?),)+ }
            }
        }
    };
    (@optional) => { None };
    (@optional $value:expr) => { Some($value) };
}

series! {
    released {
        /// CPU time of the process, in percent of one core.
        CpuPercent = 0, "cpu_percent", Percent, Mean, Watch {
            title: "CPU time",
            from_past: SmallestChange { absolute: 40.0, relative: 1.0 },
            from_peers: 50.0,
        };
        /// Resident memory of the process.
        MemoryBytes = 1, "memory_bytes", Bytes, Sum, Watch {
            title: "Memory",
            from_past: SmallestChange { absolute: 100e6, relative: 0.5 },
            from_peers: 300e6,
        };
        /// Used memory, in percent of the memory of the container or the machine.
        MemoryPercent = 2, "memory_percent", Percent, Mean;
        /// Load average of the machine over one minute.
        Load = 3, "load", Count, Mean;
        /// Open files and connections of the process.
        OpenFiles = 4, "open_files", Count, Sum;
        /// Open files and connections in percent of their limit.
        OpenFilesPercent = 5, "open_files_percent", Percent, Mean;
        /// Threads of the process.
        Threads = 6, "threads", Count, Sum;
        /// Bytes that the network interfaces of the machine receive in a second.
        ReceivedBytesPerS = 7, "received_bytes_per_s", BytesPerS, Sum;
        /// Bytes that the network interfaces of the machine send in a second.
        SentBytesPerS = 8, "sent_bytes_per_s", BytesPerS, Sum;
        /// Used space on the disk of the data directory, in percent.
        DiskPercent = 9, "disk_percent", Percent, Mean;
        /// Share of time for which the threads of the runtime are busy, in percent.
        RuntimeBusyPercent = 10, "runtime_busy_percent", Percent, Mean;
        /// Tasks that wait for a thread of the runtime.
        RuntimeQueue = 11, "runtime_queue", Count, Sum;
        /// Time for which a task that is ready waits for a thread of the runtime.
        RuntimeDelayMs = 12, "runtime_delay_ms", Ms, Mean, Watch {
            title: "The waiting time of tasks",
            from_past: SmallestChange { absolute: 50.0, relative: 2.0 },
            from_peers: 100.0,
        };
        /// Actors.
        Actors = 13, "actors", Count, Sum;
        /// Messages that wait in mailboxes.
        MailboxMessages = 14, "mailbox_messages", Count, Sum, Watch {
            title: "The number of waiting messages",
            from_past: SmallestChange { absolute: 500.0, relative: 1.0 },
            from_peers: 1_000.0,
        };
        /// Messages that actors handle in a second.
        MessagesPerS = 15, "messages_per_s", PerS, Sum;
        /// Actors that fail in a second.
        FailuresPerS = 16, "failures_per_s", PerS, Sum;
        /// Actors that replace failed ones in a second.
        RestartsPerS = 17, "restarts_per_s", PerS, Sum;
        /// Operations that end in a second.
        OperationsPerS = 18, "operations_per_s", PerS, Sum;
        /// Operations that fail in a second, not counting requests that are refused because of the caller.
        OperationErrorsPerS = 19, "operation_errors_per_s", PerS, Sum;
        /// Frames that go to other nodes in a second.
        FramesPerS = 20, "frames_per_s", PerS, Sum;
        /// The longest round-trip time to another node.
        RoundTripMs = 21, "round_trip_ms", Ms, Mean, Watch {
            title: "The round-trip time to other nodes",
            from_past: SmallestChange { absolute: 50.0, relative: 2.0 },
            from_peers: 100.0,
        };
        /// Other nodes whose gossip arrives.
        GossipNodes = 22, "gossip_nodes", Count, Mean;
        /// The 99th percentile of the durations of operations.
        OperationP99Ms = 23, "operation_p99_ms", Ms, Mean, Watch {
            title: "The duration of operations",
            from_past: SmallestChange { absolute: 50.0, relative: 2.0 },
            from_peers: 250.0,
        };
        /// The 99th percentile of the durations of message handlers.
        HandlerP99Ms = 24, "handler_p99_ms", Ms, Mean, Watch {
            title: "The duration of message handlers",
            from_past: SmallestChange { absolute: 10.0, relative: 2.0 },
            from_peers: 250.0,
        };
        /// Free space on the disk of the data directory.
        DiskFreeBytes = 25, "disk_free_bytes", Bytes, Sum;
    }
    later {
        /// Tasks of the runtime, including one for each actor.
        RuntimeTasks = 26, "runtime_tasks", Count, Sum;
    }
}

/// The rules by which unusual values of a series become findings.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Watch {
    /// The name of the series in the text of a finding, as the beginning of a sentence.
    pub title: &'static str,
    /// The smallest rise above the node's own past that counts as an anomaly.
    pub from_past: SmallestChange,
    /// The smallest excess over the other nodes that is reported, in the unit of the series.
    pub from_peers: f64,
}

/// The unit of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// A number of things.
    Count,
    /// Hundredths.
    Percent,
    /// Bytes.
    Bytes,
    /// Bytes per second.
    BytesPerS,
    /// Things per second.
    PerS,
    /// Milliseconds.
    Ms,
}

/// The way in which the values of several nodes become one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Together {
    /// Added.
    Sum,
    /// Averaged.
    Mean,
}

/// Number of the variants of [`Series`].
pub const SERIES: usize = Series::VARIANTS.len();

/// Number of all series.
pub(crate) const ALL_SERIES: usize = open::Series::VARIANTS.len();

impl Series {
    /// All variants, in the order of their numbers.
    pub const ALL: [Self; SERIES] = Self::VARIANTS;
}

impl open::Series {
    /// All series, in the order of their numbers.
    pub const ALL: &'static [Self] = &Self::VARIANTS;

    /// Returns the series whose unusual values are reported, each with its rules.
    #[doc(hidden)]
    pub fn watched() -> impl Iterator<Item = (Self, Watch)> {
        Self::ALL.iter().filter_map(|series| Some((*series, series.watch()?)))
    }

    /// Returns the name of the series for the text of a finding.
    #[doc(hidden)]
    pub const fn title(self) -> &'static str {
        match self.watch() {
            Some(watch) => watch.title,
            None => self.as_str(),
        }
    }

    /// Returns the place of the series in [`Values`].
    const fn index(self) -> usize {
        self as usize
    }
}

/// Fails with the series itself if it came after the release.
impl TryFrom<open::Series> for Series {
    type Error = open::Series;

    fn try_from(successor: open::Series) -> Result<Self, Self::Error> {
        Self::of_number(successor as u8).ok_or(successor)
    }
}

/// One value of each series. An unknown value is stored as NaN.
#[derive(Clone, Copy, Debug)]
pub struct Values([f32; ALL_SERIES]);

impl Default for Values {
    fn default() -> Self {
        Self([f32::NAN; ALL_SERIES])
    }
}

impl Values {
    /// Returns the value of a series, if it is known.
    pub fn read(&self, series: open::Series) -> Option<f64> {
        self.0.get(series.index()).copied().filter(|value| !value.is_nan()).map(f64::from)
    }

    /// Sets the value of a series. `None` means unknown.
    pub fn write(&mut self, series: open::Series, value: Option<f64>) {
        if let Some(place) = self.0.get_mut(series.index()) {
            #[expect(clippy::cast_possible_truncation, reason = "six digits are enough")]
            let value = value.map_or(f32::NAN, |value| value as f32);
            *place = value;
        }
    }

    /// Returns the value of a released series, like [`Self::read`].
    pub fn get(&self, series: Series) -> Option<f64> {
        self.read(series.into())
    }

    /// Sets the value of a released series, like [`Self::write`].
    pub fn set(&mut self, series: Series, value: Option<f64>) {
        self.write(series.into(), value);
    }

    /// Returns all known values.
    pub fn all_known(&self) -> impl Iterator<Item = (open::Series, f64)> + '_ {
        open::Series::ALL.iter().filter_map(|series| Some((*series, self.read(*series)?)))
    }

    /// Returns the known values of the series that [`Series`] has.
    pub fn known(&self) -> impl Iterator<Item = (Series, f64)> + '_ {
        Series::ALL.into_iter().filter_map(|series| Some((series, self.get(series)?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_series_has_its_place_and_its_name() {
        for (index, series) in open::Series::ALL.iter().copied().enumerate() {
            assert_eq!(series.index(), index, "{series:?}");
            assert_eq!(open::Series::of_number(u8::try_from(index).unwrap()), Some(series));
            let json = postcard::to_vec(&series).unwrap();
            assert_eq!(usize::from(json[0]), index, "{series:?}");
        }
        assert_eq!(Series::of_number(255), None);
    }

    #[test]
    fn a_released_series_is_the_same_as_its_successor() {
        for series in Series::ALL {
            let successor = open::Series::from(series);
            assert_eq!(successor.as_str(), series.as_str());
            assert_eq!(Series::try_from(successor), Ok(series));
        }
    }

    #[test]
    fn what_is_unknown_stays_unknown() {
        let mut values = Values::default();
        assert_eq!(values.known().count(), 0);
        values.set(Series::Load, Some(1.5));
        values.set(Series::Actors, Some(0.0));
        assert_eq!((values.get(Series::Load), values.get(Series::Actors)), (Some(1.5), Some(0.0)));
        values.set(Series::Load, None);
        assert_eq!(values.known().collect::<Vec<_>>(), [(Series::Actors, 0.0)]);
    }
}
