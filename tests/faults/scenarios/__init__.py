"""The scenarios, and the clients and faults of which they are made."""
