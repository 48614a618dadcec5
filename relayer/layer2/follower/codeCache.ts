import { openSync, readSync, unlinkSync, writeSync } from "node:fs";
import { join } from "node:path";
import { LRUCache } from "lru-cache";

/** The maximum number of rules contracts whose bytecode is cached in memory, which takes at most 50 MB. */
const IN_MEMORY = 2_048;

/**
 * Caches the bytecode of rules contracts by address. Bytecode that does not fit in memory overflows into a temporary
 * file, which is created when it is first needed and disappears with the process.
 *
 * A poster who lists thousands of games can make every call miss the memory. Reading the file then takes microseconds,
 * whereas a database query would take longer than the batch rate limit charges for the call.
 */
export class CodeCache {
  private readonly recent: LRUCache<string, Uint8Array>;
  private readonly places = new Map<string, { readonly position: number; readonly length: number }>();
  private file: number | undefined;
  private end = 0;

  /** @param directory An existing directory for the temporary file. Without one, the overflow is dropped. */
  constructor(
    private readonly directory?: string,
    inMemory = IN_MEMORY,
  ) {
    this.recent = new LRUCache({ max: inMemory, dispose: (code, address) => this.overflow(address, code) });
  }

  get(address: string): Uint8Array | undefined {
    const [recent, place] = [this.recent.get(address), this.places.get(address)];
    if (recent !== undefined || place === undefined || this.file === undefined) return recent;
    const code = Buffer.allocUnsafeSlow(place.length);
    if (readSync(this.file, code, place) !== place.length) return undefined;
    this.recent.set(address, code);
    return code;
  }

  set(address: string, code: Uint8Array): void {
    this.recent.set(address, code);
  }

  private overflow(address: string, code: Uint8Array): void {
    if (this.directory === undefined || this.places.has(address)) return;
    try {
      this.file ??= openTemporary(join(this.directory, "rules.tmp"));
      if (writeSync(this.file, code, 0, code.length, this.end) !== code.length) return;
    } catch {
      // The database still has the bytecode. A full disk is reported when the follower saves its state.
      return;
    }
    this.places.set(address, { position: this.end, length: code.length });
    this.end += code.length;
  }
}

/** Creates a file and removes its name, so that the operating system frees it however the process ends. */
function openTemporary(path: string): number {
  const file = openSync(path, "w+");
  unlinkSync(path);
  return file;
}
