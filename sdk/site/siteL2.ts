import type { L2Venue } from "../layer2/l2Domain";
import { SequencerApi } from "../layer2/sequencerApi";
import type { Server } from "./server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";

export const apiOf = ({ origin, fetcher }: Server): SequencerApi => new SequencerApi(origin, fetcher);

export const venueOf = ({ chainId, rollup }: ReadyNetwork): L2Venue => ({ chainId: BigInt(chainId), rollup });
