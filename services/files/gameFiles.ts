import { LRUCache } from "lru-cache";
import type { GameWithRules, HostedGame } from "../../protocol/api/hostedGames";
import type { FileId } from "../../protocol/files/cid";
import { MAX_BYTES, isPicture, manifestSchema, picturesOf, type Manifest } from "../../protocol/game/manifest";
import { manifestCidIn } from "../../protocol/game/versions";
import { joinRead } from "../../runtime/chain/readCache";
import { isRateLimited, notFound } from "../../runtime/http/httpError";
import type { FilesConfig } from "./filesConfig";
import type { ChainPort } from "./pinning/sources";
import { PRIORITY, wantOf, wrongBytes, type Want } from "./pinning/want";
import type { FileStore } from "./store/fileStore";

/** Time for which a game's metadata URI is cached. */
const URI_MS = 15_000;
const CACHED_GAMES = 500;

type Registry = Pick<ChainPort, "uriOf" | "rulesOf">;

/** An upload of a game's file that has been authorized, but whose content has not been read yet. */
interface GameUpload {
  readonly want: Want;
  /**
   * Validates the uploaded content.
   * @throws WRONG_BYTES if a manifest or an image is malformed.
   */
  check(bytes: Uint8Array): void;
  stored(): Promise<void>;
}

/**
 * Tracks the files that the manifests of registered games reference. The bucket's `games` folder stores the CID of the
 * most recently uploaded manifest of each game.
 */
export class GameFiles {
  private readonly uris = new LRUCache<number, string>({
    max: CACHED_GAMES,
    ttl: URI_MS,
    // Requests that wait for a read still get its result if the entry is replaced or evicted.
    ignoreFetchAbort: true,
    noDeleteOnFetchRejection: true,
    fetchMethod: (id) => this.registry.uriOf(id),
  });
  private readonly rules = new LRUCache<number, Awaited<ReturnType<Registry["rulesOf"]>>>({
    max: CACHED_GAMES,
    ignoreFetchAbort: true,
    fetchMethod: (id) => this.registry.rulesOf(id),
  });
  private readonly manifests = new LRUCache<string, Manifest>({ max: CACHED_GAMES });
  /**
   * Manifest CID that each game's most recent upload belongs to. Some of that manifest's files may still be missing.
   */
  private readonly arriving = new LRUCache<number, string>({ max: CACHED_GAMES });

  /** @param changed Called when the result of `wants` has changed. */
  constructor(
    private readonly store: FileStore,
    private readonly config: Pick<FilesConfig, "listed" | "listsAll">,
    private readonly registry: Registry,
    private readonly changed: () => void,
  ) {}

  /** Returns the games whose current manifest is listed on this server and whose files are all stored. */
  async listed(): Promise<readonly HostedGame[]> {
    const ids = this.config.listsAll ? await this.uploaded() : Object.keys(this.config.listed).map(Number);
    return (await Promise.all(ids.map((id) => this.hosted(id)))).flatMap((game) => (game?.isListed ? [game] : []));
  }

  /**
   * Returns a game together with the code of its rules contract.
   * @throws UNKNOWN unless all files of the game are stored on this server.
   */
  async game(id: number): Promise<GameWithRules> {
    const game = await this.hosted(id);
    if (game === undefined) {
      throw notFound("UNKNOWN", `Game ${id} has no files on this server. Publish the game first.`);
    }
    const listedBoard = game.isListed ? undefined : (await this.whole(this.config.listed[id]))?.board.cid;
    const rules = await joinRead(this.rules.forceFetch(id), () => this.registry.rulesOf(id));
    return { ...game, ...rules, listedBoard };
  }

  /**
   * Returns the files to store for all games. For each game, these are the files of the manifest listed in the
   * configuration, of the current manifest, and of the manifest that is being uploaded.
   */
  async wants(): Promise<readonly Want[]> {
    const named = [...Object.entries(this.config.listed), ...this.arriving.entries()];
    for (const id of await this.uploaded()) named.push([id, (await this.current(id)) ?? ""]);
    const wants: Want[] = [];
    for (const [id, cid] of named) wants.push(...(await this.wantsOf(Number(id), cid)));
    return wants;
  }

  /**
   * Authorizes an upload before its content is read.
   * @throws NOT_NAMED if the game does not reference the file.
   * @throws WRONG_BYTES if the size differs from the declared size.
   */
  async admit(id: number, file: FileId): Promise<GameUpload> {
    const named = manifestCidIn(await this.readUri(id)) ?? "";
    const remedy =
      `Game ${id} does not reference this file. Register the game first, and upload the manifest before ` +
      "its files.";
    const want = wantOf(await this.wantsOf(id, named), file, remedy);
    const manifest = await this.manifest(named);
    if (this.arriving.get(id) !== named) {
      this.arriving.set(id, named);
      this.changed();
    }
    return {
      want,
      check(bytes) {
        if (file.cid === named && parse(bytes) === undefined) {
          throw wrongBytes("The file is not a valid game manifest. Create one with cos-gamenet publish.");
        }
        if (manifest && picturesOf(manifest).some(({ cid }) => cid === file.cid) && !isPicture(bytes)) {
          throw wrongBytes("Images must be PNG or WebP files.");
        }
      },
      stored: async () => {
        const current = await this.current(id);
        // The previous manifest stays current until all files of the new one are stored.
        if (current === named || (current !== undefined && (await this.whole(named)) === undefined)) return;
        await this.store.bucket.put(`games/${id}`, Buffer.from(named));
        this.changed();
      },
    };
  }

  /** Reads a game's URI on behalf of the current client alone, and caches it if the read succeeds. */
  private async readUri(id: number): Promise<string> {
    const uri = await this.registry.uriOf(id);
    // Unknown games must not evict known ones.
    if (uri !== "" || this.uris.has(id)) this.uris.set(id, uri);
    return uri;
  }

  /**
   * Returns a game's URI, or an empty string if the registry cannot be read. A client that is over its rate limit gets
   * the last known URI, or else RATE_LIMITED. The game must not appear unlisted to that client, because the web server
   * and the bots cache the response for everyone.
   */
  private cachedUri(id: number): Promise<string> {
    return joinRead(this.uris.forceFetch(id), () => this.readUri(id)).catch((error: unknown) => {
      const uri = isRateLimited(error) ? this.uris.peek(id, { allowStale: true }) : "";
      if (uri === undefined) throw error;
      return uri;
    });
  }

  private async wantsOf(game: number, cid: string): Promise<readonly Want[]> {
    if (cid === "") return [];
    const reason = { priority: this.isListed(game, cid) ? PRIORITY.listedGame : PRIORITY.rest, namedBy: { game } };
    const files = [{ cid, size: MAX_BYTES.manifest, isLimit: true }, ...filesOf(await this.manifest(cid))];
    return files.map((file) => ({ ...file, ...reason }));
  }

  private async uploaded(): Promise<readonly number[]> {
    return (await this.store.bucket.list("games")).map(({ name }) => Number(name)).sort((a, b) => a - b);
  }

  private async current(id: number): Promise<string | undefined> {
    return (await this.store.bucket.get(`games/${id}`))?.toString();
  }

  private async hosted(id: number): Promise<HostedGame | undefined> {
    // A listed game may have been copied from a peer instead of being uploaded.
    const known = [await this.current(id), this.config.listed[id]].flatMap((cid) => cid ?? []);
    if (known.length === 0) return undefined;
    const named = manifestCidIn(await this.cachedUri(id));
    const approved = await this.whole(this.config.listed[id]);
    // Running tables need the game even if the registry cannot be read or its manifest is not stored here.
    for (const cid of named === undefined ? known : [named, ...known]) {
      const manifest = await this.whole(cid);
      const isListed = cid === named && this.isListed(id, cid);
      if (manifest !== undefined && canReplace(manifest, approved)) {
        return { id, path: `${id}`, cid, manifest, isListed };
      }
    }
    return undefined;
  }

  private isListed(id: number, cid: string): boolean {
    return this.config.listsAll || this.config.listed[id] === cid;
  }

  /** Returns a manifest if all of its files are stored on this server, and undefined otherwise. */
  private async whole(cid: string | undefined): Promise<Manifest | undefined> {
    const manifest = await this.manifest(cid);
    const sizes = await Promise.all(filesOf(manifest).map((file) => this.store.sizeOf(file.cid)));
    return sizes.includes(undefined) ? undefined : manifest;
  }

  private async manifest(cid: string | undefined): Promise<Manifest | undefined> {
    if (cid === undefined || ((await this.store.sizeOf(cid)) ?? Infinity) > MAX_BYTES.manifest) return undefined;
    const manifest = this.manifests.get(cid) ?? parse(await this.store.block(cid));
    this.manifests.set(cid, manifest);
    return manifest;
  }
}

/**
 * Returns true if a manifest may be served instead of the one that the operator has approved. `live` selects the page on
 * which a table is played, so a developer who changed it could keep opponents from playing, and win their wagers.
 */
function canReplace(manifest: Manifest, approved: Manifest | undefined): boolean {
  return approved === undefined || (manifest.live === true) === (approved.live === true);
}

const filesOf = (manifest: Manifest | undefined) =>
  manifest === undefined
    ? []
    : [manifest.board, ...picturesOf(manifest), ...manifest.items.flatMap(({ model }) => model ?? [])];

function parse(bytes: Uint8Array | undefined): Manifest | undefined {
  try {
    return manifestSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}
