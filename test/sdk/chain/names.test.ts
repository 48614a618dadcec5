import { expect } from "chai";
import { BrowserProvider } from "ethers";
import { ethers, network } from "hardhat";
import { nodeOf } from "../../../protocol/names";
import { addressOf } from "../../../sdk/chain/addressOf";
import { namesNetwork } from "../../../sdk/chain/namesNetwork";
import type { SdkError } from "../../../sdk/errors";
import { buyName } from "../../support/scenes/buyName";
import { deployHome } from "../../support/scenes/deployment";

describe("addressOf: .cos names", () => {
  it("resolves a registered name, and throws INVALID_NAME, UNKNOWN_NAME or NO_NAMES if it cannot", async () => {
    const deployment = await deployHome();
    const names = deployment.names!;
    const ada = (await ethers.getSigners())[5]!;
    await buyName(deployment, "grace", ada.address);
    await names.connect(ada).setPrimary(nodeOf("grace.cos"));
    const named = new BrowserProvider(
      network.provider,
      namesNetwork(deployment.deploymentFile.chainId, `${names.target}`),
    );
    expect([await addressOf("Grace", named), await named.lookupAddress(ada.address)]).to.deep.equal([
      ada.address,
      "grace.cos",
    ]);
    const rejected = [
      addressOf("grace.eth", named),
      addressOf("nobody", named),
      addressOf("grace", new BrowserProvider(network.provider)),
      addressOf("grace", undefined),
    ];
    const codes = await Promise.all(rejected.map((each) => each.catch(({ code }: SdkError) => code)));
    expect(codes).to.deep.equal(["INVALID_NAME", "UNKNOWN_NAME", "NO_NAMES", "NO_NAMES"]);
  });
});
