import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import type { FastifyInstance } from "fastify";
import { VisitorRpc, type VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import { DiskReserve } from "../../runtime/files/diskReserve";
import { clientOf, type Client } from "../../runtime/http/client";
import { listen } from "../../runtime/http/listen";
import type { Closable, Started } from "../../runtime/lifecycle";
import { configError } from "../../runtime/config/settings";
import type { Log } from "../../runtime/log/log";
import { systemClock as clock } from "../../runtime/systemClock";
import type { FilesConfig } from "./filesConfig";
import { buildFiles } from "./filesApi";
import { FileServer } from "./fileServer";
import { WITHOUT_WORLD, chainAt, indexerAt, type Endpoint } from "./pinning/sources";
import { openBucket } from "./openBucket";
import { createSeeder } from "./torrent/seeder";

export interface FilesSources {
  /** Origin of the indexer's API. Undefined if the network has no world, so that only the files of games are served. */
  readonly indexer: string | undefined;
  readonly visitorRpc: VisitorRpcConfig;
  readonly addressOf: Endpoint["addressOf"];
  /** Adds further routes before the server listens. */
  readonly extend?: (app: FastifyInstance) => Promise<void>;
}

/** Starts a file server. Throws CONFIG_INVALID if a port is already in use. */
export async function startFiles(config: FilesConfig, sources: FilesSources, log: Log): Promise<Started> {
  const indexer = sources.indexer === undefined ? WITHOUT_WORLD : indexerAt(sources.indexer, config.owner);
  // The caches between a route and the chain know nothing of clients, so the client is kept in the async context.
  const rpc = VisitorRpc.of("files", sources.visitorRpc, clock);
  const clients = new AsyncLocalStorage<Client>();
  const request: Endpoint["request"] = (...call) => rpc.request(clients.getStore(), ...call);
  const chain = chainAt({ request, addressOf: sources.addressOf }, log);
  const fileServer = await FileServer.open(config, {
    bucket: await openBucket(config, log),
    disk: config.s3 === undefined ? new DiskReserve(config.directory, config) : undefined,
    indexer,
    chain,
    clock,
    log,
  });
  const app = buildFiles(fileServer);
  app.addHook("preHandler", (asked, _reply, done) => clients.run(clientOf(asked), done));
  await sources.extend?.(app);
  const address = await listen(app, config, "files.port");
  const seeder = await startSeeder(fileServer).catch(async (error: unknown): Promise<never> => {
    await app.close();
    throw error;
  });
  return { address, parts: fileServer.loops(), closables: [{ name: "files", close: () => app.close() }, ...seeder] };
}

async function startSeeder(fileServer: FileServer): Promise<readonly Closable[]> {
  const { seeding } = fileServer.settings;
  if (seeding === undefined) return [];
  const { server, close } = createSeeder(fileServer);
  await once(server.listen(seeding.port, seeding.host), "listening").catch((cause: unknown): never => {
    throw configError([`files.seeding: ${seeding.host}:${seeding.port} cannot be opened. Choose another port.`], cause);
  });
  return [{ name: "seeder", close }];
}
