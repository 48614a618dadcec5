import { existsSync } from "node:fs";
import { cp, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { ZeroHash, formatEther } from "ethers";
import { stringify } from "yaml";
import { isBsc, nativeSymbolOf } from "../../../protocol/chains";
import { recentEpochBlock } from "../../../runtime/chain/finality/recentEpochBlock";
import { configError } from "../../../runtime/config/settings";
import { exampleConfigLink, programCommand, taskCommand } from "../../../runtime/hints";
import { keepOutOfGit } from "../../../sdk/store/gitIgnore";
import { readDeploymentFile, type Deployed } from "../../config/deploymentFile";
import { ChainAccess } from "../chainAccess";
import { probeOptionsOf } from "../doctor/endpointFindings";
import { RESERVE_GAS } from "../checks/balanceCheck";
import { checkChain, type CheckedChain } from "./checkChain";
import { shown, taskOptions } from "./commandText";
import { enrol } from "./enrol";
import { initKey, type InitKey } from "./initKey";
import type { InitOptions } from "./initOptions";
import { IS_PACKAGE, PRODUCT_FOLDER, deployFolderOf } from "../../../runtime/installation";

/** The parts of the setup that differ between `relayer init` and `site init`. */
export interface Initializer {
  readonly name: "relayer" | "site";
  /**
   * The key whose address must be known before the contracts are deployed (`key`), and the network setting under which
   * that address is listed (`as`). Without one, the contracts must be deployed already.
   */
  readonly enrols?: { readonly key: string; readonly as: string };
  /** Returns settings of the home chain that replace the defaults. */
  readonly homeSettings?: (chainId: bigint) => object;
  /**
   * Returns the remaining configuration settings, the amount of BNB that each key needs, and the steps that the
   * operator must take after funding the keys. It must finish any checks of its own before it calls `keyOf`.
   */
  readonly prepare: (setting: {
    readonly access: ChainAccess;
    readonly contracts: Deployed["contracts"];
    readonly keyOf: (name: string) => Promise<InitKey>;
  }) => Promise<{
    /** The chains to configure besides the home chain. */
    readonly remotes?: readonly CheckedChain[];
    readonly settings: object;
    readonly funds: readonly { readonly key: InitKey; readonly wei: bigint; readonly use: string }[];
    readonly steps: readonly string[];
  }>;
}

/** Returns the recommended gas balance in wei, which is twice the minimum that `doctor` requires. */
export const gasMoney = ({ config }: ChainAccess): bigint => 2n * RESERVE_GAS * config.maxGasPrice;

/** Writes the amount of wei that each key needs to a file that the `fund` task reads. */
export function writeFundingList(path: string, funds: readonly { key: InitKey; wei: bigint }[]): Promise<void> {
  return writeFile(path, JSON.stringify(Object.fromEntries(funds.map(({ key, wei }) => [key.address, `${wei}`]))));
}

/**
 * Sets up a relayer or a site, and returns the next steps as lines to print. It sends no transactions.
 *
 * If the contracts are not deployed yet, it generates the key that the deployment needs and adds its address to the
 * network's settings. Otherwise it checks the deployment file against the RPC endpoints, generates any missing keys and
 * writes a configuration file. If a check fails, it throws CONFIG_INVALID before writing anything.
 */
export async function initialize(
  { name, enrols, homeSettings, prepare }: Initializer,
  options: InitOptions,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const deployFolder = deployFolderOf(".");
  const { network, rpc, config, deployment = `${deployFolder}/deployments/${network}.json` } = options;
  const example = exampleConfigLink(name);
  if (existsSync(config)) {
    throw configError([
      `--config: ${config} already exists. Run \`${programCommand(name, "doctor")}\` to check it, or choose ` +
        "another path.",
    ]);
  }
  const folder = dirname(resolve(config));
  const keyOf = (key: string): Promise<InitKey> => initKey(folder, key);
  const keys = join(folder, "keys");
  const values = `${deployFolder}/networks/${network}.yaml`;
  const defaults = join(PRODUCT_FOLDER, `deploy/networks/${network}.yaml`);
  const hasValues = existsSync(values) || (IS_PACKAGE && existsSync(defaults));
  if (enrols !== undefined && options.deployment === undefined && !existsSync(deployment) && hasValues) {
    // The package's own file must not change, so the project gets a copy.
    if (!existsSync(values)) await cp(defaults, values);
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
  const entryOf = (rpcUrls: readonly string[]) => ({
    name: "bsc",
    deployment: relative(folder, deployment),
    rpcUrls,
    votes: { trustedBlock: ZeroHash },
    ...homeSettings?.(BigInt(chainId)),
  });
  const given = { urls: rpc, entryOf, folder, rpcOption: "--rpc", fileOption: "--deployment", user: name };
  const home = await checkChain(given, signal);
  const block = await recentEpochBlock(probeOptionsOf(home.chain), signal).catch((error: Error) => {
    throw configError([`--rpc: ${error.message}`], error);
  });

  const access = new ChainAccess(home.chain);
  const { remotes = [], settings, funds, steps } = await prepare({ access, contracts, keyOf });
  const chains = [{ ...home.entry, votes: { trustedBlock: block.hash } }, ...remotes.map(({ entry }) => entry)];
  const list = join(keys, `${name}-funds.json`);
  await writeFundingList(list, funds);
  const text = `# Written by \`${name} init\`. ${example} explains every key.\n`;
  // Make the file private, because an RPC URL may contain an API key.
  keepOutOfGit(config);
  await writeFile(config, text + stringify({ chains, ...settings }), {
    flag: "wx",
    mode: 0o600,
  });
  const symbol = nativeSymbolOf(home.chain.chainId);
  const all = [
    `Compare the hash of block ${block.number} with two sources that are independent of each other and of your ` +
      `RPC providers, such as two block explorers. The ${name} trusts this block. If they do not show the hash ` +
      `below, delete ${config} and run init again with other RPC URLs:\n${block.hash}`,
    [
      `Send these amounts of ${symbol} from any wallet, or run the task below to pay from the account in KEYSTORE:`,
      ...funds.map(({ key, wei, use }) => `${formatEther(wei)} to the ${key.name} ${key.address}, for ${use}`),
      `${taskCommand("fund")} ${taskOptions(options)} --list ${shown(list)}`,
    ].join("\n"),
    ...steps,
  ];
  return [
    `Wrote ${config}. Back up ${shown(keys)}, and store the passwords separately from the keystores. Next steps:`,
    ...all.map((step, index) => `${index + 1}. ${step.replaceAll("\n", "\n     ")}`),
    ...[home, ...remotes].flatMap(({ warnings }) => warnings),
  ];
}
