import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { networkInterfaces } from "node:os";
import { expect } from "chai";
import { freePort } from "../../../devnet/nodes/nodes";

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
