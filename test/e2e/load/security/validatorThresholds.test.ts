import { expect } from "chai";
import { onRemote, sendBurst } from "../../../support/contracts/crosschain";
import { REMOTE_CHAIN } from "../../../support/scenes/deployment";
import { deployMainnet, executeDelayed } from "../../../support/scenes/mainnet";

describe("Gateway: lane capacity with the mainnet settings", () => {
  it("accepts 2,048 unacknowledged messages and reverts with LaneFull for the next one", async () => {
    const scene = await deployMainnet();
    const { gateway } = scene.deployment;
    const free = gateway.interface.encodeFunctionData("setFees", [REMOTE_CHAIN, { base: 0, perGas: 0, perByte: 0 }]);
    await executeDelayed(scene, scene.multisig, [gateway, free]);
    await sendBurst(gateway, 2_048);
    const oneMore = gateway.sendMessage(onRemote(scene.guardian.address), "0x", []);
    await expect(oneMore).to.be.revertedWithCustomError(gateway, "LaneFull");
  });
});
