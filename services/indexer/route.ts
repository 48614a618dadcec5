import * as z from "zod";
import type { Page, WholeMessage } from "../../protocol/api/indexerApi";
import type { AnyAbi } from "../../protocol/contractAbi";
import type { LedgerCrypto } from "../../protocol/layer2/crypto";
import { HttpError, notFound, parseRequest } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { VisitorChain } from "./visitorChains";
import type { IndexerConfig } from "./indexerConfig";
import type { IndexerStore } from "./indexerStore";

/** The dependencies that route handlers use. */
export interface Indexer {
  readonly config: IndexerConfig;
  readonly store: IndexerStore;
  readonly chains: readonly VisitorChain[];
  /** The chain with the validator registry and the rollup. */
  readonly home: VisitorChain | undefined;
  readonly clock: Clock;
  readonly crypto: LedgerCrypto;
  /** The ABIs of all contracts that the indexer knows. */
  readonly abis: readonly AnyAbi[];
  readonly seen: () => readonly WholeMessage[];
}

interface Definition<Input extends z.ZodRawShape, Output extends z.ZodType> {
  readonly path: string;
  readonly summary: string;
  /**
   * Determines how the route is cached and limited:
   * - `stored`: the response changes only when the indexing cursors advance, so they serve as its ETag.
   * - `live`: the response can change at any time.
   * - `shared`: the response takes many queries, so all clients share it for one polling interval.
   * - `remote`: the handler calls RPC endpoints or relayers, so only a few requests may run concurrently.
   */
  readonly cost: "stored" | "live" | "shared" | "remote";
  /** Schemas of the path and query parameters. */
  readonly input: Input;
  readonly output: Output;
  readonly handler: (
    indexer: Indexer,
    input: z.output<z.ZodObject<Input>>,
    signal: AbortSignal,
  ) => Promise<z.output<Output>>;
}

export type Route = Definition<z.ZodRawShape, z.ZodType>;

/**
 * Defines a GET route. Its parameters are validated at runtime, and its response is type-checked against the output
 * schema.
 */
export function route<Input extends z.ZodRawShape, Output extends z.ZodType>(
  definition: Definition<Input, Output>,
): Route {
  const schema = z.strictObject(definition.input);
  return {
    ...definition,
    handler: async (indexer, given, signal) => definition.handler(indexer, parseRequest(schema, given), signal),
  };
}

const matching = (pattern: RegExp, wanted: string) => z.string().regex(pattern, wanted).toLowerCase();
const whole = z
  .string()
  .regex(/^\d{1,15}$/, "expected a whole number")
  .transform(Number);

export const PARAMETER = {
  whole,
  hash: matching(/^0x[0-9a-fA-F]{64}$/, "expected 0x and 64 hex digits"),
  address: matching(/^0x[0-9a-fA-F]{40}$/, "expected an address"),
  item: matching(/^[1-9]\d{0,77}$/, "expected an item ID in decimal digits"),
  lane: matching(/^\d{1,20}-\d{1,20}$/, "expected the source and target chain IDs, such as 56-204"),
  key: matching(/^[0-9a-fA-F]{1,27}$/, "expected the key of an event"),
  batch: matching(/^(\d{1,15}|0x[0-9a-fA-F]{64})$/, "expected a batch's number or hash"),
};

export const PAGING = {
  before: z
    .string()
    .regex(/^[\w:]{1,100}$/, "expected the `next` value of the previous page")
    .optional(),
  limit: whole.refine((limit) => limit >= 1 && limit <= 100, "expected 1 to 100").prefault("25"),
};

export interface Paging {
  readonly before?: string | undefined;
  readonly limit: number;
}

/** Builds a page from a query result of up to `limit + 1` rows. The extra row indicates that there is a next page. */
export function paged<Row>(found: readonly Row[], limit: number, keyOf: (row: Row) => string): Page<Row> {
  const rows = found.slice(0, limit);
  return { rows, next: found.length > limit ? keyOf(rows.at(-1) as Row) : undefined };
}

/** Returns `value`, or throws a 404 error that mentions `what` if it is undefined. */
export function known<Value>(value: Value | undefined, what: string): Value {
  if (value === undefined) throw notFound("UNKNOWN", `The indexer has no ${what}.`);
  return value;
}

export const chainOf = ({ chains }: Indexer, chainId: number): VisitorChain =>
  known(
    chains.find(({ config }) => config.chainId === chainId),
    `chain ${chainId}`,
  );

/**
 * Returns the timestamp of the last indexed block of the home chain. This is the clock by which moderation blocks and
 * orders expire.
 */
export async function chainTime({ store, home }: Indexer): Promise<number> {
  return (await store.entity("cursor", home?.config.chainId ?? ""))?.time ?? 0;
}

/**
 * Throws a 400 error if more than one of the filters is set. Use it for filters that no database index supports in
 * combination.
 */
export function requireOne(filters: Readonly<Record<string, unknown>>): void {
  const given = Object.keys(filters).filter((name) => filters[name] !== undefined);
  if (given.length > 1) throw new HttpError(400, "BAD_REQUEST", `${given.join(", ")}: specify only one of these`);
}

/** Pagination parameters for a list with numeric keys. */
export const BY_NUMBER = { ...PAGING, before: whole.prefault("999999999999999") };
