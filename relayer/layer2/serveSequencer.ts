import type { AddressInfo } from "node:net";
import { createHttpApi } from "../base/httpApi";
import type { ErrorLog } from "../base/httpError";
import { assembleSequencer, type RunningSequencer, type SequencerRunDeps } from "../sequencer/runSequencer";
import { LOOPBACK } from "./forwardRequests";

/** Time that a starting sequencer waits for an unreachable chain. */
const START_MS = 600_000;

/** A sequencer whose API listens for the requests that the main thread forwards. */
export interface ServedSequencer extends Pick<RunningSequencer, "sequencer" | "work"> {
  readonly port: number;
  close(): Promise<void>;
}

/** Assembles a sequencer, and serves its API on a free port of the loopback interface. */
export async function serveSequencer(deps: SequencerRunDeps, log: ErrorLog): Promise<ServedSequencer> {
  const proxies = [LOOPBACK];
  const { sequencer, serve, work } = await assembleSequencer({ ...deps, proxies }, AbortSignal.timeout(START_MS));
  const api = createHttpApi(proxies, log);
  // The main thread closes idle connections: a request that it sends while this end closes one would be lost.
  api.server.keepAliveTimeout = 0;
  serve(api);
  await api.listen({ host: LOOPBACK, port: 0 });
  return { sequencer, work, port: (api.server.address() as AddressInfo).port, close: () => api.close() };
}
