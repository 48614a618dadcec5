import { AbiCoder, ZeroAddress, getAddress, keccak256, toBeHex } from "ethers";
import { SAVINGS_MODULE } from "../../../../../protocol/abi/savingsModule";
import type { IndexedScheduledTx, OpenScheduledTxs } from "../../../../../protocol/apps/people/savingsApi";
import { SAFE } from "../../../../../protocol/abi/safe";
import { ownersOf } from "../../../../../sdk/chain/safeOwners";
import { ask } from "../../../../../sdk/site/server";
import { Contract, timeOf } from "../../../chain/chain";
import { amountOf, gather } from "../../../chain/position";
import type { Site, Token } from "../../../chain/site";
import { balanceOf } from "../../../chain/spend";
import { ifValid, type Amount } from "../../../ui/text";

/**
 * Number of most recent scheduled transactions that are always read from the chain, regardless of what the indexer
 * reports.
 */
const NEWEST_TXS = 8;
/** Maximum number of scheduled transactions accepted from the indexer. */
const INDEXED_TXS = 20;
/**
 * Storage slot of `_scheduledTxs` in the savings module. It is read directly, because no view function returns a
 * scheduled transaction's hash.
 */
const SCHEDULED_TXS_SLOT = 2;

/**
 * A pending scheduled transaction, as stored on-chain. `call` comes from the indexer and is omitted unless it matches
 * the on-chain hash.
 */
export interface ScheduledTx
  extends Pick<IndexedScheduledTx, "call">, Partial<Pick<IndexedScheduledTx, "administers" | "everySeconds">> {
  readonly txId: number;
  readonly dueAt: number;
  readonly runs: number;
}

/**
 * A savings account's owners, settings and pending activity. Addresses are checksummed, and timestamps are Unix
 * seconds.
 */
export interface Waiting {
  readonly safe: string;
  readonly key: string;
  /** The main key and the recovery partners, in the order of the Safe's owner list. */
  readonly owners: readonly string[];
  readonly partners: readonly string[];
  readonly delaySeconds: number;
  readonly idleSeconds: number;
  readonly activeAt: number;
  /**
   * Pending scheduled transactions. Those that change the Safe's settings come first, followed by the others from
   * newest to oldest.
   */
  readonly scheduledTxs: readonly ScheduledTx[];
  /** True if there may be more scheduled transactions than are listed. */
  readonly hasMore: boolean;
  /** The new main keys that recovery partners have proposed. */
  readonly votes: readonly { readonly partner: string; readonly newOwner: string }[];
  /**
   * The time from which the recovery can be completed. It is 0 unless all recovery partners have proposed the same key.
   */
  readonly readyAt: number;
}

export interface Holding {
  readonly token: Token;
  readonly amount: bigint;
  readonly perDay: bigint;
  readonly left: bigint;
}

export interface Savings extends Waiting {
  /** Balance and daily limit for each token, starting with the native token. */
  readonly holdings: readonly Holding[];
  readonly threshold: number;
  readonly nonce: bigint;
  readonly now: number;
}

export const moduleOf = (site: Site) => site.contract("SavingsModule", SAVINGS_MODULE);
export const safeAt = (site: Site, address: string) => new Contract(site.home, address, SAFE);

/**
 * Reads a savings account's owners, settings and pending activity. Returns null unless the address is a genuine Safe
 * with the savings module enabled and a main key that is one of its owners.
 */
export async function readWaiting(site: Site, address: string): Promise<Waiting | null> {
  const safe = getAddress(address);
  const module = moduleOf(site);
  const { rpc } = site.home;
  const chain = {
    code: (account: string) => rpc("eth_getCode", account, "latest"),
    call: (to: string, data: string) => rpc("eth_call", { to, data }, "latest"),
  };
  const [listed, [key, delay, idle, activeAt, txCount]] = await Promise.all([
    ownersOf(chain, safe, module.address),
    module.read("accountOf", [safe]),
  ]);
  const owners = listed?.map((owner) => getAddress(owner));
  if (!owners?.includes(key)) return null;
  const partners = owners.filter((owner) => owner !== key);
  const [scheduledTxs, votes, [, readyAt]] = await Promise.all([
    scheduledTxsOf(site, safe, Number(txCount)),
    gather(partners, async (partner) => {
      const newOwner = await module.read("voteOf", [safe, partner]);
      return newOwner === ZeroAddress ? [] : [{ partner, newOwner }];
    }),
    module.read("recoveryOf", [safe]),
  ]);
  const times = { delaySeconds: Number(delay), idleSeconds: Number(idle), activeAt: Number(activeAt) };
  return { safe, key, owners, partners, ...times, ...scheduledTxs, votes, readyAt: Number(readyAt) };
}

async function scheduledTxsOf(
  site: Site,
  safe: string,
  count: number,
): Promise<Pick<Waiting, "scheduledTxs" | "hasMore">> {
  const { scheduledTxs: indexed, hasMore } = await ask<OpenScheduledTxs>(
    site.server,
    `/api/savings/${safe.toLowerCase()}/scheduled-txs`,
  )
    .then((told) => ({
      ...told,
      scheduledTxs: told.scheduledTxs
        .slice(0, INDEXED_TXS)
        .filter(({ txId }) => Number.isSafeInteger(txId) && txId > 0),
    }))
    .catch((): OpenScheduledTxs => ({ scheduledTxs: [], hasMore: count > NEWEST_TXS }));
  const newest = Array.from({ length: Math.min(count, NEWEST_TXS) }, (_, back) => count - back);
  const ids = new Set([...indexed.map(({ txId }) => txId), ...newest]);
  const scheduledTxs = await gather([...ids], async (txId): Promise<ScheduledTx[]> => {
    const [dueAt, runs] = await moduleOf(site).read("scheduledTxOf", [safe, txId]);
    if (runs === 0n) return [];
    const { call } = indexed.find((scheduledTx) => scheduledTx.txId === txId) ?? {};
    return [{ ...(await storedScheduledTx(site, safe, txId, call)), txId, dueAt: Number(dueAt), runs: Number(runs) }];
  });
  return { scheduledTxs, hasMore };
}

const hashOf = (types: readonly string[], ...values: unknown[]): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(types, values));

/**
 * Reads a scheduled transaction's two storage slots from the savings module. The call reported by the indexer is
 * included only if it matches the stored hash.
 */
async function storedScheduledTx({ home, contracts }: Site, safe: string, txId: number, call: ScheduledTx["call"]) {
  const slot = BigInt(hashOf(["uint64", "bytes32"], txId, hashOf(["address", "uint256"], safe, SCHEDULED_TXS_SLOT)));
  const wordAt = async (at: bigint): Promise<bigint> =>
    BigInt(await home.rpc("eth_getStorageAt", contracts.SavingsModule, toBeHex(slot + at, 32), "latest"));
  const [hash, terms] = await Promise.all([wordAt(0n), wordAt(1n)]);
  const told =
    call && ifValid(() => hashOf(["(address,uint256,bytes,uint256)"], [call.to, call.value, call.data, call.tip]));
  return {
    everySeconds: Number(BigInt.asUintN(32, terms >> 40n)),
    administers: terms >> 104n !== 0n,
    ...(told === toBeHex(hash, 32) && { call }),
  };
}

/**
 * Returns the scheduled transactions to warn about, or undefined if no warning is needed. The result is an empty array
 * if the only reason to warn is a recovery vote or a possibly incomplete list.
 * @param known IDs of the payments that the user has marked as recognized.
 */
export function warningsOf(
  { scheduledTxs, votes, hasMore }: Waiting,
  known: readonly number[],
): readonly ScheduledTx[] | undefined {
  const unknown = scheduledTxs.filter(({ txId, administers }) => !known.includes(txId) || administers === true);
  return unknown.length + votes.length > 0 || hasMore ? unknown : undefined;
}

/** Like `readWaiting`, but also reads the Safe's balances, daily limits, threshold and nonce. */
export async function readSavings(site: Site, address: string): Promise<Savings | null> {
  const waiting = await readWaiting(site, address);
  if (waiting === null) return null;
  const safe = safeAt(site, waiting.safe);
  const holdingOf = async (token: Token): Promise<Holding> => {
    const [amount, [perDay, left]] = await Promise.all([
      balanceOf(token, safe.address),
      moduleOf(site).read("allowanceOf", [safe.address, token.address]),
    ]);
    return { token, amount, perDay, left };
  };
  const [holdings, threshold, nonce, now] = await Promise.all([
    Promise.all(site.tokensOn(site.home).map(holdingOf)),
    safe.read("getThreshold"),
    safe.read("nonce"),
    timeOf(site.home),
  ]);
  return { ...waiting, holdings, threshold: Number(threshold), nonce, now: Number(now) };
}

/** Returns the balances of those Safes in `safes` whose main key is `account`. */
export function savedBy(site: Site, account: string, safes: readonly string[]): Promise<readonly Amount[]> {
  return gather(safes, async (safe) => {
    const savings = await readSavings(site, safe);
    return savings?.key === account ? savings.holdings.map(({ amount, token }) => amountOf(amount, token)) : [];
  });
}
