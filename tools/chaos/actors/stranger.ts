import { setTimeout as delay } from "node:timers/promises";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { extend, extendAll, messageSeed, type LaneEnds } from "../../../protocol/crosschain/hashChain";
import { headerDigest, type Header } from "../../../protocol/crosschain/header";
import { encodeMessage, messageLeaf, type Message } from "../../../protocol/crosschain/message";
import { quorumProof, type QuorumProof } from "../../../protocol/crosschain/quorum";
import { HttpPeer } from "../../../relayer/cassini/attestor/httpPeer";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { LocalChain } from "../../../devnet/network";
import type { Actor, Call } from "./actor";
import { laneBetween, laneHistory } from "../laneHistory";

const POLL_MS = 500;
/**
 * Preferred maximum number of messages to deliver under one lane header, because each delivery must include the leaves
 * of all later messages.
 */
const MAX_LEAVES = 64n;
/** How long an epoch must remain valid, so that deliveries signed in it are mined before it expires. */
const MIN_SECONDS = 15n;
/**
 * Gas limit of a delivery. It covers the signatures, a cheap recipient, and the leaves of the block's other messages.
 */
const GAS_LIMIT = 500_000n;

interface Signed {
  readonly header: Header;
  readonly proof: QuorumProof;
}

/**
 * An unprivileged account that delivers messages one at a time, using signatures from the relayers' public API. Each
 * delivery creates a separate acknowledgment that the relayers must deliver back.
 */
export class Stranger {
  constructor(
    private readonly actor: Actor,
    private readonly relayers: readonly { readonly url: string }[],
  ) {}

  /** Delivers a lane's messages up to `toSeq`, a few dozen under each header. */
  async deliver(source: LocalChain, target: LocalChain, toSeq: bigint, signal: AbortSignal): Promise<void> {
    const lane = await laneBetween(source, target);
    const sent = (await laneHistory(source, lane)).flatMap((event) => (event.kind === "message" ? [event] : []));
    for (;;) {
      const { inSeq } = await target.deployment.gateway.laneState(lane.sourceChainId);
      if (inSeq >= toSeq) return;
      const next = sent[Number(inSeq)];
      if (next === undefined) throw new Error(`${source.name} has not sent message ${inSeq + 1n}`);
      const signed = await this.signed(lane, target, next, signal);
      const messages = sent.slice(0, Number(signed.header.toSeq)).map(({ message }) => message);
      // Some may fail or be undone by a reorg.
      await this.actor
        .sendAll(this.singles(lane, signed, messages, Number(inSeq)), signal)
        .catch(() => delay(POLL_MS, undefined, { signal }));
      signal.throwIfAborted();
    }
  }

  /** Returns one delivery per message that is not executed yet. */
  private singles(
    lane: LaneEnds,
    { header, proof }: Signed,
    messages: readonly Message[],
    executed: number,
  ): readonly Call[] {
    const leaves = messages.map(messageLeaf);
    let acc = extendAll(messageSeed(lane), leaves.slice(0, executed));
    return messages.slice(executed).map((message, index) => {
      const accBefore = acc;
      const next = executed + index;
      acc = extend(acc, leaves[next] as string);
      const rest = { messagesAfter: leaves.slice(next + 1), results: [], resultsAfter: [] };
      const payout = this.actor.address;
      const delivery = { header, ...proof, payout, accBefore, messages: [encodeMessage(message)], ...rest };
      const data = GATEWAY.encodeFunctionData("deliver", [encodeDelivery(delivery)]);
      return { to: lane.targetGateway, data, gasLimit: GAS_LIMIT };
    });
  }

  /**
   * Waits for a lane header that covers the message, has a quorum of signatures, and belongs to an epoch that the
   * target still accepts. It picks the latest header that ends within `MAX_LEAVES` of the message, or the earliest
   * header if none does.
   */
  private async signed(
    { sourceChainId: source, targetChainId }: LaneEnds,
    target: LocalChain,
    { block, message: { seq } }: { readonly block: bigint; readonly message: Message },
    signal: AbortSignal,
  ): Promise<Signed> {
    const { gateway } = target.deployment;
    const query = { source, target: targetChainId, after: block - 1n, waitMs: 0 };
    for (;;) {
      const pages = await Promise.all(
        this.relayers.map(({ url }) => new HttpPeer(url).attestations(query, signal).catch(() => [])),
      );
      const byDigest = new Map<string, { readonly header: Header; readonly signatures: Map<string, string> }>();
      for (const { header, signer, signature, target: to } of pages.flat()) {
        const digest = headerDigest(header, to);
        const known = byDigest.get(digest) ?? { header, signatures: new Map<string, string>() };
        byDigest.set(digest, known);
        known.signatures.set(signer, signature);
      }
      const found: Signed[] = [];
      for (const { header, signatures } of byDigest.values()) {
        const proof = quorumProof([...(await gateway.signersOf(header.epoch))], signatures);
        const left = (await gateway.epochValidUntil(header.epoch)) - BigInt(Math.floor(Date.now() / 1_000));
        if (proof !== undefined && left > MIN_SECONDS) found.push({ header, proof });
      }
      found.sort((a, b) => Number(a.header.toSeq - b.header.toSeq));
      const chosen = found.findLast(({ header }) => header.toSeq <= seq + MAX_LEAVES) ?? found[0];
      if (chosen !== undefined) return chosen;
      await delay(POLL_MS, undefined, { signal });
    }
  }
}
