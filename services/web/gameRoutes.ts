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
import type { WebConfig } from "./webConfig";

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
  config: Pick<WebConfig, "appDirectory" | "files" | "network" | "fallback" | "origin" | "filesOrigin">,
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
  let listed: readonly HostedGame[] = [];
  app.get("/games", async (request) => {
    const told = config.filesOrigin && (await askFiles(request, "/games").catch(() => undefined));
    if (Array.isArray(told)) listed = told as HostedGame[];
    const own = samples().map(({ code: _code, callGas: _gas, ...game }) => game);
    return [...own, ...listed.filter(({ id }) => own.every((sample) => sample.id !== id))];
  });
  app.get<{ Params: { path: string } }>("/games/:path", async (request) => {
    const { path } = request.params;
    const sample = samples().find((each) => path === each.path || path === `${each.id}`);
    if (sample === undefined && config.filesOrigin === undefined && /^\d+$/.test(path)) throw samplesOnly();
    return (
      sample ??
      askFiles(request, `/games/${/^\d{1,10}$/.test(path) ? path : 0}`).catch(({ code }: ServerError) => {
        throw code === "UNKNOWN"
          ? new HttpError(404, code, "This site has no board for that game.")
          : filesUnavailable();
      })
    );
  });
  await addFileRoutes(app, config);
}
