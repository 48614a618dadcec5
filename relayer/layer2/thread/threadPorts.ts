import type { ErrorLog } from "../../../runtime/http/httpError";
import { packError, type PackedError } from "../../../runtime/threads/packedError";
import type { GasMarket, TxManager } from "../../../runtime/ports";
import type { ThreadLink } from "../../../runtime/threads/threadLink";
import { BlockData } from "../../../runtime/chain/blocks/blockData";
import { BlockTime } from "../../../runtime/chain/blockTime";
import { EndpointPool, type Endpoint } from "../../../runtime/chain/endpoints/endpointPool";
import { median } from "../../../runtime/chain/endpoints/median";
import { quantity } from "../../../runtime/chain/endpoints/quantity";
import { systemClock } from "../../../runtime/systemClock";
import type { CertifierKey } from "../certifier/certifier";
import type { EmitRollup } from "../follower/followerEvents";
import { ROLLUP_PRUNING, ROLLUP_RECORDS, type Layer2Store } from "../layer2Store";
import type { RollupDeps } from "../runFollower";
import type { SendText } from "../sequencer/api/layer2Socket";
import type { EmitSequencer } from "../sequencer/sequencerEvents";
import { RemoteTxManager } from "./remoteTxManager";
import { READS, type Layer2Settings, type MainCalls } from "./threadCalls";

type Link = Pick<ThreadLink<MainCalls>, "ask" | "tell">;

/** The interfaces through which the L2 roles reach everything outside their thread. */
export interface ThreadPorts {
  readonly reader: RollupDeps["reader"];
  readonly store: Layer2Store;
  readonly signers: readonly CertifierKey[];
  readonly txManager: (TxManager & GasMarket) | undefined;
  /** Returns the median of the balances that the RPC endpoints report, so that no single one decides. */
  readonly balanceOf: (account: string, signal: AbortSignal) => Promise<bigint>;
  readonly emitRollup: EmitRollup;
  readonly emitSequencer: EmitSequencer;
  readonly log: ErrorLog;
  readonly sendToSockets: SendText;
}

/**
 * Creates ports that forward their calls to the main thread. Only balances, transaction data and blobs are
 * fetched directly in the L2 thread.
 */
export function threadPorts(link: Link, { chain, signers, sender }: Layer2Settings): ThreadPorts {
  const { chainId, endpoints, requestTimeoutMs: timeoutMs } = chain;
  const pool = new EndpointPool({ chainId, endpoints, timeoutMs, observe: (got) => link.tell("endpointEvent", got) });
  const data = new BlockData(chainId, pool);
  const blockTime = new BlockTime(chainId, { pollMs: chain.pollMs, clock: systemClock });
  return {
    reader: {
      chainId,
      ...remote(link, READS),
      get blockMs() {
        return blockTime.milliseconds;
      },
      finalized: async (signal) => {
        const block = await link.ask("finalized", signal);
        blockTime.note(block);
        return block;
      },
      fromBody: data.fromBody.bind(data),
      fromBlobs: data.fromBlobs.bind(data),
    },
    store: {
      rollup: remote(link, ROLLUP_RECORDS),
      retention: remote(link, ROLLUP_PRUNING),
      transactions: remote(link, ["find"]),
    },
    signers: signers.map((address) => ({
      address,
      sign: (it, signal) => link.ask("signCertificate", address, it, signal),
    })),
    txManager: sender === undefined ? undefined : new RemoteTxManager(sender, link),
    balanceOf: async (account, signal) => {
      const ask = async (endpoint: Endpoint): Promise<bigint> =>
        quantity(await endpoint.ask("eth_getBalance", [account, "latest"], signal), "balance");
      return median(await pool.survey(ask, signal));
    },
    emitRollup: (event) => link.tell("rollupEvent", ...apart(event)),
    emitSequencer: (event) =>
      event.kind === "accepted" ? link.tell("acceptedEvent", event) : link.tell("sequencerEvent", ...apart(event)),
    sendToSockets: (clients, text) => link.tell("sendToSockets", clients, text),
    log: { error: ({ error }, message) => link.tell("logError", packError(error), message) },
  };
}

/** Creates proxies for the named functions of the main thread. */
function remote<Name extends keyof MainCalls>(link: Link, names: readonly Name[]): Pick<MainCalls, Name> {
  const functions = names.map((name) => [name, (...given: Parameters<MainCalls[Name]>) => link.ask(name, ...given)]);
  return Object.fromEntries(functions) as Pick<MainCalls, Name>;
}

/** Separates an event from its error, because errors are not copied completely in messages between threads. */
function apart<Event extends object>(event: Event): [Event, PackedError?] {
  if (!("error" in event) || typeof event.error === "string") return [event];
  return [{ ...event, error: undefined }, packError(event.error)];
}
