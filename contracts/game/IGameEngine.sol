// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IGame} from "./IGame.sol";
import {IGameRegistry} from "./IGameRegistry.sol";
import {IGameRevenue} from "./IGameRevenue.sol";

/// @notice The lifecycle phase of a session.
/// @dev A session moves from `Open` to `Playing` and ends as `Settled` or `Voided`. It also becomes `Voided` if every
/// player leaves before the start. `None` means that the session does not exist.
enum Phase {
    None,
    // Players may join and leave.
    Open,
    // All seats are taken, and the game is in progress.
    Playing,
    // The session has ended, and the pot was divided according to the game's outcome.
    Settled,
    // The session has ended without a result, and all wagers were refunded.
    Voided
}

/// @notice The settings of a session. The creator chooses them, and the other players accept them by joining.
/// @param setup Game-specific options that are passed to `IGame.start`. Empty bytes select the game's defaults.
/// @param players Number of players, including the creator, from 1 to 16.
/// @param token The ERC-20 token in which wagers are paid, or the zero address for BNB.
/// @param stake Each player's wager, in the token's smallest unit. It may be zero.
/// @param moveSeconds Time allowed for each move, in seconds. It must be at least 1.
/// @param lifeSeconds Maximum game duration, in seconds from the session's start. It must be at least
/// `MIN_MOVES_IN_LIFE` times `moveSeconds` and at most `MAX_LIFE_SECONDS`. No move deadline extends beyond this
/// duration. If the game is still undecided when the duration runs out, all wagers are refunded.
/// @param invited The accounts that may join, one for each seat other than the creator's. If the list is empty,
/// anyone may join.
struct SessionSettings {
    bytes setup;
    uint8 players;
    address token;
    uint128 stake;
    uint32 moveSeconds;
    uint32 lifeSeconds;
    address[] invited;
}

/// @notice The stored data of a session. It remains in storage after the session ends.
/// @param rules The game's rules contract.
/// @param deadline Last Unix timestamp at which the next move is accepted. Zero before the session starts.
/// @param end Unix timestamp at which the maximum game duration runs out. Zero before the session starts.
/// @param players Number of seats.
/// @param phase The current phase.
/// @param gameId The game's ID in the registry.
/// @param stake Each player's wager, in the token's smallest unit.
/// @param moveSeconds Time allowed for each move, in seconds.
/// @param callGas Gas that each call to the rules contract receives.
/// @param rakeBps The share of the pot that is taken as the game's revenue, in basis points.
/// @param inviteOnly True if only invited accounts may join.
/// @param token The ERC-20 token in which wagers are paid, or the zero address for BNB.
/// @param lifeSeconds Maximum game duration, in seconds from the session's start.
/// @param endedAt Unix timestamp at which the session was settled or voided. Zero until then.
struct Session {
    IGame rules;
    uint40 deadline;
    uint40 end;
    uint8 players;
    Phase phase;
    uint64 gameId;
    uint128 stake;
    uint32 moveSeconds;
    uint32 callGas;
    uint16 rakeBps;
    bool inviteOnly;
    address token;
    uint32 lifeSeconds;
    uint40 endedAt;
}

/// @title On-chain game engine
/// @notice Runs registered games directly on chain, with one transaction per move. One match of a game is called a
/// session. A player creates a session, others join it, and each pays the same wager (`stake` in the code) into the
/// pot. The engine passes each move to the game's rules contract (`IGame`). When the game is over, the engine deducts
/// the rake, which is the game's fee, and divides the rest of the pot as the rules specify.
///
/// Winnings and refunds are not sent automatically. They are credited to the player, who collects them with
/// `withdraw`.
/// @dev Seats are numbered from 0 in the order in which players join, so the creator starts in seat 0. A seat number
/// is the player number that the rules see. If a player leaves before the start, the player in the last occupied seat
/// moves to the vacated seat. The engine has no administrator.
///
/// Source: COS paper (`createGame`, `joinGame`, `playGame`).
interface IGameEngine is IPayouts {
    /// @notice Emitted when a session is created.
    /// @param rakeBps The game's rake, in basis points of the pot.
    /// @param state The game's initial state.
    event SessionCreated(
        uint256 indexed sessionId,
        uint256 indexed gameId,
        address indexed creator,
        SessionSettings settings,
        uint256 rakeBps,
        bytes state
    );
    /// @notice Emitted when a player takes a seat. This includes the session's creator.
    event PlayerJoined(uint256 indexed sessionId, address indexed account);
    /// @notice Emitted when a player leaves a session before it starts.
    event PlayerLeft(uint256 indexed sessionId, address indexed account);
    /// @notice Emitted when the last seat is taken and the game starts.
    /// @param accounts The players, in seat order.
    /// @param deadline Last Unix timestamp at which the first move is accepted.
    /// @param end Unix timestamp at which the maximum game duration runs out.
    event SessionStarted(uint256 indexed sessionId, address[] accounts, uint256 deadline, uint256 end);
    /// @notice Emitted when a player makes a move.
    /// @dev The new state is the result of `IGame.play`. If the game continues, the next deadline is `moveSeconds`
    /// after this move or the session's `end`, whichever comes first.
    event MoveMade(uint256 indexed sessionId, address indexed account, bytes move);
    /// @notice Emitted when the rules are applied to a missed move deadline.
    /// @dev The new state is the result of `IGame.expire`.
    event MoveMissed(uint256 indexed sessionId);
    /// @notice Emitted when a game ends with a result and the pot is divided.
    /// @param payouts The amount credited to each player, in seat order. The payouts and `rake` add up to the pot.
    /// @param rake The amount taken as the game's revenue.
    event SessionSettled(uint256 indexed sessionId, uint256[] payouts, uint256 rake);
    /// @notice Emitted when a session ends without a result. The wagers of all seated players are refunded.
    event SessionVoided(uint256 indexed sessionId);
    /// @notice Emitted when a game's accumulated rake is forwarded to `REVENUE`.
    event RakeCredited(uint256 indexed gameId, address indexed token, uint256 amount);

    /// @notice The number of players is zero or greater than `max`.
    error SeatsOutOfRange(uint256 players, uint256 max);
    /// @notice `moveSeconds` is zero. Allow at least one second per move.
    error ZeroMoveTime();
    /// @notice The maximum game duration is outside the allowed range of `min` to `max` seconds.
    error SessionLifeOutOfRange(uint256 lifeSeconds, uint256 min, uint256 max);
    /// @notice The invitation list has the wrong length. Leave it empty, or invite exactly `seats` accounts, one for
    /// each seat other than the creator's.
    error InvitedOutOfRange(uint256 invited, uint256 seats);
    /// @notice An invited account is the zero address, is the creator, or appears twice in the list.
    error InvalidInvitation(address account);
    /// @notice The game cannot start. Its rules rejected the setup or the number of players, or the initial state is
    /// already over or has no valid outcome.
    error StartRejected(uint256 gameId);
    /// @notice The wager token is not on the revenue splitter's list of allowed tokens.
    error StakeTokenNotAllowed(address token);
    /// @notice `msg.value` is wrong. It must equal the wager in a BNB session, and be zero in an ERC-20 session.
    error StakeValueMismatch(uint256 value, uint256 expected);
    /// @notice The engine did not receive exactly the wager, for example because the token charges a transfer fee.
    error StakeNotReceived(uint256 received, uint256 stake);
    /// @notice The session is in `phase`, but the call requires the `expected` phase. An unknown session is in the
    /// phase `None`.
    error WrongPhase(uint256 sessionId, Phase phase, Phase expected);
    /// @notice The account already has a seat in this session.
    error AlreadyJoined(uint256 sessionId, address account);
    /// @notice The session is invite-only, and the account was not invited.
    error NotInvited(uint256 sessionId, address account);
    /// @notice The account has no seat in this session.
    error NotSeated(uint256 sessionId, address account);
    /// @notice The move deadline has passed. Call `expireGame` to resolve the missed move.
    error MoveTooLate(uint256 timestamp, uint256 deadline);
    /// @notice The rules rejected the move as illegal or out of turn, or the call to the rules failed.
    error MoveRejected(uint256 sessionId, uint256 seat);
    /// @notice The move deadline has not passed yet. Call `expireGame` after `deadline`.
    error MoveStillDue(uint256 timestamp, uint256 deadline);

    /// @notice Creates a session, seats the caller and collects the caller's wager. Anyone can call this. A
    /// single-player session starts immediately. Send a BNB wager as `msg.value`, or approve an ERC-20 wager first.
    /// @dev The initial game state is computed here, so the session cannot fail to start after other players have
    /// paid.
    ///
    /// Reverts with `UnknownGame` or `GameIsRetired` if the game is not available, and with `StartRejected` if its
    /// rules reject the settings. Invalid settings revert with `SeatsOutOfRange`, `InvitedOutOfRange`,
    /// `InvalidInvitation`, `ZeroMoveTime`, `SessionLifeOutOfRange` or `StakeTokenNotAllowed`. An incorrect payment
    /// reverts with `StakeValueMismatch` or `StakeNotReceived`.
    /// @return sessionId The ID of the new session. IDs start at 1.
    function createGame(uint256 gameId, SessionSettings calldata settings) external payable returns (uint256 sessionId);

    /// @notice Seats the caller in an open session and collects the caller's wager. The session starts when the last
    /// seat is taken. Send a BNB wager as `msg.value`, or approve an ERC-20 wager first. Anyone can call this, unless
    /// the session is restricted to invited accounts.
    /// @dev Reverts with `WrongPhase` unless the session is `Open`, with `GameIsRetired` if the game has been
    /// retired, and with `NotInvited` or `AlreadyJoined` if the caller cannot take a seat. An incorrect payment
    /// reverts with `StakeValueMismatch` or `StakeNotReceived`.
    function joinGame(uint256 sessionId) external payable;

    /// @notice Gives up the caller's seat in a session that has not started. The caller can then collect the wager
    /// with `withdraw`. If no players remain, the session is voided. Only the session's players can call this.
    /// @dev Reverts with `WrongPhase` unless the session is `Open`, and with `NotSeated` if the caller has no seat.
    function leaveGame(uint256 sessionId) external;

    /// @notice Makes a move for the caller's seat. If the move ends the game, the rake is deducted and the rest of
    /// the pot is divided according to the outcome. If the rules return a malformed outcome, all wagers are refunded.
    /// Only the session's players can call this.
    /// @dev The rules are called twice, for `play` and for `outcome`. Before each call, the game's `callGas` plus
    /// 30,000 gas must be left (at most 1,030,000), even if the call uses much less. Otherwise this reverts with
    /// `NotEnoughGas`.
    ///
    /// Reverts with `WrongPhase` unless the session is `Playing`, with `MoveTooLate` after the deadline, with
    /// `NotSeated` if the caller has no seat, and with `MoveRejected` if the rules reject the move.
    /// @param move The move in the game's own encoding, at most 256 bytes.
    function playGame(uint256 sessionId, bytes calldata move) external;

    /// @notice Resolves a missed move by applying `IGame.expire`, which may end the game or let it continue. Anyone
    /// can call this after the move deadline.
    /// @dev The session is voided and all wagers are refunded if the missed deadline was the session's `end`, if
    /// `expire` fails or leaves the state unchanged, if the resulting outcome is malformed, or if the game would
    /// continue although `end` has passed.
    ///
    /// Reverts with `WrongPhase` unless the session is `Playing`, and with `MoveStillDue` if the deadline has not
    /// passed.
    function expireGame(uint256 sessionId) external;

    /// @notice Forwards a game's accumulated rake in `token` through `REVENUE` to the revenue splitter. Anyone can
    /// call this.
    /// @dev Reverts with `NothingOwed` if no rake has accumulated. It also reverts while the splitter does not allow
    /// the token.
    /// @param token An ERC-20 token, or the zero address for BNB.
    /// @return amount The amount forwarded, in the token's smallest unit.
    function creditRevenue(uint256 gameId, address token) external returns (uint256 amount);

    /// @notice Returns a session's settings and current phase. All fields are zero for an unknown ID.
    function sessionOf(uint256 sessionId) external view returns (Session memory);

    /// @notice Returns the players of a session, in seat order.
    function accountsOf(uint256 sessionId) external view returns (address[] memory);

    /// @notice Returns a session's current game state, or its final state if the session has ended.
    function stateOf(uint256 sessionId) external view returns (bytes memory);

    /// @notice Returns whether `account` has a seat in a session, and which one.
    /// @return joined True if the account has a seat.
    /// @return seat The seat number, or 0 if `joined` is false.
    function seatOf(uint256 sessionId, address account) external view returns (bool joined, uint256 seat);

    /// @notice Returns true if the session is open, `account` has no seat yet, and the session is either public or
    /// has invited `account`.
    /// @dev This does not check whether the game is retired or whether the account can pay the wager.
    function mayJoin(uint256 sessionId, address account) external view returns (bool);

    /// @notice Returns a game's accumulated rake in `token` that `creditRevenue` has not forwarded yet.
    function rakeDue(uint256 gameId, address token) external view returns (uint256);

    /// @notice Returns the number of sessions created so far, which is also the ID of the latest session.
    function sessionCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the registry that provides each game's rules contract and rake.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Returns the contract that receives the rake and forwards it to the revenue splitter.
    function REVENUE() external view returns (IGameRevenue);

    /// @notice Returns the upper limit for a session's `lifeSeconds`.
    function MAX_LIFE_SECONDS() external view returns (uint256);

    /// @notice Returns the minimum ratio of a session's `lifeSeconds` to its `moveSeconds`. The minimum makes it
    /// harder for a losing player to stall until the session ends and the wagers are refunded.
    function MIN_MOVES_IN_LIFE() external view returns (uint256);
}
