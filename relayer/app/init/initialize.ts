import { existsSync } from "node:fs";
import { cp, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { ZeroHash, formatEther } from "ethers";
import { stringify } from "yaml";
import { isBsc, nativeSymbolOf } from "../../../protocol/chains";
import { recentEpochBlock } from "../../../runtime/chain/finality/recentEpochBlock";
import { configError } from "../../../runtime/config/settings";
import { createPrivateFile } from "../../../runtime/files/operatorFiles";
import { exampleConfigLink, programCommand, taskCommand } from "../../../runtime/hints";
import { keepOutOfGit } from "../../../sdk/store/gitIgnore";
import { readDeploymentFile, type Deployed } from "../../config/deploymentFile";
import { ChainAccess } from "../chainAccess";
import { probeOptionsOf } from "../doctor/endpointFindings";
import { RESERVE_GAS } from "../../../runtime/txManager/fees/gasLimit";
import { checkChain, type CheckedChain } from "./checkChain";
import { shown, taskOptions } from "./commandText";
import { enrol } from "./enrol";
import { initKey, type InitKey } from "./initKey";
import type { InitOptions } from "./initOptions";
import { IS_PACKAGE, PRODUCT_FOLDER, deployFolderOf, trialDeploymentPath } from "../../../runtime/installation";
import { chainIdOfName, homeNetworkOf, type HomeNetwork } from "../homeNetwork/homeNetwork";
import { markKey } from "../homeNetwork/networkMarks";
import { requireFolderOf, requireUndeployedFolder } from "./folderNetwork";

/** Returns the key with this name, creating it if necessary, and records the network that it serves. */
export type KeyOf = (name: string) => Promise<InitKey>;

/** An account, whose key may be on another machine. */
export type Account = Pick<InitKey, "name" | "address">;

/** The parts of the setup that differ between `relayer init` and `site init`. */
export interface Initializer {
  readonly name: "relayer" | "site";
  /**
   * The key whose address must be known before the contracts are deployed (`key`), and the network setting under which
   * that address is listed (`as`). Without one, the contracts must be deployed already.
   */
  readonly enrols?: {
    readonly key: string;
    readonly as: string;
    /** Returns the address if the key is on another machine. `chainId` is undefined if the network's name has none. */
    readonly addressOn?: (chainId: bigint | undefined) => string | undefined;
  };
  /** True if the keys sign nothing that can be slashed, so that they may outlive a trial and serve the next one. */
  readonly outlivesTrials?: boolean;
  /** Returns settings of the home chain that replace the defaults. */
  readonly homeSettings?: (chainId: bigint) => object;
  /**
   * Returns the remaining configuration settings, the amount of BNB that each key needs, and the steps that the
   * operator must take after funding the keys. It must finish any checks of its own before it calls `keyOf`.
   */
  readonly prepare: (setting: {
    readonly access: ChainAccess;
    readonly contracts: Deployed["contracts"];
    readonly keyOf: KeyOf;
  }) => Promise<{
    /** The chains to configure besides the home chain. */
    readonly remotes?: readonly CheckedChain[];
    readonly settings: object;
    readonly funds: readonly { readonly key: Account; readonly wei: bigint; readonly use: string }[];
    readonly steps: readonly string[];
  }>;
}

/** Returns the recommended gas balance in wei, which is twice the minimum that `doctor` requires. */
export const gasMoney = ({ config }: ChainAccess): bigint => 2n * RESERVE_GAS * config.maxGasPrice;

/** Writes the amount of wei that each key needs to a file that the `fund` task reads. */
export function writeFundingList(path: string, funds: readonly { key: Account; wei: bigint }[]): Promise<void> {
  keepOutOfGit(path);
  return writeFile(path, JSON.stringify(Object.fromEntries(funds.map(({ key, wei }) => [key.address, `${wei}`]))));
}

function defaultDeployment(network: string): string {
  if (network === "trial") return relative(".", trialDeploymentPath(process.env));
  return `${deployFolderOf(".")}/deployments/${network}.json`;
}

const keysFor =
  (folder: string, network: HomeNetwork | undefined): KeyOf =>
  async (name) => {
    const key = await initKey(folder, name);
    if (network !== undefined) markKey(dirname(key.keystore), key, network);
    return key;
  };

/**
 * Sets up a relayer or a site, and returns the next steps as lines to print. It sends no transactions.
 *
 * If the contracts are not deployed yet, it adds the account that the deployment needs to the network's settings.
 * Otherwise it checks the deployment file against the RPC endpoints, generates any missing keys and writes a
 * configuration file. If a check fails, or the folder serves another network, it throws CONFIG_INVALID before writing
 * anything.
 */
export async function initialize(
  { name, enrols, outlivesTrials, homeSettings, prepare }: Initializer,
  options: InitOptions,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const deployFolder = deployFolderOf(".");
  const { network, rpc, config, deployment = defaultDeployment(network) } = options;
  const example = exampleConfigLink(name);
  if (existsSync(config)) {
    throw configError([
      `--config: ${config} already exists. Run \`${programCommand(name, "doctor")}\` to check it, or choose ` +
        "another path.",
    ]);
  }
  const folder = dirname(resolve(config));
  const at = { folder, parameters: `${deployFolder}/networks` };
  const keys = join(folder, "keys");
  const values = `${at.parameters}/${network}.yaml`;
  const defaults = join(PRODUCT_FOLDER, `deploy/networks/${network}.yaml`);
  const hasValues = existsSync(values) || (IS_PACKAGE && existsSync(defaults));
  if (enrols !== undefined && options.deployment === undefined && !existsSync(deployment) && hasValues) {
    const chainId = chainIdOfName(network);
    await requireUndeployedFolder(at, chainId, network);
    const keyOf = keysFor(folder, chainId === undefined ? undefined : { chainId });
    const given = enrols.addressOn?.(chainId);
    const address = given ?? (await keyOf(enrols.key)).address;
    // The package's own file must not change, so the project gets a copy.
    if (!existsSync(values)) await cp(defaults, values);
    await enrol(values, enrols.as, address);
    return [
      `The deployment file ${deployment} does not exist yet. The address of the ${enrols.key} key` +
        `${given === undefined ? ` in ${shown(keys)}` : ""}, ${address}, is now listed under ${enrols.as} in ${values}.`,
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
  const deployed = homeNetworkOf(BigInt(chainId), contracts.Gateway.address);
  const served = outlivesTrials === true && network === "trial" ? { chainId: deployed.chainId } : deployed;
  await requireFolderOf(at, served);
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
  const keyOf = keysFor(folder, served);
  const { remotes = [], settings, funds, steps } = await prepare({ access, contracts, keyOf });
  const chains = [{ ...home.entry, votes: { trustedBlock: block.hash } }, ...remotes.map(({ entry }) => entry)];
  const list = join(keys, `${name}-funds.json`);
  await writeFundingList(list, funds);
  const text = `# Written by \`${name} init\`. ${example} explains every key.\n`;
  // Make the file private, because an RPC URL may contain an API key.
  keepOutOfGit(config);
  const isCreated = await createPrivateFile(config, text + stringify({ chains, ...settings }));
  if (!isCreated) throw configError([`${config} was created by another command in the meantime, and is unchanged.`]);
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
