import type { RequestListener } from "node:http";
import { parseEther } from "ethers";
import fastify from "fastify";
import type { GridParcel } from "../../protocol/api/grid";
import type { NamedBy } from "../../protocol/api/fileServerApi";
import { fileIdOf } from "../../protocol/files/blocks";
import type { FileId } from "../../protocol/files/cid";
import { jsonFile } from "../../protocol/files/scene";
import { registerErrorHandlers } from "../../runtime/http/httpError";
import { systemClock } from "../../runtime/systemClock";
import { uploadFiles } from "../../sdk/files/uploadFiles";
import { filesSettings } from "../../services/files/filesConfig";
import { buildFiles } from "../../services/files/filesApi";
import { FileServer, type FileServerPorts, type FileServerSettings } from "../../services/files/fileServer";
import type { Lists, CreationRow } from "../../services/files/pinning/sources";
import { diskBucket } from "../../services/files/store/diskBucket";
import { addFileRoutes } from "../../services/web/fileRoutes";
import { temporaryFolder } from "./temporaryFolder";
import { listen } from "./endpoints/loopback";

export const [ALICE, BOB, CAROL] = ["a", "b", "c"].map((digit) => `0x${digit.repeat(40)}`) as [string, string, string];
export const { signal } = new AbortController();
const ignore = (): void => undefined;
const LOG = { error: ignore, warn: ignore, info: ignore };

/** Resolves to the code of a failure, or to "OK". */
export const codeOf = (done: Promise<unknown>): Promise<string> =>
  done.then(() => "OK").catch(({ code }: { code: string }) => code);

/** Hosts behind sites, over a chain and an index that are lists, and a clock that is a number. */
export class FileServerScene {
  parcels: GridParcel[] = [];
  creations: CreationRow[] = [];
  listings: Lists["listings"][number][] = [];
  blocked: string[] = [];
  readonly stakes = new Map<string, bigint>();
  isIndexerDead = false;
  now = 1;
  private readonly closers: (() => unknown)[] = [];

  /** Builds on the parcel (x, 0); returns the scene and its models. */
  build(x: number, models: readonly Uint8Array[], holder = ALICE, ids: readonly FileId[] = models.map(fileIdOf)) {
    const placed = ids.map((id) => ({ ...id, at: [0, 0, 0] as [number, number, number], turn: 0 }));
    const scene = jsonFile({ name: `Place ${x}`, models: placed, tables: [] });
    const parcel = { x, y: 0, id: `${100 + x}`, holder, scene: fileIdOf(scene), isBlocked: false, isForSale: false };
    this.parcels = [...this.parcels.filter((other) => other.x !== x), parcel];
    return [scene, ...models];
  }

  list(account: string, file: Uint8Array, cos = 1_000): void {
    this.listings.push({ account, ...fileIdOf(file) });
    this.stakes.set(account, parseEther(`${cos}`));
  }

  async serve(listener: RequestListener): Promise<string> {
    const { url, stop } = await listen(listener);
    this.closers.push(stop);
    return url;
  }

  async start(given: Partial<FileServerSettings> = {}, ports: Partial<FileServerPorts> = {}) {
    const settings = { ...filesSettings.parse({}), proxies: ["127.0.0.1"], ...given };
    const host = await FileServer.open(settings, { ...this.ports(), ...ports });
    const app = buildFiles(host);
    const web = fastify({ forceCloseConnections: true });
    const files = await app.listen({ host: "127.0.0.1", port: 0 });
    registerErrorHandlers(web, LOG);
    await addFileRoutes(web, { appDirectory: temporaryFolder("pages-"), files, fallback: settings });
    const url = await web.listen({ host: "127.0.0.1", port: 0 });
    this.closers.push(() => Promise.all([web.close(), app.close()]));
    const status = async (file: Uint8Array) =>
      (await fetch(`${url}/files/${fileIdOf(file).cid}`, { method: "HEAD" })).status;
    return {
      host,
      url,
      kill: () => app.close(),
      refresh: () => host.refresh(signal),
      put: (all: readonly Uint8Array[], namedBy: NamedBy) => codeOf(uploadFiles(url, all, namedBy, { pausesMs: [] })),
      statuses: (...all: Uint8Array[]) => Promise.all(all.map(status)),
      holds: (...all: Uint8Array[]) => all.map((file) => host.store.sizes.has(fileIdOf(file).cid)),
      grid: async () => (await (await fetch(`${url}/grid?x=0&y=0&radius=9`)).json()) as GridParcel[],
    };
  }

  async stop(): Promise<void> {
    for (const close of this.closers.splice(0)) await close();
  }

  private ports(): FileServerPorts {
    const indexed = async <Value>(value: Value): Promise<Value> =>
      this.isIndexerDead ? Promise.reject(new Error("dead")) : structuredClone(value);
    return {
      bucket: diskBucket(temporaryFolder("host-")),
      log: LOG,
      clock: { ...systemClock, now: () => this.now, monotonic: () => this.now },
      indexer: {
        lists: () => indexed({ parcels: this.parcels, creations: this.creations, listings: this.listings }),
        blocked: () => indexed(this.blocked),
        grid: () => indexed(this.parcels),
      },
      chain: {
        uriOf: async () => "",
        rulesOf: async () => ({ code: "0x", callGas: 0 }),
        sceneAt: async (x) => this.parcels.find((parcel) => parcel.x === x)?.scene,
        holds: async (account, id) => this.parcels.some((parcel) => parcel.id === id && parcel.holder === account),
        creationOf: async (id) => this.creations.find((creation) => creation.id === id),
        listingOf: async (account, cid) => this.listings.find((each) => each.account === account && each.cid === cid),
        stakeOf: async (account) => this.stakes.get(account) ?? 0n,
      },
    };
  }
}
