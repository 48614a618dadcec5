import type { Anchor, Evidence, IndexedMessage, SignedHeader } from "../../../../protocol/api/indexerApi";
import { CHECKPOINT_INTERVAL } from "../../../../protocol/api/indexedMessage";
import { MAX_BATCH } from "../../../../protocol/crosschain/message";
import { quorumOf } from "../../../../protocol/crosschain/quorum";
import { laneId } from "../../entities";
import { leavesOf, resultsOf } from "./messages";
import { chainOf, known, type Indexer } from "../../route";
import type { VisitorChain } from "../../visitorChains";
import { signaturesOf } from "./signatures";

/** Number of blocks after its announcement by which a new BSC validator set has started voting. */
const HANDOVER_BLOCKS = 200;
/**
 * Maximum number of messages between a message and the lane header that is offered for it. Relayers prune old headers,
 * so the first one that they still serve can be months later, and the leaves up to it would have no limit.
 */
export const MAX_HEADER_DISTANCE = 16 * CHECKPOINT_INTERVAL;

/** Returns true if a signed header has a quorum, and is close enough to the message `seq` to be linked to it. */
export const isUsableFor = (seq: number, { header, signatures, members }: SignedHeader): boolean =>
  signatures.length >= quorumOf(members.length) && Number(header.toSeq) - seq <= MAX_HEADER_DISTANCE;

/**
 * Returns the anchor from which a client verifies a chain's state. It consists of the last indexed block and, for a
 * chain with BSC epochs, a recent epoch block whose validator set had started voting by that block.
 */
export async function anchorOf({ store, home }: Indexer, chain: VisitorChain): Promise<Anchor> {
  const { chainId, name, epochLength, commonEpochLength: spacing } = chain.config;
  const { block } = known(await store.entity("cursor", chainId), `indexed block of ${name}`);
  const anchor = { chainId, name, gateway: chain.gateway, block, hasRegistry: chain === home };
  if (epochLength === undefined) return anchor;
  const number = Math.max(0, Math.floor((block - Math.min(HANDOVER_BLOCKS, epochLength)) / spacing) * spacing);
  return { ...anchor, votes: { epochLength, number, hash: await chain.epochHash(number) } };
}

/**
 * Collects the hashes that link a message and its acknowledgment to the hash chain values that the gateways currently
 * store, so that a client can verify both.
 */
export async function evidenceOf(indexer: Indexer, message: IndexedMessage, signal: AbortSignal): Promise<Evidence> {
  const { seq } = message;
  const lane = laneId(message.source, message.target);
  const found = await signaturesOf(indexer, message, signal);
  const signed = found && isUsableFor(seq, found) ? found : undefined;
  // Read the anchor blocks first, so that the data read afterwards reaches at least as far.
  const source = await anchorOf(indexer, chainOf(indexer, message.source));
  const target = await anchorOf(indexer, chainOf(indexer, message.target));
  const checkpoint = Math.ceil(seq / CHECKPOINT_INTERVAL) * CHECKPOINT_INTERVAL;
  const signedUpTo = Number(signed?.header.toSeq ?? 0);
  const { accBefore, leaves } = known(
    await leavesOf(indexer.store, lane, seq, Math.max(checkpoint, signedUpTo)),
    "final block with this message",
  );
  const results = await resultsOf(indexer.store, lane, seq, checkpoint + MAX_BATCH - 1);
  return {
    source,
    target,
    accBefore,
    leavesAfter: leaves.slice(1),
    signed: seq + leaves.length > signedUpTo ? signed : undefined,
    results: results && {
      ...results,
      records: results.records.map(({ first, last, failures, payout }) => ({ first, last, failures, payout })),
    },
  };
}
