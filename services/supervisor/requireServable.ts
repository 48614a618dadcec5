import { checkableContracts } from "../../protocol/releases/codeMismatch";
import { checkData } from "../../runtime/backup/checkData";
import { checkContracts } from "../../runtime/chain/contractCheck";
import type { SiteConfig } from "./siteConfig";
import { machineData } from "./siteData";

/**
 * Checks that this release can serve a site's contracts and the stores of this machine, before any service changes one.
 * The indexer reads every contract. If a chain is unreachable, the services that send check it when it is back.
 * @throws The errors of `checkContracts` and `checkData`.
 */
export async function requireServable(site: SiteConfig, signal: AbortSignal): Promise<void> {
  await Promise.all(
    site.chains.map((chain) => checkContracts(chain, checkableContracts(chain.deploymentFile), signal)),
  );
  await checkData(machineData(site));
}
