import type { Cluster } from "./cluster";
import type { Load } from "./load";
import type { SequencerNode } from "./sequencerNode";

/** Something that happens to a leader, after which its standby must take over. */
export interface Fault {
  begin(leader: SequencerNode, cluster: Cluster): unknown;
  end(leader: SequencerNode, cluster: Cluster): unknown;
}

export const FAULTS = {
  kill: { begin: (leader) => leader.kill(), end: (leader) => leader.start() },
  pause: { begin: (leader) => leader.signal("SIGSTOP"), end: (leader) => leader.signal("SIGCONT") },
  partition: {
    begin: (leader, cluster) => cluster.linksOf(leader).database.partition(),
    end: (leader, cluster) => cluster.linksOf(leader).database.heal(),
  },
  handover: { begin: (leader) => leader.stop(), end: (leader) => leader.start() },
} as const satisfies Record<string, Fault>;

/**
 * Applies a fault to the leader until the standby serves all players. It then ends the fault, and waits until the old
 * leader is a standby.
 * @returns The longest time that any player waited for a receipt meanwhile, in milliseconds.
 */
export async function failOver(cluster: Cluster, load: Load, fault: Fault): Promise<number> {
  const { leader, standby } = await cluster.roles();
  await load.untilServed();
  const first = load.waitsMs.length;
  await fault.begin(leader, cluster);
  try {
    await cluster.leader([standby]);
    await load.untilServed();
  } finally {
    await fault.end(leader, cluster);
  }
  await cluster.roles();
  await load.untilServed();
  return Math.round(Math.max(...load.waitsMs.slice(first)));
}
