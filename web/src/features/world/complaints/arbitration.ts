import { COS_TOKEN } from "../../../../../protocol/abi/cosToken";
import { FILES } from "../../../../../protocol/abi/files";
import type { IndexedComplaint } from "../../../../../protocol/apps/world/worldApi";
import { ask } from "../../../../../sdk/site/server";
import { timeOf } from "../../../chain/chain";
import { UserFacingError } from "../../../ui/userFacingError";
import type { Site } from "../../../chain/site";
import { MINUTE_MS, useCachedQuery, type QueryResult } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { momentText } from "../../../ui/text";

/** The `until` timestamp that makes a block permanent (the maximum uint64). */
export const FOR_EVER = 2n ** 64n - 1n;
/** A block that ends at or after this time (Unix seconds, the year 5138) is displayed as permanent. */
const NEVER = 1e11;

/** The complaint parameters of the `Files` contract, and the chain's current time. Durations are in seconds. */
export interface Rules {
  readonly fee: bigint;
  readonly responseSeconds: number;
  readonly expirySeconds: number;
  readonly maxBytes: number;
  readonly now: number;
}

export const filesOf = (site: Site) => site.contract("Files", FILES, COS_TOKEN);

async function readRules(site: Site): Promise<Rules> {
  const files = filesOf(site);
  const [fee, response, expiry, max, now] = await Promise.all([
    site.constant(files, "COMPLAINT_FEE"),
    site.constant(files, "RESPONSE_SECONDS"),
    site.constant(files, "EXPIRY_SECONDS"),
    site.constant(files, "MAX_TEXT_BYTES"),
    timeOf(site.home),
  ]);
  return {
    fee,
    responseSeconds: Number(response),
    expirySeconds: Number(expiry),
    maxBytes: Number(max),
    now: Number(now),
  };
}

export const useRules = (site: Site): QueryResult<Rules> =>
  useCachedQuery("arbitration", () => readRules(site), { everyMs: () => MINUTE_MS });

/** Queries an indexer API path, and refetches it whenever the `Files` contract emits an event. */
export const useFiles = <Value>(site: Site, path: string): QueryResult<Value> =>
  useCachedQuery(path, () => ask<Value>(site.server, `/api${path}`), { topics: [site.contracts.Files] });

export type Stage = "responses" | "ruling" | "overdue" | NonNullable<IndexedComplaint["closed"]>["outcome"];

export function stageOf({ opened, closed }: IndexedComplaint, { now, responseSeconds, expirySeconds }: Rules): Stage {
  if (closed !== undefined) return closed.outcome;
  if (now < opened.time + responseSeconds) return "responses";
  return now < opened.time + expirySeconds ? "ruling" : "overdue";
}

export const STAGE_NAMES: Readonly<Record<Stage, string>> = {
  responses: t("open for responses"),
  ruling: t("awaiting ruling"),
  overdue: t("ruling overdue"),
  upheld: t("upheld"),
  dismissed: t("dismissed"),
  expired: t("expired"),
};

export function subjectName({ parcel, isCreation }: IndexedComplaint): string {
  if (parcel !== undefined) return t("Parcel {x}, {y}", parcel);
  return isCreation ? t("Creation") : t("Stored file");
}

export const blockText = (until: number): string =>
  until >= NEVER ? t("It is blocked permanently.") : t("It is blocked until {time}.", { time: momentText(until) });

/**
 * Trims and validates the text of a complaint's reason or of a response.
 * @throws UserFacingError if the text is empty or too long.
 */
export function statementOf(typed: string, { maxBytes: max }: Rules): string {
  const text = typed.trim();
  const bytes = new TextEncoder().encode(text).length;
  if (bytes === 0) throw new UserFacingError("BAD_TEXT", t("Enter a statement for the arbiter."));
  if (bytes <= max) return text;
  throw new UserFacingError(
    "BAD_TEXT",
    t("This text is {bytes} bytes long. The maximum is {most}.", { bytes, most: max }),
  );
}
