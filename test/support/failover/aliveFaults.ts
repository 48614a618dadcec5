import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { keccak256 } from "ethers";
import type { Duty } from "../../../relayer/layer2/sequencer/duties";
import type { RpcCall } from "../endpoints/loopback";
import { LONG_WAIT, until } from "../until";
import type { AliveCluster } from "./aliveCluster";
import type { Load } from "./load";
import type { SequencerNode } from "./sequencerNode";

/** The process that a fault affects, and the one that must replace it. */
interface Scene {
  readonly cluster: AliveCluster;
  readonly victim: SequencerNode;
  readonly other: SequencerNode;
}

type Repair = () => unknown;

/** A fault that leaves the lease holder alive, but unable to perform one of its duties. */
export interface AliveFault {
  readonly name: string;
  /** True if the fault affects the standby, and then makes it the lease holder. */
  readonly startsOnStandby?: boolean;
  /** Waits until the duty is performed again. It is only needed if players' receipts do not show that. */
  readonly untilResumed?: (scene: Scene) => Promise<void>;
  /** Begins the fault, and returns the function that ends it. */
  begin(scene: Scene): Repair | Promise<Repair>;
}

/** A flapping link works for one second in every ten. */
const FLAP_MS = 1_000;
const FLAP_PERIOD = 10;

const waitFor = ({ cluster }: Scene, condition: string, check: () => Promise<boolean>) =>
  until(condition, check, { ...LONG_WAIT, minPause: 100, details: () => cluster.describe() });
const headOf = async ({ cluster }: Scene): Promise<bigint> => (await cluster.rollup.fixture.rollup.head()).number;

async function untilPosted(scene: Scene): Promise<void> {
  const before = await headOf(scene);
  await waitFor(scene, "another batch is posted", async () => (await headOf(scene)) > before);
}

async function untilFollowed(scene: Scene): Promise<void> {
  const head = await headOf(scene);
  const applied = () => scene.other.metric("relayer_rollup_batch", 'state="applied"');
  await waitFor(scene, "the new leader has followed the latest batch", async () => (await applied()) >= head);
}

const partition =
  (link: "database" | "chain" | "proxy") =>
  ({ cluster, victim }: Scene): Repair => {
    cluster.linksOf(victim)[link].partition();
    return () => cluster.linksOf(victim)[link].heal();
  };

const intercept =
  (handle: (call: RpcCall) => unknown) =>
  ({ cluster, victim }: Scene): Repair => {
    const servers = cluster.serversOf(victim);
    servers.intercept = handle;
    return () => {
      servers.intercept = undefined;
    };
  };

const withholdBatches = intercept(({ method, params }) => {
  const isBody = method.startsWith("eth_getBlockBy") && params[1] === true;
  if (isBody || method === "eth_getLogs") throw new Error("this method is not available on your plan");
});

/** At least one fault for each duty of the leader. */
export const ALIVE_FAULTS: Readonly<Record<Duty, readonly [AliveFault, ...AliveFault[]]>> = {
  recover: [
    {
      name: "the RPC endpoint withholds the posted batches during a takeover",
      startsOnStandby: true,
      async begin(scene) {
        const repair = withholdBatches(scene);
        await scene.other.stop();
        await scene.other.start();
        return repair;
      },
    },
  ],
  lease: [{ name: "the link to the database is silent", begin: partition("database") }],
  read: [{ name: "the link to the RPC endpoint is silent", untilResumed: untilPosted, begin: partition("chain") }],
  log: [
    {
      name: "the link to the database loses writes to the log, but not renewals of the lease",
      begin({ cluster, victim }) {
        const { database } = cluster.linksOf(victim);
        database.loses = (data) => data.includes("insert into sequencer_frames");
        return () => database.heal();
      },
    },
  ],
  execute: [
    {
      name: "the threads that verify signatures hang",
      begin({ victim }) {
        const marker = join(victim.directory, "signatureThread.js.frozen");
        writeFileSync(marker, "");
        return () => rmSync(marker);
      },
    },
  ],
  reach: [
    { name: "the link from the load balancer is silent", begin: partition("proxy") },
    {
      name: "the link from the load balancer works for one second in ten",
      begin({ cluster, victim }) {
        const { proxy } = cluster.linksOf(victim);
        let seconds = 0;
        proxy.partition();
        const timer = setInterval(() => (++seconds % FLAP_PERIOD === 0 ? proxy.heal() : proxy.partition()), FLAP_MS);
        return () => {
          clearInterval(timer);
          proxy.heal();
        };
      },
    },
  ],
  sign: [
    {
      name: "the remote signer is down",
      untilResumed: untilPosted,
      begin({ cluster, victim }) {
        const { signer } = cluster.serversOf(victim);
        signer.isDown = true;
        return () => {
          signer.isDown = false;
        };
      },
    },
  ],
  post: [
    {
      name: "the RPC endpoint rejects transactions",
      untilResumed: untilPosted,
      begin: intercept(({ method }) => {
        if (method === "eth_sendRawTransaction") throw new Error("this endpoint is read-only");
      }),
    },
    {
      name: "the RPC endpoint accepts transactions and drops them",
      untilResumed: untilPosted,
      begin: intercept(({ method, params }) =>
        method === "eth_sendRawTransaction" ? keccak256(String(params[0])) : undefined,
      ),
    },
  ],
  follow: [
    { name: "the RPC endpoint withholds the posted batches", untilResumed: untilFollowed, begin: withholdBatches },
  ],
};

/**
 * Applies a fault until the other process has taken over, and then repairs it. The fault begins without a backoff from
 * earlier handovers, as an isolated one does.
 * @returns The pause in milliseconds: the longest time that a player waited for a receipt, or the time until the fault's
 *   duty was performed again, whichever is longer.
 * @throws If the victim has exited, or has not handed over because of `duty`.
 */
export async function survive(cluster: AliveCluster, load: Load, duty: Duty, fault: AliveFault): Promise<number> {
  const { leader, standby } = await cluster.roles();
  const victim = fault.startsOnStandby === true ? standby : leader;
  const other = victim === leader ? standby : leader;
  const scene = { cluster, victim, other };
  const handOvers = () => victim.metric("relayer_l2_handovers_total", `duty="${duty}"`);
  await cluster.skipBackoff();
  await load.untilServed();
  await untilPosted(scene);
  const before = await handOvers();
  const first = load.waitsMs.length;
  const began = performance.now();
  const repair = await fault.begin(scene);
  let resumedMs = 0;
  try {
    await cluster.leader([other]);
    if (fault.untilResumed !== undefined) {
      await fault.untilResumed(scene);
      resumedMs = performance.now() - began;
    }
    await load.untilServed();
    if (!victim.isRunning()) throw new Error(`${victim.name} has exited: ${victim.output().slice(-3_000)}`);
    // A lease that cannot be renewed expires, so it needs no handover.
    if (duty !== "lease") {
      await waitFor(scene, `a handover is counted for ${duty}`, async () => (await handOvers()) > before);
    }
  } finally {
    await repair();
  }
  return Math.round(Math.max(resumedMs, ...load.waitsMs.slice(first)));
}
