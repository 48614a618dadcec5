// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../IGame.sol";
import {IGameScore} from "../IGameScore.sol";
import {GameErrors} from "../libraries/GameErrors.sol";

/// @title Putt
/// @notice Mini golf for one player, on five holes that are generated from a seed. The ball bounces off walls, slows
/// down in sand, and returns from water at the cost of a stroke. A hole is worth 800 points, less 100 for each stroke
/// after the first, and each of its three coins is worth 75.
/// @dev A shot is two signed bytes, the ball's velocity to the right and downward, with a length of at most 127. The
/// move `0x00` starts the next hole, and the empty move gives up. A state is a `Round`, tightly packed, followed by the
/// ball's position after each tick of the last shot, so that a board needs no physics of its own. There is no opponent
/// who could supply a state, so only its length is checked.
contract Putt is IGame, IGameScore {
    /// @dev A course is a grid of tiles, numbered row by row from the top left. Positions are in 4,096ths of a tile.
    uint256 private constant COLUMNS = 9;
    uint256 private constant ROWS = 13;
    int256 private constant TILE = 4_096;
    uint256 private constant WALL = 1;
    uint256 private constant SAND = 2;
    uint256 private constant WATER = 3;

    uint8 private constant HOLES = 5;
    uint8 private constant MAX_STROKES = 8;
    uint8 private constant COLLECTED = 255;
    uint256 private constant ROUND_BYTES = 78;

    int256 private constant MAX_POWER = 127;
    int256 private constant BALL_RADIUS = 800;
    int256 private constant CUP_RADIUS = 1_600;
    int256 private constant COIN_RADIUS = 2_000;
    /// @dev Speeds are per tick. A faster ball rolls over the cup, and a slower one stops.
    int256 private constant SINK_SPEED = 1_100;
    int256 private constant REST_SPEED = 70;
    /// @dev Friction brings the fastest shot below `REST_SPEED` within this many ticks.
    uint256 private constant MAX_TICKS = 120;

    enum Phase {
        Aiming,
        Splashed,
        Sunk,
        Missed,
        GaveUp
    }

    struct Round {
        bytes32 seed;
        // Two bits per tile, starting at the lowest ones.
        uint256 course;
        uint8 hole;
        Phase phase;
        uint8 strokes;
        // The number of moves so far, by which a board recognizes a new shot.
        uint8 moves;
        uint16 points;
        uint16 x;
        uint16 y;
        // The tiles of the cup and of the coins.
        uint8 cup;
        uint8[3] coins;
    }

    struct Ball {
        int256 x;
        int256 y;
        int256 dx;
        int256 dy;
    }

    /// @inheritdoc IGame
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state) {
        if (players != 1) revert GameErrors.PlayersOutOfRange(players, 1, 1);
        Round memory round;
        round.seed = keccak256(setup);
        _buildHole(round);
        return _write(round, "");
    }

    /// @inheritdoc IGame
    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next) {
        Round memory round = _readRunning(state);
        if (player != 0) revert GameErrors.NotYourTurn(player, 0);
        ++round.moves;
        bytes memory path;
        if (move.length == 0) {
            round.phase = Phase.GaveUp;
        } else if (round.phase >= Phase.Sunk) {
            if (move.length != 1 || move[0] != 0) revert GameErrors.IllegalMove(move);
            ++round.hole;
            _buildHole(round);
        } else {
            path = _shoot(round, move);
        }
        return _write(round, path);
    }

    /// @inheritdoc IGame
    function turn(bytes calldata) external pure returns (uint256 player) {
        return 0;
    }

    /// @inheritdoc IGame
    function expire(bytes calldata state) external pure returns (bytes memory next) {
        Round memory round = _readRunning(state);
        round.phase = Phase.GaveUp;
        return _write(round, "");
    }

    /// @inheritdoc IGame
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        shareBps = new uint256[](1);
        (over, shareBps[0]) = (_isOver(_read(state)), 10_000);
    }

    /// @inheritdoc IGameScore
    function score(bytes calldata state) external pure returns (uint256 points) {
        return _read(state).points;
    }

    /// @dev Generates the current hole. Barriers cross rows 6, 3 and 9, and later holes have more of them. Each has a
    /// gap, and the rows between them have no walls or water, so the cup can always be reached.
    function _buildHole(Round memory round) private pure {
        uint256 hole = round.hole;
        bytes32 dice = keccak256(abi.encodePacked(round.seed, round.hole));
        uint256 course = 0;
        for (uint256 i = 0; i < (hole + 3) / 2; ++i) {
            uint256 row = i == 0 ? 6 : 6 * i - 3;
            uint256 gap = hole < 3 ? 4 : 3;
            uint256 left = uint8(dice[i]) % (COLUMNS + 1 - gap);
            uint256 kind = i == 0 && (hole == 2 || hole == 4) ? WATER : WALL;
            course |= _strip(kind, row, 0, left) | _strip(kind, row, left + gap, COLUMNS);
        }
        if (hole != 0) {
            (uint256 row, uint256 left) = (4 + 3 * (uint8(dice[3]) % 2), uint8(dice[4]) % (COLUMNS - 1));
            course |= _strip(SAND, row, left, left + 2) | _strip(SAND, row + 1, left, left + 2);
        }
        for (uint256 i = 0; i < 3; ++i) round.coins[i] = _tileIn(2 + 3 * i, dice[5 + i]);
        (round.course, round.cup) = (course, _tileIn(1, dice[8]));
        (int256 x, int256 y) = _centerOf(_tileIn(ROWS - 2, dice[9]));
        (round.x, round.y) = (uint16(uint256(x)), uint16(uint256(y)));
        (round.phase, round.strokes) = (Phase.Aiming, 0);
    }

    /// @dev Rolls the ball until it stops, and returns its path as four bytes per tick.
    function _shoot(Round memory round, bytes calldata move) private pure returns (bytes memory path) {
        if (move.length != 2) revert GameErrors.IllegalMove(move);
        (int256 dx, int256 dy) = (int8(uint8(move[0])), int8(uint8(move[1])));
        if (!_isWithin(dx, dy, MAX_POWER)) revert GameErrors.IllegalMove(move);
        Ball memory ball = Ball(int32(uint32(round.x)), int32(uint32(round.y)), 16 * dx, 16 * dy);
        round.phase = Phase.Aiming;
        for (uint256 tick = 0; tick < MAX_TICKS; ++tick) {
            _roll(round, ball);
            path = bytes.concat(path, bytes4(uint32(uint256((ball.x << 16) | ball.y))));
            if (round.phase != Phase.Aiming || _isWithin(ball.dx, ball.dy, REST_SPEED)) break;
        }
        ++round.strokes;
        if (round.phase == Phase.Splashed) ++round.strokes;
        else (round.x, round.y) = (uint16(uint256(ball.x)), uint16(uint256(ball.y)));
        if (round.phase == Phase.Sunk) round.points += 100 * uint16(MAX_STROKES + 1 - round.strokes);
        else if (round.strokes >= MAX_STROKES) round.phase = Phase.Missed;
    }

    /// @dev Advances the ball by one tick. It moves less than half a tile, so it cannot pass through a wall.
    function _roll(Round memory round, Ball memory ball) private pure {
        // Positions and speeds are below 2^16, so nothing here can overflow.
        unchecked {
            uint256 course = round.course;
            int256 front = ball.x + ball.dx + (ball.dx < 0 ? -BALL_RADIUS : BALL_RADIUS);
            if (_kindAt(course, front, ball.y) == WALL) ball.dx = (-ball.dx * 7) / 8;
            else ball.x += ball.dx;
            front = ball.y + ball.dy + (ball.dy < 0 ? -BALL_RADIUS : BALL_RADIUS);
            if (_kindAt(course, ball.x, front) == WALL) ball.dy = (-ball.dy * 7) / 8;
            else ball.y += ball.dy;

            uint256 kind = _kindAt(course, ball.x, ball.y);
            int256 kept = kind == SAND ? int256(860) : int256(972);
            (ball.dx, ball.dy) = ((ball.dx * kept) / 1_000, (ball.dy * kept) / 1_000);
            if (kind == WATER) round.phase = Phase.Splashed;

            uint256 tile = uint256(ball.y / TILE) * COLUMNS + uint256(ball.x / TILE);
            (int256 offX, int256 offY) = ((ball.x % TILE) - TILE / 2, (ball.y % TILE) - TILE / 2);
            for (uint256 i = 0; i < 3; ++i) {
                if (round.coins[i] != tile || !_isWithin(offX, offY, COIN_RADIUS)) continue;
                round.coins[i] = COLLECTED;
                round.points += 75;
            }
            if (tile == round.cup && _isWithin(offX, offY, CUP_RADIUS) && _isWithin(ball.dx, ball.dy, SINK_SPEED)) {
                round.phase = Phase.Sunk;
            }
        }
    }

    /// @dev Returns the kind of tile at a position. Everything outside the course is a wall.
    function _kindAt(uint256 course, int256 x, int256 y) private pure returns (uint256) {
        unchecked {
            // A negative coordinate becomes a very large one.
            (uint256 column, uint256 row) = (uint256(x) / uint256(TILE), uint256(y) / uint256(TILE));
            return column < COLUMNS && row < ROWS ? (course >> (2 * (row * COLUMNS + column))) & 3 : WALL;
        }
    }

    function _isWithin(int256 x, int256 y, int256 radius) private pure returns (bool) {
        unchecked {
            return x * x + y * y <= radius * radius;
        }
    }

    /// @dev Returns the bits of a course in which the columns from `left` up to, but not including, `right` are filled.
    function _strip(uint256 kind, uint256 row, uint256 left, uint256 right) private pure returns (uint256 bits) {
        for (uint256 column = left; column < right; ++column) bits |= kind << (2 * (row * COLUMNS + column));
    }

    /// @dev Picks a tile of a row that is not at the edge.
    function _tileIn(uint256 row, bytes1 die) private pure returns (uint8) {
        return uint8(row * COLUMNS + 1 + (uint8(die) % (COLUMNS - 2)));
    }

    function _centerOf(uint256 tile) private pure returns (int256 x, int256 y) {
        return (int256(tile % COLUMNS) * TILE + TILE / 2, int256(tile / COLUMNS) * TILE + TILE / 2);
    }

    function _isOver(Round memory round) private pure returns (bool) {
        return round.phase == Phase.GaveUp || (round.hole == HOLES - 1 && round.phase >= Phase.Sunk);
    }

    function _write(Round memory round, bytes memory path) private pure returns (bytes memory) {
        return
            bytes.concat(
                abi.encodePacked(round.seed, round.course, round.hole, round.phase, round.strokes, round.moves),
                abi.encodePacked(round.points, round.x, round.y, round.cup),
                abi.encodePacked(round.coins[0], round.coins[1], round.coins[2]),
                path
            );
    }

    function _readRunning(bytes calldata state) private pure returns (Round memory round) {
        round = _read(state);
        if (_isOver(round)) revert GameErrors.GameIsOver();
    }

    function _read(bytes calldata state) private pure returns (Round memory round) {
        if (state.length < ROUND_BYTES) revert GameErrors.IllegalState(state);
        (round.seed, round.course) = (bytes32(state), uint256(bytes32(state[32:])));
        (round.hole, round.phase) = (uint8(state[64]), Phase(uint8(state[65])));
        (round.strokes, round.moves) = (uint8(state[66]), uint8(state[67]));
        round.points = uint16(bytes2(state[68:]));
        (round.x, round.y) = (uint16(bytes2(state[70:])), uint16(bytes2(state[72:])));
        round.cup = uint8(state[74]);
        round.coins = [uint8(state[75]), uint8(state[76]), uint8(state[77])];
    }
}
