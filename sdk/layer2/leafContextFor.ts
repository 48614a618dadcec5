import type { Leaf } from "../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../protocol/layer2/transactions/leafContext";
import type { LeafContext, Transaction } from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import type { SequencerApi } from "./sequencerApi";

/**
 * Reads from the sequencer the content of the leaves that a transaction names. It is signed with the transaction, which
 * has no effect if the leaves differ at execution. Throws UNKNOWN_L2_LEAF if a leaf does not exist or is of another
 * kind.
 * @param known Cache of leaves; leaves read here are added.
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
