import { expect } from "chai";
import { getAddress } from "ethers";
import { EpochPublisher } from "../../../../relayer/cassini/epochs/epochPublisher";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { FakeHome, HandClock } from "../support/fakeHome";
import { Operator, epochOf, walletOf } from "../../../support/scenes/operators";

const NAMES = ["alice", "bob", "carol", "dave"];
const STAGGER = 1_000;
const GATEWAY_ADDRESS = "0x00000000000000000000000000000000000a11ce";
const REGISTRY_ADDRESS = "0x00000000000000000000000000000000000011fe";
const [FIRST, SECOND] = [`0x${"11".repeat(20)}`, `0x${"22".repeat(20)}`].map(getAddress) as [string, string];

describe("EpochPublisher: promoting standby validators before an epoch is published", () => {
  let home: FakeHome;
  let clock: HandClock;
  let operators: Operator[];
  let events: CassiniEvent[];

  beforeEach(() => {
    home = new FakeHome(epochOf(7n, NAMES));
    clock = new HandClock();
    operators = [];
    events = [];
  });

  afterEach(async () => {
    for (const operator of operators) await operator.close();
  });

  async function publisherOf(name: string): Promise<EpochPublisher> {
    const operator = new Operator(name);
    operators.push(operator);
    const { address } = walletOf(name);
    const authority = { chainId: 31_337n, gateway: GATEWAY_ADDRESS, registry: REGISTRY_ADDRESS };
    return new EpochPublisher(authority, {
      reader: home,
      txManager: home.txManager(address),
      store: await operator.open(),
      sets: new SignerSets(new Map([[31_337n, home]]), clock),
      clock,
      emit: (event) => events.push(event),
      operator: address,
      staggerMs: STAGGER,
      resubmissionTimeoutMs: 1_000_000,
    });
  }

  async function turns(all: readonly EpochPublisher[], count = 12): Promise<void> {
    for (let turn = 0; turn < count; turn++) {
      for (const publisher of all) await publisher.step(AbortSignal.timeout(240_000));
      clock.time += STAGGER;
    }
  }

  const publishers = (): Promise<EpochPublisher[]> => Promise.all(NAMES.map(publisherOf));
  const calls = (): readonly unknown[] => home.sent.map(({ name, args }) => [name, ...args]);

  it("does not call enterActiveSet while no new epoch can be published", async () => {
    home.standby = [FIRST];
    await turns(await publishers());
    expect(calls()).to.deep.equal([]);
  });

  it("calls enterActiveSet once for each eligible validator, then publishEpoch once, with four relayers running", async () => {
    home.publishableFrom = 0n;
    home.standby = [FIRST, SECOND];
    home.apply = ({ name }) => {
      if (name === "enterActiveSet") home.standby.shift();
      else {
        home.epoch = epochOf(8n, NAMES);
        home.publishableFrom = 2_000_000_000n;
      }
      return true;
    };
    await turns(await publishers());
    expect(calls()).to.deep.equal([["enterActiveSet", FIRST], ["enterActiveSet", SECOND], ["publishEpoch"]]);
    expect(events.map(({ kind }) => kind)).to.deep.equal([
      "active_set_entered",
      "active_set_entered",
      "epoch_published",
    ]);
  });

  it("restarts the relayers' turn order after each promotion, so that the first relayer sends all the transactions", async () => {
    for (const reversed of [false, true]) {
      home = new FakeHome(epochOf(7n, NAMES));
      home.publishableFrom = 0n;
      home.standby = [FIRST, SECOND];
      home.apply = ({ name }) => {
        if (name === "enterActiveSet") home.standby.shift();
        else home.publishableFrom = 2_000_000_000n;
        return true;
      };
      const all = await publishers();
      await turns(reversed ? all.reverse() : all);
      expect(home.sent).to.have.length(3);
      expect(new Set(home.sent.map(({ from }) => from)).size).to.equal(1);
    }
  });

  it("still publishes the epoch if an enterActiveSet transaction reverts", async () => {
    home.publishableFrom = 0n;
    home.standby = [FIRST];
    home.apply = ({ name }) => name !== "enterActiveSet";
    await turns([await publisherOf("alice")]);
    expect(calls()).to.deep.equal([["enterActiveSet", FIRST], ["publishEpoch"]]);
    expect(events.map(({ kind }) => kind)).to.deep.equal(["epoch_published"]);
  });
});
