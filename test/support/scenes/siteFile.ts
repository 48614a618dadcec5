import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { stringify } from "yaml";
import { SERVICE_LIST } from "../../../services/supervisor/services";
import { loadSiteConfig, type SiteConfig } from "../../../services/supervisor/siteConfig";
import { temporaryFolder } from "../temporaryFolder";

// In tests, `import()` cannot load TypeScript.
for (const service of SERVICE_LIST) {
  if (service.loadStorage === undefined) continue;
  const { name } = service.declaration;
  service.loadStorage = async () => createRequire(__filename)(`../../../services/${name}/${name}Data`);
}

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
