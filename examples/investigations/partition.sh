#!/bin/sh
# Shows which nodes cannot reach each other, ends all injected faults, and waits until the cluster is whole.
set -eu

# Prints the problems of links and sides. A failure of `arsenal` ends the script.
problems() {
    findings="$(arsenal findings --columns code,summary --no-headers)"
    echo "$findings" | grep -E '^(partition|link_cut|minority|split_brain) ' || true
}

found="$(problems)"
echo "$found"
arsenal cluster partitions

# This restores only links that were cut for a test. If the network itself is broken, the lines above name
# the nodes to look at.
arsenal fault end --yes
while [ -n "$found" ]; do
    sleep 1
    found="$(problems)"
done
echo "every node reaches every other one"
