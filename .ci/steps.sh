# The steps of `.ci/run` and `.ci/full`, and the function that runs them. Both scripts source this file.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# Runs one step. Each folder of `test/e2e` is a step of the same name.
step() {
  case "$1" in
    install) install_programs && npm ci ;;
    compile) npm run compile ;;
    lint) npx run-s --continue-on-error 'lint:!(types)' ;;
    types) npm run lint:types ;;
    promises) npm run check:promises ;;
    docs) npm run docs:build ;;
    snapshots) npm run snapshot -- --check ;;
    test) npm test ;;
    prove) npm run prove && npm run prove -- --planted ;;
    # Longer loops reach no other code, and the stored results must be those that `npm run coverage` reproduces.
    coverage) DEEP='' npm run coverage ;;
    *) npm run test:e2e -- "test/e2e/$1" ;;
  esac
}

# Installs the browsers and the Debian packages in `extra_programs`, unless they are already on the PATH.
install_programs() {
  local missing=()
  command -v chromium-headless-shell chromium google-chrome chromium-browser >/dev/null || missing+=(chromium-headless-shell)
  command -v firefox-esr firefox >/dev/null || missing+=(firefox-esr)
  for program in ${extra_programs:-}; do
    command -v "$program" >/dev/null || missing+=("$program")
  done
  if [ "${#missing[@]}" -eq 0 ]; then return; fi

  if [ "$EUID" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "The end-to-end tests need these programs. Install them, and try again: ${missing[*]}" >&2
    return 1
  fi
  apt-get update -qq &&
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}

# Prints the sum of Mocha's closing lines of one kind in a log, such as "12 passing".
count_tests() {
  awk -v kind="$1" '$1 ~ /^[0-9]+$/ && $2 == kind { sum += $1 } END { print sum + 0 }' "$2"
}

# Fails if a test step's log reports a failing test or no passing test. The exit code is not enough, because it is 0 if
# no test was found, and Hardhat exits with the number of failures, which wraps around at 256.
check_report() {
  if [ "$1" != test ] && [ ! -d "test/e2e/$1" ]; then return 0; fi
  if [ "$(count_tests failing "$2")" -gt 0 ]; then return 1; fi
  if [ "$(count_tests passing "$2")" -eq 0 ]; then
    echo "The step \"$1\" reported no passing tests."
    return 1
  fi
}

# Runs the named steps one after another, and prints a summary. A step that fails does not stop the later ones, unless
# it is `install` or `compile`, which they depend on. The caller can set `notice` to add a line to the summary.
run_steps() {
  output="$(mktemp -d)"
  trap 'rm -rf "$output"' EXIT
  local TIMEFORMAT='%0U %0S %0R'
  local status=0

  for name in "$@"; do
    echo "==> $name"
    local result=ok
    { time step "$name" 2>&1 | tee "$output/colored"; } 2>"$output/time" || result=FAILED
    # Remove the color codes, which Mocha prints if `FORCE_COLOR` is set.
    LC_ALL=C sed $'s/\033\\[[0-9;]*m//g' "$output/colored" | tee -a "$output/log" >"$output/plain"
    check_report "$name" "$output/plain" || result=FAILED
    echo "$name $result $(tail -n 1 "$output/time")" >>"$output/steps"
    if [ "$result" = ok ]; then continue; fi
    status=1
    if [ "$name" = install ] || [ "$name" = compile ]; then break; fi
  done

  # Repeat the start of each failure, because some CI systems show only the end of a long log.
  awk '/^ *[0-9]+ failing/ { on = 1 } /^ *[0-9]+ passing/ { on = 0 }
    on && /^  [0-9]+\) / { left = 9 } left > 0 { left--; print substr($0, 1, 300) }' "$output/log"

  awk 'BEGIN { row = "%-10s %-7s %7s %8s\n"; printf "\n" row, "Step", "Result", "CPU s", "Real s" }
    { printf row, $1, $2, $3 + $4, $5; cpu += $3 + $4; real += $5 }
    END { printf row, "total", "", cpu, real }' "$output/steps"
  if [ -n "${notice:-}" ]; then echo "$notice"; fi
  echo "$(count_tests passing "$output/log") passed, $(count_tests failing "$output/log") failed"
  return "$status"
}
