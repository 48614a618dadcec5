import { LRUCache } from "lru-cache";
import type { GenericSchema } from "valibot";
import type { GridParcel } from "../../../protocol/api/grid";
import { spaceFor, spaceOf, type NamedBy } from "../../../protocol/api/fileServerApi";
import type { FileId } from "../../../protocol/files/cid";
import { EDGE, MAX_BYTES, parseFile, sceneSchema, userCreationSchema, type Scene } from "../../../protocol/files/scene";
import { HttpError } from "../../../runtime/http/httpError";
import type { FileStore } from "../store/fileStore";
import { blocked, placeOf, type Bans } from "./bans";
import type { Catalog } from "./catalog";
import type { CreationRow } from "./sources";
import { PRIORITY, wantOf, type Named, type Want } from "./want";

/** Maximum total size of the scenes and metadata files that are cached in parsed form. */
const CACHED_BYTES = 32_000_000;

const REMEDY = {
  parcel:
    "This parcel does not reference the file. Build on the parcel first, and upload the scene before its " +
    "models (at most 4 MiB).",
  creation:
    "This creation does not reference the file. Publish it first, and upload the metadata before the model " +
    "and image.",
  account: "This account does not list the file. Call Files.pin first.",
} as const;

/** Tracks the files that parcels, creations and accounts reference, and assigns each a storage priority. */
export class WorldFiles {
  private readonly parsed = new LRUCache<string, { readonly value: unknown }>({ maxSize: CACHED_BYTES });

  constructor(
    private readonly catalog: Catalog,
    private readonly store: FileStore,
    private readonly bans: Bans,
    private readonly owner: string | undefined,
  ) {}

  /** Returns the files that the catalog has for a parcel, a creation or an account. */
  async named(namer: Exclude<NamedBy, { game: number }>): Promise<Named> {
    if ("account" in namer) return { wants: this.ofAccount(namer.account), banned: [] };
    const parcel = "parcel" in namer ? this.catalog.parcels.get(namer.parcel.join()) : undefined;
    const creation = "creation" in namer ? this.catalog.creations.get(`${namer.creation}`) : undefined;
    const wants = parcel ? await this.ofParcel(parcel) : creation ? await this.ofCreation(creation) : [];
    const isBanned = parcel ? this.bans.hasParcel(parcel) : creation !== undefined && this.isBanned(creation);
    // Delete a scene after its models, because an interrupted deletion needs the scene to find them again.
    return isBanned ? { wants: [], banned: wants.map(({ cid }) => cid).reverse() } : { wants, banned: [] };
  }

  /**
   * Authorizes an upload by checking the reference to the file on chain. Throws NOT_NAMED, WRONG_BYTES, BLOCKED or
   * OVER_PLEDGE.
   */
  async admit(namedBy: Exclude<NamedBy, { game: number }>, file: FileId): Promise<Want> {
    if ("parcel" in namedBy) {
      const parcel = await this.catalog.confirmParcel(...namedBy.parcel);
      if (parcel && this.bans.hasParcel(parcel)) throw blocked(`parcel ${placeOf(parcel)}`);
      // If the bucket is shared, another site may already have stored the scene.
      if (parcel?.scene) await this.store.sizeOf(parcel.scene.cid);
      return wantOf(parcel ? await this.ofParcel(parcel) : [], file, REMEDY.parcel);
    }
    if ("creation" in namedBy) {
      const creation = await this.catalog.confirmCreation(`${namedBy.creation}`);
      if (creation && this.isBanned(creation)) throw blocked(`creation ${creation.id}`);
      if (creation?.cid) await this.store.sizeOf(creation.cid);
      return wantOf(creation ? await this.ofCreation(creation) : [], file, REMEDY.creation);
    }
    const listed = await this.catalog.confirmListing(namedBy.account, file.cid);
    const wants = listed ? this.ofAccount(namedBy.account) : [];
    if (listed && !wants.some(({ cid }) => cid === file.cid)) {
      throw new HttpError(
        403,
        "OVER_PLEDGE",
        "The account's storage quota of 1 MiB per staked COS is used up. Stake more COS, or unpin a file.",
      );
    }
    return wantOf(wants, file, REMEDY.account);
  }

  /** Returns the parsed scene if it is stored, has the given size and is well formed. */
  async scene(file: FileId | undefined): Promise<Scene | undefined> {
    return file && this.store.sizes.get(file.cid) === file.size
      ? this.parse("scene", sceneSchema, file.cid)
      : undefined;
  }

  private isBanned({ id, cid = "" }: CreationRow): boolean {
    return this.bans.has(id) || this.bans.has(cid);
  }

  private isOwner(account: string | undefined): boolean {
    return account !== undefined && account === this.owner;
  }

  private async ofParcel({ x, y, holder, scene }: GridParcel): Promise<readonly Want[]> {
    if (scene === undefined) return [];
    const placed = (await this.scene(scene))?.models ?? [];
    const models = [...new Map(placed.map((model) => [`${model.cid} ${model.size}`, model])).values()];
    const fits = models.reduce((sum, { size }) => sum + size, 0) <= MAX_BYTES.models;
    const priority = this.isOwner(holder) ? PRIORITY.own : PRIORITY.parcel + Math.hypot(x, y) / (2 * EDGE);
    return [scene, ...(fits ? models : [])].map(({ cid, size }) => ({
      cid,
      size,
      priority,
      namedBy: { parcel: [x, y] },
    }));
  }

  private async ofCreation({ id, creator, cid }: CreationRow): Promise<readonly Want[]> {
    if (cid === undefined) return [];
    const reason = { priority: this.isOwner(creator) ? PRIORITY.own : PRIORITY.rest, namedBy: { creation: id } };
    const { model, picture } = (await this.parse("creation", userCreationSchema, cid)) ?? {};
    const files = [model, picture].flatMap((file) => (file ? [{ cid: file.cid, size: file.size, ...reason }] : []));
    return [{ cid, size: MAX_BYTES.json, isLimit: true, ...reason }, ...files];
  }

  /**
   * Returns the listed files of an account that fit into its quota. The server owner has no quota. Files are ranked by
   * the fraction of the quota that is used up to and including each file.
   */
  private ofAccount(account: string): readonly Want[] {
    const space = spaceFor(this.catalog.stakes.get(account)?.wei ?? 0n);
    const isOwn = this.isOwner(account);
    let bytes = 0;
    return [...(this.catalog.listings.get(account) ?? [])].flatMap(([cid, size]) => {
      bytes += spaceOf(size);
      const priority = isOwn ? PRIORITY.own : PRIORITY.listedFile + bytes / space / 2;
      return isOwn || bytes <= space ? [{ cid, size, priority, namedBy: { account } }] : [];
    });
  }

  private async parse<Value>(
    kind: string,
    schema: GenericSchema<unknown, Value>,
    cid: string,
  ): Promise<Value | undefined> {
    if ((this.store.sizes.get(cid) ?? Infinity) > MAX_BYTES.json) return undefined;
    const known = this.parsed.get(kind + cid);
    const bytes = known ? undefined : await this.store.block(cid);
    if (bytes === undefined) return known?.value as Value | undefined;
    const value = parseFile(schema, bytes);
    this.parsed.set(kind + cid, { value }, { size: bytes.length + 200 });
    return value;
  }
}
