import { formatUnits, parseUnits, toUtf8Bytes } from "ethers";
import * as z from "zod";
import { parseAmount, parsePercent, parseWhole } from "../../input/amount";
import { parseDocument } from "../../input/document";
import { parseDuration } from "../../input/duration";
import { fromText } from "../../input/fromText";
import { InputError } from "../../input/inputError";
import { requireText } from "../../input/text";
import { parseTime } from "../../input/time";
import type { Allocation } from "../../token/allocation";

/** The maximum number of allocations that the `Distributions` contract accepts. */
const MAX_ALLOCATIONS = 16;
/** The maximum length of a label that the `Distributions` contract accepts. */
const MAX_LABEL_BYTES = 40;
const DAY_SECONDS = 86_400;
const SHARE_DECIMALS = 6;
const WHOLE = parseUnits("100", SHARE_DECIMALS);

const days = fromText((text) => Number(parseDuration(text, "days")))
  .refine((count) => count <= 99_999, "must be at most 99999 days")
  .default(0);

const share = fromText((text) => {
  // Without its sign, 0.25 could mean a quarter.
  if (!requireText(text).endsWith("%")) throw new InputError("WRONG_UNIT", "must be a percentage such as 12.5%");
  return parsePercent(text, SHARE_DECIMALS);
});

/** A plan's amounts are often copied from a spreadsheet, where `25.000` may mean 25000. */
const tokens = (decimals: number) => fromText((text) => parseAmount(text, { decimals, decimalMark: "unknown" }));

const entrySchema = (decimals: number) =>
  z
    .strictObject({
      label: z.string().regex(/^\P{C}+$/u, "must be a single line of visible text"),
      to: fromText(requireText).refine((name) => !/\s/.test(name), "must be an address or a name"),
      share: share.optional(),
      amount: tokens(decimals).optional(),
      lockDays: days,
      vestDays: days,
      cliffDays: days,
      phases: fromText((text) => Number(parseWhole(text)))
        .refine((count) => count >= 1 && count <= 99, "must be a whole number from 1 to 99")
        .default(1),
    })
    .refine(
      (entry) => (entry.share === undefined) !== (entry.amount === undefined),
      "set either share or amount, but not both",
    )
    .refine(({ cliffDays, vestDays }) => cliffDays <= vestDays, "cliffDays must be at most vestDays")
    .refine(({ phases, vestDays }) => phases === 1 || vestDays > 0, "set vestDays to the length of one phase");
type Entry = z.infer<ReturnType<typeof entrySchema>>;

const fileSchema = (decimals: number) =>
  z.strictObject({
    supply: tokens(decimals),
    start: fromText((text) => Number(parseTime(text)))
      .refine((time) => time > 0, "must be a time after 1970")
      .optional(),
    allocations: z.array(entrySchema(decimals)).min(1),
  });

/** A token's whole supply, and the allocations that add up to it. */
export interface Distribution {
  readonly supply: bigint;
  readonly allocations: readonly Allocation[];
}

/**
 * Parses a file of token allocations, in the format described in docs/guides/deploy/launch-token.md. Beneficiaries are
 * returned as written, so names are not resolved.
 * @param now The Unix time, in seconds, from which days are counted if the file has no `start`.
 * @throws DocumentError if a key or a value is invalid, and RangeError if the allocations do not fit the supply.
 */
export function parseDistribution(text: string, decimals: number, now: number): Distribution {
  const { supply, start = now, allocations: entries } = parseDocument(text, fileSchema(decimals), "yaml-text");
  const allocations = entries.flatMap((entry) => phasesOf(entry, amountOf(entry, supply), start));
  if (allocations.length > MAX_ALLOCATIONS) {
    throw new RangeError(
      `there are ${allocations.length} allocations, counting each phase, but the maximum is ${MAX_ALLOCATIONS}`,
    );
  }
  for (const { label, amount } of allocations) {
    if (amount === 0n) throw new RangeError(`${label}: the amount is 0, so increase or remove this allocation`);
    if (toUtf8Bytes(label).length > MAX_LABEL_BYTES) {
      throw new RangeError(`${label}: the label must be at most ${MAX_LABEL_BYTES} bytes`);
    }
  }
  const sum = allocations.reduce((total, { amount }) => total + amount, 0n);
  if (sum !== supply) {
    throw new RangeError(
      `the allocations add up to ${formatUnits(sum, decimals)}, but the supply is ${formatUnits(supply, decimals)}`,
    );
  }
  return { supply, allocations };
}

function amountOf({ label, share: percent = 0n, amount }: Entry, supply: bigint): bigint {
  if (amount !== undefined) return amount;
  const product = supply * percent;
  if (product % WHOLE !== 0n) {
    throw new RangeError(
      `${label}: ${Number(formatUnits(percent, SHARE_DECIMALS))}% of the supply is not a whole number of base units, so set an amount instead`,
    );
  }
  return product / WHOLE;
}

/**
 * Splits an entry into one allocation per phase. The first phase gets half of the total, each later phase gets half as
 * much as the previous one, and the last phase gets the remainder, as in `EmissionSchedule`.
 */
function phasesOf(
  { label, to, lockDays, vestDays, cliffDays, phases }: Entry,
  total: bigint,
  start: number,
): Allocation[] {
  let left = total;
  return Array.from({ length: phases }, (_, phase) => {
    const amount = phase === phases - 1 ? left : total >> BigInt(phase + 1);
    left -= amount;
    return {
      label: phases === 1 ? label : `${label} ${phase + 1}/${phases}`,
      beneficiary: to,
      amount,
      start: lockDays + vestDays === 0 ? 0 : start + (lockDays + phase * vestDays) * DAY_SECONDS,
      duration: vestDays * DAY_SECONDS,
      cliff: phase === 0 ? cliffDays * DAY_SECONDS : 0,
    };
  });
}
