import { declaredHoldings } from "../../../protocol/apps/distribution/declaredHoldings";
import { mined } from "../../../sdk/chain/mined";
import { deployDistributions } from "../../../test/support/contracts/distributions";
import { paramsOf } from "../../../test/support/contracts/qsc";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/**
 * Measures the gas of the two transactions that create a token with locked allocations, for 1 and for 16 allocations.
 */
async function distributionGas(): Promise<GasReport> {
  const { of, factory, code, distributions, locked } = await deployDistributions();
  const gas: Record<string, number> = {};
  for (const count of [1, 16]) {
    const symbol = `APP${count}`;
    // The start time is fixed because it determines the wallets' addresses, which affect the calldata cost.
    const declared = await distributions.declare(
      symbol,
      Array.from({ length: count }, () => ({ ...locked, start: 4e9 })),
    );
    const holdings = declaredHoldings((await mined(declared)).logs);
    gas[`distributionDeclare${count}`] = await gasOf(Promise.resolve(declared));
    gas[`distributionCreate${count}`] = await gasOf(
      factory.connect(of.alice).createQSC(paramsOf(of, { symbol, holdings }), code),
    );
  }
  return gas;
}

export const BENCH: AppBench = { economy: [distributionGas] };
