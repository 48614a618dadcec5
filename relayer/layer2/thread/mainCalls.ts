import { chainOf, type RollupConfig } from "../../config/config";
import { unpackError, type PackedError } from "../../../runtime/threads/packedError";
import type { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";
import { endpointObserver } from "../../../runtime/chain/endpoints/observeEndpoints";
import type { Context, Reader } from "../../role/role";
import { rollupObserver } from "../follower/observeFollower";
import { ROLLUP_RECORDS } from "../layer2Store";
import { sequencerObserver } from "../sequencer/observeSequencer";
import { txManagerCalls } from "./remoteTxManager";
import { READS, type MainCalls } from "./threadCalls";

/** Offers the process's store, reader, keys, log and metrics to layer 2's thread. */
export function mainCalls(
  context: Context,
  { chainId, address }: RollupConfig,
): Omit<MainCalls, "checkpoint" | "sendToSockets"> {
  const { config, log, metrics, clock, store, signer, readers, txManagers } = context;
  return {
    ...bound(readers.get(chainId) as Reader, READS),
    ...bound(store.rollup, ROLLUP_RECORDS),
    ...bound(store.transactions, ["find"]),
    // Without a sender the thread is told of no account, and calls none of these.
    ...txManagerCalls(txManagers.get(chainId) as LeasedTxManager),
    signCertificate: async (certificate) =>
      signer && store.rollup.sign({ chainId, rollup: address }, certificate, signer),
    rollupEvent: withError(rollupObserver({ log, metrics, clock, chainId })),
    sequencerEvent: withError(sequencerObserver({ log, metrics, clock })),
    endpointEvent: endpointObserver(chainOf(config, chainId), context),
    logError: (error, message) => log.error({ error: unpackError(error) }, message),
  };
}

/** Some methods of an object, as functions. */
function bound<Source, Name extends keyof Source>(source: Source, names: readonly Name[]): Pick<Source, Name> {
  const functions = names.map((name) => [name, (source[name] as () => unknown).bind(source)]);
  return Object.fromEntries(functions) as Pick<Source, Name>;
}

/** Puts an event's error back, which travels beside it. */
function withError<Event>(observe: (event: Event) => void): (event: Event, error?: PackedError) => void {
  return (event, error) => observe(error === undefined ? event : { ...event, error: unpackError(error) });
}
