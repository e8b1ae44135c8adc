//! A mark that the access rules leave for the routes behind them.

/// Request extension: the program has checked that no page of another origin sent this request.
/// Without it, the origin is compared with the host of the request, which a proxy may have changed.
#[derive(Clone, Copy, Debug)]
pub struct OwnPage;
