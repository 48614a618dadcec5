import { hexlify, keccak256 } from "ethers";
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
import { UserFacingError, isPending } from "../ui/userFacingError";
import { LAYER_2, isPartial, type Entry, type Journal, type PartialEntry, type Payment } from "./journal";
import type { Site, Token } from "./site";
import { amountText, withoutDust, type Unit } from "../ui/text";
import { requireBalance, requireFunds, type ConnectedAccount } from "./transact";
import { signTyped, type TypedData, type Wallet } from "./wallet";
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
  const api = sequencerOf(site);
  const address = owner.toLowerCase();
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

/** Loads the checks for external wallets. They are loaded on demand, because signature recovery is a lot of code. */
const keyChecks = () => import("./ownKey");

/** Throws `NO_KEY` unless the connected account has a private key, without which it could never withdraw a deposit. */
export async function requireDepositor(user: ConnectedAccount): Promise<void> {
  if (!user.wallet.hasNoWindow) await (await keyChecks()).requireOwnKey(user);
}

async function signForLayer2(user: ConnectedAccount, data: TypedData): Promise<string> {
  if (user.wallet.hasNoWindow) return signTyped(user, user.site.home, data);
  return (await (await keyChecks()).signWithOwnKey(user, data)).serialized;
}

/**
 * Returns the L2 signer for the connected account. Throws if the account is a contract, which cannot sign on layer 2.
 */
export async function l2Signer(user: ConnectedAccount): Promise<L2Signer> {
  const { site, address } = user;
  await requireKey(site, address);
  return walletSigner(
    {
      getAddress: async () => address,
      signTypedData: (domain, types, message) => signForLayer2(user, { domain, types, message }),
    },
    venueOf(site.network),
  );
}

/** A client for one L2 account, which reports each transaction before it submits it. */
interface Client {
  readonly account: L2Account;
  /** The wallet of the current call. A caller can pass a restricted wallet, which must not apply to later calls. */
  wallet: Wallet;
  /** The journal entry of the last transaction for which this client got no receipt. */
  unconfirmed?: string;
  /** The rollbacks that were known when this client was created. See `rollbacksIn`. */
  readonly rollbacks: readonly string[];
  onSubmit?: (signed: Uint8Array) => void;
}

/**
 * Cached clients, keyed by an owner's journal and then by account index. They are reused because each one remembers the
 * nonces that it has signed.
 */
const clients = new WeakMap<Journal, Map<number, Client>>();

/** Identifies each rollback in a journal. A transaction that is signed again has the same ID, but a later time. */
const rollbacksIn = (journal: Journal): readonly string[] =>
  journal.entries().flatMap(({ id, at, state }) => (state === "rolledBack" ? [`${id} ${at}`] : []));

async function newClient(user: ConnectedAccount, index: number): Promise<Client> {
  const api = sequencerOf(user.site);
  const submit = api.submit.bind(api);
  const wallet: Wallet = { ...user.wallet, request: (request) => client.wallet.request(request) };
  const signer = await l2Signer({ ...user, wallet });
  const client: Client = {
    account: new L2Account(api, index, signer),
    wallet: user.wallet,
    rollbacks: rollbacksIn(user.journal),
  };
  api.submit = async (transactions, ...rest) => {
    for (const signed of transactions) client.onSubmit?.(signed);
    return submit(transactions, ...rest);
  };
  return client;
}

/**
 * Returns the client for an L2 account. After a transaction without a receipt, the same client signs the next one, so
 * that it reuses the nonce or throws `NONCE_MOVED`. Otherwise a sequencer could get a payment and its retry executed.
 */
async function clientOf(user: ConnectedAccount, index: number): Promise<Client> {
  const { journal, wallet } = user;
  const known = clients.get(journal) ?? new Map<number, Client>();
  let client = known.get(index);
  // A rollback also undoes the nonces that a client remembers.
  if (rollbacksIn(journal).some((each) => !client?.rollbacks.includes(each))) client = undefined;
  for (const entry of journal.entries()) {
    const isOwn = entry.id === client?.unconfirmed;
    if (isOwn && entry.state === "done") client = undefined;
    if (entry.chainId !== LAYER_2 || entry.state !== "replaced" || entry.isChecked) continue;
    journal.put({ ...entry, isChecked: true });
    // This client does not know the nonce of a transaction from another tab, or from before a reload.
    if (!isOwn) throw new SdkError("NONCE_MOVED", { context: { hash: entry.id } });
  }
  client ??= await newClient(user, index);
  client.wallet = wallet;
  clients.set(journal, known.set(index, client));
  return client;
}

/** Writes a transaction's journal entry together with whatever else its submission changes. */
interface Recorder {
  /** Called before the transaction leaves the browser. It may throw to prevent that. */
  submitted<Kind extends Entry>(entry: Kind): Kind;
  /** Called if the transaction is known not to have been executed. */
  rejected(entry: Entry): void;
}

interface L2Action {
  /** Describes the transaction in the list of pending transactions. */
  readonly label: string;
  /** Leaf index of the connected account's L2 account that sends the transaction. */
  readonly account: number;
  /** Asks for a signed transaction that the sequencer did not accept to be forced. Resolves to true if it will be. */
  readonly force?: (signed: string) => Promise<boolean>;
  readonly recorder?: Recorder;
}

const recorderOf = (journal: Journal): Recorder => ({
  submitted: (entry) => journal.put(entry),
  rejected: ({ id }) => journal.forget(id),
});

/**
 * Sends one layer 2 transaction that the user's wallet signs, and records it in the journal. If the sequencer does not
 * answer, the journal keeps sending the same bytes, also after a reload, and blocks other transactions meanwhile.
 * @throws UserFacingError `PENDING` or `FORCED` if the outcome is not known yet, or `STILL_OPEN` if that of an earlier
 *   transaction is not. Any other error means that the transaction was not executed.
 * @throws SdkError `NONCE_MOVED`, once, if an earlier transaction may have been executed without a receipt.
 */
export async function sendOnLayer2<Result>(
  user: ConnectedAccount,
  { label, account, force, recorder = recorderOf(user.journal) }: L2Action,
  send: (client: L2Account) => Promise<Result>,
): Promise<Result> {
  const { journal } = user;
  journal.requireFree(LAYER_2);
  const client = await clientOf(user, account);
  let entry: (Entry & { readonly signed: string }) | undefined;
  client.onSubmit = (bytes) => {
    const hash = keccak256(bytes);
    const signed = hexlify(bytes);
    entry ??= recorder.submitted({ id: hash, label, chainId: LAYER_2, at: Date.now(), state: "asked", hash, signed });
  };
  try {
    const result = await send(client.account);
    if (entry !== undefined) journal.put({ ...entry, state: "done" });
    return result;
  } catch (cause) {
    if (entry === undefined) throw cause;
    const isForced = (await force?.(entry.signed)) ?? false;
    // A used nonce is not a clear rejection, because an earlier attempt of this transaction may have used it.
    if (
      !isForced &&
      cause instanceof SdkError &&
      cause.code === "L2_REJECTED" &&
      cause.context.error !== "NONCE_USED"
    ) {
      recorder.rejected(entry);
      throw cause;
    }
    journal.put({ ...entry, state: "sent", isForced });
    client.unconfirmed = entry.id;
    throw isForced
      ? new UserFacingError(
          "FORCED",
          t(
            "The game server did not confirm your withdrawal, so this site is sending it on-chain instead. This takes longer.",
          ),
          { cause },
        )
      : new UserFacingError(
          "PENDING",
          t("The game server has not confirmed this yet. It is listed as pending, so do not send it again."),
          { cause },
        );
  }
}

/** Throws `NOT_A_RECEIVER` if the account is a contract, because contracts cannot sign on layer 2. */
export async function requireKey(site: Site, account: string): Promise<void> {
  if (!(await isContract(site.home, account))) return;
  throw new UserFacingError(
    "NOT_A_RECEIVER",
    t("That account is a smart contract, which cannot sign layer 2 transactions."),
  );
}

export const rollupOf = ({ home, network }: Site) => new Contract(home, network.rollup, ROLLUP);

/** Returns the maximum fee for a deposit in wei, excluding gas. */
export const depositFee = async (site: Site): Promise<bigint> =>
  PRICE_MARGIN * (await rollupOf(site).read("depositPrice"));

/**
 * Like `requireFunds`, for the game balance. It resolves to the connected account's largest balance once that covers
 * `amount`, because a wager or a purchase is paid from a single balance.
 */
export async function requireL2Funds(
  user: ConnectedAccount,
  token: Token,
  amount: bigint,
  verb?: string,
): Promise<Balance | undefined> {
  const largest = async () => balancesIn(await accountsOf(user.site, user.address), token.asset)[0];
  const balance = await largest();
  if (balance !== undefined && balance.amount >= amount) return balance;
  await requireFunds({ token, amount, held: balance?.amount ?? 0n, isLayer2: true, verb }, user.fund);
  return largest();
}

/** Splits an amount across balances, in their order. The parts add up to less if the balances do. */
export function partsOf(balances: readonly Balance[], amount: bigint): readonly Balance[] {
  let left = amount;
  return balances.flatMap((balance) => {
    const part = balance.amount < left ? balance.amount : left;
    left -= part;
    return part === 0n ? [] : [{ ...balance, amount: part }];
  });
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
  requireBalance(totalOf(balances), amount, token, t("Layer 2"));
  return partsOf(balances, amount);
}

interface SplitPayment extends Omit<Payment, "asset"> {
  /** Describes the whole payment. */
  readonly label: string;
  readonly token: Unit;
  readonly parts: readonly Balance[];
  /** The entry of the payment whose rest these parts are. */
  readonly resumed: PartialEntry | undefined;
}

/**
 * Sends a payment as one transaction per part. The journal has what is left from the moment that the first part is
 * submitted, so the user can finish the payment after an error or a reload.
 * @throws UserFacingError `PARTLY_SENT` if it stops after some parts, or if another tab has taken over.
 */
export async function inParts(
  { journal }: ConnectedAccount,
  { kind, label, token, receiver, parts, resumed }: SplitPayment,
  send: (part: Balance, recorder: Recorder) => Promise<unknown>,
): Promise<void> {
  const whole = resumed ?? { id: crypto.randomUUID(), label, chainId: LAYER_2, at: Date.now() };
  let before = resumed;
  for (const [count, part] of parts.entries()) {
    const left = totalOf(parts.slice(count + 1));
    const payment = { kind, asset: part.asset, receiver };
    const after: PartialEntry | undefined =
      left === 0n ? undefined : { ...whole, state: "partial", payment, left: `${left}` };
    await send(part, partRecorder(journal, whole.id, before, after)).catch((cause: unknown) => {
      const unsent = isPending(cause) ? left : left + part.amount;
      const isUntouched = count === 0 && !isPending(cause);
      const isNearlyDone = isPending(cause) && withoutDust(unsent, token) === 0n;
      const isTakenOver = cause instanceof UserFacingError && cause.code === "PARTLY_SENT";
      if (isUntouched || isNearlyDone || isTakenOver) throw cause;
      const sentence = t("Only a part was sent. {left} is still in your game balance.", {
        left: amountText(unsent, token),
      });
      throw new UserFacingError("PARTLY_SENT", sentence, { cause });
    });
    before = after;
  }
}

/**
 * Returns a recorder that changes a payment's entry from `before` to `after` in the same write that records a part. A
 * payment has no entry before its first part and after its last.
 */
function partRecorder(
  journal: Journal,
  id: string,
  before: PartialEntry | undefined,
  after: PartialEntry | undefined,
): Recorder {
  const isAt = (expected: PartialEntry | undefined): boolean => {
    const partials = journal.entries().filter(isPartial);
    return partials.find((entry) => entry.id === id)?.left === expected?.left;
  };
  return {
    submitted(entry) {
      if (!isAt(before)) {
        throw new UserFacingError("PARTLY_SENT", t("This payment was continued or discarded in another tab."));
      }
      const part = { ...entry, partOf: id };
      journal.replace([id, part.id], after === undefined ? [part] : [part, after]);
      return part;
    },
    rejected(part) {
      if (isAt(after)) journal.replace([id, part.id], before === undefined ? [] : [before]);
      else journal.forget(part.id);
    },
  };
}

export const unitOf = ({ tokens }: Site, asset: number): Unit =>
  tokens.find((token) => token.asset === asset) ?? { symbol: t("units of asset {asset}", { asset }), decimals: 0 };
