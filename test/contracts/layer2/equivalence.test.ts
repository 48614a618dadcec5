import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { TIME, crypto, digests, signInContext } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import { PLAYERS, SegmentGenerator } from "../../support/layer2/segmentGenerator";
import { traceSegment } from "../../support/layer2/tracedSegment";
import { WORK_VARIANT_NAMES } from "../../support/layer2/variants";
import { Twins } from "../../support/layer2/twins";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";

const SEEDS = [7, 11, 13];
const SEGMENTS = 40;

describe("L2 ledger: equivalence of the Solidity and TypeScript implementations", () => {
  it("produces the same state and result codes in both for randomly generated segments [ROLLUP-2] [WORK-1]", async () => {
    const twins = await loadFixture(Twins.deploy);
    const seen = new Map<number, number>();
    const reachedVariants = new Set<string>();
    let count = 0;
    for (const seed of SEEDS) {
      const ledger = new Ledger(crypto);
      const generator = new SegmentGenerator(
        new Random(seed),
        ledger,
        twins.games,
        (number, transaction, leafContext, signerAccount) =>
          signInContext(PLAYERS[number]!.key, transaction, leafContext, signerAccount),
        (draft) => traceSegment(ledger, draft, { digests, crypto }, twins.rules),
      );
      for (let number = 0; number < SEGMENTS; number++) {
        const segment = await generator.next();
        const { results, variants, difference } = await twins.execute(ledger, segment, { digests, crypto });
        expect(difference, `seed ${seed}, segment ${number}`).to.equal(undefined);
        for (const result of results) seen.set(result, (seen.get(result) ?? 0) + 1);
        for (const name of variants) reachedVariants.add(name);
        count += results.length;
      }
    }
    // The generated segments reach every result except a full tree.
    const { TreeFull: _, ...reached } = RESULT;
    expect([...seen.keys()].sort((a, b) => a - b)).to.deep.equal(Object.values(reached).sort((a, b) => a - b));
    expect(seen.get(RESULT.Applied)).to.be.greaterThan(count / 5);
    expect(WORK_VARIANT_NAMES.filter((name) => !reachedVariants.has(name))).to.deep.equal([]);
  });

  // Found by `npm run fuzz -- ledger`: TypeScript accepted the zero address as the owner.
  it("returns NotAuthorized in both for a forced withdrawal from an account that the zero address owns", async () => {
    const twins = await loadFixture(Twins.deploy);
    const ledger = new Ledger(crypto);
    const nobody = new Uint8Array(20);
    const body = encodeTransaction({
      kind: "Withdraw",
      from: 2,
      amount: 1n,
      receiver: PLAYERS[0]!.address,
      fee: 0n,
      fillDeadline: 0n,
    });
    const entries = [
      encodeL1QueueEntry({ kind: "Deposit", queuedAt: TIME, to: nobody, balance: 0, asset: 0, amount: 5n }),
      encodeL1QueueEntry({ kind: "Forced", queuedAt: TIME, sender: nobody, body }),
    ];
    const times = { time: TIME, queueTime: TIME, movesHalt: NO_HALT };
    const segment = { wanted: 2, entries, parts: [], ...times, leftBehind: 0 };
    const { results, difference } = await twins.execute(ledger, segment, { digests, crypto });
    expect(difference).to.equal(undefined);
    expect(results).to.deep.equal([RESULT.Applied, RESULT.NotAuthorized]);
  });
});
