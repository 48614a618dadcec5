import { setBalance, time, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { concat, id } from "ethers";
import { CHANNEL_BNB, stateDigest, type ChannelState } from "../../../../protocol/game/channel";
import { roundResult } from "../../../../protocol/game/roundResult";
import { signDigest } from "../../../support/contracts/crosschain";
import {
  ANYONE,
  Bout,
  HOUR,
  MODE,
  PHASE,
  deployChannels,
  deposit,
  hashOf,
  newChannel,
  puppet,
  struct,
  type ChannelFixture,
} from "../../../support/contracts/stateChannels";
import { seedsOf } from "../../../support/operationCount";

/** Number of runs of the model; the next constant is the number of operations in each. */
const RUNS = seedsOf([0, 1, 2]);
const OPERATIONS = 750;
/** Number of channels that exist at the same time. */
const CHANNELS = 4;
const LIFE = 100n * HOUR;

/** Deterministic pseudo-random numbers from a seed. */
function numbers(seed: string): (below: number) => number {
  let state = BigInt(id(seed)) & 0xffffffffn;
  return (below) => {
    state = (state * 1_664_525n + 1_013_904_223n) & 0xffffffffn;
    return Number((state >> 8n) % BigInt(below));
  };
}

/** Exact expected state of a channel. */
interface Modelled {
  readonly bout: Bout;
  phase: number;
  readonly paid: Set<number>;
  /** Every state signed by all, by ascending version; a cheat has kept them all. */
  readonly signed: ChannelState[];
  disputed?: ChannelState;
  deadline: bigint;
  end: bigint;
}

const sum = (values: readonly bigint[]): bigint => values.reduce((total, value) => total + value, 0n);

/** Rules of `PuppetGameMock`, as the model implements them. */
const isOver = (gameState: string): boolean => Number(`0x${gameState.slice(4, 6)}`) === MODE.over;
const turnOf = (gameState: string): number => Number(`0x${gameState.slice(2, 4)}`);
const sharesOf = (gameState: string): bigint[] =>
  (gameState.slice(6).match(/.{4}/g) ?? []).map((share) => BigInt(`0x${share}`));

/** Payout of a game state if the round ended in it, all stakes if its outcome is malformed; undefined if it runs. */
function resultOf(state: ChannelState): readonly bigint[] | undefined {
  if (state.gameState === "0x") return state.balances;
  if (!isOver(state.gameState)) return undefined;
  const shares = sharesOf(state.gameState);
  if (shares.length !== state.balances.length || sum(shares) !== 10_000n) return state.balances;
  return roundResult(state.balances, state.stake, shares);
}

class Model {
  readonly live: Modelled[] = [];
  /** Gains of every account, by token, since the start. */
  readonly gains = new Map<string, bigint>();
  readonly owed = new Map<string, bigint>();
  readonly done = new Map<string, number>();
  now = 0n;

  constructor(
    readonly fixture: ChannelFixture,
    readonly token: string,
    readonly pick: (below: number) => number,
  ) {}

  count(name: string): void {
    this.done.set(name, (this.done.get(name) ?? 0) + 1);
  }

  key(account: string, token: string): string {
    return `${account} ${token}`;
  }

  gain(account: string, token: string, amount: bigint): void {
    const key = this.key(account, token);
    this.gains.set(key, (this.gains.get(key) ?? 0n) + amount);
  }

  /** Total that a token's balance must cover (GAME-3). */
  held(token: string): bigint {
    const deposits = this.live
      .filter(({ bout }) => bout.channel.token === token)
      .map(({ bout, phase, paid }) => {
        const { participants } = bout.channel;
        if (phase === PHASE.closed) return 0n;
        return sum(participants.map(({ deposit: each }, index) => (paid.has(index) ? each : 0n)));
      });
    const owed = [...this.owed].filter(([key]) => key.endsWith(token)).map(([, amount]) => amount);
    return sum(deposits) + sum(owed);
  }

  settle(channel: Modelled, payouts: readonly bigint[]): void {
    const { participants, token } = channel.bout.channel;
    // GAME-4 and CHANNEL-1.
    expect(sum(payouts)).to.equal(sum(participants.map(({ deposit: each }) => each)));
    payouts.forEach((payout, index) => this.gain(participants[index]!.account, token, payout));
    channel.phase = PHASE.closed;
    delete channel.disputed;
  }

  /** Runs a transaction that must succeed or revert, according to `lawful`. */
  async attempt(name: string, lawful: boolean, call: () => Promise<unknown>): Promise<boolean> {
    this.now += 1n;
    await time.setNextBlockTimestamp(this.now);
    let happened = true;
    try {
      await call();
    } catch (error) {
      if (!/reverted/.test(String(error))) throw error;
      happened = false;
    }
    expect(happened, `${name} is ${lawful ? "lawful" : "not lawful"}`).to.equal(lawful);
    this.count(lawful ? name : `${name} refused`);
    return happened;
  }

  async open(): Promise<void> {
    const count = 2 + this.pick(3);
    const token = this.pick(2) === 0 ? CHANNEL_BNB : this.token;
    const usual = await newChannel(this.fixture, { token, lifeSeconds: LIFE }, count);
    const participants = usual.participants.map((each) => ({ ...each, deposit: BigInt(1 + this.pick(500)) }));
    const bout = new Bout(this.fixture, { ...usual, participants });
    this.live.push({ bout, phase: PHASE.none, paid: new Set(), signed: [], deadline: 0n, end: 0n });
  }

  /** Makes all participants sign a state, in a round or between two. */
  sign(channel: Modelled): void {
    const { bout } = channel;
    const last = channel.signed.at(-1) ?? bout.initial;
    const balances = [...last.balances];
    const from = this.pick(balances.length);
    const to = this.pick(balances.length);
    const moved = BigInt(this.pick(Number(balances[from]!) + 1));
    balances[from] = balances[from]! - moved;
    balances[to] = balances[to]! + moved;
    const min = balances.reduce((a, b) => (a < b ? a : b));
    const inRound = this.pick(4) !== 0;
    channel.signed.push({
      channelId: bout.id,
      version: last.version + BigInt(1 + this.pick(3)),
      stake: inRound ? BigInt(this.pick(Number(min) + 1)) : 0n,
      balances,
      gameState: inRound ? this.gameState(balances.length) : "0x",
    });
    this.count("sign");
  }

  gameState(players: number): string {
    const cut = this.pick(10_001);
    const shares = Array.from({ length: players }, (_, index) => (index === 0 ? cut : index === 1 ? 10_000 - cut : 0));
    // Sometimes an outcome that pays more than the pot.
    if (this.pick(12) === 0) shares[1] = shares[1]! + 1;
    const turn = this.pick(4) === 0 ? ANYONE : this.pick(players);
    const modes = [MODE.runs, MODE.runs, MODE.runs, MODE.runs, MODE.over, MODE.expirePasses, MODE.expireChangesNothing];
    return puppet(turn, modes[this.pick(modes.length)]!, shares);
  }

  /** One operation of an honest or a cheating participant, or of an outsider. */
  async step(): Promise<void> {
    this.now += BigInt(this.pick(Number(HOUR) / 4));
    const open = this.live.filter(({ phase }) => phase !== PHASE.closed && phase !== PHASE.cancelled);
    if (open.length < CHANNELS) return this.open();
    const channel = open[this.pick(open.length)]!;
    if (channel.phase === PHASE.none || channel.phase === PHASE.funding) return this.funding(channel);
    const roll = this.pick(20);
    if (channel.phase === PHASE.open) {
      for (let count = 1 + this.pick(4); count > 0; count--) this.sign(channel);
      if (roll < 3) return this.close(channel);
      return roll < 17 ? this.challenge(channel) : this.respond(channel);
    }
    if (roll === 0) return this.challenge(channel);
    if (roll === 1) return this.close(channel);
    if (channel.phase === PHASE.disputed && roll < 9) return this.respond(channel);
    if (roll < 16) return this.play(channel);
    return roll < 18 ? this.expire(channel) : this.conclude(channel);
  }

  async funding(channel: Modelled): Promise<void> {
    const { bout, paid } = channel;
    const { participants, token } = bout.channel;
    const unpaid = participants.map((_, index) => index).filter((index) => !paid.has(index));
    const withdraws = this.pick(6) === 0;
    const wanted = withdraws && paid.size > 0 ? [...paid] : unpaid;
    // Sometimes a random participant.
    const participant = this.pick(6) === 0 ? this.pick(participants.length) : wanted[this.pick(wanted.length)]!;
    const { account, deposit: amount } = participants[participant]!;
    if (withdraws) {
      const lawful = paid.has(participant);
      const call = () => bout.as(participant).withdrawDeposit(bout.struct, participant);
      if (!(await this.attempt("withdrawDeposit", lawful, call))) return;
      this.gain(account, token, amount);
      paid.delete(participant);
      channel.phase = PHASE.cancelled;
      for (const other of [...paid]) {
        await this.attempt("withdrawDeposit", true, () => bout.as(other).withdrawDeposit(bout.struct, other));
        this.gain(participants[other]!.account, token, participants[other]!.deposit);
        paid.delete(other);
      }
      return;
    }
    if (
      !(await this.attempt("deposit", !paid.has(participant), () => deposit(this.fixture, bout.channel, participant)))
    ) {
      return;
    }
    this.gain(account, token, -amount);
    paid.add(participant);
    channel.phase = paid.size === participants.length ? PHASE.open : PHASE.funding;
  }

  async close(channel: Modelled): Promise<void> {
    const newest = channel.signed.at(-1) ?? channel.bout.initial;
    const balances = [...newest.balances];
    // The cheat adds to its own balance, or brings a closing from before the disputed state.
    const cheats = this.pick(3) === 0;
    if (cheats) balances[0] = balances[0]! + 1n;
    const version = this.pick(3) === 0 ? BigInt(this.pick(Number(newest.version) + 1)) : newest.version;
    const lawful = !cheats && version >= (channel.disputed?.version ?? 0n);
    if (await this.attempt("close", lawful, () => channel.bout.close(balances, version))) {
      this.settle(channel, balances);
    }
  }

  async challenge(channel: Modelled): Promise<void> {
    const { bout, signed } = channel;
    // The cheat submits any old state; some are not signed by all.
    const old = signed[this.pick(signed.length || 1)];
    const state = this.pick(4) === 0 || old === undefined ? bout.initial : old;
    const forged = state.version !== 0n && this.pick(6) === 0;
    const signatures = state.version === 0n ? "0x" : forged ? this.forged(bout, state) : bout.signed(state);
    const by = this.pick(bout.channel.participants.length);
    const lawful = channel.phase === PHASE.open && !forged;
    const call = () => bout.as(by).challenge(bout.struct, struct(state), signatures);
    if (!(await this.attempt("challenge", lawful, call))) return;
    channel.phase = PHASE.disputed;
    channel.disputed = state;
    channel.deadline = this.now + HOUR;
    channel.end = channel.deadline + LIFE;
  }

  /** Signatures in which the cheat signs for everyone. */
  forged(bout: Bout, state: ChannelState): string {
    const digest = stateDigest(state, this.fixture.domain);
    return concat(bout.channel.participants.map(() => signDigest(this.fixture.keys[0]!, digest)));
  }

  async respond(channel: Modelled): Promise<void> {
    const { bout, signed, disputed } = channel;
    const state = this.pick(4) === 0 ? signed[this.pick(signed.length || 1)] : signed.at(-1);
    if (state === undefined) return;
    const isNewer = disputed !== undefined && state.version > disputed.version;
    const lawful = channel.phase === PHASE.disputed && this.now + 1n <= channel.deadline && isNewer;
    if (await this.attempt("respond", lawful, () => bout.respond(state))) channel.disputed = state;
  }

  async play(channel: Modelled): Promise<void> {
    const { bout, disputed } = channel;
    if (disputed === undefined) return;
    if (resultOf(disputed) !== undefined && this.pick(4) !== 0) return this.conclude(channel);
    const players = bout.channel.participants.length;
    // Mostly the player to move, sometimes any.
    const turn = disputed.gameState === "0x" ? 0 : turnOf(disputed.gameState);
    const player = this.pick(4) === 0 || turn === ANYONE ? this.pick(players) : turn;
    const move = this.gameState(players);
    // Mostly after the window for newer states.
    if (channel.phase === PHASE.disputed && this.pick(3) !== 0 && this.now < channel.deadline) {
      this.now = channel.deadline;
    }
    const at = this.now + 1n;
    const mayMove = (turn === ANYONE || turn === player) && !isOver(disputed.gameState);
    const lawful = this.isPlayable(channel, at) && at <= this.moveDeadline(channel) && mayMove;
    const call = () => bout.play(disputed, player, move);
    if (await this.attempt("play", lawful, call)) this.advance(channel, move);
  }

  async expire(channel: Modelled): Promise<void> {
    const { bout, disputed } = channel;
    if (disputed === undefined) return;
    if (resultOf(disputed) !== undefined && this.pick(4) !== 0) return this.conclude(channel);
    // No player moved: time passes, sometimes not enough.
    const due = this.moveDeadline(channel);
    if (this.pick(3) !== 0 && this.now < due) this.now = due;
    const at = this.now + 1n;
    const lawful = this.isPlayable(channel, at) && at > this.moveDeadline(channel);
    if (!(await this.attempt("expire", lawful, () => bout.expire(disputed)))) return;
    const next = this.expired(disputed.gameState);
    if (next === undefined) this.settle(channel, disputed.balances);
    else this.advance(channel, next);
  }

  async conclude(channel: Modelled): Promise<void> {
    const { bout, disputed } = channel;
    if (disputed === undefined) return;
    if (this.pick(8) === 0) this.now += LIFE;
    const at = this.now + 1n;
    const result = channel.phase === PHASE.disputed ? resultOf(disputed) : undefined;
    const isPast = channel.phase === PHASE.playing || at > channel.deadline;
    const lawful = isPast && (result !== undefined || at > channel.end);
    if (await this.attempt("conclude", lawful, () => bout.conclude(disputed))) {
      this.settle(channel, result ?? this.payoutsOnTimeout(channel));
    }
  }

  /** Payout of a round that is undecided at its end: a player that missed a move before gains nothing by waiting. */
  payoutsOnTimeout(channel: Modelled): readonly bigint[] {
    const state = channel.disputed!;
    if (this.moveDeadline(channel) >= channel.end) return state.balances;
    const gameState = this.expired(state.gameState);
    return (gameState === undefined ? undefined : resultOf({ ...state, gameState })) ?? state.balances;
  }

  isPlayable({ phase, deadline, end, disputed }: Modelled, at: bigint): boolean {
    if (phase === PHASE.disputed && (at <= deadline || resultOf(disputed!) !== undefined)) return false;
    return (phase === PHASE.disputed || phase === PHASE.playing) && at <= end;
  }

  moveDeadline({ phase, deadline }: Modelled): bigint {
    return phase === PHASE.disputed ? deadline + HOUR : deadline;
  }

  /** Result of the rules for a missed deadline; undefined if nothing changes. */
  expired(gameState: string): string | undefined {
    const mode = Number(`0x${gameState.slice(4, 6)}`);
    if (mode === MODE.expireChangesNothing) return undefined;
    const players = sharesOf(gameState).length;
    const next = (turnOf(gameState) + 1) % players;
    if (mode === MODE.expirePasses) return puppet(next, mode, sharesOf(gameState).map(Number));
    return puppet(
      next,
      MODE.over,
      Array.from({ length: players }, (_, index) => (index === next ? 10_000 : 0)),
    );
  }

  advance(channel: Modelled, gameState: string): void {
    const state = { ...channel.disputed!, gameState };
    if (isOver(gameState)) return this.settle(channel, resultOf(state) ?? state.balances);
    channel.phase = PHASE.playing;
    channel.disputed = state;
    channel.deadline = this.now + HOUR;
  }
}

describe("StateChannels: random operations against a reference model", () => {
  let restore: () => Promise<void>;

  before(async () => {
    const snapshot = await takeSnapshot();
    restore = () => snapshot.restore();
  });

  after(() => restore());

  for (const run of RUNS) {
    it(`stays solvent, pays out exactly the deposits and reverts on every invalid call (random run ${run}) [GAME-3, GAME-4, GAME-5, CHANNEL-1, CHANNEL-3]`, async () => {
      const fixture = await deployChannels();
      const token = await fixture.token.getAddress();
      const model = new Model(fixture, token, numbers(`channels ${run}`));
      const at = await fixture.channels.getAddress();
      const addresses = await Promise.all(fixture.accounts.map((account) => account.getAddress()));
      const before = await Promise.all(addresses.map((account) => fixture.token.balanceOf(account)));
      const forced = BigInt(run);
      await setBalance(at, forced);
      model.now = BigInt(await time.latest());

      const check = async (): Promise<void> => {
        // GAME-3, exactly, apart from forced amounts.
        expect(await ethers.provider.getBalance(at)).to.equal(model.held(CHANNEL_BNB) + forced);
        expect(await fixture.token.balanceOf(at)).to.equal(model.held(token));
        for (const { bout, phase, disputed, deadline, end } of model.live.slice(-2 * CHANNELS)) {
          const status = await bout.status();
          expect(status.phase).to.equal(phase);
          if (disputed === undefined) continue;
          expect([status.stateHash, status.end]).to.deep.equal([hashOf(disputed), end]);
          expect(status.deadline).to.equal(deadline);
        }
      };

      for (let operation = 0; operation < OPERATIONS; operation++) {
        await model.step();
        if (operation % 20 === 19) await check();
      }
      // GAME-5: all running channels can end without cooperation.
      for (const channel of model.live) {
        const { bout, paid } = channel;
        if (channel.phase === PHASE.open) await model.attempt("challenge", true, () => bout.challenge(bout.initial, 1));
        if (channel.phase === PHASE.open) channel.disputed = bout.initial;
        if (channel.phase === PHASE.funding) {
          for (const index of paid) {
            await model.attempt("withdrawDeposit", true, () => bout.as(index).withdrawDeposit(bout.struct, index));
            const { account, deposit: amount } = bout.channel.participants[index]!;
            model.gain(account, bout.channel.token, amount);
          }
          paid.clear();
        }
      }
      model.now += 2n * LIFE;
      for (const channel of model.live) {
        const { disputed, bout } = channel;
        if (disputed === undefined) continue;
        const result = channel.phase === PHASE.playing ? undefined : resultOf(disputed);
        await model.attempt("conclude", true, () => bout.conclude(disputed));
        model.settle(channel, result ?? model.payoutsOnTimeout(channel));
      }
      expect(model.held(CHANNEL_BNB)).to.equal(0n);
      expect(model.held(token)).to.equal(0n);
      expect(await ethers.provider.getBalance(at)).to.equal(forced);
      for (const [index, account] of addresses.entries()) {
        const gained = model.gains.get(model.key(account, token)) ?? 0n;
        expect(await fixture.token.balanceOf(account)).to.equal(before[index]! + gained);
      }
      for (const name of [
        "deposit",
        "close",
        "challenge",
        "respond",
        "play",
        "expire",
        "conclude",
        "withdrawDeposit",
      ]) {
        expect(model.done.get(name) ?? 0, name).to.be.greaterThan(3);
      }
      for (const name of ["close refused", "respond refused", "play refused", "expire refused", "conclude refused"]) {
        expect(model.done.get(name) ?? 0, name).to.be.greaterThan(3);
      }
    });
  }
});
