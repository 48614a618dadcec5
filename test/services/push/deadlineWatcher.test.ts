import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, Wallet } from "ethers";
import { ethers } from "hardhat";
import { generateVAPIDKeys } from "web-push";
import { NO_ACCOUNT } from "../../../protocol/api/push";
import type { Saver } from "../../../protocol/apps/people/savingsApi";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { DeadlineWatcher } from "../../../services/push/deadlineWatcher";
import type { Notification } from "../../../services/push/pushSender";
import { PUSH_LIMITS, PushStore, type PushTables } from "../../../services/push/pushStore";
import { CAP, DOCUMENT } from "../../support/contracts/cover";
import { PushDevice } from "../../support/pushDevice";
import { DAY, startSavingsScene, type SavingsScene } from "../../support/scenes/savingsScene";
import { newSecretBox } from "../../support/store/secretBox";

type Name = "ada" | "bob" | "cy" | "eve";
const NAMES: readonly Name[] = ["ada", "bob", "cy", "eve"];
const { signal } = new AbortController();

describe("DeadlineWatcher [PUSH-4]", () => {
  const engine = openSqlite<PushTables>(":memory:");
  let store: PushStore;
  let scene: SavingsScene;
  let watcher: DeadlineWatcher;
  let notified: Notification[];
  let nowMs: number;

  const addressOf = (name: Name): string => scene[name].address.toLowerCase();
  const signerOf = (name: Name) => ethers.getImpersonatedSigner(scene[name].address);
  const moduleAs = async (name: Name) =>
    ethers.getContractAt(
      "SavingsModule",
      scene.home.deploymentFile.contracts.SavingsModule!.address,
      await signerOf(name),
    );
  const clubAs = async (name: Name) => scene.home.mutual!.connect(await signerOf(name));

  /** Returns the kind, the subject and the recipient of each notification that is due now. */
  async function due(pages = 1): Promise<string[]> {
    await scene.settle();
    notified = [];
    nowMs = 1_000 * (await time.latest());
    await watcher.scan(pages, signal);
    const nameOf = (owner: string) => NAMES.find((name) => addressOf(name) === owner);
    return notified.map(({ owner, message }) => `${message.kind} ${message.id} ${nameOf(owner)}`).sort();
  }

  async function save(): Promise<string> {
    const safe = (await scene.save(scene.ada, scene.bob, scene.cy)).toLowerCase();
    const isKnown = ({ invited }: Saver): boolean => invited.includes(safe);
    await scene.indexer.until("the owners are read", `/savers/${scene.cy.address}`, isKnown);
    return safe;
  }

  before(async () => {
    store = await PushStore.open(engine, generateVAPIDKeys(), newSecretBox());
  });
  after(() => engine.close());
  beforeEach(async () => {
    scene = await startSavingsScene();
    watcher = new DeadlineWatcher({
      indexer: { origin: scene.indexer.url, fetcher: fetch },
      store,
      clock: { now: () => nowMs, sleep: async () => undefined },
      notify: async (notification) => void notified.push(notification),
    });
  });
  afterEach(() => scene.stop());

  it("notifies a savings key of a vote to replace it until it checks in, and keeps its subscription that long", async () => {
    const safe = await save();
    const stranger = addressOf("eve");
    for (const owner of [addressOf("ada"), stranger]) {
      await store.subscribe({ owner, account: NO_ACCOUNT, signer: owner }, new PushDevice().target, 0);
    }
    await watcher.renewSubscriptions(PUSH_LIMITS.subscriptionSeconds, signal);
    await store.sweep(PUSH_LIMITS.subscriptionSeconds);
    expect(await store.subscriptionsOf(addressOf("ada"))).to.have.length(1);
    expect(await store.subscriptionsOf(stranger)).to.have.length(0);

    await time.increase(90 * DAY);
    await (await moduleAs("bob")).voteForRecovery(safe, Wallet.createRandom().address);
    expect(await due()).to.deep.equal([`recovery ${safe} ada`]);
    expect(notified[0]?.seconds).to.equal(7 * DAY);
    await (await moduleAs("ada")).checkIn(safe);
    expect(await due()).to.deep.equal([]);
  });

  it("notifies the key and the accepting partners of a scheduled payment, even behind a page of cancelled ones", async () => {
    const safe = await save();
    await (await moduleAs("bob")).cancelAll(safe);
    const module = await moduleAs("ada");
    const schedule = () => module.schedule(safe, { to: scene.eve.address, value: 1n, data: "0x", tip: 0n }, 0, 0, 1);
    await schedule();
    expect(await due()).to.deep.equal([`payment ${safe} ada`, `payment ${safe} bob`]);
    for (let txId = 2; txId <= 26; txId++) {
      await schedule();
      await module.cancel(safe, txId);
    }
    expect([(await due()).length, (await due(Infinity)).length]).to.deep.equal([0, 2]);
  });

  it("notifies the members who would pay for a claim, and then its claimant until it is settled", async () => {
    const token = await ethers.deployContract("HostileERC20Mock");
    const friends = NAMES.slice(1);
    await (
      await clubAs("ada")
    ).createClub(
      token,
      CAP,
      "Friends",
      friends.map((name) => scene[name].address),
    );
    for (const name of friends) await (await clubAs(name)).join(1);
    for (const name of ["ada", "bob", "cy"] as const) {
      await token.mint(scene[name].address, CAP);
      await token.connect(await signerOf(name)).approve(scene.home.mutual!, MaxUint256);
      await (await clubAs(name)).deposit(1, CAP);
    }
    await time.increase(30 * DAY);
    await (await clubAs("bob")).openClaim(1, CAP, DOCUMENT);
    expect(await due()).to.deep.equal(["claim 1 ada", "claim 1 cy"]);
    expect(await watcher.concerns(scene.eve.address)).to.equal(true);
    await time.increase(7 * DAY);
    expect(await due()).to.deep.equal(["settlement 1 bob"]);
    await (await clubAs("eve")).settle(1);
    expect(await due()).to.deep.equal([]);
  });
});
