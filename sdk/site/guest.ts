import { ZeroAddress, hashMessage, hexlify } from "ethers";
import { MAX_KEYS, SCOPE } from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import type { Signatures } from "../keys/channelKey";
import { nobleSignatures } from "../keys/nobleSignatures";
import { LedgerAccount } from "../layer2/ledgerAccount";
import { SequencerApi, type LeafNamed, type LedgerHolder, type LedgerSession } from "../layer2/sequencerApi";
import { keySigner, type LedgerSigner } from "../layer2/ledgerSigner";
import type { SessionId } from "../layer2/terms";
import { after } from "./layer1";
import { ServerError, chainSeconds, type Server } from "./server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { apiOf, venueOf } from "./siteLedger";
import { askForCoins } from "./sponsor";

/** Asset number of BNB on layer 2. */
const ASSET = 0;
const DAY_SECONDS = 86_400;
const KEY_DAYS = 30;
/** Stakes that a session key may make before the owner renews it. */
export const BUDGET_STAKES = 5n;

/** Store of secrets in this browser, by name; they survive a reload. */
export interface KeyStore {
  get(name: string): Promise<string | undefined>;
  put(name: string, value: string): Promise<void>;
  remove(name: string): Promise<void>;
  /** Signs with its session keys. Default: in JavaScript; a program with many players gives `nodeSignatures()`. */
  readonly signatures?: Signatures;
}

/** The owner of the coins. */
export interface Owner {
  readonly address: string;
  /** Returns the owner's signer on layer 2; it or its signatures may prompt. */
  signer(network: ReadyNetwork): Promise<LedgerSigner>;
}

/** A signed-in player: an account on layer 2, and a session key for games in this browser. */
export interface Guest {
  readonly address: string;
  readonly api: SequencerApi;
  readonly account: LedgerAccount;
  /** Leaf of the balance that pays the stakes. */
  readonly balance: number;
  /** Address of the session key, in lower case. */
  readonly key: string;
  /** Wei that the key could still stake at the sign-in; negative once it is about to expire. */
  readonly budget: bigint;
  /** Signs a text with the session key (EIP-191). */
  signText(text: string): Promise<string>;
}

export type Seat = LedgerSession["players"][number];

/** Clients by account and key. They are kept, because each remembers the signatures that were not acknowledged. */
const clients = new WeakMap<KeyStore, Map<string, LedgerAccount>>();

/** Returns a store that lasts as long as the program. */
export function memoryKeyStore(): KeyStore {
  const kept = new Map<string, string>();
  return {
    get: async (name) => kept.get(name),
    put: async (name, value) => void kept.set(name, value),
    remove: async (name) => void kept.delete(name),
  };
}

type KeySigner = LedgerSigner & Pick<Guest, "signText">;

function signerOf(network: ReadyNetwork, secret: string, signatures = nobleSignatures): KeySigner {
  const key = signatures.keyOf(secret);
  return { ...keySigner(key, venueOf(network)), signText: async (text) => key.sign(hashMessage(text)) };
}

/** Returns the owner whose private key, as 0x hex, `unlock` gives. */
export const keyOwner = (address: string, unlock: () => Promise<string>): Owner => ({
  address,
  signer: async (network) => signerOf(network, await unlock()),
});

/**
 * Signs a player in: lets the sponsor open an account for one without, and grants a session key that can only play games,
 * within a budget of five stakes. The passkey is not asked for while this browser's key can pay the stake.
 * @param stake In wei; 0 for free tables, for which the key may stake nothing.
 */
export async function enter(
  server: Server,
  network: ReadyNetwork,
  owner: Owner,
  keys: KeyStore,
  stake: bigint,
): Promise<Guest> {
  const known = await returning(server, network, owner.address, keys, { stake });
  if (known !== undefined && known.budget >= stake) return known;
  const signer = await owner.signer(network);
  const account = known?.account.index ?? (await openedAccount(server, owner.address));
  return grant(server, network, keys, {
    address: owner.address,
    account: new LedgerAccount(apiOf(server), account, signer),
    budget: BUDGET_STAKES * stake,
  });
}

/** Gives a seat of the owner to this browser's session key, at the expense of its budget. Asks for the passkey once. */
export async function takeOverSeat(
  server: Server,
  network: ReadyNetwork,
  owner: Owner,
  keys: KeyStore,
  { stake, ...session }: SessionId & { readonly stake: bigint },
  seat: Pick<Seat, "account" | "player">,
): Promise<void> {
  const account = new LedgerAccount(apiOf(server), seat.account, await owner.signer(network));
  const known = await returning(server, network, owner.address, keys, { account: seat.account });
  const { key } =
    known !== undefined && known.budget >= stake
      ? known
      : await grant(server, network, keys, { address: owner.address, account, budget: BUDGET_STAKES * stake });
  await account.giveSeat(session, seat.player, key);
}

export interface Choosing {
  /**
   * Leaf of the account. Default: one with this key that can pay `stake`, else the richest, since strangers can open
   * nearly empty accounts for an address.
   */
  readonly account?: number | undefined;
  readonly stake?: bigint;
  /** Source of the accounts. Default: the sequencer. */
  readonly reader?: SequencerApi | undefined;
}

/** Returns the player by the session key in this browser; undefined if the account does not have that key. */
export async function returning(
  server: Server,
  network: ReadyNetwork,
  owner: string,
  keys: KeyStore,
  { account, stake = 0n, reader }: Choosing = {},
): Promise<Guest | undefined> {
  const signer = await keptSigner(network, owner, keys);
  if (signer === undefined) return undefined;
  const api = apiOf(server);
  const accounts = await accountsByCoins(reader ?? api, owner);
  const chosen =
    account === undefined
      ? (accounts.find((each) => keyIn(each, signer) !== undefined && coinsIn(each) >= stake) ?? accounts[0])
      : accounts.find(({ index }) => index === account);
  if (chosen === undefined) return undefined;
  const [key, balance] = [keyIn(chosen, signer), balanceIn(chosen)];
  if (key === undefined || balance === undefined) return undefined;
  const budget = key.expiry < chainSeconds(network) + DAY_SECONDS ? -1n : key.budget;
  const [known, name] = [clients.get(keys) ?? new Map<string, LedgerAccount>(), `${chosen.index} ${key.address}`];
  const client = known.get(name) ?? new LedgerAccount(api, chosen.index, signer);
  clients.set(keys, known.set(name, client));
  const { signText } = signer;
  return { address: owner, api, account: client, balance: balance.index, key: key.address, budget, signText };
}

/** Revokes the session key on layer 2 and deletes it from this browser. */
export async function leaveBrowser(
  network: ReadyNetwork,
  owner: string,
  guest: Guest | undefined,
  keys: KeyStore,
): Promise<void> {
  await guest?.account.revokeKey(guest.key);
  await keys.remove(keyName(network, owner));
}

/** Returns the wei in an owner's richest balance, which pays the stakes. */
export async function richestBalance(api: SequencerApi, owner: string): Promise<bigint> {
  const [account] = await accountsByCoins(api, owner);
  return account === undefined ? 0n : coinsIn(account);
}

/** Returns the address of this browser's session key for an owner, in lower case. */
export async function ownKeyOf(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<string | undefined> {
  return (await keptSigner(network, owner, keys))?.address.toLowerCase();
}

/** True if the guest may move at a seat: it was taken by this browser's key, or given to it. */
export const playsAt = ({ key }: Pick<Guest, "key">, seat: Seat): boolean =>
  seat.owner === key || (seat.slot !== 0 && seat.key === key);

/** Returns an owner's seat. One with a key comes first: strangers can hand the owner an account that sits there too. */
export function seatOf({ players }: LedgerSession, owner: string | undefined): Seat | undefined {
  const own = players.filter((seat) => seat.owner === owner?.toLowerCase());
  return own.find(({ slot }) => slot !== 0) ?? own[0];
}

/** Returns the sessions in which this browser plays. */
export async function tablesOf(guest: Guest): Promise<readonly LedgerSession[]> {
  const { api, account } = guest;
  const sessions = await Promise.all((await api.sessionsOf(account.index)).map((index) => api.session(index)));
  return sessions.flatMap((session) => (session?.players.some((seat) => playsAt(guest, seat)) ? [session] : []));
}

export function ignoreRefusal(error: unknown): void {
  if (!(error instanceof SdkError) || error.code !== "LEDGER_REFUSED") throw error;
}

/** Grants this browser's key a budget. @param account The account, signed for by its owner at `address`. */
async function grant(
  server: Server,
  network: ReadyNetwork,
  keys: KeyStore,
  { address, account, budget }: Pick<Guest, "address" | "account" | "budget">,
): Promise<Guest> {
  const accounts = await accountsByCoins(apiOf(server), address);
  const kept = await keptSigner(network, address, keys);
  // A key that is in use keeps its seats. One that was revoked is never granted again.
  const signer =
    kept !== undefined && accounts.some((each) => keyIn(each, kept)) ? kept : await newKey(network, address, keys);
  const slots = accounts.find(({ index }) => index === account.index)?.keys ?? [];
  const isFull =
    slots.length === MAX_KEYS &&
    slots.every((key) => ![ZeroAddress, signer.address.toLowerCase()].includes(key.address));
  const [oldest] = slots.map(({ expiry }, i) => ({ expiry, slot: i + 1 })).sort((a, b) => Number(a.expiry - b.expiry));
  await account.grantKey({
    ...{ key: signer.address, expiry: await after(server, KEY_DAYS * DAY_SECONDS) },
    ...{ scope: SCOPE.Games, gameId: 0n, asset: ASSET, budget },
    ...(isFull && oldest !== undefined && { slot: oldest.slot }),
  });
  const entered = await returning(server, network, address, keys, { account: account.index });
  if (entered === undefined) throw new ServerError("KEY_NOT_GRANTED");
  return entered;
}

async function keptSigner(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<KeySigner | undefined> {
  const secret = await keys.get(keyName(network, owner));
  return secret === undefined ? undefined : signerOf(network, secret, keys.signatures);
}

/** Creates a key, and stores it before it is granted: a granted key that was lost would waste a slot. */
async function newKey(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<LedgerSigner> {
  const secret = hexlify(crypto.getRandomValues(new Uint8Array(32)));
  await keys.put(keyName(network, owner), secret);
  return signerOf(network, secret);
}

/** Returns the leaf of the owner's richest account. The sponsor opens one for an owner without. */
export async function openedAccount(server: Server, owner: string): Promise<number> {
  let [account] = await accountsByCoins(apiOf(server), owner);
  if (account === undefined) {
    await askForCoins(server, owner);
    [account] = await accountsByCoins(apiOf(server), owner);
  }
  if (account === undefined) throw new ServerError("NO_COINS");
  return account.index;
}

/** Returns the owner's accounts with a balance of coins, richest first. */
async function accountsByCoins(api: SequencerApi, owner: string): Promise<readonly LedgerHolder[]> {
  const accounts = await api.accountsOf(owner.toLowerCase());
  return accounts.filter(balanceIn).sort((a, b) => Number(coinsIn(b) - coinsIn(a)));
}

const balanceIn = ({ balances }: LedgerHolder): LeafNamed<"Balance"> | undefined =>
  balances.find(({ asset }) => asset === ASSET);

const coinsIn = (account: LedgerHolder): bigint => balanceIn(account)?.amount ?? 0n;

const keyIn = ({ keys }: LedgerHolder, signer: LedgerSigner): LedgerHolder["keys"][number] | undefined =>
  keys.find(({ address }) => address === signer.address.toLowerCase());

/** Name of an owner's session key in a `KeyStore`. */
export const keyName = ({ id }: ReadyNetwork, owner: string): string => `game-key:${id}:${owner}`;
