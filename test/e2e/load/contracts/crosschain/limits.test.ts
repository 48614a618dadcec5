import { expect } from "chai";
import { dataLength, toBeHex, type Signer } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../../../protocol/crosschain/delivery";
import { deployed, mined } from "../../../../../sdk/chain/mined";
import type { ReceiverMock } from "../../../../../typechain-types";
import { startHardhatNode, type LocalNode } from "../../../../../devnet/nodes/nodes";
import {
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  deploy,
  deployGateway,
  deployGatewayFrom,
  load,
  onRemote,
  type GatewayFixture,
} from "../../../../support/contracts/crosschain";

const TX_GAS = 16_777_216;
const TX_BYTES = 131_072;
/** Number of other messages in the lane: the outbox accepts no more. */
const IN_FLIGHT = 2_048;

/** The largest value for which `accepts` is true. It must be true for `low` and false for `high`. */
async function largest(low: number, high: number, accepts: (value: number) => Promise<boolean>): Promise<number> {
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (await accepts(middle)) low = middle;
    else high = middle;
  }
  return low;
}

async function legal({ gateway }: GatewayFixture, maxGas: number, maxBytes: number): Promise<boolean> {
  try {
    await gateway.setLimits.staticCall(REMOTE_CHAIN, { ...LIMITS, maxGas, maxBytes });
    return true;
  } catch {
    return false;
  }
}

// For the normal build only: instrumented for coverage, the contracts need more gas than any chain offers.
describe("Gateway: lane limits under the transaction gas cap [gas]", () => {
  let node: LocalNode;
  let provider: InstanceType<typeof ethers.JsonRpcProvider>;
  let owner: Signer;
  let extremes: readonly { readonly maxGas: number; readonly maxBytes: number }[];

  before(async () => {
    const fixture = await load(deployGateway);
    const max = await largest(0, TX_BYTES, (maxBytes) => legal(fixture, 200_000, maxBytes));
    const gasAt = (maxBytes: number): Promise<number> =>
      largest(200_000, TX_GAS, (maxGas) => legal(fixture, maxGas, maxBytes));
    extremes = [
      { maxBytes: max, maxGas: await gasAt(max) },
      { maxBytes: max >> 1, maxGas: await gasAt(max >> 1) },
      { maxBytes: 0, maxGas: await gasAt(0) },
    ];
    // The hardfork that caps a transaction's gas.
    node = await startHardhatNode({ chainId: 31_337, hardfork: "osaka" });
    provider = new ethers.JsonRpcProvider(node.url, undefined, { batchMaxCount: 1, cacheTimeout: -1 });
    owner = await provider.getSigner();
  });

  after(async () => {
    provider.destroy();
    await node.stop();
  });

  for (const [behaviour, first, failures] of [
    ["uses all of its gas and succeeds", PAYLOAD.consumeGas, 0n],
    ["runs out of gas", PAYLOAD.burnGas, 1n],
  ] as const) {
    it(`delivers a max-size message in one transaction while the lane's backlog is at its limit, if the recipient ${behaviour}`, async () => {
      for (const { maxBytes, maxGas } of extremes) {
        const { gateway, remote, wallets } = await deployGatewayFrom(owner, 21);
        const receiver = await deploy<ReceiverMock>("ReceiverMock", [], owner);
        const recipient = receiver.target as string;
        await mined(gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxGas, maxBytes }));
        // An empty payload is accepted at once: that lane's worst case is its gas limit alone.
        const payload = maxBytes === 0 ? "0x" : `${first}${"ff".repeat(maxBytes - 1)}`;
        remote.send({
          recipient,
          gasLimit: BigInt(maxGas),
          reclaimable: false,
          payload,
          sender: toBeHex((1n << 160n) - 1n, 20),
        });
        for (let index = 1; index < IN_FLIGHT; index++) remote.send({ recipient });
        const packed = encodeDelivery(remote.delivery(wallets, { to: 1n }));
        const sent = await gateway.deliver(packed, { gasLimit: TX_GAS });
        expect(dataLength((await provider.getTransaction(sent.hash))!.data) + 200).to.be.lessThan(TX_BYTES);
        const receipt = await mined(sent);
        expect(receipt.status).to.equal(1);
        const [delivered] = await gateway.queryFilter(gateway.filters.BatchDelivered(), receipt.blockNumber);
        expect(delivered!.args.failures).to.equal(maxBytes === 0 ? 0n : failures);
      }
    });
  }

  it("runs on a chain that accepts a delivery at the 16,777,216 gas cap and rejects one with a higher gas limit", async () => {
    const { gateway, remote, wallets } = await deployGatewayFrom(owner, 4);
    const receiver = await deploy<ReceiverMock>("ReceiverMock", [], owner);
    remote.send({ recipient: receiver.target as string });
    const packed = encodeDelivery(remote.delivery(wallets));
    let rejected = false;
    try {
      await gateway.deliver(packed, { gasLimit: TX_GAS + 1 });
    } catch {
      rejected = true;
    }
    expect(rejected).to.equal(true);
    await mined(gateway.deliver(packed, { gasLimit: TX_GAS }));
  });

  it("processes the first acknowledgment of a lane's maximum backlog in one transaction, even if each message was delivered separately", async () => {
    const { gateway, remote, wallets } = await deployGatewayFrom(owner, 21);
    const burst = await ethers.deployContract("BurstSenderMock", [], owner);
    await deployed(burst);
    const recipient = onRemote(wallets[0]!.address);
    const count = 256;
    for (let sent = 0; sent < IN_FLIGHT; sent += count) {
      const { data } = await burst.getFunction("send").populateTransaction(gateway.target, recipient, "0x", [], count);
      await mined(owner.sendTransaction({ to: burst.target as string, data, gasLimit: TX_GAS }));
    }
    expect((await gateway.laneState(REMOTE_CHAIN)).outSeq).to.equal(BigInt(IN_FLIGHT));
    for (let seq = 1n; seq <= BigInt(IN_FLIGHT); seq++) remote.deliverBatch(seq, 1n);
    const packed = encodeDelivery(remote.delivery(wallets, { resultsFrom: 0, resultsTo: 1 }));
    expect(dataLength(packed) + 200).to.be.lessThan(TX_BYTES);
    await mined(gateway.deliver(packed, { gasLimit: TX_GAS }));
    expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(1n);
  });
});
