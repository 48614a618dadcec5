import { HOUR_MS } from "../../protocol/durations";
import { Random } from "../../test/support/random";
import type { Fault } from "../../test/support/endpoints/faultyEndpoint";

export type ChainName = "home" | "remote";

/**
 * A fault to inject into an RPC endpoint. With `invention`, the endpoint reports a message that was never sent, and all
 * endpoints with this fault report the same message.
 */
export type PlannedFault = Fault | { readonly kind: "invention" };

/** A single fault that the chaos test injects. */
export type Disturbance =
  /**
   * Kills a process and restarts it. If `early` is true, the process is killed even if it is not yet ready after its
   * previous restart.
   */
  | { readonly kind: "kill"; readonly victim: string; readonly downMs: number; readonly early: boolean }
  /** Kills the sequencer and any standby, and keeps them down for longer than the turn time limit of a fast game. */
  | { readonly kind: "outage"; readonly victim: string; readonly downMs: number }
  /** Kills or pauses the leading sequencer until its standby has taken over. */
  | { readonly kind: "failover"; readonly by: "kill" | "halt" }
  /** Kills the file server while it is writing the blocks of an upload. */
  | { readonly kind: "cutUpload"; readonly victim: string; readonly downMs: number }
  /** Floods the rollup's L1 queue with forced transactions. */
  | { readonly kind: "flood" }
  /** Crashes the thread that runs layer 2 in a process. */
  | { readonly kind: "threadCrash"; readonly victim: string }
  /** Pauses a process (SIGSTOP) and resumes it. */
  | { readonly kind: "halt"; readonly victim: string; readonly forMs: number }
  /**
   * Makes a process's RPC endpoints misbehave. `faults` lists the faults of each endpoint.
   * - `lie`, `wrongNonce`, `lowPrice`: one of three endpoints is faulty, and the other two still form a quorum.
   * - `slow`, `reject`, `lateReceipts`: all endpoints are faulty, but none returns incorrect data.
   * - `conspiracy`: two or all of the home chain's endpoints are faulty. Relayers verify the votes of that chain's
   *   validators, so they do not need to trust its endpoints.
   */
  | {
      readonly kind: "lie" | "wrongNonce" | "lowPrice" | "slow" | "reject" | "lateReceipts" | "conspiracy";
      readonly victim: string;
      readonly chains: readonly ChainName[];
      readonly faults: readonly (readonly PlannedFault[])[];
      readonly forMs: number;
    }
  /** Makes all transaction pools of a chain reject transactions with a priority fee below `gwei`. */
  | { readonly kind: "highMinTip"; readonly chain: ChainName; readonly gwei: number; readonly forMs: number }
  /** Shifts the wall clock of a process by `byMs`, and corrects it after `forMs`. */
  | { readonly kind: "clockStep"; readonly victim: string; readonly byMs: number; readonly forMs: number }
  /** Fills both lanes with messages and hundreds of acknowledgments. */
  | { readonly kind: "fullLanes" }
  /**
   * Causes a reorg of home chain blocks that have no finality votes. `dice` is the random seed that determines which of
   * their transactions are dropped or reordered.
   */
  | { readonly kind: "reorg"; readonly depth: number; readonly dice: number }
  | { readonly kind: "noBlocks"; readonly chain: ChainName; readonly forMs: number }
  /** Pauses a chain's node. */
  | { readonly kind: "nodeHalts"; readonly chain: ChainName; readonly forMs: number }
  | { readonly kind: "feeSpike"; readonly chain: ChainName; readonly gwei: number }
  | { readonly kind: "invalidBatch" };

export interface Planned {
  /** When to inject the fault, in milliseconds since fault injection began. */
  readonly atMs: number;
  readonly disturbance: Disturbance;
}

/** Names of the processes that faults can be injected into. */
export interface Cast {
  readonly relayers: readonly string[];
  /** With a standby, this name stands for the process that leads when a fault is injected. */
  readonly sequencer: string;
  readonly hasStandby?: boolean;
  /** The site's services other than the sequencer. */
  readonly services: readonly string[];
}

/** Number of RPC endpoints that each process has for each chain. Any two of them form a quorum. */
export const ENDPOINTS = 3;
const SLOWEST_MS = 3_000;
/** Earliest time at which an invalid batch is posted. The delay lets the attacker be admitted as a poster first. */
const FIRST_INVALID_BATCH_MS = 100_000;
const FIRST_FULL_LANES_MS = 20_000;
const FIRST_OUTAGE_MS = 15_000;
const FIRST_FLOOD_MS = 40_000;
const LONGEST_LAG = 4;
export const MAX_UNDONE = 4;
/**
 * Maximum delay of a receipt, in one-second blocks. This is longer than the transaction manager waits before it checks
 * its nonce.
 */
const LATEST_RECEIPT = 25;
/** Upper bound of the minimum tip that a `highMinTip` fault sets, in gwei. It is below a relayer's fee limit. */
const MAX_GWEI = 60;

const FAULTS: readonly ((random: Random) => Fault)[] = [
  () => ({ kind: "wrongBlockHash" }),
  () => ({ kind: "wrongStateRoot" }),
  () => ({ kind: "forgedHeader" }),
  () => ({ kind: "omitLogs" }),
  () => ({ kind: "partialLogs" }),
  () => ({ kind: "addLog" }),
  () => ({ kind: "foreignLog" }),
  () => ({ kind: "prunedLogs" }),
  () => ({ kind: "wrongProof" }),
  () => ({ kind: "noProofs" }),
  (random) => ({ kind: "lag", blocks: 1 + random.below(LONGEST_LAG) }),
  () => ({ kind: "hang" }),
  () => ({ kind: "reset" }),
  (random) => ({ kind: "slow", milliseconds: random.below(SLOWEST_MS) }),
  () => ({ kind: "status", status: 500 }),
  () => ({ kind: "garbage" }),
  () => ({ kind: "wrongChainId", chainId: 1 }),
  () => ({ kind: "swallowTransactions" }),
  () => ({ kind: "dropAfterBroadcast" }),
];

const LOW_PRICE: readonly Fault[] = ["eth_gasPrice", "eth_maxPriorityFeePerGas"].map((method) => ({
  kind: "says",
  method,
  result: "0x1",
}));

/** Rejections in the forms that RPC providers use: an HTTP status alone, or with an error message. */
const REJECTIONS: readonly Fault[] = [
  { kind: "status", status: 429, body: "Too Many Requests" },
  { kind: "status", status: 500 },
  { kind: "error", code: -32_005, message: "limit exceeded" },
];

/** The RPC method that a `reject` fault applies to. `undefined` means all methods. */
const REJECTED_METHODS = [undefined, "eth_getLogs", "eth_sendRawTransaction"] as const;

/** Combinations of faults that colluding RPC endpoints apply together. */
const CONSPIRACIES: readonly (readonly PlannedFault[])[] = [
  [{ kind: "invention" }],
  [{ kind: "invention" }],
  [{ kind: "forgedHeader" }, { kind: "wrongProof" }, { kind: "addLog" }],
  [{ kind: "forgedHeader" }, { kind: "logsByHashOnly" }],
  [{ kind: "wrongStateRoot" }],
  [{ kind: "wrongBlockHash" }],
  [{ kind: "wrongProof" }],
  [{ kind: "addLog" }],
  [{ kind: "partialLogs" }],
  [{ kind: "omitLogs" }],
];

/**
 * One kind of fault that is injected repeatedly, at random intervals within `everyMs`. Each track has its own random
 * generator, so adding a track does not change the schedules of the others.
 */
interface Track {
  readonly everyMs: readonly [min: number, max: number];
  readonly fromMs?: number;
  readonly draw: (random: Random) => Disturbance;
}

const between = (random: Random, min: number, max: number): number => min + random.below(max - min + 1);

function tracksOf(cast: Cast): readonly Track[] {
  const nodes = [...cast.relayers, cast.sequencer];
  return [
    ...processTracks(cast),
    ...chainTracks(),
    ...endpointTracks({ all: nodes, ofBothChains: cast.relayers, checkingVotes: nodes }),
    threadTrack(cast),
    ...layer2Tracks(cast),
    ...siteTracks(cast),
    ...(cast.hasStandby === true ? FAILOVER_TRACKS : []),
  ];
}

/** The leader is first killed before the first outage and paused after it, so a run of two minutes has both. */
const FAILOVER_TRACKS: readonly Track[] = [
  { everyMs: [140_000, 200_000], fromMs: 5_000, draw: () => ({ kind: "failover", by: "kill" }) },
  { everyMs: [180_000, 240_000], fromMs: 110_000, draw: () => ({ kind: "failover", by: "halt" }) },
];

function siteTracks({ services }: Cast): readonly Track[] {
  const all = ["indexer", "sponsor", "keeper", "files"];
  return [
    ...services.map((victim): Track => ({ everyMs: [60_000, 130_000], draw: (random) => down(random, victim) })),
    { everyMs: [90_000, 150_000], fromMs: 10_000, draw: () => ({ kind: "cutUpload", victim: "files", downMs: 0 }) },
    ...endpointTracks({ all, ofBothChains: ["indexer"], checkingVotes: ["sponsor"] }),
  ];
}

function layer2Tracks({ sequencer: victim }: Cast): readonly Track[] {
  return [
    {
      everyMs: [200_000, 280_000],
      fromMs: FIRST_OUTAGE_MS,
      draw: (random) => ({ kind: "outage", victim, downMs: between(random, 70_000, 90_000) }),
    },
    { everyMs: [130_000, 220_000], fromMs: FIRST_FLOOD_MS, draw: () => ({ kind: "flood" }) },
  ];
}

function threadTrack({ relayers, sequencer }: Cast): Track {
  const victim = (random: Random): string => (random.below(2) === 0 ? sequencer : random.pick(relayers));
  return { everyMs: [20_000, 40_000], draw: (random) => ({ kind: "threadCrash", victim: victim(random) }) };
}

const down = (random: Random, victim: string): Disturbance =>
  random.below(3) === 0
    ? { kind: "halt", victim, forMs: between(random, 1_000, 12_000) }
    : { kind: "kill", victim, downMs: random.below(6_000), early: random.below(4) === 0 };

function processTracks({ relayers, sequencer }: Cast): readonly Track[] {
  return [
    { everyMs: [8_000, 20_000], draw: (random) => down(random, random.pick(relayers)) },
    { everyMs: [30_000, 60_000], draw: (random) => down(random, sequencer) },
    {
      everyMs: [8_000, 20_000],
      draw: (random) => ({
        kind: "clockStep",
        victim: random.pick(relayers),
        byMs: between(random, -HOUR_MS, HOUR_MS),
        forMs: between(random, 3_000, 30_000),
      }),
    },
  ];
}

function chainTracks(): readonly Track[] {
  const chain = (random: Random): ChainName => random.pick(["home", "remote"] as const);
  return [
    {
      everyMs: [6_000, 15_000],
      draw: (random) => ({ kind: "reorg", depth: 1 + random.below(MAX_UNDONE), dice: random.below(2 ** 31) }),
    },
    {
      everyMs: [25_000, 50_000],
      draw: (random) => ({ kind: "noBlocks", chain: chain(random), forMs: between(random, 2_000, 8_000) }),
    },
    {
      everyMs: [30_000, 60_000],
      draw: (random) => ({ kind: "nodeHalts", chain: chain(random), forMs: between(random, 1_000, 6_000) }),
    },
    {
      everyMs: [20_000, 45_000],
      draw: (random) => ({ kind: "feeSpike", chain: chain(random), gwei: between(random, 10, 200) }),
    },
    {
      everyMs: [20_000, 45_000],
      draw: (random) => ({
        kind: "highMinTip",
        chain: chain(random),
        gwei: between(random, 1, MAX_GWEI),
        forMs: between(random, 3_000, 15_000),
      }),
    },
    { everyMs: [100_000, 160_000], fromMs: FIRST_INVALID_BATCH_MS, draw: () => ({ kind: "invalidBatch" }) },
    { everyMs: [600_000, 700_000], fromMs: FIRST_FULL_LANES_MS, draw: () => ({ kind: "fullLanes" }) },
  ];
}

/**
 * The processes that read the home chain (`all`), and the subsets that also read the remote chain (`ofBothChains`) or
 * verify the home chain's validator votes (`checkingVotes`).
 */
type Readers = Readonly<Record<"all" | "ofBothChains" | "checkingVotes", readonly string[]>>;

function endpointTracks({ all, ofBothChains, checkingVotes }: Readers): readonly Track[] {
  const chains = [["home"], ["remote"]] as const;
  /**
   * Picks a random process and its affected chains: one of `sets` if it reads both chains, otherwise the home chain.
   */
  const placed = (random: Random, sets: readonly (readonly ChainName[])[] = chains, among = all) => {
    const victim = random.pick(among);
    return { victim, chains: ofBothChains.includes(victim) ? random.pick(sets) : chains[0] };
  };
  const each = (faults: (index: number) => readonly PlannedFault[]): readonly (readonly PlannedFault[])[] =>
    Array.from({ length: ENDPOINTS }, (_, index) => faults(index));
  const one = (random: Random, faults: readonly Fault[]): readonly (readonly PlannedFault[])[] => {
    const liar = random.below(ENDPOINTS);
    return each((index) => (index === liar ? faults : []));
  };
  return [
    {
      everyMs: [1_000, 4_000],
      draw: (random) => ({
        kind: "lie",
        ...placed(random),
        faults: one(random, [random.pick(FAULTS)(random)]),
        forMs: between(random, 2_000, 15_000),
      }),
    },
    {
      everyMs: [10_000, 25_000],
      draw: (random) => ({
        kind: "slow",
        ...placed(random),
        faults: each(() => [{ kind: "slow", milliseconds: random.below(SLOWEST_MS) }]),
        forMs: between(random, 2_000, 8_000),
      }),
    },
    {
      everyMs: [5_000, 12_000],
      draw: (random) => {
        const ahead = between(random, 10, 5_000);
        const fault: Fault = { kind: "wrongNonce", ahead, ...(random.below(2) === 0 && { times: 1 }) };
        return {
          kind: "wrongNonce",
          ...placed(random),
          faults: one(random, [fault]),
          forMs: between(random, 2_000, 10_000),
        };
      },
    },
    {
      everyMs: [10_000, 25_000],
      draw: (random) => ({
        kind: "lowPrice",
        ...placed(random),
        faults: one(random, LOW_PRICE),
        forMs: between(random, 5_000, 15_000),
      }),
    },
    {
      everyMs: [8_000, 20_000],
      draw: (random) => {
        const method = random.pick(REJECTED_METHODS);
        const rejection = { ...random.pick(REJECTIONS), ...(method !== undefined && { method }) };
        return {
          kind: "reject",
          ...placed(random, [...chains, ["home", "remote"]]),
          faults: each(() => [rejection]),
          forMs: between(random, 300, 12_000),
        };
      },
    },
    {
      everyMs: [15_000, 35_000],
      draw: (random) => ({
        kind: "lateReceipts",
        ...placed(random),
        faults: each(() => [{ kind: "lateReceipts", blocks: between(random, 2, LATEST_RECEIPT) }]),
        forMs: between(random, 10_000, 30_000),
      }),
    },
    {
      everyMs: [8_000, 20_000],
      draw: (random) => {
        const honest = random.below(2 * ENDPOINTS);
        const faults = random.pick(CONSPIRACIES);
        return {
          kind: "conspiracy",
          ...placed(random, [chains[0]], checkingVotes),
          faults: each((index) => (index === honest ? [] : faults)),
          forMs: between(random, 2_000, 12_000),
        };
      },
    },
  ];
}

/** Returns all faults of a run in chronological order. The same seed always produces the same schedule. */
export function scheduleOf(seed: number, lengthMs: number, cast: Cast): readonly Planned[] {
  const planned = tracksOf(cast).flatMap(({ everyMs: [min, max], fromMs, draw }, track) => {
    const random = new Random(seed + track);
    const found: Planned[] = [];
    for (let atMs = fromMs ?? random.below(max); atMs < lengthMs; atMs += min + random.below(max - min)) {
      found.push({ atMs, disturbance: draw(random) });
    }
    return found;
  });
  return planned.sort((one, other) => one.atMs - other.atMs);
}

/** Returns a short label for a fault, for use in the progress output. */
export function nameOf(disturbance: Disturbance): string {
  switch (disturbance.kind) {
    case "kill":
    case "halt":
    case "threadCrash":
    case "outage":
    case "cutUpload":
      return `${disturbance.kind} ${disturbance.victim}`;
    case "failover":
      return `failover by ${disturbance.by}`;
    case "clockStep":
      return `clock ${Math.round(disturbance.byMs / 1_000)} s ${disturbance.victim}`;
    case "reorg":
      return `reorg ${disturbance.depth}`;
    case "feeSpike":
      return `${disturbance.gwei} gwei ${disturbance.chain}`;
    case "highMinTip":
      return `pools ask ${disturbance.gwei} gwei ${disturbance.chain}`;
    case "noBlocks":
    case "nodeHalts":
      return `${disturbance.kind} ${disturbance.chain}`;
    case "invalidBatch":
      return "false batch";
    case "flood":
      return "flooded queue";
    case "fullLanes":
      return "full lanes";
    default:
      return nameOfFaults(disturbance);
  }
}

function nameOfFaults({ kind, victim, chains, faults }: Extract<Disturbance, { readonly faults: unknown }>): string {
  const own = faults.find((each) => each.length > 0)?.map((fault) => fault.kind);
  const who = `${victim}/${chains.join("+")}`;
  if (kind === "lie") return `${own?.join("+")} ${who}`;
  if (kind === "conspiracy") return `${faults.filter((each) => each.length > 0).length} × ${own?.join("+")} ${who}`;
  return `${kind} ${who}`;
}
