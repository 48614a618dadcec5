import type { GridParcel } from "../../protocol/api/grid";
import type { FileServerStatus, NamedBy } from "../../protocol/api/fileServerApi";
import { HOUR_MS, MINUTE_MS } from "../../protocol/durations";
import type { FileId } from "../../protocol/files/cid";
import { Notifier } from "../../runtime/async/notifier";
import { repeat } from "../../runtime/async/loop";
import type { DiskReserve } from "../../runtime/files/diskReserve";
import { HttpError } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { Allowance } from "./allowance";
import type { FilesConfig } from "./filesConfig";
import { GameFiles } from "./gameFiles";
import { Bans, blocked, placeOf } from "./pinning/bans";
import { Catalog, storedCatalog } from "./pinning/catalog";
import { Peers } from "./pinning/peers";
import { Plan } from "./pinning/plan";
import { PAGE_ROWS, type ChainPort, type IndexerPort, type Square } from "./pinning/sources";
import { Space } from "./pinning/space";
import { PRIORITY, wantOf, type Named } from "./pinning/want";
import { WorldFiles } from "./pinning/worldFiles";
import type { Bucket } from "./store/bucket";
import { FileStore } from "./store/fileStore";
import { Torrents } from "./torrent/torrents";

/**
 * The delay between two reloads of the catalog's lists from the indexer, in milliseconds. Each pair has a minimum delay
 * and a delay per page of the lists, of which the larger result applies. `idle` is the normal case, and `hinted`
 * applies after a sign that the catalog is out of date.
 */
const PAUSE_MS = { idle: [MINUTE_MS, 2_000], hinted: [2_000, 250] } as const;
/**
 * A sweep and a listing of the bucket read all of its blocks. So that they take the same share of the server's time at
 * any size, each waits this long after the last one for every thousand blocks, in milliseconds.
 */
const PAUSE_PER_THOUSAND_MS = 30_000;
/**
 * The rate limit for map queries that are forwarded to the indexer, as a rate per second and a burst size. Queries over
 * the limit are served from the local catalog.
 */
const LIVE_GRIDS = [10, 100] as const;
/**
 * How long map queries are served from the local catalog after a request to the indexer has failed, in milliseconds.
 */
const INDEXER_DOWN_MS = 10_000;
/**
 * Failures are logged as warnings only once the retry backoff reaches this many milliseconds. Earlier failures are
 * expected, because a site's indexer starts later than its file server.
 */
const WARN_FROM_MS = 30_000;

/** The plan reads the files of all games together, so any game stands for them. */
const ALL_GAMES = { game: 0 };

export type FileServerSettings = Omit<FilesConfig, "host" | "port" | "directory" | "s3">;

export interface FileServerPorts {
  readonly bucket: Bucket;
  /** The reserve of the disk that holds the bucket. Undefined if the bucket is on another server. */
  readonly disk?: Pick<DiskReserve, "allows"> | undefined;
  readonly indexer: IndexerPort;
  readonly chain: ChainPort;
  readonly clock: Clock;
  readonly log: Pick<Log, "info" | "warn" | "error">;
  /** The timeout for downloading one block from a peer, in milliseconds. Defaults to 10 seconds. */
  readonly blockMs?: number;
}

/**
 * The core of the file server, without its network listeners. It tracks the files that are referenced on chain, and
 * stores as many of them as its storage limit allows.
 */
export class FileServer {
  readonly store: FileStore;
  readonly bans: Bans;
  readonly games: GameFiles;
  readonly peers: Peers;
  readonly torrents: Torrents;
  readonly allowance: Allowance;
  private readonly catalog: Catalog;
  private readonly world: WorldFiles;
  private readonly plan: Plan;
  private readonly space: Space;
  private readonly liveGrids: RateLimit;
  /**
   * Notifiers that wake the background loops. `hint` fires when the catalog appears to be out of date, `named` when
   * there may be new files to copy, and `stored` when there may be new files to seed.
   */
  private readonly notifiers = { hint: new Notifier(), named: new Notifier(), stored: new Notifier() };
  private progress: Pick<FileServerStatus, "readAt" | "copiedAt" | "missing"> = {};
  private sweptAt = -Infinity;
  /** True if a reference has changed since the last sweep. */
  private hasChanged = false;
  private relistedAt = -Infinity;
  private indexerFailedAt = -Infinity;

  private constructor(
    readonly settings: FileServerSettings,
    readonly ports: FileServerPorts,
  ) {
    const { bucket, chain, clock, log, blockMs = 10_000 } = ports;
    const changed = (namer?: NamedBy): void => {
      this.hasChanged = true;
      if (namer !== undefined) return plan.namerChanged(namer);
      plan.bansChanged();
      this.sweptAt = -Infinity;
    };
    const named = async (namer: NamedBy): Promise<Named> =>
      "game" in namer ? { wants: await this.games.wants(), banned: [] } : this.world.named(namer);
    const onPresence = settings.seeding && ((cid: string, isPresent: boolean) => this.torrents.offer(cid, isPresent));
    this.store = new FileStore(bucket, (cid) => plan.blockChanged(cid));
    this.bans = new Bans(settings.denylist);
    const plan = new Plan({ store: this.store, bans: this.bans, named, onPresence });
    this.plan = plan;
    this.catalog = new Catalog(ports, this.bans, clock, changed);
    this.world = new WorldFiles(this.catalog, this.store, this.bans, settings.owner);
    this.games = new GameFiles(this.store, settings, chain, () => changed(ALL_GAMES));
    this.space = new Space(this.store, settings.maxBytes, plan, clock, ports.disk);
    this.peers = new Peers({ peers: settings.peers, blockMs }, this.space, this.store, clock, log);
    this.torrents = new Torrents(this.store, this.bans);
    this.allowance = new Allowance(settings.requestsPerSecond, clock);
    this.liveGrids = new RateLimit(...LIVE_GRIDS, clock);
  }

  /**
   * Opens a file server from the state in its storage bucket. The bucket is accessed immediately, so that wrong
   * credentials cause a failure at startup and not at the first upload.
   */
  static async open(settings: FileServerSettings, ports: FileServerPorts): Promise<FileServer> {
    const fileServer = new FileServer(settings, ports);
    await fileServer.relist();
    await fileServer.catalog.open();
    return fileServer;
  }

  status(): FileServerStatus {
    return { peers: this.settings.peers, denylist: this.settings.denylist, ...this.progress };
  }

  /**
   * Checks whether an upload is allowed before its content is read, and returns a function that stores the content.
   * @param given The parcel, creation, account or game that references the file. If it is omitted, the file must
   * already be in the catalog.
   */
  async admit(file: FileId, given: NamedBy | undefined): Promise<(bytes: Uint8Array) => Promise<void>> {
    if (this.bans.has(file.cid)) throw blocked(file.cid);
    const namedBy = given ?? (await this.findNamer(file));
    const upload = "game" in namedBy ? await this.games.admit(namedBy.game, file) : undefined;
    const want =
      upload?.want ??
      (await this.world.admit(namedBy as Exclude<NamedBy, { game: number }>, file).catch((error: unknown): never => {
        // The account may have unpinned a file since the catalog was loaded, so trigger a reload.
        if (error instanceof HttpError && error.code === "OVER_PLEDGE") this.notifiers.hint.notify();
        throw error;
      }));
    await this.space.requireRoom(want, file.size);
    return async (bytes) => {
      upload?.check(bytes);
      await this.space.pin(want, bytes);
      await upload?.stored();
      this.notifiers.stored.notify();
      if (want.priority === PRIORITY.own) this.notifiers.named.notify();
    };
  }

  /**
   * Returns the claimed parcels in a square area of the map. They are read from the indexer if possible, and otherwise
   * from the local catalog.
   */
  async grid(square: Square): Promise<readonly GridParcel[]> {
    const parcels = (await this.liveGrid(square)) ?? this.storedGrid(square);
    const named = parcels.map(async (given) => {
      const parcel = this.bans.shown(given);
      return { ...parcel, name: (await this.world.scene(parcel.scene))?.name };
    });
    return Promise.all(named);
  }

  /**
   * Reloads the catalog from the indexer and, if a sweep is due, deletes the files that no longer need to be stored.
   * @param hasLists If false, only the list of blocked content is reloaded.
   */
  async refresh(signal: AbortSignal, hasLists = true): Promise<void> {
    const { clock } = this.ports;
    const readAt = clock.now();
    try {
      await this.catalog.readBlocked(signal);
      if (hasLists) await this.catalog.read(signal);
      if (hasLists) this.progress = { ...this.progress, readAt };
    } finally {
      this.notifiers.named.notify();
      if (!signal.aborted) await this.tidy();
    }
  }

  /** Exchanges files with the peer file servers. Returns the time until the next exchange is due, in milliseconds. */
  async exchange(signal: AbortSignal): Promise<number> {
    const { readAt } = this.progress;
    const { missing, waitMs } = await this.peers.exchange(signal);
    this.progress = { ...this.progress, copiedAt: readAt, missing };
    this.notifiers.stored.notify();
    return waitMs;
  }

  /** Registers the locally stored files with the BitTorrent seeder. */
  async seed(signal: AbortSignal): Promise<void> {
    await this.space.plan();
    await this.torrents.seed(signal);
  }

  /** Returns the background loops that keep this file server up to date. */
  loops(): readonly Work[] {
    const { clock, log } = this.ports;
    const loop = (
      failure: string,
      notifier: Notifier,
      step: (signal: AbortSignal, wasNotified: boolean) => Promise<number>,
    ): Work => {
      const onError = (error: unknown, ms: number) => log[ms < WARN_FROM_MS ? "info" : "warn"]({ error }, failure);
      const listener = notifier.listen();
      let wasNotified = true;
      const turn = async (signal: AbortSignal): Promise<void> => {
        wasNotified = await listener.wait(await step(signal, wasNotified), signal);
      };
      return (signal) => repeat(turn, { clock, backoffMs: 1_000, maxBackoffMs: MINUTE_MS, onError }, signal);
    };
    let listedAt = -Infinity;
    const follow = async (signal: AbortSignal, isHinted: boolean): Promise<number> => {
      const hasLists = clock.monotonic() - listedAt >= this.pauseMs(isHinted ? "hinted" : "idle");
      await this.refresh(signal, hasLists);
      if (hasLists) listedAt = clock.monotonic();
      await clock.sleep(PAUSE_MS.hinted[0], signal);
      return MINUTE_MS;
    };
    const seed = async (signal: AbortSignal): Promise<number> => {
      await this.seed(signal);
      await clock.sleep(1_000, signal);
      return HOUR_MS;
    };
    const { peers, seeding } = this.settings;
    return [
      loop("failed to read from indexer", this.notifiers.hint, follow),
      ...(peers.length > 0
        ? [loop("failed to copy files from peers", this.notifiers.named, (signal) => this.exchange(signal))]
        : []),
      ...(seeding ? [loop("failed to compute torrents", this.notifiers.stored, seed)] : []),
    ];
  }

  private async tidy(): Promise<void> {
    const now = this.ports.clock.monotonic();
    const pauseMs = Math.min(PAUSE_PER_THOUSAND_MS * Math.floor(this.store.sizes.size / 1_000), HOUR_MS);
    if (now - this.relistedAt >= Math.max(pauseMs, MINUTE_MS)) await this.relist();
    if (now - this.sweptAt >= (this.hasChanged ? pauseMs : HOUR_MS)) await this.sweep();
    // The plan decides which of the owner's files are withheld, which must not wait for a sweep.
    await this.space.plan();
  }

  private async relist(): Promise<void> {
    await this.space.relist();
    this.relistedAt = this.ports.clock.monotonic();
    // Another site may have published a game.
    this.plan.namerChanged(ALL_GAMES);
  }

  private async sweep(): Promise<void> {
    this.sweptAt = this.ports.clock.monotonic();
    this.hasChanged = false;
    try {
      // Sites can share a bucket. If an upgraded one has saved a newer catalog, this throws before anything is deleted.
      await storedCatalog(this.ports.bucket);
      await this.space.sweep(this.catalog.isKnown);
      await this.catalog.save();
      this.notifiers.stored.notify();
    } catch (error) {
      this.sweptAt = -Infinity;
      throw error;
    }
  }

  private pauseMs(kind: keyof typeof PAUSE_MS): number {
    const { parcels, creations, listings } = this.catalog;
    const [min, ofPage] = PAUSE_MS[kind];
    const rows = [...listings.values()].reduce((sum, { size }) => sum + size, parcels.size + creations.size);
    return Math.max(min, (ofPage * rows) / PAGE_ROWS);
  }

  private async findNamer(file: FileId): Promise<NamedBy> {
    const wants = (await this.space.plan()).wantsOf(file.cid);
    const remedy =
      "This file server knows of no reference to the file. Add ?parcel=x,y, ?creation=, ?account= or " +
      "?game= to the URL.";
    return wantOf(wants, file, remedy).namedBy;
  }

  private async liveGrid(square: Square): Promise<readonly GridParcel[] | undefined> {
    const { indexer, clock } = this.ports;
    const isDown = clock.monotonic() - this.indexerFailedAt < INDEXER_DOWN_MS;
    // Weight the query by its area, because the indexer counts a large response as several requests.
    if (this.catalog.isKnown && (isDown || !this.liveGrids.allows("", 1 + square.radius ** 2 / 50))) return undefined;
    const parcels = await indexer.grid(square).catch(() => undefined);
    if (parcels === undefined) this.indexerFailedAt = clock.monotonic();
    const isNew = (parcel: GridParcel): boolean => {
      const known = this.catalog.parcels.get(placeOf(parcel));
      return known?.isBlocked !== parcel.isBlocked || (!parcel.isBlocked && known.scene?.cid !== parcel.scene?.cid);
    };
    if (parcels?.some(isNew)) this.notifiers.hint.notify();
    return parcels;
  }

  private storedGrid({ x, y, radius }: Square): readonly GridParcel[] {
    if (!this.catalog.isKnown) {
      throw new HttpError(
        503,
        "INDEXER_UNAVAILABLE",
        "This file server has not connected to its indexer yet. Try again later.",
      );
    }
    const steps = Array.from({ length: 2 * radius + 1 }, (_, at) => at - radius);
    const found = steps.flatMap((south) => steps.map((east) => this.catalog.parcels.get(`${x + east},${y + south}`)));
    return found.filter((parcel): parcel is GridParcel => parcel !== undefined && parcel.id !== "");
  }
}
