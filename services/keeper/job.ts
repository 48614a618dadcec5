import { formatEther } from "ethers";
import type { FastifyInstance } from "fastify";
import type { Store } from "../../relayer/store/store";
import type { VisitorRpc } from "../../runtime/chain/endpoints/visitorRpc";
import { RelayerError } from "../../runtime/errors";
import type { Log } from "../../runtime/log/log";
import type { Clock, GasMarket, TxManager } from "../../runtime/ports";
import type { StoreSchema } from "../../runtime/sql/migrate";
import { RESERVE_GAS } from "../../runtime/txManager/fees/gasLimit";
import type { SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { Worker } from "./runRounds";

/** What the keeper provides to all of its jobs. */
export interface KeeperDeps {
  /** The ID of the home chain. */
  readonly chainId: bigint;
  /** Sends a GET request to the indexer and returns the parsed response. `path` is relative to `/api`. */
  readonly ask: <Result>(path: string, signal: AbortSignal) => Promise<Result>;
  readonly request: (method: string, params: readonly unknown[], signal: AbortSignal) => Promise<unknown>;
  /** Makes the RPC calls that a request can cause without paying the keeper. */
  readonly visitors: Pick<VisitorRpc, "request">;
  readonly sequencer: Pick<SequencerApi, "leaf" | "proof" | "submit">;
  readonly txManager: TxManager & GasMarket;
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
}

/** Work that the keeper does for one contract. */
export interface KeeperJob {
  /** The name of the contract in the deployment file. Without that contract, the job does not start. */
  readonly contract: string;
  /** The tables that the job keeps in the keeper's database. */
  readonly schema?: StoreSchema;
  /** Adds the job's routes to the keeper's server. `closing` aborts when the server closes. */
  readonly addRoutes?: (api: FastifyInstance, deps: KeeperDeps, address: string, closing: AbortSignal) => void;
  /** Prepares the work that the job does in each of its rounds. */
  readonly open?: (deps: KeeperDeps, address: string) => Promise<Worker>;
}

/** Calls a view function that returns one number. */
export async function readNumber(
  deps: Pick<KeeperDeps, "request">,
  to: string,
  data: string,
  signal: AbortSignal,
): Promise<bigint> {
  return BigInt(`${await deps.request("eth_call", [{ to, data }, "latest"], signal)}`);
}

/**
 * Returns the balance that calls for strangers must leave. Such a call pays the keeper only if it behaves as simulated,
 * so a series of bad ones must not take the gas for revenue and governance.
 */
export const dutyReserve = (gasPrice: bigint): bigint => RESERVE_GAS * gasPrice;

/**
 * Throws unless the keeper's balance exceeds `reserve` by twice `cost`. A transaction that the keeper cannot pay for
 * would block all later nonces.
 */
export async function requireGasBalance(
  deps: Pick<KeeperDeps, "request" | "txManager">,
  cost: bigint,
  signal: AbortSignal,
  reserve = 0n,
) {
  const { address } = deps.txManager;
  if (BigInt(`${await deps.request("eth_getBalance", [address, "latest"], signal)}`) >= reserve + 2n * cost) return;
  throw new RelayerError(
    "CONFIG_INVALID",
    `The keeper's balance is too low to pay for gas. Send ${formatEther(reserve + 10n * cost)} BNB to ${address}.`,
  );
}
