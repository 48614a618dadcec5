import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexlify } from "ethers";
import { claimedState } from "../../../../protocol/layer2/batches/batch";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RelayerError } from "../../../../runtime/errors";
import type { RollupRunner } from "../../runFollower";
import type { ChainState, StateSource } from "../sequencerPorts";
import { readState, writeState } from "./stateFile";

/** States of the node that re-executes posted batches, copied through a file. */
export class ChainStates implements StateSource {
  constructor(
    private readonly runner: Pick<RollupRunner, "node">,
    private readonly crypto: LedgerCrypto,
  ) {}

  async latest(): Promise<ChainState> {
    const { node } = this.runner;
    if (node?.fraud !== undefined) {
      throw new RelayerError("POSTING_REFUSED", "the latest batch on layer 1 is false: no batch may follow it", {
        retriable: true,
        alert: true,
        context: { number: node.fraud.batch.batch.number },
      });
    }
    if (node === undefined || !node.isCurrent) throw behind();
    const { batch } = node.replica.at;
    const directory = await mkdtemp(join(tmpdir(), "layer2-"));
    try {
      const path = join(directory, "state.bin");
      const { ledger, batches } = node.replica;
      const passed = new Set(Array.from(batches, (known) => hexlify(claimedState(this.crypto, known.batch))));
      await writeState(path, { ledger, number: batch.number, time: batch.time });
      const stored = await readState(path, this.crypto);
      // The node may have executed a part of the next batch, or all of it.
      if (Buffer.compare(stored.ledger.state().root, batch.state.root) !== 0) throw behind();
      return { ...stored, poster: batch.poster, passed };
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  }
}

function behind(): RelayerError {
  return new RelayerError("ENDPOINT_UNAVAILABLE", "the chain is not re-executed up to its latest batch yet", {
    retriable: true,
  });
}
