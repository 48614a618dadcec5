import { resolve } from "node:path";
import * as z from "zod";
import { chainFrom } from "../../relayer/app/loadConfig";
import { chainSchema } from "../../relayer/config/chainSchema";
import type { ChainConfig } from "../../relayer/config/config";
import { readDeploymentFile, type Deployed } from "../../relayer/config/deploymentFile";
import { httpUrl, publicHttpUrl } from "../../relayer/config/valueSchemas";
import { addressSetting } from "../../runtime/config/values";
import { label } from "./sharedSettings";

export const siteChainSchema = chainSchema.extend({
  deployment: chainSchema.shape.deployment.meta({ example: "deploy/deployments/bscTestnet.json" }),
  rpcUrls: chainSchema.shape.rpcUrls.meta({
    description:
      "RPC endpoints of this chain. With only one RPC provider, its outage stops all games, and `doctor` warns. " +
      "The indexer needs a majority of the providers, so it takes three to keep it running too. That majority " +
      "must serve eth_getLogs, and at least one provider must serve eth_getProof by block number. " +
      "docs/guides/deploy/rpc-providers.md lists providers that document both. None of them has been tried on " +
      "the public testnet.",
    example: ["https://rpc.one.example", "https://rpc.two.example"],
  }),
  title: label.optional().meta({
    description: "The chain's name, which is passed to users' wallets. BSC and its testnet do not need it.",
    example: "opBNB",
  }),
  nativeSymbol: label.optional().meta({
    description:
      "The symbol of the native token, which is passed to users' wallets. BSC and its testnet do not need it.",
    example: "BNB",
  }),
  walletRpc: publicHttpUrl.optional().meta({
    description: "A public RPC URL, which is passed to users' wallets. BSC and its testnet do not need it.",
    example: "https://rpc.public.example",
  }),
  visitorRpcUrl: httpUrl.optional().meta({
    description:
      "RPC endpoint for the calls that visitors cause. Defaults to the last provider in `rpcUrls` that the " +
      "sequencer can do without. See docs/guides/operate/host-site.md#choose-the-visitors-rpc-provider.",
    example: "https://rpc.visitors.example",
  }),
  lockboxes: z
    .array(addressSetting)
    .prefault([])
    .describe("Addresses of lockboxes to index in addition to those in the deployment file."),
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
