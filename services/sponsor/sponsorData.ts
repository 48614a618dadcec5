import { join } from "node:path";
import type { RollupTarget } from "../../protocol/layer2/batches/certificate";
import { relayerDemands } from "../../relayer/app/doctor/connectionFindings";
import { relayerData } from "../../relayer/app/relayerData";
import { relayerMoves } from "../../relayer/app/relayerMoves";
import type { RollupConfig } from "../../relayer/config/config";
import { Layer2Repository } from "../../relayer/store/repositories/layer2Repository";
import type { StoreEngine } from "../../relayer/store/schema";
import { STORE_SCHEMA } from "../../relayer/store/storeSchema";
import { restoreMarker, type DataItem } from "../../runtime/backup/dataItems";
import { RelayerError } from "../../runtime/errors";
import type { ServiceStorage } from "../site/serviceStorage";
import { SPONSOR } from "./declaration";
import type { SponsorConfig } from "./sponsorConfig";
import { SPONSOR_SCHEMA } from "./sponsorTables";

type Stored = Pick<SponsorConfig, "relayer" | "restoreMarker">;

export const STORAGE: ServiceStorage<Stored> = {
  data: sponsorData,
  moves: ({ relayer }, directory) => relayerMoves(relayer, join(directory, SPONSOR.store.sqlite), [SPONSOR_SCHEMA]),
  demands: ({ relayer }) => relayerDemands(relayer),
};

/** Lists everything that the sponsor stores. */
export function sponsorData(config: Stored): readonly DataItem[] {
  const { chainId, address } = config.relayer.rollup as RollupConfig;
  const ofRelayer = relayerData(config.relayer, {
    schemas: () => [STORE_SCHEMA, SPONSOR_SCHEMA],
    requireOwner: (engine) => requireSameRollup(engine, { chainId, rollup: address }),
  });
  return [...ofRelayer, restoreMarker(config.restoreMarker)];
}

/**
 * Throws STORE_INCOMPATIBLE if the database was used for another rollup. The sponsor's tables do not name their rollup,
 * so it would skip this one's withdrawals up to the position that it had reached in the other.
 */
export async function requireSameRollup({ db }: StoreEngine, rollup: RollupTarget): Promise<void> {
  const other = await new Layer2Repository(db, () => undefined).otherRollup(rollup);
  if (other === undefined) return;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `The sponsor's database belongs to the rollup ${other.rollup} on chain ${other.chainId}. ` +
      "Configure an empty database for this deployment.",
  );
}
