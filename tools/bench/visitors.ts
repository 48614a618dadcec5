import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { generateSecretKey } from "nostr-tools/pure";
import { WebSocket } from "ws";
import { SIGHT } from "../../protocol/nostr/nostr";
import { RelayLink } from "../../sdk/nostr/relayLink";
import { startTestRelay, startWebBefore } from "../../test/support/scenes/nostrScene";
import { record } from "./record";

// `npm run bench -- visitors` measures the CPU use of the Nostr relay, and of the web server in front of it, while a
// crowd of visitors walks around in one place.

const VISITORS = 200;
const WARM_MS = 3_000;
const WALK_MS = 10_000;
const STAND_MS = 2_000;
const MAX_CORES = 0.5;

/** Runs a server, and responds to each message from the parent process with its CPU time in milliseconds. */
async function serve(folder: string, relay: string | undefined): Promise<void> {
  const { origin } = await (relay === undefined
    ? startTestRelay(folder, { connectionsPerClient: VISITORS })
    : startWebBefore(folder, relay, []));
  process.on("message", () => process.send?.((process.cpuUsage().user + process.cpuUsage().system) / 1_000));
  process.on("disconnect", () => process.exit()).send?.(origin);
}

const responseOf = async <Value>(child: ChildProcess) => ((await once(child, "message")) as [Value])[0];

async function main(): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "visitors-"));
  const relay = fork(__filename, ["serve", folder.path]);
  const web = fork(__filename, ["serve", folder.path, await responseOf<string>(relay)]);
  const origin = await responseOf<string>(web);
  const got = { frames: 0, bytes: 0 };
  const connect = (url: string) =>
    new WebSocket(url).on("message", (data: Buffer) => {
      got.frames++;
      got.bytes += data.length;
    });
  const links: RelayLink[] = [];
  while (links.length < VISITORS) {
    await new Promise((onState) => {
      links.push(new RelayLink(origin, generateSecretKey(), { connect, onState, wants: () => false, onEvent() {} }));
    });
  }
  const measure = async (milliseconds: number) => {
    const used = () =>
      Promise.all(
        [relay, web].map((child) => {
          child.send("cpu");
          return responseOf<number>(child);
        }),
      );
    const before = await used();
    const since = performance.now();
    const { frames, bytes } = got;
    await delay(milliseconds);
    const after = await used();
    const time = performance.now() - since;
    const cores = (at: number) => Number((((after[at] as number) - (before[at] as number)) / time).toFixed(3));
    const each = (count: number) => Number(((1_000 * count) / time / VISITORS).toFixed(1));
    const perVisitor = { framesPerSecond: each(got.frames - frames), bytesPerSecond: each(got.bytes - bytes) };
    return { relayCores: cores(0), webCores: cores(1), perVisitor };
  };
  // Each visitor walks in its own circle, with a radius of up to ten metres, on its own timer.
  const walks = links.map((link, at) =>
    setInterval(() => {
      const radius = 1 + (at % 10);
      const angle = at + performance.now() / (1_000 + 10 * at);
      link.send("POSE", [radius * Math.cos(angle), 0, radius * Math.sin(angle), angle % 360]);
    }, SIGHT.tickMs),
  );
  await delay(WARM_MS);
  const walking = await measure(WALK_MS);
  walks.forEach(clearInterval);
  await delay(STAND_MS);
  const results = { visitors: VISITORS, walking, standing: await measure(STAND_MS) };
  for (const link of links) link.close();
  for (const child of [relay, web]) child.disconnect();
  record("visitors", results);
  console.log(results);
  if (walking.relayCores > MAX_CORES) console.warn(`missed the aim of at most ${MAX_CORES} of a core`);
}

const [role, folder = "", relay] = process.argv.slice(2);
void (role === "serve" ? serve(folder, relay) : main());
