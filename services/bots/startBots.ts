import * as z from "zod";
import { BOTS_PATH } from "../../protocol/api/bots";
import { repeat } from "../../runtime/async/loop";
import { clientOf } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { createHttpApi } from "../../runtime/http/httpApi";
import { parseRequest, rateLimited } from "../../runtime/http/httpError";
import { listen } from "../../runtime/http/listen";
import type { Started, Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import type { Clock } from "../../runtime/ports";
import { openEngine } from "../../runtime/sql/openEngine";
import { systemClock } from "../../runtime/systemClock";
import { SdkError } from "../../sdk/errors";
import { ServerError } from "../../sdk/site/server";
import { BOT_DUTY_NAMES } from "./botDuties";
import { BotHost, botsUnavailable } from "./botHost";
import { loadBots } from "./botKeys";
import type { BotsConfig } from "./botsConfig";
import { BotsMetrics } from "./botsMetrics";
import { BotTables, LEASE_MS, openBotTables, type BotsDatabase } from "./botTables";
import { SecretBox } from "../secrets/secretBox";

/** The rate at which a client can ask for games. */
const RATE = { perSecond: 0.2, burst: 10, clientsPerAddress: 10 } as const;
const CLAIM_MS = LEASE_MS / 5;
const FOLLOW_MS = 400;

const body = z.strictObject({ session: z.int().positive().max(0xffff_ffff) });

/**
 * Starts the bots service, and continues the games that were running when it stopped. Throws CONFIG_INVALID if the port
 * is in use, or if the key file differs from that of the other machines that share the database.
 */
export async function startBots(config: BotsConfig, log: Log, clock: Clock = systemClock): Promise<Started> {
  const bots = new Map(loadBots(config).map((bot) => [bot.owner, bot]));
  const box = new SecretBox(config.secretsKeyFile);
  const engine = openEngine<BotsDatabase>(config.store, (error) => log.warn({ error }, "store connection failed"));
  const host = new BotHost({ config, bots, tables: new BotTables(engine, config.maxSeats, box), clock, log });
  const app = createHttpApi(config.proxies, log, config.tokenSecretFile);
  const { registry, dutyFailing } = new BotsMetrics();
  const countFailures = (): void => {
    for (const duty of BOT_DUTY_NAMES) dutyFailing.inc({ duty }, host.isFailing(duty) ? CLAIM_MS / 1_000 : 0);
  };
  serveMetrics(app, registry);
  const rate = new ClientRateLimit(RATE, clock);
  app.get("/health", async () => ({ alive: true }));
  app.post(BOTS_PATH, async (request) => {
    const { session } = parseRequest(body, request.body);
    const client = clientOf(request);
    if (!rate.allows(client)) throw rateLimited();
    await host.request(session, client).catch((error: unknown) => {
      throw error instanceof SdkError || error instanceof ServerError ? botsUnavailable() : error;
    });
    return {};
  });
  const retries = { clock, maxBackoffMs: CLAIM_MS, onError: (error: unknown) => log.warn({ error }, "bots failed") };
  const every =
    (ms: number, step: (signal: AbortSignal) => unknown): Work =>
    (signal) =>
      repeat(async () => void (await Promise.all([step(signal), clock.sleep(ms, signal)])), retries, signal);
  try {
    await openBotTables(engine, [...bots.keys()][0] ?? "", config.keyFile, box);
    return {
      address: await listen(app, config, "bots.port"),
      parts: [
        every(CLAIM_MS, () => host.claim()),
        every(CLAIM_MS, (signal) => host.probe(signal)),
        every(CLAIM_MS, (signal) => host.relieve(signal)),
        every(CLAIM_MS, countFailures),
        every(FOLLOW_MS, () => host.follow()),
      ],
      closables: [
        { name: "api", close: () => app.close() },
        { name: "bots", close: () => host.close() },
        { name: "store", close: () => engine.close() },
      ],
    };
  } catch (error) {
    await engine.close();
    throw error;
  }
}
