import { hexlify } from "ethers";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { SdkError } from "../../../sdk/errors";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import type { LedgerVenue } from "../../../sdk/layer2/ledgerDomain";
import { SequencerApi, type LeafNamed } from "../../../sdk/layer2/sequencerApi";
import { keySigner, type LedgerSigner } from "../../../sdk/layer2/ledgerSigner";
import { ServerError, ask, chainSeconds, type ReadyNetwork, type Server } from "./network";

/** Asset number of BNB on layer 2. */
const ASSET = 0;
const DAY_SECONDS = 86_400;
const KEY_DAYS = 30;

/** Store of secrets in this browser, by name; they survive a reload. */
export interface KeyStore {
  get(name: string): Promise<string | undefined>;
  put(name: string, value: string): Promise<void>;
  remove(name: string): Promise<void>;
}

/** The owner of the coins. */
export interface Owner {
  readonly address: string;
  /** Returns the owner's private key, as 0x hex; may prompt for the passkey. */
  unlock(): Promise<string>;
}

/** A signed-in player: an account on layer 2, and a session key for games in this browser. */
export interface Guest {
  readonly address: string;
  readonly api: SequencerApi;
  readonly account: LedgerAccount;
  /** Leaf of the balance that pays the stakes. */
  readonly balance: number;
}

interface KeptKey {
  readonly owner: string;
  readonly secret: string;
}

export const apiOf = ({ origin, fetcher }: Server): SequencerApi => new SequencerApi(origin, fetcher);

export const venueOf = ({ chainId, rollup }: ReadyNetwork): LedgerVenue => ({ chainId: BigInt(chainId), rollup });

/**
 * Signs a player in: requests test coins for an empty account, and grants a session key that can only play games. A
 * player who has a session key in this browser is not prompted for the passkey. Throws ServerError `NO_COINS` if this
 * network gives no coins.
 */
export async function enter(server: Server, network: ReadyNetwork, owner: Owner, keys: KeyStore): Promise<Guest> {
  const known = await returning(server, network, owner.address, keys);
  if (known !== undefined) return known;
  const [api, venue] = [apiOf(server), venueOf(network)];
  const ownerKey = nobleSignatures.keyOf(await owner.unlock());
  const account = await openedAccount(server, network, api, keySigner(ownerKey, venue));
  const secret = hexlify(crypto.getRandomValues(new Uint8Array(32)));
  const key = nobleSignatures.keyOf(secret);
  const expiry = BigInt(chainSeconds(network) + KEY_DAYS * DAY_SECONDS);
  // Stored before it is granted: a granted key that was lost would be useless.
  await keys.put(nameOf(network), JSON.stringify({ owner: owner.address, secret } satisfies KeptKey));
  await account.grantKey({ key: key.address, expiry, scope: SCOPE.Games, game: 0 });
  const entered = await returning(server, network, owner.address, keys);
  if (entered === undefined) throw new ServerError("KEY_NOT_GRANTED");
  return entered;
}

/** Returns the player by the session key in this browser; undefined if there is none or it is no longer valid. */
export async function returning(
  server: Server,
  network: ReadyNetwork,
  owner: string,
  keys: KeyStore,
): Promise<Guest | undefined> {
  const kept = await keys.get(nameOf(network));
  if (kept === undefined) return undefined;
  const { owner: keptFor, secret } = JSON.parse(kept) as KeptKey;
  if (keptFor !== owner) return undefined;
  const api = apiOf(server);
  const signer = keySigner(nobleSignatures.keyOf(secret), venueOf(network));
  const now = BigInt(chainSeconds(network));
  for (const account of await LedgerAccount.of(api, signer, owner)) {
    const leaf = await api.leaf(account.index);
    const balance = await account.balance(ASSET);
    if (leaf?.kind !== "Account" || leaf.keyExpiry < now + BigInt(DAY_SECONDS) || balance === undefined) continue;
    return { address: owner, api, account, balance: balance.index };
  }
  return undefined;
}

/** Revokes the session key on layer 2 and deletes it from this browser. */
export async function leaveBrowser(network: ReadyNetwork, guest: Guest | undefined, keys: KeyStore): Promise<void> {
  await guest?.account.revokeKey();
  await keys.remove(nameOf(network));
}

/** Returns the player's coins, in wei. */
export async function coinsOf({ account }: Guest): Promise<bigint> {
  return (await account.balance(ASSET))?.amount ?? 0n;
}

/** Pays out the player's finished games that no page has settled. */
export async function collect({ api, account, address }: Guest): Promise<void> {
  for (const index of await api.sessionsOf(address.toLowerCase())) {
    // Refused while the game is running.
    await account.settle({ index }).catch((error: unknown) => {
      if (!(error instanceof SdkError) || error.code !== "LEDGER_REFUSED") throw error;
    });
  }
}

/** Requests test coins; the server gives none to a player with enough. */
export async function askForCoins(server: Server, address: string): Promise<void> {
  await ask(server, "/sponsor/coins", { address });
}

async function openedAccount(
  server: Server,
  { testCoins }: ReadyNetwork,
  api: SequencerApi,
  signer: LedgerSigner,
): Promise<LedgerAccount> {
  const found = await ownAccount(api, signer.address);
  if (found === undefined) {
    if (!testCoins) throw new ServerError("NO_COINS");
    await askForCoins(server, signer.address);
  }
  const account = found ?? (await ownAccount(api, signer.address));
  if (account === undefined) throw new ServerError("NO_COINS");
  return new LedgerAccount(api, account, signer);
}

/**
 * Returns the owner's account with a seat at a table, else the one with the most coins: strangers can open further,
 * nearly empty accounts for an address.
 */
async function ownAccount(api: SequencerApi, address: string): Promise<number | undefined> {
  const owner = address.toLowerCase();
  const [accounts, sessions] = await Promise.all([api.accountsOf(owner), api.sessionsOf(owner)]);
  const seated = sessions[0] === undefined ? undefined : await api.session(sessions[0]);
  const [seat] = seated?.players.filter((player) => player.owner === owner) ?? [];
  if (seat !== undefined) return seat.account;
  const balances = accounts.flatMap((account) => account.balances).filter(({ asset }) => asset === ASSET);
  return balances.reduce<LeafNamed<"Balance"> | undefined>(
    (most, balance) => (most === undefined || balance.amount > most.amount ? balance : most),
    undefined,
  )?.account;
}

const nameOf = ({ id }: ReadyNetwork): string => `game-key:${id}`;
