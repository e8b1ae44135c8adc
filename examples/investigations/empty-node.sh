#!/bin/sh
# Moves all supervised children off a node: empty-node.sh NODE. `arsenal supervisor undrain NODE`
# lets it run children again.
set -eu
node="$1"

left="$(arsenal child list --node "$node" --all -o name)"
echo "on $node:" $left
arsenal supervisor drain "$node" --yes
while [ -n "$left" ]; do
    sleep 1
    left="$(arsenal child list --node "$node" --all -o name)"
done
echo "$node runs no children"
