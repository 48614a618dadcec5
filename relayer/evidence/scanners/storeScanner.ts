import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { EvidenceDeps } from "../evidenceDeps";
import type { Intake } from "../intake";
import { storedConflicts } from "../ownRecords";

/** The maximum number of signatures that one step reads. The next step continues after them. */
const PAGE = 256;

/**
 * Searches the signatures that the relayer has collected from its peers for one lane. Only those of unverified lane
 * headers matter, because the headers that the relayer computes itself are true and never conflict with each other.
 */
export class StoreScanner {
  private offset = 0;

  constructor(
    private readonly lane: LaneEnds,
    private readonly intake: Intake,
    private readonly deps: EvidenceDeps,
  ) {}

  async step(signal: AbortSignal): Promise<void> {
    const { lane, intake, deps } = this;
    const page = await deps.store.unverifiedHeaders.signatures(lane, this.offset, PAGE);
    for (const statement of page) {
      const { header, target, signature } = statement;
      // A header about a remote chain can only be disproved by another signature, which may arrive at any time.
      if ((await storedConflicts(deps, statement)).length > 0) await intake.add(statement, "peer", signal);
      else if (lane.sourceChainId === deps.home?.chainId) {
        await intake.offer({ content: { header, target }, signatures: [signature] }, "peer", signal);
      }
    }
    this.offset = page.length < PAGE ? 0 : this.offset + PAGE;
  }
}
