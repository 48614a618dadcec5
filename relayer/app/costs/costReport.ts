import { ZeroAddress, getAddress } from "ethers";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { nativeSymbolOf } from "../../../protocol/chains";
import { DAY } from "../../../protocol/durations";
import { LogHistory } from "../../../runtime/chain/logs/logHistory";
import { isoTime } from "../../../runtime/isoTime";
import type { RelayerConfig } from "../../config/config";
import type { Store } from "../../store/store";
import { ChainAccess } from "../chainAccess";
import type { OwnAccounts } from "../status/relayerStatus";
import { figuresOf, type CostFigures, type SenderCost } from "./costFigures";
import { readEarnings, type Earnings } from "./earnings";
import { dayOf, findPeriod, reasonOf, type Gap, type Period } from "./period";
import { readSpending, type Spending } from "./spending";

export interface DayCosts extends CostFigures {
  /** A UTC day, such as 2027-01-31. */
  readonly day: string;
}

interface Chain {
  readonly chain: string;
  readonly chainId: bigint;
  /** The symbol of the native token. */
  readonly symbol: string;
}

/** The report of one chain. Its times are ISO dates. */
export interface ChainCosts extends Chain {
  readonly from: string;
  /** The time of `finalBlock`, which is the last block that counts. */
  readonly to: string;
  readonly finalBlock: bigint;
  /** The accounts whose earnings count. */
  readonly accounts: readonly string[];
  readonly total: CostFigures;
  readonly days: readonly DayCosts[];
  readonly gaps: readonly (Pick<Gap, "of" | "reason"> & { readonly from: string; readonly to: string })[];
}

/** A chain of which nothing could be read. */
export interface UnreadChain extends Chain {
  readonly failure: string;
}

export interface CostReport {
  /** True if the figures of all chains are complete. */
  readonly ok: boolean;
  readonly chains: readonly (ChainCosts | UnreadChain)[];
}

interface Inputs {
  readonly config: RelayerConfig;
  readonly store: Store;
  readonly own: OwnAccounts;
  readonly since: bigint;
  readonly signal: AbortSignal;
}

/**
 * Reads what a relayer has spent and earned on each chain. It only reads the store, so the relayer may be running.
 * @param since The start of the period, in Unix seconds.
 */
export async function readCosts(
  config: RelayerConfig,
  store: Store,
  own: OwnAccounts,
  since: bigint,
  signal: AbortSignal,
): Promise<CostReport> {
  const reading = config.chains.map(async (each) => {
    const chain = { chain: each.name, chainId: each.chainId, symbol: nativeSymbolOf(each.chainId) };
    try {
      return { ...chain, ...(await readChain({ config, store, own, since, signal }, new ChainAccess(each))) };
    } catch (error) {
      return { ...chain, failure: reasonOf(error) };
    }
  });
  const chains = await Promise.all(reading);
  return { ok: chains.every((chain) => "gaps" in chain && chain.gaps.length === 0), chains };
}

async function readChain(inputs: Inputs, access: ChainAccess): Promise<Omit<ChainCosts, keyof Chain>> {
  const { store, own, since, signal } = inputs;
  const ask = (method: string, params: readonly unknown[], maxBytes?: number) =>
    access.request(method, params, signal, maxBytes);
  const history = new LogHistory(ask, { signal });
  const period = await findPeriod(access, history, since, signal);
  // The store also knows the sender keys that have been replaced.
  const senders = distinct([own.sender, ...(await store.costs.senders(access.config.chainId))]);
  const accounts = distinct([...senders, ...(await receiversOf(inputs, access))]);
  const earnings = await readEarnings(access.config, history, period, accounts);
  const spending: Spending[] = [];
  for (const sender of senders) {
    spending.push(await readSpending({ store, access, period, signal }, sender, earnings.transactions));
  }
  const costs = spending.flatMap(({ sender, costs: ofSender }) => ofSender.map((cost) => ({ ...cost, sender })));
  const gaps = [...spending.flatMap((each) => each.gaps), ...earnings.gaps];
  return {
    from: isoTime(period.from),
    to: isoTime(period.to),
    finalBlock: period.finalBlock,
    accounts,
    total: figuresOf(costs, earnings.credits, gaps),
    days: byDay(period, costs, earnings.credits, gaps),
    gaps: gaps.map((gap) => ({ ...gap, from: isoTime(gap.from), to: isoTime(gap.to) })),
  };
}

function distinct(addresses: readonly (string | undefined)[]): readonly string[] {
  const known = addresses.flatMap((address) => (address === undefined || address === ZeroAddress ? [] : [address]));
  return [...new Set(known.map((address) => getAddress(address)))];
}

/** Returns the configured payout accounts on a chain, and the owner account of the relayer's validator. */
async function receiversOf({ config, own, signal }: Inputs, access: ChainAccess) {
  const { chainId, payout, registry } = access.config;
  const payouts = [payout, config.rollup?.chainId === chainId ? config.rollup.payout : undefined];
  if (registry === undefined || own.signer === undefined) return payouts;
  const { operator } = await access.view(VALIDATOR_REGISTRY, registry, "keyOf", [own.signer], signal);
  return [...payouts, operator];
}

function byDay(
  period: Period,
  costs: readonly SenderCost[],
  credits: Earnings["credits"],
  gaps: readonly Gap[],
): readonly DayCosts[] {
  const costsOn = Map.groupBy(costs, ({ minedAt }) => dayOf(minedAt));
  const creditsOn = Map.groupBy(credits, ({ day }) => day);
  const days: DayCosts[] = [];
  for (let day = dayOf(period.from); day <= dayOf(period.to); day++) {
    const open = gaps.filter(({ from, to }) => dayOf(from) <= day && day <= dayOf(to));
    const figures = figuresOf(costsOn.get(day) ?? [], creditsOn.get(day) ?? [], open);
    days.push({ day: isoTime(day * DAY).slice(0, 10), ...figures });
  }
  return days;
}
