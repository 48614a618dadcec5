import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { GAMES, type GameName } from "../../protocol/api/siteNetwork";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { addressOf, type KeySource } from "../../runtime/config/keystore";
import { RelayerError } from "../../runtime/errors";
import type { SiteConfig, SiteGames } from "./siteConfig";

/** Games that are read at once. */
const AT_ONCE = 10;

interface Registered {
  readonly rules: string;
  readonly developer: string;
  readonly retired: boolean;
}

/** Calls a view of the home chain's `GameRegistry`. */
export async function askRegistry<Value>(
  site: SiteConfig,
  name: string,
  args: readonly unknown[],
  signal: AbortSignal,
) {
  const [home] = site.chains;
  const registry = home.record.contracts.GameRegistry?.address as string;
  return (await new ChainAccess(home).view(GAME_REGISTRY, registry, name, args, signal)) as Value;
}

/** Returns the games that the file names, else the first of each sample that the sponsor has registered and not retired. */
export async function findGames(site: SiteConfig, signal: AbortSignal): Promise<Partial<SiteGames>> {
  if (site.games !== undefined) return site.games;
  const own = await addressOf(site.sponsor.relayer.sender as KeySource);
  const access = new ChainAccess(site.chains[0]);
  const sampleAt = async (id: number): Promise<GameName | undefined> => {
    const { rules, developer, retired } = await askRegistry<Registered>(site, "gameOf", [id], signal);
    if (developer !== own || retired) return undefined;
    const code = await access.request("eth_getCode", [rules, "latest"], signal);
    return GAMES.find((game) => SAMPLE_RULES[game] === code);
  };
  const count = Number(await askRegistry<bigint>(site, "gameCount", [], signal));
  const found: Partial<Record<GameName, number>> = {};
  for (let first = 1; first <= count && Object.keys(found).length < GAMES.length; first += AT_ONCE) {
    const ids = Array.from({ length: Math.min(AT_ONCE, count - first + 1) }, (_, offset) => first + offset);
    const games = await Promise.all(ids.map(sampleAt));
    for (const [at, game] of games.entries()) if (game !== undefined) found[game] ??= first + at;
  }
  return found;
}

/** Like {@link findGames}; throws CONFIG_INVALID if one is missing. */
export async function requireGames(site: SiteConfig, signal: AbortSignal): Promise<SiteGames> {
  const found = await findGames(site, signal);
  if (GAMES.every((game) => game in found)) return found as SiteGames;
  const remedy = "`site run` registers them where the sequencer's key is; or name their numbers in games";
  throw new RelayerError("CONFIG_INVALID", `this sponsor has not registered the sample games: ${remedy}`);
}
