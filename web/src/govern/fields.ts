import { getAddress, isAddress } from "ethers";
import { HolderError } from "../chain/holderError";
import { resolveAccount } from "../chain/receiver";
import type { Site } from "../chain/site";
import { t } from "../ui/language";
import {
  DAY_SECONDS,
  durationText,
  exactText,
  isSameAddress,
  momentText,
  parseAmount,
  parseAmountOrZero,
  percentText,
} from "../ui/text";

/** The roles of `deploy/roles/roles.ts`, by their numbers. */
export const ROLE_NAMES: Readonly<Record<string, string>> = {
  ...{ 0: "ADMIN", 1: "LANE_ADMIN", 2: "GUARDIAN", 3: "PAUSER", 4: "PARAMETERS", 5: "RECOVERY", 6: "CERTIFIER" },
  ...{ 8: "TREASURER", 10: "CREDITOR", 11: "GAME_CREDITOR", 12: "ROLLUP_ADMIN", 13: "ARBITER" },
  [`${2n ** 64n - 1n}`]: "PUBLIC",
};
/** Unix seconds from which a time is as good as never: the year 5138. */
const NEVER = 10n ** 11n;

type Values = Readonly<Record<string, unknown>>;

/** A kind of argument. `others` are the call's arguments by their names; when one is parsed, those before it. */
interface Kind {
  text(value: string, site: Site, others: Values): string;
  /** Throws HolderError. */
  parse(typed: string, site: Site, others: Values): unknown;
  readonly options?: () => readonly (readonly [value: string, text: string])[];
}

function matching(typed: string, pattern: RegExp, remedy: string): string {
  if (pattern.test(typed)) return typed;
  throw new HolderError("BAD_VALUE", remedy);
}

/** Like `parseAmount`, and takes 0. */
const units = (typed: string, decimals: number): bigint =>
  (typed === "" ? parseAmount : parseAmountOrZero)(typed, { symbol: "", decimals });
const whole: Kind = { text: String, parse: (typed) => matching(typed, /^\d{1,9}$/, t("Give a whole number.")) };
const percent: Kind = {
  text: (value) => percentText(BigInt(value)),
  parse: (typed) => units(typed.replace(/ *%$/, ""), 2),
};
const cos: Kind = { text: (value, site) => exactText(BigInt(value), site.cos), parse: (typed) => units(typed, 18) };
const raw: Kind = { text: String, parse: (typed) => matching(typed, /^0x[0-9a-f]+$/i, t("Give 0x and hex digits.")) };
const role: Kind = {
  text: (value) => ROLE_NAMES[value] ?? value,
  parse: String,
  options: () => Object.entries(ROLE_NAMES),
};
const flag: Kind = {
  text: (value) => (value === "true" ? t("yes") : t("no")),
  parse: (typed) => typed === "true",
  options: () => Object.entries({ true: t("yes"), false: t("no") }),
};
const days: Kind = {
  text: (value) => durationText(BigInt(value)),
  parse: (typed, ...rest) => BigInt(`${whole.parse(typed || "0", ...rest)}`) * DAY_SECONDS,
};
const vesting: Kind = {
  ...days,
  text: (value) =>
    value === "0" ? t("paid at once") : t("vesting over {time}", { time: durationText(BigInt(value)) }),
};
const time: Kind = {
  text: (value) => (value === "0" ? "–" : BigInt(value) >= NEVER ? t("for ever") : momentText(BigInt(value))),
  parse: (typed) =>
    typed === ""
      ? 0
      : Date.parse(
          matching(typed, /^2\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/, t("Give a day such as 2030-01-31.")),
        ) / 1_000,
};
/** Always whole, because names and short forms can be imitated. */
const account: Kind = {
  text(value, site) {
    const [name] = Object.entries(site.contracts).find(([, address]) => isSameAddress(value, address)) ?? [];
    return name === undefined ? getAddress(value) : `${name} (${getAddress(value)})`;
  },
  parse: async (typed, site) =>
    typed.startsWith("0x") && isAddress(typed) ? typed : (await resolveAccount(site, typed)).address,
};
const token: Kind = { ...account, text: (value, site) => site.listedAt(value)?.symbol ?? getAddress(value) };
const amount: Kind = {
  text(value, site, others) {
    const unit = site.listedAt(others.token);
    return unit
      ? exactText(BigInt(value), unit)
      : t("{value} smallest units of {token}", { value, token: others.token });
  },
  parse: (typed, site, others) => units(typed, site.listedAt(others.token)?.decimals ?? 0),
};
const text: Kind = {
  text: (value) => `“${value.replace(/\p{C}/gu, " ")}”`,
  parse: (typed) => matching(typed, /^.{1,200}$/, t("Say what it is for, in at most 200 characters.")),
};

/** Label and kind of each argument of `ACTIONS`, by its name. */
export const FIELDS: Readonly<Record<string, readonly [label: string, kind: Kind]>> = {
  to: [t("Account or name"), account],
  target: [t("Contract’s address"), account],
  token: [t("Token’s address"), token],
  cos: [t("Amount of COS"), cos],
  amount: [t("Amount"), amount],
  vesting: [t("Days of vesting; 0 pays at once"), vesting],
  delay: [t("Days of notice"), days],
  purpose: [t("Purpose"), text],
  fee: [t("Fee in %"), percent],
  developers: [t("Developer’s share in %"), percent],
  stakers: [t("Nodes’ and pledges’ share in %"), percent],
  treasury: [t("Treasury’s share in %"), percent],
  nodes: [t("Nodes’ share in %"), percent],
  phase: [t("Number of the phase"), whole],
  round: [t("Number of the airdrop"), whole],
  complaint: [t("Number of the complaint"), whole],
  allowed: [t("Accepted"), flag],
  upheld: [t("Upheld"), flag],
  closed: [t("Shut"), flag],
  from: [t("First day"), time],
  until: [t("Day of the end, if any"), time],
  role: [t("Role"), role],
  other: [t("The role that decides"), role],
  root: [t("Merkle root"), raw],
  selectors: [t("Selector"), { ...raw, parse: (...given) => [raw.parse(...given)] }],
};

export const fieldText = (site: Site, name: string, values: Values): string =>
  FIELDS[name]?.[1].text(`${values[name]}`, site, values) ?? "";

/** Parses the typed arguments of a call, in their order. Throws HolderError, which names the field. */
export async function parseFields(site: Site, typed: Readonly<Record<string, string>>): Promise<readonly unknown[]> {
  const values: Record<string, unknown> = {};
  for (const [name, given] of Object.entries(typed)) {
    const [label, kind] = FIELDS[name] as (typeof FIELDS)[string];
    try {
      values[name] = await kind.parse(given.trim(), site, values);
    } catch (error) {
      throw error instanceof HolderError ? new HolderError(error.code, `${label}: ${error.message}`) : error;
    }
  }
  return Object.values(values);
}
