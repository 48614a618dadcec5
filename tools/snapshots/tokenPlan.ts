import { toBeHex } from "ethers";
import { networkSettings } from "../../deploy/networkFile";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { PHASE_SECONDS, exposureOf, percentOfSupply } from "../../deploy/parameters/exposure";
import { COS, LOCAL_START, RESERVES, VESTING_GROUPS, groupShareOf, readToken } from "../../deploy/parameters/token";
import type { TokenParameters } from "../../deploy/parameters/token";
import { counted } from "../../protocol/counted";
import { DAY } from "../../protocol/durations";
import { capital, fenced } from "../docs/blocks";
import { alignedTable, snapshotPage, withParts } from "../docs/generatedParts";

const PAGE = "docs/concepts/economics.md";
const EXPOSURE_DAYS = [0n, 30n, 90n, 180n, 365n, 730n, 1_460n, 2_920n];
/** The network file leaves the beneficiaries open, and no figure depends on them. */
const ANY_BENEFICIARIES = Object.fromEntries(VESTING_GROUPS.map((group) => [group.toUpperCase(), toBeHex(1, 20)]));

interface Allocation {
  readonly purpose: string;
  readonly amount: bigint;
  readonly release: string;
}

/** Updates or checks the token plan in the documentation against the mainnet values. Returns true if it was current. */
export function snapshotTokenPlan(check: boolean): boolean {
  return snapshotPage(PAGE, tokenPlanPage(), check);
}

/** Returns the page on economics, with its generated parts computed from `deploy/networks/bsc.yaml`. */
export function tokenPlanPage(): string {
  // The file leaves the start open. The page counts from the start, so any time gives the same figures.
  const start = `${LOCAL_START}`;
  const { settings } = networkSettings("bsc", { COS_START: start, RELEASE_START: start });
  const token = readToken(new EnvironmentReader({ ...settings, ...ANY_BENEFICIARIES }));
  return withParts(PAGE, { plan: planOf(token), exposure: exposureTable(token) });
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
  return days > 0n && days % 365n === 0n ? counted(days / 365n, "year") : counted(days, "day");
}
