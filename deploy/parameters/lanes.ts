import type { EnvironmentReader } from "./environment";

export interface LaneLimits {
  /** The header interval, in blocks. The lane can have at most one header per interval. */
  readonly headerInterval: bigint;
  /** The maximum gas limit of a message. */
  readonly maxGas: bigint;
  /** The maximum size of a message's payload, in bytes. */
  readonly maxBytes: bigint;
}

/**
 * The fee that the sender of a message pays, in mwei (10^6 wei). It is base + perGas × gas limit + perByte × payload
 * bytes.
 */
export interface LaneFees {
  readonly base: bigint;
  readonly perGas: bigint;
  readonly perByte: bigint;
}

export interface LaneParameters {
  readonly chainId: bigint;
  readonly gateway: string;
  readonly limits: LaneLimits;
  /** The lane's message fees. They default to zero. */
  readonly fees?: LaneFees;
}

/**
 * The default lane limits, which allow one lane header every 4 blocks (1.8 s on BSC). A message of 5 million gas and 48
 * kB leaves enough room in a transaction for the rest of the delivery.
 */
export const LANE_LIMITS: LaneLimits = { headerInterval: 4n, maxGas: 5_000_000n, maxBytes: 48_000n };

/** Zero fees, with which a lane opens. The `deploy` task keeps them on a local chain by default. */
export const NO_FEES: LaneFees = { base: 0n, perGas: 0n, perByte: 0n };

/**
 * The default lane fees, which cover the cost of a delivery at 0.1 gwei, twice BSC's minimum gas price. They assume
 * 100,000 gas for the delivery and its acknowledgment, plus the recipient's gas and 64 gas per byte. Set higher fees
 * for a target chain on which gas costs more.
 */
export const LANE_FEES: LaneFees = { base: 10_000_000n, perGas: 100n, perByte: 6_400n };

/**
 * The lane limits for a local chain. Every block can have a lane header, so messages never wait for the header
 * interval.
 */
export const LOCAL_LANE_LIMITS: LaneLimits = { headerInterval: 1n, maxGas: 5_000_000n, maxBytes: 48_000n };

type Values<Fields> = { readonly [Key in keyof Fields]: unknown };

export function formatLaneFees({ base, perGas, perByte }: Values<LaneFees>): string {
  return `${base} + ${perGas}/gas + ${perByte}/byte mwei`;
}

export function formatLaneLimits({ headerInterval, maxGas, maxBytes }: Values<LaneLimits>): string {
  return `header interval ${headerInterval}, ${maxGas} gas, ${maxBytes} bytes`;
}

/** Reads the lanes to open from a setting such as `LANES=56:0xGateway,97:0xGateway`. */
export function readLanes(read: EnvironmentReader, limits: LaneLimits, defaults: LaneFees): readonly LaneParameters[] {
  const fees = readFees(read, defaults);
  return read.list("LANES").flatMap((entry, index) => {
    const lane = read.parseChainAddress("LANES", entry, `entry ${index + 1}`);
    return lane === undefined ? [] : [{ chainId: lane.chainId, gateway: lane.address, limits, fees }];
  });
}

/** Reads the lane fees, in mwei, from `LANE_FEES=base:perGas:perByte`. */
function readFees(read: EnvironmentReader, defaults: LaneFees): LaneFees {
  const { base, perGas, perByte } = read.integers("LANE_FEES", "base", "perGas", "perByte") ?? defaults;
  for (const [amount, bits] of [
    [base, 48n],
    [perGas, 32n],
    [perByte, 32n],
  ] as const) {
    if (amount >> bits !== 0n) {
      read.report("LANE_FEES", `${amount} mwei is too large. It must fit in ${bits} bits.`);
    }
  }
  return { base, perGas, perByte };
}
