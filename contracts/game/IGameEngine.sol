// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IGame} from "./IGame.sol";
import {IGameRegistry} from "./IGameRegistry.sol";
import {IGameRevenue} from "./IGameRevenue.sol";

/// @notice Phase of a session.
enum Phase {
    None,
    // Players may join and leave.
    Open,
    // All seats are taken.
    Playing,
    // Over, and paid according to the rules' outcome.
    Settled,
    // Over, and all stakes were returned.
    Voided
}

/// @notice Terms of a session, set by its creator and accepted by joining.
/// @param setup The game's own options; empty for its default.
/// @param players Number of players, the creator included; 1 to 16.
/// @param token Token of the stakes: an ERC-20, or BNB as address zero.
/// @param stake Stake of each player, in the token's smallest unit; may be zero.
/// @param moveSeconds Time for each move; at least 1.
/// @param lifeSeconds Maximum duration of the session from its start: at least `MIN_MOVES_IN_LIFE` times `moveSeconds`,
/// at most `MAX_LIFE_SECONDS`. No move's deadline is later than the session's end. If the session reaches its end, all
/// stakes are returned.
/// @param invited Accounts that may join, one for each other seat; empty: anyone may join.
struct Terms {
    bytes setup;
    uint8 players;
    address token;
    uint128 stake;
    uint32 moveSeconds;
    uint32 lifeSeconds;
    address[] invited;
}

/// @notice A session as stored, permanently.
/// @param rules The game's rule contract.
/// @param deadline Last second for the next move.
/// @param end Last second of the session.
/// @param players Number of seats.
/// @param phase Current phase.
/// @param gameId Number of the game.
/// @param stake Stake of each player.
/// @param moveSeconds Time for each move.
/// @param callGas Gas of each call of the rules.
/// @param rakeBps Share of the pot that is the game's revenue.
/// @param inviteOnly True if only invited accounts may join.
/// @param token Token of the stakes.
/// @param lifeSeconds Maximum duration from the start.
/// @param endedAt Unix seconds at which it was settled or voided; zero before.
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

/// @title Sessions of games, played on chain
/// @notice Seats are numbered from 0 in the order of joining; the creator has seat 0. If a player leaves before the
/// start, the last player to join takes over its seat. The engine has no administrator. Source: COS paper
/// (`createGame`, `joinGame`, `playGame`).
interface IGameEngine is IPayouts {
    /// @dev `state` is the game's initial state.
    event SessionCreated(
        uint256 indexed sessionId,
        uint256 indexed gameId,
        address indexed creator,
        Terms terms,
        uint256 rakeBps,
        bytes state
    );
    event PlayerJoined(uint256 indexed sessionId, address indexed account);
    event PlayerLeft(uint256 indexed sessionId, address indexed account);
    /// @dev `accounts` is in the order of the seats.
    event SessionStarted(uint256 indexed sessionId, address[] accounts, uint256 deadline, uint256 end);
    /// @dev The new state is the result of the rules' `play`; the next deadline is `moveSeconds` later, but not after
    /// the end.
    event MoveMade(uint256 indexed sessionId, address indexed account, bytes move);
    /// @dev The new state is the result of the rules' `expire`.
    event MoveMissed(uint256 indexed sessionId);
    /// @dev `payouts` is in the order of the seats; together with `rake` they sum to the stakes.
    event SessionSettled(uint256 indexed sessionId, uint256[] payouts, uint256 rake);
    event SessionVoided(uint256 indexed sessionId);
    event RakeCredited(uint256 indexed gameId, address indexed token, uint256 amount);

    error SeatsOutOfRange(uint256 players, uint256 max);
    error ZeroMoveTime();
    error SessionLifeOutOfRange(uint256 lifeSeconds, uint256 min, uint256 max);
    /// @dev The number of invited accounts must be zero or the number of the other seats.
    error InvitedOutOfRange(uint256 invited, uint256 seats);
    /// @dev The invited account is zero, the creator, or named twice.
    error InvalidInvitation(address account);
    /// @dev The rules do not support the setup or the number of players, or the game would be over at once.
    error StartRefused(uint256 gameId);
    /// @dev The revenue splitter does not allow the token.
    error StakeTokenNotAllowed(address token);
    /// @dev The value of the call must be the stake in BNB, and zero with any other token.
    error StakeValueMismatch(uint256 value, uint256 expected);
    /// @dev The token did not transfer the full stake, for example because it takes a fee.
    error StakeNotReceived(uint256 received, uint256 stake);
    error WrongPhase(uint256 sessionId, Phase phase, Phase expected);
    error AlreadyJoined(uint256 sessionId, address account);
    error NotInvited(uint256 sessionId, address account);
    error NotSeated(uint256 sessionId, address account);
    error MoveTooLate(uint256 timestamp, uint256 deadline);
    /// @dev The rules refuse the move as illegal or out of turn, or they fail.
    error MoveRefused(uint256 sessionId, uint256 seat);
    error MoveStillDue(uint256 timestamp, uint256 deadline);

    /// @notice Opens a session and takes the caller's seat and stake; a session of one player starts at once. Reverts
    /// if the game is unknown or retired. The game's initial state is computed here, so the start cannot fail later.
    function createGame(uint256 gameId, Terms calldata terms) external payable returns (uint256 sessionId);

    /// @notice Takes a seat and the caller's stake; the last seat starts the session. Reverts once the game is retired.
    function joinGame(uint256 sessionId) external payable;

    /// @notice Leaves a session before its start; the stake can be withdrawn. The session is voided when the last
    /// player leaves.
    function leaveGame(uint256 sessionId) external;

    /// @notice Makes a move, until the deadline. If it ends the game, the stakes are divided by the rules' outcome
    /// after the rake; if the outcome is malformed, all stakes are returned. At least 1,030,000 gas must be left before
    /// each of two calls of the rules; most of it is not used.
    /// @param move At most 256 bytes.
    function playGame(uint256 sessionId, bytes calldata move) external;

    /// @notice Lets the rules decide about a missed move once its deadline has passed. Anyone may call. If they do not
    /// decide, or the deadline was the session's end, all stakes are returned.
    function expireGame(uint256 sessionId) external;

    /// @notice Passes the collected rake of a game to the revenue splitter. Anyone may call.
    function creditRevenue(uint256 gameId, address token) external returns (uint256 amount);

    /// @notice A session with its current phase; all zero for an unknown number.
    function sessionOf(uint256 sessionId) external view returns (Session memory);

    /// @notice Accounts that have joined, in the order of the seats.
    function accountsOf(uint256 sessionId) external view returns (address[] memory);

    /// @notice Current state of the game; after the end, its last one.
    function stateOf(uint256 sessionId) external view returns (bytes memory);

    /// @notice True if `account` has joined, with its seat.
    function seatOf(uint256 sessionId, address account) external view returns (bool joined, uint256 seat);

    /// @notice True if invitations and seats allow `account` to join now.
    function mayJoin(uint256 sessionId, address account) external view returns (bool);

    /// @notice Rake that has not been credited yet.
    function rakeDue(uint256 gameId, address token) external view returns (uint256);

    /// @notice Number of sessions created so far, which is also the latest session's number.
    function sessionCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Registry of the games.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Receiver of the rake.
    function REVENUE() external view returns (IGameRevenue);

    /// @notice Maximum duration of a session from its start.
    function MAX_LIFE_SECONDS() external view returns (uint256);

    /// @notice Minimum duration of a session, in moves that take their full time.
    function MIN_MOVES_IN_LIFE() external view returns (uint256);
}
