import { repeat } from "../../runtime/async/loop";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import { Tokens, loadTokenSecret } from "../../runtime/http/tokens";
import type { Started, Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import type { Clock } from "../../runtime/ports";
import { systemClock } from "../../runtime/systemClock";
import { createKeccak256 } from "../../sdk/rules/engine/keccak256";
import type { LiveConfig } from "./liveConfig";
import { LiveMetrics } from "./liveMetrics";
import { addMatchSockets } from "./matchSockets";
import { Referee } from "./referee";
import { addRoomRoutes } from "./roomRoutes";
import { SiteReads } from "./siteReads";
import { TableWatcher } from "./tableWatcher";
import { Ticker } from "./ticker";

const SWEEP_MS = 1_000;
const FOLLOW_MS = 250;
const CHAIN_TIME_MS = 2_000;

/**
 * Starts the referee of real-time matches. Its `finish` refuses new rooms, and resolves when the matches have ended.
 * @throws CONFIG_INVALID if the port is in use.
 */
export async function startLive(config: LiveConfig, log: Log, clock: Clock = systemClock): Promise<Started> {
  const metrics = new LiveMetrics();
  const reads = new SiteReads(config, clock);
  const tables = new TableWatcher(config.sequencer, clock, log);
  const ticker = new Ticker(clock, (lateMs) => metrics.tickLateness.observe(lateMs / 1_000));
  const tokens = new Tokens(loadTokenSecret(config.tokenSecretFile), clock);
  const keccak = await createKeccak256();
  const referee = new Referee({ config, reads, tables, ticker, tokens, keccak, metrics, clock, log });
  metrics.roomsLimit.set(config.maxRooms);

  const app = createHttpApi([], log);
  serveMetrics(app, metrics.registry);
  app.get("/health", async () => ({ alive: true }));
  addRoomRoutes(app, referee);
  addMatchSockets(app, referee, metrics, clock);

  const onError = (error: unknown): void => log.error({ error }, "referee failed");
  const every =
    (ms: number, step: () => unknown): Work =>
    (signal) =>
      repeat(
        async () => void (await Promise.all([step(), clock.sleep(ms, signal)])),
        { clock, maxBackoffMs: ms, onError },
        signal,
      );
  return {
    address: await listen(app, config, "live.port"),
    parts: [
      (signal) => ticker.run(signal),
      every(SWEEP_MS, () => referee.sweep()),
      every(FOLLOW_MS, () => tables.step()),
      every(CHAIN_TIME_MS, () => referee.hasUnfinishedMatches && reads.readChainTime()),
    ],
    async finish(signal) {
      referee.stop();
      if (referee.isNeeded) log.info("waiting for the real-time matches to end, send SIGINT to stop at once");
      while (referee.isNeeded) await clock.sleep(FOLLOW_MS, signal);
    },
    closables: [
      { name: "api", close: () => app.close() },
      { name: "tables", close: async () => tables.close() },
    ],
  };
}
