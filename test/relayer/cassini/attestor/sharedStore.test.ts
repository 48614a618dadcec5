import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { opposite } from "../../../../relayer/cassini/lane";
import { SharedLogs } from "../../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../../relayer/cassini/watcher/watcher";
import { ManualClock } from "../../../support/manualClock";
import { Operator, epochOf } from "../../../support/scenes/operators";
import { FakeChain, THERE } from "../support/fakeChain";

describe("Attestor: sharing a database with another process", () => {
  const epoch = epochOf(1n, ["alice"]);
  const alice = new Operator("alice");

  after(() => alice.close());

  it("signs a lane header that only the other process has seen and stored", async () => {
    const clock = new ManualClock();
    const store = Object.defineProperty(await alice.open(), "isShared", { value: true });
    const readers = [new FakeChain(THERE, epoch), new FakeChain(opposite(THERE), epoch)];
    for (const reader of readers) reader.settle();
    const settings = { startBlock: 0n, pollMs: 450, payout: ZeroAddress };
    const chains = new Map(readers.map((reader) => [reader.chainId, { ...settings, reader }]));
    await alice.start({ lanes: [THERE], chains, peers: () => [], clock }, "defaults");
    await clock.advance(2_000);
    expect(alice.count("recovered"), `${alice}`).to.equal(1);
    const before = alice.count("signed");

    const reader = new FakeChain(THERE, epoch);
    reader.settle();
    reader.send();
    reader.settle();
    const logs = new SharedLogs(THERE.sourceGateway, reader);
    const other = new Watcher(THERE, { reader, logs, store, emit: () => undefined, startBlock: 0n, logAttempts: 1 });
    expect(await other.step(new AbortController().signal)).to.equal(true);
    await clock.advance(2_000);
    expect(alice.count("signed"), `${alice}`).to.equal(before + 1);
  });
});
