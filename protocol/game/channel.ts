import { AbiCoder, ZeroAddress, concat, dataLength, id, keccak256, zeroPadValue } from "ethers";
import { hexToBytes, wordToHex } from "../hex";

/** A participant in a state channel. Its index in `Channel.participants` is its player number. */
export interface Participant {
  /** The address that pays the deposit and receives the payout. */
  readonly account: string;
  /** The address of the key that signs states. This can be a session key or the account itself. */
  readonly signer: string;
  /** The participant's deposit, in the token's smallest unit. It must be above 0. */
  readonly deposit: bigint;
}

/**
 * The terms of a state channel, which all participants agree on before they deposit. This mirrors the `Channel` struct
 * in `contracts/game/IStateChannels.sol`.
 */
export interface Channel {
  /** The game's ID in `GameRegistry`. */
  readonly gameId: bigint;
  /** The address of the game's rules contract, as registered. */
  readonly rules: string;
  /** The gas limit for each call to the rules, as registered. */
  readonly callGas: bigint;
  /** The address of the token that deposits are paid in, or `CHANNEL_BNB` for BNB. */
  readonly token: string;
  /** The 2 to 16 participants, in player order. */
  readonly participants: readonly Participant[];
  /**
   * The challenge period, in seconds. It is the time for responding to a challenge, and then for each on-chain move.
   */
  readonly challengeSeconds: bigint;
  /** The maximum duration of all on-chain moves in a dispute, in seconds. It is at least 100 challenge periods. */
  readonly lifeSeconds: bigint;
  /** Any number. It distinguishes channels whose terms are otherwise identical. */
  readonly nonce: bigint;
}

/** Identifies the `StateChannels` contract that holds a channel's deposits. */
export interface ChannelVenue {
  /** The ID of the chain that the contract is deployed on. */
  readonly chainId: bigint;
  /** The address of the contract. */
  readonly channels: string;
}

/** A state of a channel, which all participants sign. A channel can host many rounds, each of them one full game. */
export interface ChannelState {
  /** The ID of the channel that the state belongs to. */
  readonly channelId: string;
  /** Increases with each state. Version 0 is the state right after the deposits, and needs no signatures. */
  readonly version: bigint;
  /** Each participant's wager in the current round, or 0 between rounds. */
  readonly stake: bigint;
  /** Each participant's share of the deposits, including its wager in the current round. */
  readonly balances: readonly bigint[];
  /** The game state of the current round in hex, or `0x` between rounds. */
  readonly gameState: string;
}

/** A state with the 64-byte EIP-2098 signatures of all participants, in their order. */
export interface SignedState {
  readonly state: ChannelState;
  readonly signatures: readonly string[];
}

/** Final balances with the signatures of all participants, in their order. */
export interface SignedClose {
  /** The newest state version that these balances replace. They do not override a state with a higher version. */
  readonly version: bigint;
  readonly balances: readonly bigint[];
  readonly signatures: readonly string[];
}

/**
 * The numeric values of the contract's `ChannelPhase` enum:
 * - `none`: nobody has deposited yet.
 * - `funding`: some participants have deposited, but not all.
 * - `cancelled`: a participant withdrew its deposit before the channel was fully funded.
 * - `open`: all participants have deposited, and they play off chain.
 * - `disputed`: a participant submitted a state on chain. A newer state can replace it during the challenge period.
 * - `playing`: at least one move was played or timed out on chain.
 * - `closed`: the channel has been paid out.
 */
export const CHANNEL_PHASE = {
  none: 0,
  funding: 1,
  cancelled: 2,
  open: 3,
  disputed: 4,
  playing: 5,
  closed: 6,
} as const;

/** The value of `Channel.token` for a channel whose deposits are in BNB. It is the zero address. */
export const CHANNEL_BNB = ZeroAddress;

export const CHANNEL_STATE_TYPES = {
  State: [
    { name: "channelId", type: "bytes32" },
    { name: "version", type: "uint64" },
    { name: "stake", type: "uint256" },
    { name: "balances", type: "uint256[]" },
    { name: "gameState", type: "bytes" },
  ],
};

export const CHANNEL_CLOSE_TYPES = {
  Close: [
    { name: "channelId", type: "bytes32" },
    { name: "version", type: "uint64" },
    { name: "balances", type: "uint256[]" },
  ],
};

/** ABI type of the contract's `Channel`. */
export const CHANNEL_ABI_TYPE =
  "tuple(uint256 gameId, address rules, uint32 callGas, address token, " +
  "tuple(address account, address signer, uint256 deposit)[] participants, " +
  "uint32 challengeSeconds, uint32 lifeSeconds, uint256 nonce)";

const DOMAIN_TYPEHASH = id("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");
const NAME_HASH = id("StateChannels");
const VERSION_HASH = id("1");
const STATE_TYPEHASH = id("State(bytes32 channelId,uint64 version,uint256 stake,uint256[] balances,bytes gameState)");
const CLOSE_TYPEHASH = id("Close(bytes32 channelId,uint64 version,uint256[] balances)");

/** keccak256 of concatenated hex strings. */
function hashOf(...parts: readonly string[]): string {
  return keccak256(hexToBytes(`0x${parts.map((part) => part.slice(2)).join("")}`));
}

/**
 * Computes a channel's ID, which is the hash of the chain ID, the contract's address and all of the channel's terms.
 *
 * @returns The 32-byte ID in hex. It equals the result of the contract's `channelIdOf`.
 */
export function channelId(channel: Channel, venue: ChannelVenue): string {
  const types = ["uint256", "address", CHANNEL_ABI_TYPE];
  return keccak256(AbiCoder.defaultAbiCoder().encode(types, [venue.chainId, venue.channels, channel]));
}

/**
 * Computes the EIP-712 domain separator of a `StateChannels` contract. Cache the result, because each move needs
 * several digests.
 */
export function channelDomain(venue: ChannelVenue): string {
  const chain = wordToHex(venue.chainId);
  return hashOf(DOMAIN_TYPEHASH, NAME_HASH, VERSION_HASH, chain, zeroPadValue(venue.channels, 32));
}

/** EIP-712 struct hash, which the contract stores for a disputed state. */
export function stateHash({ channelId: channel, version, stake, balances, gameState }: ChannelState): string {
  const amounts = hashOf(...balances.map(wordToHex));
  return hashOf(STATE_TYPEHASH, channel, wordToHex(version), wordToHex(stake), amounts, hashOf(gameState));
}

/**
 * EIP-712 digest of a state.
 * @param domain From {@link channelDomain}.
 */
export function stateDigest(state: ChannelState, domain: string): string {
  return hashOf("0x1901", domain, stateHash(state));
}

/**
 * Computes the EIP-712 digest of a cooperative close. Do not sign any further state after signing this, because the
 * contract accepts the close at any time unless a state newer than `version` is in dispute.
 */
export function closeDigest(channel: string, version: bigint, balances: readonly bigint[], domain: string): string {
  const hash = hashOf(CLOSE_TYPEHASH, channel, wordToHex(version), hashOf(...balances.map(wordToHex)));
  return hashOf("0x1901", domain, hash);
}

/** Returns a channel's state at version 0, in which each balance equals the participant's deposit. */
export function initialState(channel: Channel, venue: ChannelVenue): ChannelState {
  return {
    channelId: channelId(channel, venue),
    version: 0n,
    stake: 0n,
    balances: channel.participants.map(({ deposit }) => deposit),
    gameState: "0x",
  };
}

/** Concatenates signatures in the form that the contract expects. Throws a `RangeError` if one is not 64 bytes long. */
export function packSignatures(signatures: readonly string[]): string {
  const odd = signatures.findIndex((each) => dataLength(each) !== 64);
  if (odd >= 0) {
    throw new RangeError(`signature ${odd} has ${dataLength(signatures[odd] as string)} bytes, expected 64`);
  }
  return concat(signatures);
}
