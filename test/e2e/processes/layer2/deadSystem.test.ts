import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, type Signer } from "ethers";
import { ethers } from "hardhat";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeLeaf, type Leaf } from "../../../../protocol/layer2/ledger/leaves";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { KzgThreads } from "../../../../relayer/layer2/kzg/kzgThreads";
import { abiBatch } from "../../../../relayer/layer2/contract/rollupCalls";
import { RollupRunner, type RollupDeps } from "../../../../relayer/layer2/runFollower";
import { SnapshotFiles } from "../../../../relayer/layer2/follower/snapshots/snapshotFiles";
import { Store } from "../../../../relayer/store/store";
import { systemClock } from "../../../../runtime/systemClock";
import { RollupClient } from "../../../../sdk/layer2/rollupClient";
import type { LeafEvidence, PostedBatch } from "../../../../sdk/layer2/sequencerApi";
import { scripted } from "../../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE, crypto } from "../../../support/layer2/ledger";
import { InProcessReader, KeyedTxManager } from "../../../support/layer2/adversary";
import { PARAMS } from "../../../support/layer2/rollup";
import {
  BNB_ASSET,
  Bank,
  GOLD_ASSET,
  REPAID,
  REPAYMENT_BPS,
  SILVER_ASSET,
  bytesOf,
  deployVault,
  somebody,
  withdraw,
  type VaultFixture,
} from "../../../support/layer2/vault";
import { LONG_WAIT, until } from "../../../support/until";

const alice = somebody(10);
const bob = somebody(11);
const carol = somebody(12);
const dave = somebody(13);
const erin = somebody(14);
const FUNDS = 10_000_000n;
/** Stake of a game that is over; its rake is 5 % of both stakes. */
const PLAYED = 3_000_000n;
const FEES = 300_000n;
/** Posting has cost more than its share of the fees. */
const REPAYMENT = (FEES * REPAYMENT_BPS) / 10_000n;
/** Stake of a game without moves. */
const OPEN = 2_000_000n;
const TERMS = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000 };

/**
 * Every kind of funds that can be on layer 2 when it stops. Alice: account 1, BNB 2; bob: 3, 4; carol: 5, gold 6; a
 * game: 7; dave: account 8, swords 9, an allowance to mint 10; a game that is over: 11, an open one: 12; exits: 13 to
 * 15. Erin's deposits and more gold for carol were never consumed from the queue.
 */
async function died(): Promise<{ readonly fixture: VaultFixture; readonly bankOf: Bank }> {
  const fixture = await deployVault();
  const bankOf = new Bank(fixture);
  const { sword } = fixture;
  await bankOf.deposit(BNB_ASSET, FUNDS, alice.address);
  await bankOf.deposit(BNB_ASSET, FUNDS, bob.address);
  await bankOf.deposit(GOLD_ASSET, 500n, carol.address);
  await bankOf.listGame(BNB_ASSET);
  await bankOf.depositItems(sword, 10n, dave.address);
  await bankOf.post();
  await bankOf.depositAllowance(sword, 20n, dave.address, 8);
  await bankOf.post();
  const open = (stake: bigint, state: string) =>
    ({ kind: "SessionOpen", ...OPEN_TABLE, balance: 2, game: 7, stake, ...TERMS, setup: bytesOf(state) }) as const;
  await bankOf.post(
    [alice.key, open(PLAYED, scripted("finish", "nothing", [10_000, 0])), 0n],
    [bob.key, { kind: "SessionJoin", item: 0, session: 11, balance: 4, validUntil: NEVER }, 0n],
  );
  await bankOf.post(
    [alice.key, { kind: "SessionSettle", session: 11 }, 0n],
    [alice.key, open(OPEN, scripted("nothing", "nothing", [10_000, 0])), 1n],
    [bob.key, { kind: "SessionJoin", item: 0, session: 12, balance: 4, validUntil: NEVER }, 1n],
    [alice.key, withdraw(2, 700n, bytesOf(alice.address)), 2n],
    [carol.key, withdraw(6, 100n, bytesOf(carol.address)), 0n],
    [dave.key, { kind: "ItemWithdraw", item: 9, amount: 4n, receiver: bytesOf(dave.address) }, 0n],
  );
  await bankOf.deposit(BNB_ASSET, 900n, erin.address);
  await bankOf.depositItems(sword, 5n, erin.address);
  await bankOf.deposit(GOLD_ASSET, 70n, carol.address, 6);
  return { fixture, bankOf };
}

/** A node without any role: it reads the chain, and freezes an unserved rollup. */
class Anybody {
  private readonly ending = new AbortController();
  private readonly running: Promise<void>;

  private constructor(
    private readonly fixture: VaultFixture,
    private readonly store: Store,
    readonly runner: RollupRunner,
    readonly events: readonly FollowerEvent[],
  ) {
    this.running = runner.run(this.ending.signal);
  }

  static async start(fixture: VaultFixture, signer: Signer, directory: string): Promise<Anybody> {
    const store = await Store.open({ sqlite: ":memory:" });
    const address = await signer.getAddress();
    const events: FollowerEvent[] = [];
    const runner = new RollupRunner({
      rollup: { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() },
      gateway: await fixture.gateway.getAddress(),
      startBlock: fixture.beginning.blockNumber,
      pollMs: 10,
      reader: new InProcessReader() as unknown as RollupDeps["reader"],
      store,
      crypto,
      blobProver: new KzgThreads(1),
      clock: systemClock,
      emit: (event) => events.push(event),
      peers: () => [],
      snapshots: new SnapshotFiles(directory, 1n),
      challenger: { txManager: new KeyedTxManager(address, signer, store), payout: address, freezes: true },
    });
    const node = new Anybody(fixture, store, runner, events);
    await until("the node sees that the rollup is frozen", () => runner.node?.at?.head.frozen === true, {
      ...LONG_WAIT,
      details: () => events.map((event) => `${event.kind} ${"error" in event ? String(event.error) : ""}`).join(),
    });
    return node;
  }

  async stop(): Promise<void> {
    this.ending.abort();
    await this.running;
    await this.store.close();
  }

  /** Proof that a leaf is in the last final state. */
  evidence(index: number): (LeafEvidence & { readonly content: Leaf }) | undefined {
    const proven = this.runner.node?.replica.prove(index, "final");
    if (proven === undefined) return undefined;
    const { batch, hash, leaf, siblings } = proven;
    return {
      batch: abiBatch(batch) as unknown as PostedBatch,
      hash,
      index,
      leaf: hexlify(leaf),
      siblings: siblings.map((sibling) => hexlify(sibling)),
      content: decodeLeaf(leaf) as Leaf,
    };
  }

  /** All provable leaves. */
  get everything(): ReadonlyMap<number, LeafEvidence & { readonly content: Leaf }> {
    const { nextLeaf } = this.runner.node!.replica.final.batch.state;
    const indices = Array.from({ length: nextLeaf - 1 }, (_, index) => index + 1);
    return new Map(
      indices.flatMap((index) => {
        const found = this.evidence(index);
        return found === undefined ? [] : [[index, found] as const];
      }),
    );
  }

  /** Entries left in the queue at its end, by number. */
  async waiting(): Promise<ReadonlyMap<bigint, Uint8Array>> {
    const { head } = this.runner.node!.at!;
    const target = { chainId: 31_337n, rollup: await this.fixture.rollup.getAddress() };
    return this.store.rollup.entries(target, head.queue, head.queueLength);
  }
}

/** Pays every account; returns the function that paid each leaf. */
async function payEverybody(node: Anybody, client: RollupClient, payer: Signer): Promise<Record<number, string>> {
  const paid: Record<number, string> = {};
  const all = node.everything;
  const at = (index: number): LeafEvidence => all.get(index)!;
  const accountOf = (balance: number): number =>
    (all.get(balance)!.content as Extract<Leaf, { kind: "Balance" }>).account;
  for (const [index, leaf] of all) {
    const { content } = leaf;
    switch (content.kind) {
      case "Account":
      case "FinishedSession":
        continue;
      case "Balance":
      case "Item":
      case "Allowance":
        await client.escape(payer, leaf, at(content.account));
        break;
      case "Session": {
        const joined = content.seats.slice(0, content.joined);
        const players = joined.map(({ balance }) => ({ balance: at(balance), account: at(accountOf(balance)) }));
        await client.escapeSession(payer, leaf, at(content.game), players);
        break;
      }
      case "Game":
      case "FeeExit":
      case "Market":
      case "MarketExit":
        await client.claimFees(payer, leaf);
        break;
      case "Exit":
      case "ItemExit":
        await client.claimExit(payer, leaf);
    }
    paid[index] = content.kind;
  }
  for (const [number, entry] of await node.waiting()) await client.refund(payer, number, hexlify(entry));
  return paid;
}

describe("Escape hatch: a rollup whose sequencer has stopped permanently", () => {
  let directory: string;

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "dead-"));
  });
  afterEach(() => rmSync(directory, { recursive: true, force: true }));

  it("lets any account freeze the rollup and pay out all funds exactly, using only proofs built from chain data", async () => {
    const { fixture, bankOf } = await died();
    const { rollup, bank, assets, games, sword, stranger } = fixture;
    const names = { alice, bob, carol, dave, erin };
    const holdings = async (): Promise<Record<string, bigint>> => {
      const found: Record<string, bigint> = {
        repaid: await ethers.provider.getBalance(REPAID),
        revenue: await ethers.provider.getBalance(games.splitter),
      };
      for (const [name, { address }] of Object.entries(names)) {
        found[`${name}: BNB`] = await ethers.provider.getBalance(address);
        found[`${name}: gold`] = await games.gold.balanceOf(address);
        found[`${name}: swords`] = await assets.balanceOf(address, sword);
      }
      return found;
    };
    const before = await holdings();

    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    const node = await Anybody.start(fixture, stranger, join(directory, "first"));
    const { number } = bankOf.layer2.latest.batch;
    // The follower may see the frozen rollup before the challenger has its receipt.
    const freeze = (): FollowerEvent | undefined => node.events.find(({ kind }) => kind === "freeze_sent");
    await until("the challenger reports the freeze", () => freeze() !== undefined, LONG_WAIT);
    expect(freeze()).to.include({ number });
    expect((await rollup.head()).frozen).to.equal(true);
    expect((await rollup.posterOf(stranger)).bond).to.equal(0n);

    const venue = { rollup: await rollup.getAddress(), vault: await bank.getAddress() };
    const client = new RollupClient(venue, ethers.provider);
    const paid = await payEverybody(node, client, stranger);
    await node.stop();
    expect(paid).to.deep.equal({
      2: "Balance",
      4: "Balance",
      6: "Balance",
      7: "Game",
      9: "Item",
      10: "Allowance",
      12: "Session",
      13: "Exit",
      14: "Exit",
      15: "ItemExit",
    });

    const after = await holdings();
    const gained = Object.fromEntries(
      Object.keys(after)
        .map((key) => [key, after[key]! - before[key]!] as const)
        .filter(([, amount]) => amount !== 0n),
    );
    expect(gained).to.deep.equal({
      // The winner of the finished game gets both stakes without the rake; the player in the open one gets his own
      // back.
      "alice: BNB": FUNDS + PLAYED - FEES,
      "bob: BNB": FUNDS - PLAYED,
      "carol: gold": 500n + 70n,
      "dave: swords": 10n + 20n,
      "erin: BNB": 900n,
      "erin: swords": 5n,
      repaid: REPAYMENT,
      revenue: FEES - REPAYMENT,
    });

    for (const asset of [BNB_ASSET, GOLD_ASSET, SILVER_ASSET]) expect(await bank.heldOf(asset)).to.equal(0n);
    expect(await bank.heldItemsOf(sword)).to.equal(0n);
    expect(await assets.balanceOf(bank, sword)).to.equal(0n);
    expect(await games.gold.balanceOf(bank)).to.equal(0n);
    expect(await ethers.provider.getBalance(bank)).to.equal(0n);
  });

  it("gives a follower that starts from another follower's snapshot the same withdrawal proofs", async () => {
    const { fixture } = await died();
    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    const first = await Anybody.start(fixture, fixture.stranger, directory);
    const all = first.everything;
    const waiting = await first.waiting();
    await first.stop();
    const second = await Anybody.start(fixture, fixture.other, directory);
    expect(second.events.filter(({ kind }) => kind === "batch_applied")).to.deep.equal([]);
    expect(second.everything).to.deep.equal(all);
    expect(await second.waiting()).to.deep.equal(waiting);
    await second.stop();
  });
});
