#!/usr/bin/env bash
# Runs a command with the CPU time that other processes leave, and exits with the command's exit code.
#
# Usage: bash tools/whenIdle.sh <command> [arguments]
#
# A low priority is not enough on Linux, which first divides the CPU evenly between sessions ("autogroups", see
# sched(7)) and applies priorities only within each of them. Playwright starts every browser in a new session, so a
# low-priority job would still take half of the CPU from it. The command therefore gets a low-priority session of its own.
set -eu
command -v setsid >/dev/null && command -v chrt >/dev/null || exec nice -n 19 "$@"

# The new session does not receive the terminal's signals.
trap 'kill -- "-$!" 2>/dev/null' HUP INT TERM
# Linux accepts only one change of a session's priority per 100 ms from unprivileged users, hence the retries.
setsid sh -c '
  for attempt in 1 2 3 4 5; do echo 19 2>/dev/null >/proc/self/autogroup && break; sleep 0.2; done
  exec nice -n 19 chrt --idle 0 "$@"' sh "$@" &
wait "$!"
