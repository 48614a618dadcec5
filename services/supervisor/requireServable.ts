import { checkableContracts } from "../../protocol/releases/codeMismatch";
import { checkData } from "../../runtime/backup/checkData";
import { checkContracts, type ContractCheck } from "../../runtime/chain/contractCheck";
import type { SiteConfig } from "./siteConfig";
import { machineData } from "./storage/siteData";
import { requireOrigin } from "./config/siteOrigins";

/**
 * Checks that this release can serve a site's contracts and the stores of this machine, before any service changes one.
 * If a chain is unreachable, the services that follow it or send to it check it when it is back.
 * @returns The outcome for each of the site's chains.
 * @throws The errors of `requireOrigin`, `checkContracts` and `checkData`.
 */
export async function requireServable(site: SiteConfig, signal: AbortSignal): Promise<readonly ContractCheck[]> {
  requireOrigin(site, site.chains[0].chainId);
  const checks = site.chains.map((chain) => checkContracts(chain, checkableContracts(chain.deploymentFile), signal));
  const outcomes = await Promise.all(checks);
  await checkData(await machineData(site));
  return outcomes;
}
