import { expect } from "chai";
import type { ReceiverMock } from "../../../../../typechain-types";
import { deliver } from "../../../../relayer/cassini/support/plannedDelivery";
import {
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  deploy,
  deployGateway,
  load,
  sendBurst,
  type GatewayFixture,
} from "../../../../support/contracts/crosschain";

const IN_FLIGHT = 2_048;
/** The longest payload that a gateway accepts, and the most gas beside it. */
const MAX_BYTES = 61_382;
const MAX_GAS = 10_186_000;

/** A gateway with the most signers, and so the most signatures. */
const largest = (): Promise<GatewayFixture> => deployGateway(21);

describe("Relayer delivery planning against the Gateway contract [gas]", () => {
  it("delivers a maximum backlog of both messages and acknowledgments, even if the first message has the maximum size and gas [MSG-13]", async () => {
    const fixture = await load(largest);
    const { gateway, remote } = fixture;
    await gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxBytes: MAX_BYTES, maxGas: MAX_GAS });
    await sendBurst(gateway, IN_FLIGHT);
    // Each was delivered alone, and failed.
    for (let seq = 1n; seq <= BigInt(IN_FLIGHT); seq++) remote.deliverBatch(seq, 1n);
    const greedy = (await deploy<ReceiverMock>("ReceiverMock")).target as string;
    const recipient = (await deploy<ReceiverMock>("RecipientMock")).target as string;
    const payload = `${PAYLOAD.consumeGas}${"ff".repeat(MAX_BYTES - 1)}`;
    remote.send({ recipient: greedy, gasLimit: BigInt(MAX_GAS), payload });
    for (let count = 1; count < IN_FLIGHT; count++) remote.send({ recipient, gasLimit: 20_000n });
    let deliveries = 0;
    for (;;) {
      const { inSeq, ackSeq } = await gateway.laneState(REMOTE_CHAIN);
      if (inSeq === BigInt(IN_FLIGHT) && ackSeq === BigInt(IN_FLIGHT)) break;
      await deliver(fixture);
      deliveries += 1;
    }
    // 64 results at a time, and messages beside them as soon as they fit.
    expect(deliveries).to.be.at.most(IN_FLIGHT / 64 + 8);
    const delivered = await gateway.queryFilter(gateway.filters.BatchDelivered());
    expect(delivered.every(({ args }) => args.failures === 0n)).to.equal(true);
  });
});
