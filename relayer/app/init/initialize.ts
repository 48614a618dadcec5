import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { formatEther } from "ethers";
import { stringify } from "yaml";
import { isBsc } from "../../../protocol/chains";
import { configError } from "../../../runtime/config/settings";
import type { ChainConfig } from "../../config/config";
import { readDeploymentFile, type Deployed } from "../../config/deploymentFile";
import { ChainAccess } from "../chainAccess";
import { codeFinding } from "../doctor/contractFindings";
import { chainIdFinding } from "../doctor/endpointFindings";
import type { Finding } from "../doctor/finding";
import { providerWarnings } from "../doctor/providerWarnings";
import { candidateBlock, type CandidateBlock } from "../doctor/trustedBlockFinding";
import { parseConfig } from "../loadConfig";
import { RESERVE_GAS } from "../checks/balanceCheck";
import { enrol } from "./enrol";
import { initKey, type InitKey } from "./initKey";
import type { InitOptions } from "./initOptions";

/** The parts of the setup that differ between `relayer init` and `site init`. */
export interface Initializer {
  readonly name: "relayer" | "site";
  /** The path of the example configuration file that documents every setting. */
  readonly example: string;
  /**
   * The key whose address must be known before the contracts are deployed (`key`), and the network setting under which
   * that address is listed (`as`).
   */
  readonly enrols: { readonly key: string; readonly as: string };
  /**
   * Returns the remaining configuration settings, the amount of BNB that each key needs, and the steps that the
   * operator must take after funding the keys.
   */
  readonly prepare: (setting: {
    readonly access: ChainAccess;
    readonly contracts: Deployed["contracts"];
    readonly keyOf: (name: string) => Promise<InitKey>;
  }) => Promise<{
    readonly settings: object;
    readonly funds: readonly { readonly key: InitKey; readonly wei: bigint; readonly use: string }[];
    readonly steps: readonly string[];
  }>;
}

/** Returns the recommended gas balance in wei, which is twice the minimum that `doctor` requires. */
export const gasMoney = ({ config }: ChainAccess): bigint => 2n * RESERVE_GAS * config.maxGasPrice;

/** Formats a path for display, relative to the working directory. */
export const shown = (path: string): string => relative(".", path);

/** Returns the command-line options that a Hardhat task needs to find the deployment file. */
export const taskOptions = ({ network, deployment }: InitOptions): string =>
  `--network ${network}${deployment === undefined ? "" : ` --deployment ${deployment}`}`;

/**
 * Sets up a relayer or a site, and returns the next steps as lines to print. It sends no transactions.
 *
 * If the contracts are not deployed yet, it generates the key that the deployment needs and adds its address to the
 * network's settings. Otherwise it checks the deployment file against the RPC endpoints, generates any missing keys and
 * writes a configuration for BSC only. If a check fails, it throws CONFIG_INVALID before writing anything.
 */
export async function initialize(
  { name, example, enrols, prepare }: Initializer,
  options: InitOptions,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { network, rpc, config, deployment = `deploy/deployments/${network}.json` } = options;
  if (existsSync(config)) {
    throw configError([
      `--config: ${config} already exists. Run \`${name} doctor\` to check it, or choose another path.`,
    ]);
  }
  const folder = dirname(resolve(config));
  const keyOf = (key: string): Promise<InitKey> => initKey(folder, key);
  const keys = join(folder, "keys");
  const values = `deploy/networks/${network}.yaml`;
  if (options.deployment === undefined && !existsSync(deployment) && existsSync(values)) {
    const { address } = await keyOf(enrols.key);
    await enrol(values, enrols.as, address);
    return [
      `The deployment file ${deployment} does not exist yet. The address of the ${enrols.key} key in ` +
        `${shown(keys)}, ${address}, is now listed under ${enrols.as} in ${values}.`,
      "Commit that file, and run this command again after the deployment.",
    ];
  }
  const { chainId, contracts } = readDeploymentFile(deployment, "--deployment");
  if (contracts.Rollup === undefined || !isBsc(BigInt(chainId))) {
    throw configError([
      `--deployment: ${deployment} does not describe a BSC deployment with a rollup. Pass the home chain's ` +
        `deployment file, or copy ${example} and edit it by hand.`,
    ]);
  }
  const chainWith = (trustedBlock: string) => ({
    name: "bsc",
    deployment: relative(folder, deployment),
    rpcUrls: rpc,
    votes: { trustedBlock },
  });
  const draft = { operator: name, chains: [chainWith(`0x${"0".repeat(64)}`)] };
  const chain = parseConfig(stringify(draft), folder).chains[0] as ChainConfig;
  const block = await checkedBlock(chain, signal);

  const { settings, funds, steps } = await prepare({ access: new ChainAccess(chain), contracts, keyOf });
  const list = join(keys, `${name}-funds.json`);
  await writeFile(list, JSON.stringify(Object.fromEntries(funds.map(({ key, wei }) => [key.address, `${wei}`]))));
  const text = `# Written by \`${name} init\`. ${example} explains every key.\n`;
  // Make the file private, because an RPC URL may contain an API key.
  await writeFile(config, text + stringify({ chains: [chainWith(block.hash)], ...settings }), {
    flag: "wx",
    mode: 0o600,
  });
  const all = [
    `Compare the hash of block ${block.number} with two sources that are independent of each other and of your ` +
      `RPC providers, such as two block explorers. The ${name} trusts this block. If they do not show the hash ` +
      `below, delete ${config} and run init again with other RPC URLs:\n${block.hash}`,
    [
      "Send these amounts of BNB from any wallet, or run the task below to pay from the account in KEYSTORE:",
      ...funds.map(({ key, wei, use }) => `${formatEther(wei)} to the ${key.name} ${key.address}, for ${use}`),
      `npx hardhat fund ${taskOptions(options)} --list ${shown(list)}`,
    ].join("\n"),
    ...steps,
  ];
  return [
    `Wrote ${config}. Back up ${shown(keys)}, and store the passwords separately from the keystores. Next steps:`,
    ...all.map((step, index) => `${index + 1}. ${step.replaceAll("\n", "\n     ")}`),
    ...providerWarnings([chain]),
  ];
}

/**
 * Returns a BSC block to use as the trusted block. Throws CONFIG_INVALID unless all RPC endpoints serve the deployment
 * file's chain and agree on the block's hash, and the gateway is deployed.
 */
async function checkedBlock(chain: ChainConfig, signal: AbortSignal): Promise<CandidateBlock> {
  const demand = (findings: readonly Finding[], key: string, remedy: string): void => {
    const failed = findings.filter(({ ok }) => !ok);
    if (failed.length > 0) {
      throw configError(failed.map(({ subject, detail }) => `${key}: ${subject}: ${detail}. ${remedy}`));
    }
  };
  const chainIds = await Promise.all(chain.endpoints.map(({ url }) => chainIdFinding(chain, url, signal)));
  demand(chainIds, "--rpc", `Use a working RPC URL for chain ${chain.chainId}, or another deployment file.`);
  demand([await codeFinding(chain, "gateway", signal)], "--deployment", "Use this chain's deployment file.");
  return candidateBlock(chain, signal).catch((error: Error) => {
    throw configError([`--rpc: ${error.message}`], error);
  });
}
