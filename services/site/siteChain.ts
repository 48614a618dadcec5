import { resolve } from "node:path";
import * as z from "zod";
import { chainFrom } from "../../relayer/app/loadConfig";
import type { ChainConfig } from "../../relayer/config/config";
import { documentSchema, httpUrl, publicHttpUrl } from "../../relayer/config/configSchema";
import { readDeploymentFile, type Deployed } from "../../relayer/config/deploymentFile";
import { addressSetting } from "../../runtime/config/values";
import { label } from "./sharedSettings";

export const siteChainSchema = documentSchema.shape.chains.element.extend({
  title: label.optional(),
  nativeSymbol: label.optional(),
  walletRpc: publicHttpUrl.optional(),
  visitorRpcUrl: httpUrl.optional(),
  lockboxes: z.array(addressSetting).default([]),
});

type ChainSettings = z.output<typeof siteChainSchema>;

/** A site's configuration of one chain, with the chain's deployment file. */
export interface SiteChain
  extends ChainConfig, Pick<ChainSettings, "title" | "nativeSymbol" | "walletRpc" | "visitorRpcUrl"> {
  readonly deploymentFile: Deployed;
}

/**
 * Completes a chain's configuration with the data from its deployment file. `at` is the chain's position in the
 * configuration file.
 */
export function siteChainOf({ deployment, ...given }: ChainSettings, at: number, folder: string): SiteChain {
  const deploymentFile = readDeploymentFile(resolve(folder, deployment), `chains.${at}.deployment`);
  return {
    ...given,
    ...chainFrom({ ...given, chainId: BigInt(deploymentFile.chainId), contracts: deploymentFile.contracts }),
    deploymentFile,
  };
}
