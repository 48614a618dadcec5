import { writeFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { WebSocket } from "ws";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import type { Visitor } from "../../../sdk/nostr/visitorTracker";
import { joinRelay } from "../../../sdk/nostr/visit";
import type { Holdings } from "../../../services/nostr/holdings";
import { nostrSettings, type NostrConfig } from "../../../services/nostr/nostrConfig";
import { addNostrRelay } from "../../../services/nostr/startNostrRelay";
import { webSettings } from "../../../services/web/webConfig";
import { buildWeb } from "../../../services/web/webServer";

export const REALM = { chainId: 97, assets: `0x${"a5".repeat(20)}` } as const;
const NOWHERE = "http://127.0.0.1:9";
export const NO_RPC = { url: NOWHERE, totalCallsPerSecond: 200 };
const LOOPBACK = { host: "127.0.0.1", port: 0 };
const log = createLog({ operator: "test", level: "silent" }, process.stdout);

/** Starts a relay with its key host, whose key lies in `folder`. */
export async function startTestRelay(folder: string, given: Partial<NostrConfig> = {}, holdings?: Holdings) {
  const config = {
    ...nostrSettings.parse({}),
    ...REALM,
    keyFile: join(folder, "key-server.key"),
    proxies: [LOOPBACK.host],
    visitorRpc: NO_RPC,
    sequencer: NOWHERE,
    ...given,
  };
  const app = createHttpApi(config.proxies, log, config.tokenSecretFile);
  const keyServer = addNostrRelay(app, config, log, holdings && { holdings });
  return { keyServer, origin: await app.listen(LOOPBACK), close: () => app.close() };
}

/** Starts a site's web process in front of a relay. */
export async function startWebBefore(folder: string, nostr: string, proxies: string[]) {
  mkdirSync(join(folder, "assets"), { recursive: true });
  writeFileSync(join(folder, "paths.json"), "[]");
  const config = {
    ...webSettings.parse({}),
    ...LOOPBACK,
    appDirectory: folder,
    nostr,
    proxies,
    otherChains: {},
    sequencer: NOWHERE,
    sponsor: NOWHERE,
    indexer: NOWHERE,
    files: NOWHERE,
    rpcUrl: NOWHERE,
    network: () => ({ state: "starting", name: "trial", stake: "1", steps: [] }) as const,
  };
  const app = await buildWeb(config, systemClock, log);
  return { origin: await app.listen(LOOPBACK), close: () => app.close() };
}

/** Joins a relay, and records all that the visit gets and sends. */
export function recordedVisit(origin: string) {
  const seen = { near: [] as readonly Visitor[], chat: [] as string[][], states: [] as boolean[] };
  const got = [] as string[];
  const sent = [] as string[];
  const sockets = [] as WebSocket[];
  const visit = joinRelay(origin, {
    connect(url) {
      const socket = new WebSocket(url).on("message", (data) => got.push(String(data)));
      sockets.push(socket);
      const send = (text: string): void => socket.send(text, () => sent.push(text));
      return {
        get readyState() {
          return socket.readyState;
        },
        send,
        close: () => socket.close(),
        addEventListener: socket.addEventListener.bind(socket),
      };
    },
    onNear(visitors) {
      seen.near = visitors;
    },
    onChat: (from, text) => void seen.chat.push([from, text]),
    onState: (isConnected) => void seen.states.push(isConnected),
  });
  return {
    visit,
    seen,
    got,
    sent,
    sockets,
    close: () => visit.close(),
    /** Hands the visit a frame, as a hostile relay would. */
    inject: (frame: unknown) => sockets.at(-1)?.emit("message", Buffer.from(JSON.stringify(frame)), false),
  };
}
