import type { L2Venue } from "../layer2/l2Domain";
import { SequencerApi } from "../layer2/sequencerApi";
import { fetcherOf } from "./clientToken";
import type { Server } from "./server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";

export const apiOf = (server: Server): SequencerApi => new SequencerApi(server.origin, fetcherOf(server));

export const venueOf = ({ chainId, rollup }: ReadyNetwork): L2Venue => ({ chainId: BigInt(chainId), rollup });
