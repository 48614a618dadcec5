// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LiveGame} from "../game/LiveGame.sol";

/// @dev A real-time game for tests. Each input below 256 adds its value to the player's points, and the players with
/// the most points share the pot after 300 ticks. The world also has a digest of all inputs, so two simulations agree
/// only if they used the same inputs in the same order. Some inputs make the rules fail on purpose.
contract LiveGameMock is LiveGame {
    uint256 private constant MATCH_TICKS = 300;
    /// @dev Makes `tick` revert with an overflow.
    uint256 private constant OVERFLOW = 0xdead;
    /// @dev Makes `standing` revert for the world that `tick` returns.
    uint256 private constant BREAK_STANDING = 0xdeae;
    /// @dev Makes every later call of `tick` revert.
    uint256 private constant BREAK_WORLD = 0xdeaf;
    /// @dev Keeps the match from ever ending.
    uint256 private constant NEVER_END = 0xdeb0;
    /// @dev Ends the match with this tick.
    uint256 private constant END_NOW = 0xdeb1;

    struct World {
        uint256 players;
        uint256 ticks;
        uint256 mode;
        bytes32 digest;
        uint256[4] points;
    }

    error Broken();

    function begin(bytes32 seed, uint256 players) external pure returns (bytes memory) {
        World memory world;
        world.players = players;
        world.digest = seed;
        return abi.encode(world);
    }

    function tick(bytes calldata encoded, bytes calldata inputs) external pure returns (bytes memory) {
        World memory world = abi.decode(encoded, (World));
        if (world.mode == BREAK_WORLD) revert Broken();
        if (_isOver(world)) return encoded;
        world.ticks += 1;
        world.digest = keccak256(abi.encodePacked(world.digest, inputs));
        for (uint256 player = 0; player < world.players; ++player) {
            uint256 input = _inputOf(inputs, player);
            if (input < 256) world.points[player] += input;
            if (input == OVERFLOW) world.points[player] = type(uint256).max + input;
            if (input >= BREAK_STANDING && input <= END_NOW) world.mode = input;
        }
        return abi.encode(world);
    }

    function standing(bytes calldata encoded) external pure returns (bool over, uint256[] memory shareBps) {
        World memory world = abi.decode(encoded, (World));
        if (world.mode == BREAK_STANDING) revert Broken();
        shareBps = new uint256[](world.players);
        if (!_isOver(world)) return (false, shareBps);

        uint256 best = 0;
        uint256 winners = 0;
        for (uint256 player = 0; player < world.players; ++player) {
            if (world.points[player] > best) {
                best = world.points[player];
                winners = 0;
            }
            if (world.points[player] == best) ++winners;
        }
        uint256 remaining = 10_000;
        for (uint256 player = 0; player < world.players; ++player) {
            if (world.points[player] != best) continue;
            shareBps[player] = remaining / winners;
            remaining -= shareBps[player];
            --winners;
        }
        return (true, shareBps);
    }

    function _isOver(World memory world) private pure returns (bool) {
        return world.mode == END_NOW || (world.ticks >= MATCH_TICKS && world.mode != NEVER_END);
    }
}
