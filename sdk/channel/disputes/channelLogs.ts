import type { Log } from "ethers";
import { STATE_CHANNELS, type StateChannelsAbi } from "../../../protocol/abi/stateChannels";
import { CHANNEL_PHASE, stateHash, type ChannelState } from "../../../protocol/game/channel";
import type { ContractClient } from "../../chain/contractClient";
import { SdkError } from "../../errors";
import type { ChannelStatus } from "../channelStatus";

const CHALLENGED = STATE_CHANNELS.getEvent("Challenged").topicHash;
const CLOSED = STATE_CHANNELS.getEvent("ChannelClosed").topicHash;

/** Reconstructs a channel's disputed state and final payouts from the events of the `StateChannels` contract. */
export class ChannelLogs {
  constructor(
    /** The channel's ID. */
    private readonly id: string,
    private readonly contract: ContractClient<StateChannelsAbi>,
    private readonly fromBlock: number,
    private readonly challengeSeconds: bigint,
  ) {}

  /**
   * Finds the disputed state, of which the contract stores only the hash. It first tries the `known` states, and then
   * the contract's logs. As a last resort, it reads the transaction receipts from the second in which the dispute last
   * changed.
   * @throws `STATE_UNKNOWN` if no state with that hash is found.
   */
  async disputedState(status: ChannelStatus, known: readonly ChannelState[]): Promise<ChannelState> {
    const found = known.find((each) => stateHash(each) === status.stateHash);
    if (found !== undefined) return found;
    const base = known.find(({ version }) => version === status.version);
    let cause: unknown;
    for (const read of [() => this.ofDispute(status), () => this.ofLastCall(status)]) {
      try {
        const state = this.replay(await read(), base);
        if (state !== undefined && stateHash(state) === status.stateHash) return state;
      } catch (error) {
        cause = error;
      }
    }
    throw new SdkError("STATE_UNKNOWN", { cause, context: { channelId: this.id, version: status.version } });
  }

  /** Returns the final payouts in player order, or `undefined` if the channel is not closed or its log is not found. */
  async payouts(): Promise<readonly bigint[] | undefined> {
    const isClosed = async (block?: number): Promise<boolean> =>
      (await this.contract.read("statusOf", [this.id], block)).phase === BigInt(CHANNEL_PHASE.closed);
    if (!(await isClosed())) return undefined;
    // The contract does not store when a channel was closed.
    const toBlock = await this.contract.blockSince(isClosed);
    const until = (page: readonly Log[]): boolean => page.length > 0;
    const [log] = await this.contract.logs({ topics: [CLOSED, this.id], fromBlock: this.fromBlock, toBlock, until });
    return log === undefined ? undefined : STATE_CHANNELS.decodeEventLog("ChannelClosed", log).payouts;
  }

  /** Returns the logs from the start of the dispute on. None that changes its state is later than its deadline. */
  private async ofDispute({ deadline }: ChannelStatus): Promise<readonly Log[]> {
    const toBlock = await this.contract.blockAt(deadline);
    const until = (page: readonly Log[]): boolean => page.some(({ topics }) => topics[0] === CHALLENGED);
    return this.contract.logs({ topics: [null, this.id], fromBlock: this.fromBlock, toBlock, until });
  }

  /**
   * Returns the channel's logs from the last call that changed the deadline. That call was mined exactly one challenge
   * period before the deadline.
   */
  private ofLastCall({ deadline }: ChannelStatus): Promise<readonly Log[]> {
    return this.contract.logsOfSecond([null, this.id], deadline - this.challengeSeconds);
  }

  /**
   * Applies the dispute events in `logs` in order, and returns the resulting state. `base` is the starting state if the
   * logs do not include the event that submitted the disputed state.
   */
  private replay(logs: readonly Log[], base: ChannelState | undefined): ChannelState | undefined {
    let state = base;
    for (const log of logs) {
      const event = STATE_CHANNELS.parseLog(log);
      if (event?.name === "Challenged" || event?.name === "ChallengeResponded") {
        const { version, stake, balances, gameState } = event.args.state;
        state = { channelId: this.id, version, stake, balances: [...balances], gameState };
      }
      if ((event?.name === "MovePlayed" || event?.name === "MoveExpired") && state !== undefined) {
        state = { ...state, gameState: event.args.gameState };
      }
    }
    return state;
  }
}
