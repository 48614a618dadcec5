import type { Observation, RelayTransaction } from "../../../../tools/bench/peers/figures";

/** Returns a minute in which two processes did nothing but what is given. */
export function observation(given: Partial<Observation>): Observation {
  const resources = { cpuSeconds: 0, writtenBytes: 0, memoryMegabytes: 0 };
  return { seconds: 60, processes: 2, requests: [], sent: [], transactions: [], delays: [], ...resources, ...given };
}

export function transaction(given: Partial<RelayTransaction>): RelayTransaction {
  return { step: "delivery", messages: 1, block: 0, gas: 0, isReverted: false, ...given };
}

export function requests(kind: string, count: number): Observation["requests"] {
  return Array.from({ length: count }, () => ({ process: "operator-1", kind }));
}
