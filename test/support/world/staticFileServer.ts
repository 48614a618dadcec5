import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { GridParcel } from "../../../protocol/api/grid";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { type FileId } from "../../../protocol/files/cid";
import { jsonFile, type Scene } from "../../../protocol/files/scene";

/** A host that serves whatever it is given, as a stranger's may. */
export class StaticFileServer {
  readonly blocks = new Map<string, Uint8Array>();
  readonly parcels = new Map<string, GridParcel>();
  readonly asked: string[] = [];
  private readonly server = createServer(({ url = "" }, response) => {
    const { pathname, searchParams } = new URL(url, this.origin);
    const [x = 0, y = 0, radius = 0] = ["x", "y", "radius"].map((name) => Number(searchParams.get(name)));
    const near = [...this.parcels.values()].filter(
      (each) => Math.max(Math.abs(each.x - x), Math.abs(each.y - y)) <= radius,
    );
    const body =
      pathname === "/grid" && near.length > 0 ? JSON.stringify(near) : this.blocks.get(pathname.slice("/ipfs/".length));
    this.asked.push(pathname);
    response.writeHead(body === undefined ? 404 : 200, { "access-control-allow-origin": "*" }).end(body);
  });

  static async start(): Promise<StaticFileServer> {
    const host = new StaticFileServer();
    await once(host.server.listen(0, "127.0.0.1"), "listening");
    return host;
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  pin(file: Uint8Array): FileId {
    for (const { cid, bytes } of blocksOf(file)) this.blocks.set(cid, bytes);
    return fileIdOf(file);
  }

  /** Puts models into the middle of a parcel. */
  build(
    x: number,
    y: number,
    models: readonly Partial<Scene["models"][number]>[],
    more: Partial<GridParcel> = {},
  ): void {
    const placed = models.map((model) => ({ at: [0, 0, 0], turn: 0, ...model })) as Scene["models"];
    const name = `Place ${x} ${y}`;
    const scene = this.pin(jsonFile({ name, models: placed, tables: [] }));
    this.parcels.set(`${x},${y}`, { x, y, id: "1", scene, name, isBlocked: false, isForSale: false, ...more });
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }
}
