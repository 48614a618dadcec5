import { expect } from "chai";
import { AbiCoder, ZeroAddress, ZeroHash, toBeHex } from "ethers";
import { setImmediate as settle } from "node:timers/promises";
import { COS_STAKING } from "../../../../../protocol/abi/cosStaking";
import { GAME_REGISTRY } from "../../../../../protocol/abi/gameRegistry";
import { ChainStakes } from "../../../../../relayer/layer2/sequencer/quotas/stakes";
import type { ChainLog, LogPage, VerifiedBlock } from "../../../../../runtime/ports";

const OWNER = toBeHex(1, 20);
const ROLLUP = toBeHex(2, 20);
const OTHER = toBeHex(3, 20);
/** The interval at which the sequencer reads the staking contract's events. */
const EVENTS_MS = 15_000;

/** A staking contract in which `OWNER` has 7 of 100 staked COS. */
class Chain {
  now = 0;
  /** The number of reads of an owner's stake. */
  reads = 0;
  /** If set, this replaces the response to every call at the latest block. */
  response: string | Error | undefined;
  /** The number of RPC endpoints that omit events. They are asked first. */
  liars = 0;
  block = 1n;
  readonly stakes = new ChainStakes({ staking: ZeroAddress, rollup: ROLLUP }, this, { monotonic: () => this.now });
  private readonly staked = new Map([
    [OWNER, 7n],
    [OTHER, 93n],
  ]);
  private readonly events: ChainLog[] = [];

  /** Stakes a positive amount, or withdraws a negative one. Each owner's position is numbered like its address. */
  change(owner: string, amount: bigint): void {
    const position = BigInt(owner);
    const log =
      amount > 0n
        ? COS_STAKING.encodeEventLog("Pledged", { position, owner, term: 0, amount, weight: amount, end: 0 })
        : COS_STAKING.encodeEventLog("PledgeWithdrawn", { position, to: ROLLUP, amount: -amount });
    this.staked.set(owner, (this.staked.get(owner) ?? 0n) + amount);
    this.block += 1n;
    const place = { blockNumber: this.block, blockHash: ZeroHash, transactionHash: ZeroHash, logIndex: 0 };
    this.events.push({ ...log, ...place, address: ZeroAddress });
  }

  /** Returns an owner's share after a pause, once the reads that are then due have finished. */
  shareAfter(pauseMs: number, owner = OWNER): Promise<number> {
    this.now += pauseMs;
    return this.stakes.readShare(owner);
  }

  async call(_to: string, data: string): Promise<string> {
    this.reads += 1;
    if (this.response instanceof Error) throw this.response;
    if (this.response !== undefined) return this.response;
    const [owner] = COS_STAKING.decodeFunctionData("stakedOf", data);
    return toBeHex(this.staked.get(owner.toLowerCase()) ?? 0n, 32);
  }

  async finalized(): Promise<VerifiedBlock> {
    return { number: this.block } as VerifiedBlock;
  }

  async callAt(_to: string, data: string): Promise<string> {
    const call = COS_STAKING.parseTransaction({ data });
    if (call?.name === "earningPeriodOf") {
      return COS_STAKING.dynamic.encodeFunctionResult(call.name, [[toBeHex(call.args[0], 20), 0, 0, 0, 0, 0]]);
    }
    const total = [...this.staked.values()].reduce((sum, stake) => sum + stake);
    return toBeHex(total, 32);
  }

  async logs({ from, to, attempt }: { from: bigint; to: bigint; attempt: number }): Promise<LogPage> {
    const logs = this.events.filter(({ blockNumber }) => blockNumber === from && attempt >= this.liars);
    // Each page covers only one block while there are events.
    return { logs, to: this.events.some(({ blockNumber }) => blockNumber > from) ? from : to };
  }
}

function begin() {
  const chain = new Chain();
  return { chain, stakes: chain.stakes };
}

describe("ChainStakes: the sequencer's cache of COS stakes", () => {
  it("shares one RPC read among concurrent requests for an account's stake", async () => {
    const { chain, stakes } = begin();
    await chain.shareAfter(0, OTHER);
    const shares = [stakes.shareOf(OWNER), await stakes.readShare(OWNER), stakes.shareOf(OWNER)];
    expect(shares).to.deep.equal([0, 0.07, 0.07]);
    expect(chain.reads).to.equal(2);
  });

  it("reads each of 1,000 players' stakes only twice in an hour, even while another account keeps staking", async () => {
    const { chain } = begin();
    const players = Array.from({ length: 1_000 }, (_, number) => toBeHex(100 + number, 20));
    for (let minute = 0; minute < 60; minute++) {
      chain.now += 60_000;
      chain.change(OTHER, 1n);
      await Promise.all(players.map((player) => chain.shareAfter(0, player)));
    }
    expect(chain.reads).to.equal(2 * players.length);
  });

  it("picks up a new stake and a withdrawal from events, and rereads only the changed accounts", async () => {
    const { chain } = begin();
    const newcomer = toBeHex(4, 20);
    const sharesAfter = async (pauseMs: number) => [
      await chain.shareAfter(pauseMs, OWNER),
      await chain.shareAfter(0, OTHER),
      await chain.shareAfter(0, newcomer),
    ];
    expect(await sharesAfter(0)).to.deep.equal([0.07, 0.93, 0]);
    chain.change(newcomer, 107n);
    chain.change(OWNER, -7n);
    expect(await sharesAfter(EVENTS_MS - 1)).to.deep.equal([0.07, 0.93, 0]);
    expect(await sharesAfter(1)).to.deep.equal([0, 0.465, 0.535]);
    expect(chain.reads).to.equal(5);
  });

  for (const [condition, liars, blocks, reads] of [
    ["one RPC endpoint omits its event", 1, 0n, 3],
    ["all RPC endpoints omit its event", Infinity, 0n, 4],
    ["the sequencer was idle for a day", 0, 200_000n, 4],
  ] as const) {
    it(`picks up a new stake even if ${condition}`, async () => {
      const { chain } = begin();
      await chain.shareAfter(0);
      await chain.shareAfter(0, OTHER);
      chain.liars = liars;
      chain.change(OWNER, 100n);
      chain.block += blocks;
      expect([await chain.shareAfter(EVENTS_MS), await chain.shareAfter(0, OTHER)]).to.deep.equal([0.535, 0.465]);
      expect(chain.reads).to.equal(reads);
    });
  }

  for (const [name, failure] of Object.entries({ fail: new Error("refused"), "return undecodable data": "0x" })) {
    it(`keeps the cached stake while RPC endpoints ${name}`, async () => {
      const { chain } = begin();
      await chain.shareAfter(0);
      chain.response = failure;
      chain.change(OWNER, 100n);
      expect([await chain.shareAfter(60_000), await chain.shareAfter(600_000)]).to.deep.equal([0.035, 0.035]);
      chain.response = undefined;
      expect(await chain.shareAfter(5_000)).to.equal(0.535);
    });
  }

  it("corrects a stake after a minute if the first RPC response was wrong", async () => {
    const { chain } = begin();
    chain.response = toBeHex(50, 32);
    expect(await chain.shareAfter(0)).to.equal(0.5);
    chain.response = undefined;
    expect(await chain.shareAfter(60_000)).to.equal(0.07);
  });

  it("treats a stake as zero if the first read fails, and retries after five seconds", async () => {
    const { chain } = begin();
    chain.response = new Error("refused");
    expect(await chain.shareAfter(0)).to.equal(0);
    chain.response = undefined;
    expect([await chain.shareAfter(4_999), await chain.shareAfter(1)]).to.deep.equal([0, 0.07]);
  });

  it("finds a game as soon as it is registered, and does not read it again", async () => {
    const { chain, stakes } = begin();
    chain.response = toBeHex(7, 32);
    expect(await stakes.hasGame(8n)).to.equal(false);
    chain.response = toBeHex(8, 32);
    expect(await stakes.hasGame(8n)).to.equal(true);
    chain.response = new Error("refused");
    expect(await stakes.hasGame(8n)).to.equal(true);
  });

  it("looks up a game's developer in the GameRegistry, which it finds through the rollup's vault", async () => {
    const developer = `0x${"ab".repeat(20)}`;
    const coder = AbiCoder.defaultAbiCoder();
    const { outputs } = GAME_REGISTRY.getFunction("gameOf")!;
    const fields = outputs[0]?.components ?? [];
    const game = fields.map((field): unknown =>
      field.name === "developer" ? developer : coder.getDefaultValue([field])[0],
    );
    // Each contract names the one at the next address.
    const call = async (to: string): Promise<string> =>
      BigInt(to) === BigInt(ROLLUP) + 3n ? coder.encode(outputs, [game]) : toBeHex(BigInt(to) + 1n, 32);
    const { stakes } = Object.assign(new Chain(), { call });
    expect(stakes.developerOf(1n)).to.equal(undefined);
    await settle();
    expect(stakes.developerOf(1n)).to.equal(developer);
  });
});
