import { appendFileSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { BatchPlace } from "./postingReader";

const FILE = "batches.trail";
const LINE = /^(?<link>(?<from>0x[\da-f]{64}) (?<number>\d+) (?<hash>0x[\da-f]{64}) (?<block>\d+)) (?<checksum>\d+)$/gm;

/**
 * Remembers which ancestor a long walk has reached from a batch, so that no later walk has to read the batches between
 * them. A batch's hash determines its ancestors, so a link stays true after a rollback.
 *
 * The file is only a cache. A line that is damaged or cannot be written costs a second reading of its batches.
 */
export class BatchTrail {
  private readonly links = new Map<string, BatchPlace>();
  private readonly path: string | undefined;

  /** @param directory Without one, the links are lost when the process ends. */
  constructor(directory?: string) {
    this.path = directory && join(directory, FILE);
    const text = this.withFile((path) => readFileSync(path, "latin1")) ?? "";
    for (const { groups = {} } of text.matchAll(LINE)) {
      const { link = "", from = "", number = "", hash = "", block = "", checksum } = groups;
      if (`${crc32(link)}` !== checksum) continue;
      this.links.set(from, { number: BigInt(number), hash, blockNumber: BigInt(block) });
    }
  }

  ancestorOf({ hash }: BatchPlace): BatchPlace | undefined {
    return this.links.get(hash);
  }

  add(from: BatchPlace, ancestor: BatchPlace): void {
    if (this.links.has(from.hash)) return;
    this.links.set(from.hash, ancestor);
    const link = `${from.hash} ${ancestor.number} ${ancestor.hash} ${ancestor.blockNumber}`;
    // The line break comes first, so that it ends a line that a crash has cut off.
    this.withFile((path) => appendFileSync(path, `\n${link} ${crc32(link)}`));
  }

  /** Forgets all links, once their batches have been executed. */
  clear(): void {
    if (this.links.size === 0) return;
    this.links.clear();
    this.withFile((path) => rmSync(path));
  }

  private withFile<Result>(use: (path: string) => Result): Result | undefined {
    try {
      return this.path === undefined ? undefined : use(this.path);
    } catch {
      return undefined;
    }
  }
}
