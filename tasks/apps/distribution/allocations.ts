import { ZeroAddress, formatUnits, type TransactionReceipt } from "ethers";
import type { ContractTypes } from "../../../deploy/contracts";
import { AccountRules } from "../../../deploy/parameters/accounts";
import type { Allocation, Holding } from "../../../protocol/token/allocation";
import { declaredHoldings } from "../../../protocol/apps/distribution/declaredHoldings";
import { parseDistribution, type Distribution } from "../../../protocol/apps/distribution/distributionFile";
import { decodeText } from "../../../protocol/input/decodeText";
import { formatTime } from "../../explain";
import { fileAt } from "../../inputFile";
import { openDeployment } from "../../openDeployment";
import type { SupplyPlanReader } from "../../qsc/supplyPlan";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";
import { eventIn, submit } from "../../transactions/submit";
import { DISTRIBUTIONS } from "../../../protocol/abi/distributions";
import { receiverOf } from "../../receivers";

export async function openDistributions(session: Session): Promise<ContractTypes["Distributions"]> {
  const { distributions } = await openDeployment(session);
  if (distributions !== undefined) return distributions;
  throw missingApplication(session, "distribution");
}

export const readSupplyPlan: SupplyPlanReader = async (session, file, decimals) => {
  const distribution = await readDistribution(session, file, decimals);
  return {
    supply: distribution.supply,
    declare: (symbol) => declareDistribution(session, { symbol, decimals }, distribution),
  };
};

/** Reads a YAML file of token allocations and resolves each beneficiary to an address. */
export async function readDistribution(session: Session, file: string, decimals: bigint): Promise<Distribution> {
  const now = Number(await session.time());
  const rules = new AccountRules(ZeroAddress, session.live);
  const text = decodeText(fileAt("allocations", file, "document"));
  const explained = <Value>(check: () => Value): Value => {
    try {
      return check();
    } catch (cause) {
      throw new TaskError(`--allocations ${file}: ${(cause as Error).message}`, cause);
    }
  };
  const { supply, allocations } = explained(() => parseDistribution(text, Number(decimals), now));
  const resolved: Allocation[] = [];
  for (const row of allocations) {
    const key = `allocations ${file}: ${row.label}: to`;
    const beneficiary = await receiverOf(session, key, row.beneficiary, { payment: "token" });
    explained(() => rules.require(row.label, beneficiary));
    resolved.push({ ...row, beneficiary });
  }
  return { supply, allocations: resolved };
}

/**
 * Declares a token distribution on chain, which creates its wallets without funding them. Returns the initial balances
 * that the token must be issued with to fund those wallets.
 */
async function declareDistribution(
  session: Session,
  { symbol, decimals }: { readonly symbol: string; readonly decimals: bigint },
  { supply, allocations }: Distribution,
): Promise<Holding[]> {
  const distributions = await openDistributions(session);
  const what = [
    `Declare the distribution of ${formatUnits(supply, decimals)} ${symbol}; nothing is issued yet`,
    ...allocations.map(
      (row) => `${row.label}: ${formatUnits(row.amount, decimals)} to ${row.beneficiary}, ${formatVesting(row)}`,
    ),
  ].join("\n  ");
  const data = distributions.interface.encodeFunctionData("declare", [symbol, [...allocations]]);
  const isResumed = session.record.isReplaying;
  const receipt = await submit(session, what, { to: await distributions.getAddress(), data });
  if (isResumed) await requireLatest(session, distributions, receipt);
  return declaredHoldings(receipt.logs);
}

/** Throws if a later declaration has replaced the wallets of this one, because `qsc:release` would not find them. */
async function requireLatest(
  session: Session,
  distributions: ContractTypes["Distributions"],
  declaration: TransactionReceipt,
): Promise<void> {
  // The token has been created too.
  if (session.record.isReplaying) return;
  const { token, allocations, holders } = eventIn(declaration, distributions, DISTRIBUTIONS, "DistributionDeclared");
  const declared = holders.filter((holder, index) => holder !== allocations[index]?.beneficiary);
  const listed = await distributions.walletsOf(token);
  if (listed.join() === declared.join()) return;
  await session.record.discard();
  throw new TaskError(
    "Another distribution has been declared for this token since an earlier run of this command, so no token was " +
      "created. Run this command again to declare this distribution anew.",
  );
}

function formatVesting({ start, duration, cliff }: Allocation): string {
  const after = (seconds: number): string => formatTime(BigInt(start + seconds));
  if (duration === 0) return start === 0 ? "at once" : `locked until ${after(0)}`;
  return `evenly from ${after(0)} to ${after(duration)}${cliff === 0 ? "" : `, nothing before ${after(cliff)}`}`;
}
