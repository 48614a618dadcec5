import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { networkInterfaces } from "node:os";
import { expect } from "chai";
import { freePort, startHardhatNode } from "../../../devnet/nodes/nodes";
import { accountOf } from "../../support/localAccounts";

describe("freePort", () => {
  it("never returns the same port twice, even if nothing listens on it yet", async () => {
    const ports = new Set<number>();
    for (let count = 0; count < 500; count++) ports.add(await freePort());
    expect(ports.size).to.equal(500);
  });

  it("skips a port that another program uses on the IPv4 or IPv6 loopback address", async () => {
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

describe("startHardhatNode", () => {
  it("starts a node with the test mnemonic's accounts and the given network settings", async () => {
    const node = await startHardhatNode({ chainId: 97, baseFee: 7, network: { blockGasLimit: 0x1000000 } });
    try {
      const expected = Array.from({ length: 20 }, (_, index) => accountOf(index).address.toLowerCase());
      expect(await node.rpc("eth_accounts")).to.deep.equal(expected);
      expect(await node.rpc("eth_chainId")).to.equal("0x61");
      const block = await node.rpc("eth_getBlockByNumber", ["latest", false]);
      expect(block).to.include({ baseFeePerGas: "0x7", gasLimit: "0x1000000" });
    } finally {
      await node.stop();
    }
  });
});
