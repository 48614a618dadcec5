import { formatUnits, parseUnits, toUtf8Bytes } from "ethers";
import * as z from "zod";
import type { Allocation } from "../../token/allocation";

/** The maximum number of allocations that the `Distributions` contract accepts. */
const MAX_ALLOCATIONS = 16;
/** The maximum length of a label that the `Distributions` contract accepts. */
const MAX_LABEL_BYTES = 40;
const DAY_SECONDS = 86_400;
const SHARE_DECIMALS = 6;
const WHOLE = parseUnits("100", SHARE_DECIMALS);

const matching = (pattern: RegExp, remedy: string) => z.string(remedy).regex(pattern, remedy);
const tokens = matching(/^\d{1,40}(\.\d+)?$/, "must be an amount such as 12.5");
const days = matching(/^\d{1,5}$/, "must be a whole number of days, at most 99999")
  .transform(Number)
  .default(0);

const entrySchema = z
  .strictObject({
    label: matching(/^\P{C}+$/u, "must be a single line of text"),
    to: matching(/^\S+$/, "must be an address or a name"),
    share: matching(/^\d{1,3}(\.\d{1,6})? ?%$/, "must be a percentage such as 12.5%").optional(),
    amount: tokens.optional(),
    lockDays: days,
    vestDays: days,
    cliffDays: days,
    phases: matching(/^[1-9]\d?$/, "must be a whole number from 1 to 99")
      .transform(Number)
      .default(1),
  })
  .refine(
    ({ share, amount }) => (share === undefined) !== (amount === undefined),
    "set either share or amount, but not both",
  )
  .refine(({ cliffDays, vestDays }) => cliffDays <= vestDays, "cliffDays must be at most vestDays")
  .refine(({ phases, vestDays }) => phases === 1 || vestDays > 0, "set vestDays to the length of one phase");
type Entry = z.infer<typeof entrySchema>;

const fileSchema = z.strictObject({
  supply: tokens,
  start: z.iso.datetime({ offset: true, error: "must be a time such as 2027-01-31T12:00:00Z" }).optional(),
  allocations: z.array(entrySchema).min(1),
});

/** A token's whole supply, and the allocations that add up to it. */
export interface Distribution {
  readonly supply: bigint;
  readonly allocations: readonly Allocation[];
}

/**
 * Parses a file of token allocations, in the format described in docs/guides/deploy/launch-token.md. Beneficiaries are
 * returned as written, so names are not resolved.
 * @param content The parsed YAML, with every value as a string so that no digits are lost.
 * @param now The Unix time, in seconds, from which days are counted if the file has no `start`.
 * @throws RangeError with a description of the problem if the file is invalid.
 */
export function parseDistribution(content: unknown, decimals: number, now: number): Distribution {
  const { data: file, error } = fileSchema.safeParse(content);
  if (error !== undefined) throw new RangeError(z.prettifyError(error));
  const supply = unitsOf("supply", file.supply, decimals);
  const start = file.start === undefined ? now : Math.floor(Date.parse(file.start) / 1_000);
  if (start <= 0) throw new RangeError("start: must be a time after 1970");
  const allocations = file.allocations.flatMap((entry) => phasesOf(entry, amountOf(entry, supply, decimals), start));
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
    throw new RangeError(`the allocations add up to ${formatUnits(sum, decimals)}, but the supply is ${file.supply}`);
  }
  return { supply, allocations };
}

function unitsOf(key: string, text: string, decimals: number): bigint {
  try {
    return parseUnits(text, decimals);
  } catch (cause) {
    throw new RangeError(`${key}: must have at most ${decimals} decimals, like the token`, { cause });
  }
}

function amountOf({ label, share = "", amount }: Entry, supply: bigint, decimals: number): bigint {
  if (amount !== undefined) return unitsOf(label, amount, decimals);
  const product = supply * parseUnits(share.replace(/ ?%/, ""), SHARE_DECIMALS);
  if (product % WHOLE !== 0n) {
    throw new RangeError(
      `${label}: ${share} of the supply is not a whole number of base units, so set an amount instead`,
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
