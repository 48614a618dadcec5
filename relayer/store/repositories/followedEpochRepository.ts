import type { Kysely } from "kysely";
import type { EpochMemory, FollowedEpoch } from "../../../runtime/chain/finality/votedBlocks";
import type { Schema } from "../schema";

/** Last followed validator set of each chain, by the header that announced it. */
export class FollowedEpochRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Epoch memory of one chain. */
  memoryOf(chainId: bigint): EpochMemory {
    return { load: () => this.last(chainId), save: (epoch) => this.keep(chainId, epoch) };
  }

  async last(chainId: bigint): Promise<FollowedEpoch | undefined> {
    const row = await this.db
      .selectFrom("followed_epochs")
      .selectAll()
      .where("chain_id", "=", chainId)
      .executeTakeFirst();
    return row && { trustedBlock: row.trusted_block, number: row.number, hash: row.hash };
  }

  /** Stores a later epoch, or one reached from another trusted block. */
  async keep(chainId: bigint, { trustedBlock, number, hash }: FollowedEpoch): Promise<void> {
    const epoch = { trusted_block: trustedBlock, number, hash };
    await this.db
      .insertInto("followed_epochs")
      .values({ chain_id: chainId, ...epoch })
      .onConflict((conflict) =>
        conflict
          .column("chain_id")
          .doUpdateSet(epoch)
          .where((eb) =>
            eb.or([eb("followed_epochs.number", "<", number), eb("followed_epochs.trusted_block", "!=", trustedBlock)]),
          ),
      )
      .execute();
  }
}
