import { isDeepStrictEqual } from "node:util";
import { ZeroAddress, sha256 } from "ethers";
import type { NamedBy } from "../../../protocol/api/fileServerApi";
import type { GridParcel } from "../../../protocol/api/grid";
import type { FileId } from "../../../protocol/files/cid";
import { inSlices } from "../../../runtime/async/timeSlices";
import type { Clock } from "../../../runtime/ports";
import { requireKnownJson } from "../../../runtime/version";
import type { Bucket } from "../store/bucket";
import { placeOf, type Bans } from "./bans";
import type { ChainPort, IndexerPort, Lists, CreationRow } from "./sources";

const STATE = "state/catalog";
/** Format version of the catalog. It also stands for the layout of the whole bucket. */
const VERSION = 1;
const START = `{"version":${VERSION},`;
/**
 * Time by which the indexer may lag behind the chain. Data that an upload read directly from the chain overrides the
 * indexer's data for this long.
 */
const LAG_MS = 60_000;
/** Time for which an account's COS stake is cached. An upload always reads the stake again. */
const STAKE_REFRESH_MS = 3_600_000;

interface State extends Lists {
  readonly version: number;
  readonly blocked: readonly string[];
  /** COS stake of each account, in wei as a decimal string. */
  readonly pledges: readonly (readonly [string, string])[];
}

/** Returns the bytes of a bucket's catalog, if it has one. Throws DATA_TOO_NEW if its format is newer. */
export async function storedCatalog(bucket: Pick<Bucket, "get">): Promise<Buffer | undefined> {
  const bytes = await bucket.get(STATE);
  // Parsing a large catalog would block the server, and this release's own is known by its start.
  const isOwnFormat = bytes?.toString("latin1", 0, START.length) === START;
  if (bytes !== undefined && !isOwnFormat) requireKnownJson("The file server's catalog", bytes.toString(), VERSION);
  return bytes;
}

/**
 * A local copy of the parcels, creations and file listings that exist on chain, as last reported by the indexer.
 *
 * The catalog is saved in the bucket, so the file server keeps working when its indexer is gone. Each upload updates
 * the affected entry directly from the chain. Account addresses are in lower case.
 */
export class Catalog {
  /**
   * Parcels by position (`x,y`). A parcel that the indexer does not know yet has an empty ID. A blocked parcel keeps
   * its last scene, so that the scene's files can be found and deleted.
   */
  parcels = new Map<string, GridParcel>();
  creations = new Map<string, CreationRow>();
  /** Sizes of listed files by account and CID, in the order in which the files were listed. */
  listings = new Map<string, Map<string, number>>();
  readonly stakes = new Map<string, { readonly wei: bigint; readonly at: number }>();
  /** False until the indexer has responded at least once, either to this process or to an earlier one. */
  isKnown = false;
  private blocked: readonly string[] = [];
  private isSaved = false;
  private readonly patches = new Map<string, { readonly at: number; readonly apply: () => void }>();

  constructor(
    private readonly ports: { readonly indexer: IndexerPort; readonly chain: ChainPort; readonly bucket: Bucket },
    private readonly bans: Bans,
    private readonly clock: Pick<Clock, "monotonic">,
    /** Called with what has changed, or with nothing if that is the list of bans. */
    private readonly onChange: (namer?: NamedBy) => void,
  ) {}

  /**
   * Loads the saved catalog from the bucket. A corrupt catalog is treated as missing, and is copied to another
   * name, because the next save replaces it.
   * @throws DATA_TOO_NEW if a newer program saved it.
   */
  async open(): Promise<void> {
    const bytes = await storedCatalog(this.ports.bucket);
    if (bytes === undefined) return;
    try {
      const state = JSON.parse(bytes.toString()) as State;
      for (const [account, wei] of state.pledges) this.stakes.set(account, { wei: BigInt(wei), at: -Infinity });
      this.blocked = state.blocked;
      this.bans.block(state.blocked);
      await this.take(state);
    } catch {
      this.isKnown = false;
      await this.ports.bucket.put(`${STATE}-unreadable-${sha256(bytes).slice(2, 18)}`, bytes);
    }
  }

  async readBlocked(signal: AbortSignal): Promise<void> {
    const blocked = await this.ports.indexer.blocked(signal);
    if (`${blocked}` === `${this.blocked}`) return;
    this.blocked = blocked;
    this.bans.block(blocked);
    this.changed();
  }

  /** Reads all lists from the indexer, and then refreshes expired cached stakes from the chain. */
  async read(signal: AbortSignal): Promise<void> {
    const began = this.clock.monotonic();
    const stakes = new Map([...this.stakes].map(([account, { wei }]) => [account, wei]));
    const lists = await this.ports.indexer.lists(signal, stakes);
    for (const [key, { at }] of this.patches) if (began - at >= LAG_MS) this.patches.delete(key);
    if (!this.isKnown) this.changed();
    await this.take(lists);
    for (const account of this.stakes.keys()) if (!this.listings.has(account)) this.stakes.delete(account);
    const isDue = (account: string): boolean => began - (this.stakes.get(account)?.at ?? -Infinity) >= STAKE_REFRESH_MS;
    // If the chain is unavailable, the cached stakes remain and the next call continues from here.
    for (const account of [...this.listings.keys()].filter(isDue)) {
      if (signal.aborted || (await this.confirmStake(account).catch(() => undefined)) === undefined) return;
    }
  }

  async save(): Promise<void> {
    if (!this.isKnown || this.isSaved) return;
    this.isSaved = true;
    try {
      await this.ports.bucket.put(STATE, await this.serialize());
    } catch (error) {
      this.isSaved = false;
      throw error;
    }
  }

  /**
   * Reads a parcel's scene from the chain and updates the catalog. Returns undefined if the parcel has no scene or was
   * burned.
   */
  async confirmParcel(x: number, y: number): Promise<GridParcel | undefined> {
    const scene = await this.ports.chain.sceneAt(x, y);
    const place = placeOf({ x, y });
    const known = this.parcels.get(place);
    if (known?.isBlocked) return known;
    if (scene === undefined || (known?.id && known.holder === undefined)) return undefined;
    if (known?.scene?.cid !== scene.cid || known.scene.size !== scene.size) {
      const fresh = { x, y, id: "", isBlocked: false, isForSale: false };
      // The seller may be this server's owner, so a buyer's files must not be attributed to the seller.
      const isSold = known?.holder !== undefined && !(await this.ports.chain.holds(known.holder, known.id));
      const updates = { scene, ...(isSold && { holder: ZeroAddress }) };
      this.patch(place, { parcel: [x, y] }, () =>
        this.parcels.set(place, { ...(this.parcels.get(place) ?? fresh), ...updates }),
      );
    }
    return this.parcels.get(place);
  }

  async confirmCreation(id: string): Promise<CreationRow | undefined> {
    const creation = this.creations.has(id) ? undefined : await this.ports.chain.creationOf(id);
    if (creation !== undefined) this.patch(id, { creation: id }, () => this.creations.set(id, creation));
    return this.creations.get(id);
  }

  /**
   * Reads from the chain the size with which an account lists a file, and refreshes the account's stake. Returns
   * undefined if the account does not list the file.
   */
  async confirmListing(account: string, cid: string): Promise<FileId | undefined> {
    const file = await this.ports.chain.listingOf(account, cid);
    if (file?.cid !== cid) return undefined;
    await this.confirmStake(account);
    if (this.listings.get(account)?.get(cid) !== file.size) {
      this.patch(account + cid, { account }, () => list(this.listings, account, file));
    }
    return file;
  }

  private async confirmStake(account: string): Promise<bigint> {
    const wei = await this.ports.chain.stakeOf(account);
    const before = this.stakes.get(account)?.wei;
    this.stakes.set(account, { wei, at: this.clock.monotonic() });
    if (wei !== before) this.changed({ account });
    return wei;
  }

  private changed(namer?: NamedBy): void {
    this.isSaved = false;
    this.onChange(namer);
  }

  private patch(key: string, namer: NamedBy, apply: () => void): void {
    this.patches.set(key, { at: this.clock.monotonic(), apply });
    apply();
    this.changed(namer);
  }

  /** Replaces the lists, and reports each parcel, creation and account that differs. */
  private async take(lists: Lists): Promise<void> {
    const parcels = new Map<string, GridParcel>();
    const creations = new Map<string, CreationRow>();
    const listings = new Map<string, Map<string, number>>();
    const withScene = (parcel: GridParcel): GridParcel =>
      parcel.isBlocked ? { ...parcel, scene: parcel.scene ?? this.parcels.get(placeOf(parcel))?.scene } : parcel;
    await inSlices(lists.parcels, (parcel) => parcels.set(placeOf(parcel), withScene(parcel)));
    await inSlices(lists.creations, (creation) => creations.set(creation.id, creation));
    await inSlices(lists.listings, (listing) => list(listings, listing.account, listing));
    const before = { parcels: this.parcels, creations: this.creations, listings: this.listings };
    Object.assign(this, { parcels, creations, listings, isKnown: true });
    for (const { apply } of this.patches.values()) apply();
    await this.compare(before.parcels, parcels, (_, { x, y }) => ({ parcel: [x, y] }));
    await this.compare(before.creations, creations, (creation) => ({ creation }));
    await this.compare(before.listings, listings, (account) => ({ account }));
  }

  private async compare<Row>(
    before: ReadonlyMap<string, Row>,
    after: ReadonlyMap<string, Row>,
    namerOf: (key: string, row: Row) => NamedBy,
  ): Promise<void> {
    // The order of an account's files decides which of them fit into its quota.
    const inOrder = (row: unknown): unknown => (row instanceof Map ? [...row].join() : row);
    await inSlices(before, ([key, row]) => after.has(key) || this.changed(namerOf(key, row)));
    await inSlices(after, ([key, row]) => {
      if (!isDeepStrictEqual(inOrder(before.get(key)), inOrder(row))) this.changed(namerOf(key, row));
    });
  }

  /** Returns the JSON of the `State`. */
  private async serialize(): Promise<Buffer> {
    const rows: Record<Exclude<keyof State, "version">, Iterable<unknown>> = {
      parcels: this.parcels.values(),
      creations: this.creations.values(),
      blocked: this.blocked,
      listings: this.listings
        .entries()
        .flatMap(([account, all]) => all.entries().map(([cid, size]) => ({ account, cid, size }))),
      pledges: this.stakes.entries().map(([account, { wei }]) => [account, `${wei}`]),
    };
    const fields: string[] = [];
    for (const [name, values] of Object.entries(rows)) {
      const texts: string[] = [];
      await inSlices(values, (value) => texts.push(JSON.stringify(value)));
      fields.push(`"${name}":[${texts.join()}]`);
    }
    return Buffer.from(`${START}${fields.join()}}`);
  }
}

function list(listings: Map<string, Map<string, number>>, account: string, { cid, size }: FileId): void {
  listings.getOrInsertComputed(account, () => new Map()).set(cid, size);
}
