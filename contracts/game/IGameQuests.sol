// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollup} from "../layer2/IRollup.sol";
import {LeafProof} from "../layer2/IRollupVault.sol";
import {Batch} from "../layer2/types/Batch.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameEngine} from "./IGameEngine.sol";
import {IGameRegistry} from "./IGameRegistry.sol";

/// @notice The requirements and the reward of a quest. Each player can claim a quest once.
/// @param gameId The game's ID in the registry.
/// @param until Last Unix timestamp at which the quest can be claimed.
/// @param played Number of settled sessions that the player must have taken part in, at most `MAX_SESSIONS`.
/// @param won Number of those sessions that the player must have won, at most `MAX_SESSIONS`. A win means receiving
/// more than an equal share of the pot, so a single-player session never counts as a win.
/// @param claims Maximum number of players who can claim the quest.
/// @param achievements Bitmap of required achievements. Each must have been earned since the quest was defined.
/// @param item The item ID of the reward. It can belong to another game, such as the first version of this one.
/// @param amount Number of units of the reward that each player receives.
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

/// @notice A proof that an account played in a finished layer 2 session. It consists of four Merkle proofs against
/// the state root of one final batch, which lead from the session to its game and to the player's address.
/// @param batch The final batch whose state contains the four leaves.
/// @param seat The player's seat number in the session.
/// @param session Proof of the finished session's leaf.
/// @param game Proof of the leaf of the session's game.
/// @param balance Proof of the balance leaf that the seat refers to.
/// @param account Proof of the account leaf to which that balance belongs. It contains the owner's address.
struct Layer2Seat {
    Batch batch;
    uint8 seat;
    LeafProof session;
    LeafProof game;
    LeafProof balance;
    LeafProof account;
}

/// @title Game achievements and quests
/// @notice Records players' achievements and pays quest rewards. An achievement is one bit of a per-game bitmap,
/// awarded by the game's rules (`IGameAchievements`) or granted by its developer or operators. A quest mints an item
/// to players who have played or won enough sessions, or who have earned certain achievements.
///
/// Progress is not tracked during play. Instead, the caller supplies the IDs of settled sessions, and this contract
/// evaluates their final states. On-chain sessions are read from `ENGINE`. Layer 2 sessions must first be proven with
/// `recordLayer2Session`.
/// @dev To mint a reward, this contract must be an operator of the game to which the item belongs.
///
/// Source: COS paper (quests and achievements).
interface IGameQuests {
    /// @notice Emitted when an account's achievements from a session are recorded.
    /// @param bits The achievements that the account did not have before. It can be zero.
    event AchievementsEarned(uint256 indexed gameId, address indexed account, uint256 bits, uint256 indexed sessionId);
    /// @notice Emitted when a game's developer or operator grants achievements directly.
    /// @param bits All granted achievements, including any that the account already had.
    event AchievementsGranted(uint256 indexed gameId, address indexed account, uint256 bits, address operator);
    /// @notice Emitted when a game's developer or operator defines a quest.
    event QuestDefined(uint256 indexed questId, uint256 indexed gameId, address operator, QuestTerms terms);
    /// @notice Emitted when a quest's reward is minted to `account`.
    event QuestClaimed(uint256 indexed questId, address indexed account, uint256 item, uint256 amount);

    /// @notice No quest exists with this ID.
    error UnknownQuest(uint256 questId);
    /// @notice The quest's `until` timestamp is in the past.
    error QuestEndPassed(uint256 until, uint256 timestamp);
    /// @notice The quest has no requirement, a reward amount of zero, or a claim limit of zero.
    error QuestEmpty();
    /// @notice The quest requires, or the claim lists, more than `MAX_SESSIONS` sessions.
    error QuestTooLong(uint256 sessions, uint256 max);
    /// @notice The maximum number of players have already claimed the quest.
    error QuestExhausted(uint256 questId);
    /// @notice The account that defined the quest is no longer the developer or an operator of the quest's game, or of
    /// the game to which the reward belongs, or the quest's game has been transferred to another developer.
    error QuestDefinerGone(uint256 questId, address definer);
    /// @notice The account has already claimed this quest.
    error QuestClaimedAlready(uint256 questId, address account);
    /// @notice The session IDs are not in strictly ascending order. Sort them and remove duplicates.
    error SessionsNotAscending(uint256 sessionId, uint256 previous);
    /// @notice The session does not count for this account. It is not settled, did not include the account, belongs
    /// to another game, or ended before the quest was defined. A layer 2 session also fails if it has not been
    /// recorded for the account, or if the seat was already recorded for another owner.
    error SessionNotCounted(uint256 sessionId, address account);
    /// @notice The listed sessions do not meet the quest's requirements.
    /// @param played Number of sessions that the claim listed.
    /// @param won Number of those sessions that the account won.
    error QuestNotFulfilled(uint256 played, uint256 won);
    /// @notice The account has not earned a required achievement since the quest was defined.
    /// @param bit The achievement's position in the bitmap.
    /// @param earnedAt Unix timestamp at which the account last earned it, or zero if it never did.
    /// @param since Unix timestamp at which the quest was defined.
    error AchievementMissing(uint256 bit, uint256 earnedAt, uint256 since);

    /// @notice Records the achievements that `account` earned in a settled `ENGINE` session, as computed by the
    /// game's rules. Anyone can call this. Nothing is recorded if the rules do not implement `IGameAchievements`.
    /// @dev Reverts with `SessionNotCounted` unless the session is settled and the account played in it.
    /// @return bits All achievements that the account earned in this session, including those that it already had.
    function recordAchievements(uint256 sessionId, address account) external returns (uint256 bits);

    /// @notice Records a finished layer 2 session, and the achievements earned in it, for the owner of one of its
    /// seats. The session can then be used in `claimQuest`. Anyone can call this.
    /// @dev Reverts unless the batch is final and its state contains the four leaves. Reverts with
    /// `SessionNotCounted` if the seat was already recorded for another owner.
    /// @return sessionId The layer 2 session ID (`opening` on layer 2). Pass it to `claimQuest`.
    function recordLayer2Session(Layer2Seat calldata proof) external returns (uint256 sessionId);

    /// @notice Grants achievements to `account` without a session. Only the game's developer and operators can call
    /// this.
    /// @dev Reverts with `NotAuthorizedForGame` for any other caller.
    /// @param bits Bitmap of the achievements to grant.
    function grantAchievements(uint256 gameId, address account, uint256 bits) external;

    /// @notice Defines a quest. Only sessions that end and achievements that are earned from now on count toward it,
    /// and it cannot be changed later. Only an account that is the developer or an operator of both the quest's game and
    /// the reward's game can call this.
    /// @dev Reverts with `NotAuthorizedForGame` for any other caller, and with `GameIsRetired` if the quest's game is
    /// retired. Invalid terms revert with `QuestEndPassed`, `QuestEmpty` or `QuestTooLong`.
    /// @return questId The ID of the new quest. IDs start at 1.
    function defineQuest(QuestTerms calldata terms) external returns (uint256 questId);

    /// @notice Checks that `account` has completed a quest and mints the reward to it. Anyone can call this, once per
    /// account and quest.
    /// @dev Reverts with `UnknownQuest`, `QuestEndPassed`, `QuestClaimedAlready`, `QuestExhausted`,
    /// `GameIsRetired` or `QuestDefinerGone` if the quest is not available. Reverts with `SessionNotCounted`,
    /// `QuestNotFulfilled` or `AchievementMissing` if its requirements are not met. It also reverts if the reward
    /// cannot be minted, for example because the item's cap is reached.
    /// @param sessionIds IDs of the account's sessions that ended since the quest was defined, in ascending order.
    /// The list can have at most `MAX_SESSIONS` entries.
    function claimQuest(uint256 questId, address account, uint256[] calldata sessionIds) external;

    /// @notice Returns the bitmap of all achievements that are recorded for `account` in a game.
    function achievementsOf(uint256 gameId, address account) external view returns (uint256 bits);

    /// @notice Returns the Unix timestamp at which `account` last earned the achievement at position `bit`, or zero
    /// if it never did. For an achievement from a session, this is the time at which the session ended.
    function earnedAt(uint256 gameId, address account, uint256 bit) external view returns (uint256);

    /// @notice Returns a quest. Reverts with `UnknownQuest` for an unknown ID.
    /// @return terms The quest's requirements and reward.
    /// @return definer The account that defined the quest. The quest can be claimed only while this account is the
    /// developer or an operator of both the quest's game and the reward's game.
    /// @return since Unix timestamp from which sessions and achievements count.
    /// @return claimed Number of players who have claimed the quest.
    function questOf(
        uint256 questId
    ) external view returns (QuestTerms memory terms, address definer, uint256 since, uint256 claimed);

    /// @notice Returns true if the quest's reward has been claimed for `account`.
    function hasClaimed(uint256 questId, address account) external view returns (bool);

    /// @notice Returns the number of quests defined so far, which is also the ID of the latest quest.
    function questCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the registry that stores each game's developer and operators.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Returns the on-chain game engine whose settled sessions count toward quests.
    function ENGINE() external view returns (IGameEngine);

    /// @notice Returns the rollup whose finished sessions count toward quests, or the zero address if this chain has
    /// no layer 2.
    function ROLLUP() external view returns (IRollup);

    /// @notice Returns the ERC-1155 contract in which rewards are minted.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Returns the maximum number of sessions that a quest can require and that a claim can list.
    function MAX_SESSIONS() external view returns (uint256);
}
