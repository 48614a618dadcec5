// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LiveGame} from "cos-gamenet/contracts/game/LiveGame.sol";

/// @title MyGame
/// @notice Two to four players run across a floor of tiles, and paint each tile that they step on. A player who reaches
/// the bucket paints its whole row and column. The player with the most tiles after 30 seconds wins the pot.
/// @dev An input has one bit per direction. `board/world.ts` decodes the world, so change both files together.
contract MyGame is LiveGame {
    uint256 private constant MATCH_TICKS = 900;
    /// @dev The number of tiles in a row or column.
    uint256 private constant SIDE = 11;
    uint256 private constant TILES = SIDE * SIDE;
    /// @dev The width of a tile in the units of a position. A coordinate then fits in one byte.
    uint256 private constant TILE = 20;
    uint256 private constant MIN_POSITION = TILE / 2;
    uint256 private constant MAX_POSITION = SIDE * TILE - TILE / 2;
    /// @dev The distance per tick along each axis.
    uint256 private constant STRAIGHT_STEP = 3;
    uint256 private constant DIAGONAL_STEP = 2;
    uint256 private constant WHOLE_POT = 10_000;

    uint256 private constant LEFT = 1;
    uint256 private constant RIGHT = 2;
    uint256 private constant UP = 4;
    uint256 private constant DOWN = 8;

    struct World {
        uint16 ticks;
        // The tick in which a player last reached the bucket, or 0.
        uint16 splashTick;
        // The tile on which the bucket stands. Tiles are numbered row by row.
        uint8 bucket;
        // Determines where the bucket appears next.
        bytes4 random;
        // One byte per tile: 0 if it is unpainted, or else its owner's seat plus 1.
        bytes tiles;
        // Two bytes per player: x and y.
        bytes positions;
    }

    uint256 private constant TILES_OFFSET = 9;
    uint256 private constant POSITIONS_OFFSET = TILES_OFFSET + TILES;

    /// @notice Puts each player in a corner, and the bucket in the center.
    function begin(bytes32 seed, uint256 players) external pure returns (bytes memory) {
        World memory world;
        world.bucket = uint8(TILES / 2);
        world.random = bytes4(seed);
        world.tiles = new bytes(TILES);
        world.positions = new bytes(2 * players);
        for (uint256 player = 0; player < players; ++player) {
            // The first two players start in opposite corners.
            world.positions[2 * player] = _toByte(player % 2 == 0 ? MIN_POSITION : MAX_POSITION);
            world.positions[2 * player + 1] = _toByte(player % 3 == 0 ? MIN_POSITION : MAX_POSITION);
        }
        return _write(world);
    }

    /// @notice Moves all players, and then lets them paint. It accepts every input, and ignores the unused bits.
    function tick(bytes calldata encoded, bytes calldata inputs) external pure returns (bytes memory) {
        World memory world = _read(encoded);
        if (world.ticks == MATCH_TICKS) return encoded;
        world.ticks += 1;

        uint256[] memory tileOf = new uint256[](world.positions.length / 2);
        for (uint256 player = 0; player < tileOf.length; ++player) {
            tileOf[player] = _move(world, player, _inputOf(inputs, player));
        }
        uint256 bucket = world.bucket;
        bytes1 splashColor = 0;
        for (uint256 player = 0; player < tileOf.length; ++player) {
            // Nobody paints a shared tile, so that the order of the seats gives no advantage.
            if (_count(tileOf, tileOf[player]) > 1) continue;
            bytes1 color = _toByte(player + 1);
            world.tiles[tileOf[player]] = color;
            if (tileOf[player] == bucket) splashColor = color;
        }
        if (splashColor != 0) _splash(world, splashColor);
        return _write(world);
    }

    /// @notice Once the time is up, divides the pot among the players who have the most tiles.
    function standing(bytes calldata encoded) external pure returns (bool over, uint256[] memory shareBps) {
        World memory world = _read(encoded);
        shareBps = new uint256[](world.positions.length / 2);
        if (world.ticks < MATCH_TICKS) return (false, shareBps);

        uint256[] memory scores = _scores(world);
        uint256 best = 0;
        for (uint256 player = 0; player < scores.length; ++player) {
            if (scores[player] > best) best = scores[player];
        }
        uint256 winners = _count(scores, best);
        uint256 remaining = WHOLE_POT;
        for (uint256 player = 0; player < scores.length; ++player) {
            if (scores[player] != best) continue;
            shareBps[player] = remaining / winners;
            remaining -= shareBps[player];
            winners -= 1;
        }
        return (true, shareBps);
    }

    /// @dev Moves a player by one step, and returns the tile on which the player then stands.
    function _move(World memory world, uint256 player, uint256 input) private pure returns (uint256 tile) {
        uint256 held = input == ABSENT ? 0 : input;
        bool isDiagonal = held & (LEFT | RIGHT) != 0 && held & (UP | DOWN) != 0;
        uint256 step = isDiagonal ? DIAGONAL_STEP : STRAIGHT_STEP;
        uint256 x = _slide(world.positions[2 * player], held & LEFT != 0, held & RIGHT != 0, step);
        uint256 y = _slide(world.positions[2 * player + 1], held & UP != 0, held & DOWN != 0, step);
        world.positions[2 * player] = _toByte(x);
        world.positions[2 * player + 1] = _toByte(y);
        return (y / TILE) * SIDE + x / TILE;
    }

    /// @dev Changes one coordinate, and stops at the walls.
    function _slide(bytes1 from, bool isBack, bool isForward, uint256 step) private pure returns (uint256 to) {
        to = uint8(from);
        if (isForward) to += step;
        if (isBack) to -= step;
        if (to < MIN_POSITION) return MIN_POSITION;
        if (to > MAX_POSITION) return MAX_POSITION;
    }

    /// @dev Paints the bucket's row and column, and moves the bucket to another tile.
    function _splash(World memory world, bytes1 color) private pure {
        uint256 column = world.bucket % SIDE;
        uint256 rowStart = world.bucket - column;
        for (uint256 index = 0; index < SIDE; ++index) {
            world.tiles[rowStart + index] = color;
            world.tiles[index * SIDE + column] = color;
        }
        world.splashTick = world.ticks;
        // The next place depends only on the seed. If it depended on the inputs, each correction would move the bucket.
        world.random = bytes4(keccak256(abi.encodePacked(world.random)));
        world.bucket = uint8((world.bucket + 1 + (uint32(world.random) % (TILES - 1))) % TILES);
    }

    function _scores(World memory world) private pure returns (uint256[] memory scores) {
        scores = new uint256[](world.positions.length / 2);
        bytes memory tiles = world.tiles;
        for (uint256 tile = 0; tile < TILES; ++tile) {
            uint256 color = uint8(tiles[tile]);
            // Overflow checks would double the gas of this loop, and neither value can overflow.
            unchecked {
                if (color != 0) ++scores[color - 1];
            }
        }
    }

    function _count(uint256[] memory values, uint256 wanted) private pure returns (uint256 count) {
        for (uint256 index = 0; index < values.length; ++index) {
            if (values[index] == wanted) ++count;
        }
    }

    function _toByte(uint256 value) private pure returns (bytes1) {
        return bytes1(uint8(value));
    }

    function _write(World memory world) private pure returns (bytes memory) {
        return
            abi.encodePacked(world.ticks, world.splashTick, world.bucket, world.random, world.tiles, world.positions);
    }

    /// @dev Needs no validation, because a world always comes from `begin` or `tick`.
    function _read(bytes calldata encoded) private pure returns (World memory world) {
        world.ticks = uint16(bytes2(encoded[0:2]));
        world.splashTick = uint16(bytes2(encoded[2:4]));
        world.bucket = uint8(encoded[4]);
        world.random = bytes4(encoded[5:TILES_OFFSET]);
        world.tiles = encoded[TILES_OFFSET:POSITIONS_OFFSET];
        world.positions = encoded[POSITIONS_OFFSET:];
    }
}
