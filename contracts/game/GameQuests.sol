// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollup} from "../layer2/IRollup.sol";
import {LeafProof} from "../layer2/IRollupVault.sol";
import {LedgerLeaves} from "../layer2/libraries/LedgerLeaves.sol";
import {LedgerProof} from "../layer2/libraries/LedgerProof.sol";
import {IGame} from "./IGame.sol";
import {IGameAchievements} from "./IGameAchievements.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameEngine, Phase, Session} from "./IGameEngine.sol";
import {IGameQuests, Layer2Seat, QuestTerms} from "./IGameQuests.sol";
import {IGameRegistry} from "./IGameRegistry.sol";
import {AssetId} from "./libraries/AssetId.sol";
import {GameCall, Rules} from "./libraries/GameCall.sol";

/// @title GameQuests
/// @notice Records achievements and mints quest rewards. See `IGameQuests` for the API and
/// `docs/specification/games.md` for the design decisions.
contract GameQuests is IGameQuests {
    using LedgerLeaves for bytes;
    using LedgerProof for LeafProof;

    /// @dev One account's result in a finished layer 2 session.
    struct Layer2Result {
        uint64 gameId;
        uint64 endedAt;
        bool hasWon;
    }

    struct Quest {
        QuestTerms terms;
        address definer;
        uint40 since;
        uint32 claimed;
        // The developer of the quest's game when the quest was defined.
        address developer;
    }

    /// @inheritdoc IGameQuests
    uint256 public constant MAX_SESSIONS = 100;
    uint256 private constant BPS = 10_000;

    /// @inheritdoc IGameQuests
    IGameRegistry public immutable REGISTRY;
    /// @inheritdoc IGameQuests
    IGameEngine public immutable ENGINE;
    /// @inheritdoc IGameQuests
    IGameAssets public immutable ASSETS;
    /// @inheritdoc IGameQuests
    IRollup public immutable ROLLUP;

    /// @inheritdoc IGameQuests
    uint256 public questCount;
    /// @inheritdoc IGameQuests
    mapping(uint256 gameId => mapping(address account => uint256)) public achievementsOf;
    /// @inheritdoc IGameQuests
    mapping(uint256 gameId => mapping(address account => mapping(uint256 bit => uint256))) public earnedAt;
    /// @inheritdoc IGameQuests
    mapping(uint256 questId => mapping(address account => bool)) public hasClaimed;
    mapping(uint256 questId => Quest) private _quests;
    mapping(uint256 opening => mapping(address account => Layer2Result)) private _layer2Results;
    /// @dev The owner address for which each seat of a layer 2 session was first recorded, by session ID (`opening`). A
    /// layer 2 account can change owners, and this prevents one seat from counting for several of them.
    mapping(uint256 opening => mapping(uint256 seat => address)) private _layer2Seats;

    modifier onlyAuthorized(uint256 gameId) {
        if (!REGISTRY.isDeveloperOrOperator(gameId, msg.sender))
            revert IGameAssets.NotAuthorizedForGame(gameId, msg.sender);
        _;
    }

    /// @param registry The registry that stores each game's developer and operators.
    /// @param engine The on-chain game engine whose settled sessions count.
    /// @param assets The ERC-1155 contract in which rewards are minted.
    /// @param rollup The rollup whose finished sessions count, or the zero address if this chain has no layer 2.
    constructor(IGameRegistry registry, IGameEngine engine, IGameAssets assets, IRollup rollup) {
        REGISTRY = registry;
        ENGINE = engine;
        ASSETS = assets;
        ROLLUP = rollup;
    }

    /// @inheritdoc IGameQuests
    function recordAchievements(uint256 sessionId, address account) external returns (uint256 bits) {
        Session memory session = ENGINE.sessionOf(sessionId);
        (bool joined, uint256 seat) = ENGINE.seatOf(sessionId, account);
        if (session.phase != Phase.Settled || !joined) revert SessionNotCounted(sessionId, account);
        bits = _achieved(
            GameCall.rulesOf(session.rules, session.callGas),
            ENGINE.stateOf(sessionId),
            session.players,
            seat
        );
        uint256 added = _earn(session.gameId, account, bits, session.endedAt);
        emit AchievementsEarned(session.gameId, account, added, sessionId);
    }

    /// @inheritdoc IGameQuests
    function recordLayer2Session(Layer2Seat calldata proof) external returns (uint256 sessionId) {
        (bytes memory session, bytes memory game, address account) = _open(proof);
        sessionId = session.get(LedgerLeaves.OPENING);
        _takeSeat(sessionId, proof.seat, account);
        Rules rules = GameCall.rulesOf(
            IGame(address(uint160(game.get(LedgerLeaves.RULES)))),
            game.get(LedgerLeaves.CALL_GAS)
        );
        uint256 players = session.get(LedgerLeaves.PLAYERS);
        Layer2Result storage result = _layer2Results[sessionId][account];
        result.gameId = uint64(game.get(LedgerLeaves.GAME_ID));
        result.endedAt = uint64(session.get(LedgerLeaves.ENDS_BY));
        // An account can have several seats in a session, so recording a losing seat must not erase a recorded win.
        if (_isWinner(rules, session.stateOf(), players, proof.seat)) result.hasWon = true;
        uint256 bits = _achieved(rules, session.stateOf(), players, proof.seat);
        bits = _earn(result.gameId, account, bits, result.endedAt);
        emit AchievementsEarned(result.gameId, account, bits, sessionId);
    }

    /// @inheritdoc IGameQuests
    function grantAchievements(uint256 gameId, address account, uint256 bits) external onlyAuthorized(gameId) {
        _earn(gameId, account, bits, block.timestamp);
        emit AchievementsGranted(gameId, account, bits, msg.sender);
    }

    /// @inheritdoc IGameQuests
    function defineQuest(
        QuestTerms calldata terms
    ) external onlyAuthorized(terms.gameId) onlyAuthorized(AssetId.gameOf(terms.item)) returns (uint256 questId) {
        _requireNotRetired(terms.gameId);
        if (terms.until < block.timestamp) revert QuestEndPassed(terms.until, block.timestamp);
        if (terms.played == 0 && terms.won == 0 && terms.achievements == 0) revert QuestEmpty();
        if (terms.amount == 0 || terms.claims == 0) revert QuestEmpty();
        uint256 sessions = terms.played > terms.won ? terms.played : terms.won;
        if (sessions > MAX_SESSIONS) revert QuestTooLong(sessions, MAX_SESSIONS);
        questId = ++questCount;
        _quests[questId] = Quest({
            terms: terms,
            definer: msg.sender,
            since: uint40(block.timestamp),
            claimed: 0,
            developer: REGISTRY.gameOf(terms.gameId).developer
        });
        emit QuestDefined(questId, terms.gameId, msg.sender, terms);
    }

    /// @inheritdoc IGameQuests
    function claimQuest(uint256 questId, address account, uint256[] calldata sessionIds) external {
        // Check
        Quest storage quest = _known(questId);
        QuestTerms memory terms = quest.terms;
        if (block.timestamp > terms.until) revert QuestEndPassed(terms.until, block.timestamp);
        if (hasClaimed[questId][account]) revert QuestClaimedAlready(questId, account);
        if (quest.claimed == terms.claims) revert QuestExhausted(questId);
        _requireNotRetired(terms.gameId);
        if (!_isAuthorized(quest)) revert QuestDefinerGone(questId, quest.definer);
        _requireSessions(account, terms, quest.since, sessionIds);
        _requireAchievements(account, terms, quest.since);

        // Effect
        hasClaimed[questId][account] = true;
        ++quest.claimed;
        emit QuestClaimed(questId, account, terms.item, terms.amount);

        // Interaction
        ASSETS.mint(account, terms.item, terms.amount);
    }

    /// @inheritdoc IGameQuests
    function questOf(
        uint256 questId
    ) external view returns (QuestTerms memory terms, address definer, uint256 since, uint256 claimed) {
        Quest storage quest = _known(questId);
        return (quest.terms, quest.definer, quest.since, quest.claimed);
    }

    /// @dev Records that the account earned the achievements in the bitmap `bits` at `timestamp`. For each achievement,
    /// `earnedAt` keeps the latest such time. Returns the bits that the account did not have before.
    function _earn(uint256 gameId, address account, uint256 bits, uint256 timestamp) private returns (uint256 added) {
        uint256 before = achievementsOf[gameId][account];
        added = bits & ~before;
        achievementsOf[gameId][account] = before | bits;
        for (uint256 bit = 0; bits != 0; ++bit) {
            if (bits & 1 != 0 && earnedAt[gameId][account][bit] < timestamp) earnedAt[gameId][account][bit] = timestamp;
            bits >>= 1;
        }
    }

    function _takeSeat(uint256 sessionId, uint256 seat, address account) private {
        address recorded = _layer2Seats[sessionId][seat];
        if (recorded != address(0) && recorded != account) revert SessionNotCounted(sessionId, account);
        _layer2Seats[sessionId][seat] = account;
    }

    /// @dev Verifies the four Merkle proofs, and returns the session leaf, the game leaf and the seat's owner.
    function _open(
        Layer2Seat calldata proof
    ) private view returns (bytes memory session, bytes memory game, address owner) {
        bytes32 root = ROLLUP.finalState(proof.batch).root;
        session = proof.session.openNamed(root, proof.session.index, LedgerLeaves.FINISHED_SESSION);
        game = proof.game.openNamed(root, session.get(LedgerLeaves.SESSION_GAME), LedgerLeaves.GAME);
        // A seat that is out of range maps to leaf 0. That leaf cannot be proven, so the next line reverts.
        uint256 seated = proof.seat < session.get(LedgerLeaves.PLAYERS) ? session.seat(proof.seat) : 0;
        uint256 holder = proof.balance.openNamed(root, seated, LedgerLeaves.BALANCE).get(LedgerLeaves.HOLDER);
        owner = address(uint160(proof.account.openNamed(root, holder, LedgerLeaves.ACCOUNT).get(LedgerLeaves.OWNER)));
    }

    /// @dev Returns the bitmap of achievements that the game's rules award to `seat` in `state`. Returns 0 if the call
    /// to the rules fails or does not return exactly one bitmap per player.
    function _achieved(
        Rules rules,
        bytes memory state,
        uint256 players,
        uint256 seat
    ) private view returns (uint256 bits) {
        uint256 size = 64 + 32 * players;
        bytes memory call = abi.encodeCall(IGameAchievements.achievements, (state));
        bytes memory returnData = GameCall.ask(rules, call, size);
        if (returnData.length != size) return 0;
        (uint256 offset, uint256 length) = abi.decode(returnData, (uint256, uint256));
        if (offset != 32 || length != players) return 0;
        return abi.decode(returnData, (uint256[]))[seat];
    }

    function _requireSessions(
        address account,
        QuestTerms memory terms,
        uint256 since,
        uint256[] calldata sessionIds
    ) private view {
        if (sessionIds.length > MAX_SESSIONS) revert QuestTooLong(sessionIds.length, MAX_SESSIONS);
        uint256 won = 0;
        uint256 previous = 0;
        for (uint256 i = 0; i < sessionIds.length; ++i) {
            uint256 sessionId = sessionIds[i];
            if (sessionId <= previous) revert SessionsNotAscending(sessionId, previous);
            previous = sessionId;
            if (_hasWon(account, sessionId, terms.gameId, since)) ++won;
        }
        if (sessionIds.length < terms.played || won < terms.won) revert QuestNotFulfilled(sessionIds.length, won);
    }

    /// @dev Returns true if the account won the session, meaning that its seat received more than an equal share.
    /// Reverts with `SessionNotCounted` unless the account played in the session, the session belongs to `gameId`, and
    /// it ended at or after `since`. The session must be a recorded layer 2 session or a settled session of `ENGINE`.
    function _hasWon(address account, uint256 sessionId, uint256 gameId, uint256 since) private view returns (bool) {
        Layer2Result memory result = _layer2Results[sessionId][account];
        if (result.gameId == gameId && result.endedAt >= since) return result.hasWon;
        Session memory session = ENGINE.sessionOf(sessionId);
        (bool joined, uint256 seat) = ENGINE.seatOf(sessionId, account);
        bool counts = joined && session.phase == Phase.Settled && session.gameId == gameId && session.endedAt >= since;
        if (!counts) revert SessionNotCounted(sessionId, account);
        Rules rules = GameCall.rulesOf(session.rules, session.callGas);
        return _isWinner(rules, ENGINE.stateOf(sessionId), session.players, seat);
    }

    function _isWinner(Rules rules, bytes memory state, uint256 players, uint256 seat) private view returns (bool) {
        // The success flag can be ignored, because the same call settled the session and the rules are pure.
        (, , uint256[] memory shareBps) = GameCall.outcome(rules, state, players);
        return shareBps[seat] * players > BPS;
    }

    function _requireAchievements(address account, QuestTerms memory terms, uint256 since) private view {
        uint256 bits = terms.achievements;
        for (uint256 bit = 0; bits != 0; ++bit) {
            uint256 earned = earnedAt[terms.gameId][account][bit];
            if (bits & 1 != 0 && earned < since) revert AchievementMissing(bit, earned, since);
            bits >>= 1;
        }
    }

    /// @dev Returns true if the quest's definer is still authorized for the quest's game and for the reward's game.
    /// Otherwise a removed game operator or a former developer could keep minting through its quests. A transfer of the
    /// quest's game also ends the quest, because the new developer could appoint the definer as an operator without its
    /// consent, and then grant itself the rewards.
    function _isAuthorized(Quest storage quest) private view returns (bool) {
        uint256 gameId = quest.terms.gameId;
        return
            REGISTRY.gameOf(gameId).developer == quest.developer &&
            REGISTRY.isDeveloperOrOperator(gameId, quest.definer) &&
            REGISTRY.isDeveloperOrOperator(AssetId.gameOf(quest.terms.item), quest.definer);
    }

    /// @dev Reverts if the developer or the guardian has retired the game. Its rules may be faulty, so their results
    /// must not earn rewards. `rulesForNew` is called only because it performs this check.
    function _requireNotRetired(uint256 gameId) private view {
        REGISTRY.rulesForNew(gameId);
    }

    function _known(uint256 questId) private view returns (Quest storage quest) {
        quest = _quests[questId];
        if (quest.since == 0) revert UnknownQuest(questId);
    }
}
