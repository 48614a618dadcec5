import { ZeroAddress, hashMessage, hexlify } from "ethers";
import { MAX_KEYS, SCOPE } from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import type { Signatures } from "../keys/channelKey";
import { nobleSignatures } from "../keys/nobleSignatures";
import { L2Account } from "../layer2/l2Account";
import { SequencerApi, type LeafNamed, type L2Holder, type L2Session } from "../layer2/sequencerApi";
import type { L2Venue } from "../layer2/l2Domain";
import { keySigner, type L2Signer } from "../layer2/l2Signer";
import type { SessionId } from "../layer2/terms";
import { after } from "./layer1";
import { ServerError, chainSeconds, type Server } from "./server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { apiOf, venueOf } from "./siteL2";
import { requestAccount, tryGift } from "./sponsor";

/** The layer 2 asset ID of BNB. */
const ASSET = 0;
const DAY_SECONDS = 86_400;
const KEY_DAYS = 30;
/** A session key's budget, as a number of wagers. After that many, the owner has to renew the key. */
export const BUDGET_WAGERS = 5n;

/**
 * A key-value store for a player's secrets, such as session keys and unrevealed moves. In a browser, the values should
 * survive a page reload.
 */
export interface KeyStore {
  /** Returns the value stored under `name`, or `undefined` if there is none. */
  get(name: string): Promise<string | undefined>;
  /** Stores a value under `name`, replacing any previous value. */
  put(name: string, value: string): Promise<void>;
  /** Deletes the value stored under `name`. */
  remove(name: string): Promise<void>;
  /**
   * The ECDSA implementation that signs with the stored session keys. Defaults to `nobleSignatures`, which is pure
   * JavaScript. Use `nodeSignatures()` in a Node.js process that runs many players.
   */
  readonly signatures?: Signatures;
}

/** The owner of a layer 2 account and its funds. Signing in needs the owner only to authorize a session key. */
export interface Owner {
  /** The owner's address. */
  readonly address: string;
  /** Returns a signer for the owner's layer 2 transactions. This call, and each signature, may prompt the user. */
  signer(network: ReadyNetwork): Promise<L2Signer>;
  /** Called with a session key's new budget, in wei, before the owner signs it. If it rejects, nothing is signed. */
  approveBudget?(budget: bigint): Promise<void>;
}

/**
 * A signed-in player: a layer 2 account together with a session key on this device. The session key can play games
 * within a budget, without wallet prompts. `enter` and `logIn` create this object.
 */
export interface PlayerAccount {
  /** The address of the account's owner. */
  readonly address: string;
  /** A client for the site's sequencer. */
  readonly api: SequencerApi;
  /** The player's layer 2 account, which signs with the session key. */
  readonly account: L2Account;
  /** The leaf index of the BNB balance that pays the player's wagers. */
  readonly balance: number;
  /** The address of the session key, in lower case. */
  readonly key: string;
  /**
   * The amount that the session key could still wager at the time of sign-in, in wei. It is -1 if the key had expired
   * or was due to expire within a day.
   */
  readonly budget: bigint;
  /** The rollup that the session key signs for. */
  readonly venue: L2Venue;
  /** Signs a text with the session key (EIP-191). Returns the 64-byte signature (EIP-2098) in hex. */
  signText(text: string): Promise<string>;
}

export type Seat = L2Session["players"][number];

/**
 * A cache of `L2Account` clients for each key store, by account and session key. Clients are reused because each one
 * tracks the signed transactions that the sequencer has not acknowledged.
 */
const clients = new WeakMap<KeyStore, Map<string, L2Account>>();

/** Creates an in-memory `KeyStore`. Its contents are lost when the process exits or the page reloads. */
export function memoryKeyStore(): KeyStore {
  const stored = new Map<string, string>();
  return {
    get: async (name) => stored.get(name),
    put: async (name, value) => void stored.set(name, value),
    remove: async (name) => void stored.delete(name),
  };
}

type KeySigner = L2Signer & Pick<PlayerAccount, "signText">;

function signerOf(network: ReadyNetwork, secret: string, signatures = nobleSignatures): KeySigner {
  const key = signatures.keyOf(secret);
  return { ...keySigner(key, venueOf(network)), signText: async (text) => key.sign(hashMessage(text)) };
}

/**
 * Creates an `Owner` that signs with a raw private key.
 *
 * @param address The address of the private key.
 * @param unlock Returns the private key as 0x-prefixed hex. It is called only when the owner has to sign.
 */
export const keyOwner = (address: string, unlock: () => Promise<string>): Owner => ({
  address,
  signer: async (network) => signerOf(network, await unlock()),
});

/**
 * Signs a player in to a site.
 *
 * If `keys` holds a session key whose remaining budget covers `stake`, that key is reused and the owner is not
 * prompted. Otherwise, the owner signs a grant for a session key that can only play games, is valid for 30 days, and
 * has a budget of five times `stake`. If all four key slots of the account hold other keys, the one that expires first
 * is replaced. If the owner has no layer 2 account yet, the site's sponsor is asked to open one. On a test
 * network, the sponsor is also asked for its gift if the balance does not cover `stake`.
 *
 * @param network The site's response to `GET /network`.
 * @param keys Stores the session key between visits.
 * @param stake The wager per game, in wei. Pass 0 for free games. A key that is granted for 0 cannot wager anything.
 * @returns The signed-in player.
 * @throws `ServerError` with `NO_FUNDS` if the owner still has no account after the sponsor was asked,
 *   `KEY_NOT_GRANTED` if the account does not show the key after the grant, or the code of a failed request to the
 *   sponsor.
 * @throws `SdkError` if a sequencer request or the grant fails. See `L2Account.send`.
 * @example
 * ```ts
 * const server = { origin: "https://play.example", fetcher: fetch };
 * const network = await ask<ReadyNetwork>(server, "/network");
 * const owner = keyOwner(address, async () => privateKey);
 * const player = await enter(server, network, owner, memoryKeyStore(), 0n);
 * ```
 */
export async function enter(
  server: Server,
  network: ReadyNetwork,
  owner: Owner,
  keys: KeyStore,
  stake: bigint,
): Promise<PlayerAccount> {
  if (network.isTestnet && stake > 0n && (await richestBalance(apiOf(server), owner.address)) < stake) {
    await tryGift(server, network, owner.address);
  }
  const known = await returning(server, network, owner.address, keys, { stake });
  if (known !== undefined && known.budget >= stake) return known;
  const budget = BUDGET_WAGERS * stake;
  await owner.approveBudget?.(budget);
  const signer = await owner.signer(network);
  const account = known?.account.index ?? (await openedAccount(server, owner.address));
  return grant(server, network, keys, {
    address: owner.address,
    account: new L2Account(apiOf(server), account, signer),
    budget,
  });
}

/**
 * Assigns one of the owner's seats to this browser's session key, and charges the wager to that key's budget. A key is
 * granted first if necessary. The owner's signer is requested only once, so there is at most one passkey prompt.
 */
export async function takeOverSeat(
  server: Server,
  network: ReadyNetwork,
  owner: Owner,
  keys: KeyStore,
  { stake, ...session }: SessionId & { readonly stake: bigint },
  seat: Pick<Seat, "account" | "player">,
): Promise<void> {
  const known = await returning(server, network, owner.address, keys, { account: seat.account });
  const isCovered = known !== undefined && known.budget >= stake;
  const budget = BUDGET_WAGERS * stake;
  if (!isCovered) await owner.approveBudget?.(budget);
  const account = new L2Account(apiOf(server), seat.account, await owner.signer(network));
  const { key } = isCovered ? known : await grant(server, network, keys, { address: owner.address, account, budget });
  await account.giveSeat(session, seat.player, key);
}

export interface Choosing {
  /**
   * The leaf index of the account to use. Defaults to an account that has this session key and can pay `stake`, or else
   * the one with the largest BNB balance. The balance matters because anyone can open nearly empty accounts for an
   * address.
   */
  readonly account?: number | undefined;
  readonly stake?: bigint;
  /** The client from which the owner's accounts are read. Defaults to the sequencer. */
  readonly reader?: SequencerApi | undefined;
}

/**
 * Restores a signed-in player from the session key that is stored in this browser. Returns `undefined` if no key is
 * stored, or if the account does not have that key.
 */
export async function returning(
  server: Server,
  network: ReadyNetwork,
  owner: string,
  keys: KeyStore,
  { account, stake = 0n, reader }: Choosing = {},
): Promise<PlayerAccount | undefined> {
  const signer = await storedSigner(network, owner, keys);
  if (signer === undefined) return undefined;
  const api = apiOf(server);
  const accounts = await accountsByBalance(reader ?? api, owner);
  const chosen =
    account === undefined
      ? (accounts.find((each) => keyIn(each, signer) !== undefined && nativeBalanceIn(each) >= stake) ?? accounts[0])
      : accounts.find(({ index }) => index === account);
  if (chosen === undefined) return undefined;
  const key = keyIn(chosen, signer);
  const balance = balanceIn(chosen);
  if (key === undefined || balance === undefined) return undefined;
  const budget = key.expiry < chainSeconds(network) + DAY_SECONDS ? -1n : key.budget;
  const known = clients.get(keys) ?? new Map<string, L2Account>();
  const name = `${chosen.index} ${key.address}`;
  const client = known.get(name) ?? new L2Account(api, chosen.index, signer, chosen);
  clients.set(keys, known.set(name, client));
  const { signText } = signer;
  const venue = venueOf(network);
  return { address: owner, api, account: client, balance: balance.index, key: key.address, budget, venue, signText };
}

/** Revokes the session key on layer 2 and deletes it from this browser. */
export async function leaveBrowser(
  network: ReadyNetwork,
  owner: string,
  player: PlayerAccount | undefined,
  keys: KeyStore,
): Promise<void> {
  await player?.account.revokeKey(player.key);
  await keys.remove(keyName(network, owner));
}

/** Returns the largest BNB balance among an owner's accounts, in wei. This is the balance that pays wagers. */
export async function richestBalance(api: SequencerApi, owner: string): Promise<bigint> {
  const [account] = await accountsByBalance(api, owner);
  return account === undefined ? 0n : nativeBalanceIn(account);
}

/** Returns the address of this browser's session key for an owner, in lower case. */
export async function ownKeyOf(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<string | undefined> {
  return (await storedSigner(network, owner, keys))?.address.toLowerCase();
}

/**
 * Returns true if the player's session key may move in a seat, because the key took the seat or the seat was assigned
 * to it.
 */
export const playsAt = ({ key }: Pick<PlayerAccount, "key">, seat: Seat): boolean =>
  seat.owner === key || (seat.slot !== 0 && seat.key === key);

/**
 * Returns an owner's seat in a session. A seat with a session key is preferred, because an attacker can transfer to the
 * owner another account that has a seat at the same table.
 */
export function seatOf({ players }: L2Session, owner: string | undefined): Seat | undefined {
  const own = players.filter((seat) => seat.owner === owner?.toLowerCase());
  return own.find(({ slot }) => slot !== 0) ?? own[0];
}

/** Returns the sessions in which the player's session key can play a seat. */
export async function tablesOf(player: PlayerAccount): Promise<readonly L2Session[]> {
  const { api, account } = player;
  const sessions = await Promise.all((await api.sessionsOf(account.index)).map((index) => api.session(index)));
  return sessions.flatMap((session) => (session?.players.some((seat) => playsAt(player, seat)) ? [session] : []));
}

export function ignoreRejection(error: unknown): void {
  if (!(error instanceof SdkError) || error.code !== "L2_REJECTED") throw error;
}

/**
 * Authorizes this browser's session key with a budget, creating the key if necessary, and returns the signed-in player.
 * `account` must sign as its owner, whose address is `address`.
 */
async function grant(
  server: Server,
  network: ReadyNetwork,
  keys: KeyStore,
  { address, account, budget }: Pick<PlayerAccount, "address" | "account" | "budget">,
): Promise<PlayerAccount> {
  const accounts = await accountsByBalance(apiOf(server), address);
  const stored = await storedSigner(network, address, keys);
  // Reuse a key that is still authorized, so that it keeps its seats. Never grant a revoked key again.
  const signer =
    stored !== undefined && accounts.some((each) => keyIn(each, stored))
      ? stored
      : await newKey(network, address, keys);
  const slots = accounts.find(({ index }) => index === account.index)?.keys ?? [];
  const isFull =
    slots.length === MAX_KEYS &&
    slots.every((key) => ![ZeroAddress, signer.address.toLowerCase()].includes(key.address));
  const [oldest] = slots.map(({ expiry }, i) => ({ expiry, slot: i + 1 })).sort((a, b) => Number(a.expiry - b.expiry));
  await account.grantKey({
    key: signer.address,
    expiry: await after(server, KEY_DAYS * DAY_SECONDS),
    scope: SCOPE.Games,
    gameId: 0n,
    asset: ASSET,
    budget,
    ...(isFull && oldest !== undefined && { slot: oldest.slot }),
  });
  const entered = await returning(server, network, address, keys, { account: account.index });
  if (entered === undefined) throw new ServerError("KEY_NOT_GRANTED");
  return entered;
}

async function storedSigner(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<KeySigner | undefined> {
  const secret = await keys.get(keyName(network, owner));
  return secret === undefined ? undefined : signerOf(network, secret, keys.signatures);
}

/**
 * Generates a session key and stores it. It is stored before it is granted, because a key that was granted and then
 * lost would waste one of the account's slots.
 */
async function newKey(network: ReadyNetwork, owner: string, keys: KeyStore): Promise<L2Signer> {
  const secret = hexlify(crypto.getRandomValues(new Uint8Array(32)));
  await keys.put(keyName(network, owner), secret);
  return signerOf(network, secret);
}

/**
 * Returns the leaf index of the owner's account with the largest BNB balance. If the owner has no such account, the
 * site's sponsor is requested to open one.
 */
export async function openedAccount(server: Server, owner: string): Promise<number> {
  let [account] = await accountsByBalance(apiOf(server), owner);
  if (account === undefined) {
    await requestAccount(server, owner);
    [account] = await accountsByBalance(apiOf(server), owner);
  }
  if (account === undefined) throw new ServerError("NO_FUNDS");
  return account.index;
}

/** Returns the owner's accounts that have a BNB balance, sorted by that balance from largest to smallest. */
async function accountsByBalance(api: SequencerApi, owner: string): Promise<readonly L2Holder[]> {
  const accounts = await api.accountsOf(owner.toLowerCase());
  return accounts.filter(balanceIn).sort((a, b) => Number(nativeBalanceIn(b) - nativeBalanceIn(a)));
}

const balanceIn = ({ balances }: L2Holder): LeafNamed<"Balance"> | undefined =>
  balances.find(({ asset }) => asset === ASSET);

const nativeBalanceIn = (account: L2Holder): bigint => balanceIn(account)?.amount ?? 0n;

const keyIn = ({ keys }: L2Holder, signer: L2Signer): L2Holder["keys"][number] | undefined =>
  keys.find(({ address }) => address === signer.address.toLowerCase());

/** Returns the name under which an owner's session key is stored in a `KeyStore`. */
export const keyName = ({ id }: ReadyNetwork, owner: string): string => `game-key:${id}:${owner}`;
