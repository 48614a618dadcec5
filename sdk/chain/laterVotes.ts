import type { BscFinality } from "../../protocol/bsc/finality";
import { provesNothing } from "../../protocol/bsc/finalityError";
import type { RpcHeader } from "../../protocol/proofs/blockHeader";

/** Longest run of headers that prove nothing; longer than the time until a newly announced set votes. */
const LONGEST_GAP = 256;

/**
 * Proves a header by the first votes that make it final, and returns its hash. They usually stand two blocks later; but
 * a header may carry none, or those for any of its last three ancestors (BEP-590).
 * @param shown The header, and the one two blocks later.
 * @param prove {@link BscFinality.prove} or {@link BscFinality.follow}.
 * @throws FinalityError
 */
export async function byLaterVotes(
  [header, usual]: readonly [RpcHeader, RpcHeader],
  headerAt: (number: number) => Promise<RpcHeader>,
  prove: BscFinality["prove"],
): Promise<string> {
  const later: RpcHeader[] = [];
  for (let carrier = usual; ;) {
    try {
      return prove(header, carrier, later);
    } catch (error) {
      if (!provesNothing(error) || later.length > LONGEST_GAP) throw error;
    }
    if (later.length === 0) later.push(await headerAt(Number(header.number) + 1));
    later.push(carrier);
    carrier = await headerAt(Number(header.number) + later.length + 1);
  }
}
