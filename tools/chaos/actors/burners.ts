import { setTimeout as delay } from "node:timers/promises";
import { Wallet, parseEther } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import { SdkError } from "../../../sdk/errors";
import { within } from "../../../runtime/async/abort";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { ASSET, RollupClient } from "../../../sdk/layer2/rollupClient";
import { walletSigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { ACCOUNTS, type LocalNetwork } from "../../../devnet/network";
import { Random } from "../../../test/support/random";
import { fetchFrom } from "./actor";
import { deployMock } from "../mocks";
import type { SessionId } from "../../../sdk/layer2/terms";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";

interface Burner {
  /** A sequencer client that sends requests from this account's own IP address. */
  readonly api: SequencerApi;
  readonly signer: L2Signer;
  account: L2Account;
  readonly session: SessionId;
  readonly player: number;
}

const TABLES = 6;
const FUNDS = parseEther("1");
/**
 * Upper bound for the number of hashes that a move computes. About half of the moves then exceed the gas limit of a
 * rules call.
 */
const MAX_HASHES = 8_000;
const TERMS = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
const START_SECONDS = 3_600n;
const START_MS = 120_000;
const POLL_MS = 250;
/** Minimum time between two moves of a player, so that rejected moves do not turn into a flood of requests. */
const PACE_MS = 50;
/** The pause while the sequencer is down, which leaves the CPU to the processes that are restarting. */
const RETRY_MS = 1_000;

/**
 * Attacker accounts that use the free quota to overload the sequencer. They play their own game, whose moves burn up to
 * the full gas limit of a rules call, as fast as the sequencer accepts them. Each account uses its own IP address.
 */
export class Burners {
  /**
   * Move counts by result: `taken` if the sequencer accepted the move, and otherwise the error code of the rejection.
   */
  readonly moves = new Map<string, number>();

  private constructor(
    private readonly burners: readonly Burner[],
    private readonly seed: number,
    /** ID of the attackers' game, whose developer is `ACCOUNTS.issuer`. */
    readonly gameId: number,
  ) {}

  /**
   * Registers the game, and creates the accounts and their sessions.
   * @param deposits With `"one"`, a single deposit funds all accounts. With `"each"`, every account makes its own
   * deposit and so gets its own quota.
   */
  static start(network: LocalNetwork, deposits: "one" | "each", seed: number, signal: AbortSignal): Promise<Burners> {
    return within(START_MS, signal, (limited) => Burners.open(network, deposits, seed, limited));
  }

  private static async open(
    { home, sequencerUrl }: LocalNetwork,
    deposits: "one" | "each",
    seed: number,
    signal: AbortSignal,
  ): Promise<Burners> {
    const { rollup: contracts, games } = home.deployment;
    if (contracts === undefined || games === undefined || sequencerUrl === undefined) {
      throw new Error("the local network has no layer 2");
    }
    const stranger = home.account(ACCOUNTS.issuer);
    const [rollup, vault] = await Promise.all([contracts.rollup.getAddress(), contracts.vault.getAddress()]);
    const domain = { chainId: BigInt(home.node.chainId), rollup };
    const client = new RollupClient({ ...domain, vault }, home.provider);
    const api = new SequencerApi(sequencerUrl, fetch);
    const apiFrom = (number: number) => new SequencerApi(sequencerUrl, fetchFrom(`198.51.100.${number}`));
    const until = async <Value>(ask: () => Promise<Value | undefined>): Promise<Value> => {
      for (;;) {
        const found = await ask();
        if (found !== undefined) return found;
        await delay(POLL_MS, undefined, { signal });
      }
    };

    const furnace = await deployMock(home, "FurnaceGameMock");
    const registry = games.registry.connect(stranger);
    await mined(registry.registerGame(await furnace.getAddress(), 0, MAX_CALL_GAS, "ipfs://furnace", 0));
    const gameId = await registry.gameCount();
    await client.listGame(stranger, gameId, ASSET.BNB);
    type Opened = Pick<Burner, "api" | "signer" | "account"> & { readonly balance: number };
    /** Makes a deposit for a new owner, and returns a function that waits until layer 2 has processed it. */
    const deposit = async (own: SequencerApi): Promise<() => Promise<Opened>> => {
      const wallet = Wallet.createRandom();
      await client.deposit(stranger, ASSET.BNB, FUNDS, wallet.address);
      const signer = await walletSigner(wallet, domain);
      return async () => {
        const account = await until(async () => (await L2Account.of(own, signer))[0]);
        return { api: own, signer, account, balance: (await until(() => account.balance(ASSET.BNB))).index };
      };
    };
    const purse = await (await deposit(api))();
    const paid = async (own: SequencerApi): Promise<Opened> => {
      const wallet = Wallet.createRandom();
      const { leaves } = await purse.account.transferToNew(purse.balance, wallet.address, 1n, ASSET.BNB);
      const index = leaves[0] as number;
      const balance = leaves[1] as number;
      const signer = await walletSigner(wallet, domain);
      return { api: own, signer, account: new L2Account(own, index, signer), balance };
    };
    const openings: (() => Promise<Opened>)[] = [];
    for (let number = 1; number <= 2 * TABLES; number++) {
      openings.push(deposits === "each" ? await deposit(apiFrom(number)) : () => paid(apiFrom(number)));
    }
    const open = (): Promise<Opened> => (openings.shift() as () => Promise<Opened>)();
    const game = await until(async () => (await api.games()).find((each) => each.gameId === gameId));

    const burners: Burner[] = [];
    for (let table = 0; table < TABLES; table++) {
      const first = await open();
      const second = await open();
      const startBy = (await client.time()) + START_SECONDS;
      const { session } = await first.account.openSession(first.balance, { game, startBy, ...TERMS });
      await second.account.joinSession(session, second.balance, startBy);
      for (const [player, { api: own, signer, account }] of [first, second].entries()) {
        burners.push({ api: own, signer, account, session, player });
      }
    }
    return new Burners(burners, seed, Number(gameId));
  }

  /** Leaf index of one of the attackers' sessions, which never ends. */
  get session(): number {
    return (this.burners[0] as Burner).session.index;
  }

  /** Lets all accounts move until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(this.burners.map((burner, index) => this.burn(burner, new Random(this.seed + index), signal)));
  }

  private async burn(burner: Burner, random: Random, signal: AbortSignal): Promise<void> {
    const move = new Uint8Array(2);
    while (!signal.aborted) {
      new DataView(move.buffer).setUint16(0, random.below(MAX_HASHES));
      const result = await burner.account.play(burner.session, burner.player, move.slice()).then(
        () => "taken",
        (error: unknown) => {
          if (!(error instanceof SdkError)) throw error;
          // After a sequencer rollback, recreate the account client. Its lost moves do not matter.
          if (error.code === "NONCE_WENT_BACK") {
            burner.account = new L2Account(burner.api, burner.account.index, burner.signer);
          }
          return String(error.context?.error ?? error.code);
        },
      );
      this.moves.set(result, (this.moves.get(result) ?? 0) + 1);
      const pauseMs = ["SEQUENCER_UNAVAILABLE", "BUSY"].includes(result) ? RETRY_MS : PACE_MS;
      await delay(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }
}
