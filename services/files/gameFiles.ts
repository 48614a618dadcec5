import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import type { GameWithRules, HostedGame } from "../../protocol/api/hostedGames";
import { blocksOf } from "../../protocol/files/cid";
import {
  MOST_BYTES,
  isPicture,
  manifestCid,
  manifestSchema,
  picturesOf,
  type Manifest,
} from "../../protocol/game/manifest";
import { HttpError, notFound } from "../../runtime/http/httpError";
import { FileStore, spaceOf } from "./fileStore";
import type { FilesConfig } from "./filesConfig";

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
type Accept = (bytes: Uint8Array) => void;

/** The files that registered games name. */
export class GameFiles {
  readonly store: FileStore;
  /** The manifest that was last uploaded for each game. */
  private readonly current: Record<string, string>;
  private readonly uris = new LRUCache<number, string>({
    max: CACHED_GAMES,
    ttl: URI_MS,
    fetchMethod: (id) => this.registry.uriOf(id),
  });
  private readonly rules = new LRUCache<number, Awaited<ReturnType<Registry["rulesOf"]>>>({
    max: CACHED_GAMES,
    fetchMethod: (id) => this.registry.rulesOf(id),
  });

  constructor(
    private readonly config: Pick<FilesConfig, "directory" | "listed" | "listsAll" | "maxBytes">,
    private readonly registry: Registry,
  ) {
    this.store = new FileStore(join(config.directory, "blocks"));
    this.current = existsSync(this.list) ? (JSON.parse(readFileSync(this.list, "utf8")) as Record<string, string>) : {};
  }

  /** Returns the games whose present manifests are listed, and whose files are all here. */
  async listed(): Promise<readonly HostedGame[]> {
    const ids = Object.keys(this.config.listsAll ? this.current : this.config.listed);
    return (await Promise.all(ids.map((id) => this.hosted(Number(id))))).flatMap((game) =>
      game?.isListed ? [game] : [],
    );
  }

  /** Returns a game with its rules. Throws UNKNOWN unless its files are all here. */
  async game(id: number): Promise<GameWithRules> {
    const game = await this.hosted(id);
    if (game === undefined) throw notFound("UNKNOWN", `game ${id} has no files here: publish it`);
    const listedBoard = game.isListed ? undefined : this.whole(this.config.listed[id])?.board.cid;
    return { ...game, ...(await this.rules.forceFetch(id)), listedBoard };
  }

  /** Decides on an upload before its bytes are read. Throws NOT_NAMED, WRONG_BYTES and FULL. */
  async admit(id: number, cid: string, size: number): Promise<Accept> {
    const named = manifestCid(await this.uris.forceFetch(id, { forceRefresh: true }));
    const manifest = this.manifest(named);
    const pictures = manifest === undefined ? [] : picturesOf(manifest);
    const files = filesOf(manifest).filter((file) => file.cid === cid);
    if (cid !== named && files.length === 0)
      throw new HttpError(
        403,
        "NOT_NAMED",
        `game ${id} does not name this file: register first, and upload the manifest before its files`,
      );
    const wrong = (what: string): HttpError => new HttpError(422, "WRONG_BYTES", what);
    if (cid === named ? size > MOST_BYTES.manifest : files.some((file) => file.size !== size))
      throw wrong("the file has another size");
    return (bytes) => {
      const blocks = blocksOf(bytes);
      if (blocks.at(-1)?.cid !== cid) throw wrong("these bytes have another CID");
      if (cid === named && parse(bytes) === undefined)
        throw wrong("this is no manifest: cos-gamenet publish makes one");
      if (pictures.some((file) => file.cid === cid) && !isPicture(bytes))
        throw wrong("a picture is a PNG or WebP file");
      if (this.store.leavesOf(cid) === undefined) this.makeRoom(id, named as string, spaceOf(size));
      this.store.put(blocks.filter((block) => !this.store.has(block.cid)));
      // The earlier manifest stays the game's until all files of the new one are here.
      if (this.current[id] !== undefined && this.whole(named) === undefined) return;
      this.current[id] = named as string;
      writeFileSync(`${this.list}.partial`, JSON.stringify(this.current), { flush: true });
      renameSync(`${this.list}.partial`, this.list);
    };
  }

  private get list(): string {
    return join(this.config.directory, "games.json");
  }

  /** Files of earlier manifests stay for running tables until their space is needed. A listed game always fits. */
  private makeRoom(id: number, manifest: string, bytes: number): void {
    const { maxBytes, listed } = this.config;
    if (this.store.used + bytes <= maxBytes) return;
    const manifests = [...Object.values(listed), ...Object.values(this.current), manifest];
    const kept = manifests.flatMap((cid) => [cid, ...filesOf(this.manifest(cid)).map((file) => file.cid)]);
    this.store.shrink(maxBytes - bytes, kept);
    if (this.store.used + bytes > maxBytes && listed[id] !== manifest)
      throw new HttpError(507, "FULL", "this site has no room for further games: ask its operator to list yours");
  }

  private async hosted(id: number): Promise<HostedGame | undefined> {
    if (this.current[id] === undefined) return undefined;
    const named = manifestCid(await this.uris.forceFetch(id).catch(() => ""));
    // Running tables need the game also while the registry is unreadable, or names a manifest that is not here.
    const cid = this.whole(named) === undefined ? this.current[id] : (named as string);
    const manifest = this.whole(cid);
    const isListed = cid === named && (this.config.listsAll || this.config.listed[id] === cid);
    return manifest && { id, path: `${id}`, cid, manifest, isListed };
  }

  /** Returns a manifest if its files are all here. */
  private whole(cid: string | undefined): Manifest | undefined {
    const manifest = this.manifest(cid);
    return manifest && filesOf(manifest).every((file) => this.store.has(file.cid)) ? manifest : undefined;
  }

  private manifest(cid: string | undefined): Manifest | undefined {
    const [leaf, ...more] = this.store.leavesOf(cid ?? "") ?? [];
    return leaf === undefined || more.length > 0 || leaf.size > MOST_BYTES.manifest
      ? undefined
      : parse(this.store.block(leaf.cid));
  }
}

const filesOf = (manifest: Manifest | undefined) =>
  manifest === undefined ? [] : [manifest.board, ...picturesOf(manifest)];

function parse(bytes: Uint8Array): Manifest | undefined {
  try {
    return manifestSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}
