import { expect } from "chai";
import { toBeHex } from "ethers";
import { testValidators } from "../../../devnet/bsc/testValidators";
import { BscFinality } from "../../../protocol/bsc/finality";
import { BSC_RULES, commonEpochLength, scheduleOf, type Fork } from "../../../protocol/bsc/forks";
import { headerHash, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import { parseBlsKeys } from "../../../runtime/chain/finality/compiledBlsKeys";
import recorded from "../../vectors/bsc-fork-headers.json";
import { at, carrierFor, epochHeader, outcome } from "./headers";

const FORK_TIME = 2_000_000_000;
const validators = testValidators(0, 4);

const timed = (header: RpcHeader, time: number): RpcHeader => ({ ...header, timestamp: toBeHex(time) });
const blockAt = (number: number, time: number): RpcHeader => timed({ ...at(4045), number: toBeHex(number) }, time);
const trusting = (header: RpcHeader, ...forks: Omit<Fork, "name">[]): BscFinality =>
  new BscFinality(header, headerHash(header), parseBlsKeys, scheduleOf(forks.map((fork) => ({ name: "", ...fork }))));

describe("BscFinality: hard forks that change the epoch length or the vote interval (blocks between finality votes)", () => {
  // The headers are from BSC's node, whose validator voted on every second block from block 3,063 on.
  it("verifies votes recorded from a real BSC node before and after a fork that changes the vote interval [CHAIN-12]", () => {
    const { epoch, before, after } = recorded;
    const finality = trusting(epoch, { time: Number(before.timestamp) + 10, voteInterval: 2 });
    expect(finality.finalBy(before).number).to.equal(3_039);
    expect(finality.claimedBy(after).number).to.equal(3_198);
    expect(outcome(() => trusting(epoch).claimedBy(after))).to.equal("NOT_ADJACENT");
    // Block 3,198 was not recorded, so the signature is checked with a schedule that does not depend on its timestamp.
    const always = new BscFinality(epoch, epoch.hash, parseBlsKeys, [{ ...BSC_RULES, voteInterval: 2 }]);
    expect(always.finalBy(after).number).to.equal(3_198);
  });

  /** Returns the outcomes of both ways to verify votes that skip a block, in a header that claims `carrierTime`. */
  function skipping(finality: BscFinality, time: number, carrierTime: number, distance = 2): readonly string[] {
    const source = blockAt(3_100, time);
    const carrier = timed(carrierFor(source, validators, undefined, distance), carrierTime);
    return [outcome(() => finality.finalBy(carrier, source)), outcome(() => finality.prove(source, carrier))];
  }

  it("selects the vote interval by the timestamp of the block being proven final, which an RPC endpoint cannot forge [CHAIN-12]", () => {
    const finality = trusting(epochHeader(3_000, validators), { time: FORK_TIME, voteInterval: 2 });
    expect(skipping(finality, FORK_TIME, FORK_TIME)).to.deep.equal(["accepted", "accepted"]);
    expect(skipping(finality, FORK_TIME - 1, FORK_TIME)).to.deep.equal(["NOT_ADJACENT", "NOT_ADJACENT"]);
    expect(skipping(finality, FORK_TIME, FORK_TIME, 4)).to.deep.equal(["NOT_ADJACENT", "NOT_ADJACENT"]);
    const carrier = timed(carrierFor(blockAt(3_100, FORK_TIME - 1), validators, undefined, 2), FORK_TIME);
    expect(outcome(() => finality.finalBy(carrier, blockAt(3_100, FORK_TIME)))).to.equal("NOT_ADJACENT");
  });

  it("rejects votes that are two blocks apart in the last second before a fork that shortens the interval to one block", () => {
    const forks = [
      { time: 1, voteInterval: 2 },
      { time: FORK_TIME, voteInterval: 1 },
    ];
    const finality = trusting(epochHeader(3_000, validators), ...forks);
    expect(skipping(finality, FORK_TIME - 100, 1)).to.deep.equal(["accepted", "accepted"]);
    expect(skipping(finality, FORK_TIME - 1, 1)).to.deep.equal(["NOT_ADJACENT", "NOT_ADJACENT"]);
  });

  it("expects an epoch to start at multiples of the old or the new length around a fork, and only of the new length a day later", () => {
    const ahead = (time: number): readonly number[] =>
      trusting(timed(epochHeader(3_000, validators), time), { time: FORK_TIME, epochLength: 2_500 }).epochsAhead(5);
    expect(ahead(FORK_TIME)).to.deep.equal([4_000, 5_000, 6_000, 7_000, 7_500]);
    expect(ahead(FORK_TIME + 86_400)).to.deep.equal([5_000, 7_500, 10_000, 12_500, 15_000]);
    expect(commonEpochLength(scheduleOf([{ name: "", time: FORK_TIME, epochLength: 2_500 }]))).to.equal(5_000);
  });

  it("carries over the consensus parameters that a fork does not override", () => {
    const forks = [
      { name: "First", time: 1, voteInterval: 2 },
      { name: "Second", time: 2, epochLength: 2_000 },
    ];
    expect(scheduleOf(forks).at(-1)).to.deep.equal({ time: 2, epochLength: 2_000, voteInterval: 2 });
  });
});
