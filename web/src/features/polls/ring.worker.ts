import { RING_WORK, type RingWork } from "./ringWork";

addEventListener("message", ({ data: [name, ...args] }: MessageEvent<readonly [keyof RingWork, ...unknown[]]>) => {
  const work = RING_WORK[name] as (...given: unknown[]) => Promise<unknown>;
  work(...args).then((result) => postMessage(result), reportError);
});
