import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexlify } from "ethers";
import { claimedState } from "../../../../protocol/layer2/batch";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RelayerError, retriableError } from "../../../../runtime/errors";
import type { RollupRunner } from "../../runFollower";
import type { Follower } from "../../follower/follower";
import type { ChainState, StateSource } from "../sequencerPorts";
import { readState, writeState } from "../storage/stateFile";

/**
 * Provides copies of the L2 state from the follower, the node that re-executes posted batches. The state is copied
 * through a temporary file.
 */
export class ChainStates implements StateSource {
  constructor(
    private readonly runner: Pick<RollupRunner, "between">,
    private readonly crypto: LedgerCrypto,
  ) {}

  async latest(): Promise<ChainState> {
    // Pause the follower during the copy. If the state changed meanwhile, the file would be read as corrupt.
    const state = await this.runner.between((node) => this.copy(node));
    if (state === undefined) throw behind();
    return state;
  }

  private async copy(node: Follower): Promise<ChainState> {
    if (node.fraud !== undefined) {
      throw new RelayerError(
        "POSTING_REJECTED",
        "The latest batch on layer 1 is invalid, so the sequencer cannot build on it.",
        {
          retriable: true,
          alert: true,
          context: { number: node.fraud.batch.batch.number },
        },
      );
    }
    if (!node.isCurrent) throw behind();
    const { batch } = node.replica.at;
    await using directory = await mkdtempDisposable(join(tmpdir(), "layer2-"));
    const path = join(directory.path, "state.bin");
    const { ledger, batches } = node.replica;
    const passed = new Set<string>();
    const posters = new Set([hexlify(batch.poster)]);
    for (const known of batches) {
      passed.add(hexlify(claimedState(this.crypto, known.batch)));
      posters.add(hexlify(known.batch.poster));
    }
    await writeState(path, { ledger, number: batch.number, time: batch.time });
    const stored = await readState(path, this.crypto);
    if (Buffer.compare(stored.ledger.state().root, batch.state.root) !== 0) throw behind();
    return { ...stored, poster: batch.poster, posters, passed };
  }
}

const behind = (): Error => retriableError("This node has not yet re-executed the rollup up to its latest batch.");
