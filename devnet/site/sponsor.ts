import { setTimeout as delay } from "node:timers/promises";
import { parseEther, type BaseWallet, type Signer } from "ethers";
import fastify, { type FastifyInstance } from "fastify";
import { z } from "zod";
import { HttpError, answerErrors, parseRequest } from "../../runtime/http/httpError";
import { address } from "../../runtime/json";
import { isLocalChain } from "../../protocol/chains";
import { SdkError } from "../../sdk/errors";
import { exitBytes, type Exit } from "../../sdk/layer2/exit";
import { LedgerAccount } from "../../sdk/layer2/ledgerAccount";
import type { LedgerVenue } from "../../sdk/layer2/ledgerDomain";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { SequencerApi, type LeafNamed } from "../../sdk/layer2/sequencerApi";
import { walletSigner } from "../../sdk/layer2/ledgerSigner";
import { exitFee } from "../../web/src/coins";
import { controlRoutes, type Controls } from "./controlRoutes";
import { ACCOUNTS, type LocalNetwork } from "../network";

/** Coins for each player who asks. */
const GIFT = parseEther("1");
/** Balance from which on a player gets no more coins. */
const ENOUGH = parseEther("0.1");
const POLL_MS = 250;

const playerBody = z.strictObject({ address });

/** Gives players test coins and advances their exits, as a studio would, on a local network. */
export interface Sponsor {
  stop(): Promise<void>;
}

/** Starts the sponsor. @param purse Owner of its coins, which are being deposited to layer 2. */
export async function startSponsor(
  { home, sequencer }: LocalNetwork,
  purse: BaseWallet,
  port: number,
  controls: Controls,
): Promise<Sponsor> {
  const { rollup: contracts } = home.deployment;
  if (sequencer === undefined || contracts === undefined) throw new Error("the local network has no layer 2");
  // The sponsor's keys are public.
  if (!isLocalChain(BigInt(home.node.chainId))) throw new Error("the sponsor is for local networks only");
  const venue = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
  const api = new SequencerApi(sequencer.url, fetch);
  const client = new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider);
  const exits = new Exits(api, client, home.account(ACCOUNTS.sponsor));

  const app = fastify({ bodyLimit: 8_192, forceCloseConnections: true });
  answerErrors(app, console);
  coinRoutes(app, api, await arrived(api, purse, venue));
  app.post("/sponsor/exits", async (request) => {
    await answered(exits.addAllOf(parseRequest(playerBody, request.body).address));
    return {};
  });
  controlRoutes(app, controls);
  await app.listen({ host: "127.0.0.1", port });

  const stopped = new AbortController();
  const working = exits.payUntil(stopped.signal);
  return {
    async stop() {
      stopped.abort();
      await app.close();
      await working;
    },
  };
}

/** Coins of the sponsor on layer 2. */
interface Purse {
  readonly account: LedgerAccount;
  /** Leaf of its balance. */
  readonly balance: number;
}

function coinRoutes(app: FastifyInstance, api: SequencerApi, { account, balance }: Purse): void {
  app.post("/sponsor/coins", async (request) => {
    const receiver = parseRequest(playerBody, request.body).address;
    const accounts = await answered(api.accountsOf(receiver.toLowerCase()));
    const [held] = accounts.flatMap(({ balances }) => balances.filter(isCoins)).sort(byAmount);
    if (held === undefined) await answered(account.transferToNew(balance, receiver, GIFT, ASSET.BNB));
    else if (held.amount < ENOUGH)
      await answered(account.transfer(balance, held.index, GIFT, { receiver, asset: ASSET.BNB }));
    else throw new HttpError(409, "ENOUGH_COINS", "this player still has enough coins");
    return { given: GIFT.toString() };
  });
}

/** Passes the code of the sequencer's failure on: the page has a sentence for it. */
async function answered<Result>(asked: Promise<Result>): Promise<Result> {
  try {
    return await asked;
  } catch (error) {
    throw error instanceof SdkError ? new HttpError(503, error.code, error.message) : error;
  }
}

/** Exits that the sponsor pays at once if they have its fee, and claims once they are final. */
class Exits {
  /** Unclaimed exits by their bytes, which a rollback does not change. */
  private readonly open = new Map<string, Exit>();

  constructor(
    private readonly api: SequencerApi,
    private readonly client: RollupClient,
    private readonly payer: Signer,
  ) {}

  /** Adds an owner's exits of coins. Anyone may ask for that: an exit names its receiver. */
  async addAllOf(owner: string): Promise<void> {
    for (const exit of await this.api.exitsOf(owner.toLowerCase())) {
      if (exit.kind === "Exit" && exit.asset === ASSET.BNB) this.open.set(exitBytes(exit), exit);
    }
  }

  /** Advances and claims exits until `signal` aborts. */
  async payUntil(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      // Retried at the next poll, for instance while the sequencer restarts.
      for (const [bytes, exit] of this.open) await this.pay(bytes, exit).catch(() => undefined);
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  private async pay(bytes: string, exit: Exit): Promise<void> {
    const { payer, claimed } = await this.client.advanceOf(exit);
    if (claimed) return void this.open.delete(bytes);
    const final = await this.api.proof(exit.index, "final");
    if (final?.leaf === bytes) await this.client.claimExit(this.payer, final);
    // On the word of its own sequencer. A sponsor that does not trust it would execute the exit's batch first.
    else if (payer === undefined && exit.fee >= exitFee(exit.amount)) await this.client.advanceExit(this.payer, exit);
  }
}

const isCoins = ({ asset }: LeafNamed<"Balance">): boolean => asset === ASSET.BNB;
const byAmount = (a: LeafNamed<"Balance">, b: LeafNamed<"Balance">): number => (a.amount < b.amount ? 1 : -1);

/** Waits until layer 2 has taken the deposit. */
async function arrived(api: SequencerApi, wallet: BaseWallet, venue: LedgerVenue): Promise<Purse> {
  const signer = await walletSigner(wallet, venue);
  for (;;) {
    const [account] = await LedgerAccount.of(api, signer, signer.address);
    const balance = await account?.balance(ASSET.BNB);
    if (account !== undefined && balance !== undefined) return { account, balance: balance.index };
    await delay(POLL_MS);
  }
}
