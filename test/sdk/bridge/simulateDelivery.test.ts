import { expect } from "chai";
import { ethers } from "hardhat";
import { simulateDelivery, type Simulator } from "../../../sdk/bridge/diagnosis/simulateDelivery";

const GATEWAY = `0x${"6a".repeat(20)}`;
const LANE = { sourceChainId: 1n, sourceGateway: GATEWAY, targetChainId: 2n, targetGateway: GATEWAY };
/** `Echo` needs about 42,000 gas for this payload, and its calldata floor (EIP-7623) adds about 27,000. */
const PAYLOAD = `0x${"00".repeat(4_000)}`;

const CHAIN: Simulator = {
  ask: (method, params) => ethers.provider.send(method, [...params]),
  minGas: () => Promise.resolve(0n),
};

async function simulateEcho(gasLimit: bigint): ReturnType<typeof simulateDelivery> {
  const echo = await ethers.deployContract("Echo", [GATEWAY]);
  const recipient = await echo.getAddress();
  const message = { seq: 1n, sender: GATEWAY, recipient, gasLimit, deadline: 0n, reclaimable: false, payload: PAYLOAD };
  return simulateDelivery(CHAIN, LANE, message);
}

describe("simulateDelivery with a long payload", () => {
  it("reports a lack of gas that is smaller than the calldata floor's surcharge", async () => {
    expect(await simulateEcho(32_000n)).to.include({ code: "OUT_OF_GAS", gasLimit: 32_000 });
  });

  it("accepts a gas limit that suffices", async () => {
    expect(await simulateEcho(48_000n)).to.equal("accepted");
  });
});
