import { expect } from "chai";
import { stockOf } from "../../../sdk/command/stockShop";
import type { LeafNamed } from "../../../sdk/layer2/sequencerApi";

const item = (id: bigint, amount: bigint) => ({ kind: "Item", id, amount }) as LeafNamed<"Item">;

describe("stockOf: a shop's item stock on L2", () => {
  /** An account with each item on a page of its own. */
  const holding = (...held: readonly LeafNamed<"Item">[]) => ({
    items: async (after = 0) => ({
      leaves: held.slice(after, after + 1),
      ...(after + 1 < held.length && { next: after + 1 }),
    }),
  });

  it("returns the account's largest holding of an item, even if other holdings fill the earlier pages of its item list", async () => {
    const account = holding(item(1n, 1n), item(2n, 900n), item(3n, 0n), item(1n, 50n));
    expect(await stockOf(account, 1n)).to.deep.equal(item(1n, 50n));
    expect(await stockOf(account, 3n)).to.equal(undefined);
  });

  it("searches only the first four pages of the account's items", async () => {
    const account = holding(...[1n, 2n, 3n, 4n, 5n].map((amount) => item(1n, amount)));
    expect(await stockOf(account, 1n)).to.deep.equal(item(1n, 4n));
  });
});
