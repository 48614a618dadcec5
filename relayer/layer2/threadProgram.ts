import { parentPort, workerData, type MessagePort } from "node:worker_threads";
import { useFastKeccak } from "../base/fastKeccak";
import { ThreadLink } from "../base/threadLink";
import { PeerList } from "../role/peerList";
import { openRoles, type OpenRoles } from "./openRoles";
import type { Layer2Settings, MainCalls, ThreadCalls } from "./threadCalls";
import { threadPorts } from "./threadPorts";

// The program of layer 2's thread; `Layer2Thread` starts it.

const settings = workerData as Layer2Settings;
const peers = new PeerList(settings);
const stop = new AbortController();
let roles: OpenRoles | undefined;

const calls: ThreadCalls = {
  open: async () => {
    await useFastKeccak();
    roles = await openRoles(settings, threadPorts(link, settings), peers);
    return roles.sequencer?.port;
  },
  run: async () => roles?.run(stop),
  stop: () => stop.abort(),
  check: async () => roles?.sequencer?.sequencer.requireTaking(),
  progress: () => roles?.runner.progress,
  announce: (endpoints) => peers.announce(endpoints),
};
const link = new ThreadLink<MainCalls>(parentPort as MessagePort, calls);
