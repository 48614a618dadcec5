import { isTestChain } from "../../../protocol/chains";
import { configError } from "../../../runtime/config/settings";
import { siteChainOf, type SiteChain } from "../../site/siteChain";
import type { SiteFile } from "./siteSchema";

/**
 * Reads the deployment files of a site's chains, of which the first is the home chain.
 * @throws CONFIG_INVALID with all conflicts between the chains, the keys and the sponsor's gifts.
 */
export function chainsOf(file: SiteFile, folder: string): readonly [SiteChain, ...SiteChain[]] {
  const chains = file.chains.map((chain, at) => siteChainOf(chain, at, folder));
  const [home] = chains as [SiteChain];
  const { gift, dailyGifts, ipPercent } = file.sponsor;
  const nameOf = (key?: SiteFile["sponsor"]["sender"]) =>
    key !== undefined && "rpc" in key ? key.address.toLowerCase() : JSON.stringify(key);
  const otherKeys = [file.sponsor, file.sequencer].map((each) => typeof each === "object" && nameOf(each.sender));
  const problems = [
    otherKeys.includes(nameOf(file.keeper?.sender)) &&
      "keeper.sender: the keeper needs its own key, which no other service uses.",
    home.deploymentFile.contracts.RollupVault === undefined &&
      "chains.0.deployment: the first entry must be the home chain's deployment file.",
    new Set(chains.map(({ chainId }) => chainId)).size < chains.length &&
      "chains: two deployment files are for the same chain. Remove one.",
    isTestChain(home.chainId) &&
      gift < file.stake &&
      "sponsor.gift: must be at least the value of stake, or new players cannot afford a game.",
    isTestChain(home.chainId) &&
      100 * Number(gift) > Number(dailyGifts) * ipPercent &&
      "sponsor.dailyGifts: the share for one IP address is less than one gift. Raise dailyGifts or ipPercent.",
  ].filter((problem) => problem !== false);
  if (problems.length > 0) throw configError(problems);
  return [home, ...chains.slice(1)];
}
