import { globSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { isMap, visit } from "yaml";
import * as z from "zod";
import { isBsc } from "../../../protocol/chains";
import { yamlTree } from "../../../protocol/input/document";
import { cleanText } from "../../../protocol/input/text";
import { readUserText } from "../../../sdk/store/userFile";
import { readDeploymentFile } from "../../config/deploymentFile";
import { chainIdOfName, homeNetworkOf, type HomeNetwork, type NetworkUse } from "./homeNetwork";

const chainsSchema = z.object({ chains: z.array(z.object({ deployment: z.string() })) });

/** A configuration file of a relayer or a site. */
export interface ConfiguredUse extends NetworkUse {
  /** The absolute paths of its keystores. */
  readonly keystores: readonly string[];
  /** The addresses of its keys in remote signers, in lower case. */
  readonly remoteKeys: readonly string[];
}

/** Returns the networks of the configuration files in a folder. It skips all other files, and needs no valid settings. */
export const configuredUses = (folder: string): readonly ConfiguredUse[] =>
  globSync("*.{yaml,yml}", { cwd: folder }).flatMap((name) => useIn(folder, name) ?? []);

function useIn(folder: string, name: string): ConfiguredUse | undefined {
  const source = join(folder, name);
  const settings = readLeniently(source);
  if (settings === undefined) return undefined;
  const [network] = settings.deployments.flatMap((path) => networkAt(resolve(folder, path)) ?? []);
  const keystores = settings.keystores.map((path) => resolve(folder, path));
  return network && { ...network, source, keystores, remoteKeys: settings.remoteKeys };
}

function readLeniently(
  path: string,
): Record<"deployments" | "keystores" | "remoteKeys", readonly string[]> | undefined {
  try {
    const document = yamlTree(readUserText(path, "document"));
    const { chains } = chainsSchema.parse(document.toJS());
    const keystores: string[] = [];
    const remoteKeys: string[] = [];
    visit(document, (_, node) => {
      if (!isMap(node)) return;
      if (node.has("keystore")) keystores.push(String(node.get("keystore")));
      if (node.has("rpc")) remoteKeys.push(cleanText(String(node.get("address"))).toLowerCase());
    });
    return { deployments: chains.map(({ deployment }) => deployment), keystores, remoteKeys };
  } catch {
    return undefined;
  }
}

/** Returns the network of a home chain's deployment file. If the file is gone, its name may still tell the chain. */
function networkAt(path: string): HomeNetwork | undefined {
  try {
    const { chainId, contracts } = readDeploymentFile(path, "deployment");
    const isHome = contracts.ValidatorRegistry !== undefined;
    return isHome ? homeNetworkOf(BigInt(chainId), contracts.Gateway.address) : undefined;
  } catch {
    const chainId = chainIdOfName(basename(path, ".json"));
    return chainId !== undefined && isBsc(chainId) ? { chainId } : undefined;
  }
}
