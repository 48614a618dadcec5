import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { loadSiteConfig, type SiteConfig } from "../../../services/supervisor/siteConfig";
import { temporaryFolder } from "../temporaryFolder";

/** Writes a site's file beside a page, and loads it. */
export function siteOf(file: object, folder = temporaryFolder("site-"), env: NodeJS.ProcessEnv = {}): SiteConfig {
  writeFileSync(join(folder, "paths.json"), "[]");
  writeFileSync(join(folder, "site.yaml"), stringify(file));
  return loadSiteConfig(join(folder, "site.yaml"), env);
}

/** Hardhat's chain in a site's file. */
export const hardhatChain = (deployment: string, rpcUrl: string): object => ({
  name: "home",
  deployment,
  rpcUrls: [rpcUrl],
  finality: "latest",
  pollMs: 50,
  title: "Home",
  nativeSymbol: "BNB",
  walletRpc: rpcUrl,
});
