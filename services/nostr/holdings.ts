import type { Views } from "../../protocol/contractAbi";
import { GAME_ASSETS, type GameAssetsAbi } from "../../protocol/abi/gameAssets";
import { VisitorRpc, type Caller } from "../../runtime/chain/endpoints/visitorRpc";
import { fetcherOf } from "../../runtime/http/fetchFor";
import { isRateLimited } from "../../runtime/http/httpError";
import { siteRequest } from "../../runtime/http/httpRequest";
import type { Clock } from "../../runtime/ports";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { NostrConfig } from "./nostrConfig";

const TIMEOUT_MS = 4_000;
const MAX_RESPONSE_BYTES = 524_288;
/**
 * Maximum number of pages of items that are read for one owner on layer 2. An owner with more items may have to
 * withdraw a ticket to layer 1 before the key server finds it.
 */
const MAX_PAGES = 8;

const read = fetcherOf(
  (url, _signal, parts) => siteRequest(url, AbortSignal.timeout(TIMEOUT_MS), parts),
  MAX_RESPONSE_BYTES,
);

/**
 * Reads item ownership and metadata. Both functions reject if a server that they depend on is unavailable, or if
 * `caller` has caused too many RPC calls.
 */
export interface Holdings {
  /** Returns true if the account owns an item with exactly this ID, on layer 1 or layer 2. */
  holds(account: string, item: bigint, caller: Caller): Promise<boolean>;
  uriOf(item: bigint, caller: Caller): Promise<string>;
}

export function holdingsAt(
  config: Pick<NostrConfig, "assets" | "visitorRpc" | "sequencer">,
  clock: Pick<Clock, "monotonic">,
): Holdings {
  const sequencer = new SequencerApi(config.sequencer, read);
  const rpc = VisitorRpc.of("nostr", config.visitorRpc, clock);
  const viewFor =
    (caller: Caller): Views<GameAssetsAbi> =>
    async (name, ...args) => {
      const data = GAME_ASSETS.encodeFunctionData(name, args);
      return GAME_ASSETS.decodeReturned(
        name,
        await rpc.call(caller, config.assets, data, AbortSignal.timeout(TIMEOUT_MS)),
      );
    };
  const onLayer2 = async (owner: string, item: bigint): Promise<boolean> => {
    // Page through the accounts round-robin, so that one with many items cannot use up the page limit.
    const pages = (await sequencer.accountsOf(owner)).map(({ index }) => ({ index, after: 0 }));
    for (const [count, { index, after }] of pages.entries()) {
      if (count === MAX_PAGES) break;
      const { leaves, next } = await sequencer.itemsOf(index, after);
      if (leaves.some((leaf) => leaf.kind === "Item" && leaf.id === item && leaf.amount > 0n)) return true;
      if (next !== undefined) pages.push({ index, after: next });
    }
    return false;
  };
  return {
    async holds(given, item, caller) {
      const account = given.toLowerCase();
      let failure: unknown;
      const balance = await viewFor(caller)("balanceOf", account, item).catch((error: unknown) => {
        failure = error;
      });
      if ((balance ?? 0n) > 0n || (await onLayer2(account, item))) return true;
      if (isRateLimited(failure)) throw failure;
      // Omit the cause, because it may quote the RPC URL, which may contain an API key.
      if (balance === undefined) throw new Error("Could not read the balance from layer 1.");
      return false;
    },
    uriOf: (item, caller) => viewFor(caller)("uri", item),
  };
}

/**
 * Returns a function that checks whether an address has an account on layer 2. That function rejects if the sequencer
 * is unavailable.
 */
export function accountsAt(config: Pick<NostrConfig, "sequencer">): (address: string) => Promise<boolean> {
  const sequencer = new SequencerApi(config.sequencer, read);
  return async (address) => (await sequencer.accountsOf(address)).length > 0;
}
