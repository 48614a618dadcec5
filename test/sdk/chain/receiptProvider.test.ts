import { expect } from "chai";
import { ZeroAddress, id, type TransactionReceipt } from "ethers";
import { ReceiptProvider } from "../../../sdk/chain/receiptProvider";

const HASH = id("transaction");
const RECEIPT = {
  transactionHash: HASH,
  transactionIndex: "0x0",
  blockHash: id("block"),
  blockNumber: "0x7",
  status: "0x1",
  from: ZeroAddress,
  gasUsed: "0x1",
  cumulativeGasUsed: "0x1",
  logs: [],
};

/** A provider for a chain that mines no further blocks, and whose first response for the receipt is `first`. */
class IdleChain extends ReceiptProvider {
  private polls = 0;

  constructor(private readonly first: () => Promise<null>) {
    super(undefined, 31_337, { staticNetwork: true, cacheTimeout: -1, pollingInterval: 5 });
  }

  override async send(method: string): Promise<unknown> {
    if (method === "eth_blockNumber") return RECEIPT.blockNumber;
    return this.polls++ === 0 ? this.first() : RECEIPT;
  }
}

describe("ReceiptProvider", () => {
  const firstPolls = {
    "returned no receipt": async () => null,
    failed: () => Promise.reject(new Error("unavailable")),
  };
  for (const [name, first] of Object.entries(firstPolls)) {
    it(`finds a receipt without waiting for a new block, although the first poll ${name}`, async () => {
      const provider = new IdleChain(first);
      const receipt = await new Promise<TransactionReceipt>((resolve) => void provider.once(HASH, resolve));
      provider.destroy();
      expect(receipt.hash).to.equal(HASH);
    });
  }
});
