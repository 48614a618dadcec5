import { getBytes } from "ethers";
import { decodeLeaf } from "../../protocol/layer2/ledger/leaves";
import type { LeafEvidence, PostedBatch, SequencerApi } from "./sequencerApi";
import type { SessionId } from "./terms";

/** The argument of `GameQuests.recordLayer2Session`. */
export interface QuestEvidence {
  readonly batch: PostedBatch;
  readonly seat: number;
  readonly session: LeafEvidence;
  readonly game: LeafEvidence;
  readonly balance: LeafEvidence;
  readonly account: LeafEvidence;
}

/**
 * Fetches the proof of a seat in a finished session. Fetch it within an hour of the end, since the leaf is reused then,
 * and keep it until its batch is final. Undefined if the latest posted batch does not have the finished session, or
 * another batch came between the requests: ask again.
 */
export async function questEvidence(
  sequencer: Pick<SequencerApi, "finished" | "leaf" | "proof">,
  id: SessionId,
  seat: number,
): Promise<QuestEvidence | undefined> {
  const found = await sequencer.finished(id);
  const held = found && (await sequencer.leaf(found.seats[seat]?.balance ?? 0));
  if (found === undefined || held?.kind !== "Balance") return undefined;
  const proofs = await Promise.all(
    [id.index, found.game, held.index, held.account].map((index) => sequencer.proof(index, "posted")),
  );
  const [session, game, balance, account] = proofs;
  if (session === undefined || game === undefined || balance === undefined || account === undefined) return undefined;
  const posted = decodeLeaf(getBytes(session.leaf));
  if (posted?.kind !== "FinishedSession" || posted.opening !== id.opening) return undefined;
  const isOneState = proofs.every((proof) => proof?.batch.state.root === session.batch.state.root);
  return isOneState ? { batch: session.batch, seat, session, game, balance, account } : undefined;
}
