import { setImmediate } from "node:timers/promises";
import { parentPort, workerData, type MessagePort } from "node:worker_threads";
import { useFastKeccak } from "../../../runtime/fastKeccak";
import { ThreadLink } from "../../../runtime/threads/threadLink";
import { limitConnectionReuse } from "../../../sdk/transport/connectionReuse";
import { PeerList } from "../../role/peerList";
import { openRoles, type OpenRoles } from "./openRoles";
import type { ServedSequencer } from "./serveSequencer";
import { BATCHED, type Layer2Settings, type MainCalls, type ThreadCalls } from "./threadCalls";
import { threadPorts } from "./threadPorts";

// Entry point of the L2 worker thread, which `Layer2Thread` starts.

limitConnectionReuse();
const settings = workerData as Layer2Settings;
const peers = new PeerList({ ...settings, chains: [settings.chain] });
let roles: OpenRoles | undefined;
const sequencer = (): ServedSequencer => roles?.sequencer as ServedSequencer;

const calls: ThreadCalls = {
  open: async (signal) => {
    await useFastKeccak();
    roles = await openRoles(settings, threadPorts(link, settings), peers, signal);
  },
  run: async (signal) => roles?.run(signal),
  drain: (signal) => sequencer().sequencer.drain(signal),
  close: async () => roles?.close(),
  check: async () => roles?.sequencer?.sequencer.health.requireReady(),
  probed: (hasSucceeded, sender) => {
    const running = sequencer().sequencer;
    running.health.senderChecked(sender);
    return { outage: running.health.probed(hasSucceeded), failing: running.health.failing };
  },
  progress: () => roles?.runner.progress,
  followedBlock: () => roles?.runner.node?.at?.block.number,
  announce: (peerUrls) => peers.announce(peerUrls),
  request: (request) => sequencer().respond(request),
  catchUp: () => setImmediate(),
  socketMessage: (client, source, text) => sequencer().sockets.received(client, source, text),
  socketClosed: (client) => sequencer().sockets.closed(client),
};
const link = new ThreadLink<MainCalls>(parentPort as MessagePort, calls, { names: BATCHED });
