import { createHash } from "node:crypto";
import { open, type FileHandle } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { WebSocketServer, type WebSocket } from "ws";
import { secp256k1 } from "./secp256k1";

// The yardstick of `npm run bench -- tables`. This server does the least that a durable, authenticated move needs: it
// recovers the signer, appends the move to a log with group commit, replies, and pushes the board to the opponent.

interface Table {
  readonly board: number[];
  readonly sockets: WebSocket[];
}

/** A move consists of the recovery ID, the 64-byte signature, and the signed body, whose first byte is the cell. */
const BODY_START = 65;

/** Appends records to a file. The records that arrive during one flush share the next one. */
class Log {
  private records: Buffer[] = [];
  private callbacks: (() => void)[] = [];
  private isFlushing = false;

  constructor(private readonly file: FileHandle) {}

  append(record: Buffer, onDurable: () => void): void {
    this.records.push(record);
    this.callbacks.push(onDurable);
    if (!this.isFlushing) void this.flush();
  }

  private async flush(): Promise<void> {
    this.isFlushing = true;
    while (this.records.length > 0) {
      const { records, callbacks } = this;
      this.records = [];
      this.callbacks = [];
      await this.file.write(Buffer.concat(records));
      await this.file.datasync();
      for (const callback of callbacks) callback();
    }
    this.isFlushing = false;
  }
}

async function main(logPath: string): Promise<void> {
  const log = new Log(await open(logPath, "w"));
  const tables = new Map<string, Table>();
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 }, () => {
    process.send?.((server.address() as AddressInfo).port);
  });
  server.on("connection", (socket, { url = "" }) => {
    const [, name = "", key = ""] = url.split("/");
    const publicKey = Buffer.from(key, "hex");
    const table = tables.get(name) ?? { board: Array<number>(9).fill(0), sockets: [] };
    const seat = table.sockets.push(socket);
    tables.set(name, table);
    socket.on("close", () => tables.delete(name));
    socket.on("message", (data) => {
      const { id, submit } = JSON.parse(String(data)) as { readonly id: number; readonly submit: string };
      const bytes = Buffer.from(submit, "hex");
      const digest = createHash("sha256").update(bytes.subarray(BODY_START)).digest();
      const signer = secp256k1.ecdsaRecover(bytes.subarray(1, BODY_START), bytes[0] as number, digest, true);
      if (!publicKey.equals(signer)) throw new Error("a move has a forged signature");
      table.board[bytes[BODY_START] as number] = seat;
      const push = JSON.stringify({ event: "session", board: table.board });
      log.append(bytes, () => {
        table.sockets[2 - seat]?.send(push);
        socket.send(JSON.stringify({ id, hash: digest.toString("hex") }));
      });
    });
  });
  process.on("disconnect", () => process.exit(0));
}

void main(process.argv[2] as string);
