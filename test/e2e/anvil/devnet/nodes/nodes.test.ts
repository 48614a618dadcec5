import { readdirSync } from "node:fs";
import { expect } from "chai";
import { ZeroAddress, toQuantity } from "ethers";
import { startAnvil } from "../../../../../devnet/nodes/nodes";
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
