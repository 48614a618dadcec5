import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { formatUnits } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import type { RelayerProcess } from "../relayerProcess";

const WATCH_MS = 2_000;
const GAS_PRICE_MS = 60_000;
/** A relayer stops trusting BSC's validator set after five days without a block, and then needs a new trusted block. */
const MAX_PAUSE_MS = 4 * 86_400_000;

type Program = Pick<RelayerProcess, "name" | "directory" | "isRunning">;

export interface WatchOptions {
  readonly programs: readonly Program[];
  /** Returns the testnet's gas price, in wei. */
  readonly readGasPrice: () => Promise<bigint>;
  /** The highest gas price that the relayers pay, in wei. */
  readonly maxGasPrice: bigint;
  readonly say: (line: string) => void;
}

/** Throws a `DeploymentError` that names the log of the first program that has exited. */
export function requireRunning(programs: readonly Program[]): void {
  const stopped = programs.find((program) => !program.isRunning());
  if (stopped === undefined) return;
  const log = join(stopped.directory, "relayer.log");
  throw new DeploymentError(`${stopped.name} has stopped. Look for the reason in ${log}, and run the command again.`);
}

/** Describes a gas price that exceeds the maximum, and how to raise the maximum. Both are in wei. */
export function describeGasPrice(price: bigint, max: bigint): string {
  return (
    `The testnet's gas price is ${formatUnits(price, "gwei")} gwei, which is more than the trial's maximum of ` +
    `${formatUnits(max, "gwei")} gwei. To pay it, run the command again with --max-gas-price ` +
    formatUnits(2n * price, "gwei")
  );
}

/** Watches a running trial for conditions that its user has to know about. */
export class TrialWatch {
  private checkedAt: number;
  private pricedAt: number;
  private isExpensive = false;

  /** @param now The Unix time in milliseconds. */
  constructor(
    private readonly options: WatchOptions,
    now: number,
  ) {
    this.checkedAt = now;
    this.pricedAt = now;
  }

  /** Checks every few seconds until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (await delay(WATCH_MS, true, { signal }).catch(() => false)) await this.check(Date.now());
  }

  /**
   * Prints a line when the gas price crosses the maximum.
   * @param now The Unix time in milliseconds.
   * @throws `DeploymentError` if a program has exited, or if this machine has slept for more than four days.
   */
  async check(now: number): Promise<void> {
    const { programs, readGasPrice, maxGasPrice, say } = this.options;
    if (now - this.checkedAt > MAX_PAUSE_MS) {
      throw new DeploymentError(
        "This machine was asleep for more than four days, so the validators need a new trusted block. Run the " +
          "command again.",
      );
    }
    this.checkedAt = now;
    requireRunning(programs);
    if (now - this.pricedAt < GAS_PRICE_MS) return;
    this.pricedAt = now;
    const price = await readGasPrice().catch(() => undefined);
    if (price === undefined) return;
    const wasExpensive = this.isExpensive;
    this.isExpensive = price > maxGasPrice;
    if (this.isExpensive === wasExpensive) return;
    say(
      this.isExpensive
        ? `The relayers are waiting. ${describeGasPrice(price, maxGasPrice)}`
        : "The relayers are sending again.",
    );
  }
}
