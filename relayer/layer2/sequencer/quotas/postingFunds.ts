import { SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import type { Clock } from "../../../../runtime/ports";
import { GAS_PER_BLOB } from "../../../../runtime/txManager/sidecar";
import { SEGMENT_OVERHEAD } from "../batches/batchLimits";
import type { SealedBatch } from "../execution/engine";
import type { EmitSequencer } from "../sequencerEvents";
import type { Funds, FundsSource } from "../sequencerPorts";

/** The gas of posting a batch, apart from its data. */
const BATCH_GAS = 75_000n;
/** The gas of a nonzero byte in a transaction that is mostly calldata (EIP-7623). */
const BYTE_GAS = 40n;
/** The size of a typical signed move in a batch. */
const MOVE_BYTES = 100;
/** The age at which a reading is repeated while transactions arrive, and while none do. */
export const BUSY_READ_MS = 5_000;
const IDLE_READ_MS = 60_000;

/** What determines the cost of posting some batches. */
interface Load {
  readonly batches: number;
  readonly bytes: number;
  readonly blobs: number;
}

/** The size of a batch. `bytes` counts the bodies of its segments. */
export interface BatchSize {
  readonly segments: number;
  readonly bytes: number;
}

/** What the sequencer has promised to post, apart from its sealed batches. */
export interface Commitments {
  readonly open: BatchSize | undefined;
  /** See `Reservations.comingMoves`. */
  readonly moves: number;
}

interface PostingFundsDeps {
  readonly funds: FundsSource;
  readonly clock: Pick<Clock, "monotonic">;
  readonly emit: EmitSequencer;
  readonly commitments: () => Commitments;
}

const NOTHING: Load = { batches: 0, bytes: 0, blobs: 0 };

export const sizeOf = ({ segments }: SealedBatch): BatchSize => ({
  segments: segments.length,
  bytes: segments.reduce((sum, { body }) => sum + body.length, 0),
});

/**
 * Decides whether the posting account can afford transactions beyond its duties. Between two readings of the balance,
 * it subtracts the cost of everything that the sequencer has accepted, so a flood cannot outrun the readings.
 */
export class PostingFunds {
  /** All batches that this process has sealed. */
  private sealed = NOTHING;
  /** `paid` is `sealed` without the batches that were still unposted when the balance was read. */
  private reading: { readonly funds: Funds; readonly paid: Load } | undefined;
  private readAt = -Infinity;
  private isAsked = false;
  private reported: boolean | undefined;

  constructor(private readonly deps: PostingFundsDeps) {}

  /** True if the balance should be read again. */
  get isStale(): boolean {
    const isBusy = this.isAsked || this.reported !== false;
    return this.deps.clock.monotonic() - this.readAt >= (isBusy ? BUSY_READ_MS : IDLE_READ_MS);
  }

  /** Returns true if only the reserve is left, or if the balance is not known yet. */
  isOnReserve(): boolean {
    this.isAsked = true;
    return (this.review() ?? 0n) <= 0n;
  }

  batchSealed(size: BatchSize): void {
    this.sealed = plus(this.sealed, loadOf(size));
  }

  /** Reads the balance and the prices. If that fails, the previous reading stays in use. */
  async read(unposted: readonly BatchSize[], signal: AbortSignal): Promise<void> {
    // A batch that is mined during the read is counted twice until the next one, which errs on the safe side.
    const paid = unposted.map(loadOf).reduce(minus, this.sealed);
    this.readAt = this.deps.clock.monotonic();
    this.reading = { funds: await this.deps.funds.read(signal), paid };
    this.isAsked = false;
    this.review();
  }

  /** Discards the reading. Call it when this process stops leading, because another one then spends the balance. */
  forget(): void {
    this.reading = undefined;
    this.reported = undefined;
  }

  /** Returns the wei beyond the reserve and the commitments, and reports when they run out or return. */
  private review(): bigint | undefined {
    if (this.reading === undefined) return undefined;
    const { funds, paid } = this.reading;
    const { open, moves } = this.deps.commitments();
    const unposted = plus(minus(this.sealed, paid), open === undefined ? NOTHING : loadOf(open));
    const owed = costOf(unposted, funds) + BigInt(moves * MOVE_BYTES) * bytePriceOf(funds);
    const spare = funds.balance - funds.reserve - owed;
    const isOnReserve = spare <= 0n;
    if (isOnReserve !== this.reported) {
      this.reported = isOnReserve;
      this.deps.emit({ kind: "funds", isOnReserve, balanceWei: funds.balance, neededWei: funds.reserve + owed });
    }
    return spare;
  }
}

function loadOf({ segments, bytes }: BatchSize): Load {
  return { batches: 1, bytes: bytes + SEGMENT_OVERHEAD * segments, blobs: Math.ceil(segments / SLOTS_PER_BLOB) };
}

function plus(one: Load, other: Load): Load {
  return { batches: one.batches + other.batches, bytes: one.bytes + other.bytes, blobs: one.blobs + other.blobs };
}

function minus(one: Load, other: Load): Load {
  return { batches: one.batches - other.batches, bytes: one.bytes - other.bytes, blobs: one.blobs - other.blobs };
}

function costOf({ batches, bytes, blobs }: Load, funds: Funds): bigint {
  const { gasPrice, blobGasPrice } = funds;
  const data =
    blobGasPrice === undefined ? BigInt(bytes) * bytePriceOf(funds) : BigInt(blobs) * GAS_PER_BLOB * blobGasPrice;
  return BigInt(batches) * BATCH_GAS * gasPrice + data;
}

/** Returns the price of a byte of a batch's data in wei. A byte of a blob costs one unit of blob gas. */
function bytePriceOf({ gasPrice, blobGasPrice }: Funds): bigint {
  return blobGasPrice ?? BYTE_GAS * gasPrice;
}
