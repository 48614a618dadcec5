import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { readPositions, type PositionQuery } from "../../web/src/features/earn/positions";
import { readStaking } from "../../web/src/features/earn/stakingView";
import { pendingWithdrawals } from "../../web/src/features/wallet/inTransit";
import { accountScene, deployForWebApp } from "../support/scenes/accountScene";
import { stakeMany } from "../support/scenes/largeAccount";

const STAKES = 110;
const THREE_YEARS = 3 * 365 * 86_400;
/** Code that returns the words 0 and 1, which is what `fillOf` says of a withdrawal that has been claimed. */
const ALL_CLAIMED = "0x600160205260405ff3";

describe("The positions of a large account", () => {
  it("take at most 100 calls for the first screen, and are all found and paged after it", async () => {
    const home = await deployForWebApp();
    const scene = accountScene(home);
    await stakeMany(home, scene, STAKES);
    let calls = 0;
    scene.script.chain = () => void calls++;
    const read = (query: PositionQuery) => readPositions(scene.site, scene.wallet.address, query);
    for (const seconds of [60, THREE_YEARS]) {
      await time.increase(seconds);
      calls = 0;
      const [first] = await Promise.all([read({ isFull: false }), readStaking(scene.site, scene.wallet.address)]);
      expect(calls).to.be.at.most(100);
      expect(first).to.include({ hasMore: true, isComplete: true });
    }

    const { rows, shown, pages, hasMore } = await read({ isFull: true, page: 21 });
    expect([new Set(rows.map(({ key }) => key)).size, pages, hasMore]).to.deep.equal([2 * STAKES, 22, false]);
    expect(shown).to.deep.equal(rows.slice(-10));
  });

  it("take a few calls for hundreds of withdrawals that have been paid", async () => {
    const scene = accountScene(await deployForWebApp());
    const owner = scene.wallet.address.toLowerCase();
    const exit = {
      kind: "Exit",
      owner,
      asset: 1,
      amount: "5",
      receiver: owner,
      fee: "0",
      account: 1,
      fillDeadline: "0",
    };
    const leaves = Array.from({ length: 300 }, (_, at) => ({ ...exit, index: 10 + at, nonce: `${at}` }));
    scene.script.sequencer = { exits: { leaves } };
    await setCode(scene.site.contracts.RollupVault, ALL_CLAIMED);
    let calls = 0;
    scene.script.chain = () => void calls++;
    expect(await pendingWithdrawals(scene.user)).to.deep.equal([]);
    expect(scene.site.finished.size).to.equal(leaves.length);
    expect(calls).to.be.at.most(5);
  });
});
