import { expect } from "chai";
import { dataLength } from "ethers";
import { headerDigest } from "../../../../protocol/crosschain/header";
import { encodeMessage, messageLeaf } from "../../../../protocol/crosschain/message";
import {
  DEFAULT_LIMITS,
  batchesOf,
  deliveryOf,
  type Backlog,
} from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { mined } from "../../../../sdk/chain/mined";
import { REMOTE_CHAIN, proveQuorum, type GatewayFixture } from "../../../support/contracts/crosschain";

export const PAYOUT = "0x000000000000000000000000000000000000dEaD";
const TX_BYTES = 131_072;

/** The items that the gateway lacks of the remote chain, under its newest header. */
async function backlogOf({ gateway, remote, wallets, target }: GatewayFixture): Promise<Backlog> {
  const { inSeq, ackSeq } = await gateway.laneState(REMOTE_CHAIN);
  const header = remote.header();
  const digest = headerDigest(header, target);
  const messages = remote.messages.slice(Number(inSeq));
  return {
    proven: { header, digest, proof: proveQuorum(wallets, digest), quorum: "14/21" },
    accBefore: remote.accs[Number(inSeq)]!,
    leaves: messages.map(messageLeaf),
    messages: messages.slice(0, 256).map((message) => ({ packed: encodeMessage(message), block: message.seq })),
    results: remote.results.filter(({ first }) => first > ackSeq).map((record) => ({ ...record, block: record.first })),
  };
}

/** Delivers the fullest plan with exactly its gas limit; returns the gas used. */
export async function deliver(
  fixture: GatewayFixture,
): Promise<{ readonly messages: number; readonly results: number }> {
  const backlog = await backlogOf(fixture);
  const [batch] = batchesOf(backlog, DEFAULT_LIMITS);
  const sent = await fixture.gateway.deliver(deliveryOf(backlog, batch!, PAYOUT), { gasLimit: batch!.gas });
  expect(dataLength(sent.data) + 200).to.be.at.most(TX_BYTES);
  await mined(sent);
  return batch!;
}
