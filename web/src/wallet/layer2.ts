import { ZeroAddress, keccak256 } from "ethers";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { PRICE_MARGIN } from "../../../protocol/layer2/entryPrice";
import { SdkError } from "../../../sdk/errors";
import { exitBytes } from "../../../sdk/layer2/exit";
import type { LeafNamed, LedgerHolder, SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import { walletSigner } from "../../../sdk/layer2/ledgerSigner";
import { apiOf, venueOf } from "../play/guest";
import { Contract, isContract } from "../chain/chain";
import type { Found } from "../chain/events";
import { HolderError, Reverted } from "../chain/holderError";
import { itemName } from "./itemName";
import { gather, type Position } from "../chain/position";
import { coinOf, type Site, type Token } from "../chain/site";
import { balanceOf, spend } from "../chain/spend";
import { amountText, durationText, exactText, momentText, type Unit } from "../ui/text";
import { requireFunds, type Holder } from "../chain/transact";
import { signTyped } from "../chain/wallet";

export type Balance = LeafNamed<"Balance">;

const vaultOf = (site: Site): Contract => site.contract("RollupVault", ROLLUP_VAULT, ROLLUP, COS_TOKEN);
export const sequencerOf = (site: Site): SequencerApi => apiOf(site.server);

/** Most accounts that are read beside the sequencer's short list; strangers can open any number. */
const FURTHER_ACCOUNTS = 32;

/** Returns an owner's accounts: those with a session key, the richest in each asset, then the oldest. */
export async function findAccounts(site: Site, owner: string): Promise<Found<LedgerHolder>> {
  const [api, address] = [sequencerOf(site), owner.toLowerCase()];
  const [known, { leaves, next }] = await Promise.all([api.accountsOf(address), api.allAccountsOf(address)]);
  const others = leaves.filter((leaf) => leaf.kind === "Account" && known.every(({ index }) => index !== leaf.index));
  const read = await Promise.all(others.slice(0, FURTHER_ACCOUNTS).map(({ index }) => api.account(index)));
  const rows = [...known, ...read.flatMap((account) => (account?.owner === address ? [account] : []))];
  return { rows, isComplete: next === undefined && others.length <= FURTHER_ACCOUNTS };
}

export const accountsOf = async (site: Site, owner: string): Promise<readonly LedgerHolder[]> =>
  (await findAccounts(site, owner)).rows;

/** Returns the balances in an asset, largest first: anybody can open further accounts for an address. */
export const balancesIn = (accounts: readonly LedgerHolder[], asset: number | undefined): readonly Balance[] =>
  accounts
    .flatMap(({ balances }) => balances.filter((balance) => balance.asset === asset))
    .sort((a, b) => Number(b.amount - a.amount));

export const totalOf = (balances: readonly Balance[]): bigint => balances.reduce((sum, { amount }) => sum + amount, 0n);

/** Clients by holder and leaf. They are kept, because each remembers the signatures that got no answer. */
const clients = new WeakMap<Holder, Map<number, LedgerAccount>>();

/** Returns the client of one of the holder's accounts, which signs by the wallet. */
export async function ledgerAccount(holder: Holder, index: number): Promise<LedgerAccount> {
  const { site, address } = holder;
  const signer = await walletSigner(
    {
      getAddress: async () => address,
      signTypedData: (domain, types, message) => signTyped(holder, site.home, { domain, types, message }),
    },
    venueOf(site.network),
  );
  const known = clients.get(holder) ?? new Map<number, LedgerAccount>();
  const client = known.get(index) ?? new LedgerAccount(sequencerOf(site), index, signer);
  clients.set(holder, known.set(index, client));
  return client;
}

/** Throws for an account that could not sign on layer 2. */
export async function requireKey(site: Site, account: string): Promise<void> {
  if (!(await isContract(site.home, account))) return;
  throw new HolderError("NOT_A_RECEIVER", "That account is a contract, which cannot sign on layer 2.");
}

const challengeText = ({ network }: Site): string => durationText(BigInt(network.challengeSeconds));

const rollupOf = ({ home, network }: Site): Contract => new Contract(home, network.rollup, ROLLUP);

/** Returns the most that a deposit costs beside gas, in wei. */
export const depositFee = async (site: Site): Promise<bigint> =>
  PRICE_MARGIN * (await rollupOf(site).read("depositPrice"));

/** Deposits to the holder's own account. Throws `RollupNotLaunched`. @param fee The highest fee, as it was shown. */
export async function deposit(holder: Holder, token: Token, amount: bigint, fee: bigint): Promise<void> {
  const { site, address } = holder;
  // Before the sequencer is asked, which may not run yet, and before a token is approved.
  const head = await rollupOf(site).read<Readonly<Record<"number" | "queueLength", bigint>>>("head");
  if (head.number === 0n && head.queueLength === 0n) throw new Reverted("RollupNotLaunched");
  const asset = token.asset as number;
  const [accounts, held] = await Promise.all([
    accountsOf(site, address),
    balanceOf(token, address),
    requireKey(site, address),
  ]);
  requireFunds(held, amount, token, site.home.name);
  const [first] = accounts;
  // A deposit that names no balance would open a second account.
  const balance =
    balancesIn(accounts, asset)[0]?.index ??
    (first === undefined ? 0 : (await (await ledgerAccount(holder, first.index)).openBalance(asset)).leaves[0]);
  const value = fee + (token.address === ZeroAddress ? amount : 0n);
  const call = vaultOf(site).call("deposit", [asset, amount, address, balance], value);
  const terms = {
    arrives: `${exactText(amount, token)} on layer 2`,
    when: `With the next batch. The way back can take ${challengeText(site)}.`,
    fee: `at most ${amountText(fee, coinOf(site.home))}`,
  };
  await spend(holder, { token, amount, call, terms, label: `Send ${amountText(amount, token)} to Layer 2` });
}

/** Divides an amount among the holder's balances, largest first. Throws `TOO_LITTLE`. */
export async function takeFrom({ site, address }: Holder, token: Token, amount: bigint): Promise<readonly Balance[]> {
  const balances = balancesIn(await accountsOf(site, address), token.asset);
  requireFunds(totalOf(balances), amount, token, "Layer 2");
  let left = amount;
  return balances.flatMap((balance) => {
    const part = balance.amount < left ? balance.amount : left;
    left -= part;
    return part === 0n ? [] : [{ ...balance, amount: part }];
  });
}

/** Turns a failure into `MAYBE_SENT` if its transaction was signed: that may have arrived although the answer did not. */
export function asMaybeSent(cause: unknown): unknown {
  if (!(cause instanceof SdkError) || cause.code === "LEDGER_REFUSED" || cause.context.hash === undefined) return cause;
  const sentence = "This may have been sent. Look at your balance before you send it again.";
  return new HolderError("MAYBE_SENT", sentence, { cause });
}

/** Sends an amount in parts. If a later one fails, the error says what has gone: it must not be sent again. */
export async function inParts(
  parts: readonly Balance[],
  unit: Unit,
  send: (part: Balance) => Promise<unknown>,
): Promise<void> {
  for (const [count, part] of parts.entries()) {
    await send(part).catch((cause: unknown) => {
      const error = asMaybeSent(cause);
      if (count === 0 || error !== cause) throw error;
      const sent = amountText(totalOf(parts.slice(0, count)), unit);
      throw new HolderError("PARTLY_SENT", `${sent} was sent, and the rest failed. Look at your balance.`, { cause });
    });
  }
}

/** Starts a withdrawal to the holder's address on the home chain. */
export async function withdraw(holder: Holder, token: Token, amount: bigint): Promise<void> {
  const { site, address } = holder;
  const parts = await takeFrom(holder, token, amount);
  await holder.review({
    title: `Send ${amountText(amount, token)} to ${site.home.name}`,
    leaves: `${exactText(amount, token)} on layer 2`,
    arrives: `${exactText(amount, token)} on ${site.home.name}`,
    to: address,
    when: `You claim it after ${challengeText(site)}. It cannot be called back.`,
    fee: "only the gas of the claim",
  });
  await inParts(parts, token, async (part) => (await ledgerAccount(holder, part.account)).withdraw(part, part.amount));
}

/** Returns the holder's deposits that layer 2 has not credited, and the exits that layer 1 has not paid. */
export async function inTransit(holder: Holder): Promise<readonly Position[]> {
  const { site, address, journal } = holder;
  const api = sequencerOf(site);
  const [{ pending }, leaves] = await Promise.all([api.info(), api.exitsOf(address.toLowerCase())]);
  const deposits = journal.entries().flatMap(({ id, logs = [] }) => {
    const { args } = logs.map((log) => ROLLUP_VAULT.parseLog(log)).find((event) => event?.name === "Deposited") ?? {};
    if (args === undefined || (args.entry as bigint) < pending.queue) return [];
    const title = `${amountText(args.amount as bigint, unitOf(site, Number(args.asset)))} to Layer 2`;
    return [{ key: id, title, state: "Paid in. Layer 2 credits it with its next batch." }];
  });
  const exits = await gather(leaves, async (exit) => {
    if (await isPaid(site, exit)) return [];
    const amount =
      exit.kind === "Exit"
        ? amountText(exit.amount, unitOf(site, exit.asset))
        : `${exit.amount} × ${itemName(exit.id)}`;
    return [{ key: `exit-${exit.index}`, title: `${amount} from Layer 2`, ...(await exitState(holder, exit, amount)) }];
  });
  return [...deposits, ...exits];
}

type AnyExit = LeafNamed<"Exit" | "ItemExit">;

/** True if layer 1 has paid an exit's receiver, by a claim or by an advance. */
async function isPaid(site: Site, exit: AnyExit): Promise<boolean> {
  const id = exit.kind === "Exit" ? keccak256(exitBytes(exit)) : exit.index;
  if (site.finished.has(id)) return true;
  const vault = vaultOf(site);
  const [payer, isClaimed] =
    exit.kind === "Exit"
      ? await vault.read<[string, boolean]>("advanceOf", [id])
      : [ZeroAddress, await vault.read<boolean>("isClaimed", [id])];
  if (isClaimed || payer !== ZeroAddress) site.finished.add(id);
  return site.finished.has(id);
}

const unitOf = ({ tokens }: Site, asset: number): Unit =>
  tokens.find((token) => token.asset === asset) ?? { symbol: `units of asset ${asset}`, decimals: 0 };

async function exitState(
  { site, store, address }: Holder,
  exit: AnyExit,
  amount: string,
): Promise<Omit<Position, "key" | "title">> {
  const api = sequencerOf(site);
  const leaf = exit.index;
  const final = await api.proof(leaf, "final");
  // The vault pays what the proof's leaf says, whichever exit it is shown for.
  if (final !== undefined && (exit.kind !== "Exit" || final.leaf === exitBytes(exit))) {
    const receiver = exit.receiver === address.toLowerCase() ? "you" : exit.receiver;
    const action = { label: `Claim ${amount}`, call: vaultOf(site).call("claimExit", [final.batch, final]) };
    return { state: `Final. Anybody can send the claim, and it always pays ${receiver}.`, action };
  }
  // Proofs are of the newest batch: the first one seen gives the date.
  const key = `exit:${site.network.id}:${leaf}`;
  const postedAt = store.getItem(key) ?? (await api.proof(leaf, "posted"))?.batch.postedAt;
  if (postedAt === undefined)
    return { state: `It waits for the next batch to ${site.home.name}; then its date stands here.` };
  store.setItem(key, `${postedAt}`);
  const [from, until] = [BigInt(postedAt), BigInt(postedAt) + BigInt(site.network.challengeSeconds)];
  return {
    state: `Its batch can still be proven false. You can claim it by ${momentText(until)}.`,
    lock: { from, until },
  };
}
