import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { LongHistory } from "../../../support/layer2/longHistory";
import { scaled } from "../../../support/operationCount";
import { temporaryFolder } from "../../../support/temporaryFolder";

const BATCHES = scaled(2_700, 80_000);
const MAX_REPEATED = 1_000;

describe("RollupRunner: a long history", () => {
  let history: LongHistory;
  let directory: string;
  before(() => {
    history = new LongHistory(BATCHES);
  });
  beforeEach(() => {
    Object.assign(history, { requests: 0, executed: 0, served: 0, failureRate: 0 });
    directory = temporaryFolder("history-");
  });

  it("executes each batch once and reports its progress, although 1% of the requests fail", async () => {
    history.failureRate = 0.01;
    const remaining = { finding: [] as bigint[], executing: [] as bigint[] };
    const observe = (event: FollowerEvent): void => {
      if (event.kind === "catching_up") remaining[event.phase].push(event.remaining);
    };
    expect(await history.follow(directory, undefined, observe)).to.equal(true);
    expect(history.executed).to.equal(BATCHES);
    expect(history.served).to.be.below(2.5 * BATCHES);
    for (const numbers of Object.values(remaining)) {
      expect(numbers.length).to.be.above(BATCHES / 512);
      expect(numbers).to.deep.equal(numbers.toSorted((one, other) => Number(other - one)));
    }
    expect(existsSync(join(directory, "batches.trail"))).to.equal(false);
  });

  it("repeats at most 1,000 batches after it was killed while finding them", async () => {
    expect(await history.follow(directory, () => history.served > 0.9 * BATCHES)).to.equal(false);
    expect(history.executed).to.equal(0);
    await history.follow(directory, () => history.executed > 0);
    expect(history.served).to.be.at.most(BATCHES + MAX_REPEATED);
  });

  it("repeats at most 1,000 batches after it was killed while executing them", async () => {
    expect(await history.follow(directory, () => history.executed > 0.8 * BATCHES)).to.equal(false);
    const { served, executed } = history;
    expect(await history.follow(directory)).to.equal(true);
    expect(history.executed).to.be.at.most(BATCHES + MAX_REPEATED);
    expect(history.served - served).to.be.at.most(2 * (BATCHES - executed) + MAX_REPEATED);
  });

  it("finishes if the file with its progress is damaged", async () => {
    await history.follow(directory, () => history.served > 0.9 * BATCHES);
    const path = join(directory, "batches.trail");
    const damaged = readFileSync(path, "utf8").replace(/ (\d+) 0x./, " $1 0xf");
    writeFileSync(path, damaged.slice(0, -20));
    expect(await history.follow(directory)).to.equal(true);
  });
});
