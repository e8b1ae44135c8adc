#!/bin/sh
# Finds actors whose handler hangs, shows them, and kills them, so that their supervisors can replace them.
set -eu

# Prints the ids of the stuck actors. A failure of `arsenal` ends the script, which a pipe would hide.
stuck() {
    findings="$(arsenal findings --columns code,processes --no-headers)"
    echo "$findings" | awk '$1 == "stuck_handler" { print $2 }' | tr ',' '\n'
}

pids="$(stuck)"
for pid in $pids; do
    echo "stuck: $pid"
    arsenal actor show "$pid"
    arsenal actor stop "$pid" --mode kill --yes
done

# A finding ends when the cluster no longer sees the problem.
while [ -n "$pids" ]; do
    sleep 1
    pids="$(stuck)"
done
echo "no actor is stuck"
