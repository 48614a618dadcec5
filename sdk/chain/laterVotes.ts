import type { BscFinality } from "../../protocol/bsc/finality";
import { provesNothing } from "../../protocol/bsc/finalityError";
import type { RpcHeader } from "../../protocol/proofs/blockHeader";

/**
 * The maximum number of consecutive block headers to skip while searching for votes that prove finality. It is longer
 * than the delay before a newly announced BSC validator set starts to vote.
 */
const LONGEST_GAP = 256;

/**
 * Proves that a BSC block header is final, using the first later header whose validator votes finalize it, and returns
 * its hash.
 *
 * Those votes are usually in the header two blocks later. However, a header may contain no votes, or votes for any of
 * its last three ancestors (BEP-590), so the search continues with the following headers.
 *
 * The first argument is a pair of the header to prove and the header two blocks later.
 * @param prove {@link BscFinality.prove} or {@link BscFinality.follow}.
 * @throws `FinalityError` if the header cannot be proven final.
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
