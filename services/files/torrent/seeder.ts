import { randomBytes } from "node:crypto";
import { createServer, type Server, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { anonymousClient, type Client } from "../../../runtime/http/client";
import type { Allowance } from "../allowance";
import type { FileStore } from "../store/fileStore";
import { PIECE_BYTES, bencode, type Torrent, type Torrents } from "./torrents";

const CONNECTIONS = { all: 200, perIp: 4 } as const;
const IDLE_TIMEOUT_MS = 60_000;
/** Maximum number of bytes that a peer may request at once. */
const PART_BYTES = 2 ** 14;
/** Maximum size of an incoming message. */
const MESSAGE_BYTES = 4_096;
const PROTOCOL = Buffer.from("\x13BitTorrent protocol");
/** The reserved bytes of the handshake, with the bit for the extension protocol (BEP 10) set. */
const EXTENSIONS = Buffer.from([0, 0, 0, 0, 0, 16, 0, 0]);
const MESSAGE = { unchoke: 1, bitfield: 5, request: 6, piece: 7, extended: 20 } as const;
/** Extension message ID of the BEP 10 handshake. */
const HANDSHAKE = 0;
/** Extension message ID of BEP 9 metadata messages sent to this server. */
const METADATA = 1;

interface Seeding {
  readonly torrents: Torrents;
  readonly store: FileStore;
  readonly allowance: Allowance;
}

/**
 * Creates a seed-only BitTorrent peer (BEP 3, 9 and 10). It responds to incoming connections, but never opens a
 * connection, downloads data or shares the addresses of other peers. A BitTorrent library would add outgoing
 * connections to unknown hosts.
 *
 * With `aria2c`, `ipfs` and `openssl` installed, `npx tsx test/services/files/judges.ts` checks that aria2 and Kubo can
 * download a file.
 */
export function createSeeder(seeding: Seeding): { readonly server: Server; close(): Promise<void> } {
  const id = Buffer.from(`-CG0001-${randomBytes(6).toString("hex")}`);
  const clients = new Map<Socket, string>();
  const server = createServer((socket) => {
    const client = anonymousClient(socket.remoteAddress ?? "");
    socket.on("error", () => undefined).setTimeout(IDLE_TIMEOUT_MS, () => socket.destroy());
    if ([...clients.values()].filter((each) => each === client.address).length >= CONNECTIONS.perIp) {
      return void socket.destroy();
    }
    clients.set(socket, client.address);
    // Errors are expected here, because a disconnect or a malformed message ends `serve` by throwing.
    void serve(socket, client, id, seeding)
      .catch(() => undefined)
      .finally(() => clients.delete(socket.destroy()));
  });
  server.maxConnections = CONNECTIONS.all;
  return {
    server,
    async close() {
      for (const socket of clients.keys()) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** Returns a function that reads an exact number of bytes from the socket, and throws if the connection ends first. */
function readerOf(socket: Socket): (length: number) => Promise<Buffer> {
  const chunks = socket[Symbol.asyncIterator]();
  let held = Buffer.alloc(0);
  return async (length) => {
    while (held.length < length) {
      const { done, value } = await chunks.next();
      if (done) throw new Error("the peer disconnected");
      held = Buffer.concat([held, value as Buffer]);
    }
    const bytes = held.subarray(0, length);
    held = held.subarray(length);
    return bytes;
  };
}

async function serve(
  socket: Socket,
  client: Client,
  id: Buffer,
  { torrents, store, allowance }: Seeding,
): Promise<void> {
  const read = readerOf(socket);
  const send = (type: number, ...parts: readonly Uint8Array[]): Promise<unknown> => {
    const message = Buffer.concat([Buffer.from([0, 0, 0, 0, type]), ...parts]);
    message.writeUInt32BE(message.length - 4);
    allowance.charge(client, message.length);
    return new Promise((resolve) => socket.write(message, resolve));
  };
  if (!allowance.allows(client) || !(await read(PROTOCOL.length)).equals(PROTOCOL)) return;
  const hash = (await read(28)).subarray(8);
  const torrent = await torrents.byHash(hash.toString("hex"));
  if (torrent === undefined) return;
  socket.write(Buffer.concat([PROTOCOL, EXTENSIONS, hash, id]));
  await read(id.length);
  const info = bencode(torrent.info);
  await send(MESSAGE.bitfield, bitfieldOf(torrent));
  await send(
    MESSAGE.extended,
    Buffer.from([HANDSHAKE]),
    bencode({ m: { ut_metadata: METADATA }, metadata_size: info.length }),
  );
  await send(MESSAGE.unchoke);
  let metadata = 0;
  let leafAt = -1;
  let leaf = undefined as Buffer | undefined;
  for (;;) {
    while (!socket.destroyed && !allowance.allows(client, 0.01)) await delay(250);
    const length = (await read(4)).readUInt32BE();
    if (length > MESSAGE_BYTES || socket.destroyed) return;
    const message = await read(length);
    if (message[0] === MESSAGE.request) {
      const from = message.readUInt32BE(1) * PIECE_BYTES + message.readUInt32BE(5);
      const size = message.readUInt32BE(9);
      if (Math.floor(from / BLOCK_BYTES) !== leafAt) {
        leafAt = Math.floor(from / BLOCK_BYTES);
        const { cid } = (await torrents.of(torrent.cid))?.leaves[leafAt] ?? {};
        leaf = cid === undefined ? undefined : await store.block(cid);
        allowance.charge(client, BLOCK_BYTES / 10);
      }
      const part = leaf?.subarray(from % BLOCK_BYTES, (from % BLOCK_BYTES) + size);
      if (size > PART_BYTES || part?.length !== size) return;
      await send(MESSAGE.piece, message.subarray(1, 9), part);
    } else if (message[0] === MESSAGE.extended) {
      const text = message.toString("latin1");
      if (message[1] === HANDSHAKE) metadata = Number(/11:ut_metadatai(\d{1,3})e/.exec(text)?.[1] ?? metadata);
      // Even the largest file's info dictionary fits into the first BEP 9 metadata piece.
      if (message[1] !== METADATA || metadata === 0 || !text.includes("8:msg_typei0e5:piecei0e")) continue;
      await send(
        MESSAGE.extended,
        Buffer.from([metadata]),
        bencode({ msg_type: 1, piece: 0, total_size: info.length }),
        info,
      );
    }
  }
}

function bitfieldOf({ size }: Torrent): Uint8Array {
  const pieces = Math.ceil(size / PIECE_BYTES);
  return Uint8Array.from({ length: Math.ceil(pieces / 8) }, (_, at) => 0xff00 >> Math.min(8, pieces - 8 * at));
}
