import { getAddress } from "ethers";
import { UserFacingError } from "../../ui/userFacingError";
import { resolveAccount } from "../../chain/receiver";
import type { Site } from "../../chain/site";
import { t } from "../../ui/language";
import { DAY_SECONDS, durationText, exactText, isSameAddress, momentText, percentText } from "../../ui/text";
import { cleanText } from "../../../../protocol/input/text";
import { looksLikeAddress, readAddress } from "../../ui/typedAddress";
import { readAnyAmount } from "../../ui/typedAmount";
import { readDays, readId, readPercent, readTime } from "../../ui/typedValues";

/** Timestamps from this value on (Unix seconds, the year 5138) are displayed as "forever". */
const NEVER = 10n ** 11n;

type Values = Readonly<Record<string, unknown>>;

/** Defines how one type of proposal argument is displayed and parsed. */
interface Kind {
  text(value: string, site: Site): string;
  /**
   * Parses the user's input.
   * @throws UserFacingError if the input is invalid.
   */
  parse(typed: string, site: Site): unknown;
  readonly options?: () => readonly (readonly [value: string, text: string])[];
}

const whole: Kind = { text: String, parse: readId };
const percent: Kind = { text: (value) => percentText(BigInt(value)), parse: readPercent };
const cos: Kind = {
  text: (value, site) => exactText(BigInt(value), site.cos),
  parse: (typed, site) => readAnyAmount(typed, site.cos),
};
const flag: Kind = {
  text: (value) => (value === "true" ? t("yes") : t("no")),
  parse: (typed) => typed === "true",
  options: () => Object.entries({ true: t("yes"), false: t("no") }),
};
const vesting: Kind = {
  text: (value) =>
    value === "0" ? t("paid immediately") : t("vesting over {time}", { time: durationText(BigInt(value)) }),
  parse: (typed) => (cleanText(typed) === "" ? 0n : readDays(typed) * DAY_SECONDS),
};
const time: Kind = {
  text: (value) => (value === "0" ? "–" : BigInt(value) >= NEVER ? t("forever") : momentText(BigInt(value))),
  parse: (typed) => (cleanText(typed) === "" ? 0 : readTime(typed, "UTC")),
};
/** An account argument. The full address is always displayed, because names and truncated addresses can be spoofed. */
const account: Kind = {
  text(value, site) {
    const [name] = Object.entries(site.contracts).find(([, address]) => isSameAddress(value, address)) ?? [];
    return name === undefined ? getAddress(value) : `${name} (${getAddress(value)})`;
  },
  parse: async (typed, site) =>
    looksLikeAddress(typed) ? readAddress(typed) : (await resolveAccount(site, typed)).address,
};
const token: Kind = { ...account, text: (value, site) => site.listedAt(value)?.symbol ?? getAddress(value) };
const text: Kind = {
  text: (value) => `“${value.replace(/\p{C}/gu, " ")}”`,
  parse(typed) {
    if (/^.{1,200}$/.test(typed)) return typed;
    throw new UserFacingError("BAD_VALUE", t("Enter a purpose of up to 200 characters."));
  },
};

/** The form label and type of each argument in `ACTIONS`, keyed by argument name. */
export const FIELDS: Readonly<Record<string, readonly [label: string, kind: Kind]>> = {
  to: [t("Address or name"), account],
  token: [t("Token address"), token],
  cos: [t("Amount of COS"), cos],
  vesting: [t("Vesting period in days (0 for none)"), vesting],
  purpose: [t("Purpose"), text],
  fee: [t("Fee in %"), percent],
  developers: [t("Developer’s share in %"), percent],
  stakers: [t("Stakers’ share in %"), percent],
  treasury: [t("Treasury’s share in %"), percent],
  nodes: [t("Node stakes’ share in %"), percent],
  phase: [t("Phase number"), whole],
  complaint: [t("Complaint number"), whole],
  allowed: [t("Accepted"), flag],
  upheld: [t("Upheld"), flag],
  until: [t("End date (optional)"), time],
};

export const fieldText = (site: Site, name: string, values: Values): string =>
  FIELDS[name]?.[1].text(`${values[name]}`, site) ?? "";

/**
 * Parses the arguments that the user entered for a call, and returns their values in the same order.
 * @throws UserFacingError if an argument is invalid. The message includes the field's label.
 */
export async function parseFields(site: Site, typed: Readonly<Record<string, string>>): Promise<readonly unknown[]> {
  const values: Record<string, unknown> = {};
  for (const [name, given] of Object.entries(typed)) {
    const [label, kind] = FIELDS[name] as (typeof FIELDS)[string];
    try {
      values[name] = await kind.parse(given.trim(), site);
    } catch (error) {
      throw error instanceof UserFacingError ? new UserFacingError(error.code, `${label}: ${error.message}`) : error;
    }
  }
  return Object.values(values);
}
