import { expect } from "chai";
import type { LocalNode, NodeOptions } from "../../../../devnet/nodes/nodes";
import { verifyHeader } from "../../../../runtime/chain/finality/verifyHeader";

/** Declares tests that compare `verifyHeader` with the block hashes of a node implementation. */
export function shouldRehashBlocks(
  program: string,
  start: (options: NodeOptions) => Promise<Pick<LocalNode, "rpc" | "stop">>,
): void {
  for (const hardfork of ["london", "cancun", "prague", "osaka"]) {
    it(`recomputes the block hashes of ${program} under the ${hardfork} hard fork`, async () => {
      const node = await start({ chainId: 31_503, hardfork });
      try {
        const [account] = await node.rpc<string[]>("eth_accounts");
        await node.rpc("eth_sendTransaction", [{ from: account, to: account, value: "0x1" }]);
        // The node answers before it has mined; this waits for a block with the transaction, or a later one.
        await node.rpc("evm_mine", []);
        for (const number of ["0x0", "0x1"]) {
          const header = await node.rpc<Record<string, unknown>>("eth_getBlockByNumber", [number, false]);
          expect(verifyHeader(header).hash, number).to.equal(header.hash);
        }
      } finally {
        await node.stop();
      }
    });
  }
}
