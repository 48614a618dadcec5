import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client, type QueryResultRow } from "pg";
import { endWithParent } from "../../../devnet/endWithParent";
import { freePort } from "../../../devnet/nodes/nodes";
import { postgresPrograms } from "../store/postgres";
import { temporaryFolder } from "../temporaryFolder";
import { LONG_WAIT, until } from "../until";

interface Server {
  readonly port: number;
  readonly process: ChildProcess;
  readonly exited: Promise<unknown>;
}

const SETTINGS = `
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
shared_buffers = 32MB
wal_keep_size = 1GB
wal_retrieve_retry_interval = 100ms
restart_after_crash = off
synchronous_standby_names = '*'
`;

/** PostgreSQL does not run as root. The account `nobody` exists on every Linux and macOS system. */
const idOf = (flag: string): number => Number(execFileSync("id", [flag, "nobody"]));
const account = (): { uid?: number; gid?: number } =>
  process.getuid?.() === 0 ? { uid: idOf("-u"), gid: idOf("-g") } : {};

/**
 * A PostgreSQL primary with a chain of streaming replicas, each of which follows the server before it. A commit waits
 * for the first replica. The primary can fail once for each replica.
 */
export class ReplicatedPostgres {
  private output = "";
  /** The primary comes first. */
  private readonly servers: Server[] = [];

  static async start(replicas: number): Promise<ReplicatedPostgres> {
    const programs = await postgresPrograms();
    const folder = temporaryFolder("replicas-");
    const database = new ReplicatedPostgres();
    chmodSync(folder, 0o777);
    const options = { ...account(), cwd: folder };
    execFileSync(
      join(programs, "initdb"),
      ["-D", "0", "-U", "admin", "-A", "trust", "-E", "UTF8", "--no-locale", "-N"],
      options,
    );
    appendFileSync(join(folder, "0/postgresql.conf"), SETTINGS);
    // The package has no `pg_basebackup`, but a copy of a stopped server is a valid base backup.
    for (let at = 1; at <= replicas; at++) {
      execFileSync("cp", ["-Rp", "0", `${at}`], options);
      writeFileSync(join(folder, `${at}/standby.signal`), "");
    }
    for (let at = 0; at <= replicas; at++) {
      const port = await freePort();
      const upstream = database.servers.at(-1);
      const follow = upstream ? ["-c", `primary_conninfo=host=127.0.0.1 port=${upstream.port} user=admin`] : [];
      const child = spawn(join(programs, "postgres"), ["-D", `${at}`, "-p", `${port}`, ...follow], options);
      child.stderr.on("data", (data: Buffer) => {
        database.output = `${database.output}${data}`.slice(-4_000);
      });
      endWithParent(child);
      database.servers.push({ port, process: child, exited: once(child, "exit") });
    }
    await database.untilReplicating("sync");
    return database;
  }

  /** The port of the current primary. */
  get port(): number {
    return this.primary.port;
  }

  /** Creates a database and a role of the same name that owns it. */
  async createDatabase(name: string): Promise<void> {
    await this.query(`create role ${name} login`);
    await this.query(`create database ${name} owner ${name}`);
  }

  /** Returns the URL of a database that `createDatabase` made. */
  urlOf(name: string, port = this.port): string {
    return `postgres://${name}@127.0.0.1:${port}/${name}`;
  }

  /** Runs a statement as a superuser, by default on the primary. */
  async query<Row extends QueryResultRow>(
    text: string,
    database = "postgres",
    port = this.port,
  ): Promise<readonly Row[]> {
    const client = new Client(`postgres://admin@127.0.0.1:${port}/${database}`);
    await client.connect();
    try {
      return (await client.query<Row>(text)).rows;
    } finally {
      await client.end();
    }
  }

  /** Lets the primary, and each server that succeeds it, confirm commits that no replica has yet. */
  async makeAsynchronous(): Promise<void> {
    for (const { port } of this.servers) {
      await this.query("alter system set synchronous_standby_names = ''", "postgres", port);
      await this.query("select pg_reload_conf()", "postgres", port);
    }
    await this.untilReplicating("async");
  }

  /** Stops replication, runs `meanwhile`, crashes the primary with whatever only it has, and promotes its replica. */
  async failOver(meanwhile: () => Promise<unknown>): Promise<void> {
    const [sender] = await this.query<{ pid: number }>("select pid from pg_stat_replication");
    process.kill(sender!.pid, "SIGSTOP");
    try {
      await meanwhile();
    } finally {
      // When one of its processes is killed, the server ends all others without a checkpoint, and exits.
      process.kill(sender!.pid, "SIGKILL");
    }
    await this.primary.exited;
    this.servers.shift();
    await this.query("select pg_promote()");
  }

  async stop(): Promise<void> {
    for (const server of this.servers) server.process.kill("SIGQUIT");
    await Promise.all(this.servers.map(({ exited }) => exited));
  }

  private get primary(): Server {
    return this.servers[0]!;
  }

  private async untilReplicating(mode: "sync" | "async"): Promise<void> {
    const replicas = `select from pg_stat_replication where state = 'streaming' and sync_state = '${mode}'`;
    await until(
      `PostgreSQL has a replica in ${mode} mode`,
      async () => (await this.query(replicas).catch(() => [])).length === 1,
      { ...LONG_WAIT, details: () => this.output },
    );
  }
}
