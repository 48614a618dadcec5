import { hexlify } from "ethers";
import { RelayerError } from "../../../../runtime/errors";
import type { ChainHead } from "../sequencerPorts";

const REMEDY =
  "Stop any other sequencer with this key, then start once with takeOver: true (rollup.sequencer.takeOver in " +
  "relayer.yaml, or sequencer.takeOver in site.yaml).";

const CAUSES = {
  empty: "This account has posted batches, but the sequencer has no write-ahead log.",
  copy: "The write-ahead log was restored from a backup, copied from another directory or imported into PostgreSQL.",
} as const;

/** Creates the error for a log next to which another one may exist, with receipts that layer 1 does not show yet. */
export const takeOverRequired = (log: keyof typeof CAUSES): RelayerError =>
  new RelayerError(
    "TAKEOVER_REQUIRED",
    `${CAUSES[log]} Another sequencer may be acknowledging transactions with the same key. ${REMEDY} Transactions ` +
      "that only the other sequencer has will be lost.",
    { alert: true, context: { log } },
  );

/** Creates the error for a batch that this sequencer's account has posted from another log. */
export const postedElsewhere = ({ number, hash }: ChainHead): RelayerError =>
  new RelayerError(
    "FOREIGN_BATCH",
    `Batch ${number} on layer 1 was posted by this account but is missing from the write-ahead log. Either another ` +
      `process has the key, or the log is an old copy. ${REMEDY} The sequencer will continue from the chain and keep ` +
      "the transactions that it has acknowledged.",
    { alert: true, context: { number, hash: hexlify(hash) } },
  );
