import { commandFetch } from "../runtime/http/fetchFor";
import { publicUrlProblem } from "../runtime/secretUrl";
import { SequencerApi } from "../sdk/layer2/sequencerApi";
import type { Fetch } from "../sdk/transport/fetch";
import { requireUrl } from "./parseValues";
import { TaskError } from "./taskError";
import type { CommonArgs } from "./taskParams";
import type { WaitFor } from "./waitFor";
import { cleanVariable } from "../protocol/input/variable";

/** Parameters of every task that talks to a sequencer. */
export interface SequencerArgs extends CommonArgs {
  readonly sequencer?: string;
}

/** Returns the sequencer's URL from `--sequencer` or `SEQUENCER_URL`, or undefined if neither is set. */
export function sequencerUrl({ sequencer }: SequencerArgs): string | undefined {
  const [key, url] =
    sequencer === undefined ? ["SEQUENCER_URL", cleanVariable(process.env.SEQUENCER_URL)] : ["--sequencer", sequencer];
  if (url === undefined || url === "") return undefined;
  return requireUrl(key, url, publicUrlProblem).replace(/\/$/, "");
}

/** Like {@link sequencerUrl}, but throws if no sequencer is configured. */
export function requireSequencerUrl(args: SequencerArgs): string {
  const url = sequencerUrl(args);
  if (url !== undefined) return url;
  throw new TaskError("No sequencer is configured. Pass its URL as --sequencer, or set SEQUENCER_URL.");
}

export function sequencerFetcher(waitFor: WaitFor): Fetch {
  return (url, request) => waitFor("a response from the sequencer", commandFetch(url, request));
}

/** Returns a client whose requests are not recorded. A task must send only through the client of `openLayer2`. */
export function directSequencer(waitFor: WaitFor, baseUrl: string): SequencerApi {
  return new SequencerApi(baseUrl, sequencerFetcher(waitFor));
}
