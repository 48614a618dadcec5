import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { FileId } from "../../../protocol/files/cid";
import type { Bans } from "../pinning/bans";
import type { FileStore } from "../store/fileStore";

/** Size of a torrent piece, which is a quarter of a leaf block. */
export const PIECE_BYTES = 2 ** 18;
const CACHED = 5_000;

type Bencoded = number | string | Uint8Array | readonly Bencoded[] | { readonly [key: string]: Bencoded };

/** Bencodes a value as specified in BEP 3. */
export function bencode(value: Bencoded): Buffer {
  const joined = (first: string, parts: readonly Bencoded[]) =>
    Buffer.concat([Buffer.from(first), ...parts.map(bencode), Buffer.from("e")]);
  if (typeof value === "number") return Buffer.from(`i${value}e`);
  if (typeof value === "string") return bencode(Buffer.from(value));
  if (value instanceof Uint8Array) return Buffer.concat([Buffer.from(`${value.length}:`), value]);
  if (Array.isArray(value)) return joined("l", value);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return joined("d", entries.flat());
}

/** The torrent of a file. It depends only on the file's content, so all file servers compute the same info hash. */
export interface Torrent extends FileId {
  readonly leaves: readonly FileId[];
  readonly info: Bencoded;
  /** Info hash, in hex. */
  readonly hash: string;
}

const sha1 = (bytes: Uint8Array): Buffer => createHash("sha1").update(bytes).digest();

/** Computes the torrents of a store's files. */
export class Torrents {
  /** CID of each seeded torrent, by info hash. */
  private readonly seeded = new Map<string, string>();
  /** Info hash of each seeded torrent, by CID. */
  private readonly hashes = new Map<string, string>();
  /** The files to seed whose info hash is not known yet. */
  private readonly waiting = new Set<string>();
  private readonly computed = new LRUCache<string, Torrent, readonly FileId[]>({
    max: CACHED,
    ignoreFetchAbort: true,
    fetchMethod: (cid, _stale, { context }) => this.compute(cid, context),
  });

  constructor(
    private readonly store: FileStore,
    private readonly bans: Bans,
  ) {}

  isComputed(cid: string): boolean {
    return this.computed.has(cid);
  }

  /** Returns the torrent of a file, or undefined if the file is not stored or is banned. */
  async of(cid: string): Promise<Torrent | undefined> {
    const leaves = this.bans.isServed(cid) ? await this.store.leavesOf(cid) : undefined;
    return leaves && this.computed.forceFetch(cid, { context: leaves });
  }

  async byHash(hash: string): Promise<Torrent | undefined> {
    const cid = this.seeded.get(hash);
    return cid === undefined ? undefined : this.of(cid);
  }

  /** Adds a file to those that `byHash` finds after the next {@link seed}, or removes it at once. */
  offer(cid: string, isOffered: boolean): void {
    if (isOffered) {
      if (!this.hashes.has(cid)) this.waiting.add(cid);
      return;
    }
    this.seeded.delete(this.hashes.get(cid) ?? "");
    this.hashes.delete(cid);
    this.waiting.delete(cid);
  }

  /** Reads each newly offered file to compute its info hash. */
  async seed(signal: AbortSignal): Promise<void> {
    for (const cid of this.waiting) {
      signal.throwIfAborted();
      const torrent = await this.of(cid);
      if (!this.waiting.delete(cid) || torrent === undefined) continue;
      this.seeded.set(torrent.hash, cid);
      this.hashes.set(cid, torrent.hash);
    }
  }

  private async compute(cid: string, leaves: readonly FileId[]): Promise<Torrent> {
    const pieces: Buffer[] = [];
    for await (const leaf of this.store.read(leaves)) {
      for (let at = 0; at < leaf.length; at += PIECE_BYTES) pieces.push(sha1(leaf.subarray(at, at + PIECE_BYTES)));
    }
    const size = leaves.reduce((sum, leaf) => sum + leaf.size, 0);
    // A small Buffer is a slice of a shared pool, all of which the cache would keep in memory.
    const hashes = new Uint8Array(Buffer.concat(pieces));
    const info = { length: size, name: cid, "piece length": PIECE_BYTES, pieces: hashes };
    return { cid, size, leaves, info, hash: sha1(bencode(info)).toString("hex") };
  }
}

/** Returns the `.torrent` file, with the file server at `origin` as both tracker and web seed (BEP 19). */
export const torrentFile = ({ cid, info }: Torrent, origin: string): Buffer =>
  bencode({ announce: `${origin}/announce`, info, "url-list": [`${origin}/files/${cid}`] });

/** Returns the magnet link, with each file server in `origins` as both tracker and web seed. */
export function magnetLink({ cid, size, hash }: Torrent, origins: readonly string[]): string {
  const sources = origins.flatMap((at) => [
    `tr=${encodeURIComponent(`${at}/announce`)}`,
    `ws=${encodeURIComponent(`${at}/files/${cid}`)}`,
    `xs=${encodeURIComponent(`${at}/torrents/${cid}`)}`,
  ]);
  return [`magnet:?xt=urn:btih:${hash}`, `dn=${cid}`, `xl=${size}`, ...sources].join("&");
}

/**
 * Returns a compact tracker response (BEP 23). The peer list contains only this server, or is empty if seeding is off.
 * It never reveals a visitor's address.
 */
export function announcement(seeding: { readonly address: string; readonly port: number } | undefined): Buffer {
  const peer = seeding ? [...seeding.address.split(".").map(Number), seeding.port >> 8, seeding.port & 255] : [];
  return bencode({ interval: 1_800, peers: Buffer.from(peer) });
}
