"""Pure checks of what the HTTP API answered. Each check yields the problems that it finds."""
