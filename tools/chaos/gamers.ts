import { setTimeout as delay } from "node:timers/promises";
import { Wallet, hexlify, parseEther, randomBytes } from "ethers";
import { within } from "../../runtime/async/abort";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { SdkError } from "../../sdk/errors";
import { fillOffer, type Exit } from "../../sdk/layer2/exit";
import { L2Account } from "../../sdk/layer2/l2Account";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { SequencerApi, type Receipt } from "../../sdk/layer2/sequencerApi";
import { walletSigner, type L2Signer } from "../../sdk/layer2/l2Signer";
import { Random } from "../../test/support/random";
import { ACCOUNTS } from "../../devnet/network";
import { AMPLE_PRICE, type Actor } from "./actors/actor";
import { siteFacts } from "../../services/supervisor/siteFacts";
import type { ChaosNetwork } from "./network";
import type { Journal } from "./journal";
import type { GameTerms } from "../../sdk/layer2/terms";

interface Gamer {
  readonly address: string;
  readonly signer: L2Signer;
  account: L2Account;
  readonly balance: number;
}

const PLAYERS = 6;
/** The moves of a tic-tac-toe game in which the first player wins by completing the top row. */
const MOVES: readonly (readonly [player: 0 | 1, cell: number])[] = [
  [0, 0],
  [1, 3],
  [0, 1],
  [1, 4],
  [0, 2],
];
const TERMS = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
/**
 * Time allowed for a table's game to start. It must be longer than any outage, because re-executing a table's
 * transactions after this deadline would contradict a receipt that was already issued.
 */
const START_SECONDS = 3_600;
const FUNDS = parseEther("5");
const WAGER = parseEther("0.001");
const TOP_UP = parseEther("0.01");
const LARGEST_PAYMENT = 1_000;
const PAYMENT_UNIT = parseEther("0.000001");
const WITHDRAWAL = parseEther("0.002");
/**
 * A fast withdrawal for the sponsor to fill. Its fee covers the gas at any price that the sponsor is willing to pay.
 */
const OFFERED = { amount: parseEther("0.05"), fee: parseEther("0.04") };
const PACE_MS = 350;
const POLL_MS = 250;
const QUIET_MS = 700;
const START_MS = 120_000;

/** Simulated L2 players that continuously transfer funds, play games, deposit and withdraw. */
export class Gamers {
  /** Number of failed actions, by error code. */
  readonly rejections = new Map<string, number>();
  /** Hashes of transactions that got no response, so the sequencer may or may not have accepted them. */
  readonly pending = new Set<string>();
  /** Leaf indices of the withdrawals that the sequencer accepted and that are not claimed yet. */
  readonly exits: number[] = [];
  /** Set to false to stop the players from starting new withdrawals. */
  withdraws = true;
  /** Accepted fast withdrawals that are left for the sponsor to fill. Each one pays a new receiver address. */
  readonly offered: Exit[] = [];
  private players: readonly Gamer[] = [];
  /** The tic-tac-toe game that is played for BNB. */
  game!: GameTerms;
  private readonly client: RollupClient;
  private readonly api: SequencerApi;

  private constructor(
    private readonly network: ChaosNetwork,
    private readonly journal: Journal,
    private readonly payer: Actor,
    private readonly venue: { readonly chainId: bigint; readonly rollup: string; readonly vault: string },
    sequencer: string,
    private readonly seed: number,
  ) {
    this.client = new RollupClient(venue, network.home.provider);
    this.api = new SequencerApi(sequencer, fetch);
  }

  /** Creates the players and deposits funds for them. Resolves when all of them have an L2 balance and can play. */
  static async start(
    network: ChaosNetwork,
    journal: Journal,
    payer: Actor,
    seed: number,
    signal: AbortSignal,
  ): Promise<Gamers> {
    const { home, sequencerUrl } = network;
    const { rollup: contracts } = home.deployment;
    if (contracts === undefined) throw new Error("the local network has no layer 2");
    const venue = {
      chainId: BigInt(home.node.chainId),
      rollup: await contracts.rollup.getAddress(),
      vault: await contracts.vault.getAddress(),
    };
    const gamers = new Gamers(network, journal, payer, venue, sequencerUrl, seed);
    await within(START_MS, signal, (limited) => gamers.open(limited));
    return gamers;
  }

  private async open(signal: AbortSignal): Promise<void> {
    const alice = this.network.home.account(ACCOUNTS.alice);
    const wallets = Array.from({ length: PLAYERS }, () => Wallet.createRandom());
    for (const { address } of wallets) await this.client.deposit(alice, ASSET.BNB, FUNDS, address);
    const { rollup, chainId } = this.venue;
    const players: Gamer[] = [];
    for (const wallet of wallets) {
      const signer = await walletSigner(wallet, { chainId, rollup });
      for (;;) {
        const [account] = await L2Account.of(this.api, signer);
        const balance = await account?.balance(ASSET.BNB);
        if (account !== undefined && balance !== undefined) {
          players.push({ address: wallet.address, signer, account, balance: balance.index });
          break;
        }
        await delay(POLL_MS, undefined, { signal });
      }
    }
    const ticTacToe = BigInt((await siteFacts(this.network.site, signal)).games.TicTacToe);
    const game = (await this.api.games()).find(({ gameId, asset }) => gameId === ticTacToe && asset === ASSET.BNB);
    if (game === undefined) throw new Error(`tic-tac-toe (game ${ticTacToe}) is not listed for BNB wagers on layer 2`);
    this.game = game;
    this.players = players;
  }

  /** Lets all players play until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(this.players.map((_, index) => this.live(index, new Random(this.seed + index), signal)));
  }

  private async live(index: number, random: Random, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.act(index, random, signal);
      } catch (error) {
        if (error instanceof SdkError && error.code === "NONCE_WENT_BACK") this.goOn();
        await this.rejected(error, signal);
      }
      await delay(random.below(2 * PACE_MS), undefined, { signal }).catch(() => undefined);
    }
  }

  private async act(index: number, random: Random, signal: AbortSignal): Promise<void> {
    const me = this.player(index);
    const other = this.player((index + 1 + random.below(PLAYERS - 1)) % PLAYERS);
    const action = random.below(20);
    if (action === 0) return this.payIn(me, signal);
    if (action === 1 && this.withdraws) return this.withdraw(me, random.below(2) === 0);
    if (action < 5) return this.play(me, other);
    const amount = BigInt(1 + random.below(LARGEST_PAYMENT)) * PAYMENT_UNIT;
    await this.keep(
      "Transfer",
      me.account.transfer(me.balance, other.balance, amount, { receiver: other.address, asset: ASSET.BNB }),
    );
  }

  private async withdraw({ account, balance }: Gamer, isOffered: boolean): Promise<void> {
    const { amount, fee } = isOffered ? OFFERED : { amount: WITHDRAWAL, fee: 0n };
    const offer = fillOffer(fee, BigInt(Math.floor(Date.now() / 1_000)));
    const sent = account.withdraw({ index: balance, asset: ASSET.BNB }, amount, hexlify(randomBytes(20)), offer);
    const { exit } = await this.keep("Withdraw", sent);
    if (isOffered) this.offered.push(exit);
    else this.exits.push(exit.index);
  }

  /** Returns how many times a withdrawal's receiver was paid, or 0 if the vault has not paid out the withdrawal yet. */
  async timesPaid(exit: Exit): Promise<number> {
    const { payer, claimed } = await this.client.fillOf(exit);
    const due = payer === undefined ? exit.amount : exit.amount - exit.fee;
    return claimed ? Number(await this.network.home.provider.getBalance(exit.receiver)) / Number(due) : 0;
  }

  private async play(me: Gamer, other: Gamer): Promise<void> {
    const startBy = BigInt(Math.floor(Date.now() / 1_000) + START_SECONDS);
    const { session } = await this.keep(
      "SessionOpen",
      me.account.openSession(me.balance, { game: this.game, stake: WAGER, startBy, ...TERMS }),
    );
    await this.keep("SessionJoin", other.account.joinSession(session, other.balance, startBy));
    for (const [player, cell] of MOVES) {
      await this.keep("SessionMove", [me, other][player]!.account.play(session, player, Uint8Array.of(cell)));
    }
    await this.keep("SessionSettle", me.account.settle(session));
  }

  private async payIn({ address, balance }: Gamer, signal: AbortSignal): Promise<void> {
    const { rollup: contracts } = this.network.home.deployment;
    if (contracts === undefined) return;
    const value = TOP_UP + AMPLE_PRICE;
    const data = contracts.vault.interface.encodeFunctionData("deposit", [ASSET.BNB, TOP_UP, address, balance]);
    await this.payer.send({ to: await contracts.vault.getAddress(), data, value }, signal);
  }

  /**
   * Replaces every player's account client after a nonce rollback. For this test, it does not matter which of the
   * rolled-back payments are still executed.
   */
  private goOn(): void {
    for (const player of this.players) {
      player.account = new L2Account(this.api, player.account.index, player.signer);
    }
  }

  private async keep<Sent extends Receipt>(kind: string, sent: Promise<Sent>): Promise<Sent> {
    const receipt = await sent;
    this.journal.note(kind, receipt);
    return receipt;
  }

  /**
   * Counts an error by its code. If the transaction got no response, saves its hash so that `clearUp` can look it up.
   */
  private async rejected(error: unknown, signal: AbortSignal): Promise<void> {
    const code = error instanceof SdkError ? String(error.context?.error ?? error.code) : "LAYER_1";
    this.rejections.set(code, (this.rejections.get(code) ?? 0) + 1);
    if (error instanceof SdkError && typeof error.context?.hash === "string" && error.code !== "L2_REJECTED") {
      this.pending.add(error.context.hash);
    }
    await delay(QUIET_MS, undefined, { signal }).catch(() => undefined);
  }

  /**
   * Looks up the transactions that got no response, and adds those that the sequencer accepted to the journal.
   * @returns The number of those transactions that were accepted.
   */
  async clearUp(): Promise<number> {
    let taken = 0;
    for (const hash of this.pending) {
      const receipt = await this.api.receipt(hash);
      this.pending.delete(hash);
      if (receipt === undefined) continue;
      taken += 1;
      this.journal.note("unanswered", receipt);
    }
    return taken;
  }

  /** Claims the withdrawals that are in final batches, and returns the number of withdrawals that remain unclaimed. */
  async claimExits(signal: AbortSignal): Promise<number> {
    for (const leaf of [...this.exits]) {
      const proven = (await this.client.isClaimed(leaf)) ? "claimed" : await this.api.proof(leaf, "final");
      if (proven === undefined) continue;
      if (proven !== "claimed") {
        const { batch, index, leaf: bytes, siblings } = proven;
        const data = ROLLUP_VAULT.encodeFunctionData("claimExit", [batch, { index, leaf: bytes, siblings }]);
        await this.payer.send({ to: this.venue.vault, data }, signal);
      }
      this.exits.splice(this.exits.indexOf(leaf), 1);
    }
    return this.exits.length;
  }

  private player(index: number): Gamer {
    return this.players[index] as Gamer;
  }
}
