import { expect } from "chai";
import { toBeHex } from "ethers";
import { EndpointPool } from "../../../../runtime/chain/endpoints/endpointPool";
import { verifyHeader } from "../../../../runtime/chain/finality/verifyHeader";
import { StateProofs } from "../../../../runtime/chain/state/stateProofs";
import type { VerifiedBlock } from "../../../../runtime/ports";
import { createChain } from "../../../support/endpoints/inProcessNode";
import { listenForRpc } from "../../../support/endpoints/loopback";

const CONTRACT = `0x${"aa".repeat(20)}`;
const FIRST = toBeHex(1, 32);
const SECOND = toBeHex(2, 32);
const { signal } = new AbortController();

describe("StateProofs", () => {
  it("proves a slot again only under a new storage root", async () => {
    const chain = await createChain({ accounts: [] });
    let requests = 0;
    const server = await listenForRpc(({ method, params }) => {
      if (method === "eth_getProof") requests += 1;
      return chain.send(method, [...params]);
    });
    const proofs = new StateProofs(31_337n, new EndpointPool({ chainId: 31_337n, endpoints: [server.url] }), undefined);
    const blockWith = async (value: number): Promise<VerifiedBlock> => {
      await chain.send("hardhat_setStorageAt", [CONTRACT, "0x1", toBeHex(value, 32)]);
      await chain.send("evm_mine");
      return verifyHeader(await chain.send("eth_getBlockByNumber", ["latest", false]));
    };
    /** Proves the account, as a sweep does, and then a slot. Returns its value and the number of requests. */
    const read = async (slot: string, block: VerifiedBlock): Promise<readonly unknown[]> => {
      requests = 0;
      await proofs.account(CONTRACT, [], block, signal);
      return [...(await proofs.account(CONTRACT, [slot], block, signal)).values, requests];
    };
    try {
      await chain.send("hardhat_setCode", [CONTRACT, "0x00"]);
      expect(await read(FIRST, await blockWith(7))).to.deep.equal([7n, 2]);
      const same = await blockWith(7);
      expect(await read(FIRST, same)).to.deep.equal([7n, 1]);
      expect(await read(SECOND, same)).to.deep.equal([0n, 1]);
      expect(await read(FIRST, await blockWith(8))).to.deep.equal([8n, 2]);
    } finally {
      await server.stop();
    }
  });
});
