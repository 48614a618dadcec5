import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { BrowserProvider, JsonRpcSigner, Provider, Signer } from "ethers";
import { ethers } from "hardhat";
import { STATE_CHANNELS } from "../../../../protocol/abi/stateChannels";
import {
  CHANNEL_PHASE,
  channelDomain,
  closeDigest,
  type Channel,
  type ChannelVenue,
  type SignedState,
} from "../../../../protocol/game/channel";
import { ChannelClient } from "../../../../sdk/channel/channelClient";
import { messageDigest, toWire } from "../../../../sdk/channel/messages/channelMessages";
import { ChannelContract } from "../../../../sdk/channel/disputes/channelContract";
import { Dispute, type DisputeStep } from "../../../../sdk/channel/disputes/dispute";
import type { Rules } from "../../../../sdk/rules/rules";
import { MemoryStore } from "../../../../sdk/store/memoryStore";
import { failureOf } from "../../../support/failures";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import type { Transport } from "../../../../sdk/transport/transport";
import { atVersion, keyOf, signatures } from "../../../support/games/channelPlayers";
import { DEPOSIT } from "../../../support/contracts/stateChannels";
import { until } from "../../../support/until";
import { channelOnChain } from "./channelOnChain";

const HOUR = 3_600n;
/** Everything that a player has. */
const TERMS = { stake: DEPOSIT, setup: "0x" };
const ALICE_WINS = ["0x00", "0x03", "0x01", "0x04", "0x02"];
/** A setup with which Alice's copy of the rules never ends. */
const ENDLESS = "0xee";
const POLL_MS = 5;

type Methods = Readonly<Record<string, (...args: never[]) => unknown>>;

/** Returns the object with other methods while `isHostile` returns true. */
function changed<Target extends object>(target: Target, methods: Methods, isHostile: () => boolean): Target {
  return new Proxy(target, {
    get(_, name) {
      if (isHostile() && typeof name === "string" && name in methods) return methods[name];
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

const never = (): Promise<never> => new Promise(() => undefined);
const fails = (): Promise<never> => Promise.reject(new Error("limit exceeded"));
/** BSC's own endpoints refuse logs. */
const withoutLogs = (provider: BrowserProvider): Provider => changed(provider, { getLogs: fails }, () => true);
const tells = (phase: keyof typeof CHANNEL_PHASE) => async (): Promise<string> =>
  STATE_CHANNELS.dynamic.encodeFunctionResult("statusOf", [
    [CHANNEL_PHASE[phase], 0, 0n, 2n ** 40n - 1n, 2n ** 40n - 1n, ethers.ZeroHash],
  ]);

/** Endpoints that help a cheat, by what they do. */
const HOSTILE: Readonly<Record<string, Methods>> = {
  "never responds": { call: never, getBlock: never, getLogs: never },
  fails: { call: fails, getBlock: fails, getLogs: fails },
  "falsely reports the channel as open": { call: tells("open") },
  "falsely reports the channel as closed": { call: tells("closed") },
  "reports a fake dispute": { call: tells("disputed") },
};

/** Alice runs her guard over an endpoint without logs, and over one that becomes hostile. Mallory cheats. */
class Scene {
  /** Cells that Alice plays on chain, in turn. */
  readonly cells: string[] = [];
  /** Her moves on chain. A test waits for them: one that is left would fail during a later test. */
  readonly moves: Promise<void>[] = [];
  /** States in which she has moved. */
  private readonly played = new Set<string>();
  /** States that all have signed, oldest first. */
  readonly history: SignedState[] = [];
  isHostile = false;
  /** True: Mallory's signatures under states do not reach Alice. */
  withholds = false;
  /** True: no transaction of Alice reaches the chain. */
  holdsTransactions = false;
  /** The newest message that Alice sent, by type. */
  readonly heard = new Map<string, Record<string, unknown>>();
  alice!: ChannelClient;
  mallory!: ChannelClient;
  line!: Transport;

  private constructor(
    readonly channel: Channel,
    readonly venue: ChannelVenue,
    readonly provider: BrowserProvider,
    readonly accounts: readonly [JsonRpcSigner, JsonRpcSigner],
    readonly rules: Rules,
    /** Mallory's own view of the chain. */
    readonly contract: ChannelContract,
  ) {}

  static async open(hostile: Methods = {}): Promise<Scene> {
    const { channel, venue, provider, accounts, rules, contract } = await channelOnChain();
    const scene = new Scene(channel, venue, provider, accounts, rules, contract);
    await scene.sit(hostile);
    return scene;
  }

  private async sit(hostile: Methods): Promise<void> {
    const { channel, venue, provider, accounts, rules } = this;
    const [one, two] = memoryTransports();
    const isHostile = (): boolean => this.isHostile;
    const lying = new ChannelContract(channel, venue, changed(withoutLogs(provider), hostile, isHostile));
    const sender = changed<Signer>(accounts[0], { sendTransaction: fails }, () => this.holdsTransactions);
    // It also takes transactions, and passes none on.
    const swallowing = changed<Signer>(sender, { sendTransaction: never }, isHostile);
    const endless = changed(
      rules,
      { start: (setup: Uint8Array) => (setup[0] === 0xee ? never() : rules.start(setup, 2n)) },
      () => true,
    );
    const common = { channel, venue, signatures, acceptTerms: () => true };
    this.alice = await ChannelClient.open({
      ...common,
      key: keyOf(0),
      rules: endless,
      store: new MemoryStore(),
      peers: new Map([[1, new PeerLink(one)]]),
      guard: {
        endpoints: [
          { contract: lying, sender: swallowing },
          { contract: new ChannelContract(channel, venue, withoutLogs(provider)), sender },
        ],
        everyMs: POLL_MS,
        onStep: (step, dispute) => this.move(step, dispute),
        onError: () => undefined,
      },
      onEvent: ({ kind }) => void (kind === "agreed" && this.history.push(this.alice.agreed)),
    });
    this.line = two;
    this.mallory = await ChannelClient.open({
      ...common,
      key: keyOf(1),
      rules,
      store: new MemoryStore(),
      peers: new Map([[0, new PeerLink(this.mallorysEnd(two))]]),
      guard: undefined,
    });
  }

  private mallorysEnd(end: Transport): Transport {
    return {
      onOpen: (listener) => end.onOpen(listener),
      close: () => end.close(),
      send: (text) => {
        if (!this.withholds || !text.includes('"type":"signed"')) end.send(text);
      },
      onText: (listener) =>
        end.onText((text) => {
          const { body } = JSON.parse(text) as { body: Record<string, unknown> };
          this.heard.set(String(body.type), body);
          listener(text);
        }),
    };
  }

  /** Alice's program: plays her next cell when the guard says that it is her turn. */
  private move(step: DisputeStep, dispute: Dispute): void {
    // The step is repeated, by each endpoint, until the move is in a block.
    if (step.kind !== "move" || this.played.has(step.state.gameState)) return;
    const cell = this.cells.shift();
    if (cell === undefined) return;
    this.played.add(step.state.gameState);
    this.moves.push(dispute.play(step.state, cell));
  }

  async deposit(): Promise<void> {
    for (const [me, account] of this.accounts.entries()) await this.contract.deposit(account, me);
  }

  /** Plays a round that Alice wins. */
  async aliceWins(): Promise<void> {
    const clients = [this.alice, this.mallory] as const;
    await this.alice.begin(TERMS);
    for (const [turn, cell] of ALICE_WINS.entries()) {
      const client = clients[turn % 2] as ChannelClient;
      await atVersion([client], BigInt(turn) + 1n);
      await client.play(cell);
    }
    await atVersion([this.alice], 6n);
  }

  /** Alice proposes a round, and gives up: only Mallory has both signatures under it. */
  async withholdBegin(): Promise<void> {
    await this.deposit();
    await this.alice.ready();
    this.withholds = true;
    const given = new AbortController();
    const begun = failureOf(this.alice.begin(TERMS, given.signal));
    await atVersion([this.mallory], 1n);
    given.abort();
    expect(await begun).to.equal("PEER_TIMEOUT");
    expect(this.alice.state.version).to.equal(0n);
  }

  /** Plays the disputed round on chain; `meanwhile` runs after Mallory's first move. */
  async aliceWinsOnChain(meanwhile: () => Promise<void>): Promise<void> {
    this.cells.push("0x00", "0x01", "0x02");
    await time.increase(HOUR + 1n);
    const theirs = new Dispute(this.mallory, this.contract, this.rules, this.accounts[1]);
    for (const [turn, cell] of ["0x03", "0x04"].entries()) {
      if (turn === 1) await meanwhile();
      const step = await until("it is Mallory's turn on chain", async () => {
        const next = await theirs.step();
        return next.kind === "move" && next;
      });
      await theirs.play(step.state, cell);
    }
    await this.until("the channel is closed", ({ phase }) => phase === "closed");
  }

  /** Polls the chain until a channel's status is as expected. */
  async until(
    condition: string,
    isMet: (status: Awaited<ReturnType<ChannelContract["status"]>>) => boolean,
  ): Promise<void> {
    await until(condition, async () => isMet(await this.contract.status()));
  }

  /** Lets the chain's time pass until the guard has had the channel paid. */
  async payouts(): Promise<readonly bigint[] | undefined> {
    await time.increase(HOUR + 1n);
    await this.until("the channel is closed", ({ phase }) => phase === "closed");
    return this.contract.payouts();
  }
}

describe("ChannelClient: automatic dispute handling", () => {
  let scene: Scene;

  afterEach(async () => {
    // A message that never ends is not waited for.
    void scene.alice.abandon();
    void scene.mallory.abandon();
    await Promise.all(scene.moves);
  });

  for (const [title, hostile] of Object.entries(HOSTILE)) {
    it(`defeats a peer's challenge with an old state, although one of two RPC endpoints ${title} [CLIENT-8]`, async () => {
      scene = await Scene.open(hostile);
      await scene.deposit();
      await scene.aliceWins();
      scene.isHostile = true;
      await scene.contract.challenge(scene.accounts[1], scene.history[0] as SignedState);
      await scene.until("the contract has version 6", ({ version }) => version === 6n);
      expect(await scene.payouts()).to.deep.equal([2n * DEPOSIT, 0n]);
    });
  }

  it("starts no round before both deposits arrive, or if the peer challenges right after the last deposit [CLIENT-7]", async () => {
    scene = await Scene.open({ call: fails });
    const { alice, contract, accounts } = scene;
    await contract.deposit(accounts[0], 0);
    const given = new AbortController();
    const early = failureOf(alice.begin(TERMS, given.signal));
    await scene.until("the channel is in its funding phase", ({ phase }) => phase === "funding");
    given.abort();
    expect(await early).to.equal("PEER_TIMEOUT");
    // Between these two the channel is open, and a guard that saw it by all endpoints would rightly let her sign.
    scene.isHostile = true;
    await contract.deposit(accounts[1], 1);
    await contract.challenge(accounts[1], { state: scene.mallory.state, signatures: [] });
    scene.isHostile = false;
    expect(await contract.opened(1, new AbortController().signal)).to.equal(false);
    expect(await failureOf(alice.begin(TERMS))).to.equal("STOPPED");
    expect(await scene.payouts()).to.deep.equal([DEPOSIT, DEPOSIT]);
  });

  it("responds to a challenge even while processing a peer's message hangs forever [CLIENT-8]", async () => {
    scene = await Scene.open();
    await scene.deposit();
    await scene.aliceWins();
    await scene.alice.settle();
    await atVersion([scene.mallory], 7n);
    const { id } = scene.contract;
    const invitation = { type: "invite", version: 7n, stake: 0n, setup: ENDLESS } as const;
    const signature = await keyOf(1).sign(messageDigest(id, invitation));
    for (const body of [toWire({ ...invitation, signature }), "nonsense"]) {
      scene.line.send(JSON.stringify({ channel: id, body }));
    }
    await scene.contract.challenge(scene.accounts[1], scene.history[0] as SignedState);
    await scene.until("the contract has version 7", ({ version }) => version === 7n);
    expect(scene.heard.get("refuse")?.code, "the message behind it").to.equal(undefined);
    expect(await scene.payouts()).to.deep.equal([2n * DEPOSIT, 0n]);
  });

  it("plays out and wins a round on chain that the peer started with a withheld signature, and refuses to close at the old balances", async () => {
    scene = await Scene.open();
    await scene.withholdBegin();
    await scene.contract.challenge(scene.accounts[1], scene.mallory.agreed);
    await scene.aliceWinsOnChain(async () => {
      await askToClose(scene);
      await until("Alice refuses to close", () => scene.heard.get("refuse")?.of === "close");
      expect([scene.heard.get("refuse")?.code, scene.heard.get("close")]).to.deep.equal(["STOPPED", undefined]);
    });
    expect(await scene.contract.payouts()).to.deep.equal([2n * DEPOSIT, 0n]);
  });

  it("submits the cooperative close itself, and resolves close() once the contract has settled the payouts [CLIENT-11]", async () => {
    scene = await Scene.open();
    await scene.deposit();
    await scene.aliceWins();
    await scene.alice.settle();
    await scene.alice.close();
    expect(await scene.contract.payouts()).to.deep.equal([2n * DEPOSIT, 0n]);
    await scene.alice.leaveChannel();
  });

  it("resolves close() and leaveChannel() only after the dispute ends if the peer's challenge is mined before the signed close [CLIENT-11]", async () => {
    scene = await Scene.open();
    const { accounts, alice, contract, mallory } = scene;
    await scene.withholdBegin();
    // Mallory's challenge gets into a block before Alice's closing.
    scene.holdsTransactions = true;
    await askToClose(scene);
    await until("all have signed to close", () => alice.signedClose !== undefined);
    let isGone = false;
    const gone = Promise.all(
      [alice.close(), alice.leaveChannel()].map((wait) =>
        wait.then(() => {
          isGone = true;
        }),
      ),
    );
    await contract.challenge(accounts[1], mallory.agreed);
    scene.holdsTransactions = false;
    await scene.aliceWinsOnChain(async () => void expect(isGone).to.equal(false));
    await gone;
    expect(await contract.payouts()).to.deep.equal([2n * DEPOSIT, 0n]);
  });

  it("still responds to a challenge after one RPC endpoint falsely reports the channel closed and leaveChannel is aborted", async () => {
    scene = await Scene.open({ call: tells("closed") });
    await scene.deposit();
    await scene.aliceWins();
    scene.isHostile = true;
    await until("Alice begins to end the channel", () => scene.alice.isEnding);
    expect(await failureOf(scene.alice.leaveChannel(AbortSignal.abort()))).to.equal("NOT_CLOSED");
    await scene.contract.challenge(scene.accounts[1], scene.history[0] as SignedState);
    await scene.until("the contract has version 6", ({ version }) => version === 6n);
    const left = failureOf(scene.alice.leaveChannel());
    await scene.alice.abandon();
    expect(await left).to.equal("NOT_CLOSED");
  });

  it("resolves leaveChannel if the channel was canceled by withdrawing the deposit", async () => {
    scene = await Scene.open();
    await scene.contract.deposit(scene.accounts[0], 0);
    await scene.contract.withdrawDeposit(scene.accounts[0], 0);
    await scene.alice.leaveChannel();
  });

  /** Mallory asks for the balances before the round. */
  async function askToClose({ contract, line, venue }: Scene): Promise<void> {
    const balances = [DEPOSIT, DEPOSIT];
    const signature = await keyOf(1).sign(closeDigest(contract.id, 0n, balances, channelDomain(venue)));
    const body = { type: "close", version: "0", balances: balances.map(String), signature };
    line.send(JSON.stringify({ channel: contract.id, body }));
  }
});
