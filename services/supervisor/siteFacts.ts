import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { ROLLUP } from "../../protocol/abi/rollup";
import { GAMES, type GameName, type ReadyNetwork } from "../../protocol/api/siteNetwork";
import { withGameId } from "../../protocol/game/ownItems";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { within } from "../../runtime/async/abort";
import { fields, toQuantity } from "../../runtime/chain/endpoints/quantity";
import { addressOf, type KeySource } from "../../runtime/config/keystore";
import { configError } from "../../runtime/config/settings";
import { RelayerError } from "../../runtime/errors";
import { requireKnownJson } from "../../runtime/version";
import { createFolder, nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { SITE_FILES, type SiteConfig, type SiteGames } from "./siteConfig";

/** Number of games that are read concurrently. */
const AT_ONCE = 10;
/** Timeout for all reads from one RPC endpoint. */
const READ_MS = 120_000;

/**
 * Constants that a site reads from the chain once and saves in its data directory, so that later starts need no RPC
 * endpoint for them.
 */
export interface SiteFacts extends Pick<ReadyNetwork, "rollup" | "id" | "challengeSeconds"> {
  readonly games: SiteGames;
}

/** The contents of the file. */
const factsSchema = z.object({
  rollup: z.string(),
  id: z.string(),
  challengeSeconds: z.number(),
  chainId: z.string(),
  startBlock: z.string(),
  /** The games that were found on chain. IDs from the configuration are not saved, so that they can be removed. */
  games: z
    .record(z.string(), z.number())
    .transform((games) => games as SiteGames)
    .optional(),
});

type StoredFacts = z.output<typeof factsSchema>;

const fileOf = ({ directory }: SiteConfig): string => join(directory, SITE_FILES.facts);

/** Tells deployments apart that have the same address, which one deployer's nonce yields on every chain. */
function placeOf({ chains: [home], rollup }: SiteConfig): { readonly chainId: string; readonly startBlock: string } {
  return { chainId: `${home.chainId}`, startBlock: `${rollup.startBlock}` };
}

function readFacts(path: string): StoredFacts {
  const text = readFileSync(path, "utf8");
  requireKnownJson(path, text);
  try {
    return factsSchema.parse(JSON.parse(text));
  } catch (cause) {
    throw configError(
      [
        `directory: ${path} cannot be read. If release 2.0.0 or earlier wrote it, run that release. Otherwise, ` +
          "restore it from a backup.",
      ],
      cause,
    );
  }
}

/**
 * Returns the constants that an earlier start saved, if any. Throws CONFIG_INVALID if they are damaged or belong to a
 * different deployment, and DATA_TOO_NEW if a newer program saved them.
 */
export function storedFacts(site: SiteConfig): SiteFacts | undefined {
  if (!existsSync(fileOf(site))) return undefined;
  const place = placeOf(site);
  const { chainId, startBlock, ...facts } = readFacts(fileOf(site));
  if (facts.rollup !== site.rollup.address || chainId !== place.chainId || startBlock !== place.startBlock) {
    throw configError([
      `directory: ${site.directory} belongs to the rollup ${facts.rollup} from block ${startBlock} of chain ` +
        `${chainId}. Use a new directory for this deployment.`,
    ]);
  }
  const games = site.games ?? facts.games;
  return games && { ...facts, games };
}

/**
 * Returns the saved constants, or reads them from the chain and saves them. Throws CONFIG_INVALID if a sample game is
 * not registered, and the errors of `findGames`.
 */
export async function siteFacts(site: SiteConfig, signal: AbortSignal): Promise<SiteFacts> {
  const stored = storedFacts(site);
  if (stored !== undefined) return stored;
  const games = await findGames(site, signal);
  if (!GAMES.every((game) => game in games)) {
    const remedy =
      "Run `site run` on the first machine that runs the sequencer to register them, or list their IDs under games.";
    throw new RelayerError("CONFIG_INVALID", `This sponsor has not registered the sample games. ${remedy}`);
  }
  const { address: rollup, startBlock } = site.rollup;
  const facts = await agreed(site, signal, async (access, limited) => {
    const first = await access.request("eth_getBlockByNumber", [toQuantity(startBlock), false], limited);
    const challengeSeconds = Number(await access.view(ROLLUP, rollup, "CHALLENGE_SECONDS", [], limited));
    return { rollup, id: `${fields(first, "block").hash}`, challengeSeconds, games: games as SiteGames };
  });
  const saved: StoredFacts = { ...facts, ...placeOf(site), games: site.games === undefined ? facts.games : undefined };
  const path = fileOf(site);
  await createFolder(nodeFileSystem, site.directory);
  await replaceFile(nodeFileSystem, path, JSON.stringify(saved), { temporary: `${path}.${process.pid}` });
  return facts;
}

/**
 * Returns the IDs of the sample games. If the configuration file does not specify them, it finds the first registration
 * of each sample that the sponsor made and has not retired.
 * @throws ENDPOINT_UNAVAILABLE unless a majority of the RPC endpoints agrees. Agreement is required because players
 * wager money on these IDs.
 */
export async function findGames(site: SiteConfig, signal: AbortSignal): Promise<Partial<SiteGames>> {
  if (site.games !== undefined) return site.games;
  const own = await addressOf(site.sponsor.relayer.sender as KeySource);
  return agreed(site, signal, async (access, limited) => {
    const ask = access.views(GAME_REGISTRY, registryOf(site), limited);
    const sampleAt = async (id: number): Promise<GameName | undefined> => {
      const { rules, developer, retired } = await ask("gameOf", id);
      if (developer !== own || retired) return undefined;
      const code = await access.request("eth_getCode", [rules, "latest"], limited);
      return GAMES.find((game) => withGameId(SAMPLE_RULES[game], id) === code);
    };
    const count = Number(await ask("gameCount"));
    const found: Partial<Record<GameName, number>> = {};
    for (let first = 1; first <= count && Object.keys(found).length < GAMES.length; first += AT_ONCE) {
      const ids = Array.from({ length: Math.min(AT_ONCE, count - first + 1) }, (_, offset) => first + offset);
      const games = await Promise.all(ids.map(sampleAt));
      for (const [at, game] of games.entries()) if (game !== undefined) found[game] ??= first + at;
    }
    return found;
  });
}

/** Address of the home chain's `GameRegistry`. */
export const registryOf = ({ chains: [home] }: SiteConfig): string =>
  home.deploymentFile.contracts.GameRegistry?.address as string;

/**
 * Runs `read` against each RPC endpoint of the home chain. Returns the result on which at least a quorum of endpoints,
 * and more than half of those that respond, agree.
 */
async function agreed<Value>(
  { chains: [home] }: SiteConfig,
  signal: AbortSignal,
  read: (access: ChainAccess, signal: AbortSignal) => Promise<Value>,
): Promise<Value> {
  const readings = home.endpoints.map((each) =>
    within(READ_MS, signal, (limited) => read(new ChainAccess({ ...home, endpoints: [each] }), limited)),
  );
  const settled = await Promise.allSettled(readings);
  const said = settled.flatMap((each) => (each.status === "fulfilled" ? [JSON.stringify(each.value)] : []));
  const needed = Math.max(home.quorum, Math.floor(said.length / 2) + 1);
  const found = said.find((text) => said.filter((other) => other === text).length >= needed);
  if (found !== undefined) return JSON.parse(found) as Value;
  const responses = settled.map((each) =>
    each.status === "fulfilled" ? JSON.stringify(each.value) : `${each.reason}`,
  );
  const message = `The RPC endpoints of ${home.name} do not agree (${responses.join("; ")}). Try again, or replace one of them.`;
  throw new RelayerError("ENDPOINT_UNAVAILABLE", message);
}
