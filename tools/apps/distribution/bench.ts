import { declaredHoldings } from "../../../protocol/apps/distribution/declaredHoldings";
import { deployDistributions } from "../../../test/support/contracts/distributions";
import { paramsOf } from "../../../test/support/contracts/qsc";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/** Measures the two transactions that make a token with so many locked allocations. */
async function distributionGas(): Promise<GasReport> {
  const { of, factory, code, distributions, locked } = await deployDistributions();
  const gas: Record<string, number> = {};
  for (const count of [1, 16]) {
    const symbol = `APP${count}`;
    // A fixed start, since the wallets' addresses, and so the cost of calldata, depend on it.
    const declared = await distributions.declare(
      symbol,
      Array.from({ length: count }, () => ({ ...locked, start: 4e9 })),
    );
    const holdings = declaredHoldings((await declared.wait())?.logs ?? []);
    gas[`distributionDeclare${count}`] = await gasOf(Promise.resolve(declared));
    gas[`distributionCreate${count}`] = await gasOf(
      factory.connect(of.alice).createQSC(paramsOf(of, { symbol, holdings }), code),
    );
  }
  return gas;
}

export const BENCH: AppBench = { economy: [distributionGas] };
