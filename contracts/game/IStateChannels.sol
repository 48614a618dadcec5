// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IGame} from "./IGame.sol";

/// @notice A participant in a channel. Its index in `Channel.participants` is also its player number in the game.
/// @param account The account that pays the deposit and receives the payout.
/// @param signer The address of the ECDSA key that signs channel states. It can be a session key or the account
/// itself.
/// @param deposit The amount that the account must deposit, in the token's smallest unit. It must be greater than
/// zero.
struct Participant {
    address account;
    address signer;
    uint256 deposit;
}

/// @notice The fixed parameters of a channel. They are not stored on chain, so every call passes them again. The
/// channel ID is the hash of the chain ID, the contract's address and these parameters.
/// @param gameId The ID of a registered game. The game must not be retired at the time of the first deposit.
/// @param rules The game's rules contract. It must match the registry.
/// @param callGas Gas for each call to the rules. It must match the registry.
/// @param token The ERC-20 token of the deposits, or the zero address for BNB.
/// @param participants The 2 to 16 participants, in player order.
/// @param challengeSeconds Length of the challenge window, and also the time allowed for each on-chain move, in
/// seconds.
/// @param lifeSeconds Maximum duration of on-chain play after the challenge window, in seconds. It must be at least
/// 100 times `challengeSeconds`.
/// @param nonce An arbitrary number that distinguishes channels with otherwise identical parameters.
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

/// @notice An off-chain state of a channel, which all participants sign together with the channel ID. A channel can
/// host many games in a row, and each of them is called a round.
/// @param version A number that increases with each state. Version 0 is the initial state, in which the balances
/// equal the deposits. It needs no signatures.
/// @param stake Each participant's wager in the current round, in the token's smallest unit. It must be zero if no
/// round is in progress.
/// @param balances Each participant's share of the deposits, including their wager in the current round.
/// @param gameState The game state of the current round, or empty bytes if no round is in progress.
struct ChannelState {
    uint64 version;
    uint256 stake;
    uint256[] balances;
    bytes gameState;
}

/// @notice The lifecycle phase of a channel.
/// @dev A channel is `Funding` until every deposit is paid, and then `Open` for off-chain play. A challenge makes it
/// `Disputed`, and it becomes `Playing` if the round continues on chain. `Cancelled` (a deposit was withdrawn during
/// funding) and `Closed` (the channel was paid out) are permanent. `None` means that no deposit was ever made.
enum ChannelPhase {
    None,
    // Some participants have paid their deposits, but not all.
    Funding,
    // A participant withdrew their deposit before funding was complete. The others can withdraw theirs too.
    Cancelled,
    // All deposits are paid, and the participants play off chain.
    Open,
    // A participant has submitted a state in a challenge. Newer states can replace it until `deadline`. After that,
    // the game continues on chain from the newest submitted state.
    Disputed,
    // At least one move was played or timed out on chain.
    Playing,
    Closed
}

/// @notice The on-chain status of a channel. It occupies two storage slots.
/// @param phase The current phase.
/// @param funded Bitmap of the participants who have paid and not withdrawn their deposits. It is no longer updated
/// once the channel is `Open`.
/// @param version The version of the disputed state, or zero if there has been no dispute.
/// @param deadline In the `Disputed` phase, the last Unix timestamp at which a newer state is accepted. In the
/// `Playing` phase, the last Unix timestamp for the next move.
/// @param end Last Unix timestamp at which `play` or `expire` can be called.
/// @param stateHash The EIP-712 struct hash of the disputed state. Each on-chain move updates it with the new game
/// state.
struct ChannelStatus {
    ChannelPhase phase;
    uint16 funded;
    uint64 version;
    uint40 deadline;
    uint40 end;
    bytes32 stateHash;
}

/// @title Game state channels
/// @notice Lets participants play any registered game off chain and settle the result on chain. Each participant pays
/// a deposit, and they then exchange signed states. If they agree on the final balances, `close` pays them out.
///
/// If they do not agree, any participant can start a dispute with `challenge`. During the challenge window, anyone
/// can submit a newer signed state with `respond`. After the window, an unfinished round continues on chain through
/// `play` and `expire`, and `conclude` pays out a channel in which nothing is left to play.
///
/// Payouts are sent with a limited amount of gas. If a transfer fails, the recipient can collect the amount later
/// with `withdraw`.
/// @dev Signatures use EIP-712 with the domain name `StateChannels` and version `1`. The signed types are
/// `State(bytes32 channelId,uint64 version,uint256 stake,uint256[] balances,bytes gameState)` and
/// `Close(bytes32 channelId,uint64 version,uint256[] balances)`. Every `signatures` parameter is the concatenation of
/// one 64-byte signature (EIP-2098) per participant, in participant order. `protocol/game/channel.ts` implements the
/// same formats in TypeScript.
interface IStateChannels is IPayouts {
    /// @notice Emitted when the first deposit creates a channel and funding begins.
    event ChannelOpened(bytes32 indexed channelId, uint256 indexed gameId, Channel channel);
    /// @notice Emitted when a participant pays their deposit.
    event DepositPaid(bytes32 indexed channelId, uint256 indexed participant);
    /// @notice Emitted when the last deposit is paid and off-chain play can begin.
    event ChannelFunded(bytes32 indexed channelId);
    /// @notice Emitted when a participant withdraws their deposit from a channel that was never fully funded.
    event DepositWithdrawn(bytes32 indexed channelId, uint256 indexed participant);
    /// @notice Emitted when a participant starts a dispute.
    /// @param deadline Last Unix timestamp at which a newer state is accepted.
    /// @param end Last Unix timestamp at which on-chain moves are accepted.
    event Challenged(bytes32 indexed channelId, uint64 version, uint40 deadline, uint40 end, ChannelState state);
    /// @notice Emitted when a newer state replaces the disputed state.
    event ChallengeResponded(bytes32 indexed channelId, uint64 version, ChannelState state);
    /// @notice Emitted when a participant makes a move on chain.
    /// @param deadline Last Unix timestamp for the next move, or zero if this move ended the round.
    /// @param gameState The game state after the move.
    event MovePlayed(
        bytes32 indexed channelId,
        uint256 indexed participant,
        bytes move,
        uint40 deadline,
        bytes gameState
    );
    /// @notice Emitted when the rules are applied to a missed move deadline.
    /// @param deadline Last Unix timestamp for the next move, or zero if the channel closes in the same call.
    /// @param gameState The game state that `IGame.expire` returned.
    event MoveExpired(bytes32 indexed channelId, uint40 deadline, bytes gameState);
    /// @notice Emitted when a channel is closed and paid out.
    /// @param payouts The amount for each participant, in participant order. The amounts sum to the total deposits.
    event ChannelClosed(bytes32 indexed channelId, uint256[] payouts);

    /// @notice The channel has fewer than 2 or more than 16 participants.
    error ParticipantCount(uint256 count, uint256 min, uint256 max);
    /// @notice The participant's account or signer is the zero address.
    error ParticipantMissing(uint256 participant);
    /// @notice The channel parameters specify a deposit of zero for this participant.
    error DepositMissing(uint256 participant);
    /// @notice One deposit, or the sum of all deposits, exceeds `MAX_DEPOSITS`.
    error DepositsTooLarge(uint256 total, uint256 max);
    /// @notice `challengeSeconds` is outside the allowed range of `min` to `max` seconds.
    error ChallengeTimeOutOfRange(uint256 given, uint256 min, uint256 max);
    /// @notice `lifeSeconds` is outside the allowed range of `min` to `max` seconds.
    error LifeOutOfRange(uint256 given, uint256 min, uint256 max);
    /// @notice The channel's rules contract differs from the one that the registry stores for the game.
    error NotTheRules(address given, address registered);
    /// @notice The channel's `callGas` differs from the value that the registry stores for the game.
    error WrongCallGas(uint256 given, uint256 registered);
    /// @notice The call is not allowed in the channel's current phase.
    error WrongChannelPhase(bytes32 channelId, ChannelPhase phase);
    /// @notice The participant index is out of range. The channel has `count` participants.
    error UnknownParticipant(uint256 participant, uint256 count);
    /// @notice The caller is not the participant's account. Only that account can pay or withdraw the deposit.
    error NotTheAccount(address caller, address account);
    /// @notice The caller is neither the account nor the signer of the specified participant.
    error NotTheParticipant(address caller, uint256 participant);
    /// @notice The caller is not the account or the signer of any participant.
    error NotAParticipant(address caller);
    /// @notice The participant has already paid their deposit.
    error DepositPaidAlready(uint256 participant);
    /// @notice The participant has not paid a deposit, or has already withdrawn it.
    error NoDeposit(uint256 participant);
    /// @notice `msg.value` is wrong. It must equal the deposit in a BNB channel, and be zero in an ERC-20 channel.
    error WrongDepositValue(uint256 given, uint256 required);
    /// @notice The contract did not receive exactly the deposit, for example because the token charges a transfer
    /// fee.
    error WrongDepositReceived(uint256 received, uint256 required);
    /// @notice The number of balances differs from the number of participants.
    error BalanceCount(uint256 count, uint256 participants);
    /// @notice The balances do not sum to the total deposits. If a single balance exceeds `MAX_DEPOSITS`, the
    /// arguments are that balance and `MAX_DEPOSITS`.
    error BalancesNotDeposits(uint256 balances, uint256 deposits);
    /// @notice The round's wager exceeds the participant's balance.
    error StakeAboveBalance(uint256 participant, uint256 stake, uint256 balance);
    /// @notice The state has a non-zero wager, but its game state is empty.
    error StakeWithoutRound(uint256 stake);
    /// @notice The game state is longer than `max` bytes.
    error GameStateTooLong(uint256 length, uint256 max);
    /// @notice The state has version 0, but its balances differ from the deposits or its game state is not empty.
    error NotTheInitialState();
    /// @notice `signatures` has the wrong length. Pass 64 bytes per participant, or empty bytes for the initial
    /// state.
    error SignatureBytes(uint256 length, uint256 required);
    /// @notice A signature was not made by the participant's signer.
    /// @param participant Index of the first participant whose signature is invalid.
    /// @param signer The expected signer.
    /// @param recovered The address recovered from the signature, or the zero address if recovery failed.
    error NotSignedBy(uint256 participant, address signer, address recovered);
    /// @notice The submitted state's version is not higher than the disputed state's version.
    error StateNotNewer(uint64 version, uint64 disputed);
    /// @notice The version in the signed `Close` message is lower than the disputed state's version.
    error CloseOutdated(uint64 version, uint64 disputed);
    /// @notice The challenge window has ended, so newer states are no longer accepted.
    error WindowOver(uint256 timestamp, uint256 deadline);
    /// @notice The challenge window is still open. Call `play`, `expire` or `conclude` after `deadline`.
    error WindowOpen(uint256 timestamp, uint256 deadline);
    /// @notice The supplied state does not match the stored hash. Pass the disputed state, with its game state
    /// replaced by the result of the latest on-chain move, if any.
    error NotTheDisputedState(bytes32 given, bytes32 disputed);
    /// @notice The disputed state has no round in progress, or its round is over or has no valid outcome. Call
    /// `conclude` to pay out the channel.
    error NothingToPlay(bytes32 channelId);
    /// @notice The move deadline has passed. Call `expire` to resolve the missed move.
    error ChannelMoveTooLate(uint256 timestamp, uint256 deadline);
    /// @notice The move deadline has not passed yet, so the move cannot be timed out.
    error MoveStillPossible(uint256 timestamp, uint256 deadline);
    /// @notice The rules rejected the move as illegal or out of turn, or the call to the rules failed.
    error ChannelMoveRejected(uint256 participant);
    /// @notice The time for on-chain play has ended. Call `conclude` to pay out the channel.
    error LifeOver(uint256 timestamp, uint256 end);
    /// @notice The round is still in progress. Finish it with `play` or `expire`, or call `conclude` after `end`.
    error RoundRuns(uint256 timestamp, uint256 end);

    /// @notice Pays a participant's deposit. Only that participant's account can call this. The first deposit creates
    /// the channel, and the last one makes it `Open`. Send BNB as `msg.value`, or approve an ERC-20 deposit first.
    /// @dev The first deposit also validates the channel parameters and compares them with the registry.
    ///
    /// Reverts with `WrongChannelPhase` once funding is complete or cancelled, with `NotTheAccount` for another
    /// caller, and with `DepositPaidAlready` for a second payment. An incorrect payment reverts with
    /// `WrongDepositValue` or `WrongDepositReceived`.
    /// @param participant The caller's index in `channel.participants`.
    function deposit(Channel calldata channel, uint256 participant) external payable returns (bytes32 channelId);

    /// @notice Refunds a participant's deposit from a channel that is not fully funded. This permanently cancels the
    /// channel. Only that participant's account can call this.
    /// @dev Reverts with `WrongChannelPhase` unless the channel is `Funding` or `Cancelled`, with `NotTheAccount` for
    /// another caller, and with `NoDeposit` if there is nothing to refund.
    /// @param participant The caller's index in `channel.participants`.
    function withdrawDeposit(Channel calldata channel, uint256 participant) external;

    /// @notice Closes a channel cooperatively and pays out the balances that all participants signed. Anyone who has
    /// the signatures can call this, even during a dispute.
    /// @dev Reverts with `WrongChannelPhase` unless the channel is `Open`, `Disputed` or `Playing`, and with
    /// `CloseOutdated` if the disputed state is newer than `version`. Invalid balances revert with `BalanceCount` or
    /// `BalancesNotDeposits`, and invalid signatures with `SignatureBytes` or `NotSignedBy`.
    /// @param version The highest state version that this agreement supersedes.
    /// @param balances The final balance of each participant. The balances must sum to the total deposits.
    /// @param signatures Every participant's signature of the `Close` message.
    function close(
        Channel calldata channel,
        uint64 version,
        uint256[] calldata balances,
        bytes calldata signatures
    ) external;

    /// @notice Starts a dispute, which lets a participant end the channel without the others' cooperation. It opens a
    /// challenge window of `challengeSeconds`. Only a participant's account or signer can call this.
    /// @dev A channel can be challenged only once and never returns to `Open`. Reverts with `WrongChannelPhase`
    /// unless the channel is `Open`, and with `NotAParticipant` for another caller. It also reverts if the state or
    /// its signatures are invalid.
    /// @param state A state that all participants signed, or the initial state (version 0).
    /// @param signatures Every participant's signature of the `State` message, or empty bytes for version 0.
    function challenge(Channel calldata channel, ChannelState calldata state, bytes calldata signatures) external;

    /// @notice Responds to a challenge by replacing the disputed state with a newer one. Anyone who has the
    /// signatures can call this. It does not extend the challenge window.
    /// @dev Reverts with `WrongChannelPhase` unless the channel is `Disputed`, with `WindowOver` after the window,
    /// and with `StateNotNewer` unless the version is higher. It also reverts if the state or its signatures are
    /// invalid.
    /// @param signatures Every participant's signature of the `State` message.
    function respond(Channel calldata channel, ChannelState calldata state, bytes calldata signatures) external;

    /// @notice Makes a move on chain after the challenge window has ended. Only the participant's account or signer
    /// can call this. If the move ends the round, the channel is closed and paid out.
    /// @dev The first move is due `challengeSeconds` after the window ends. Each later move is due `challengeSeconds`
    /// after the previous move or timeout. If the rules return a malformed outcome, the channel is closed and the
    /// round's wagers are refunded.
    ///
    /// Reverts with `WindowOpen`, `ChannelMoveTooLate` or `LifeOver` outside the allowed time, with
    /// `NotTheDisputedState` if `state` is wrong, with `NothingToPlay` if no round is in progress, with
    /// `NotTheParticipant` for another caller, and with `ChannelMoveRejected` if the rules reject the move.
    /// @param state The disputed state, with `gameState` set to the current on-chain game state.
    /// @param participant The index of the participant who moves.
    /// @param move The move in the game's own encoding, at most 256 bytes.
    function play(
        Channel calldata channel,
        ChannelState calldata state,
        uint256 participant,
        bytes calldata move
    ) external;

    /// @notice Resolves a missed on-chain move by applying `IGame.expire`. Anyone can call this. If that ends the
    /// round, the channel is closed and paid out.
    /// @dev If the rules fail, leave the state unchanged or return a malformed outcome, the channel is closed and the
    /// round's wagers are refunded.
    ///
    /// Reverts with `WindowOpen`, `MoveStillPossible` or `LifeOver` outside the allowed time, with
    /// `NotTheDisputedState` if `state` is wrong, and with `NothingToPlay` if no round is in progress.
    /// @param state The disputed state, with `gameState` set to the current on-chain game state.
    function expire(Channel calldata channel, ChannelState calldata state) external;

    /// @notice Closes a disputed channel and pays it out. Anyone can call this.
    ///
    /// It can be called right after the challenge window if the disputed state has no round in progress, or if its
    /// round is over or has no valid outcome. A finished round is paid according to its outcome. Otherwise the
    /// state's balances are paid unchanged.
    ///
    /// If a round is still in progress, it can be called only after `end`. The round's wagers are then refunded,
    /// unless a move deadline before `end` was missed and `IGame.expire` ends the round. In that case the resulting
    /// outcome is paid.
    /// @dev Reverts with `WrongChannelPhase` unless the channel is `Disputed` or `Playing`, with `WindowOpen` or
    /// `RoundRuns` if it is too early, and with `NotTheDisputedState` if `state` is wrong.
    /// @param state The disputed state, with `gameState` set to the current on-chain game state.
    function conclude(Channel calldata channel, ChannelState calldata state) external;

    /// @notice Returns a channel's ID, which is `keccak256(abi.encode(block.chainid, address(this), channel))`.
    function channelIdOf(Channel calldata channel) external view returns (bytes32);

    /// @notice Returns a channel's on-chain status. The contract holds all of the channel's deposits in the `Open`,
    /// `Disputed` and `Playing` phases. Once the channel is `Closed`, they have been paid out or credited for
    /// `withdraw`.
    function statusOf(bytes32 channelId) external view returns (ChannelStatus memory);
}
