"""Follows the README and the guides as a reader does. See docs/contributing/testing.md."""
