import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { closeSync, constants, openSync } from "node:fs";
import { link, rm, symlink } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

/** Longest path of a socket in bytes that every system takes. */
const MAX_PATH_BYTES = 100;
/** Errors of a connection to a socket that no process has open, or to a file that is none. */
const NO_LISTENER_CODES: ReadonlySet<string | undefined> = new Set(["ECONNREFUSED", "ENOTSOCK"]);
/** libuv's flags `UV_FS_O_EXLOCK` and `UV_FS_O_TEMPORARY` on Windows, which Node accepts but does not export. */
const WINDOWS_LOCK_FLAGS = 0x1000_0000 | 0x40;

/** A lock that a process answers for, one that its process has left behind, or none. */
type Found = "held" | "left" | "none";

/**
 * An exclusive lock: a listening socket at a path. The kernel closes it however its process ends, and knows it in every
 * container that shares the folder. So a lock that answers is held, and any other is left over.
 *
 * Node has no such sockets on Windows. There, the lock is a file that no other process can open, and that the
 * system deletes when its process closes it or ends.
 */
export class FolderLock {
  private released: Promise<void> | undefined;

  private constructor(private readonly unlock: () => Promise<void>) {}

  /** Takes the lock at a path; undefined if a running process holds it or is about to take it. */
  static async take(path: string): Promise<FolderLock | undefined> {
    if (process.platform === "win32") {
      const descriptor = openExclusively(path);
      return descriptor === undefined ? undefined : new FolderLock(async () => closeSync(descriptor));
    }
    // It listens before it has the lock's name: otherwise another process could find it silent.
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
    return (this.released ??= this.unlock());
  }
}

/** Removes a lock that nobody holds; false if another process is about to. */
async function removeLeftOver(path: string): Promise<boolean> {
  // One at a time, and after another look: a second one would remove what the first one has taken by now.
  const turn = await FolderLock.take(`${path}.left`);
  if (turn === undefined) return false;
  try {
    // Only here such a file is removed, so it cannot be another one by now. Where there is none, one may come.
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
  // The lock alone keeps no process alive.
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

/** Asks at a path whether a process has the lock. */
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

/** Calls `use` with a path that a socket can have: a longer one by a link to its folder. */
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
