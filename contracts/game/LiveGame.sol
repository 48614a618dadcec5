// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "./IGame.sol";
import {IGameItems} from "./IGameItems.sol";
import {ILiveGame} from "./ILiveGame.sol";
import {GameErrors} from "./libraries/GameErrors.sol";

/// @title Base contract of real-time games
/// @notice A studio inherits this contract and implements `begin`, `tick` and `standing`. To layer 2, the result is a
/// game with a single move: the referee's verdict on how to divide the pot, which any player can post.
/// @dev The verdict is a Winternitz one-time signature. The referee draws one secret per player and hashes each 100
/// times. The table's setup, called the lock, is the hash of these chains' ends. A verdict has one percentage `p` per
/// player, followed by the value that lies `p` hashes before the end of each player's chain. The percentages must sum
/// to 100, so any other division raises one of them, which requires a Keccak-256 preimage.
///
/// Whoever made the lock decides who wins. A player must therefore join a table only if its lock came from a referee
/// that the player trusts, for this match alone.
///
/// A table's state is the lock, then the number of players in one byte, and then the percentages once they are known.
abstract contract LiveGame is IGame, IGameItems, ILiveGame {
    /// @dev The input of a player from whom the referee has received nothing for half a second.
    uint256 internal constant ABSENT = 0xffff;

    uint256 private constant MIN_PLAYERS = 2;
    uint256 private constant MAX_PLAYERS = 4;
    uint256 private constant HASH_BYTES = 32;
    /// @dev The length of a state that has no verdict yet.
    uint256 private constant UNDECIDED_BYTES = HASH_BYTES + 1;
    uint256 private constant TOTAL_PERCENT = 100;
    uint256 private constant BPS_PER_PERCENT = 100;

    /// @notice A real-time game can be played only at a layer 2 table that allows items.
    error OnlyOnLayer2();

    /// @inheritdoc ILiveGame
    function isLive() external pure returns (bool) {
        return true;
    }

    /// @notice Always reverts with `OnlyOnLayer2`. The game engine and state channels start every game with this
    /// function. They have no referee, so the player who chose the lock would always win there.
    function start(bytes calldata, uint256) external pure returns (bytes memory) {
        revert OnlyOnLayer2();
    }

    /// @notice Returns the state of a table that waits for its verdict. Among the venues, only layer 2 calls this.
    /// @param setup The referee's lock, 32 bytes long.
    /// @param items One entry per player. The values are ignored.
    function startWithItems(bytes calldata setup, uint256[] calldata items) external pure returns (bytes memory state) {
        uint256 players = items.length;
        if (players < MIN_PLAYERS || players > MAX_PLAYERS) {
            revert GameErrors.PlayersOutOfRange(players, MIN_PLAYERS, MAX_PLAYERS);
        }
        if (setup.length != HASH_BYTES) revert GameErrors.IllegalSetup(setup);
        return abi.encodePacked(setup, uint8(players));
    }

    /// @notice Accepts the referee's verdict from any player. Reverts with `IllegalMove` for any other move, and with
    /// `GameIsOver` once the table has a verdict.
    function play(bytes calldata state, uint256, bytes calldata move) external pure returns (bytes memory next) {
        if (state.length != UNDECIDED_BYTES) revert GameErrors.GameIsOver();
        uint256 players = uint8(state[HASH_BYTES]);
        if (move.length != players * (1 + HASH_BYTES)) revert GameErrors.IllegalMove(move);

        bytes32[] memory chainEnds = new bytes32[](players);
        uint256 total = 0;
        for (uint256 player = 0; player < players; ++player) {
            uint256 percent = uint8(move[player]);
            total += percent;
            if (total > TOTAL_PERCENT) revert GameErrors.IllegalMove(move);
            chainEnds[player] = _hashRepeatedly(bytes32(move[players + player * HASH_BYTES:]), percent);
        }
        bytes32 lock = keccak256(abi.encodePacked(chainEnds));
        if (total != TOTAL_PERCENT || lock != bytes32(state)) revert GameErrors.IllegalMove(move);
        return bytes.concat(state, move[:players]);
    }

    /// @notice Returns `type(uint256).max`, because any player may post the verdict.
    function turn(bytes calldata) external pure returns (uint256 player) {
        return type(uint256).max;
    }

    /// @notice Returns the state unchanged, so that layer 2 refunds a table that has no verdict by its deadline.
    function expire(bytes calldata state) external pure returns (bytes memory next) {
        return state;
    }

    /// @inheritdoc IGame
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        shareBps = new uint256[](uint8(state[HASH_BYTES]));
        if (state.length == UNDECIDED_BYTES) return (false, shareBps);
        for (uint256 player = 0; player < shareBps.length; ++player) {
            shareBps[player] = BPS_PER_PERCENT * uint8(state[UNDECIDED_BYTES + player]);
        }
        return (true, shareBps);
    }

    /// @dev Returns a player's input from the `inputs` of `tick`.
    function _inputOf(bytes calldata inputs, uint256 player) internal pure returns (uint256) {
        return uint16(bytes2(inputs[2 * player:]));
    }

    /// @dev Applies Keccak-256 to `value` the given number of times. It hashes in scratch space, because a plain
    /// Solidity loop would about double the gas of `play`, and layer 2's rate limit charges for that gas. The SDK's
    /// `Lock` class is the plain implementation, and the tests compare the two.
    function _hashRepeatedly(bytes32 value, uint256 times) private pure returns (bytes32 hashed) {
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            mstore(0, value)
            for {} times {
                times := sub(times, 1)
            } {
                mstore(0, keccak256(0, 32))
            }
            hashed := mload(0)
        }
    }
}
