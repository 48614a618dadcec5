import { signal } from "@preact/signals";
import type { FileId } from "../../../../../protocol/files/cid";
import { parseFile, sceneSchema, type Model } from "../../../../../protocol/files/scene";
import { fetchFile } from "../../../../../sdk/files/fetchFile";
import { ContentError, asContentError } from "../models/contentError";
import { around, distance, keyOf, readGrid, type Cell, type Grid } from "./grid";
import { fileKey, readScene, type LoadedScene } from "./readScene";

/** View distance in parcels. Parcels further from the visitor are not loaded. */
const VIEW_DISTANCE = 2;
/**
 * Maximum number of parcels that load concurrently. With more, downloads on a slow connection would time out on every
 * file server.
 */
const AT_ONCE = 3;
/**
 * Delays between retries for a missing file. A file can be missing briefly, because a builder uploads it only after the
 * transaction that references it.
 */
const RETRY_MS = [1_000, 2_000, 4_000, 8_000, 30_000, 60_000];

/** A parcel's content, or the reason why it is hidden. */
export interface Content extends Partial<LoadedScene> {
  readonly cell: Cell;
  readonly problem?: ContentError;
}

interface Wanted {
  readonly cell: Cell;
  readonly file: FileId;
  /** The `fileKey` of every file that this parcel has requested. */
  readonly uses: Set<string>;
  isBegun: boolean;
  tries: number;
}

/** Loads the parcels around a visitor from untrusted file servers. It does no rendering. */
export class Land {
  readonly here;
  /** The claimed parcels around `here`. Undefined until a file server has responded. */
  readonly grid = signal<Grid | undefined>(undefined);
  readonly isUnavailable = signal(false);
  /** The content of each loaded parcel, keyed by `keyOf`. */
  readonly contents = signal<ReadonlyMap<string, Content>>(new Map());
  /**
   * GLB files that cannot be downloaded in usable form, keyed by `fileKey`. These are decrypted models and the
   * builder's own files.
   */
  readonly given = new Map<string, Uint8Array>();
  private readonly wanted = new Map<string, Wanted>();
  private readonly files = new Map<string, Promise<Uint8Array>>();
  private readonly ended = new AbortController();
  private loading = 0;
  private readings = 0;
  /**
   * Sequence number of the newest grid request that has completed. Responses are compared with this rather than with
   * the newest request started, because other users' events can trigger requests faster than they complete.
   */
  private applied = 0;
  private onLoaded = (): void => undefined;
  /** Resolves once the first parcel has loaded, or once it is known that there is nothing to load nearby. */
  readonly firstLoaded = new Promise<void>((resolve) => {
    this.onLoaded = resolve;
  });

  constructor(
    readonly origins: readonly string[],
    start: Cell,
  ) {
    this.here = signal(start);
    void this.refresh();
  }

  moveTo(cell: Cell): void {
    const steps = distance(cell, this.here.peek());
    if (steps === 0) return;
    if (steps >= VIEW_DISTANCE) this.grid.value = undefined;
    this.here.value = cell;
    void this.refresh();
  }

  /** Refetches the grid, loads new or changed parcels, and releases those that are out of view. */
  async refresh(): Promise<void> {
    const here = this.here.peek();
    const reading = ++this.readings;
    const grid = await readGrid(this.origins, here, VIEW_DISTANCE);
    if (reading < this.applied || here !== this.here.peek() || this.ended.signal.aborted) return;
    this.applied = reading;
    this.isUnavailable.value = grid === undefined;
    if (grid === undefined) return;
    const before = new Map(this.wanted);
    const contents = new Map<string, Content>();
    this.wanted.clear();
    for (const cell of around(here, VIEW_DISTANCE).sort((one, other) => distance(one, here) - distance(other, here))) {
      const key = keyOf(cell);
      const { scene: file, isBlocked } = grid.get(key) ?? {};
      const known = before.get(key);
      const shown = isBlocked ? { cell, problem: new ContentError("BLOCKED") } : file && this.contents.peek().get(key);
      if (shown) contents.set(key, shown);
      if (file === undefined || isBlocked) continue;
      const isSame = known !== undefined && fileKey(known.file) === fileKey(file);
      this.wanted.set(key, isSame ? known : { cell, file, uses: new Set(), isBegun: false, tries: 0 });
    }
    for (const key of this.files.keys()) {
      if (![...this.wanted.values()].some(({ uses }) => uses.has(key))) this.files.delete(key);
    }
    this.grid.value = grid;
    this.contents.value = contents;
    if (this.wanted.size === 0) this.onLoaded();
    this.loadNext();
  }

  /** Loads a parcel again, for example after one of its models was decrypted. */
  reload(cell: Cell): void {
    const known = this.wanted.get(keyOf(cell));
    if (known) this.wanted.set(keyOf(cell), { ...known, isBegun: false });
    this.loadNext();
  }

  /**
   * Downloads a file. The download is shared by all parcels in view that use the file.
   * @throws ServerError if the download fails.
   */
  download(file: FileId): Promise<Uint8Array> {
    const key = fileKey(file);
    const found = this.files.get(key) ?? fetchFile({ origins: this.origins, signal: this.ended.signal }, file);
    this.files.set(key, found);
    found.catch(() => this.files.get(key) === found && this.files.delete(key));
    return found;
  }

  /** Returns a model's GLB file, or undefined if the model is locked and has not been decrypted. */
  readonly load = async (model: Model): Promise<Uint8Array | undefined> =>
    this.given.get(fileKey(model)) ?? (model.lock ? undefined : this.download(model));

  close(): void {
    this.ended.abort();
    this.wanted.clear();
  }

  private loadNext(): void {
    for (const wanted of this.wanted.values()) {
      if (wanted.isBegun || this.loading >= AT_ONCE) continue;
      wanted.isBegun = true;
      this.loading++;
      void this.read(wanted).then((content) => {
        this.loading--;
        this.show(wanted, content);
        this.onLoaded();
        this.loadNext();
      });
    }
  }

  private async read(wanted: Wanted): Promise<Content> {
    const { cell, file, uses } = wanted;
    try {
      uses.add(fileKey(file));
      const scene = parseFile(sceneSchema, await this.download(file));
      if (scene === undefined) throw new ContentError("NOT_A_SCENE");
      for (const model of scene.models) uses.add(fileKey(model));
      const load = async (model: Model) => (this.isWanted(wanted) ? this.load(model) : undefined);
      return { cell, ...(await readScene(scene, load)) };
    } catch (error) {
      return { cell, problem: asContentError(error) };
    }
  }

  private isWanted(wanted: Wanted): boolean {
    return this.wanted.get(keyOf(wanted.cell)) === wanted;
  }

  private show(wanted: Wanted, content: Content): void {
    if (!this.isWanted(wanted)) return;
    this.contents.value = new Map(this.contents.peek()).set(keyOf(wanted.cell), content);
    const pause = content.problem?.code === "FILE_MISSING" ? RETRY_MS[wanted.tries++] : undefined;
    if (pause === undefined) return;
    const timer = setTimeout(() => this.isWanted(wanted) && this.reload(wanted.cell), pause);
    this.ended.signal.addEventListener("abort", () => clearTimeout(timer));
  }
}
