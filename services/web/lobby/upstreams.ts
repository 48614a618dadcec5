import { anonymousClient, type Client } from "../../../runtime/http/client";
import { fetchFor } from "../../../runtime/http/fetchFor";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { WebConfig } from "../webConfig";

/** The services from which the lobby reads accounts, tables and ratings. */
export type Upstreams = Pick<WebConfig, "sequencer" | "ownsSequencer" | "indexer">;

/** Returns a client of the sequencer whose requests count against the limits of `source`. */
export const sequencerFor = ({ sequencer, ownsSequencer }: Upstreams, source: Client): SequencerApi =>
  new SequencerApi(sequencer, fetchFor(ownsSequencer ? source : anonymousClient(source.ip)));
