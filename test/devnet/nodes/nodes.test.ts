import { once } from "node:events";
import { readdirSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { networkInterfaces } from "node:os";
import { expect } from "chai";
import { ZeroAddress, toQuantity } from "ethers";
import { freePort, startAnvil } from "../../../devnet/nodes/nodes";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("A free port", () => {
  it("is never given twice, although nothing listens on it yet", async () => {
    const ports = new Set<number>();
    for (let count = 0; count < 500; count++) ports.add(await freePort());
    expect(ports.size).to.equal(500);
  });

  it("is not one that another program has at any address of localhost", async () => {
    const own = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
    for (const host of ["127.0.0.1", "::1"].filter((each) => own.some(({ address }) => address === each))) {
      const other = createServer().listen(0, host);
      await once(other, "listening");
      const { port } = other.address() as AddressInfo;
      const chosen = await freePort(port);
      other.close();
      expect(chosen, host).not.to.equal(port);
    }
  });
});

describe("Anvil", () => {
  it("forgets the states that nobody needs, and leaves no file behind", async () => {
    const [folder, environment] = [temporaryFolder("user-"), process.env];
    const user = { HOME: environment.HOME, TMPDIR: environment.TMPDIR };
    Object.assign(environment, { HOME: folder, TMPDIR: folder });
    const node = await startAnvil({ chainId: 31_337, keptStates: 20 }).finally(() => {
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
