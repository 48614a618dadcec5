import { expect } from "chai";
import { id } from "ethers";
import type { TransactionCost } from "../../../relayer/store/repositories/costRepository";
import { COST_SECONDS } from "../../../relayer/store/retention/retentionWindows";
import type { Store } from "../../../relayer/store/store";
import { testSigner } from "../../support/store/storeSamples";

const ACCOUNT = { chainId: 56n, sender: testSigner("sender").address };
const LARGE = 10n ** 30n;

const costAt = (nonce: bigint, minedAt: bigint): TransactionCost => ({
  hash: id(`${nonce}`),
  nonce,
  minedAt,
  outcome: "succeeded",
  gas: 1n,
  blobGas: 2n,
  l1Fee: 3n,
  value: LARGE,
});

export function shouldKeepCosts(store: () => Store): void {
  describe("costs of transactions", () => {
    it("lists a nonce's attempts with the mined one first, until its cost is recorded", async () => {
      const { costs, transactions } = store();
      const call = { ...ACCOUNT, key: "a", to: ACCOUNT.sender, data: "0x", value: 5n, gasLimit: 1n, createdAt: 0 };
      await transactions.reserve(call, 4n);
      const attempt = { raw: "0x02", nonce: 4n, createdAt: 0, maxFeePerGas: 1n, maxPriorityFeePerGas: 1n };
      for (const kind of ["call", "noop"] as const) {
        await transactions.addAttempt(call, { ...attempt, kind, hash: id(kind) });
      }
      await transactions.settleMined(call, { hash: id("call"), succeeded: true, blockNumber: 1n, gasUsed: 1n });
      expect(await costs.senders(ACCOUNT.chainId)).to.deep.equal([ACCOUNT.sender]);
      expect(await costs.signedWith(ACCOUNT, 4n)).to.deep.equal([
        { hash: id("call"), nonce: 4n, value: 5n, isNoop: false },
        { hash: id("noop"), nonce: 4n, value: 0n, isNoop: true },
      ]);
      expect(await costs.unrecordedNonces(ACCOUNT)).to.deep.equal([4n]);
      await costs.add(ACCOUNT, costAt(4n, 1n));
      expect(await costs.unrecordedNonces(ACCOUNT)).to.deep.equal([]);
    });

    it("stores a cost once, and retains the last one before a period or the retention window", async () => {
      const { costs } = store();
      const all = [costAt(0n, 10n), costAt(1n, 20n), costAt(2n, 20n), costAt(3n, 30n)];
      for (const cost of [...all, ...all]) await costs.add(ACCOUNT, cost);
      expect(await costs.since(ACCOUNT, 20n)).to.deep.equal(all);
      expect(await costs.since(ACCOUNT, 21n)).to.deep.equal(all.slice(2));
      while (await costs.prune(ACCOUNT, 21n + COST_SECONDS));
      expect(await costs.since(ACCOUNT, 0n)).to.deep.equal(all.slice(2));
    });
  });
}
