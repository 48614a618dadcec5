import { expect } from "chai";
import { ethers } from "hardhat";
import { interoperableAddress } from "../../../../protocol/crosschain/message";

describe("Echo", () => {
  const id = ethers.id("message");
  const payload = ethers.hexlify(ethers.toUtf8Bytes("hello"));

  async function deployEcho() {
    const gateway = await ethers.provider.getSigner(1);
    const other = await ethers.provider.getSigner(2);
    const echo = await ethers.deployContract("Echo", [gateway]);
    return { echo, gateway, other, sender: interoperableAddress(97n, other.address) };
  }

  it("emits the ID, sender and payload of a message that the gateway delivers", async () => {
    const { echo, gateway, sender } = await deployEcho();
    await expect(echo.connect(gateway).receiveMessage(id, sender, payload))
      .to.emit(echo, "Echoed")
      .withArgs(id, sender, payload);
  });

  it("reverts with ERC7786RecipientUnauthorizedGateway if another account delivers a message", async () => {
    const { echo, other, sender } = await deployEcho();
    await expect(echo.connect(other).receiveMessage(id, sender, payload))
      .to.be.revertedWithCustomError(echo, "ERC7786RecipientUnauthorizedGateway")
      .withArgs(other.address, sender);
  });
});
