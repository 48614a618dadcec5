// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {Payouts} from "../token/Payouts.sol";
import {IGame} from "./IGame.sol";
import {IGameEngine, Phase, Session, SessionSettings} from "./IGameEngine.sol";
import {Game, IGameRegistry} from "./IGameRegistry.sol";
import {IGameRevenue} from "./IGameRevenue.sol";
import {GameCall, Rules} from "./libraries/GameCall.sol";

/// @title GameEngine
/// @notice Runs game sessions on chain and holds their wagers. See `IGameEngine` for the API and
/// `docs/specification/games.md` for the invariants.
contract GameEngine is IGameEngine, Payouts {
    using SafeERC20 for IERC20;

    /// @inheritdoc IGameEngine
    uint256 public constant MAX_LIFE_SECONDS = 3_650 days;
    /// @inheritdoc IGameEngine
    uint256 public constant MIN_MOVES_IN_LIFE = 100;
    uint256 private constant BPS = 10_000;
    /// @dev The value in `_seats` for an account that is invited but has not joined. For an account that has joined,
    /// `_seats` stores its seat number plus 1. For any other account, it stores 0.
    uint8 private constant INVITED = type(uint8).max;

    /// @inheritdoc IGameEngine
    IGameRegistry public immutable REGISTRY;
    /// @inheritdoc IGameEngine
    IGameRevenue public immutable REVENUE;
    IRevenueSplitter private immutable _SPLITTER;

    /// @inheritdoc IGameEngine
    uint256 public sessionCount;
    /// @inheritdoc IGameEngine
    mapping(uint256 gameId => mapping(address token => uint256)) public rakeDue;
    mapping(uint256 sessionId => Session) private _sessions;
    mapping(uint256 sessionId => bytes) private _states;
    mapping(uint256 sessionId => address[]) private _accounts;
    mapping(uint256 sessionId => mapping(address account => uint8)) private _seats;

    /// @param registry The registry that provides each game's rules and rake.
    /// @param revenue The contract that receives the rake. Its splitter determines which tokens can be wagered.
    constructor(IGameRegistry registry, IGameRevenue revenue) {
        REGISTRY = registry;
        REVENUE = revenue;
        _SPLITTER = revenue.SPLITTER();
    }

    /// @inheritdoc IGameEngine
    function createGame(
        uint256 gameId,
        SessionSettings calldata settings
    ) external payable nonReentrant returns (uint256 sessionId) {
        // Check
        _requireValidSettings(settings);
        (IGame rules, ) = REGISTRY.rulesForNew(gameId);
        Game memory game = REGISTRY.gameOf(gameId);
        bytes memory state = _firstState(gameId, GameCall.rulesOf(rules, game.callGas), settings);

        // Effect
        sessionId = ++sessionCount;
        _sessions[sessionId] = Session({
            rules: rules,
            deadline: 0,
            end: 0,
            players: settings.players,
            phase: Phase.Open,
            gameId: SafeCast.toUint64(gameId),
            stake: settings.stake,
            moveSeconds: settings.moveSeconds,
            callGas: game.callGas,
            rakeBps: game.rakeBps,
            inviteOnly: settings.invited.length != 0,
            token: settings.token,
            lifeSeconds: settings.lifeSeconds,
            endedAt: 0
        });
        _states[sessionId] = state;
        emit SessionCreated(sessionId, gameId, msg.sender, settings, game.rakeBps, state);
        _invite(sessionId, settings.invited);
        _sit(sessionId, settings.players);

        // Interaction
        _take(settings.token, settings.stake);
    }

    /// @inheritdoc IGameEngine
    function joinGame(uint256 sessionId) external payable nonReentrant {
        // Check
        Session storage session = _inPhase(sessionId, Phase.Open);
        REGISTRY.rulesForNew(session.gameId);
        uint8 seat = _seats[sessionId][msg.sender];
        if (session.inviteOnly && seat == 0) revert NotInvited(sessionId, msg.sender);
        if (seat != 0 && seat != INVITED) revert AlreadyJoined(sessionId, msg.sender);

        // Effect
        _sit(sessionId, session.players);

        // Interaction
        _take(session.token, session.stake);
    }

    /// @inheritdoc IGameEngine
    function leaveGame(uint256 sessionId) external nonReentrant {
        // Check
        Session storage session = _inPhase(sessionId, Phase.Open);
        uint256 seat = _requireSeat(sessionId);

        // Effect
        address[] storage accounts = _accounts[sessionId];
        address last = accounts[accounts.length - 1];
        accounts.pop();
        if (last != msg.sender) {
            accounts[seat] = last;
            _seats[sessionId][last] = uint8(seat + 1);
        }
        _seats[sessionId][msg.sender] = session.inviteOnly ? INVITED : 0;
        _owe(msg.sender, session.token, session.stake);
        emit PlayerLeft(sessionId, msg.sender);
        if (accounts.length == 0) _void(sessionId, session);
    }

    /// @inheritdoc IGameEngine
    function playGame(uint256 sessionId, bytes calldata move) external nonReentrant {
        // Check
        Session storage session = _inPhase(sessionId, Phase.Playing);
        uint256 deadline = session.deadline;
        if (block.timestamp > deadline) revert MoveTooLate(block.timestamp, deadline);
        uint256 seat = _requireSeat(sessionId);
        (bool ok, bytes memory next) = GameCall.play(_rulesOf(session), _states[sessionId], seat, move);
        if (!ok) revert MoveRejected(sessionId, seat);

        // Effect
        emit MoveMade(sessionId, msg.sender, move);
        _goOn(sessionId, session, next);
    }

    /// @inheritdoc IGameEngine
    function expireGame(uint256 sessionId) external nonReentrant {
        // Check
        Session storage session = _inPhase(sessionId, Phase.Playing);
        uint256 deadline = session.deadline;
        if (block.timestamp <= deadline) revert MoveStillDue(block.timestamp, deadline);

        // Effect: the stored deadline, not the time of this call, decides whether the rules handle the missed move.
        if (deadline < session.end) {
            bytes memory state = _states[sessionId];
            (bool ok, bytes memory next) = GameCall.expire(_rulesOf(session), state);
            if (ok && keccak256(next) != keccak256(state)) {
                emit MoveMissed(sessionId);
                return _goOn(sessionId, session, next);
            }
        }
        _void(sessionId, session);
    }

    /// @inheritdoc IGameEngine
    function creditRevenue(uint256 gameId, address token) external nonReentrant returns (uint256 amount) {
        // Effect
        amount = rakeDue[gameId][token];
        if (amount == 0) revert NothingOwed(token);
        delete rakeDue[gameId][token];
        emit RakeCredited(gameId, token, amount);

        // Interaction
        if (token != BNB) IERC20(token).forceApprove(address(REVENUE), amount);
        REVENUE.credit{value: token == BNB ? amount : 0}(gameId, token, amount);
    }

    /// @inheritdoc IGameEngine
    function sessionOf(uint256 sessionId) external view returns (Session memory) {
        return _sessions[sessionId];
    }

    /// @inheritdoc IGameEngine
    function accountsOf(uint256 sessionId) external view returns (address[] memory) {
        return _accounts[sessionId];
    }

    /// @inheritdoc IGameEngine
    function stateOf(uint256 sessionId) external view returns (bytes memory) {
        return _states[sessionId];
    }

    /// @inheritdoc IGameEngine
    function seatOf(uint256 sessionId, address account) external view returns (bool joined, uint256 seat) {
        uint8 stored = _seats[sessionId][account];
        joined = stored != 0 && stored != INVITED;
        if (joined) seat = stored - 1;
    }

    /// @inheritdoc IGameEngine
    function mayJoin(uint256 sessionId, address account) external view returns (bool) {
        Session storage session = _sessions[sessionId];
        return session.phase == Phase.Open && _seats[sessionId][account] == (session.inviteOnly ? INVITED : 0);
    }

    /// @dev Stores the state after a move was made or missed, then settles, voids or continues the session.
    function _goOn(uint256 sessionId, Session storage session, bytes memory next) private {
        _states[sessionId] = next;
        (bool ok, bool over, uint256[] memory shareBps) = GameCall.outcome(_rulesOf(session), next, session.players);
        uint256 end = session.end;
        if (!ok || (!over && block.timestamp > end)) _void(sessionId, session);
        else if (over) _settle(sessionId, session, shareBps);
        else session.deadline = uint40(Math.min(block.timestamp + session.moveSeconds, end));
    }

    /// @dev Ends the session, deducts the rake from the total wagers, and credits the rest to the players in proportion
    /// to `shareBps`. The player in the last seat receives the rounding remainder.
    function _settle(uint256 sessionId, Session storage session, uint256[] memory shareBps) private {
        _end(session, Phase.Settled);
        address[] memory accounts = _accounts[sessionId];
        address token = session.token;
        uint256 pot = session.stake * accounts.length;
        uint256 rake = (pot * session.rakeBps) / BPS;
        if (rake != 0) rakeDue[session.gameId][token] += rake;

        uint256 prize = pot - rake;
        uint256 left = prize;
        uint256[] memory payouts = new uint256[](accounts.length);
        for (uint256 i = 0; i < accounts.length; ++i) {
            uint256 payout = i == accounts.length - 1 ? left : (prize * shareBps[i]) / BPS;
            left -= payout;
            payouts[i] = payout;
            _owe(accounts[i], token, payout);
        }
        emit SessionSettled(sessionId, payouts, rake);
    }

    /// @dev Ends the session without a result, and credits a full refund of the wager to each player who has not left.
    function _void(uint256 sessionId, Session storage session) private {
        _end(session, Phase.Voided);
        address[] memory accounts = _accounts[sessionId];
        for (uint256 i = 0; i < accounts.length; ++i) _owe(accounts[i], session.token, session.stake);
        emit SessionVoided(sessionId);
    }

    function _end(Session storage session, Phase phase) private {
        session.phase = phase;
        session.endedAt = uint40(block.timestamp);
    }

    /// @dev Assigns the next free seat to the caller. If that fills the last seat, the session starts.
    function _sit(uint256 sessionId, uint256 players) private {
        address[] storage accounts = _accounts[sessionId];
        accounts.push(msg.sender);
        uint256 taken = accounts.length;
        _seats[sessionId][msg.sender] = uint8(taken);
        emit PlayerJoined(sessionId, msg.sender);
        if (taken != players) return;

        Session storage session = _sessions[sessionId];
        uint256 deadline = block.timestamp + session.moveSeconds;
        uint256 end = block.timestamp + session.lifeSeconds;
        (session.phase, session.deadline, session.end) = (Phase.Playing, uint40(deadline), uint40(end));
        emit SessionStarted(sessionId, accounts, deadline, end);
    }

    function _invite(uint256 sessionId, address[] calldata invited) private {
        for (uint256 i = 0; i < invited.length; ++i) {
            address account = invited[i];
            if (account == address(0) || account == msg.sender || _seats[sessionId][account] != 0) {
                revert InvalidInvitation(account);
            }
            _seats[sessionId][account] = INVITED;
        }
    }

    /// @dev Collects a wager from the caller, in BNB or an ERC-20 token. Reverts unless `msg.value` matches and this
    /// contract receives exactly `stake`.
    function _take(address token, uint256 stake) private {
        uint256 value = token == BNB ? stake : 0;
        if (msg.value != value) revert StakeValueMismatch(msg.value, value);
        if (token == BNB || stake == 0) return;
        uint256 before = IERC20(token).balanceOf(address(this));
        IERC20(token).safeTransferFrom(msg.sender, address(this), stake);
        uint256 received = IERC20(token).balanceOf(address(this)) - before;
        if (received != stake) revert StakeNotReceived(received, stake);
    }

    function _requireValidSettings(SessionSettings calldata settings) private view {
        uint256 players = settings.players;
        if (players == 0 || players > GameCall.MAX_PLAYERS) revert SeatsOutOfRange(players, GameCall.MAX_PLAYERS);
        uint256 invited = settings.invited.length;
        if (invited != 0 && invited != players - 1) revert InvitedOutOfRange(invited, players - 1);
        if (settings.moveSeconds == 0) revert ZeroMoveTime();
        // If the maximum duration were too short, a losing player could stall until the end and get a refund.
        uint256 min = MIN_MOVES_IN_LIFE * settings.moveSeconds;
        if (settings.lifeSeconds < min || settings.lifeSeconds > MAX_LIFE_SECONDS) {
            revert SessionLifeOutOfRange(settings.lifeSeconds, min, MAX_LIFE_SECONDS);
        }
        if (!_SPLITTER.isTokenAllowed(settings.token)) revert StakeTokenNotAllowed(settings.token);
    }

    /// @dev Returns the game's initial state. Reverts with `StartRejected` if the rules reject the settings or report
    /// that the game is already over. The state can be computed when the session is created, because the rules are pure
    /// and would return the same state when it starts.
    function _firstState(
        uint256 gameId,
        Rules rules,
        SessionSettings calldata settings
    ) private view returns (bytes memory state) {
        bool ok;
        (ok, state) = GameCall.start(rules, settings.setup, settings.players);
        if (!ok) revert StartRejected(gameId);
        bool over;
        (ok, over, ) = GameCall.outcome(rules, state, settings.players);
        if (!ok || over) revert StartRejected(gameId);
    }

    function _inPhase(uint256 sessionId, Phase expected) private view returns (Session storage session) {
        session = _sessions[sessionId];
        if (session.phase != expected) revert WrongPhase(sessionId, session.phase, expected);
    }

    function _requireSeat(uint256 sessionId) private view returns (uint256 seat) {
        uint8 stored = _seats[sessionId][msg.sender];
        if (stored == 0 || stored == INVITED) revert NotSeated(sessionId, msg.sender);
        return stored - 1;
    }

    function _rulesOf(Session storage session) private view returns (Rules) {
        return GameCall.rulesOf(session.rules, session.callGas);
    }
}
