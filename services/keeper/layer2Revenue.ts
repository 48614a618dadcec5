import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import type { Layer2Revenue, Page } from "../../protocol/api/indexerApi";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { SdkError } from "../../sdk/errors";
import { readNumber, type KeeperDeps, type KeeperJob } from "./job";
import { MAX_DAILY_TRANSACTIONS, RevenueKeeper, dayOf, type Holding } from "./revenueKeeper";
import { revenueMinimum } from "./revenueMinimum";

/** Pause before each request of a series, which keeps the keeper within the rate limits of the site's other services. */
const PAUSE_MS = 250;
/** Maximum gas estimate for a claim. It uses up to 400,000 gas, and must also have gas left for its payouts. */
const MAX_CLAIM_GAS = 1_000_000n;

/** The fees in one asset that are worth their gas. */
interface AssetRevenue {
  readonly token: string;
  readonly minimum: bigint;
  readonly leaves: Layer2Revenue[];
}

/** Collects the fees of games and markets on layer 2, and finds the withdrawals of collected fees. */
class FeeCollector {
  private day = 0;
  /** The asset of each leaf that was collected on `day`. */
  private readonly collected = new Map<number, number>();

  constructor(
    private readonly deps: KeeperDeps,
    private readonly vault: string,
  ) {}

  /** Starts the withdrawals that are due, and returns those that have not been claimed, with each token's largest first. */
  async check(signal: AbortSignal): Promise<readonly Holding[]> {
    const today = dayOf(this.deps.clock);
    if (today !== this.day) this.collected.clear();
    this.day = today;
    const withdrawals: Holding[] = [];
    for (const { token, minimum, leaves } of await this.findRevenue(signal)) {
      for (const leaf of leaves.toSorted((a, b) => Number(BigInt(b.fees) - BigInt(a.fees)))) {
        if (leaf.isCollected) withdrawals.push(this.holdingOf(leaf, token));
        else await this.collect(leaf, minimum, signal).catch((error) => this.report(error, leaf, signal));
      }
    }
    return withdrawals;
  }

  /** Reads the indexer's whole list. Anyone can create any number of tiny amounts, so those are not kept. */
  private async findRevenue(signal: AbortSignal): Promise<readonly AssetRevenue[]> {
    const assets = new Map<number, AssetRevenue | undefined>();
    for (let query = ""; ;) {
      const { rows, next } = await this.deps.ask<Page<Layer2Revenue>>(`/revenue/layer2${query}`, signal);
      for (const leaf of rows) {
        if (!assets.has(leaf.asset)) {
          const opened = await this.openAsset(leaf.asset, signal).catch((error) => this.report(error, leaf, signal));
          assets.set(leaf.asset, opened);
        }
        const revenue = assets.get(leaf.asset);
        if (revenue !== undefined && BigInt(leaf.fees) >= revenue.minimum) revenue.leaves.push(leaf);
      }
      if (next === undefined) return [...assets.values()].filter((revenue) => revenue !== undefined);
      query = `?before=${next}`;
      await this.deps.clock.sleep(PAUSE_MS, signal);
    }
  }

  private async openAsset(asset: number, signal: AbortSignal): Promise<AssetRevenue> {
    const call = { to: this.vault, data: ROLLUP_VAULT.encodeFunctionData("tokenOf", [asset]) };
    const result = await this.deps.request("eth_call", [call, "latest"], signal);
    const token = decodeCallResult(ROLLUP_VAULT, "tokenOf", `${result}`);
    return { token, minimum: await revenueMinimum(this.deps, token, signal), leaves: [] };
  }

  /**
   * Collects a leaf's fees once a day, and no more leaves than the keeper can claim in a day. A restart resets that
   * count. Royalties are paid with the fees but do not count toward `minimum`, because a seller can pay them to itself.
   */
  private async collect({ index, asset }: Layer2Revenue, minimum: bigint, signal: AbortSignal): Promise<void> {
    const { sequencer, clock, log } = this.deps;
    const ofAsset = [...this.collected.values()].filter((each) => each === asset);
    if (this.collected.has(index) || ofAsset.length >= MAX_DAILY_TRANSACTIONS) return;
    await clock.sleep(PAUSE_MS, signal);
    // The indexer knows only posted batches, so someone may have collected the fees since.
    const leaf = await sequencer.leaf(index);
    if ((leaf?.kind !== "Game" && leaf?.kind !== "Market") || leaf.fees < minimum) return;
    const [result] = await sequencer.submit([encodeTransaction({ kind: "CollectFees", leaf: index })]);
    if (result === undefined || !("status" in result)) throw new SdkError("L2_REJECTED", { context: { ...result } });
    this.collected.set(index, asset);
    log.info({ leaf: index, asset, amount: `${leaf.fees}` }, "layer 2 fees collected");
  }

  private holdingOf({ index, fees }: Layer2Revenue, token: string): Holding {
    const { deps, vault } = this;
    return {
      token,
      async dataOf(signal) {
        await deps.clock.sleep(PAUSE_MS, signal);
        const proof = await deps.sequencer.proof(index, "final");
        return proof && ROLLUP_VAULT.encodeFunctionData("claimFees", [proof.batch, proof]);
      },
      async amountOf(signal) {
        const claimed = await readNumber(deps, vault, ROLLUP_VAULT.encodeFunctionData("isClaimed", [index]), signal);
        return claimed === 0n ? BigInt(fees) : 0n;
      },
    };
  }

  /** Logs a failure, so that the check continues with the next leaf unless the keeper is stopping. */
  private report(error: unknown, { index, asset }: Layer2Revenue, signal: AbortSignal): undefined {
    signal.throwIfAborted();
    this.deps.log.warn({ error, leaf: index, asset }, "failed to collect layer 2 fees");
  }
}

/** Withdraws the fees that games and markets have earned on layer 2, and claims each withdrawal once it is final. */
export const LAYER2_REVENUE_JOB: KeeperJob = {
  contract: "RollupVault",
  async open(deps, vault) {
    const collector = new FeeCollector(deps, vault);
    return new RevenueKeeper(deps, vault, (signal) => collector.check(signal), MAX_CLAIM_GAS);
  },
};
