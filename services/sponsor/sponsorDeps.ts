import type { Follower } from "../../relayer/layer2/follower/follower";
import type { RollupRunner } from "../../relayer/layer2/runFollower";
import { orAborted, within } from "../../runtime/async/abort";
import type { Client } from "../../runtime/http/client";
import { subscriberOf } from "../../runtime/http/clientIp";
import { HttpError } from "../../runtime/http/httpError";
import type { Log } from "../../runtime/log/log";
import type { Clock, StateReader } from "../../runtime/ports";
import type { SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { Budget } from "./budget";
import type { SponsorAccount } from "./sponsorAccount";
import type { SponsorConfig } from "./sponsorConfig";
import type { SponsorDb } from "./sponsorTables";

/** The dependencies that all of the sponsor's tasks share. */
export interface SponsorDeps {
  readonly config: SponsorConfig;
  /** Address of `Rollup`. */
  readonly rollup: string;
  readonly db: SponsorDb;
  readonly budget: Budget;
  readonly account: SponsorAccount;
  /**
   * The sponsor's own layer 2 follower, which re-executes the posted batches. It is the only source that the sponsor
   * trusts for the withdrawals and transactions that it pays for.
   */
  readonly runner: Pick<RollupRunner, "between" | "readers">;
  readonly reader: StateReader;
  readonly sequencer: SequencerApi;
  readonly clock: Clock;
  readonly log: Log;
}

/** The sender of a request to the sponsor. */
export type Requester = Pick<Client, "id" | "address">;

/** Returns the key of a requester's share of the daily budgets, which is its IPv4 address or its IPv6 /48. */
export const shareOf = ({ address }: Requester): string => subscriberOf(address);

/** Maximum time that an API request waits for the follower. */
const REQUEST_MS = 5_000;

/** Reads the follower's state for a request. Throws BUSY while the follower starts or catches up. */
export async function readForRequest<Result>(
  { runner }: Pick<SponsorDeps, "runner">,
  read: (node: Follower, signal: AbortSignal) => Result | Promise<Result>,
  closing: AbortSignal,
): Promise<Result> {
  const found = await within(REQUEST_MS, closing, (signal) =>
    orAborted(
      runner.between(async (node) => (signal.aborted ? undefined : { result: await read(node, signal) })),
      signal,
    ),
  ).catch(() => undefined);
  if (found === undefined) throw new HttpError(503, "BUSY", "The sponsor has not synced layer 2 yet. Try again later.");
  return found.result;
}

/** Waits for all tasks, and rejects with the first failure. */
export async function settleAll(tasks: readonly Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(tasks)).find((each) => each.status === "rejected");
  if (failed !== undefined) throw failed.reason;
}
