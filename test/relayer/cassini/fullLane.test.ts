import { expect } from "chai";
import type { ReceiverMock } from "../../../typechain-types";
import {
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  deploy,
  deployGateway,
  load,
  sendBurst,
  sendIdOf,
} from "../../support/contracts/crosschain";
import { PAYOUT, deliver } from "./support/plannedDelivery";

describe("Relayer's delivery gas estimates against the Gateway contract [gas]", () => {
  it("cover the most expensive acknowledgments, in which every message failed and pays its fee to a new account", async () => {
    for (const count of [1n, 256n]) {
      const fixture = await load(deployGateway);
      const { gateway, remote, target } = fixture;
      await sendBurst(gateway, Number(count));
      for (let seq = 1n; seq <= count; seq++) await gateway.topUp(sendIdOf(target, seq), { value: 1_000_000n });
      remote.deliverBatch(count, (1n << count) - 1n);
      expect(await deliver(fixture)).to.deep.include({ messages: 0, results: 1 });
      expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(count);
    }
  });

  it("cover 256 messages that all revert, and a message with the max payload size", async () => {
    const fixture = await load(deployGateway);
    const { gateway, remote } = fixture;
    const reverting = (await deploy<ReceiverMock>("ReceiverMock")).target as string;
    for (let count = 0; count < 256; count++) {
      remote.send({ recipient: reverting, gasLimit: 5_000n, payload: PAYLOAD.revert });
    }
    expect(await deliver(fixture)).to.deep.include({ messages: 256 });
    remote.send({ recipient: PAYOUT, gasLimit: 0n, payload: `0x${"ff".repeat(LIMITS.maxBytes)}` });
    expect(await deliver(fixture)).to.deep.include({ messages: 1 });
    const [failed] = await gateway.queryFilter(gateway.filters.BatchDelivered());
    expect(failed!.args.failures).to.equal((1n << 256n) - 1n);
  });
});
