import { readdirSync } from "node:fs";
import { expect } from "chai";
import { ZeroAddress, toQuantity } from "ethers";
import { buryStateChanges, startAnvil, startHardhatNode } from "../../../../../devnet/nodes/nodes";
import { probeEndpoints } from "../../../../../runtime/chain/endpointProbe";
import { temporaryFolder } from "../../../../support/temporaryFolder";

describe("startAnvil", () => {
  it("prunes historical states beyond retainedStates, and leaves no files behind after it stops", async () => {
    const folder = temporaryFolder("user-");
    const environment = process.env;
    const user = { HOME: environment.HOME, TMPDIR: environment.TMPDIR };
    Object.assign(environment, { HOME: folder, TMPDIR: folder });
    const node = await startAnvil({ chainId: 31_337, retainedStates: 20 }).finally(() => {
      for (const [name, value] of Object.entries(user)) {
        if (value === undefined) Reflect.deleteProperty(environment, name);
        else environment[name] = value;
      }
    });
    try {
      // By then it has moved all but its last ten states from memory to files.
      await node.rpc("anvil_mine", [1_000]);
      const balanceAt = (block: number) => node.rpc("eth_getBalance", [ZeroAddress, toQuantity(block)]);
      expect(await balanceAt(980)).to.equal("0x0");
      expect(await balanceAt(900).catch(String)).to.contain("BlockOutOfRange");
    } finally {
      await node.stop();
    }
    expect(readdirSync(folder)).to.deep.equal([]);
  });
});

describe("buryStateChanges", () => {
  it("keeps a starting program from rejecting a node whose state was changed outside of a block", async () => {
    const node = await startHardhatNode({ chainId: 31_337 });
    const servesProofs = async (): Promise<boolean | undefined> => {
      const { endpoints } = await probeEndpoints({ chainId: 31_337n, urls: [node.url] }, new AbortController().signal);
      return endpoints[0]?.checks.find(({ service }) => service === "proofs")?.ok;
    };
    try {
      await node.rpc("hardhat_setBalance", [ZeroAddress, "0x1"]);
      for (let mined = 0; mined < 3; mined++) await node.rpc("evm_mine");
      expect(await servesProofs()).to.equal(false);
      await node.rpc("hardhat_setBalance", [ZeroAddress, "0x2"]);
      await buryStateChanges(node);
      expect(await servesProofs()).to.equal(true);
    } finally {
      await node.stop();
    }
  });
});
