import { setTimeout as delay } from "node:timers/promises";
import {
  Transaction,
  getAddress,
  isAddress,
  isHexString,
  parseEther,
  type BaseWallet,
  type Provider,
  type Signer,
} from "ethers";
import fastify, { type FastifyInstance } from "fastify";
import { z } from "zod";
import { HttpError, answerErrors, notFound, parseRequest } from "../../runtime/http/httpError";
import { isLocalChain } from "../../protocol/chains";
import { SdkError } from "../../sdk/errors";
import { LedgerAccount } from "../../sdk/layer2/ledgerAccount";
import type { LedgerVenue } from "../../sdk/layer2/ledgerDomain";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { SequencerApi, type LeafNamed } from "../../sdk/layer2/sequencerApi";
import { walletSigner } from "../../sdk/layer2/ledgerSigner";
import { controlRoutes, type Controls } from "./controlRoutes";
import { ACCOUNTS, type LocalNetwork } from "../network";

/** Coins for each player who asks. */
const GIFT = parseEther("1");
/** Balance from which on a player gets no more coins. */
const ENOUGH = parseEther("0.1");
const POLL_MS = 250;

const address = z.string().refine((value) => isAddress(value), "give an address");
const coinsBody = z.strictObject({ address });
const claimBody = z.strictObject({
  leaf: z.int().positive(),
  passOn: z
    .string()
    .max(2_000)
    .refine((value) => isHexString(value), "give a signed transaction")
    .optional(),
});
const leafParams = z.strictObject({
  leaf: z
    .string()
    .regex(/^\d{1,10}$/)
    .transform(Number),
});

/** An exit to be paid. */
interface Claim {
  readonly leaf: number;
  readonly owner: string;
  /** Final receiver of the coins. */
  to: string;
  /** The owner's signed payment that forwards the coins. */
  passOn: string | undefined;
  /** Unix seconds from which it can be paid; undefined before its batch is on layer 1. */
  finalAt?: number;
  /** Hash of the payment once it was sent. */
  sent?: string;
  /** The same once it is in a block. */
  transaction?: string;
}

/** Gives players test coins and pays for their exits, as a studio would, on a local network. */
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
  const claims = new Claims({
    ...{ api, provider: home.provider, payer: home.account(ACCOUNTS.sponsor) },
    client: new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider),
    challengeSeconds: Number(await contracts.rollup.CHALLENGE_SECONDS()),
  });

  const app = fastify({ bodyLimit: 8_192, forceCloseConnections: true });
  answerErrors(app, console);
  coinRoutes(app, api, await arrived(api, purse, venue));
  claimRoutes(app, claims);
  controlRoutes(app, controls);
  await app.listen({ host: "127.0.0.1", port });

  const stopped = new AbortController();
  const working = claims.payUntil(stopped.signal);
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
    const receiver = parseRequest(coinsBody, request.body).address;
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

function claimRoutes(app: FastifyInstance, claims: Claims): void {
  app.post("/sponsor/claims", async (request) => {
    const { leaf, passOn } = parseRequest(claimBody, request.body);
    await claims.add(leaf, passOn);
    return { claimed: leaf };
  });
  app.get("/sponsor/claims/:leaf", async (request) => {
    const claim = claims.get(parseRequest(leafParams, request.params).leaf);
    if (claim === undefined) throw notFound("UNKNOWN_CLAIM", "there is no claim for this exit");
    const { to, finalAt, transaction } = claim;
    return { to, finalAt, transaction };
  });
}

/** Exits that the sponsor pays for. */
class Claims {
  private readonly claims = new Map<number, Claim>();

  constructor(
    private readonly deps: {
      readonly api: SequencerApi;
      readonly client: RollupClient;
      readonly provider: Provider;
      readonly payer: Signer;
      readonly challengeSeconds: number;
    },
  ) {}

  get(leaf: number): Claim | undefined {
    return this.claims.get(leaf);
  }

  /** Adds an exit. Anyone may request its payment; only the owner can set the receiver, and only once. */
  async add(leaf: number, passOn: string | undefined): Promise<void> {
    const exit = await this.deps.api.leaf(leaf);
    if (exit?.kind !== "Exit") throw notFound("NO_EXIT", "this leaf is no exit");
    const known = this.claims.get(leaf);
    const to = passOn === undefined ? getAddress(exit.owner) : await this.receiverOf(passOn, exit.owner);
    if (known === undefined) this.claims.set(leaf, { leaf, owner: getAddress(exit.owner), to, passOn });
    else if (known.passOn === undefined && passOn !== undefined) Object.assign(known, { to, passOn });
  }

  /** Pays exits as they become final, until `signal` aborts. */
  async payUntil(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      for (const claim of this.claims.values()) {
        // Retried at the next poll, for instance while the sequencer restarts.
        if (claim.transaction === undefined) await this.pay(claim).catch(() => undefined);
      }
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /**
   * Returns the receiver of a forwarding payment; throws if the exit's owner has not signed it, or it was already sent.
   */
  private async receiverOf(passOn: string, owner: string): Promise<string> {
    const { from, to, nonce } = Transaction.from(passOn);
    const isNew = nonce >= (await this.deps.provider.getTransactionCount(owner));
    if (from?.toLowerCase() === owner && to !== null && isNew) return to;
    throw new HttpError(
      400,
      "BAD_REQUEST",
      "passOn: the exit's owner has not signed this payment, or it was sent already",
    );
  }

  /** Pays an exit, and sees in a later round that it is paid: no claim waits for the payment of another one. */
  private async pay(claim: Claim): Promise<void> {
    if (claim.sent === undefined) return this.send(claim);
    const receipt = await this.deps.provider.getTransactionReceipt(claim.sent);
    if (receipt !== null) claim.transaction = claim.sent;
  }

  /** Sends the payment of an exit that is final, and forwards the coins if the owner has signed for it. */
  private async send(claim: Claim): Promise<void> {
    const { api, client, provider, payer, challengeSeconds } = this.deps;
    if (claim.finalAt === undefined) {
      const posted = await api.proof(claim.leaf, "posted");
      if (posted !== undefined) claim.finalAt = Number(posted.batch.postedAt) + challengeSeconds;
    }
    const evidence = await api.proof(claim.leaf, "final");
    if (evidence === undefined) return;
    const { hash } = await client.claimExit(payer, evidence);
    const passed = claim.passOn && (await provider.broadcastTransaction(claim.passOn).catch(() => undefined));
    // Without a forwarding payment the owner keeps the coins.
    if (!passed) claim.to = claim.owner;
    claim.sent = passed ? passed.hash : hash;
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
