import { Signature, Transaction, getAddress, isAddress } from "ethers";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import type { LeafNamed } from "../../../sdk/layer2/sequencerApi";
import { keySigner } from "../../../sdk/layer2/ledgerSigner";
import { apiOf, coinsOf, venueOf, type Guest, type KeyStore, type Owner } from "./guest";
import { ServerError, ask, type ReadyNetwork, type Server } from "./network";

/** Gas of a payment, by the kind of receiver; a contract may be a multisig. */
const PAYMENT_GAS = { account: 21_000n, contract: 100_000n } as const;
/** Bounds in wei per gas. BSC's price was 0.05 gwei in 2026; the payment is signed a week before it is sent. */
const GAS_PRICE = { least: 1_000_000_000n, most: 10_000_000_000n } as const;

/** A withdrawal from layer 2. */
export interface Payout {
  /** Leaf of the exit. */
  readonly leaf: number;
  /** Amount in wei. */
  readonly amount: bigint;
  /** Unix milliseconds at which its batch becomes final; undefined before the batch is posted. */
  readonly finalAt: number | undefined;
  /** Hash of the transaction on layer 1 that paid it. */
  readonly paid: string | undefined;
  /** The receiver, if the sponsor knows it. */
  readonly to: string | undefined;
}

/** The sponsor's answer about an exit. */
interface Claim {
  readonly to: string;
  /** Unix seconds at which its batch becomes final. */
  readonly finalAt?: number;
  readonly transaction?: string;
}

/**
 * Withdraws all coins to `to` on layer 1. An exit is always paid to the owner; for another address the owner signs the
 * forwarding payment now, so that no page has to be open when the coins arrive. Resolves to the exit's leaf. Throws
 * ServerError `NOT_AN_ADDRESS`, `NO_COINS`.
 */
export async function cashOut(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  owner: Owner,
  keys: KeyStore,
  to: string,
): Promise<number> {
  if (!isAddress(to.trim())) throw new ServerError("NOT_AN_ADDRESS");
  const receiver = getAddress(to.trim());
  const amount = await coinsOf(guest);
  if (amount === 0n) throw new ServerError("NO_COINS");
  const earlier = await payoutsOf(server, guest, keys);
  const secret = await owner.unlock();
  if (receiver !== getAddress(owner.address)) {
    const before = earlier.filter(isToPassOn(owner.address)).length;
    const payment = { secret, from: owner.address, to: receiver, amount, before };
    // Stored first, so that the payment can be matched with the exit after any failure.
    await keys.put(paymentOf(amount), await signPayment(server, network, payment));
  } else await keys.remove(paymentOf(amount));
  const signer = keySigner(nobleSignatures.keyOf(secret), venueOf(network));
  const account = new LedgerAccount(apiOf(server), guest.account.index, signer);
  const { leaves } = await account.withdraw(guest.balance, amount);
  const leaf = leaves[0] as number;
  await claim(server, leaf, await keys.get(paymentOf(amount)));
  return leaf;
}

/**
 * Returns a player's withdrawals, newest first, and asks the sponsor to pay those that are not claimed yet. Throws
 * ServerError `NO_PAYOUTS` if this site has no sponsor.
 */
export async function payoutsOf(server: Server, guest: Guest, keys: KeyStore): Promise<readonly Payout[]> {
  await claimOf(server, 0);
  const leaves = await guest.api.exitsOf(guest.address.toLowerCase());
  const exits = leaves.filter((leaf): leaf is LeafNamed<"Exit"> => leaf.kind === "Exit").reverse();
  return Promise.all(
    exits.map(async ({ index, amount }) => {
      const known = await claimOf(server, index);
      if (known === undefined) await claim(server, index, await keys.get(paymentOf(amount)));
      const finalAt = known?.finalAt === undefined ? undefined : 1_000 * known.finalAt;
      return { leaf: index, amount, finalAt, paid: known?.transaction, to: known?.to };
    }),
  );
}

/** Name of the stored payment that forwards an exit. */
const paymentOf = (amount: bigint): string => `payment:${amount}`;

/** Selects forwarding payments that are not sent yet; each uses a nonce of the owner. */
const isToPassOn =
  (owner: string) =>
  ({ to, paid }: Payout): boolean =>
    paid === undefined && to !== undefined && to !== getAddress(owner);

async function claim(server: Server, leaf: number, passOn: string | undefined): Promise<void> {
  await ask(server, "/sponsor/claims", { leaf, ...(passOn !== undefined && { passOn }) });
}

async function claimOf(server: Server, leaf: number): Promise<Claim | undefined> {
  try {
    return await ask<Claim>(server, `/sponsor/claims/${leaf}`);
  } catch (error) {
    if (error instanceof ServerError && error.code === "UNKNOWN_CLAIM") return undefined;
    if (error instanceof ServerError && error.code === "NOT_FOUND") throw new ServerError("NO_PAYOUTS");
    throw error;
  }
}

interface Payment {
  readonly secret: string;
  readonly from: string;
  readonly to: string;
  readonly amount: bigint;
  /** Number of payments sent before this one. */
  readonly before: number;
}

/** Signs a payment on layer 1 of the exit's amount, less its gas. */
async function signPayment(
  server: Server,
  { chainId }: ReadyNetwork,
  { secret, from, to, amount, before }: Payment,
): Promise<string> {
  const [nonce, price, code] = await Promise.all([
    rpc(server, "eth_getTransactionCount", [from, "latest"]),
    rpc(server, "eth_gasPrice", []),
    rpc(server, "eth_getCode", [to, "latest"]),
  ]);
  const gasLimit = code === "0x" ? PAYMENT_GAS.account : PAYMENT_GAS.contract;
  const { least, most } = GAS_PRICE;
  // Bounds the gas price, so that a lying endpoint cannot turn the coins into fees.
  const gasPrice = BigInt(price) < least ? least : BigInt(price) > most ? most : BigInt(price);
  const value = amount - gasLimit * gasPrice;
  if (value <= 0n) throw new ServerError("TOO_LITTLE_TO_SEND");
  const payment = Transaction.from({ type: 0, chainId, nonce: Number(nonce) + before, gasLimit, gasPrice, to, value });
  payment.signature = Signature.from(await nobleSignatures.keyOf(secret).sign(payment.unsignedHash));
  return payment.serialized;
}

async function rpc(server: Server, method: string, params: readonly unknown[]): Promise<string> {
  const { result } = await ask<{ readonly result?: string }>(server, "/rpc", { jsonrpc: "2.0", id: 1, method, params });
  if (result === undefined) throw new ServerError("CHAIN_SILENT");
  return result;
}
