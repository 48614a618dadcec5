import { hexToBytes } from "../../../../../protocol/hex";
import type { Replay } from "../../../../../protocol/api/indexerApi";
import { same } from "../../../../../protocol/layer2/transition/authority";
import {
  DATA_MODE,
  calldataCommitment,
  claimedState,
  type Batch,
  type PostedSegment,
} from "../../../../../protocol/layer2/batch";
import { isBlobOf } from "../../../../../protocol/layer2/batches/blobProof";
import { versionedHash } from "../../../../../protocol/layer2/batches/versionedHash";
import { BLOB_BYTES, blobsCommitment, decodeBlobs } from "../../../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../../../protocol/layer2/crypto";
import { check, type Prover } from "./proof";
import { plural, t } from "../../../ui/language";

const notPosted = (): string => t("These are not the transactions that were posted.");

/**
 * Returns the segments of a verified batch. They come from the server, and are checked against the batch's data
 * commitment. A blob must come complete, because the poster may fill the bytes between its segments.
 */
export function postedSegments(
  { report }: Pick<Prover, "report">,
  crypto: LedgerCrypto,
  batch: Batch,
  hints: Pick<Replay, "segments" | "blobs">,
): readonly PostedSegment[] {
  if (batch.mode === DATA_MODE.Calldata) return inCalldata(crypto, batch, hints.segments);
  const hashes = hints.blobs.map(({ commitment }) => hexToBytes(versionedHash(hexToBytes(commitment))));
  check(same(blobsCommitment(crypto, hashes), batch.data), "batch", notPosted());
  const blobs = hints.blobs.map(({ blob, commitment, proof }, at) => {
    report({ kind: "progress", text: t("Checking blob {at} of {hashes}", { at: at + 1, hashes: hashes.length }) });
    const whole = hexToBytes(blob.padEnd(2 + 2 * BLOB_BYTES, "0"));
    check(
      isBlobOf(whole, hexToBytes(commitment), hexToBytes(proof)),
      "blob",
      t("Blob {at} does not match the posted blob.", { at: at + 1 }),
    );
    return whole;
  });
  report({
    kind: "checked",
    text: t("Blobs: KZG proofs confirm that every byte of {value} matches the batch’s commitment.", {
      value: plural(blobs.length, "{count} blob", "{count} blobs"),
    }),
  });
  return decodeBlobs(blobs, batch.segments, claimedState(crypto, batch));
}

function inCalldata(crypto: LedgerCrypto, batch: Batch, given: Replay["segments"]): readonly PostedSegment[] {
  const segments = given.map(({ body, claimed }) => ({ body: hexToBytes(body), claimed: hexToBytes(claimed) }));
  check(
    segments.length === batch.segments &&
      same(calldataCommitment(crypto, segments), batch.data) &&
      same(segments.at(-1)?.claimed ?? new Uint8Array(), claimedState(crypto, batch)),
    "batch",
    notPosted(),
  );
  return segments;
}
