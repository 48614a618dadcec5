import { fstatSync, linkSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { open, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inspect, isDeepStrictEqual } from "node:util";
import { nodeFileSystem, type FileSystem, type OpenFile } from "../../sdk/store/fileSystem";
import { temporaryFolder } from "./temporaryFolder";

/** Limits the outcomes of one power loss, which double or more with each change that is not flushed. */
const MAX_IMAGES = 2_000;

/** Code that writes durable data, and the code that recovers it. */
export interface PowerLossScenario<State> {
  /** The state that `recover` finds in an empty folder. */
  readonly initial: State;
  /** Writes below `disk.root`, and wraps each operation that changes the state in `disk.change`. */
  run(disk: SimulatedDisk<State>): Promise<void>;
  /** Returns the state in a folder, which stands for `disk.root` after a power loss. */
  recover(root: string): Promise<State>;
  /** Matches the names of files that the simulation leaves out, such as locks. */
  readonly ignored?: RegExp;
}

/**
 * Runs a scenario, and checks that it recovers from a power loss after each of its file system operations. The recovered
 * state must be the last acknowledged one, or the one that was being written.
 */
export async function expectToSurvivePowerLoss<State>(scenario: PowerLossScenario<State>): Promise<void> {
  const disk = new SimulatedDisk(scenario);
  await scenario.run(disk);
  await disk.checkRecovery();
}

/**
 * Kills a scenario just before each of its flushes in turn, restarts it, and then simulates power losses. The new process
 * can read data that is not on disk yet, so it has to flush that data before it relies on it. Power losses before the
 * restart are left to `expectToSurvivePowerLoss`.
 * @param restart Opens the data, and passes the state that it finds to `disk.acknowledge`.
 */
export async function expectToSurvivePowerLossAfterCrash<State>(
  scenario: PowerLossScenario<State>,
  restart: (disk: SimulatedDisk<State>) => Promise<void>,
): Promise<void> {
  for (let flush = 1; ; flush++) {
    const disk = new SimulatedDisk(scenario, flush);
    await scenario.run(disk).catch((error: unknown) => {
      if (!disk.isKilled) throw error;
    });
    if (!disk.isKilled) return;
    await disk.restart();
    await restart(disk);
    await disk.checkRecovery();
  }
}

/** A file, with each content that a power loss may leave in it. */
interface File {
  readonly kind: "file";
  current: Buffer;
  outcomes: readonly Buffer[];
}

/** A folder, with everything that each name has referred to since the last flush. Undefined stands for nothing. */
interface Folder {
  readonly kind: "folder";
  current: ReadonlyMap<string, Inode>;
  readonly outcomes: Map<string, Set<Inode | undefined>>;
}

type Inode = File | Folder;

/** The paths on a disk, parents first. A path without content is a folder. */
type Image = readonly { readonly path: string; readonly content?: Buffer }[];

/**
 * A file system that writes real files, and records what a power loss could leave of them after each operation.
 *
 * It guarantees only what POSIX does. A file's content is on disk after that file is flushed, and a name is created,
 * replaced or deleted on disk after its folder is flushed. Until then, each change may be lost or may survive,
 * independently of all others, and a write may be torn.
 *
 * It finds changes by reading the real files, so it also sees writes that bypass it. It never sees their flushes.
 */
export class SimulatedDisk<State> implements FileSystem {
  readonly canSyncFolders = true;
  /** The simulated folder, which is empty and on disk at the start. */
  readonly root = temporaryFolder("disk-");
  /** True from the flush at which the process is killed until `restart`. All operations fail in that time. */
  isKilled = false;
  private readonly scratch = temporaryFolder("power-loss-");
  private readonly inodes = new Map<bigint, Inode>();
  private readonly openFiles = new Set<OpenFile>();
  /** Each image that a power loss can leave, with the states that its recovery may find. */
  private losses: { readonly step: string; readonly allowed: readonly State[]; readonly image: Image }[] = [];
  /** The images that were recorded since the last acknowledgment. Checking them again would add nothing. */
  private readonly recorded = new Set<string>();
  private allowed: readonly State[];
  private flushes = 0;

  /** @param fatalFlush The number of the flush, counted from 1, before which the process is killed. */
  constructor(
    private readonly scenario: PowerLossScenario<State>,
    private readonly fatalFlush = Infinity,
  ) {
    this.allowed = [scenario.initial];
  }

  /** Runs an operation that changes the state to `next` atomically, and that is durable once it has resolved. */
  async change<Result>(next: State, operation: () => Promise<Result>): Promise<Result> {
    this.allowed = [...this.allowed, next];
    const result = await operation();
    this.acknowledge(next);
    return result;
  }

  /** Requires that a power loss leaves exactly this state from now on. */
  acknowledge(state: State): void {
    this.allowed = [state];
    this.recorded.clear();
    this.record("the acknowledgment");
  }

  async open(path: string, flags: string): Promise<OpenFile> {
    return this.track(path, await this.perform(`open ${path}`, () => open(path, flags)));
  }

  writeFile: FileSystem["writeFile"] = async (path, content, { flag = "w", mode, flush = false } = {}) => {
    const handle = await this.perform(`open ${path}`, () => open(path, flag, mode));
    const file = this.track(path, handle);
    await this.perform(`write ${path}`, () => writeFile(handle, content));
    if (flush) await file.sync();
    await file.close();
  };

  truncate: FileSystem["truncate"] = (path, length) =>
    this.perform(`truncate ${path}`, () => nodeFileSystem.truncate(path, length));

  rename: FileSystem["rename"] = (from, to) => this.perform(`rename ${from}`, () => nodeFileSystem.rename(from, to));

  rm: FileSystem["rm"] = (path, options) => this.perform(`rm ${path}`, () => nodeFileSystem.rm(path, options));

  mkdir: FileSystem["mkdir"] = (path, options) =>
    this.perform(`mkdir ${path}`, () => nodeFileSystem.mkdir(path, options));

  /** Closes the files of the killed process, and accepts operations again. Only new outcomes will be checked. */
  async restart(): Promise<void> {
    for (const file of this.openFiles) await file.close();
    this.isKilled = false;
    this.losses = [];
  }

  /** Runs the scenario's recovery on every recorded image, and throws if it fails or finds a state that is not allowed. */
  async checkRecovery(): Promise<void> {
    for (const { step, allowed, image } of this.losses) {
      const found = await this.recoverFrom(image);
      if (allowed.some((state) => isDeepStrictEqual(state, found))) continue;
      const files = image.map(({ path, content }) => (content ? `${path} (${content.length} bytes)` : path));
      const details = inspect({ found, allowed, files }, { depth: 5 });
      throw new Error(`The recovery from a power loss after ${step} has a wrong result: ${details}`);
    }
  }

  private async recoverFrom(image: Image): Promise<State | Error> {
    const root = join(this.scratch, "image");
    rmSync(root, { recursive: true, force: true });
    for (const { path, content } of image) {
      if (content === undefined) mkdirSync(join(root, path));
      else writeFileSync(join(root, path), content);
    }
    return this.scenario.recover(root).catch((error: Error) => error);
  }

  private track(path: string, handle: OpenFile): OpenFile {
    const flush = (): Promise<void> => this.perform(`flush ${path}`, async () => this.flush(handle.fd));
    const file: OpenFile = {
      fd: handle.fd,
      write: (...values) => this.perform(`write ${path}`, () => handle.write(...values)),
      sync: flush,
      datasync: flush,
      close: () => {
        this.openFiles.delete(file);
        return handle.close();
      },
    };
    this.openFiles.add(file);
    return file;
  }

  private async perform<Result>(step: string, operation: () => Promise<Result>): Promise<Result> {
    if (this.isKilled) throw new Error("The process was killed.");
    const result = await operation();
    this.record(step);
    return result;
  }

  private flush(descriptor: number): void {
    this.record("a write that bypasses the simulation");
    const inode = this.inodes.get(fstatSync(descriptor, { bigint: true }).ino);
    // The folders above the root are not simulated.
    if (inode === undefined) return;
    this.flushes += 1;
    this.isKilled = this.flushes === this.fatalFlush;
    if (this.isKilled) throw new Error("The process was killed.");
    if (inode.kind === "file") {
      inode.outcomes = [inode.current];
      return;
    }
    inode.outcomes.clear();
    for (const [name, child] of inode.current) inode.outcomes.set(name, new Set([child]));
  }

  private record(step: string): void {
    for (const image of imagesOf(".", this.scan(this.root))) {
      const key = JSON.stringify(image.map(({ path, content }) => [path, content?.toString("base64")]));
      if (!this.recorded.has(key)) this.losses.push({ step, allowed: this.allowed, image });
      this.recorded.add(key);
    }
  }

  /** Reads a real file or folder, and adds whatever has changed in it to its outcomes. */
  private scan(path: string): Inode {
    const inode = this.inodeAt(path);
    if (inode.kind === "file") {
      const content = readFileSync(path);
      if (!content.equals(inode.current)) {
        inode.outcomes = [...inode.outcomes, ...tear(inode.current, content), content];
      }
      inode.current = content;
      return inode;
    }
    const names = readdirSync(path).filter((name) => this.scenario.ignored?.test(name) !== true);
    inode.current = new Map(names.map((name) => [name, this.scan(join(path, name))]));
    for (const name of names) if (!inode.outcomes.has(name)) inode.outcomes.set(name, new Set([undefined]));
    for (const [name, outcomes] of inode.outcomes) outcomes.add(inode.current.get(name));
    return inode;
  }

  private inodeAt(path: string): Inode {
    const stats = statSync(path, { bigint: true });
    const known = this.inodes.get(stats.ino);
    if (known !== undefined) return known;
    // A second link keeps the system from giving the inode number of a deleted file to a new one.
    if (stats.isFile()) linkSync(path, join(this.scratch, `${stats.ino}`));
    const inode: Inode = stats.isFile()
      ? { kind: "file", current: Buffer.alloc(0), outcomes: [Buffer.alloc(0)] }
      : { kind: "folder", current: new Map(), outcomes: new Map() };
    this.inodes.set(stats.ino, inode);
    return inode;
  }
}

/** Returns partial results of a write: one that ends in the middle, and two in which one half is zeros. */
function tear(before: Buffer, after: Buffer): readonly Buffer[] {
  const start = after.findIndex((byte, at) => byte !== before[at]);
  if (start === -1) return [];
  const middle = Math.floor((start + after.length) / 2);
  return [after.subarray(0, middle), Buffer.from(after).fill(0, start, middle), Buffer.from(after).fill(0, middle)];
}

/** Returns every combination of the outcomes of a file, or of a folder and everything in it. */
function imagesOf(path: string, inode: Inode | undefined): Image[] {
  if (inode === undefined) return [[]];
  if (inode.kind === "file") return inode.outcomes.map((content) => [{ path, content }]);
  let images: Image[] = [[{ path }]];
  for (const [name, outcomes] of inode.outcomes) {
    const endings = [...outcomes].flatMap((child) => imagesOf(join(path, name), child));
    if (images.length * endings.length > MAX_IMAGES) {
      throw new Error(
        `A power loss has over ${MAX_IMAGES} outcomes. A flush is missing, or the scenario is too large.`,
      );
    }
    images = images.flatMap((image) => endings.map((ending) => [...image, ...ending]));
  }
  return images;
}
