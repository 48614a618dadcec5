import { setTimeout as delay } from "node:timers/promises";
import { ZeroAddress } from "ethers";
import * as z from "zod";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned, Views } from "../../../protocol/contractAbi";
import { COS_STAKING } from "../../../protocol/abi/cosStaking";
import { FILES } from "../../../protocol/abi/files";
import { GAME_ASSETS } from "../../../protocol/abi/gameAssets";
import { GAME_REGISTRY, type GameRegistryAbi } from "../../../protocol/abi/gameRegistry";
import { WORLD } from "../../../protocol/abi/world";
import { GRID_RADIUS, type GridParcel } from "../../../protocol/api/grid";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import { CID, MAX_FILE_BYTES, cidIn, digestOf, fileAt, type FileId } from "../../../protocol/files/cid";
import { EDGE, SCENE_LIMITS, MAX_BYTES } from "../../../protocol/files/scene";
import { within } from "../../../runtime/async/abort";
import { HttpError, rpcUnavailable } from "../../../runtime/http/httpError";
import { readResponseText, serverRequest } from "../../../runtime/http/httpRequest";
import type { Log } from "../../../runtime/log/log";

const READ_MS = 8_000;
const GRID_MS = 3_000;
const MAX_RESPONSE_BYTES = 1_000_000;
/** Rows per page. */
export const PAGE_ROWS = 100;
/** Maximum number of pages per list, which is enough to list every parcel. */
export const MAX_PAGES = 1_000;
/** Maximum number of seconds for which a page request is retried while the indexer rate-limits it. */
const LIMITED_SECONDS = 10;

export interface Square {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

export interface CreationRow {
  readonly id: string;
  readonly creator: string;
  /** CID of the creation's metadata. Absent if the creation's URI contains no CID. */
  readonly cid?: string | undefined;
}

export interface Lists {
  readonly parcels: readonly GridParcel[];
  readonly creations: readonly CreationRow[];
  readonly listings: readonly (FileId & { readonly account: string })[];
}

/**
 * The indexer queries that a file server needs. Each function rejects unless it receives a complete, well-formed
 * response.
 */
export interface IndexerPort {
  /**
   * Reads all parcels, creations and file listings.
   * @param stakes COS stake in wei of each account whose listings the server already knows. These accounts get their
   * own share of pages, so that listings from other accounts cannot crowd theirs out.
   */
  lists(signal: AbortSignal, stakes: ReadonlyMap<string, bigint>): Promise<Lists>;
  /** Returns the currently blocked subjects (item IDs and file digests), each as 32 bytes in hex. */
  blocked(signal: AbortSignal): Promise<readonly string[]>;
  grid(square: Square): Promise<readonly GridParcel[]>;
}

/**
 * The chain queries that a file server needs. Each function throws RPC_UNAVAILABLE if no RPC endpoint responds, and
 * RATE_LIMITED if the client has caused too many calls.
 */
export interface ChainPort {
  /** Returns a game's metadata URI, or an empty string for an unknown game. */
  uriOf(gameId: number): Promise<string>;
  rulesOf(gameId: number): Promise<Pick<GameWithRules, "code" | "callGas">>;
  sceneAt(x: number, y: number): Promise<FileId | undefined>;
  holds(account: string, item: string): Promise<boolean>;
  creationOf(id: string): Promise<CreationRow | undefined>;
  /** Returns the file that an account lists under the digest of a CID, or undefined if there is none. */
  listingOf(account: string, cid: string): Promise<FileId | undefined>;
  stakeOf(account: string): Promise<bigint>;
}

const account = z.string().regex(/^0x[0-9a-f]{40}$/);
const id = z.string().regex(/^\d{1,78}$/);
const coordinate = z.int().min(-EDGE).max(EDGE);
const file = (max: number) => z.object({ cid: z.string().regex(CID), size: z.int().min(1).max(max) });
const parcel = z.object({
  x: coordinate,
  y: coordinate,
  id,
  holder: account.optional(),
  scene: file(MAX_BYTES.json).optional(),
  name: z.string().max(SCENE_LIMITS.name).optional(),
  isBlocked: z.boolean(),
  isForSale: z.boolean(),
});
const creation = z
  .object({ id, creator: account, uri: z.string() })
  .transform(({ uri, ...row }) => ({ ...row, cid: cidIn(uri) }));
const listing = file(MAX_FILE_BYTES).extend({ account });
const block = z.object({ subject: z.string().regex(/^0x[0-9a-f]{64}$/) });
const grid = z.array(parcel).max((2 * GRID_RADIUS + 1) ** 2);

async function jsonAt(url: string, milliseconds: number, signal: AbortSignal, retries = 0): Promise<unknown> {
  const [status, text] = await within(milliseconds, signal, async (limited) => {
    const response = await serverRequest(new URL(url), limited);
    return [response.status, await readResponseText(response, MAX_RESPONSE_BYTES)] as const;
  });
  if (status === 200) return JSON.parse(text);
  if (status !== 429 || retries === 0) throw new Error(`${url} returned HTTP status ${status}`);
  await delay(1_000, undefined, { signal });
  return jsonAt(url, milliseconds, signal, retries - 1);
}

/** Fetches a square area of parcels from the grid route of an indexer or of another file server. */
export const gridAt = async (route: string, { x, y, radius }: Square): Promise<readonly GridParcel[]> =>
  grid.parse(await jsonAt(`${route}?x=${x}&y=${y}&radius=${radius}`, GRID_MS, new AbortController().signal));

/** An account and the maximum number of pages to read from that account's own list. */
type Share = readonly [account: string, pages: number];

/**
 * Divides a budget of pages among the accounts with the largest stakes, in proportion to their stake. Each of these
 * accounts gets at least one page.
 */
function sharesOf(stakes: ReadonlyMap<string, bigint>, pages: number): Share[] {
  const largest = [...stakes].filter(([, wei]) => wei > 0n).sort(([, one], [, other]) => Number(other - one));
  const sum = largest.reduce((all, [, wei]) => all + wei, 0n);
  return largest.slice(0, pages).map(([account, wei]) => [account, 1 + Number((BigInt(pages) * wei) / sum)]);
}

/**
 * Creates a client for an untrusted indexer. It reads at most `maxPages` pages of each list.
 * @param owner The server owner's account. If a list reaches the page limit, this account's rows are read separately.
 */
export function indexerAt(origin: string, owner: string | undefined, maxPages = MAX_PAGES): IndexerPort {
  const own: readonly Share[] = owner === undefined ? [] : [[owner, maxPages]];
  async function all<Row>(path: string, row: z.ZodType<Row>, signal: AbortSignal, filter = {}, pages = maxPages) {
    const page = z.object({ rows: z.array(row).max(PAGE_ROWS), next: z.string().max(200).optional() });
    const found = [] as Row[];
    const query = new URLSearchParams({ ...filter, limit: `${PAGE_ROWS}` });
    for (let count = 0; count < pages; count++) {
      const { rows, next } = page.parse(
        await jsonAt(`${origin}/api${path}?${query}`, READ_MS, signal, LIMITED_SECONDS),
      );
      found.push(...rows);
      if (next === undefined) break;
      query.set("before", next);
    }
    return found;
  }
  async function withShares<Row>(path: string, row: z.ZodType<Row>, signal: AbortSignal, key: string, shares = own) {
    const parts = [await all(path, row, signal)];
    if (parts[0]?.length === PAGE_ROWS * maxPages) {
      for (const [account, pages] of shares) parts.push(await all(path, row, signal, { [key]: account }, pages));
    }
    return parts.flat();
  }
  return {
    lists: async (signal, stakes) => ({
      parcels: await all("/land", parcel, signal),
      creations: await withShares("/creations", creation, signal, "creator"),
      listings: await withShares("/files", listing, signal, "account", [...own, ...sharesOf(stakes, maxPages)]),
    }),
    blocked: async (signal) => (await all("/blocked", block, signal)).map(({ subject }) => subject),
    grid: (square) => gridAt(`${origin}/api/parcels`, square),
  };
}

/** Stands in for the indexer on a network without the world, which has no parcels, creations or complaints. */
export const WITHOUT_WORLD: IndexerPort = {
  lists: async () => ({ parcels: [], creations: [], listings: [] }),
  blocked: async () => [],
  grid: async () => [],
};

/** An RPC client for the home chain, which also looks up contract addresses by their names in the deployment file. */
export interface Endpoint {
  request(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown>;
  addressOf(name: string): Promise<string | undefined>;
}

export function chainAt(endpoint: Endpoint, log: Pick<Log, "warn">): ChainPort {
  const unavailable = (error: unknown): never => {
    if (error instanceof HttpError) throw error;
    log.warn({ error }, "failed to read chain");
    throw rpcUnavailable();
  };
  const request = (method: string, first: unknown) =>
    endpoint.request(method, [first, "latest"], AbortSignal.timeout(READ_MS)) as Promise<string>;
  const view = <Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    contract: string,
    abi: ContractAbi<Abi>,
    name: Name,
    ...args: Args<Abi, Name>
  ): Promise<Returned<Abi, Name>> =>
    endpoint
      .addressOf(contract)
      .then((to) => request("eth_call", { to, data: abi.encodeFunctionData(name, args) }))
      .then((response) => abi.decodeReturned(name, response))
      .catch(unavailable);
  const registry: Views<GameRegistryAbi> = (name, ...args) => view("GameRegistry", GAME_REGISTRY, name, ...args);
  const has = async (contract: string) => (await endpoint.addressOf(contract).catch(unavailable)) !== undefined;
  const named = (digest: string, size: bigint) => (size === 0n ? undefined : fileAt(digest, Number(size)));
  return {
    uriOf: async (game) => (game === 0 || game > (await registry("gameCount")) ? "" : registry("metadataOf", game)),
    async rulesOf(game) {
      const { rules, callGas } = await registry("gameOf", game);
      return { code: await request("eth_getCode", rules).catch(unavailable), callGas: Number(callGas) };
    },
    async sceneAt(x, y) {
      if (!(await has("World"))) return undefined;
      const [digest, size] = await view("World", WORLD, "parcelAt", x, y);
      return named(digest, size);
    },
    holds: async (holder, item) => (await view("GameAssets", GAME_ASSETS, "balanceOf", holder, BigInt(item))) > 0n,
    async creationOf(item) {
      if (!(await has("World"))) return undefined;
      const [creator] = await view("World", WORLD, "creationOf", BigInt(item));
      if (creator === ZeroAddress) return undefined;
      const { uri } = await view("GameAssets", GAME_ASSETS, "itemOf", BigInt(item));
      return { id: item, creator: creator.toLowerCase(), cid: cidIn(uri) };
    },
    async listingOf(lister, cid) {
      if (!(await has("Files"))) return undefined;
      const size = await view("Files", FILES, "sizeOf", lister, digestOf(cid));
      return named(digestOf(cid), size);
    },
    stakeOf: (staker) => view("COSStaking", COS_STAKING, "stakedOf", staker),
  };
}
