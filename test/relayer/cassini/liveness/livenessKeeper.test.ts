import { expect } from "chai";
import { ZeroHash, id } from "ethers";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { headerDigest, type Header } from "../../../../protocol/crosschain/header";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { LivenessKeeper } from "../../../../relayer/cassini/liveness/livenessKeeper";
import { LIVENESS } from "../../../../protocol/abi/liveness";
import { VALIDATOR_REGISTRY } from "../../../../protocol/abi/validatorRegistry";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { FakeHome, HandClock } from "../support/fakeHome";
import { Operator, attestationSigner, epochOf, walletOf } from "../../../support/scenes/operators";

const NAMES = ["alice", "bob", "carol", "dave"];
const STAGGER = 1_000;
const LIVENESS_ADDRESS = "0x00000000000000000000000000000000000011fe";
const LANE: LaneEnds = {
  sourceChainId: 31_337n,
  sourceGateway: "0x00000000000000000000000000000000000a11ce",
  targetChainId: 31_338n,
  targetGateway: "0x0000000000000000000000000000000000000b0b",
};
const TARGET = { chainId: LANE.targetChainId, gateway: LANE.targetGateway };
const EPOCH = epochOf(7n, NAMES);

const headerOf = (sourceBlock: bigint, epoch = 7n): Header => ({
  source: LANE.sourceChainId,
  sourceBlock,
  epoch,
  toSeq: sourceBlock,
  acc: id(`acc ${sourceBlock}`),
  ackSeq: 0n,
  resAcc: ZeroHash,
});

/** Bitmap of these members in the ascending set. */
const bitsOf = (names: readonly string[]): bigint =>
  names.reduce((bits, name) => bits | (1n << BigInt(EPOCH.signers.indexOf(walletOf(name).address))), 0n);

describe("LivenessKeeper", () => {
  let home: FakeHome;
  let clock: HandClock;
  let operators: Map<string, Operator>;
  let events: CassiniEvent[];

  beforeEach(() => {
    home = new FakeHome(EPOCH);
    clock = new HandClock();
    operators = new Map();
    events = [];
  });

  afterEach(async () => {
    for (const operator of operators.values()) await operator.close();
  });

  /** Stores these signatures of a header in an operator's store. */
  async function know(name: string, header: Header, signers: readonly string[]): Promise<void> {
    const operator = operators.get(name) ?? new Operator(name);
    operators.set(name, operator);
    const store = await operator.open();
    for (const signer of signers) await store.attestations.sign(LANE, header, attestationSigner(signer));
  }

  async function keeperOf(name: string, keys: readonly string[] = [name]): Promise<LivenessKeeper> {
    const operator = operators.get(name) ?? new Operator(name);
    operators.set(name, operator);
    const { address } = walletOf(name);
    const ownKeys = keys.map((key) => walletOf(key).address);
    const authority = { chainId: 31_337n, gateway: LANE.sourceGateway, liveness: LIVENESS_ADDRESS };
    return new LivenessKeeper(authority, [LANE], {
      reader: home,
      txManager: home.txManager(address),
      store: await operator.open(),
      sets: new SignerSets(new Map([[31_337n, home]]), clock),
      clock,
      emit: (event) => events.push(event),
      operator: ownKeys,
      ownKeys,
      staggerMs: STAGGER,
    });
  }

  const keepers = (names: readonly string[] = NAMES): Promise<LivenessKeeper[]> =>
    Promise.all(names.map((name) => keeperOf(name)));

  /** Runs one step of each keeper in order, now and after each operator's turn, and once more. */
  async function turns(all: readonly LivenessKeeper[]): Promise<void> {
    for (let turn = 0; turn <= NAMES.length; turn++) {
      for (const keeper of all) await keeper.step(AbortSignal.timeout(240_000));
      clock.time += STAGGER;
    }
  }

  const opens = (): void => {
    home.apply = ({ name, args }) => {
      if (name === "openCheck") {
        const digest = headerDigest(headerOf(BigInt((args[1] as Header).sourceBlock)), TARGET);
        home.checks.set(home.slot, { digest, epoch: 7n, signed: args[2] as bigint });
      }
      return true;
    };
  };

  /** Gives the present slot a sample of this header with these signatures. */
  const checked = (header: Header, names: readonly string[]): void => {
    home.checks.set(home.slot, { digest: headerDigest(header, TARGET), epoch: 7n, signed: bitsOf(names) });
  };

  const names = (): readonly string[] => home.sent.map(({ name }) => name);

  describe("opening a liveness check, which records on chain which validators signed a recent lane header", () => {
    const rejected: readonly (readonly [string, Header, readonly string[]])[] = [
      ["that was signed by fewer validators than the quorum", headerOf(990n), ["alice", "bob"]],
      ["that might be too old by the time the transaction is mined", headerOf(808n), NAMES],
      ["that is not newer than the one in the previous check", headerOf(900n), NAMES],
      ["from an earlier epoch", headerOf(990n, 6n), NAMES],
    ];
    for (const [what, header, signers] of rejected) {
      it(`does not use a lane header ${what}`, async () => {
        home.lastCheckedBlock = what.includes("previous check") ? 900n : 0n;
        await know("alice", header, signers);
        await turns(await keepers(["alice"]));
        expect(names()).to.deep.equal([]);
      });
    }

    it("uses the lane header with the most signatures, prefers the newest in a tie, and submits all its signatures", async () => {
      await know("alice", headerOf(809n), NAMES);
      await know("alice", headerOf(900n), NAMES);
      await know("alice", headerOf(990n), ["alice", "bob", "carol"]);
      await turns(await keepers(["alice"]));
      expect(names()).to.deep.equal(["openCheck"]);
      const [target, header, signers, signatures] = home.sent[0]?.args as [bigint, Header, bigint, string];
      expect([target, header.sourceBlock, signers]).to.deep.equal([31_338n, 900n, 15n]);
      expect((signatures.length - 2) / 128).to.equal(4);
      expect(events.map(({ kind }) => kind)).to.deep.equal(["liveness_called"]);
    });

    it("sends nothing while the current epoch has a slashed key, and opens the check in the next epoch", async () => {
      home.rejection = VALIDATOR_REGISTRY.dynamic.encodeErrorResult("EpochNotAccountable", [7n]);
      await know("alice", headerOf(990n), NAMES);
      const all = await keepers(["alice"]);
      for (let round = 0; round < 3; round++) await turns(all);
      expect(names()).to.deep.equal([]);
      expect(events).to.have.length(1);
      expect(events[0]).to.include({ kind: "liveness_rejected", call: "openCheck", reason: "EpochNotAccountable" });

      home.rejection = undefined;
      home.epoch = epochOf(8n, ["alice", "bob", "carol", "erin"]);
      await know("alice", headerOf(991n, 8n), ["alice", "bob", "carol"]);
      await turns(all);
      expect(home.sent.map(({ name, args }) => [name, (args[1] as Header).epoch])).to.deep.equal([["openCheck", 8n]]);
    });

    it("sends openCheck from only one of four relayers, in turn order", async () => {
      opens();
      for (const name of NAMES) await know(name, headerOf(990n), NAMES);
      await turns(await keepers());
      expect(names()).to.deep.equal(["openCheck"]);
    });

    it("passes the turn to the next relayer if the previous relayer's transaction has not opened the check", async () => {
      for (const name of NAMES) await know(name, headerOf(990n), NAMES);
      const all = await keepers();
      for (let turn = 1; turn <= NAMES.length; turn++) {
        for (const keeper of all) await keeper.step(AbortSignal.timeout(240_000));
        expect(new Set(home.sent.map(({ from }) => from)).size).to.equal(turn);
        clock.time += STAGGER;
      }
      expect(home.sent).to.have.length(NAMES.length);
    });

    it("delays the check by one turn of the relayers' sending order if a validator's signature is still missing", async () => {
      for (const name of NAMES) await know(name, headerOf(990n), ["alice", "bob", "carol"]);
      const all = await keepers();
      const step = async (): Promise<void> => {
        for (const keeper of all) await keeper.step(AbortSignal.timeout(240_000));
      };
      await step();
      expect(names()).to.deep.equal([]);
      clock.time += STAGGER;
      await step();
      expect(home.sent.map(({ args }) => args[2])).to.deep.equal([bitsOf(["alice", "bob", "carol"])]);
    });

    it("eventually opens a check even if each check's time slot ends before this relayer's turn to send comes", async () => {
      opens();
      await know("alice", headerOf(990n), ["alice", "bob", "carol"]);
      const keeper = await keeperOf("alice");
      for (let slots = 0; slots <= 2 * NAMES.length && names().length === 0; slots++) {
        await keeper.step(AbortSignal.timeout(240_000));
        clock.time += STAGGER / 2;
        home.slot += 1n;
      }
      expect(names()).to.deep.equal(["openCheck"]);
    });

    it("does not send openCheck again after a restart if the check is already on chain", async () => {
      await know("alice", headerOf(990n), NAMES);
      await turns(await keepers(["alice"]));
      checked(headerOf(990n), NAMES);
      await turns(await keepers(["alice"]));
      expect(names()).to.deep.equal(["openCheck"]);
    });
  });

  describe("adding signatures to a liveness check", () => {
    it("sends nothing if its signature is already recorded, if it did not sign, or if it is not in the signer set", async () => {
      checked(headerOf(990n), ["alice", "bob", "carol"]);
      await know("alice", headerOf(990n), NAMES);
      await know("dave", headerOf(990n), ["alice", "bob", "carol"]);
      await know("eve", headerOf(990n), NAMES);
      await turns(await keepers(["alice", "dave", "eve"]));
      expect(names()).to.deep.equal([]);
    });

    it("adds its signature after an RPC endpoint reported a huge number of time slots to scan, and makes under 1,000 calls for that scan", async () => {
      checked(headerOf(990n), ["alice", "bob"]);
      await know("dave", headerOf(990n), NAMES);
      const keeper = await keeperOf("dave");
      const call = home.call.bind(home);
      const responses: Readonly<Record<string, bigint>> = { SLOTS: 10_000n, PERIOD: 10_000n, openPeriod: 0n };
      const lies = new Map(
        Object.entries(responses).map(([name, value]) => [
          LIVENESS.dynamic.encodeFunctionData(name),
          LIVENESS.dynamic.encodeFunctionResult(name, [value]),
        ]),
      );
      let asked = 0;
      home.call = async (to, data) => {
        asked += 1;
        return lies.get(data) ?? call(to, data);
      };
      await keeper.step(AbortSignal.timeout(240_000));
      expect(asked).to.be.lessThan(1_000);
      lies.clear();
      await turns([keeper]);
      expect(names()).to.deep.equal(["addSignatures"]);
    });

    it("adds its own signature and all other missing ones in one transaction", async () => {
      checked(headerOf(990n), ["alice", "bob"]);
      await know("dave", headerOf(990n), NAMES);
      await turns(await keepers(["dave"]));
      expect(home.sent.map(({ name, args }) => [name, args[0], args[1]])).to.deep.equal([
        ["addSignatures", 13n, bitsOf(["carol", "dave"])],
      ]);
      expect(((home.sent[0]?.args[2] as string).length - 2) / 128).to.equal(2);
    });

    for (const [other, keys] of [
      ["its next key", ["dave", "dave's next key"]],
      ["its previous key", ["dave's old key", "dave"]],
    ] as const) {
      it(`adds the signature of the key that is in the check's epoch if the relayer also holds ${other}`, async () => {
        checked(headerOf(990n), ["alice", "bob", "carol"]);
        await know("dave", headerOf(990n), NAMES);
        await turns([await keeperOf("dave", keys)]);
        expect(home.sent.map(({ name, args }) => [name, args[1]])).to.deep.equal([["addSignatures", bitsOf(["dave"])]]);
      });
    }

    it("sends nothing if another relayer has added its signature before its turn", async () => {
      checked(headerOf(990n), ["alice", "bob"]);
      home.apply = () => {
        checked(headerOf(990n), NAMES);
        return true;
      };
      for (const name of NAMES) await know(name, headerOf(990n), NAMES);
      await turns(await keepers());
      expect(names()).to.deep.equal(["addSignatures"]);
    });

    it("adds a signature to a past check in the current liveness period, but not to a check in a period that is already closed", async () => {
      for (const slot of [11n, 12n]) {
        const digest = headerDigest(headerOf(980n + slot), TARGET);
        home.checks.set(slot, { digest, epoch: 7n, signed: bitsOf(["alice", "bob", "carol"]) });
        await know("dave", headerOf(980n + slot), ["dave"]);
      }
      await turns(await keepers(["dave"]));
      expect(home.sent.map(({ args }) => args[0])).to.deep.equal([12n]);
    });
  });

  describe("adding a signature to the liveness check of a past time slot", () => {
    const HEADER = headerOf(992n);
    const hidden: readonly (readonly [string, readonly string[] | undefined])[] = [
      ["that the slot has no check", undefined],
      ["that the signature was already added", NAMES],
    ];
    for (const [what, told] of hidden) {
      it(`rereads the slot later and adds the signature if an RPC endpoint wrongly reported ${what}`, async () => {
        const digest = headerDigest(HEADER, TARGET);
        if (told !== undefined) home.checks.set(12n, { digest, epoch: 7n, signed: bitsOf(told) });
        await know("dave", HEADER, ["dave"]);
        const all = await keepers(["dave"]);
        await turns(all);
        expect(names()).to.deep.equal([]);
        home.checks.set(12n, { digest, epoch: 7n, signed: bitsOf(["alice", "bob", "carol"]) });
        clock.time += 600_000;
        await turns(all);
        expect(home.sent.map(({ name, args }) => [name, args[0]])).to.deep.equal([["addSignatures", 12n]]);
      });
    }
  });

  describe("closing a liveness period", () => {
    it("sends nothing before the period can be closed", async () => {
      await turns(await keepers());
      expect(names()).to.deep.equal([]);
    });

    for (const by of ["local clock", "block timestamp"]) {
      it(`sends closePeriod from only one relayer once the period is over according to the ${by}`, async () => {
        home.closableAt = by === "block timestamp" ? 2_000n : 1_000n;
        home.timestamp = by === "block timestamp" ? 2_000n : 0n;
        home.apply = () => {
          home.period += 1n;
          home.closableAt += 1_000_000n;
          return true;
        };
        await turns(await keepers());
        expect(names()).to.deep.equal(["closePeriod"]);
        expect(events).to.have.length(1);
        expect(events[0]).to.include({ kind: "liveness_called", call: "closePeriod", subject: 2n });
      });
    }

    it("sends and reports nothing if closePeriod would revert with PeriodStillOpen or PeriodAlreadyClosed", async () => {
      home.closableAt = 0n;
      for (const [error, args] of [
        ["PeriodStillOpen", [2n, 1n, 2n]],
        ["PeriodAlreadyClosed", [2n, 3n]],
      ] as const) {
        home.rejection = LIVENESS.dynamic.encodeErrorResult(error, args);
        await turns(await keepers());
      }
      expect([names(), events]).to.deep.equal([[], []]);
    });

    it("reports the revert reason once if closePeriod would revert with an unexpected error", async () => {
      home.closableAt = 0n;
      home.rejection = "0x12345678";
      await turns(await keepers(["alice"]));
      expect(events).to.have.length(1);
      expect(events[0]).to.include({ kind: "liveness_rejected", call: "closePeriod", reason: "0x12345678" });
    });

    it("sends at most four transactions per time slot, even if some of them revert", async () => {
      home.closableAt = 0n;
      home.apply = () => {
        home.period += 1n;
        return home.period % 2n === 0n;
      };
      const all = await keepers(["alice"]);
      for (let round = 0; round < 3; round++) await turns(all);
      expect(names()).to.deep.equal(Array(4).fill("closePeriod"));
      home.slot += 1n;
      for (let round = 0; round < 3; round++) await turns(all);
      expect(names()).to.deep.equal(Array(8).fill("closePeriod"));
    });

    it("does not resend a reverted transaction within the same time slot", async () => {
      home.closableAt = 0n;
      home.apply = () => false;
      const all = await keepers(["alice"]);
      for (let round = 0; round < 3; round++) await turns(all);
      expect(names()).to.deep.equal(["closePeriod"]);
      expect(events).to.deep.equal([]);
    });
  });
});
