#!/usr/bin/env bash
# Runs a command with the CPU time that other processes leave, and exits with the command's exit code.
#
# Usage: bash tools/whenIdle.sh <command> [arguments]
#
# A low priority is not enough on Linux, which first divides the CPU evenly between sessions ("autogroups", see
# sched(7)) and applies priorities only within each of them. Playwright starts every browser in a new session, so a
# low-priority job would still take half of the CPU from it. The command therefore gets a low-priority session of its own.
set -eu
command -v chrt >/dev/null || exec nice -n 19 "$@"
set -- nice -n 19 chrt --idle 0 "$@"
[ -w /proc/self/autogroup ] || exec "$@"

setsid sh -c '
  # The new session receives no signals from the terminal, so it ends itself when this script ($0 is its ID) has ended.
  (while kill -0 "$0"; do sleep 1; done; kill 0) >/dev/null 2>&1 &
  # Linux accepts only one such change per 100 ms from unprivileged users.
  for attempt in 1 2 3 4 5; do echo 19 2>/dev/null >/proc/self/autogroup && exec "$@"; sleep 0.2; done
  echo "Could not lower the priority of a background job, so it may slow down other programs." >&2
  exec "$@"' "$$" "$@" <&0 &
wait "$!"
