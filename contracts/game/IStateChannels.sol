// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IGame} from "./IGame.sol";

/// @notice A participant of a channel; its player number is its index among the participants.
/// @param account Pays the deposit and receives the payout.
/// @param signer ECDSA key that signs states: a session key, or the account itself.
/// @param deposit Deposit of the account, in the token's smallest unit; above zero.
struct Participant {
    address account;
    address signer;
    uint256 deposit;
}

/// @notice Terms of a channel. Their hash with the chain id and the contract's address is the channel's id.
/// @param gameId A registered game, not retired at the first deposit.
/// @param rules The game's rules, as in the registry.
/// @param callGas Gas of each call of the rules, as in the registry.
/// @param token Token of the deposits; zero: BNB.
/// @param challengeSeconds Time to answer a challenge, and then for each move on chain.
/// @param lifeSeconds Maximum duration of all moves on chain; at least 100 times `challengeSeconds`.
/// @param nonce Distinguishes channels with otherwise identical terms.
struct Channel {
    uint256 gameId;
    IGame rules;
    uint32 callGas;
    address token;
    Participant[] participants;
    uint32 challengeSeconds;
    uint32 lifeSeconds;
    uint256 nonce;
}

/// @notice A state of the channel. All participants sign it together with the channel's id.
/// @param version Rises with each state. 0 is the state after the deposits, which needs no signature.
/// @param stake Stake of each participant in the running round, in the token's smallest unit; 0 if none runs.
/// @param balances Each participant's part of the deposits, including its stake in the running round.
/// @param gameState State of the running round; empty if none runs.
struct ChannelState {
    uint64 version;
    uint256 stake;
    uint256[] balances;
    bytes gameState;
}

enum ChannelPhase {
    None,
    // Deposits come in.
    Funding,
    // A participant took its deposit back before all had paid; the others can do the same.
    Cancelled,
    // All have paid: the participants play off chain.
    Open,
    // A signed state was submitted. Newer ones replace it until `deadline`; then moves on chain continue from the
    // newest.
    Disputed,
    // At least one move was played or expired on chain.
    Playing,
    Closed
}

/// @notice Stored status of a channel, in two slots.
/// @param funded Bit of each participant whose deposit is here; kept only until all have paid.
/// @param version Version of the disputed state.
/// @param deadline Unix seconds. Disputed: last second for a newer state. Playing: last second for the move.
/// @param end Unix seconds: last second in which a move can be played or expire.
/// @param stateHash EIP-712 struct hash of the disputed state, with the game state after the moves on chain.
struct ChannelStatus {
    ChannelPhase phase;
    uint16 funded;
    uint64 version;
    uint40 deadline;
    uint40 end;
    bytes32 stateHash;
}

/// @title State channels: participants play any registered game off chain and settle here
/// @notice EIP-712, domain `StateChannels`, version `1`. `State(bytes32 channelId,uint64 version,uint256
/// stake,uint256[] balances,bytes gameState)` and `Close(bytes32 channelId,uint64 version,uint256[] balances)`, twin of
/// `protocol/game/channel.ts`. Every `signatures` parameter holds one signature per participant, in their order, 64 bytes
/// each (EIP-2098).
interface IStateChannels is IPayouts {
    event ChannelOpened(bytes32 indexed channelId, uint256 indexed gameId, Channel channel);
    event DepositPaid(bytes32 indexed channelId, uint256 indexed participant);
    /// @dev All participants have paid.
    event ChannelFunded(bytes32 indexed channelId);
    event DepositWithdrawn(bytes32 indexed channelId, uint256 indexed participant);
    /// @dev Newer states are accepted until `deadline`, moves on chain until `end`.
    event Challenged(bytes32 indexed channelId, uint64 version, uint40 deadline, uint40 end, ChannelState state);
    event Answered(bytes32 indexed channelId, uint64 version, ChannelState state);
    event MovePlayed(
        bytes32 indexed channelId,
        uint256 indexed participant,
        bytes move,
        uint40 deadline,
        bytes gameState
    );
    event MoveExpired(bytes32 indexed channelId, uint40 deadline, bytes gameState);
    /// @dev `payouts` is in the order of the participants. They sum to the deposits.
    event ChannelClosed(bytes32 indexed channelId, uint256[] payouts);

    /// @dev Fewer than 2 or more than 16.
    error ParticipantCount(uint256 count, uint256 min, uint256 max);
    /// @dev A participant without an account or without a signer.
    error ParticipantMissing(uint256 participant);
    error DepositMissing(uint256 participant);
    error DepositsTooLarge(uint256 total, uint256 max);
    error ChallengeTimeOutOfRange(uint256 given, uint256 min, uint256 max);
    error LifeOutOfRange(uint256 given, uint256 min, uint256 max);
    /// @dev The channel names other rules than the registry has for the game.
    error NotTheRules(address given, address registered);
    error WrongCallGas(uint256 given, uint256 registered);
    /// @dev The call is not possible in this phase.
    error WrongChannelPhase(bytes32 channelId, ChannelPhase phase);
    error UnknownParticipant(uint256 participant, uint256 count);
    error NotTheAccount(address caller, address account);
    /// @dev Neither the account nor the signer of the participant.
    error NotTheParticipant(address caller, uint256 participant);
    error NotAParticipant(address caller);
    error DepositPaidAlready(uint256 participant);
    error NoDeposit(uint256 participant);
    /// @dev The value of the call must be the deposit in BNB, and zero with any other token.
    error WrongDepositValue(uint256 given, uint256 required);
    /// @dev The token did not transfer the exact deposit, for example because it takes a fee.
    error WrongDepositReceived(uint256 received, uint256 required);
    error BalanceCount(uint256 count, uint256 participants);
    error BalancesNotDeposits(uint256 balances, uint256 deposits);
    error StakeAboveBalance(uint256 participant, uint256 stake, uint256 balance);
    error StakeWithoutRound(uint256 stake);
    error GameStateTooLong(uint256 length, uint256 max);
    /// @dev Version 0 must have the deposits as balances, and no round.
    error NotTheInitialState();
    error SignatureBytes(uint256 length, uint256 required);
    /// @dev The first participant with a wrong signature; `recovered` is its actual signer, or zero.
    error NotSignedBy(uint256 participant, address signer, address recovered);
    /// @dev The disputed state is at least as new.
    error StateNotNewer(uint64 version, uint64 disputed);
    /// @dev The disputed state is newer than the version that the `Close` names.
    error CloseOutdated(uint64 version, uint64 disputed);
    /// @dev Newer states are no longer accepted.
    error WindowOver(uint256 timestamp, uint256 deadline);
    /// @dev Newer states are still accepted, so no move can be played yet.
    error WindowOpen(uint256 timestamp, uint256 deadline);
    /// @dev The given state is not the disputed one with the moves on chain applied.
    error NotTheDisputedState(bytes32 given, bytes32 disputed);
    /// @dev No round runs, or it is over or cannot be decided: `conclude` pays.
    error NothingToPlay(bytes32 channelId);
    error ChannelMoveTooLate(uint256 timestamp, uint256 deadline);
    error MoveStillPossible(uint256 timestamp, uint256 deadline);
    /// @dev The rules refuse the move as illegal or out of turn, or they fail.
    error ChannelMoveRefused(uint256 participant);
    /// @dev Moves are no longer accepted: `conclude` pays.
    error LifeOver(uint256 timestamp, uint256 end);
    /// @dev The round is not over, and its time has not run out.
    error RoundRuns(uint256 timestamp, uint256 end);

    /// @notice Pays the caller's deposit; the first deposit opens the channel. Account of the participant only. A token
    /// must be approved, and arrive in full.
    function deposit(Channel calldata channel, uint256 participant) external payable returns (bytes32 channelId);

    /// @notice Returns the caller's deposit while not all have paid. The channel can then never be funded. Account of
    /// the participant only.
    function withdrawDeposit(Channel calldata channel, uint256 participant) external;

    /// @notice Pays out the balances that all participants agreed on, at any time between the last deposit and the end
    /// of the channel, unless a newer state than theirs is disputed. Anyone with the signatures may call.
    /// @param version Newest version that the balances replace.
    /// @param balances Final balances; they sum to the deposits.
    /// @param signatures Signatures over `Close`, one per participant.
    function close(
        Channel calldata channel,
        uint64 version,
        uint256[] calldata balances,
        bytes calldata signatures
    ) external;

    /// @notice Starts a dispute with a state that all participants signed, or with version 0 (the deposits) and no
    /// signatures. It ends the channel without the others' cooperation. Account or signer of a participant only.
    /// @param signatures Signatures over `State`, one per participant.
    function challenge(Channel calldata channel, ChannelState calldata state, bytes calldata signatures) external;

    /// @notice Replaces the disputed state with a newer one, until the deadline. Anyone with the signatures may call.
    /// @param signatures Signatures over `State`, one per participant.
    function answer(Channel calldata channel, ChannelState calldata state, bytes calldata signatures) external;

    /// @notice Plays a move on chain, after the window for newer states and until the move's deadline. Account or
    /// signer of the participant only. If the move ends the round, the channel is paid out.
    /// @param state The disputed state, with the current game state.
    function play(
        Channel calldata channel,
        ChannelState calldata state,
        uint256 participant,
        bytes calldata move
    ) external;

    /// @notice Lets the rules decide about a move that was not played in time. If they fail, all stakes are returned.
    /// Anyone may call.
    /// @param state As in `play`.
    function expire(Channel calldata channel, ChannelState calldata state) external;

    /// @notice Pays out a dispute after the window if no round runs, or the round is over or cannot be decided. After
    /// the time for moves, returns all stakes, unless a move was missed before and the rules end the round for it.
    /// Anyone may call.
    /// @param state As in `play`.
    function conclude(Channel calldata channel, ChannelState calldata state) external;

    /// @notice Id of a channel: a hash of its terms, this contract and this chain.
    function channelIdOf(Channel calldata channel) external view returns (bytes32);

    /// @notice Status of a channel. From `Open` on the contract holds all deposits; in `Closed` it holds none.
    function statusOf(bytes32 channelId) external view returns (ChannelStatus memory);
}
