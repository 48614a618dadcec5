import type { Provider } from "ethers";
import { checkAccounts, type AccountReport } from "./accountChecks";
import { validateExternal } from "./deploymentFile/external";
import { MAX_VALIDITY_SECONDS } from "./operators";
import type { DeploymentParameters } from "./parameters";
import type { AccountRules } from "./parameters/accounts";
import type { Report } from "./parameters/problems";

/**
 * Looks up the addresses in the parameters on the chain, and passes each problem to `rules.report`. It needs neither a
 * key nor compiled contracts.
 */
export async function checkOnChain(
  provider: Provider,
  parameters: DeploymentParameters,
  rules: AccountRules,
): Promise<AccountReport> {
  const accounts = await checkAccounts(provider, parameters, rules);
  await validateExternal(provider, parameters.apps, rules.report);
  for (const token of parameters.revenue?.tokens ?? []) {
    if ((await provider.getCode(token)) !== "0x") continue;
    rules.report("REVENUE_TOKENS", `${token} is not a contract on this chain. Correct the address, or remove it.`);
  }
  return accounts;
}

/** Applies the check of a new remote gateway: its epoch must not have expired or exceed the maximum validity period. */
export async function requireValidGenesis(
  provider: Provider,
  { registry, genesis }: DeploymentParameters,
  report: Report,
): Promise<void> {
  if (registry !== undefined) return;
  const now = BigInt((await provider.getBlock("latest"))?.timestamp ?? 0);
  if (genesis.validUntil > now && genesis.validUntil <= now + MAX_VALIDITY_SECONDS) return;
  const why = genesis.validUntil > now ? "more than 7 days ahead" : "in the past";
  report(
    "GENESIS_VALID_UNTIL",
    `${genesis.validUntil} is ${why} on this chain, where the current time is ${now}. ` +
      "Run `qcp:status` on the home chain, and use the values of its current epoch.",
  );
}
