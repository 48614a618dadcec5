import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { GAMES } from "../../../protocol/api/siteNetwork";
import { ChainAccess } from "../../../relayer/app/chainAccess";
import { failedFinding, type Finding } from "../../../relayer/app/doctor/finding";
import { addressOf, type KeySource } from "../../../runtime/config/keystore";
import { documentLink } from "../../../runtime/hints";
import { samplesIn } from "../../web/gameRoutes";
import type { SiteConfig, SiteGames } from "../siteConfig";
import { registryOf, storedFacts } from "../siteFacts";

const SUBJECT = "games";
const CHECK = "follow the configuration";

/**
 * Returns a warning for each setting that the first start wrote to the chain, and that has changed since. A later start
 * cannot apply such a change, because it sends no transactions.
 */
export async function launchFindings(site: SiteConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  let games: SiteGames | undefined;
  try {
    games = storedFacts(site)?.games;
  } catch (error) {
    return [failedFinding("site", "has the directory of this deployment", "check `directory`", error)];
  }
  if (games === undefined) return [];
  try {
    const found = await Promise.all([changedSponsor(site, games, signal), changedShopkeeper(site, games, signal)]);
    return found.flat();
  } catch (error) {
    return [failedFinding(SUBJECT, CHECK, "check the home chain's RPC endpoints", error)];
  }
}

function warning(detail: string, remedy: string): Finding {
  return { subject: SUBJECT, check: CHECK, ok: true, isWarning: true, detail, remedy };
}

async function changedSponsor(site: SiteConfig, games: SiteGames, signal: AbortSignal): Promise<Finding[]> {
  if (site.games !== undefined) return [];
  const view = new ChainAccess(site.chains[0]).views(GAME_REGISTRY, registryOf(site), signal);
  const { developer } = await view("gameOf", games[GAMES[0]]);
  if (developer === (await addressOf(site.sponsor.relayer.sender as KeySource))) return [];
  return [
    warning(
      `the site keeps the sample games of ${developer}, which is not sponsor.sender, because players have tables there`,
      `to confirm that, set games: ${JSON.stringify(games).replace(/[:,]/g, "$& ")}. To register new ones, see ` +
        documentLink("docs/guides/operate/maintenance.md#sponsor-key-and-database"),
    ),
  ];
}

async function changedShopkeeper(site: SiteConfig, games: SiteGames, signal: AbortSignal): Promise<Finding[]> {
  const { shopkeeper } = site;
  if (shopkeeper === undefined) return [];
  const view = new ChainAccess(site.chains[0]).views(GAME_REGISTRY, registryOf(site), signal);
  const shops = samplesIn(site.web.appDirectory).filter(({ manifest }) => manifest.items.length > 0);
  const findings: Finding[] = [];
  for (const game of GAMES.filter((each) => shops.some(({ contract }) => contract === each))) {
    if (await view("isDeveloperOrOperator", games[game], shopkeeper)) continue;
    findings.push(
      warning(
        `shopkeeper cannot manage the items of ${game}, because the setting is applied only when a game is registered`,
        `call setOperator(${games[game]}, ${shopkeeper}, true) on the GameRegistry ${registryOf(site)} from the ` +
          "developer's account, and call it with false for any previous shopkeeper",
      ),
    );
  }
  return findings;
}
