import { getPriority, setPriority } from "node:os";
import { basename } from "node:path";
import { isMainThread } from "node:worker_threads";

// A sequencer that shares two cores evenly with a dozen processes is hit by the next fault before it has recovered from
// the last one, so layer 2 would hardly be tested. All other processes therefore run at a lower priority.

const NICENESS = 5;

const name = basename(process.env.PROCESS_DIRECTORY ?? "");
if (isMainThread && !name.startsWith("sequencer")) setPriority(Math.max(NICENESS, getPriority()));
