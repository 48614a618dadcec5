import { getBytes } from "ethers";
import { decodeLeaf } from "../../protocol/layer2/ledger/leaves";
import type { LeafEvidence, PostedBatch, SequencerApi } from "./sequencerApi";
import type { SessionId } from "./terms";

/** Proves that a player took part in a finished layer 2 game. Pass it to `GameQuests.recordLayer2Session`. */
export interface QuestEvidence {
  /** The batch whose state root all four proofs refer to. */
  readonly batch: PostedBatch;
  /** The player's seat number, counted from 0. */
  readonly seat: number;
  /** The proof of the finished session. */
  readonly session: LeafEvidence;
  /** The proof of the session's game. */
  readonly game: LeafEvidence;
  /** The proof of the balance that the seat belongs to. */
  readonly balance: LeafEvidence;
  /** The proof of the account that holds this balance. */
  readonly account: LeafEvidence;
}

/**
 * Fetches the proofs that let a finished layer 2 game count toward a player's quest.
 *
 * Call this within an hour of the game's end, because the session's leaf can be reused after that. Store the result,
 * and submit it once its batch is final.
 *
 * @param seat The player's seat number, counted from 0.
 * @returns The proofs, or `undefined` if the latest posted batch does not contain the finished session or a new batch
 *   was posted between the requests. In that case, try again.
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
