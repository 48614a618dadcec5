import { expect } from "chai";
import { recoverAddress } from "ethers";
import { rotationDigest, type Rotation, type Target } from "../../../../protocol/crosschain/header";
import { AuthorityEpochs, EPOCHS_BACK } from "../../../../relayer/cassini/epochs/authorityEpochs";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { RotationAttestor } from "../../../../relayer/cassini/epochs/rotationAttestor";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { FakeHome, HandClock } from "../support/fakeHome";
import { Operator, epochOf, walletOf } from "../../../support/scenes/operators";

const NAMES = ["alice", "bob", "carol", "dave"];
const AUTHORITY = { chainId: 31_337n, gateway: "0x00000000000000000000000000000000000A11cE" };
const TARGETS: readonly Target[] = [
  { chainId: 31_338n, gateway: "0x00000000000000000000000000000000000B0b01" },
  { chainId: 31_339n, gateway: "0x00000000000000000000000000000000000B0B02" },
];
const signersOf = (names: readonly string[]): readonly string[] => epochOf(0n, names).signers;

describe("RotationAttestor", () => {
  let home: FakeHome;
  let operator: Operator;
  let events: CassiniEvent[];

  beforeEach(() => {
    home = new FakeHome(epochOf(7n, NAMES));
    home.earlier.set(6n, signersOf(NAMES));
    operator = new Operator("alice");
    events = [];
  });

  afterEach(() => operator.close());

  /** A rotation attestor as a new process creates it. */
  async function attestor(targets = TARGETS): Promise<RotationAttestor> {
    const sets = new SignerSets(new Map([[AUTHORITY.chainId, home]]), new HandClock());
    return new RotationAttestor(targets, {
      epochs: new AuthorityEpochs(AUTHORITY, home, sets),
      store: await operator.open(),
      signer: operator.signer,
      emit: (event) => events.push(event),
    });
  }

  const step = (started: RotationAttestor): Promise<void> => started.step(AbortSignal.timeout(240_000));

  async function signed(target: Target): Promise<readonly Rotation[]> {
    const own = await operator.store.attestations.rotations(target, 0n, { own: true, limit: 100 });
    return own.map(({ rotation }) => rotation);
  }

  it("signs a rotation to the current epoch for every remote gateway at startup", async () => {
    await step(await attestor());
    for (const target of TARGETS) {
      const [own] = await operator.store.attestations.rotations(target, 0n, { own: true, limit: 100 });
      expect(own?.rotation).to.deep.equal(home.epoch);
      expect(own?.signer).to.equal(walletOf("alice").address);
      const digest = rotationDigest(home.epoch, target);
      expect(recoverAddress(digest, own?.signature ?? "0x")).to.equal(walletOf("alice").address);
    }
    expect(events).to.deep.equal(TARGETS.map((target) => ({ kind: "rotation_signed", target, rotation: home.epoch })));
  });

  it("signs a rotation to each new epoch as soon as it becomes current [CASSINI-6]", async () => {
    const started = await attestor();
    await step(started);
    const first = home.epoch;
    home.earlier.set(7n, first.signers);
    home.epoch = epochOf(8n, ["bob", "carol", "dave", "erin"]);
    await step(started);
    for (const target of TARGETS) expect(await signed(target)).to.deep.equal([first, home.epoch]);
  });

  it("signs each rotation only once, even after a restart [CASSINI-6]", async () => {
    const started = await attestor();
    for (const again of [started, started, await attestor()]) await step(again);
    for (const target of TARGETS) expect(await signed(target)).to.have.length(1);
    expect(events).to.have.length(TARGETS.length);
  });

  it("signs the rotation again for a replacement gateway, and stores each gateway's signature separately", async () => {
    const [replaced] = TARGETS as readonly [Target, Target];
    const anew = { ...replaced, gateway: "0x00000000000000000000000000000000000B0B03" };
    await step(await attestor([replaced]));
    await step(await attestor([anew]));
    for (const target of [replaced, anew]) {
      const [own, ...more] = await operator.store.attestations.rotations(target, 0n, { own: false, limit: 100 });
      expect(more).to.deep.equal([]);
      expect(recoverAddress(rotationDigest(home.epoch, target), own?.signature ?? "0x")).to.equal(
        operator.signer.address,
      );
    }
  });

  it("signs no rotation if its key was in no earlier signer set, even if it is in the new one", async () => {
    home.earlier.set(6n, signersOf(["bob", "carol", "dave"]));
    await step(await attestor());
    for (const target of TARGETS) expect(await signed(target)).to.deep.equal([]);
    expect(events).to.deep.equal([]);
  });

  it("signs a rotation only if its own key was in one of the previous 32 signer sets", async () => {
    const away = ["bob", "carol", "dave", "erin"];
    home.epoch = epochOf(100n, away);
    home.earlier.set(100n - EPOCHS_BACK - 1n, signersOf(NAMES));
    const started = await attestor();
    await step(started);
    expect(events).to.deep.equal([]);
    home.earlier.set(100n - EPOCHS_BACK, signersOf(NAMES));
    await step(started);
    for (const target of TARGETS) expect(await signed(target)).to.deep.equal([home.epoch]);
  });
});
