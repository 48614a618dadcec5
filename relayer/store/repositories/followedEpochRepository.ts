import type { Kysely } from "kysely";
import type { EpochMemory, FollowedEpoch } from "../../../runtime/chain/finality/validatorSets";
import type { Schema } from "../schema";

/**
 * Stores the latest validator set that the relayer has followed on each chain, identified by the block header that
 * announced it.
 */
export class FollowedEpochRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Returns an `EpochMemory` that loads and saves the followed epoch of one chain. */
  memoryOf(chainId: bigint): EpochMemory {
    return { load: () => this.last(chainId), save: (epoch) => this.keep(chainId, epoch) };
  }

  async last(chainId: bigint): Promise<FollowedEpoch | undefined> {
    const row = await this.db
      .selectFrom("followed_epochs")
      .selectAll()
      .where("chain_id", "=", chainId)
      .executeTakeFirst();
    return (
      row && {
        trustedBlock: row.trusted_block,
        number: row.number,
        hash: row.hash,
        keys: JSON.parse(row.bls_keys) as string[],
      }
    );
  }

  /** Stores an epoch if it is later than the stored one or was reached from a different trusted block. */
  async keep(chainId: bigint, { trustedBlock, number, hash, keys }: FollowedEpoch): Promise<void> {
    const epoch = { trusted_block: trustedBlock, number, hash, bls_keys: JSON.stringify(keys) };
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
