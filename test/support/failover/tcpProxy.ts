import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { freePort } from "../../../devnet/nodes/nodes";

/** A TCP proxy on loopback that stands for the network between a client and a server. */
export class TcpProxy {
  /** While this is set, a connection falls silent for good once it carries data for which this returns true. */
  loses: ((data: Buffer) => boolean) | undefined;
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }, (client) => this.forward(client));
  private isPartitioned = false;

  private constructor(
    readonly port: number,
    private readonly target: () => number,
  ) {}

  /** @param target Returns the server's port. It is called for each new connection. */
  static async start(target: () => number): Promise<TcpProxy> {
    const proxy = new TcpProxy(await freePort(), target);
    await once(proxy.server.listen(proxy.port, "127.0.0.1"), "listening");
    return proxy;
  }

  /** Stops forwarding in both directions without closing any connection, so that both sides only notice silence. */
  partition(): void {
    this.isPartitioned = true;
    for (const socket of this.sockets) socket.pause();
  }

  /** Ends the partition. What was sent during it now arrives late, as it does when TCP retransmits. */
  heal(): void {
    this.isPartitioned = false;
    this.loses = undefined;
    for (const socket of this.sockets) socket.resume();
  }

  /** Closes all open connections. */
  disconnect(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  async close(): Promise<void> {
    this.disconnect();
    await once(this.server.close(), "close");
  }

  private forward(client: Socket): void {
    const server = connect({ port: this.target(), host: "127.0.0.1", noDelay: true });
    let isLost = false;
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      this.sockets.add(from);
      from.on("data", (data: Buffer) => {
        isLost ||= this.loses?.(data) === true;
        if (!isLost) to.write(data);
      });
      from.on("error", () => undefined);
      from.on("close", () => {
        this.sockets.delete(from);
        to.end();
      });
      if (this.isPartitioned) from.pause();
    }
  }
}
