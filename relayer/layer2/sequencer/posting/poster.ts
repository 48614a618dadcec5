import { keccak256 } from "ethers";
import { hexToBytes } from "../../../../protocol/hex";
import { SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import { submitAttempt } from "../../../store/submitAttempt";
import { gasLimitFor } from "../../../../runtime/txManager/fees/gasLimit";
import { GAS_PER_BLOB } from "../../../../runtime/txManager/sidecar";
import { versionedHash } from "../../../../protocol/layer2/batches/versionedHash";
import { whileSending } from "../../../../runtime/txManager/whileSending";
import type { DataRoute } from "../../../config/config";
import { RelayerError } from "../../../../runtime/errors";
import type { ChainReader, GasMarket, GasPrices, SidecarBlob, TxManager } from "../../../../runtime/ports";
import type { Layer2Store } from "../../layer2Store";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { contractError, revertOf } from "../../../../runtime/chain/callResult";
import type { SealedBatch } from "../execution/engine";
import { fitsIn } from "../batches/batchLimits";
import type { ChainHead, PostingOutcome } from "../sequencerPorts";
import { blobCall, calldataCall } from "./postingCall";
import type { Sidecars } from "./sidecars";

/**
 * Gas of `postBlobs`: 68,000 (`npm run bench -- layer2`), independent of the batch. Not estimated, because some nodes
 * reject estimates with blobs.
 */
const BLOB_POST_GAS = 68_000n;
/** The gas limit of `postBlobs`. It leaves room for a hard fork that makes storage several times more expensive. */
const BLOB_POST_GAS_LIMIT = 600_000n;
/**
 * Maximum number of batches that may be waiting behind a batch for it to be posted in blobs, when the route is
 * `cheapest`. BSC accepts blobs only in every fifth block (BEP-657), but calldata in every block.
 */
const MAX_BEHIND = 2n;

type Way = Exclude<DataRoute, "cheapest">;
type Rejected = PostingOutcome & { readonly kind: "rejected" };

export interface PosterDeps {
  readonly chainId: bigint;
  readonly rollup: string;
  readonly route: DataRoute;
  readonly reader: Pick<ChainReader, "estimateGas">;
  readonly txManager: TxManager & GasMarket;
  readonly store: Pick<Layer2Store, "transactions">;
  readonly sidecars: Sidecars;
}

/** Sends sealed batches to the rollup, by calldata or by blobs. */
export class Poster {
  /** Number of the newest sealed batch. */
  private newest = 0n;
  /** The expected route (calldata or blobs) for upcoming batches, or undefined if it is not known yet. */
  private way: Way | undefined;

  constructor(private readonly deps: PosterDeps) {
    this.way = deps.route === "cheapest" ? undefined : deps.route;
  }

  /** Address of the account that posts batches. */
  get address(): string {
    return this.deps.txManager.address;
  }

  /**
   * Starts computing a batch's blob proofs while earlier batches are still being posted, because proving can take
   * seconds.
   */
  prepare(sealed: SealedBatch): void {
    this.newest = sealed.header.number;
    // Errors are ignored here. They occur again and are reported when this batch is posted.
    if (this.way === "blobs" && fitsIn("blobs", sealed.segments)) {
      this.deps.sidecars.of(sealed).catch(() => undefined);
    }
  }

  async post(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const { txManager } = this.deps;
    // Transactions left pending by an earlier process are completed first.
    const outcome = await whileSending(txManager, "poster", (term) => this.postNow(sealed, parent, term), signal);
    if (outcome !== undefined) return outcome;
    const message = "the posting account is leased to another process, or still has that process's pending transaction";
    throw new RelayerError("SENDING_ELSEWHERE", message, {
      retriable: true,
      context: { sender: txManager.address },
    });
  }

  private async postNow(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const { route } = this.deps;
    // The log may contain batches that were sealed for the other route.
    if (!fitsIn("calldata", sealed.segments)) return this.postBlobs(sealed, parent, signal);
    if (!fitsIn("blobs", sealed.segments)) return this.postCalldata(sealed, parent, signal);
    if (route === "cheapest") return this.postCheapest(sealed, parent, signal);
    return route === "blobs" ? this.postBlobs(sealed, parent, signal) : this.postCalldata(sealed, parent, signal);
  }

  /** Posts a batch by the cheaper route, or by calldata, which is faster, if too many batches are waiting behind it. */
  private async postCheapest(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const data = calldataCall(sealed, parent);
    const [prices, byCalldata] = await Promise.all([this.deps.txManager.prices(signal), this.estimate(data, signal)]);
    if (typeof byCalldata !== "bigint") return byCalldata;
    const isLate = this.newest - sealed.header.number > MAX_BEHIND;
    this.way = !isLate && areBlobsCheaper(sealed, prices, byCalldata) ? "blobs" : "calldata";
    if (this.way === "calldata") return this.sendCalldata(sealed, data, byCalldata, signal);
    // The estimate has checked everything but the blobs.
    return this.sendBlobs(sealed, blobCall(sealed, parent), signal);
  }

  private async postCalldata(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const data = calldataCall(sealed, parent);
    const gas = await this.estimate(data, signal);
    return typeof gas === "bigint" ? this.sendCalldata(sealed, data, gas, signal) : gas;
  }

  private sendCalldata(sealed: SealedBatch, data: string, gas: bigint, signal: AbortSignal): Promise<PostingOutcome> {
    return this.send(sealed, { data, gasLimit: gasLimitFor(gas) }, () => this.estimate(data, signal), signal);
  }

  private async postBlobs(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const data = blobCall(sealed, parent);
    const rejected = await this.rejectionOfBlobs(sealed, data, signal);
    return rejected ?? this.sendBlobs(sealed, data, signal);
  }

  private async sendBlobs(sealed: SealedBatch, data: string, signal: AbortSignal): Promise<PostingOutcome> {
    const blobs = await this.deps.sidecars.of(sealed);
    const call = { data, gasLimit: BLOB_POST_GAS_LIMIT, blobs };
    return this.send(sealed, call, () => this.rejectionOfBlobs(sealed, data, signal), signal);
  }

  /**
   * Sends a batch.
   * @param why Finds the reason if the transaction reverted.
   */
  private async send(
    sealed: SealedBatch,
    call: { readonly data: string; readonly gasLimit: bigint; readonly blobs?: readonly SidecarBlob[] },
    why: () => Promise<bigint | Rejected | undefined>,
    signal: AbortSignal,
  ): Promise<PostingOutcome> {
    const { txManager, store, chainId, rollup: to } = this.deps;
    const blobs = call.blobs ?? [];
    const parts = [call.data, ...blobs.map(({ commitment }) => versionedHash(commitment))];
    const content = keccak256(Buffer.concat(parts.map(hexToBytes)));
    const key = `batch ${sealed.header.number} ${content.slice(2, 18)}`;
    const { succeeded, hash, gasUsed } = await submitAttempt(store, txManager, { chainId, key, to, ...call }, signal);
    if (succeeded) return { kind: "posted", transactionHash: hash, gasUsed, blobs: blobs.length };
    const rejected = await why();
    if (typeof rejected === "object") return rejected;
    return { kind: "rejected", error: "NotOnTheLatest", message: `reverted: ${hash}` };
  }

  private async estimate(data: string, signal: AbortSignal): Promise<bigint | Rejected> {
    const { reader, txManager, rollup: to } = this.deps;
    const gas = await reader.estimateGas({ from: txManager.address, to, data }, signal).catch(revertOf);
    if (typeof gas === "bigint") return gas;
    const error = contractError(ROLLUP, gas);
    const message = error === undefined ? gas.data : `${error.name}(${error.args.map(String).join(", ")})`;
    return { kind: "rejected", error: error?.name, message };
  }

  /**
   * Returns the reason why the contract would reject a blob batch, or undefined if it would accept it. The gas estimate
   * is made without blobs. The contract checks blobs last, so an error about missing blobs means that everything else
   * is valid.
   */
  private async rejectionOfBlobs(
    { segments }: SealedBatch,
    data: string,
    signal: AbortSignal,
  ): Promise<Rejected | undefined> {
    const response = await this.estimate(data, signal);
    if (typeof response === "bigint") return undefined;
    return response.message === `SegmentsOutOfRange(${segments.length}, 0)` ? undefined : response;
  }
}

function areBlobsCheaper(
  { segments }: SealedBatch,
  { gas, blobGas, maxBlobGas }: GasPrices,
  byCalldata: bigint,
): boolean {
  if (blobGas === undefined || blobGas > maxBlobGas) return false;
  const blobs = BigInt(Math.ceil(segments.length / SLOTS_PER_BLOB));
  return BLOB_POST_GAS * gas + blobs * GAS_PER_BLOB * blobGas < byCalldata * gas;
}
