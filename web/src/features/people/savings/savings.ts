import { AbiCoder, ZeroAddress, getAddress, keccak256, toBeHex } from "ethers";
import { SAVINGS_MODULE } from "../../../../../protocol/abi/savingsModule";
import type { IndexedScheduledTx, OpenScheduledTxs } from "../../../../../protocol/apps/people/savingsApi";
import { SAFE } from "../../../../../protocol/abi/safe";
import { ownersOf } from "../../../../../sdk/chain/safeOwners";
import { ask } from "../../../../../sdk/site/server";
import { Contract, timeOf } from "../../../chain/chain";
import { amountOf, gather, type Amount } from "../../../chain/position";
import type { Site, Token } from "../../../chain/site";
import { balanceOf } from "../../../chain/spend";
import { ifValid } from "../../../ui/text";

/** Newest plans that are asked of the chain, whatever the index says. */
const NEWEST_TXS = 8;
/** Most plans that are taken from the index. */
const INDEXED_TXS = 20;
/** Slot of the module's `_scheduledTxs`. No view has a plan's hash. */
const SCHEDULED_TXS_SLOT = 2;

/** An open plan, as the chain has it. Its call is the index's, and absent unless it fits the chain's hash. */
export interface ScheduledTx
  extends Pick<IndexedScheduledTx, "call">, Partial<Pick<IndexedScheduledTx, "administers" | "everySeconds">> {
  readonly txId: number;
  readonly dueAt: number;
  readonly runs: number;
}

/** The owners and rules of savings, and all that waits in them. Addresses have their checksums; times are Unix seconds. */
export interface Waiting {
  readonly safe: string;
  readonly key: string;
  /** Key and partners, in the order of the Safe's list. */
  readonly owners: readonly string[];
  readonly partners: readonly string[];
  readonly delaySeconds: number;
  readonly idleSeconds: number;
  readonly activeAt: number;
  /** Those that administer first, then the newest. */
  readonly scheduledTxs: readonly ScheduledTx[];
  /** True if there may be more plans. */
  readonly hasMore: boolean;
  /** The new keys that partners have named. */
  readonly votes: readonly { readonly partner: string; readonly newOwner: string }[];
  /** Time from which the new key can take over; 0 unless all partners agree. */
  readonly readyAt: number;
}

export interface Holding {
  readonly token: Token;
  readonly amount: bigint;
  readonly perDay: bigint;
  readonly left: bigint;
}

export interface Savings extends Waiting {
  /** The coin comes first. */
  readonly holdings: readonly Holding[];
  readonly threshold: number;
  readonly nonce: bigint;
  readonly now: number;
}

export const moduleOf = (site: Site) => site.contract("SavingsModule", SAVINGS_MODULE);
export const safeAt = (site: Site, address: string) => new Contract(site.home, address, SAFE);

/** Reads what waits in savings; null unless the address is a genuine Safe with the module, and has a key. */
export async function readWaiting(site: Site, address: string): Promise<Waiting | null> {
  const [safe, module, { rpc }] = [getAddress(address), moduleOf(site), site.home];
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

/** Reads a plan's two words from the module's storage, and keeps the index's call if it is the scheduled one. */
async function storedScheduledTx({ home, contracts }: Site, safe: string, txId: number, call: ScheduledTx["call"]) {
  const slot = BigInt(hashOf(["uint64", "bytes32"], txId, hashOf(["address", "uint256"], safe, SCHEDULED_TXS_SLOT)));
  const wordAt = async (at: bigint): Promise<bigint> =>
    BigInt(await home.rpc("eth_getStorageAt", contracts.SavingsModule, toBeHex(slot + at, 32), "latest"));
  const [hash, terms] = await Promise.all([wordAt(0n), wordAt(1n)]);
  const told =
    call && ifValid(() => hashOf(["(address,uint256,bytes,uint256)"], [call.to, call.value, call.data, call.tip]));
  return {
    ...{ everySeconds: Number(BigInt.asUintN(32, terms >> 40n)), administers: terms >> 104n !== 0n },
    ...(told === toBeHex(hash, 32) && { call }),
  };
}

/** Returns the plans to warn of; undefined if nothing waits, or may wait. @param known Payments that were found right. */
export function warningsOf(
  { scheduledTxs, votes, hasMore }: Waiting,
  known: readonly number[],
): readonly ScheduledTx[] | undefined {
  const unknown = scheduledTxs.filter(({ txId, administers }) => !known.includes(txId) || administers === true);
  return unknown.length + votes.length > 0 || hasMore ? unknown : undefined;
}

/** Like `readWaiting`, with balances and allowances. */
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

/** Returns what an account has in those of the Safes whose key it is. */
export function savedBy(site: Site, account: string, safes: readonly string[]): Promise<readonly Amount[]> {
  return gather(safes, async (safe) => {
    const savings = await readSavings(site, safe);
    return savings?.key === account ? savings.holdings.map(({ amount, token }) => amountOf(amount, token)) : [];
  });
}
