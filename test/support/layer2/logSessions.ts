import { Client } from "pg";
import type { LogSession, LogStore, SequencerLog } from "../../../relayer/layer2/sequencer/storage/logPort";
import { orAborted } from "../../../runtime/async/abort";
import type { Clock } from "../../../runtime/ports";
import { systemClock } from "../../../runtime/systemClock";
import { until } from "../until";

export const bytesOf = (...texts: readonly string[]): Uint8Array[] =>
  texts.map((text) => Uint8Array.from(Buffer.from(text)));

/** A clock that a test can move ahead, and whose timers it can hold, as if the process were paused. */
export class PausableClock implements Clock {
  aheadMs = 0;
  private paused = Promise.resolve();
  resume = (): void => undefined;

  now = (): number => systemClock.now() + this.aheadMs;
  monotonic = (): number => systemClock.monotonic() + this.aheadMs;

  async sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
    await systemClock.sleep(milliseconds, signal);
    await orAborted(this.paused, signal);
  }

  pause(): this {
    this.paused = new Promise((resolve) => {
      this.resume = resolve;
    });
    return this;
  }
}

/** A session with a log, and what its listener has heard. */
export interface TestSession {
  readonly session: LogSession;
  readonly failures: unknown[];
  readonly lost: unknown[];
}

export async function beginSession(store: LogStore): Promise<TestSession> {
  const heard = { failures: new Array<unknown>(), lost: new Array<unknown>() };
  const session = await store.begin(
    {
      leaseChanged: () => undefined,
      failed: (error) => heard.failures.push(error),
      framesLost: (frame) => heard.lost.push(frame),
    },
    new AbortController().signal,
  );
  return { session, ...heard };
}

export async function openLog(session: LogSession): Promise<SequencerLog> {
  const log = await session.open();
  if (log === undefined) throw new Error("there is no log");
  return log;
}

/** Becomes the leader and creates a log whose first checkpoint is the text `state 0`. */
export async function createLog(session: LogSession): Promise<SequencerLog> {
  await until("the session acquires the lease", () => session.acquire());
  return (await session.create(0n, bytesOf("state ", "0")))([]);
}

/** Stores each text as one record, and all of them in one write. */
export function write(log: SequencerLog, ...texts: readonly string[]): Promise<void> {
  for (const record of bytesOf(...texts)) log.append(record);
  return log.durable();
}

/** Reads the records after a log's checkpoint number `at`, as texts. */
export async function textsOf(log: SequencerLog, at = 0, follows?: () => Promise<boolean>): Promise<readonly string[]> {
  const texts = new Array<string>();
  const checkpoint = log.checkpoints[at];
  if (checkpoint === undefined) throw new Error(`there is no checkpoint ${at}`);
  for await (const { records } of log.read(checkpoint, follows)) {
    texts.push(...records.map((record) => Buffer.from(record).toString()));
  }
  return texts;
}

/** Opens an administrator's connection, runs `use`, and closes the connection, which rolls back an open transaction. */
export async function asAdmin<Result>(url: string, use: (client: Client) => Promise<Result>): Promise<Result> {
  const client = new Client(url);
  await client.connect();
  return use(client).finally(() => client.end());
}

/** Runs one statement as an administrator, and returns its rows. */
export const sql = (url: string, text: string, ...values: unknown[]): Promise<Record<string, unknown>[]> =>
  asAdmin(url, async (client) => (await client.query(text, values)).rows);

/** Lets the lease of a term run out, as it does five seconds after its holder has stopped. */
export const expire = (url: string, scope: string, term = 1): Promise<unknown> =>
  sql(url, "update sequencer_leases set expires_at = now() where scope = $1 and term = $2", scope, term);
