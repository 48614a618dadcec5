import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";

/** Connection parameters that pgbouncer accepts by default. */
const TAKEN = /^(user|database|client_encoding|datestyle|timezone|standard_conforming_strings|application_name)$/i;
const NOTIFICATION = "A".charCodeAt(0);

export interface Pooler {
  /** URL of the database through the pooler. */
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Starts a proxy of a PostgreSQL server that behaves like pgbouncer: it refuses unknown connection parameters, and in
 * transaction mode it delivers no notifications.
 */
export async function startPooler(database: string, mode: "session" | "transaction"): Promise<Pooler> {
  const { hostname, port } = new URL(database);
  const sockets = new Set<Socket>();
  const server = createServer((client) => {
    sockets.add(client);
    client.on("error", () => undefined);
    client.once("data", (startup: Buffer) => {
      const rejected = parametersOf(startup).find((name) => !TAKEN.test(name));
      if (rejected !== undefined) return void client.end(rejection(`unsupported startup parameter: ${rejected}`));
      const upstream = connect(Number(port), hostname);
      sockets.add(upstream);
      upstream.on("error", () => client.destroy());
      upstream.on("close", () => client.destroy());
      client.on("close", () => upstream.destroy());
      upstream.write(startup);
      client.pipe(upstream);
      if (mode === "session") return void upstream.pipe(client);
      const messages = messageReader((message) => message[0] !== NOTIFICATION && client.write(message));
      upstream.on("data", messages);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = new URL(database);
  url.port = `${(server.address() as AddressInfo).port}`;
  return {
    url: url.href,
    async close() {
      for (const socket of sockets) socket.destroy();
      server.close();
      await once(server, "close");
    },
  };
}

/** Returns the parameter names in a startup message: length, version, then pairs of zero-terminated strings. */
function parametersOf(startup: Buffer): readonly string[] {
  const words = startup.subarray(8).toString().split("\0");
  return words.filter((word, index) => index % 2 === 0 && word !== "");
}

/** Splits a server's answers into messages: a type, then a length that includes itself. */
function messageReader(hear: (message: Buffer) => void): (data: Buffer) => void {
  let rest = Buffer.alloc(0);
  return (data) => {
    rest = Buffer.concat([rest, data]);
    while (rest.length >= 5 && rest.length > rest.readUInt32BE(1)) {
      const length = 1 + rest.readUInt32BE(1);
      hear(rest.subarray(0, length));
      rest = rest.subarray(length);
    }
  };
}

function rejection(message: string): Buffer {
  const fields = Buffer.from(`SFATAL\0C08P01\0M${message}\0\0`);
  const head = Buffer.alloc(5);
  head.write("E");
  head.writeUInt32BE(4 + fields.length, 1);
  return Buffer.concat([head, fields]);
}
