import { toQuantity } from "ethers";
import { withGasMargin } from "../../../protocol/gasMargin";
import { coinBalance, simulate, type Call, type Chain } from "./chain";
import { HolderError, Reverted } from "./holderError";
import { Journal, isOpen, type Entry, type TextStore } from "./journal";
import { coinOf, type Site } from "./site";
import { amountText, type Unit } from "../ui/text";
import { askWallet, prepareWallet, type WalletAccount } from "./wallet";

const POLL_MS = 700;
/** Gas of a payment to an account without code, which never varies. */
const PAYMENT_GAS = 21_000n;

/** An account with its wallet, on a site. */
export interface Holder extends WalletAccount {
  readonly site: Site;
  readonly store: TextStore;
  readonly journal: Journal;
}

/** A transaction with the words of its button. */
export interface Action {
  readonly label: string;
  readonly call: Call;
}

export function holderOf(site: Site, account: WalletAccount, store: TextStore): Holder {
  return { ...account, site, store, journal: new Journal(store, site.network.id, account.address) };
}

/** Throws `TOO_LITTLE` unless `held` covers `needed`. */
export function requireFunds(held: bigint, needed: bigint, unit: Unit, place: string, purpose = ""): void {
  if (held >= needed) return;
  const [has, lacks] = [amountText(held, unit), amountText(needed - held, unit)];
  throw new HolderError("TOO_LITTLE", `You have ${has} on ${place}, and need ${lacks} more${purpose}.`);
}

/** Returns the gas limit of a call, and the most that it costs now. Throws Reverted. */
export async function gasOf(chain: Chain, call: Call, from: string): Promise<{ gas: bigint; fee: bigint }> {
  const [estimate, price] = await Promise.all([
    simulate(chain, call, from, "eth_estimateGas"),
    chain.rpc("eth_gasPrice"),
  ]);
  const gas = BigInt(estimate) === PAYMENT_GAS ? PAYMENT_GAS : withGasMargin(BigInt(estimate));
  return { gas, fee: gas * BigInt(price) };
}

/** Simulates a transaction, has the wallet send it, and waits until it has succeeded. Throws HolderError. */
export async function transact(holder: Holder, { label, call }: Action): Promise<Entry> {
  const { site, wallet, journal, address: from } = holder;
  const { chainId, to, data, value = 0n } = call;
  const chain = site.chain(chainId);
  const held = await coinBalance(chain, from);
  requireFunds(held, value, coinOf(chain), chain.name);
  const { gas, fee } = await gasOf(chain, call, from);
  requireFunds(held, value + fee, coinOf(chain), chain.name, " for gas");
  await prepareWallet(holder, chain);

  const nonce = Number(await chain.rpc("eth_getTransactionCount", from, "pending"));
  const asked = journal.begin({ label, chainId, nonce });
  // With `chainId` a wallet refuses if its chain has changed meanwhile.
  const request = { from, to, data, value: toQuantity(value), gas: toQuantity(gas), chainId: toQuantity(chainId) };
  const hash = await askWallet(wallet, "eth_sendTransaction", request).catch((error: HolderError): never => {
    if (error.code !== "WALLET_FAILED") journal.forget(asked.id);
    throw error;
  });

  const entry = await outcomeOf(journal, chain, journal.put({ ...asked, state: "sent", hash }));
  if (entry?.state === "done") return entry;
  if (entry?.state !== "failed") {
    throw new HolderError(
      "REPLACED",
      "This transaction was replaced or given up. If you sped it up, it has probably been made: look into your wallet before you send it again.",
    );
  }
  // A receipt has no reason; the same call usually fails for it again.
  const reason = await simulate(chain, call, from).catch((error: unknown) => error);
  throw reason instanceof Reverted
    ? reason
    : new HolderError("FAILED", "The transaction failed. It cost only its gas.");
}

async function outcomeOf(journal: Journal, chain: Chain, sent: Entry): Promise<Entry | undefined> {
  for (;;) {
    // An endpoint's silence says nothing about the transaction.
    const entry = await journal.poll(chain, sent.id).catch(() => sent);
    if (entry === undefined || !isOpen(entry)) return entry;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
