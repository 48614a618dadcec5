import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { DAY, PARAMS, loadPlayed } from "../../support/layer2/rollup";

const NONE = [0n, 0n, 0n];
/** A batch may consume entries that were queued so long after its clock. */
const LAG = 900n;

describe("Rollup: scheduled halts of game moves", () => {
  it("lets only an admin schedule a halt, with a challenge period plus a day of notice, for up to 30 days, and a day or more after the last", async () => {
    const { rollup, stranger, layer2 } = await loadPlayed();
    await expect(rollup.connect(stranger).setMovesHalt(0, 1)).to.be.revertedWithCustomError(
      rollup,
      "AccessManagedUnauthorized",
    );
    const now = (await layer2.now()) + 10n;
    const min = now + PARAMS.challengeSeconds + DAY;
    const rejected = async (from: bigint, to: bigint, bound = min) => {
      await expect(rollup.setMovesHalt(from, to))
        .to.be.revertedWithCustomError(rollup, "MovesHaltOutOfRange")
        .withArgs(from, to, bound);
    };
    await time.setNextBlockTimestamp(now);
    await rejected(min - 1n, min + DAY);
    await time.setNextBlockTimestamp(now + 1n);
    await rejected(min + 1n, min + 1n, min + 1n);
    await time.setNextBlockTimestamp(now + 2n);
    await rejected(min + 2n, min + 2n + 30n * DAY + 1n, min + 2n);
    await time.setNextBlockTimestamp(now + 3n);
    const from = min + 3n;
    const to = min + 3n + 30n * DAY;
    await expect(rollup.setMovesHalt(from, to)).to.emit(rollup, "MovesHaltSet").withArgs(from, to);
    // A day between two halts, in which games go on.
    const next = to + DAY;
    await rejected(next - 1n, next + DAY, next);
    await expect(rollup.setMovesHalt(next, next + DAY))
      .to.emit(rollup, "MovesHaltSet")
      .withArgs(next, next + DAY);
  });

  it("returns from movesHaltAt the latest halt as of a given time and the total length of earlier halts, even after more are scheduled", async () => {
    const { rollup, layer2 } = await loadPlayed();
    expect(await rollup.movesHaltAt(await layer2.now())).to.deep.equal(NONE);
    const from = (await layer2.now()) + PARAMS.challengeSeconds + 2n * DAY;
    await rollup.setMovesHalt(from, from + DAY);
    await rollup.setMovesHalt(from + 5n * DAY, from + 6n * DAY);
    const at = (clock: bigint) => rollup.movesHaltAt(clock);
    const check = async () => {
      expect(await at(from - LAG - 1n)).to.deep.equal(NONE);
      for (const clock of [from - LAG, from + 5n * DAY - LAG - 1n]) {
        expect(await at(clock)).to.deep.equal([from, from + DAY, 0n]);
      }
      for (const clock of [from + 5n * DAY - LAG, from + 6n * DAY]) {
        expect(await at(clock)).to.deep.equal([from + 5n * DAY, from + 6n * DAY, DAY]);
      }
    };
    await check();
    // A later halt does not change the result of a past batch.
    await time.increaseTo(from + 20n * DAY);
    const next = from + 40n * DAY;
    await rollup.setMovesHalt(next, next + DAY);
    await check();
    expect(await at(next)).to.deep.equal([next, next + DAY, 2n * DAY]);
  });

  describe("movesHaltAt [gas]", () => {
    it("finds the halt for a given time among 70 scheduled halts within the gas cost of a binary search [ROLLUP-3]", async () => {
      const { rollup, layer2 } = await loadPlayed();
      const from = (await layer2.now()) + PARAMS.challengeSeconds + 2n * DAY;
      const COUNT = 70n;
      // Halts of one second each.
      const begin = (index: bigint) => from + 2n * DAY * index;
      for (let index = 0n; index < COUNT; index++) await rollup.setMovesHalt(begin(index), begin(index) + 1n);
      for (let index = 0n; index < COUNT; index++) {
        expect(await rollup.movesHaltAt(begin(index))).to.deep.equal([begin(index), begin(index) + 1n, index]);
      }
      // A cold read is 2,100 gas (EIP-2929): a binary search over 70 needs seven, plus one for the length. Reading all
      // would cost 147,000.
      const CALL = 21_000n + 2_000n;
      for (const clock of [from - 1n, from, begin(COUNT)]) {
        expect(await rollup.movesHaltAt.estimateGas(clock)).to.be.at.most(CALL + 8n * 2_500n);
      }
    });
  });
});
