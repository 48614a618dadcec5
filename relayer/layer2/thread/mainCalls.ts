import { chainOf, type RollupConfig } from "../../config/config";
import { unpackError, type PackedError } from "../../../runtime/threads/packedError";
import type { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";
import { endpointObserver } from "../../../runtime/chain/endpoints/observeEndpoints";
import type { Context, Reader } from "../../role/role";
import { rollupObserver } from "../follower/observeFollower";
import { ROLLUP_PRUNING, ROLLUP_RECORDS } from "../layer2Store";
import { sequencerObserver } from "../sequencer/observeSequencer";
import { txManagerCalls } from "./remoteTxManager";
import { READS, type MainCalls } from "./threadCalls";

/** Exposes the main thread's store, chain reader, keys, log and metrics to the L2 thread. */
export function mainCalls(context: Context, { chainId, address }: RollupConfig): Omit<MainCalls, "sendToSockets"> {
  const { config, log, metrics, clock, store, signers, readers, txManagers } = context;
  const observeSequencer = sequencerObserver({ log, metrics, clock });
  return {
    ...bound(readers.get(chainId) as Reader, READS),
    ...bound(store.rollup, ROLLUP_RECORDS),
    ...bound(store.retention, ROLLUP_PRUNING),
    ...bound(store.transactions, ["find"]),
    // Without a transaction manager, the L2 thread is given no sender address and never calls these.
    ...txManagerCalls(txManagers.get(chainId) as LeasedTxManager),
    signCertificate: async (key, certificate, signal) => {
      const signer = signers.find((each) => each.address === key);
      return signer && store.rollup.sign({ chainId, rollup: address }, certificate, signer, signal);
    },
    rollupEvent: withError(rollupObserver({ log, metrics, clock, chainId })),
    sequencerEvent: withError(observeSequencer),
    acceptedEvent: observeSequencer,
    endpointEvent: endpointObserver(chainOf(config, chainId), context),
    logError: (error, message) => log.error({ error: unpackError(error) }, message),
  };
}

/** Returns the named methods of an object as bound functions. */
function bound<Source, Name extends keyof Source>(source: Source, names: readonly Name[]): Pick<Source, Name> {
  const functions = names.map((name) => [name, (source[name] as () => unknown).bind(source)]);
  return Object.fromEntries(functions) as Pick<Source, Name>;
}

/** Wraps an event observer to reattach the event's error, which is sent between threads as a separate argument. */
function withError<Event>(observe: (event: Event) => void): (event: Event, error?: PackedError) => void {
  return (event, error) => observe(error === undefined ? event : { ...event, error: unpackError(error) });
}
