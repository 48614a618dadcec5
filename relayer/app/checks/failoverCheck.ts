import { sql } from "kysely";
import { openPostgres } from "../../../runtime/sql/postgres";
import type { RelayerConfig } from "../../config/config";
import { logScope } from "../../layer2/sequencer/storage/logPort";
import { problemIf, type StateCheck } from "./stateCheck";

const NO_LEADER = "no sequencer process holds the lease, so players are not served. Check each process's log.";
const NO_STANDBY = "no standby is ready to take over from the sequencer. Start one, or check its /ready route.";

/**
 * Returns the check that a sequencer on PostgreSQL has a leader and a standby, or no check for any other relayer. It asks
 * the database, so each machine can report the state of all of them.
 */
export function failoverChecks({ rollup }: RelayerConfig): readonly StateCheck[] {
  const postgres = rollup?.sequencer?.postgres;
  if (rollup === undefined || postgres === undefined) return [];
  const isLive = sql`scope = ${logScope(rollup.chainId, rollup.address)} and expires_at > now()`;
  const read: StateCheck["read"] = async () => {
    const { db, close } = openPostgres(postgres, () => undefined);
    const { rows } = await sql<{ readonly leaders: bigint; readonly standbys: bigint }>`select
      (select count(holder) from sequencer_leases where ${isLive}) as leaders,
      (select count(*) from sequencer_standbys where ${isLive}) as standbys`
      .execute(db)
      .finally(close);
    const { leaders = 0n, standbys = 0n } = rows[0] ?? {};
    return {
      summary: `${leaders === 0n ? "no" : "one"} leader, ${standbys} ready to take over`,
      problems: [
        ...problemIf(leaders === 0n, "SequencerHasNoLeader", NO_LEADER),
        ...problemIf(standbys === 0n, "SequencerHasNoStandby", NO_STANDBY),
      ],
    };
  };
  return [{ name: "failover", subject: "sequencer", labels: { chain: `${rollup.chainId}` }, read }];
}
