import { ROLLUP } from "../../protocol/abi/rollup";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { ReadCache } from "../../runtime/chain/readCache";
import { Mutex } from "../../sdk/mutex";
import { EVERYBODY } from "./budget";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import type { SponsorDeps } from "./sponsorDeps";

/**
 * Gas that a player gets with a reward. It covers the gas limits of the vault's approval and of the deposit, even if
 * the gas price has risen by half in the meantime.
 */
const DEPOSIT_GAS = 750_000n;
/** Most gas that the payment may need beyond that of a plain payment, because an account can have code (EIP-7702). */
const RECIPIENT_CODE_GAS = 29_000n;
/** Time for which requests share the result of reading the deposit fee. */
const FEE_CACHE_MS = 60_000;

/**
 * Gives players the gas to use their quest rewards. A reward is minted on layer 1, and only its owner can deposit it to
 * layer 2, where games use it. A player who has only played free games has no BNB on either layer.
 */
export class RewardGas {
  private readonly mutex = new Mutex();
  private readonly fees: ReadCache<bigint>;

  constructor(private readonly deps: SponsorDeps) {
    this.fees = new ReadCache(FEE_CACHE_MS, deps.clock);
  }

  /** Returns what `give` costs at current prices, in wei, for a player who has no BNB. */
  async maxCost(signal: AbortSignal): Promise<bigint> {
    const fee = await this.fees.get("deposit", () => this.depositFee(signal));
    return fee + (await this.deps.account.costOf(DEPOSIT_GAS + (await this.maxPaymentGas(signal)), signal));
  }

  /**
   * Tops up the layer 1 balance of a player who has received a quest's reward, at most once per quest.
   * @returns False if the day's budget or the sponsor's balance is too low, so that the caller should try again later.
   */
  give(quest: bigint, owner: string, signal: AbortSignal): Promise<boolean> {
    // Without the mutex, concurrent claims would all pass the same budget check.
    return this.mutex.runExclusive(async () => {
      const { account, budget, log } = this.deps;
      const fee = await this.depositFee(signal);
      const value = fee + (await account.costOf(DEPOSIT_GAS, signal)) - (await account.balanceOf(owner, signal));
      if (value <= 0n) return true;
      const maxGas = await this.maxPaymentGas(signal);
      const cost = value + (await account.costOf(maxGas, signal));
      if ((await budget.left("quests")) < cost) return false;
      const call = { to: owner, data: "0x", value, maxGas };
      const sent = await account.send(`reward gas ${quest} ${owner}`, call, signal);
      if (typeof sent === "string") return sent !== UNAFFORDABLE;
      if (!sent.known) await budget.spend("quests", EVERYBODY, cost);
      if (!sent.known && succeeded(sent)) log.info({ quest, owner, wei: value }, "gas for a quest reward sent");
      return true;
    });
  }

  private async maxPaymentGas(signal: AbortSignal): Promise<bigint> {
    return (await this.deps.account.paymentGas(signal)) + RECIPIENT_CODE_GAS;
  }

  private async depositFee(signal: AbortSignal): Promise<bigint> {
    const { account, rollup } = this.deps;
    return PRICE_MARGIN * (await account.view(ROLLUP, rollup, "depositPrice", [], signal));
  }
}
