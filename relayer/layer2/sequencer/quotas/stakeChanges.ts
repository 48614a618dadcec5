import { COS_STAKING } from "../../../../protocol/abi/cosStaking";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import type { ChainReader, StateReader, VerifiedBlock } from "../../../../runtime/ports";

/** The largest range of blocks whose events are read. After a longer pause, reading the stakes again costs less. */
const MAX_BLOCKS = 5_000n;
/** The number of RPC endpoints to ask for the events of one range. */
const ATTEMPTS = 3;
/** The largest number of withdrawals whose owners are looked up at once. */
const MAX_WITHDRAWALS = 100;
const TOPICS = (["Pledged", "PledgeWithdrawn"] as const).map((name) => COS_STAKING.getEvent(name).topicHash);

export type StakeReader = Pick<ChainReader & StateReader, "finalized" | "logs" | "callAt">;

interface Position {
  readonly block: VerifiedBlock;
  readonly totalStaked: bigint;
}

/** Follows the events of `COSStaking`, to find the owners whose stakes have changed. */
export class StakeChanges {
  private last: Position | undefined;

  constructor(
    private readonly staking: string,
    private readonly reader: StakeReader,
  ) {}

  /** The COS that all owners have staked at the last block that was read, in wei. */
  get totalStaked(): bigint | undefined {
    return this.last?.totalStaked;
  }

  /**
   * Returns the owners whose stakes have changed since the last call, in lowercase. Returns undefined if any stake may
   * have changed, as on the first call. If this rejects, the next call covers the same blocks.
   */
  async next(signal: AbortSignal): Promise<readonly string[] | undefined> {
    const { last, reader, staking } = this;
    const block = await reader.finalized(signal);
    if (last !== undefined && block.number <= last.block.number) return [];
    const response = await reader.callAt(staking, COS_STAKING.encodeFunctionData("totalStaked"), block, signal);
    const now = { block, totalStaked: decodeCallResult(COS_STAKING, "totalStaked", response) };
    const isNear = last !== undefined && block.number - last.block.number <= MAX_BLOCKS;
    let owners: readonly string[] | undefined;
    for (let attempt = 0; isNear && owners === undefined && attempt < ATTEMPTS; attempt++) {
      owners = await this.ownersBetween(last, now, attempt, signal);
    }
    this.last = now;
    return owners;
  }

  /** Returns undefined if the events do not add up to the change in the total stake, so that some must be missing. */
  private async ownersBetween(before: Position, after: Position, attempt: number, signal: AbortSignal) {
    const { reader, staking } = this;
    const owners: string[] = [];
    const withdrawn: bigint[] = [];
    let total = before.totalStaked;
    for (let from = before.block.number + 1n; from <= after.block.number;) {
      const page = await reader.logs(
        { address: staking, topics: [TOPICS], from, to: after.block.number, attempt },
        signal,
      );
      for (const log of page.logs) {
        const event = COS_STAKING.parseLog(log);
        if (event?.name === "Pledged") {
          total += event.args.amount;
          owners.push(event.args.owner.toLowerCase());
        } else if (event?.name === "PledgeWithdrawn") {
          total -= event.args.amount;
          withdrawn.push(event.args.position);
        }
      }
      from = page.to + 1n;
    }
    if (total !== after.totalStaked || withdrawn.length > MAX_WITHDRAWALS) return undefined;
    for (const position of withdrawn) {
      const data = COS_STAKING.encodeFunctionData("earningPeriodOf", [position]);
      const response = await reader.callAt(staking, data, after.block, signal);
      owners.push(decodeCallResult(COS_STAKING, "earningPeriodOf", response).owner.toLowerCase());
    }
    return owners;
  }
}
