import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { writeDeploymentFile } from "../deploymentFile";
import { accountOf } from "../localAccounts";
import { hardhatChain, siteOf } from "./siteFile";

const CONTRACTS = ["Rollup", "RollupVault", "ValidatorRegistry", "GameAssets", "GameQuests"];

/** Returns the directory of the sequencer's log. */
export const logOf = (site: SiteConfig): string => site.sequencer!.rollup!.sequencer!.directory;

/** Configures a site with every service that stores data. Without the URLs of databases, it uses files. */
export function configured(folder: string, postgres?: string, ofSequencer?: string, takeOver = false): SiteConfig {
  const addresses = CONTRACTS.map((name, at) => [name, `0x${`${at + 1}`.repeat(40)}`] as const);
  const deployment = writeDeploymentFile(31_337, Object.fromEntries(addresses));
  const sender = (index: number) => ({ privateKey: accountOf(index).privateKey });
  const services = {
    sponsor: { sender: sender(2) },
    keeper: { sender: sender(3) },
    sequencer: { sender: sender(1), postgres: ofSequencer, takeOver },
  };
  return siteOf({ chains: [hardhatChain(deployment, "http://127.0.0.1:1")], postgres, ...services }, folder);
}
