import { setTimeout as delay } from "node:timers/promises";
import { Wallet, getBytes, parseEther } from "ethers";
import { ACCOUNTS } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import { encodeSigned, type LeafContext, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { SdkError } from "../../../sdk/errors";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import { L2Account } from "../../../sdk/layer2/l2Account";
import type { L2Venue } from "../../../sdk/layer2/l2Domain";
import { keySigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { ASSET, RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { sessionContext, type ShownSession } from "../../../sdk/layer2/terms";
import { Random } from "../../../test/support/random";
import type { Journal } from "../journal";
import type { ChaosNetwork } from "../network";
import { fetchFrom } from "./actor";

interface Member {
  /** A sequencer client that sends requests from this member's own IP address. */
  readonly api: SequencerApi;
  readonly signer: L2Signer;
  readonly account: number;
  readonly balance: number;
}

interface Seated extends Member {
  readonly session: ShownSession;
  readonly player: number;
  readonly opponent: Member;
}

const TABLES = 12;
/** The average rate over a run. The crowd exceeds it after an outage, until it has caught up. */
const TRANSACTIONS_PER_SECOND = 50;
/** The number of transfers in one request. The request has as many moves. */
const TRANSFERS_PER_REQUEST = 12;
/** Upper bound for the number of hashes that a move computes, so that the posted gas limits differ. */
const MAX_HASHES = 40;
const FUNDS = parseEther("0.01");
const TERMS = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
const START_SECONDS = 3_600n;
const PAUSE_MS = 1_000;

/**
 * Accounts that submit transfers and moves in bulk, so that segments and batches are full when faults occur. Each
 * account has its own IP address, and uses only the free quota.
 */
export class Crowd {
  /** The number of transactions for which the sequencer has issued a receipt. */
  acknowledged = 0;
  private inFlight = 0;

  private constructor(
    private readonly members: readonly Seated[],
    private readonly journal: Journal,
    private readonly seed: number,
  ) {}

  /**
   * Creates the accounts, and seats them in pairs.
   * @param gameId The game of the `Burners`, in which a seat can move at any time and a session never ends.
   */
  static async start(network: ChaosNetwork, journal: Journal, gameId: number, seed: number): Promise<Crowd> {
    const { home, sequencerUrl } = network;
    const contracts = home.deployment.rollup;
    if (contracts === undefined) throw new Error("the local network has no layer 2");
    const venue = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
    const client = new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider);
    const api = new SequencerApi(sequencerUrl, fetch);
    const games = await api.games();
    const game = games.find((each) => each.gameId === BigInt(gameId));
    if (game === undefined) throw new Error(`game ${gameId} is not listed on layer 2`);

    const funder = randomSigner(venue);
    await client.deposit(home.account(ACCOUNTS.alice), ASSET.BNB, FUNDS * BigInt(2 * TABLES), funder.address);
    await until("the crowd's deposit", async () => (await api.accountsOf(funder.address)).length > 0);
    const [funded] = await api.accountsOf(funder.address);
    const from = funded?.balances[0];
    if (from === undefined) throw new Error("the crowd's deposit opened no balance");
    const purse = new L2Account(api, from.account, funder);
    const fund = async (number: number): Promise<Member> => {
      const signer = randomSigner(venue);
      const { leaves } = await purse.transferToNew(from.index, signer.address, FUNDS, ASSET.BNB);
      const [account, balance] = leaves as [number, number];
      return { api: new SequencerApi(sequencerUrl, fetchFrom(`203.0.113.${number}`)), signer, account, balance };
    };

    const startBy = (await client.time()) + START_SECONDS;
    const members: Seated[] = [];
    for (let table = 0; table < TABLES; table++) {
      const first = await fund(2 * table + 1);
      const second = await fund(2 * table + 2);
      const { session } = await clientOf(first).openSession(first.balance, { ...TERMS, game, startBy });
      await clientOf(second).joinSession(session, second.balance, startBy);
      members.push({ ...first, session, player: 0, opponent: second });
      members.push({ ...second, session, player: 1, opponent: first });
    }
    return new Crowd(members, journal, seed);
  }

  /** Lets all accounts submit transactions until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const startedAt = performance.now();
    const isBehind = (): boolean => {
      const due = ((performance.now() - startedAt) / 1_000) * TRANSACTIONS_PER_SECOND;
      return this.acknowledged + this.inFlight < due;
    };
    const live = async (member: Seated, random: Random): Promise<void> => {
      while (!signal.aborted) {
        const isAccepted = isBehind() && (await this.submit(member, random));
        if (!isAccepted) await delay(PAUSE_MS, undefined, { signal }).catch(() => undefined);
      }
    };
    await Promise.all(this.members.map((member, index) => live(member, new Random(this.seed + index))));
  }

  /** Sends one request, and returns true if the sequencer accepted all of its transactions. */
  private async submit(member: Seated, random: Random): Promise<boolean> {
    this.inFlight += 2 * TRANSFERS_PER_REQUEST;
    try {
      const results = await member.api.submit(await signTransactions(member, random));
      const receipts = results.filter((result) => "status" in result);
      for (const receipt of receipts) this.journal.note("crowd", receipt);
      this.acknowledged += receipts.length;
      return receipts.length === results.length;
    } catch (error) {
      if (error instanceof SdkError) return false;
      throw error;
    } finally {
      this.inFlight -= 2 * TRANSFERS_PER_REQUEST;
    }
  }
}

function randomSigner(venue: L2Venue): L2Signer {
  return keySigner(nodeSignatures().keyOf(Wallet.createRandom().privateKey), venue);
}

function clientOf({ api, account, signer }: Member): L2Account {
  return new L2Account(api, account, signer);
}

/** Signs alternating transfers and moves, starting from the nonces that the sequencer reports. */
async function signTransactions(member: Seated, random: Random): Promise<readonly Uint8Array[]> {
  const { api, signer, account, balance, session, player, opponent } = member;
  const [accountNonce, current] = await Promise.all([api.nonce(account), api.session(session)]);
  const seatNonce = current?.players[player]?.nonce;
  if (seatNonce === undefined) throw new Error(`the crowd's session ${session.index} has disappeared`);
  const sign = async (unsigned: Transaction, context: LeafContext, nonce: bigint): Promise<Uint8Array> => {
    const transaction = { ...unsigned, signerSlot: 0 };
    const signedAs = { holder: account, owner: getBytes(signer.address), nonce };
    return encodeSigned({ transaction, signature: await signer.sign(transaction, context, signedAs) });
  };
  const receiver = { receiver: getBytes(opponent.signer.address), asset: ASSET.BNB };
  const signed: Uint8Array[] = [];
  for (let ahead = 0n; ahead < TRANSFERS_PER_REQUEST; ahead++) {
    const amount = BigInt(1 + random.below(1_000));
    const transfer = { kind: "Transfer", from: balance, to: opponent.balance, amount } as const;
    signed.push(await sign(transfer, receiver, accountNonce + ahead));
    const hashes = Uint8Array.of(0, random.below(MAX_HASHES));
    const move = { kind: "SessionMove", session: session.index, player, move: hashes } as const;
    signed.push(await sign(move, sessionContext(session), seatNonce + ahead));
  }
  return signed;
}
