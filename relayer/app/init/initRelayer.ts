import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { formatEther } from "ethers";
import { stringify } from "yaml";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { isBsc } from "../../../protocol/chains";
import { refuse } from "../../../runtime/config/settings";
import type { ChainConfig } from "../../config/config";
import { readRecord } from "../../config/deploymentRecord";
import type { PosterView } from "../../layer2/contract/rollupCalls";
import { ChainAccess } from "../chainAccess";
import { codeFinding } from "../doctor/contractFindings";
import { chainIdFinding } from "../doctor/endpointFindings";
import type { Finding } from "../doctor/finding";
import { candidateBlock, type CandidateBlock } from "../doctor/trustedBlockFinding";
import { parseConfig } from "../loadConfig";
import { RESERVE_GAS } from "../monitor";
import { initKey, type InitKey } from "./initKey";

/** Options of `relayer init`. Paths are relative to the working directory. */
export interface InitOptions {
  readonly role: "operator" | "sequencer";
  /** Name of the network in tasks. */
  readonly network: string;
  /** The record; default: `deploy/deployments/<network>.json`. */
  readonly deployment?: string;
  /** URLs of BSC's endpoints. */
  readonly rpc: readonly string[];
  /** Public URL of this process; an operator needs one. */
  readonly endpoint?: string | undefined;
  /** File to write. Keys and data go beside it. */
  readonly config: string;
}

/** A role's part of the file, and what its operator does before the first start. */
interface Prepared {
  readonly settings: object;
  readonly steps: readonly string[];
}

interface Setting {
  readonly options: InitOptions;
  readonly folder: string;
  readonly access: ChainAccess;
  /** Address of the contract that takes the role's deposit. */
  readonly contract: string;
  readonly signal: AbortSignal;
}

/** Gas that covers an owner's pledge and registration. */
const REGISTRATION_GAS = 1_500_000n;
const HEADING = "# Written by `relayer init`. relayer/config.example.yaml explains every key.\n";

/**
 * Checks the record against the endpoints, then makes the missing keys and a configuration for BSC alone. Sends nothing.
 * Returns the next steps as lines. Throws CONFIG_INVALID before anything is written.
 */
export async function initRelayer(options: InitOptions, signal: AbortSignal): Promise<readonly string[]> {
  const { role, network, rpc, endpoint, config, deployment = `deploy/deployments/${network}.json` } = options;
  if (existsSync(config)) throw refuse([`--config: ${config} exists: relayer doctor checks it; or name another file`]);
  if (role === "operator" && endpoint === undefined) {
    throw refuse(["--endpoint: give the public URL of this relayer, at which the others collect its signatures"]);
  }
  const { chainId, contracts } = readRecord(deployment, "--deployment");
  const contract = (role === "operator" ? contracts.NodeStaking : contracts.Rollup)?.address;
  if (contract === undefined || !isBsc(BigInt(chainId))) {
    throw refuse([`--deployment: ${deployment} is of no home chain on BSC: name one, or copy config.example.yaml`]);
  }
  const folder = dirname(resolve(config));
  const chainWith = (trustedBlock: string) => ({
    ...{ name: "bsc", deployment: relative(folder, deployment) },
    ...{ endpoints: rpc, votes: { trustedBlock } },
  });
  const draft = { operator: role, chains: [chainWith(`0x${"0".repeat(64)}`)], api: { publicEndpoint: endpoint } };
  const chain = parseConfig(stringify(draft), folder).chains[0] as ChainConfig;
  const block = await checkedBlock(chain, signal);

  const prepare = role === "operator" ? prepareOperator : prepareSequencer;
  const { settings, steps } = await prepare({ options, folder, access: new ChainAccess(chain), contract, signal });
  const file = { operator: role, send: true, chains: [chainWith(block.hash)], ...settings };
  // The URL of an endpoint may contain an API key.
  await writeFile(config, HEADING + stringify({ ...file, peers: { fromRegistry: true } }), { flag: "wx", mode: 0o600 });
  const all = [
    `Compare the hash of block ${block.number} at two places that depend neither on each other nor on your endpoints, such as ` +
      `two explorers. The relayer trusts this block; if the hash differs, delete ${config} and use other endpoints:\n${block.hash}`,
    ...steps,
    `Start it within four days, and check it:\nnode --import tsx relayer/cli.ts run --config ${config}\n` +
      `npm run relayer -- doctor --config ${config}`,
  ];
  return [
    `Wrote ${config}. Back up ${relative(".", join(folder, "keys"))}, passwords apart from keystores. Then:`,
    ...all.map((step, index) => `${index + 1}. ${step.replaceAll("\n", "\n     ")}`),
  ];
}

/** Returns the block to trust, if all endpoints serve the record's chain and show that block. */
async function checkedBlock(chain: ChainConfig, signal: AbortSignal): Promise<CandidateBlock> {
  const demand = (findings: readonly Finding[], key: string, remedy: string): void => {
    const failed = findings.filter(({ ok }) => !ok);
    if (failed.length > 0)
      throw refuse(failed.map(({ subject, detail }) => `${key}: ${subject}: ${detail}: ${remedy}`));
  };
  const chainIds = await Promise.all(chain.endpoints.map(({ url }) => chainIdFinding(chain, url, signal)));
  demand(chainIds, "--rpc", `name an endpoint of chain ${chain.chainId}, or another record`);
  demand([await codeFinding(chain, "gateway", signal)], "--deployment", "name the record of this chain's deployment");
  return candidateBlock(chain, signal).catch((error: Error) => {
    throw refuse([`--rpc: ${error.message}`], error);
  });
}

async function prepareOperator(setting: Setting): Promise<Prepared> {
  const { options, folder, access, contract, signal } = setting;
  const price = (await access.view(NODE_STAKING, contract, "CORE_PRICE", [], signal)) as bigint;
  const keyOf = (name: string): Promise<InitKey> => initKey(join(folder, "keys"), name);
  const [owner, signer, sender] = [await keyOf("owner"), await keyOf("signer"), await keyOf("sender")];
  const { maxGasPrice } = access.config;
  const password = signer.passwordFile === undefined ? "" : ` --password-file ${shown(signer.passwordFile)}`;
  return {
    settings: {
      roles: { attestor: true, deliverer: true },
      ...{ signer: sourceOf(signer, folder), sender: sourceOf(sender, folder) },
      store: { sqlite: "data/relayer.sqlite" },
      api: { host: "127.0.0.1", port: 7_400, publicEndpoint: options.endpoint },
    },
    steps: [
      `Send BNB:\n${formatEther(price + maxGasPrice * REGISTRATION_GAS)} to the owner ${owner.address}, ` +
        `which pledges ${formatEther(price)} for two years\n${formatEther(gasMoney(access))} to the sender ${sender.address}, for gas`,
      `Pledge and register, then move the owner's key off this machine:\n${taskOf("validator:register", owner, options)} ` +
        `--endpoint ${options.endpoint} --keystore ${shown(signer.keystore)}${password}`,
    ],
  };
}

async function prepareSequencer({ options, folder, access, contract, signal }: Setting): Promise<Prepared> {
  const bond = (await access.view(ROLLUP, contract, "BOND", [], signal)) as bigint;
  const sender = await initKey(join(folder, "keys"), "sequencer");
  const { sequencer } = (await access.view(ROLLUP, contract, "posterOf", [sender.address], signal)) as PosterView;
  return {
    // Files and port differ from an operator's, so that both run from one folder.
    settings: {
      roles: { sequencer: true },
      sender: sourceOf(sender, folder),
      rollup: { directory: "data/sequencer-state" },
      store: { sqlite: "data/sequencer.sqlite" },
      api: { host: "127.0.0.1", port: 7_410, publicEndpoint: options.endpoint, proxies: ["127.0.0.1"] },
    },
    steps: [
      ...(sequencer ? [] : [`Let ROLLUP_ADMIN admit ${sender.address} (setSequencer): it is no sequencer yet.`]),
      `Send BNB:\n${formatEther(bond + gasMoney(access))} to the sequencer ${sender.address}, whose bond is ${formatEther(bond)}`,
      `Pay the bond:\n${taskOf("layer2:bond", sender, options)}`,
    ],
  };
}

/** Twice the balance below which `doctor` fails. */
const gasMoney = ({ config }: ChainAccess): bigint => 2n * RESERVE_GAS * config.maxGasPrice;

const shown = (path: string): string => relative(".", path);

const sourceOf = ({ keystore, passwordFile }: InitKey, folder: string): object => ({
  keystore: relative(folder, keystore),
  passwordFile: passwordFile && relative(folder, passwordFile),
});

/** Returns the command of a task that sends from `key`. */
function taskOf(name: string, { keystore, passwordFile }: InitKey, { network, deployment }: InitOptions): string {
  return [
    `KEYSTORE=${shown(keystore)}`,
    ...(passwordFile === undefined ? [] : [`KEYSTORE_PASSWORD_FILE=${shown(passwordFile)}`]),
    `npx hardhat ${name} --network ${network}`,
    ...(deployment === undefined ? [] : [`--deployment ${deployment}`]),
  ].join(" ");
}
