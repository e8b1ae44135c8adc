//! The measurements of a node as gauges.

use std::sync::Weak;

use arsenal_node::health::{Monitor, Series, Unit};
use opentelemetry::metrics::MeterProvider as _;
use opentelemetry_sdk::metrics::SdkMeterProvider;

/// Registers a gauge for each series. They are read shortly before they are sent.
pub(super) fn send(meters: &SdkMeterProvider, monitor: &Weak<Monitor>) {
    let meter = meters.meter("arsenal");
    for &series in Series::ALL {
        let monitor = Weak::clone(monitor);
        let read = move || monitor.upgrade()?.last_measured(series);
        meter
            .f64_observable_gauge(format!("arsenal.{}", series.as_str()))
            .with_unit(unit(series.unit()))
            .with_callback(move |gauge| {
                if let Some(value) = read() {
                    gauge.observe(value, &[]);
                }
            })
            .build();
    }
}

/// Returns the unit in the notation of OpenTelemetry.
const fn unit(unit: Unit) -> &'static str {
    match unit {
        Unit::Count => "1",
        Unit::Percent => "%",
        Unit::Bytes => "By",
        Unit::BytesPerS => "By/s",
        Unit::PerS => "1/s",
        Unit::Ms => "ms",
    }
}
