import { Readable } from "node:stream";
import type { FastifyInstance } from "fastify";
import { hexlify } from "ethers";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { clientIp } from "../../../runtime/http/clientIp";
import { HttpError, notFound, parseRequest } from "../../../runtime/http/httpError";
import { toJson, storable } from "../../../runtime/json";
import { prunedField } from "../../store/retention/prunedField";
import { rollupSeries } from "../../store/retention/watermarks";
import type { Store } from "../../store/store";
import type { SnapshotFiles } from "../follower/snapshots/snapshotFiles";
import { NODE_PAGE, certificatesQuery, entriesQuery, type RollupProgress } from "../follower/nodeMessages";

/** Concurrent snapshot downloads, in total and per IP address. */
const MAX_READERS = 64;
const MAX_READERS_PER_IP = 8;

export interface NodeRoutesDeps {
  readonly rollup: RollupTarget;
  readonly store: Pick<Store, "rollup" | "retention">;
  /** Absent if no snapshots are written. */
  readonly snapshots?: Pick<SnapshotFiles, "newest">;
  /** Undefined if this process does not follow the rollup, or has not polled it yet. */
  readonly progress?: () => Promise<RollupProgress | undefined>;
}

/**
 * Registers a rollup node's public HTTP routes, which serve its progress, certificates, L1 queue entries and newest
 * snapshot. Peers verify the data that they download.
 */
export function nodeRoutes(app: FastifyInstance, { rollup, store, snapshots, progress }: NodeRoutesDeps): void {
  app.get("/rollup/progress", async () => {
    const found = await progress?.();
    if (found === undefined) {
      throw notFound("NOT_FOLLOWED", "This node does not follow the rollup, or has not started following it yet.");
    }
    return toJson(found);
  });

  app.get("/rollup/certificates", async (request) => {
    const { after } = parseRequest(certificatesQuery, request.query);
    const certificates = toJson(await store.rollup.certificates(rollup, after, { own: true, limit: NODE_PAGE }));
    return { certificates, ...(await prunedField(store.retention, rollupSeries(rollup, "batch"), after + 1n)) };
  });

  app.get("/rollup/entries", async (request) => {
    const { from, limit } = parseRequest(entriesQuery, request.query);
    const entries = await store.rollup.entries(rollup, from, storable(from + BigInt(limit)));
    return {
      entries: [...entries].map(([number, entry]) => ({ number: number.toString(), entry: hexlify(entry) })),
      ...(await prunedField(store.retention, rollupSeries(rollup, "entry"), from)),
    };
  });

  const readers = new Set<{ readonly client: string }>();
  // Disable HEAD, because a HEAD request would read the whole file without sending any of it.
  app.get("/rollup/snapshot", { exposeHeadRoute: false }, async ({ ip }, reply) => {
    const client = clientIp(ip);
    const countFromIp = [...readers].filter((reader) => reader.client === client).length;
    if (readers.size >= MAX_READERS || countFromIp >= MAX_READERS_PER_IP) {
      throw new HttpError(
        429,
        "TOO_MANY_REQUESTS",
        "Too many snapshot downloads are in progress. Use another node, or try again later.",
      );
    }
    const reader = { client };
    readers.add(reader);
    reply.raw.once("close", () => readers.delete(reader));
    const found = await snapshots?.newest();
    if (found === undefined) throw notFound("NO_SNAPSHOT", "This node has no snapshot. Use another node.");
    return reply.type("application/octet-stream").send(Readable.from(found));
  });
}
