import { AbiCoder, ZeroAddress, concat, dataLength, id, keccak256, zeroPadValue } from "ethers";
import { hexToBytes, wordToHex } from "../hex";

/** A channel's participant; its index is its player number. */
export interface Participant {
  /** Account that pays the deposit and receives the payout. */
  readonly account: string;
  /** Address of the key that signs states. */
  readonly signer: string;
  /** In units of the token. */
  readonly deposit: bigint;
}

/** Terms of a channel, agreed on by its participants; `contracts/game/IStateChannels.sol` documents each field. */
export interface Channel {
  readonly gameId: bigint;
  /** Address of the game's rules, as registered. */
  readonly rules: string;
  /** Gas of each call to the rules, as registered. */
  readonly callGas: bigint;
  /** Token of the deposits; the zero address is BNB. */
  readonly token: string;
  readonly participants: readonly Participant[];
  readonly challengeSeconds: bigint;
  readonly lifeSeconds: bigint;
  readonly nonce: bigint;
}

/** The `StateChannels` contract of one chain. */
export interface ChannelVenue {
  readonly chainId: bigint;
  readonly channels: string;
}

/** Channel state that all participants sign. */
export interface ChannelState {
  readonly channelId: string;
  /** Increases with each state; 0 is the state after the deposits and needs no signature. */
  readonly version: bigint;
  /** Stake of each participant in the running round; 0 if none runs. */
  readonly stake: bigint;
  /** Each participant's share of the deposits, including its stake in the running round. */
  readonly balances: readonly bigint[];
  /** Encoded state of the running round; `0x` if none runs. */
  readonly gameState: string;
}

/** A state with the 64-byte EIP-2098 signatures of all participants, in their order. */
export interface SignedState {
  readonly state: ChannelState;
  readonly signatures: readonly string[];
}

/** Final balances with the signatures of all participants, in their order. */
export interface SignedClose {
  /** Newest version that the balances replace: they do not count over a newer state. */
  readonly version: bigint;
  readonly balances: readonly bigint[];
  readonly signatures: readonly string[];
}

/** Values of the contract's `ChannelPhase`. */
export const CHANNEL_PHASE = {
  none: 0,
  funding: 1,
  cancelled: 2,
  open: 3,
  disputed: 4,
  playing: 5,
  closed: 6,
} as const;

/** Token address of channels in BNB. */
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

/** Permanent id of a channel: commits to the chain, the contract and all terms. */
export function channelId(channel: Channel, venue: ChannelVenue): string {
  const types = ["uint256", "address", CHANNEL_ABI_TYPE];
  return keccak256(AbiCoder.defaultAbiCoder().encode(types, [venue.chainId, venue.channels, channel]));
}

/** EIP-712 domain separator. Compute it once per venue: each move needs several digests. */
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
 * Digest of a cooperative close. After signing it, sign no further state: the contract accepts the close at any time,
 * unless a state above `version` is disputed.
 */
export function closeDigest(channel: string, version: bigint, balances: readonly bigint[], domain: string): string {
  const hash = hashOf(CLOSE_TYPEHASH, channel, wordToHex(version), hashOf(...balances.map(wordToHex)));
  return hashOf("0x1901", domain, hash);
}

/** State right after the deposits. */
export function initialState(channel: Channel, venue: ChannelVenue): ChannelState {
  return {
    channelId: channelId(channel, venue),
    version: 0n,
    stake: 0n,
    balances: channel.participants.map(({ deposit }) => deposit),
    gameState: "0x",
  };
}

/** Concatenates signatures for the contract; throws a RangeError if one is not 64 bytes long. */
export function packSignatures(signatures: readonly string[]): string {
  const odd = signatures.findIndex((each) => dataLength(each) !== 64);
  if (odd >= 0) throw new RangeError(`signature ${odd} has ${dataLength(signatures[odd] as string)} bytes, not 64`);
  return concat(signatures);
}
