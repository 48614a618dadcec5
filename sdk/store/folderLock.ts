import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { closeSync, constants, openSync } from "node:fs";
import { link, rm, symlink } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

/** The maximum length of a Unix socket path that works on every operating system, in bytes. */
const MAX_PATH_BYTES = 100;
/** The error codes for connecting to a socket that no process is listening on, or to a file that is not a socket. */
const NO_LISTENER_CODES: ReadonlySet<string | undefined> = new Set(["ECONNREFUSED", "ENOTSOCK"]);
/** libuv's flags `UV_FS_O_EXLOCK` and `UV_FS_O_TEMPORARY` on Windows, which Node accepts but does not export. */
const WINDOWS_LOCK_FLAGS = 0x1000_0000 | 0x40;

/**
 * The state of a lock: `held` by a running process, `left` behind by a process that has exited, or `none` if no lock
 * exists.
 */
type Found = "held" | "left" | "none";

/**
 * An exclusive lock between processes, implemented as a Unix socket that listens at a path. The kernel closes the
 * socket however its process exits, and the socket is reachable from every container that shares the folder. A lock
 * that accepts connections is therefore held, and any other lock is stale.
 * A process ID file would not work, because a container has the same process ID after every restart.
 *
 * Node.js has no such sockets on Windows. There, the lock is a file that no other process can open, and that the system
 * deletes when its process closes it or exits.
 */
export class FolderLock {
  private released: Promise<void> | undefined;

  private constructor(private readonly unlock: () => Promise<void>) {}

  /** Acquires the lock at a path. Returns `undefined` if a running process holds it or is about to acquire it. */
  static async take(path: string): Promise<FolderLock | undefined> {
    if (process.platform === "win32") {
      const descriptor = openExclusively(path);
      return descriptor === undefined ? undefined : new FolderLock(async () => closeSync(descriptor));
    }
    // Listen under a temporary name first, or another process could find the lock not listening yet and treat it as
    // stale.
    const draft = `${path}.${randomBytes(4).toString("hex")}`;
    const server = await atShortPath(draft, listen);
    const lock = new FolderLock(async () => {
      await rm(path, { force: true });
      server.close();
    });
    try {
      while (!(await isLinked(draft, path))) {
        const found = await look(path);
        if (found === "held" || (found === "left" && !(await removeLeftOver(path)))) {
          server.close();
          return undefined;
        }
      }
      return lock;
    } catch (error) {
      server.close();
      throw error;
    } finally {
      await rm(draft, { force: true });
    }
  }

  release(): Promise<void> {
    this.released ??= this.unlock();
    return this.released;
  }
}

/** Removes a stale lock. Returns false if another process is already doing so. */
async function removeLeftOver(path: string): Promise<boolean> {
  // Take a second lock and check again, or a slower process could remove a lock that a faster one has just acquired.
  const turn = await FolderLock.take(`${path}.left`);
  if (turn === undefined) return false;
  try {
    // Stale locks are removed only here, so this one cannot have been replaced. If none exists, a new one may appear.
    if ((await look(path)) === "left") await rm(path);
    return true;
  } finally {
    await turn.release();
  }
}

async function isLinked(draft: string, path: string): Promise<boolean> {
  try {
    await link(draft, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

async function listen(path: string): Promise<Server> {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen({ path, exclusive: true }), "listening");
  // Holding the lock must not keep the process alive.
  return server.unref();
}

/** Opens a lock file on Windows. Returns undefined if it is already open. */
function openExclusively(path: string): number | undefined {
  try {
    return openSync(path, constants.O_CREAT | constants.O_RDWR | WINDOWS_LOCK_FLAGS);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EBUSY") return undefined;
    throw error;
  }
}

/** Checks whether the lock at a path is held, by trying to connect to its socket. */
function look(path: string): Promise<Found> {
  return atShortPath(path, async (short) => {
    const socket = connect(short);
    try {
      await once(socket, "connect");
      return "held";
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "ENOENT") return "none";
      return NO_LISTENER_CODES.has(code) ? "left" : "held";
    } finally {
      socket.destroy();
    }
  });
}

/**
 * Calls `use` with a path that is short enough for a Unix socket. A path that is too long is shortened through a
 * temporary symbolic link to its folder.
 */
async function atShortPath<Result>(path: string, use: (short: string) => Promise<Result>): Promise<Result> {
  if (Buffer.byteLength(path) <= MAX_PATH_BYTES) return use(path);
  const name = `cos-${randomBytes(8).toString("hex")}`;
  // On macOS, the path of the user's temporary folder alone takes half of the limit.
  const fits = Buffer.byteLength(join(tmpdir(), name, basename(path))) <= MAX_PATH_BYTES;
  const alias = join(fits ? tmpdir() : "/tmp", name);
  await symlink(resolve(dirname(path)), alias);
  try {
    return await use(join(alias, basename(path)));
  } finally {
    await rm(alias);
  }
}
