import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { networkSettings } from "../../deploy/networkFile";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { PHASE_SECONDS, exposureOf, percentOfSupply } from "../../deploy/parameters/exposure";
import { DAY } from "../../deploy/parameters/time";
import { COS, LOCAL_START, RESERVES, VESTING_GROUPS, groupShareOf, readToken } from "../../deploy/parameters/token";
import type { TokenParameters } from "../../deploy/parameters/token";
import { capital, fenced } from "../docs/blocks";

const PAGE = "docs/concepts/economics.md";
const FILE = resolve(__dirname, "../..", PAGE);
/** Matches a generated part of the page, and captures its opening comment, its name and its closing comment. */
const GENERATED = /(<!-- generated: ([\w-]+) -->)[^]*?(<!-- end generated -->)/g;
const EXPOSURE_DAYS = [0n, 30n, 90n, 180n, 365n, 730n, 1_460n, 2_920n];

interface Allocation {
  readonly purpose: string;
  readonly amount: bigint;
  readonly release: string;
}

/** Updates or checks the token plan in the documentation against the mainnet values. Returns true if it was current. */
export function snapshotTokenPlan(check: boolean): boolean {
  const [before, now] = [readFileSync(FILE, "utf8"), tokenPlanPage()];
  console.log(`${PAGE}: ${before === now ? "as before" : "changed"}`);
  if (!check) writeFileSync(FILE, now);
  return before === now;
}

/** Returns the page on economics, with its generated parts computed from `deploy/networks/bsc.yaml`. */
export function tokenPlanPage(): string {
  // The file leaves the start open. The page counts from the start, so any time gives the same figures.
  const start = `${LOCAL_START}`;
  const { settings } = networkSettings("bsc", { COS_START: start, RELEASE_START: start });
  const token = readToken(new EnvironmentReader(settings));
  const parts: Readonly<Record<string, string>> = { plan: planOf(token), exposure: exposureTable(token) };
  return readFileSync(FILE, "utf8").replace(GENERATED, (_, open: string, name: string, close: string) => {
    if (parts[name] === undefined) throw new Error(`${PAGE} has an unknown generated part: ${name}`);
    return [open, parts[name], close].join("\n\n");
  });
}

function allocationsOf({ release, streams, reserves, vesting }: TokenParameters): readonly Allocation[] {
  const stream = (purpose: string, { amount, duration }: TokenParameters["streams"]["cos"]): Allocation => ({
    purpose,
    amount,
    release: `over ${period(duration)}`,
  });
  return [
    { purpose: "Validator rewards", amount: release.budget, release: `7 phases of ${period(PHASE_SECONDS)}` },
    stream("BNB staking rewards", streams.nodes),
    stream("COS staking rewards", streams.cos),
    ...RESERVES.map((name) => {
      const { unlocked, vesting: rest, duration } = reserves[name];
      const release = `${millions(unlocked)} million at launch, the rest over ${period(duration)}`;
      return { purpose: `${capital(name)} reserve`, amount: unlocked + rest, release };
    }),
    ...VESTING_GROUPS.map((group) => ({
      purpose: capital(group),
      amount: groupShareOf(group),
      release: `over ${period(vesting[group].duration)}, with a cliff of ${period(vesting[group].cliff)}`,
    })),
  ];
}

function planOf(token: TokenParameters): string {
  const allocations = allocationsOf(token);
  const total = { purpose: "Total", amount: allocations.reduce((sum, { amount }) => sum + amount, 0n), release: "" };
  const rows = [...allocations, total].map(({ purpose, amount, release }) => [
    purpose,
    millions(amount),
    percentOfSupply(amount),
    release,
  ]);
  const slices = allocations.map(({ purpose, amount }) => `  "${purpose}" : ${Number(amount / COS) / 1e6}`);
  const chart = fenced("mermaid", ["pie title COS supply by purpose", ...slices].join("\n"));
  return `${alignedTable(["Purpose", "Million COS", "Share", "Release"], rows)}\n\n${chart}`;
}

function exposureTable(token: TokenParameters): string {
  const rows = EXPOSURE_DAYS.map((day) => {
    const { reserves, streams, validators, groups, total } = exposureOf(token, LOCAL_START, day * DAY);
    const amounts = [reserves, streams + validators, total - groups].map((amount) => millions(amount, 1));
    return [day.toLocaleString("en-US"), ...amounts, percentOfSupply(total - groups), percentOfSupply(total)];
  });
  return alignedTable(["Day", "Reserves", "Rewards", "Total", "Share of supply", "With vesting groups"], rows);
}

function millions(amount: bigint, minimumFractionDigits = 0): string {
  return (Number(amount / COS) / 1e6).toLocaleString("en-US", { minimumFractionDigits, maximumFractionDigits: 1 });
}

function period(seconds: bigint): string {
  const days = seconds / DAY;
  const [count, unit] = days > 0n && days % 365n === 0n ? [days / 365n, "year"] : [days, "day"];
  return `${count} ${unit}${count === 1n ? "" : "s"}`;
}

/** Formats a Markdown table with padded cells, as the formatter would, so that formatting does not change it. */
function alignedTable(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = columns.map((_, index) => Math.max(3, ...[columns, ...rows].map((row) => row[index]?.length ?? 0)));
  return [columns, widths.map((width) => "-".repeat(width)), ...rows]
    .map((cells) => `| ${cells.map((text, index) => text.padEnd(widths[index] ?? 0)).join(" | ")} |`)
    .join("\n");
}
