"""Real nodes, with their network and disks."""
