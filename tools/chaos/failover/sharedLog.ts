import { randomBytes } from "node:crypto";
import { freePort } from "../../../devnet/nodes/nodes";
import { startHaproxy } from "../../../devnet/site/haproxy";
import { ReplicatedPostgres } from "../../../test/support/failover/replicatedPostgres";

const DATABASE = "sequencer";

/** The database that two sequencers share, and the reverse proxy that finds their leader. */
export interface SharedLog {
  /** The URL of the database. */
  readonly postgres: string;
  /** The URL at which the leader is reached. */
  readonly url: string;
  /** The ports on which the proxy expects the sequencers. */
  readonly ports: readonly [number, number];
  stop(): Promise<void>;
}

/**
 * Starts PostgreSQL with a synchronous replica, and the shipped HAProxy configuration. Only the proxy's private address
 * is used, because the public one would replace the IP addresses that simulated players claim to have. The
 * database is not kept after the run.
 * @param leaderPort The port of that private address.
 */
export async function startSharedLog(leaderPort: number): Promise<SharedLog> {
  const at = (port: number): string => `127.0.0.1:${port}`;
  const database = await ReplicatedPostgres.start(1);
  await database.createDatabase(DATABASE);
  const ports = [await freePort(), await freePort()] as const;
  const tokenSecret = randomBytes(32).toString("hex");
  const unused = { port: await freePort(), webServers: [at(await freePort())], tokenSecret };
  const proxy = await startHaproxy({ sequencers: ports.map(at), leader: at(leaderPort), ...unused });
  return {
    postgres: database.urlOf(DATABASE),
    url: `http://${at(leaderPort)}`,
    ports,
    stop: async () => void (await Promise.all([proxy.stop(), database.stop()])),
  };
}
