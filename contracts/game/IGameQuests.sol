// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollup} from "../layer2/IRollup.sol";
import {LeafProof} from "../layer2/IRollupVault.sol";
import {Batch} from "../layer2/types/Batch.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameEngine} from "./IGameEngine.sol";
import {IGameRegistry} from "./IGameRegistry.sol";

/// @notice Requirements and reward of a quest. Each player can claim it once.
/// @param gameId Number of the game.
/// @param until Last second in which it can be claimed.
/// @param played Required number of settled sessions, at most `MAX_SESSIONS`.
/// @param won Required number of those sessions in which the player got more than an equal share.
/// @param claims Maximum number of players who can claim it.
/// @param achievements Required achievements, as bits; each must be earned after the quest was defined.
/// @param item The reward: an item of the same game.
/// @param amount Number of pieces of the reward.
struct QuestTerms {
    uint64 gameId;
    uint40 until;
    uint16 played;
    uint16 won;
    uint32 claims;
    uint256 achievements;
    uint256 item;
    uint128 amount;
}

/// @notice Proof of a seat in a finished session of layer 2: four leaves in the state of one final batch.
/// @param seat Number of the player.
/// @param session The finished session.
/// @param game Its game.
/// @param balance The balance of that seat.
/// @param account The account of that balance.
struct Layer2Seat {
    Batch batch;
    uint8 seat;
    LeafProof session;
    LeafProof game;
    LeafProof balance;
    LeafProof account;
}

/// @title Achievements and quests of games
/// @notice Nothing is counted while a game is played: to record an achievement or claim a quest, a caller names settled
/// sessions, whose last states the engine keeps. To mint rewards, this contract must be an operator of the game.
/// Source: COS paper (quests and achievements).
interface IGameQuests {
    /// @dev `bits` are the achievements that are new for the account.
    event AchievementsEarned(uint256 indexed gameId, address indexed account, uint256 bits, uint256 indexed sessionId);
    event AchievementsGranted(uint256 indexed gameId, address indexed account, uint256 bits, address operator);
    event QuestDefined(uint256 indexed questId, uint256 indexed gameId, address operator, QuestTerms terms);
    event QuestClaimed(uint256 indexed questId, address indexed account, uint256 item, uint256 amount);

    error UnknownQuest(uint256 questId);
    error QuestEndPassed(uint256 until, uint256 timestamp);
    error QuestEmpty();
    error QuestTooLong(uint256 sessions, uint256 max);
    error RewardOfAnotherGame(uint256 item, uint256 gameId);
    error QuestExhausted(uint256 questId);
    error QuestDefinerGone(uint256 questId, address definer);
    error QuestClaimedAlready(uint256 questId, address account);
    /// @dev The numbers of the sessions must ascend.
    error SessionsNotAscending(uint256 sessionId, uint256 previous);
    /// @dev The session belongs to another game, is not settled, ended before the quest was defined, or is without this
    /// account.
    error SessionNotCounted(uint256 sessionId, address account);
    error QuestNotFulfilled(uint256 played, uint256 won);
    error AchievementMissing(uint256 bit, uint256 earnedAt, uint256 since);

    /// @notice Records the achievements of `account` in a settled session, according to the game's rules. Anyone may
    /// call. Records nothing if the rules define no achievements.
    /// @return bits Achievements in that session.
    function recordAchievements(uint256 sessionId, address account) external returns (uint256 bits);

    /// @notice Records a finished session of layer 2 for the owner of one of its seats, with its achievements. Anyone
    /// may call. Reverts unless the batch is final and has these leaves, and if the seat was recorded for another owner.
    /// @return sessionId The session's opening, by which `claimQuest` counts it.
    function recordLayer2Session(Layer2Seat calldata proof) external returns (uint256 sessionId);

    /// @notice Grants achievements outside of any session. Developer and operators of the game only.
    function grantAchievements(uint256 gameId, address account, uint256 bits) external;

    /// @notice Defines a quest, which counts from now on and cannot be changed. Developer and operators of the game
    /// only; not for a retired game.
    function defineQuest(QuestTerms calldata terms) external returns (uint256 questId);

    /// @notice Mints the reward to `account`, once. Anyone may call. Reverts if the item cannot be minted, or if the
    /// definer of the quest is no longer the game's developer or operator.
    /// @param sessionIds The account's sessions since the quest was defined, ascending; at most `MAX_SESSIONS`.
    function claimQuest(uint256 questId, address account, uint256[] calldata sessionIds) external;

    /// @notice All achievements of `account` in a game.
    function achievementsOf(uint256 gameId, address account) external view returns (uint256 bits);

    /// @notice Unix seconds at which `account` last earned `bit`; zero if never.
    function earnedAt(uint256 gameId, address account, uint256 bit) external view returns (uint256);

    /// @notice A quest; reverts for an unknown one.
    /// @return terms Its requirements and reward.
    /// @return definer Account that defined it; it cannot be claimed once this is no longer the game's developer or
    /// operator.
    /// @return since Unix seconds from which sessions and achievements count.
    /// @return claimed Number of players who have claimed it.
    function questOf(
        uint256 questId
    ) external view returns (QuestTerms memory terms, address definer, uint256 since, uint256 claimed);

    /// @notice True if `account` has claimed the quest.
    function hasClaimed(uint256 questId, address account) external view returns (bool);

    /// @notice Number of quests defined so far, which is also the latest quest's number.
    function questCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Registry of the games, with their developers and operators.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Engine whose settled sessions count.
    function ENGINE() external view returns (IGameEngine);

    /// @notice Layer 2 whose finished sessions count; zero if the chain has none.
    function ROLLUP() external view returns (IRollup);

    /// @notice Contract that mints the rewards.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Maximum number of sessions that a quest can require and a claim can name.
    function MAX_SESSIONS() external view returns (uint256);
}
