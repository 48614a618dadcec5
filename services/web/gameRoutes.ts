import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { SAMPLES_FILE, type GameWithRules, type HostedGame, type Sample } from "../../protocol/api/hostedGames";
import { withGameId } from "../../protocol/game/ownItems";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { clientOf } from "../../runtime/http/client";
import { fetchFor } from "../../runtime/http/fetchFor";
import { HttpError } from "../../runtime/http/httpError";
import { ServerError, ask } from "../../sdk/site/server";
import { addFileRoutes, filesUnavailable, samplesOnly } from "./fileRoutes";
import { GameVersions } from "./gameVersions";
import type { WebConfig } from "./webConfig";

/** How many versions are tried for a link. The newest ones may have been published at another site, or only in part. */
const TRIED_VERSIONS = 3;

/** Reads the list of sample games from the built web app. */
export function samplesIn(appDirectory: string): readonly Sample[] {
  const file = join(appDirectory, SAMPLES_FILE);
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Sample[]) : [];
}

/**
 * Serves games and their files. The sample games come from the built web app, and all others from the `files` service.
 * A site without a files origin offers only the sample games.
 */
export async function addGameRoutes(
  app: FastifyInstance,
  config: Pick<WebConfig, "appDirectory" | "files" | "indexer" | "network" | "fallback" | "origin" | "filesOrigin">,
): Promise<void> {
  const samples = (): readonly GameWithRules[] => {
    const network = config.network();
    return samplesIn(config.appDirectory).map(({ contract, ...sample }) => {
      const id = (network.state === "ready" ? network.games[contract] : undefined) ?? 0;
      const code = id === 0 ? SAMPLE_RULES[contract] : withGameId(SAMPLE_RULES[contract], id);
      return { ...sample, id, isListed: true, code, callGas: SAMPLE_CALL_GAS[contract] };
    });
  };
  const askFiles = <Value>(request: FastifyRequest, path: string): Promise<Value> =>
    ask({ origin: config.files, fetcher: fetchFor(clientOf(request)) }, path);
  const versions = new GameVersions(config.indexer);
  let listed: readonly HostedGame[] = [];
  const readListed = async (request: FastifyRequest): Promise<readonly HostedGame[]> => {
    const told = config.filesOrigin && (await askFiles(request, "/games").catch(() => undefined));
    if (Array.isArray(told)) listed = told as HostedGame[];
    return listed;
  };
  /** Finds the later version that a game's link leads to. It never leads from a listed version to an unlisted one. */
  const successorOf = async (request: FastifyRequest, id: number): Promise<GameWithRules | undefined> => {
    const later = versions.after(id);
    if (later.length === 0) return undefined;
    const listedIds = (await readListed(request)).map((game) => game.id);
    const isListed = (each: number): boolean => listedIds.includes(each);
    for (const candidate of ([id, ...later].some(isListed) ? later.filter(isListed) : later).slice(0, TRIED_VERSIONS)) {
      const game = await askFiles<GameWithRules>(request, `/games/${candidate}`).catch(() => undefined);
      if (game !== undefined) return game;
    }
    return undefined;
  };
  app.get("/games", async (request) => {
    const own = samples().map(({ code: _code, callGas: _gas, ...game }) => game);
    const others = (await readListed(request)).filter(({ id }) => own.every((sample) => sample.id !== id));
    await versions.refresh(
      others.map(({ id }) => id),
      clientOf(request),
    );
    return [...own, ...versions.newestOf(others)];
  });
  app.get<{ Params: { path: string }; Querystring: { newest?: string } }>("/games/:path", async (request) => {
    const { path } = request.params;
    const sample = samples().find((each) => path === each.path || path === `${each.id}`);
    if (sample !== undefined) return sample;
    if (config.filesOrigin === undefined && /^\d+$/.test(path)) throw samplesOnly();
    const id = /^\d{1,10}$/.test(path) ? Number(path) : 0;
    await versions.refresh([id], clientOf(request));
    const successor = request.query.newest === undefined ? undefined : await successorOf(request, id);
    return versions.describe(successor ?? (await askFiles<GameWithRules>(request, `/games/${id}`).catch(rethrow)));
  });
  await addFileRoutes(app, config);
}

function rethrow({ code }: ServerError): never {
  throw code === "UNKNOWN" ? new HttpError(404, code, "This site has no board for that game.") : filesUnavailable();
}
