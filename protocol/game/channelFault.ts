import { ZeroAddress, dataLength } from "ethers";
import type { StateChannelsAbi } from "../abi/stateChannels";
import type { ErrorName } from "../contractAbi";
import { channelId, initialState, type Channel, type ChannelState, type ChannelVenue } from "./channel";
import { MAX_STATE_BYTES } from "./gameCall";
import { recoverSigner } from "../crosschain/header";

type ErrorOf<Name extends ErrorName<StateChannelsAbi>> = Name;

/** Name of the contract error for an invalid channel or state. */
export type ChannelFault =
  | ErrorOf<
      | "ParticipantCount"
      | "ParticipantMissing"
      | "DepositMissing"
      | "DepositsTooLarge"
      | "ChallengeTimeOutOfRange"
      | "LifeOutOfRange"
      | "GameStateTooLong"
      | "StakeWithoutRound"
      | "BalanceCount"
      | "StakeAboveBalance"
      | "BalancesNotDeposits"
      | "NotTheInitialState"
      | "SignatureBytes"
      | "NotSignedBy"
    >
  /** The state belongs to a different channel. The contract would report this as invalid signatures. */
  | "ChannelIdMismatch";

export const MIN_PARTICIPANTS = 2;
export const MAX_PARTICIPANTS = 16;
export const MIN_CHALLENGE_SECONDS = 300n;
export const MAX_CHALLENGE_SECONDS = 259_200n;
/** The minimum ratio of a channel's `lifeSeconds` to its `challengeSeconds`. */
export const MIN_MOVES_IN_LIFE = 100n;
export const MAX_LIFE_SECONDS = 31_536_000n;
export const MAX_DEPOSITS = (1n << 128n) - 1n;

const sum = (values: readonly bigint[]): bigint => values.reduce((total, value) => total + value, 0n);

/**
 * Validates a channel's terms, apart from the checks against the game registry. Returns the name of the error with
 * which opening the channel would revert, or undefined if the terms are valid.
 */
export function channelFault(channel: Channel): ChannelFault | undefined {
  const { participants, challengeSeconds, lifeSeconds } = channel;
  if (participants.length < MIN_PARTICIPANTS || participants.length > MAX_PARTICIPANTS) return "ParticipantCount";
  for (const { account, signer, deposit } of participants) {
    if (account === ZeroAddress || signer === ZeroAddress) return "ParticipantMissing";
    if (deposit === 0n) return "DepositMissing";
    if (deposit > MAX_DEPOSITS) return "DepositsTooLarge";
  }
  if (sum(participants.map(({ deposit }) => deposit)) > MAX_DEPOSITS) return "DepositsTooLarge";
  if (challengeSeconds < MIN_CHALLENGE_SECONDS || challengeSeconds > MAX_CHALLENGE_SECONDS) {
    return "ChallengeTimeOutOfRange";
  }
  return lifeSeconds < MIN_MOVES_IN_LIFE * challengeSeconds || lifeSeconds > MAX_LIFE_SECONDS
    ? "LifeOutOfRange"
    : undefined;
}

/**
 * Checks that the balances add up to the channel's deposits, and that each one covers `wager`. Returns the
 * name of the contract's error, or undefined if they are valid.
 */
export function balancesFault(channel: Channel, balances: readonly bigint[], wager: bigint): ChannelFault | undefined {
  if (balances.length !== channel.participants.length) return "BalanceCount";
  for (const balance of balances) {
    if (balance < wager) return "StakeAboveBalance";
    if (balance > MAX_DEPOSITS) return "BalancesNotDeposits";
  }
  const deposits = sum(channel.participants.map(({ deposit }) => deposit));
  return sum(balances) === deposits ? undefined : "BalancesNotDeposits";
}

/**
 * Validates a channel state without its signatures. Returns the name of the error if the contract would reject the
 * state, or undefined if it is valid.
 */
export function stateFault(channel: Channel, venue: ChannelVenue, state: ChannelState): ChannelFault | undefined {
  if (state.channelId !== channelId(channel, venue)) return "ChannelIdMismatch";
  const length = dataLength(state.gameState);
  if (length > MAX_STATE_BYTES) return "GameStateTooLong";
  if (length === 0 && state.stake !== 0n) return "StakeWithoutRound";
  const fault = balancesFault(channel, state.balances, state.stake);
  if (fault !== undefined || state.version !== 0n) return fault;
  const { balances } = initialState(channel, venue);
  const isInitial = length === 0 && balances.every((balance, index) => balance === state.balances[index]);
  return isInitial ? undefined : "NotTheInitialState";
}

/**
 * Checks that `signatures` contains every participant's signature of `digest`. Returns the name of the contract's
 * error, or undefined if they are valid.
 */
export function signaturesFault(
  channel: Channel,
  digest: string,
  signatures: readonly string[],
): ChannelFault | undefined {
  const { participants } = channel;
  if (signatures.length !== participants.length) return "SignatureBytes";
  if (signatures.some((signature) => dataLength(signature) !== 64)) return "SignatureBytes";
  const isSigned = participants.every(({ signer }, index) => {
    try {
      return BigInt(recoverSigner(digest, signatures[index] as string)) === BigInt(signer);
    } catch {
      return false;
    }
  });
  return isSigned ? undefined : "NotSignedBy";
}
