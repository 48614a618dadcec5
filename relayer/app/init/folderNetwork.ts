import { existsSync, globSync } from "node:fs";
import { dirname, join } from "node:path";
import { cleanText } from "../../../protocol/input/text";
import { configError, requireParsed } from "../../../runtime/config/settings";
import { readUserText } from "../../../sdk/store/userFile";
import { configuredUses } from "../homeNetwork/configuredUses";
import {
  NETWORK_NAMES,
  describeHomeNetwork,
  isOtherNetwork,
  type HomeNetwork,
  type NetworkUse,
} from "../homeNetwork/homeNetwork";
import { marksIn } from "../homeNetwork/networkMarks";
import { storedUses } from "../homeNetwork/storedUses";
import { shown } from "./commandText";
import { addressOfInitKey } from "./initKey";

/** The stores that a configuration uses if it comes from `init` or has the default settings. */
const STORES = ["*.sqlite", "data/*.sqlite", "data/site/*.sqlite", "data/site/*/*.sqlite"];

/** The folder that `init` writes to. */
export interface InitFolder {
  readonly folder: string;
  /** The folder with the parameter file of each network. */
  readonly parameters: string;
}

/** Throws CONFIG_INVALID if the keys or the data in a folder serve another network. */
export async function requireFolderOf(at: InitFolder, network: HomeNetwork): Promise<void> {
  const other = (await usesOf(at)).find((use) => isOtherNetwork(use, network));
  if (other !== undefined) throw refusal(at, other, describeHomeNetwork(network));
}

/**
 * Like {@link requireFolderOf}, for a network that is not deployed yet and therefore differs from every deployed one.
 * @param chainId Undefined if the network's name does not determine its chain.
 */
export async function requireUndeployedFolder(
  at: InitFolder,
  chainId: bigint | undefined,
  name: string,
): Promise<void> {
  const other = (await usesOf(at)).find((use) => use.chainId !== chainId || use.gateway !== undefined);
  if (other !== undefined) throw refusal(at, other, `a new deployment on ${name}`);
}

const refusal = ({ folder }: InitFolder, other: NetworkUse, wanted: string): Error =>
  configError([
    `--config: The keys and data in ${folder} serve ${describeHomeNetwork(other)}, as ${shown(other.source)} shows, ` +
      `so they cannot also serve ${wanted}. Pass --config with a path in a new folder, where init creates new keys.`,
  ]);

/** Returns the marks in a folder, and what its other files tell about keys that have none. */
async function usesOf({ folder, parameters }: InitFolder): Promise<readonly NetworkUse[]> {
  const keys = join(folder, "keys");
  const configured = configuredUses(folder).filter(({ keystores }) => keystores.some((path) => dirname(path) === keys));
  const stores = globSync(STORES, { cwd: folder });
  const stored = await Promise.all(stores.map((name) => storedUses({ sqlite: join(folder, name) })));
  const marks = [keys, join(folder, "data")].flatMap(marksIn);
  return [...marks, ...configured, ...stored.flat(), ...(await enrolledUses(keys, parameters))];
}

/** Returns the networks whose parameter file lists a key that `init` creates before the deployment. */
async function enrolledUses(keys: string, parameters: string): Promise<readonly NetworkUse[]> {
  const keystores = globSync(["owner.json", "sequencer.json"], { cwd: keys });
  const addresses: string[] = [];
  // One at a time, because each may prompt for a password.
  for (const name of keystores) addresses.push(await addressOfInitKey(join(keys, name)));
  return [...NETWORK_NAMES].flatMap(([chainId, name]) => {
    const source = join(parameters, `${name}.yaml`);
    if (!existsSync(source)) return [];
    const text = cleanText(requireParsed(source, () => readUserText(source, "document"))).toLowerCase();
    return addresses.some((address) => text.includes(address.toLowerCase())) ? [{ chainId, source }] : [];
  });
}
