import { basename, dirname, join } from "node:path";
import { BSC_CHAIN_ID, isBsc } from "../../../protocol/chains";
import { addressOf, keystoreAddress, type KeySource } from "../../../runtime/config/keystore";
import { configError } from "../../../runtime/config/settings";
import { documentLink, programCommand } from "../../../runtime/hints";
import type { Log } from "../../../runtime/log/log";
import { passwordFileOf } from "../../../runtime/secrets/passwordFile";
import type { Prompt } from "../../../runtime/secrets/passwordPrompt";
import type { RelayerConfig } from "../../config/config";
import { configuredUses } from "./configuredUses";
import { describeHomeNetwork, homeNetworkOf, isOtherNetwork, type HomeNetwork, type NetworkUse } from "./homeNetwork";
import { markKey, marksOf } from "./networkMarks";
import { storedUses } from "./storedUses";

/** A signing key that may serve the configured network. */
export interface CheckedSigner {
  readonly setting: "signer" | "nextSigner";
  readonly address: string;
  readonly network: HomeNetwork;
  /** The name of its mark, and the folders for the mark in order of preference. */
  readonly name: string;
  readonly folders: readonly string[];
  /** Explains that another network's configuration names the key too, and what to do. */
  readonly warning: string | undefined;
}

/**
 * Checks that the signing keys serve no other network. It changes nothing.
 * @param prompt Asks for the password of a keystore that has neither an address nor a password file.
 * @throws CONFIG_INVALID if a key is marked for another network, or has no mark and was set up for another one.
 */
export async function checkSignerNetworks(config: RelayerConfig, prompt?: Prompt): Promise<readonly CheckedSigner[]> {
  const { chains, roles } = config;
  const home = chains.find(({ registry }) => registry !== undefined) ?? chains.find(({ chainId }) => isBsc(chainId));
  if (home === undefined || !(roles.attestor || roles.certifier)) return [];
  const network = homeNetworkOf(home.chainId, home.gateway);
  const checked: CheckedSigner[] = [];
  for (const setting of ["signer", "nextSigner"] as const) {
    const source = config[setting];
    // A key in plain text is accepted only on local chains.
    if (source === undefined || "privateKey" in source) continue;
    checked.push(await check(config, setting, source, await addressOf(source, prompt), network));
  }
  return checked;
}

async function check(
  config: RelayerConfig,
  setting: CheckedSigner["setting"],
  source: KeySource,
  address: string,
  network: HomeNetwork,
): Promise<CheckedSigner> {
  const folders = markFolders(config, source);
  const marks = folders.flatMap((folder) => marksOf(folder, address));
  const configured = await otherConfigurations(config.directory, address, network);
  const other =
    marks.length > 0
      ? marks.find((mark) => isOtherNetwork(mark, network))
      : await earlierUse(config, network, configured);
  if (other !== undefined) throw refusal(setting, address, network, other);
  const name = "keystore" in source ? basename(source.keystore, ".json") : address;
  const guide = documentLink("docs/guides/operate/maintenance.md#replace-the-signing-key");
  const [sharing] = configured;
  const warning =
    sharing &&
    `${sharing.source} uses this key for ${describeHomeNetwork(sharing)}, where its signatures can get this ` +
      `validator slashed. Delete that file. If it has ever run, replace the key: ${guide}`;
  return { setting, address, network, name, folders, warning };
}

/** A mark belongs next to the key. Containers and systemd units make that folder read-only, but not that of the data. */
function markFolders({ directory, store }: RelayerConfig, source: KeySource): readonly string[] {
  const ofKey = "keystore" in source ? dirname(source.keystore) : join(directory, "keys");
  const ofData = "sqlite" in store ? dirname(store.sqlite) : join(directory, "data");
  return [ofKey, ofData];
}

/** Returns the configuration files in a folder that use a key for another network. */
async function otherConfigurations(folder: string, key: string, network: HomeNetwork): Promise<readonly NetworkUse[]> {
  const found: NetworkUse[] = [];
  for (const use of configuredUses(folder).filter((each) => isOtherNetwork(each, network))) {
    const reading = use.keystores.map((path) => keystoreAddress(path, passwordFileOf(path)).catch(() => undefined));
    const addresses = await Promise.all(reading);
    if (addresses.includes(key) || use.remoteKeys.includes(key.toLowerCase())) found.push(use);
  }
  return found;
}

/**
 * Returns the reason why a key without a mark cannot adopt a network. A relayer that already serves the network keeps
 * running, because stopping would get it jailed. Only a key that also serves the mainnet is always left to the mainnet.
 */
async function earlierUse(
  { store, chains }: RelayerConfig,
  network: HomeNetwork,
  configured: readonly NetworkUse[],
): Promise<NetworkUse | undefined> {
  const remotes = chains.map(({ chainId }) => chainId).filter((chainId) => chainId !== network.chainId);
  const stored = (await storedUses(store)).filter(({ chainId }) => !remotes.includes(chainId));
  const others = [...configured, ...stored.filter((use) => isOtherNetwork(use, network))];
  const isServing = stored.some((use) => !isOtherNetwork(use, network));
  if (!isServing) return others[0];
  return network.chainId === BSC_CHAIN_ID ? undefined : others.find(({ chainId }) => chainId === BSC_CHAIN_ID);
}

const refusal = (setting: string, address: string, network: HomeNetwork, other: NetworkUse): Error =>
  configError([
    `${setting}: This configuration is for ${describeHomeNetwork(network)}, but ${other.source} shows that the key ` +
      `${address} or its data serves ${describeHomeNetwork(other)}. Signing for both can get the validator slashed. ` +
      `Create new keys and data by running \`${programCommand("relayer", "init")}\` with --config in a new folder. ` +
      "If this key is already registered, register the new one with validator:rotate-key.",
  ]);

/** Records the network of each key that has no complete mark yet, and logs the warnings. */
export function markSigners(signers: readonly CheckedSigner[], log: Log): void {
  for (const signer of signers) {
    const { setting, folders, warning } = signer;
    if (warning !== undefined) log.warn({ setting, reason: warning }, "signing key is shared with another network");
    const isMarked = folders.some((folder) => tryToMark(folder, signer));
    if (!isMarked) log.warn({ setting, folders }, "cannot record the signing key's network in any of these folders");
  }
}

function tryToMark(folder: string, signer: CheckedSigner): boolean {
  try {
    markKey(folder, signer, signer.network);
    return true;
  } catch {
    return false;
  }
}
