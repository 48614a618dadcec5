import { dirname } from "node:path";
import { formatEther } from "ethers";
import { nativeSymbolOf } from "../../protocol/chains";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { initKey, type InitKey } from "../../relayer/app/init/initKey";
import { gasMoney } from "../../relayer/app/init/initialize";
import { describeHomeNetwork, homeNetworkOf, isOtherNetwork } from "../../relayer/app/homeNetwork/homeNetwork";
import { markKey, marksOf } from "../../relayer/app/homeNetwork/networkMarks";
import { editableYaml } from "../../runtime/config/editableYaml";
import { configError } from "../../runtime/config/settings";
import { programCommand } from "../../runtime/hints";
import { shellWord } from "../../runtime/shellWord";
import type { SiteConfig } from "./siteConfig";

const hasKeeper = ({ keeper, layout }: SiteConfig): boolean =>
  keeper !== undefined || layout.machines.some((machine) => machine.keeper !== undefined);

/** Returns the line with which `doctor` names the command that adds a keeper, unless one of the machines has one. */
export function keeperWarnings(site: SiteConfig): readonly string[] {
  if (hasKeeper(site)) return [];
  const command = `${programCommand("site", "add-keeper")} --config ${shellWord(site.path)}`;
  return [`! keeper: this site has none, so it does not forward game revenue. To add one, run: ${command}`];
}

/** Creates or reuses the keeper's key, and records its network. Throws CONFIG_INVALID if it serves another one. */
async function keeperKey({ path, chains: [home] }: SiteConfig): Promise<InitKey> {
  const key = await initKey(dirname(path), "keeper");
  const folder = dirname(key.keystore);
  const network = homeNetworkOf(home.chainId, home.gateway);
  const other = marksOf(folder, key.address).find((mark) => isOtherNetwork(mark, network));
  if (other !== undefined) {
    throw configError([
      `${key.keystore}: this key serves ${describeHomeNetwork(other)}. Move it and ${other.source} to that ` +
        "network's folder, and run this command again.",
    ]);
  }
  markKey(folder, key, network);
  return key;
}

/**
 * Creates the keeper's key as `site init` does, and adds it to the configuration file, whose comments are preserved.
 * Returns the lines to print.
 */
export async function addKeeper(site: SiteConfig): Promise<readonly string[]> {
  const { path, chains, layout } = site;
  if (hasKeeper(site)) return [`${path} already has a keeper.`];
  const [home] = chains;
  const { document, save } = editableYaml(path);
  const key = await keeperKey(site);
  // The first web machine receives the players' ballots.
  const at = layout.machines.findIndex(({ roles }) => roles.includes("web"));
  const machine = layout.machines[at];
  document.setIn(machine === undefined ? ["keeper"] : ["machines", at, "keeper"], { sender: key.source });
  await save();
  const amount = `${formatEther(gasMoney(new ChainAccess(home)))} ${nativeSymbolOf(home.chainId)}`;
  return [
    `Added a keeper to ${path}. Back up its key, ${key.keystore}.`,
    ...(machine === undefined ? [] : [`Copy that file to every machine, and the key's files to ${machine.address}.`]),
    `Send ${amount} to the keeper ${key.address} for gas, and restart the site.`,
  ];
}
