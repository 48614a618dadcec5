import { ZeroAddress } from "ethers";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { PRICE_MARGIN } from "../../../protocol/layer2/l1QueueFee";
import { SdkError } from "../../../sdk/errors";
import type { LeafNamed, L2Holder, SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { apiOf, venueOf } from "../../../sdk/site/siteL2";
import { Contract, isContract } from "./chain";
import type { Found } from "./events";
import { UserFacingError } from "../ui/userFacingError";
import { Journal } from "./journal";
import { Reverted } from "./reverted";
import { nativeTokenOf, type Site, type Token } from "./site";
import { balanceOf, spend } from "./spend";
import { amountText, amountTextUp, durationText, exactText, type Unit } from "../ui/text";
import { requireFunds, type ConnectedAccount } from "./transact";
import { signTyped } from "./wallet";
import { t } from "../ui/language";

export type Balance = LeafNamed<"Balance">;

export const vaultOf = (site: Site) => site.contract("RollupVault", ROLLUP_VAULT, ROLLUP, COS_TOKEN);
export const sequencerOf = (site: Site): SequencerApi => apiOf(site.server);

/**
 * Maximum number of accounts to read in addition to the sequencer's short list for an owner. The limit is needed
 * because anyone can open any number of accounts for an address.
 */
const FURTHER_ACCOUNTS = 32;

/**
 * Returns an owner's L2 accounts in this order: those with a session key, those with the largest balance in each asset,
 * and then the oldest.
 */
export async function findAccounts(site: Site, owner: string): Promise<Found<L2Holder>> {
  const [api, address] = [sequencerOf(site), owner.toLowerCase()];
  const [known, { leaves, next }] = await Promise.all([api.accountsOf(address), api.allAccountsOf(address)]);
  const others = leaves.filter((leaf) => leaf.kind === "Account" && known.every(({ index }) => index !== leaf.index));
  const read = await Promise.all(others.slice(0, FURTHER_ACCOUNTS).map(({ index }) => api.account(index)));
  const rows = [...known, ...read.flatMap((account) => (account?.owner === address ? [account] : []))];
  return { rows, isComplete: next === undefined && others.length <= FURTHER_ACCOUNTS };
}

export const accountsOf = async (site: Site, owner: string): Promise<readonly L2Holder[]> =>
  (await findAccounts(site, owner)).rows;

/**
 * Returns the balances of an asset across the given accounts, largest first. An owner can have several, because anyone
 * can open more accounts for an address.
 */
export const balancesIn = (accounts: readonly L2Holder[], asset: number | undefined): readonly Balance[] =>
  accounts
    .flatMap(({ balances }) => balances.filter((balance) => balance.asset === asset))
    .sort((a, b) => Number(b.amount - a.amount));

export const totalOf = (balances: readonly Balance[]): bigint => balances.reduce((sum, { amount }) => sum + amount, 0n);

/**
 * Cached L2 account clients, keyed by connected account and then by account index. They are reused because each one
 * tracks the signed transactions that got no response.
 */
const clients = new WeakMap<ConnectedAccount, Map<number, L2Account>>();

/**
 * Returns the L2 signer for the connected account. Throws if the account is a contract, which cannot sign on layer 2.
 */
export async function l2Signer(user: ConnectedAccount): Promise<L2Signer> {
  const { site, address } = user;
  await requireKey(site, address);
  return walletSigner(
    {
      getAddress: async () => address,
      signTypedData: (domain, types, message) => signTyped(user, site.home, { domain, types, message }),
    },
    venueOf(site.network),
  );
}

/** Returns the client for one of the connected account's L2 accounts. The client signs with the user's wallet. */
export async function l2Account(user: ConnectedAccount, index: number): Promise<L2Account> {
  const known = clients.get(user) ?? new Map<number, L2Account>();
  const client = known.get(index) ?? new L2Account(sequencerOf(user.site), index, await l2Signer(user));
  clients.set(user, known.set(index, client));
  return client;
}

/** Throws `NOT_A_RECEIVER` if the account is a contract, because contracts cannot sign on layer 2. */
export async function requireKey(site: Site, account: string): Promise<void> {
  if (!(await isContract(site.home, account))) return;
  throw new UserFacingError(
    "NOT_A_RECEIVER",
    t("That account is a smart contract, which cannot sign layer 2 transactions."),
  );
}

const challengeText = ({ network }: Site): string => durationText(BigInt(network.challengeSeconds));

export const rollupOf = ({ home, network }: Site) => new Contract(home, network.rollup, ROLLUP);

/** Returns the maximum fee for a deposit in wei, excluding gas. */
export const depositFee = async (site: Site): Promise<bigint> =>
  PRICE_MARGIN * (await rollupOf(site).read("depositPrice"));

/**
 * Deposits funds to layer 2. Only the native token may be deposited for an owner other than the connected account.
 * @param fee The maximum fee, as it was shown to the user.
 * @throws `RollupNotLaunched` if the rollup has not launched yet.
 */
export async function deposit(
  user: ConnectedAccount,
  token: Token,
  amount: bigint,
  fee: bigint,
  to = user.address,
): Promise<void> {
  const { site, address } = user;
  // Check for the launch before querying the sequencer, which may not be running yet, and before approving a token.
  const head = await rollupOf(site).read("head");
  if (head.number === 0n && head.queueLength === 0n) throw new Reverted("RollupNotLaunched");
  const asset = token.asset as number;
  const [accounts, held] = await Promise.all([accountsOf(site, to), balanceOf(token, address), requireKey(site, to)]);
  requireFunds(held, amount, token, site.home.name);
  const [first] = accounts;
  // A deposit that does not specify an existing balance would open a second account.
  const balance =
    balancesIn(accounts, asset)[0]?.index ??
    (first === undefined || to !== address
      ? 0
      : ((await (await l2Account(user, first.index)).openBalance(asset)).leaves[0] as number));
  const value = fee + (token.address === ZeroAddress ? amount : 0n);
  const call = vaultOf(site).call("deposit", [asset, amount, to, balance], value);
  const terms = {
    arrives: t("{amount} in your game balance", { amount: exactText(amount, token) }),
    to,
    when: t("In about a minute. Withdrawing later can take up to {site}.", { site: challengeText(site) }),
    fee: t("up to {amount}", { amount: amountTextUp(fee, nativeTokenOf(site.home)) }),
  };
  const entry = await spend(user, {
    token,
    amount,
    call,
    terms,
    label: t("Deposit {what}", { what: amountText(amount, token) }),
  });
  // Add it to the receiver's journal too, so that the receiver's page shows the deposit as pending.
  if (to !== address) new Journal(user.store, site.network.id, to).put(entry);
}

/**
 * Splits an amount across the connected account's L2 balances, taking from the largest first. Throws `TOO_LITTLE` if
 * their total is insufficient.
 */
export async function takeFrom(
  { site, address }: ConnectedAccount,
  token: Token,
  amount: bigint,
): Promise<readonly Balance[]> {
  const balances = balancesIn(await accountsOf(site, address), token.asset);
  requireFunds(totalOf(balances), amount, token, t("Layer 2"));
  let left = amount;
  return balances.flatMap((balance) => {
    const part = balance.amount < left ? balance.amount : left;
    left -= part;
    return part === 0n ? [] : [{ ...balance, amount: part }];
  });
}

/**
 * Converts an error to `MAYBE_SENT` if its transaction was signed and not explicitly rejected. The sequencer may have
 * received the transaction even though no response arrived.
 */
export function asMaybeSent(cause: unknown): unknown {
  if (!(cause instanceof SdkError) || cause.code === "L2_REJECTED" || cause.context.hash === undefined) return cause;
  const sentence = t("This transaction may have been sent. Check your balance before you send it again.");
  return new UserFacingError("MAYBE_SENT", sentence, { cause });
}

/**
 * Sends an amount as several transactions, one per balance. If a later one fails, it throws `PARTLY_SENT` with the
 * amount already sent, so that the user does not send it again.
 */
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
      throw new UserFacingError(
        "PARTLY_SENT",
        t("{sent} was sent, but the rest failed. Check your balance.", { sent }),
        {
          cause,
        },
      );
    });
  }
}

export const unitOf = ({ tokens }: Site, asset: number): Unit =>
  tokens.find((token) => token.asset === asset) ?? { symbol: t("units of asset {asset}", { asset }), decimals: 0 };
