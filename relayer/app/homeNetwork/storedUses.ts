import { existsSync } from "node:fs";
import { isBsc } from "../../../protocol/chains";
import { openPostgres } from "../../../runtime/sql/postgres";
import { readSqlite } from "../../../runtime/sql/sqlite";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import type { StoreEngine } from "../../store/schema";
import type { NetworkUse } from "./homeNetwork";

/** The tables in which a running relayer soon leaves the ID of its home chain, whatever its roles are. */
const CHAIN_TABLES = ["followed_epochs", "evidence_cursors", "accounts", "rollup_queues"] as const;

/**
 * Returns the networks on BSC and its testnet that a relayer's store has served, without changing it. It returns none
 * for a database that is missing, unreadable or of another kind, which the program that opens it reports.
 */
export async function storedUses(location: StoreLocation): Promise<readonly NetworkUse[]> {
  if ("sqlite" in location && !existsSync(location.sqlite)) return [];
  const source = "sqlite" in location ? location.sqlite : "the PostgreSQL database";
  try {
    const engine: StoreEngine =
      "sqlite" in location ? readSqlite(location.sqlite) : openPostgres(location.postgres, () => undefined);
    const networks = await networksIn(engine).finally(() => engine.close());
    return networks.filter(({ chainId }) => isBsc(chainId)).map((network) => ({ ...network, source }));
  } catch {
    return [];
  }
}

async function networksIn({ db }: StoreEngine): Promise<readonly Omit<NetworkUse, "source">[]> {
  const ofLanes = db.selectFrom("lanes").select(["source_chain_id as chainId", "source_gateway as gateway"]);
  const ofRotations = db
    .selectFrom("rotations")
    .select(["target_chain_id as chainId", "target_gateway as gateway"])
    .where("own", "=", 1n);
  const withGateway = await ofLanes.union(ofRotations).execute();
  const chainIds = new Set<bigint>();
  for (const table of CHAIN_TABLES) {
    for (const row of await db.selectFrom(table).select("chain_id").execute()) chainIds.add(row.chain_id);
  }
  for (const { chainId } of withGateway) chainIds.delete(chainId);
  return [...withGateway, ...Array.from(chainIds, (chainId) => ({ chainId }))];
}
