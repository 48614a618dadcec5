import type { Leaf } from "../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../protocol/layer2/transactions/leafContext";
import type { LeafContext, Transaction } from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import type { SequencerApi } from "./sequencerApi";

/**
 * Fetches from the sequencer the contents of the state leaves that a transaction refers to. The signature covers these
 * contents, so the transaction has no effect if the leaves are different when it is executed.
 * @param known A cache of leaves by index. Leaves that this function fetches are added to it.
 * @throws `UNKNOWN_L2_LEAF` if a leaf does not exist or is of the wrong kind.
 */
export async function leafContextFor(
  sequencer: SequencerApi,
  transaction: Transaction,
  known: Map<number, Leaf | undefined> = new Map(),
): Promise<LeafContext> {
  for (;;) {
    const missing: number[] = [];
    const leaf = (index: number): Leaf | undefined => {
      if (!known.has(index)) missing.push(index);
      return known.get(index);
    };
    const leafContext = leafContextOf({ leaf }, transaction);
    const [next] = missing;
    if (next !== undefined) known.set(next, await sequencer.stateOf(next));
    else if (leafContext !== undefined) return leafContext;
    else {
      known.clear();
      throw new SdkError("UNKNOWN_L2_LEAF", { context: { ...transaction } });
    }
  }
}
