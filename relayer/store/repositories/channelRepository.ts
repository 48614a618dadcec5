import type { Kysely, Selectable } from "kysely";
import { atomically } from "../atomically";
import type { Schema } from "../schema";

/** Identifies a `StateChannels` contract by its chain and address. */
export interface ChannelsContract {
  readonly chainId: bigint;
  readonly channels: string;
}

/** Newest submitted state of a watched channel. */
export interface WatchedChannel {
  readonly channelId: string;
  readonly version: bigint;
  readonly challengeSeconds: bigint;
  /** Calldata for calling `respond` with this state. */
  readonly response: string;
  /** When the channel was first seen closed or with an expired challenge, in Unix milliseconds. */
  readonly endedAt: number | undefined;
  /** Number of challenge responses sent for the channel so far. */
  readonly responses: number;
}

/**
 * Formats a version as zero-padded text, which sorts numerically. Integer columns cannot hold unsigned 64-bit values.
 */
const versionText = (version: bigint): string => version.toString().padStart(20, "0");

function readChannel(row: Selectable<Schema["watched_channels"]>): WatchedChannel {
  return {
    channelId: row.channel_id,
    version: BigInt(row.version),
    challengeSeconds: row.challenge_seconds,
    response: row.response,
    endedAt: row.ended_at === null ? undefined : Number(row.ended_at),
    responses: Number(row.responses),
  };
}

/** Newest known states of watched channels. */
export class ChannelRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /**
   * Stores a channel state and makes the channel due for a poll. Returns false, without changing anything, if this
   * version or a newer one is already stored.
   */
  async keep(
    contract: ChannelsContract,
    channel: Omit<WatchedChannel, "endedAt" | "responses">,
    storedAt: number,
  ): Promise<boolean> {
    const content = {
      version: versionText(channel.version),
      response: channel.response,
      check_at: 0n,
      ended_at: null,
      stored_at: BigInt(storedAt),
    };
    const result = await atomically(this.db, (tx) =>
      tx
        .insertInto("watched_channels")
        .values({
          chain_id: contract.chainId,
          contract: contract.channels.toLowerCase(),
          channel_id: channel.channelId,
          challenge_seconds: channel.challengeSeconds,
          responses: 0n,
          ...content,
        })
        .onConflict((conflict) =>
          conflict
            .columns(["chain_id", "contract", "channel_id"])
            .doUpdateSet(content)
            .where("watched_channels.version", "<", content.version),
        )
        .executeTakeFirst(),
    );
    return (result.numInsertedOrUpdatedRows ?? 0n) > 0n;
  }

  async find(contract: ChannelsContract, channelId: string): Promise<WatchedChannel | undefined> {
    const row = await this.rows(contract).where("channel_id", "=", channelId).executeTakeFirst();
    return row && readChannel(row);
  }

  async count(contract: ChannelsContract): Promise<number> {
    const row = await this.db
      .selectFrom("watched_channels")
      .select((select) => select.fn.countAll<bigint>().as("count"))
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase())
      .executeTakeFirstOrThrow();
    return Number(row.count);
  }

  /** Returns the channels that are due for a poll at `now`, most overdue first. */
  async due(contract: ChannelsContract, now: number, limit: number): Promise<readonly WatchedChannel[]> {
    const rows = await this.rows(contract)
      .where("check_at", "<=", BigInt(now))
      .orderBy("check_at")
      .orderBy("channel_id")
      .limit(limit)
      .execute();
    return rows.map(readChannel);
  }

  /** Makes a channel due for a poll. If `channelId` is omitted, applies to all channels of the contract. */
  async makeDue(contract: ChannelsContract, channelId?: string): Promise<void> {
    await this.db
      .updateTable("watched_channels")
      .set({ check_at: 0n })
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase())
      .$if(channelId !== undefined, (query) => query.where("channel_id", "=", channelId ?? ""))
      .execute();
  }

  /** Records a poll, unless a newer state was stored meanwhile. */
  async recordPoll(
    contract: ChannelsContract,
    { channelId, version }: Pick<WatchedChannel, "channelId" | "version">,
    next: { readonly checkAt: number; readonly endedAt: number | undefined },
  ): Promise<void> {
    await this.db
      .updateTable("watched_channels")
      .set({ check_at: BigInt(next.checkAt), ended_at: next.endedAt === undefined ? null : BigInt(next.endedAt) })
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase())
      .where("channel_id", "=", channelId)
      .where("version", "=", versionText(version))
      .execute();
  }

  /** Increments a channel's count of challenge responses, whether or not the response succeeded. */
  async countResponse(contract: ChannelsContract, channelId: string): Promise<void> {
    await this.db
      .updateTable("watched_channels")
      .set((row) => ({ responses: row("responses", "+", 1n) }))
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase())
      .where("channel_id", "=", channelId)
      .execute();
  }

  async forget(contract: ChannelsContract, channelId: string): Promise<void> {
    await this.db
      .deleteFrom("watched_channels")
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase())
      .where("channel_id", "=", channelId)
      .execute();
  }

  private rows(contract: ChannelsContract) {
    return this.db
      .selectFrom("watched_channels")
      .selectAll()
      .where("chain_id", "=", contract.chainId)
      .where("contract", "=", contract.channels.toLowerCase());
  }
}
