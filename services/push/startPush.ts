import { LRUCache } from "lru-cache";
import { generateVAPIDKeys } from "web-push";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import { repeat } from "../../runtime/async/loop";
import { anonymousClient, type Client } from "../../runtime/http/client";
import { fetchFor, serviceFetch } from "../../runtime/http/fetchFor";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import type { Started, Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import type { Clock } from "../../runtime/ports";
import { migrate } from "../../runtime/sql/migrate";
import { openEngine } from "../../runtime/sql/openEngine";
import { systemClock } from "../../runtime/systemClock";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import type { Rules } from "../../sdk/rules/rules";
import { ServerError, ask } from "../../sdk/site/server";
import { INVITATIONS_SCHEMA, type InvitationTables } from "../web/invitations/invitationStore";
import { SequencerFeed } from "../web/sequencerFeed";
import { ClaimDelay } from "./claimDelay";
import { DeadlineWatcher } from "./deadlineWatcher";
import { invitationCalls } from "./invitationCalls";
import type { PushConfig } from "./pushConfig";
import { pushContact } from "./pushContact";
import { PushMetrics } from "./pushMetrics";
import { addPushRoutes } from "./pushRoutes";
import { sendNotification, type Notification, type SenderDeps } from "./pushSender";
import { PushStore, type PushTables } from "./pushStore";
import { TurnWatcher } from "./turnWatcher";
import { SecretBox } from "../secrets/secretBox";

const STEP_MS = 1_000;
const INVITATIONS_MS = 2_000;
/** How far back each search for invitations reaches beyond the previous one. It covers slow commits and clock skew. */
const OVERLAP_MS = 10_000;
const RELOAD_MS = 5_000;
/** The interval at which the newest deadlines are read. All of them are read before each sweep. */
const DEADLINES_MS = 15_000;
const SWEEP_MS = 600_000;
/** Each game's rules have an EVM instance of their own. */
const CACHED_RULES = 32;

/** Starts the service that sends Web Push notifications. Throws CONFIG_INVALID if its port cannot be used. */
export async function startPush(
  config: PushConfig,
  log: Log,
  { clock = systemClock, request }: Pick<SenderDeps, "request"> & { readonly clock?: Clock } = {},
): Promise<Started> {
  const onError = (error: unknown): void => log.warn({ error }, "failed to process notifications");
  // A site's indexer may start later than this service, and its own readiness check reports an outage.
  const onIndexerError = (error: unknown): void =>
    error instanceof ServerError && error.code === "SERVER_UNAVAILABLE"
      ? log.info({ error }, "waiting for the indexer")
      : onError(error);
  const engine = openEngine<PushTables>(config.store, onError);
  const invitations = openEngine<InvitationTables>(config.invitations, onError);
  const app = createHttpApi(config.proxies, log, config.tokenSecretFile);
  const closing = new AbortController();
  const closables = [
    { name: "notifications", close: async () => closing.abort() },
    { name: "push", close: () => app.close() },
    { name: "store", close: () => engine.close() },
    { name: "invitations", close: () => invitations.close() },
  ];
  try {
    const store = await PushStore.open(engine, generateVAPIDKeys(), new SecretBox(config.secretsKeyFile));
    await migrate(invitations, INVITATIONS_SCHEMA);
    const subject = pushContact(config.origin);
    const api = new SequencerApi(config.sequencer, serviceFetch);
    const { hosts } = config;
    const metrics = new PushMetrics(hosts);
    const claimDelay = new ClaimDelay(clock);
    const sender = { store, api, subject, hosts, metrics, claimDelay, clock, log, request };
    const send = (notification: Notification): Promise<void> => sendNotification(sender, notification, closing.signal);
    const notify = (notification: Notification): void => void send(notification).catch(onError);
    const indexer = { origin: config.indexer, fetcher: serviceFetch };
    const deadlines = new DeadlineWatcher({ indexer, store, clock, notify: send });
    const turns = new TurnWatcher({ store, api, clock, log, notify, rulesOf: rulesAt(config.web) });
    const feed = new SequencerFeed(config.sequencer, turns.topics, (...change) => turns.changed(...change));
    closables.unshift({ name: "feed", close: async () => feed.close() });
    // The sequencer may be another operator's, so it never receives a client's token.
    const apiFor = ({ ip }: Client) => new SequencerApi(config.sequencer, fetchFor(anonymousClient(ip)));
    serveMetrics(app, metrics.registry);
    app.get("/health", async () => ({ alive: true }));
    addPushRoutes(app, { store, hosts, metrics, log, turns, deadlines, clock, apiFor });
    const every =
      (milliseconds: number, step: (signal: AbortSignal) => Promise<void>, report = onError): Work =>
      (signal) =>
        repeat(
          () => step(signal).then(() => clock.sleep(milliseconds, signal)),
          { clock, maxBackoffMs: 10_000, onError: report },
          signal,
        );
    let searchedAt = clock.now();
    let sweptAt = -Infinity;
    const parts = [
      every(INVITATIONS_MS, async () => {
        const now = clock.now();
        (await invitationCalls(invitations.db, searchedAt - OVERLAP_MS, now)).forEach(notify);
        searchedAt = now;
      }),
      every(RELOAD_MS, () => turns.reload()),
      every(
        DEADLINES_MS,
        async (signal) => {
          const isDue = clock.monotonic() >= sweptAt + SWEEP_MS;
          await deadlines.scan(isDue ? Infinity : 1, signal);
          if (!isDue) return;
          const now = Math.floor(clock.now() / 1_000);
          await deadlines.renewSubscriptions(now, signal);
          await store.sweep(now);
          sweptAt = clock.monotonic();
        },
        onIndexerError,
      ),
      every(STEP_MS, () => {
        if (turns.topics.size > 0) feed.connect();
        feed.subscribe();
        return turns.step();
      }),
    ];
    return { address: await listen(app, config, "push.port"), parts, closables };
  } catch (error) {
    for (const { close } of closables) await close();
    throw error;
  }
}

/** Returns a function that loads a game's rules from the site's web server. It finds none for a game that is not hosted. */
function rulesAt(origin: string): (gameId: bigint) => Promise<Rules | undefined> {
  const cache = new LRUCache<bigint, Rules>({
    max: CACHED_RULES,
    fetchMethod: (gameId) =>
      ask<GameWithRules>({ origin, fetcher: serviceFetch }, `/games/${gameId}`).then(
        ({ code, callGas }) => rulesOfCode(code, callGas),
        (error: ServerError) => (["UNKNOWN", "SAMPLES_ONLY"].includes(error.code) ? undefined : Promise.reject(error)),
      ),
  });
  return (gameId) => cache.fetch(gameId);
}
