import { LRUCache } from "lru-cache";
import type { GameWithRules, HostedGame } from "../../protocol/api/hostedGames";
import { blocksOf, cidIn } from "../../protocol/files/cid";
import { MOST_BYTES, isPicture, manifestSchema, picturesOf, type Manifest } from "../../protocol/game/manifest";
import { HttpError, notFound } from "../../runtime/http/httpError";
import { Turns } from "../../sdk/turns";
import type { FilesConfig } from "./filesConfig";
import { full } from "./store/bucket";
import { spaceOf, type FileStore } from "./store/fileStore";

/** Time for which a game's `uri` is believed. */
const URI_MS = 15_000;
const CACHED_GAMES = 500;

/** The registry, as far as it is read here. Each function rejects if no endpoint answers. */
export interface Registry {
  /** Empty for an unknown game. */
  uriOf(gameId: number): Promise<string>;
  rulesOf(gameId: number): Promise<Pick<GameWithRules, "code" | "callGas">>;
}

/** Stores an upload whose size was admitted. */
type Accept = (bytes: Uint8Array) => Promise<void>;

/** The files that registered games name. The bucket's folder `games` has the manifest that was last uploaded for each. */
export class GameFiles {
  private readonly uris = new LRUCache<number, string>({
    max: CACHED_GAMES,
    ttl: URI_MS,
    fetchMethod: (id) => this.registry.uriOf(id),
  });
  private readonly rules = new LRUCache<number, Awaited<ReturnType<Registry["rulesOf"]>>>({
    max: CACHED_GAMES,
    fetchMethod: (id) => this.registry.rulesOf(id),
  });
  private readonly manifests = new LRUCache<string, Manifest>({ max: CACHED_GAMES });
  /** Uploads at once would all count on the same room. */
  private readonly turns = new Turns();

  constructor(
    readonly store: FileStore,
    private readonly config: Pick<FilesConfig, "listed" | "listsAll" | "maxBytes">,
    private readonly registry: Registry,
  ) {}

  /** Returns the games whose present manifests are listed, and whose files are all here. */
  async listed(): Promise<readonly HostedGame[]> {
    const ids = this.config.listsAll ? await this.uploaded() : Object.keys(this.config.listed).map(Number);
    return (await Promise.all(ids.map((id) => this.hosted(id)))).flatMap((game) => (game?.isListed ? [game] : []));
  }

  /** Returns a game with its rules. Throws UNKNOWN unless its files are all here. */
  async game(id: number): Promise<GameWithRules> {
    const game = await this.hosted(id);
    if (game === undefined) throw notFound("UNKNOWN", `game ${id} has no files here: publish it`);
    const listedBoard = game.isListed ? undefined : (await this.whole(this.config.listed[id]))?.board.cid;
    return { ...game, ...(await this.rules.forceFetch(id)), listedBoard };
  }

  /** Decides on an upload before its bytes are read. Throws NOT_NAMED, WRONG_BYTES and FULL. */
  async admit(id: number, cid: string, size: number): Promise<Accept> {
    const named = cidIn(await this.uris.forceFetch(id, { forceRefresh: true }));
    const manifest = await this.manifest(named);
    const pictures = manifest === undefined ? [] : picturesOf(manifest);
    const files = filesOf(manifest).filter((file) => file.cid === cid);
    if (named === undefined || (cid !== named && files.length === 0))
      throw new HttpError(
        403,
        "NOT_NAMED",
        `game ${id} does not name this file: register first, and upload the manifest before its files`,
      );
    const wrong = (what: string): HttpError => new HttpError(422, "WRONG_BYTES", what);
    if (cid === named ? size > MOST_BYTES.manifest : files.some((file) => file.size !== size))
      throw wrong("the file has another size");
    return async (bytes) => {
      const blocks = blocksOf(bytes);
      if (blocks.at(-1)?.cid !== cid) throw wrong("these bytes have another CID");
      if (cid === named && parse(bytes) === undefined)
        throw wrong("this is no manifest: cos-gamenet publish makes one");
      if (pictures.some((file) => file.cid === cid) && !isPicture(bytes))
        throw wrong("a picture is a PNG or WebP file");
      await this.turns.next(async () => {
        if ((await this.store.leavesOf(cid)) === undefined) await this.makeRoom(id, named, spaceOf(size));
        await this.store.put(blocks);
        // The earlier manifest stays the game's until all files of the new one are here.
        if ((await this.current(id)) === undefined || (await this.whole(named)) !== undefined)
          await this.store.bucket.put(`games/${id}`, Buffer.from(named));
      });
    };
  }

  private async uploaded(): Promise<readonly number[]> {
    return (await this.store.bucket.list("games")).map(({ name }) => Number(name)).sort((a, b) => a - b);
  }

  private async current(id: number): Promise<string | undefined> {
    return (await this.store.bucket.get(`games/${id}`))?.toString();
  }

  /** Files of earlier manifests stay for running tables until their space is needed. A listed game always fits. */
  private async makeRoom(id: number, manifest: string, bytes: number): Promise<void> {
    const { maxBytes, listed } = this.config;
    if ((await this.store.used()) + bytes <= maxBytes) return;
    const kept = [...Object.values(listed), manifest];
    for (const game of await this.uploaded()) kept.push(`${await this.current(game)}`);
    for (const cid of [...kept]) kept.push(...filesOf(await this.manifest(cid)).map((file) => file.cid));
    await this.store.shrink(maxBytes - bytes, kept);
    if ((await this.store.used()) + bytes > maxBytes && listed[id] !== manifest)
      throw full("ask its operator to list your game");
  }

  private async hosted(id: number): Promise<HostedGame | undefined> {
    const current = await this.current(id);
    if (current === undefined) return undefined;
    const named = cidIn(await this.uris.forceFetch(id).catch(() => ""));
    // Running tables need the game also while the registry is unreadable, or names a manifest that is not here.
    const cid = (await this.whole(named)) === undefined ? current : (named as string);
    const manifest = await this.whole(cid);
    const isListed = cid === named && (this.config.listsAll || this.config.listed[id] === cid);
    return manifest && { id, path: `${id}`, cid, manifest, isListed };
  }

  /** Returns a manifest if its files are all here. */
  private async whole(cid: string | undefined): Promise<Manifest | undefined> {
    const manifest = await this.manifest(cid);
    const sizes = await Promise.all(filesOf(manifest).map((file) => this.store.sizeOf(file.cid)));
    return sizes.includes(undefined) ? undefined : manifest;
  }

  private async manifest(cid: string | undefined): Promise<Manifest | undefined> {
    if (cid === undefined || ((await this.store.sizeOf(cid)) ?? Infinity) > MOST_BYTES.manifest) return undefined;
    const manifest = this.manifests.get(cid) ?? parse(await this.store.block(cid));
    this.manifests.set(cid, manifest);
    return manifest;
  }
}

const filesOf = (manifest: Manifest | undefined) =>
  manifest === undefined ? [] : [manifest.board, ...picturesOf(manifest)];

function parse(bytes: Uint8Array | undefined): Manifest | undefined {
  try {
    return manifestSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}
