import type { LedgerVenue } from "../layer2/ledgerDomain";
import { SequencerApi } from "../layer2/sequencerApi";
import type { Server } from "./server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";

export const apiOf = ({ origin, fetcher }: Server): SequencerApi => new SequencerApi(origin, fetcher);

export const venueOf = ({ chainId, rollup }: ReadyNetwork): LedgerVenue => ({ chainId: BigInt(chainId), rollup });
