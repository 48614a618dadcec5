// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LiveGame} from "../LiveGame.sol";

/// @title Light cycles
/// @notice A real-time game for two to four players. Each player steers a cycle that cannot stop and leaves a wall
/// behind it, with a gap now and then. The last cycle that is still riding scores a point. If the last ones crash
/// together, each of them scores. Three points win a duel, and two points win a larger match. Players who get there in
/// the same round share the pot.
/// @dev All cycles move one cell at the same time, which is called a step. The arena starts to shrink at step 60 and is
/// gone at step 190. Every round awards a point, so a match has at most five rounds and fewer than 4,300 ticks.
///
/// An input is held, but a key press is an event. An input therefore lists the player's recent turns. Bits 8 to 11
/// count the turns that the player has requested, modulo 16. The lowest six bits are the headings of the last three,
/// with the newest one lowest. Each step takes the oldest turn that is still waiting, so a quick double turn takes two
/// steps. The inputs 0 and `ABSENT` request nothing. The other bits are ignored, so a board can set one to avoid 0.
///
/// A world is at most 350 bytes long. Its integers are big-endian:
/// - 1 byte each: `timer`, `phase`, `round` and the number of players.
/// - 4 bytes: `seed`.
/// - 128 bytes: `walls`.
/// - 6 bytes per player: the fields of a `Cycle`, in order.
/// - 1 byte per step of this round: `headings`.
contract LightCycles is LiveGame {
    /// @dev A cell's number is `y * ROW + x`. The arena's `x` and `y` run from 1 to `SIZE`, from the top left corner.
    uint256 private constant SIZE = 28;
    uint256 private constant ROW = 32;
    /// @dev Headings count clockwise, from 0 for up to 3 for left.
    uint256 private constant UP = 0;
    uint256 private constant RIGHT = 1;
    uint256 private constant DOWN = 2;

    uint256 private constant STEP_TICKS = 4;
    /// @dev The wait before a round's first step. The first round waits less, because it follows the countdown.
    uint256 private constant READY_TICKS = 45;
    uint256 private constant FIRST_READY_TICKS = 10;
    /// @dev How long the result of a round stays in view.
    uint256 private constant RESULT_TICKS = 50;

    /// @dev The arena loses its outermost cells at `SHRINK_START`, and again every `SHRINK_STEPS` steps.
    uint256 private constant SHRINK_START = 60;
    uint256 private constant SHRINK_STEPS = 10;
    /// @dev Of every `GAP_PERIOD` cells of a trail, the last `GAP_CELLS` stay open.
    uint256 private constant GAP_PERIOD = 16;
    uint256 private constant GAP_CELLS = 2;

    /// @dev A cycle starts in one of `LANES` lanes, the first of which is `FIRST_LANE` cells from the edge.
    uint256 private constant FIRST_LANE = 5;
    uint256 private constant LANES = 5;

    uint256 private constant TURN_COUNT_MODULUS = 16;
    uint256 private constant MAX_WAITING_TURNS = 3;

    uint256 private constant WALLS_OFFSET = 8;
    uint256 private constant CYCLES_OFFSET = 136;
    uint256 private constant CYCLE_BYTES = 6;

    enum Phase {
        Riding,
        RoundOver,
        MatchOver
    }

    struct Cycle {
        uint16 cell;
        uint8 heading;
        uint8 points;
        // The number of requested turns that have been taken or dropped, modulo 16.
        uint8 turns;
        // The step at which the cycle crashed, or 0 while it is riding. A crashed cycle stays in its last free cell.
        uint8 crashedAt;
    }

    struct World {
        // The ticks until the next step, or until the next round.
        uint256 timer;
        Phase phase;
        // Counted from 0.
        uint256 round;
        bytes4 seed;
        // One bit per cell. Cell `n` is bit `n % 256` of word `n / 256`.
        uint256[4] walls;
        Cycle[] cycles;
        // One byte per step, with two bits per player from the lowest ones. A board draws the trails from them.
        bytes headings;
    }

    /// @notice Returns the world before the first round. The seed chooses where each round starts.
    function begin(bytes32 seed, uint256 players) external pure returns (bytes memory) {
        World memory world;
        world.seed = bytes4(seed);
        world.cycles = new Cycle[](players);
        _lineUp(world);
        world.timer = FIRST_READY_TICKS;
        return _encode(world);
    }

    /// @notice Returns the world one tick later. Most ticks only count the timer down.
    function tick(bytes calldata encoded, bytes calldata inputs) external pure returns (bytes memory) {
        if (_isOver(encoded)) return encoded;
        uint8 timer = uint8(encoded[0]);
        if (timer > 1) return abi.encodePacked(timer - 1, encoded[1:]);

        World memory world = _decode(encoded);
        if (world.phase == Phase.Riding) _step(world, inputs);
        else _startNextRound(world, inputs);
        return _encode(world);
    }

    /// @notice Returns whether the match is over. If so, the players who have enough points share the pot equally.
    function standing(bytes calldata encoded) external pure returns (bool over, uint256[] memory shareBps) {
        uint256 players = uint8(encoded[3]);
        shareBps = new uint256[](players);
        if (!_isOver(encoded)) return (false, shareBps);

        Cycle[] memory cycles = _decode(encoded).cycles;
        uint256 winners = 0;
        for (uint256 player = 0; player < players; ++player) {
            if (cycles[player].points == _pointsToWin(players)) ++winners;
        }
        uint256 remainingBps = 10_000;
        for (uint256 player = 0; player < players; ++player) {
            if (cycles[player].points != _pointsToWin(players)) continue;
            shareBps[player] = remainingBps / winners;
            remainingBps -= shareBps[player];
            --winners;
        }
        return (true, shareBps);
    }

    /// @dev Moves all cycles. Every crash is decided before any wall changes, so the order of the seats has no effect.
    function _step(World memory world, bytes calldata inputs) private pure {
        Cycle[] memory cycles = world.cycles;
        uint256 step = world.headings.length + 1;
        uint256 headings = 0;
        // The cell that each cycle is about to enter, or 0 if it crashed earlier.
        uint256[4] memory targets;
        for (uint256 player = 0; player < cycles.length; ++player) {
            Cycle memory cycle = cycles[player];
            if (cycle.crashedAt != 0) continue;
            _steer(cycle, _inputOf(inputs, player));
            headings |= uint256(cycle.heading) << (2 * player);
            uint256 target = _cellAhead(cycle);
            targets[player] = target;
            if (!_isOpen(world, target, step)) cycle.crashedAt = uint8(step);
            for (uint256 other = 0; other < player; ++other) {
                if (targets[other] != target) continue;
                cycle.crashedAt = uint8(step);
                cycles[other].crashedAt = uint8(step);
            }
        }

        bool leavesGap = (step - 1) % GAP_PERIOD >= GAP_PERIOD - GAP_CELLS;
        uint256 riding = 0;
        for (uint256 player = 0; player < cycles.length; ++player) {
            Cycle memory cycle = cycles[player];
            if (cycle.crashedAt != 0) continue;
            if (leavesGap) _toggleWall(world, cycle.cell);
            cycle.cell = uint16(targets[player]);
            _toggleWall(world, cycle.cell);
            ++riding;
        }
        world.headings = abi.encodePacked(world.headings, uint8(headings));
        world.timer = STEP_TICKS;
        if (riding <= 1) _endRound(world, riding == 1 ? 0 : step);
    }

    /// @dev Takes the oldest waiting turn. Turns that would go straight on or reverse the cycle are dropped.
    function _steer(Cycle memory cycle, uint256 input) private pure {
        if (input == 0 || input == ABSENT) return;
        uint256 requested = _turnCountOf(input);
        uint256 waiting = (requested + TURN_COUNT_MODULUS - cycle.turns) % TURN_COUNT_MODULUS;
        if (waiting == 0) return;
        if (waiting > MAX_WAITING_TURNS) waiting = MAX_WAITING_TURNS;
        while (waiting > 0) {
            --waiting;
            uint256 heading = (input >> (2 * waiting)) & 3;
            if (heading % 2 == cycle.heading % 2) continue;
            cycle.heading = uint8(heading);
            break;
        }
        cycle.turns = uint8((requested + TURN_COUNT_MODULUS - waiting) % TURN_COUNT_MODULUS);
    }

    /// @dev Gives a point to each cycle whose `crashedAt` has the given value.
    function _endRound(World memory world, uint256 crashedAt) private pure {
        world.phase = Phase.RoundOver;
        world.timer = RESULT_TICKS;
        for (uint256 player = 0; player < world.cycles.length; ++player) {
            Cycle memory cycle = world.cycles[player];
            if (cycle.crashedAt != crashedAt) continue;
            ++cycle.points;
            if (cycle.points == _pointsToWin(world.cycles.length)) world.phase = Phase.MatchOver;
        }
    }

    /// @dev Clears the arena, and drops the turns that were left over from the last round.
    function _startNextRound(World memory world, bytes calldata inputs) private pure {
        world.timer = READY_TICKS;
        world.phase = Phase.Riding;
        ++world.round;
        delete world.walls;
        delete world.headings;
        _lineUp(world);
        for (uint256 player = 0; player < world.cycles.length; ++player) {
            uint256 input = _inputOf(inputs, player);
            if (input != 0 && input != ABSENT) world.cycles[player].turns = uint8(_turnCountOf(input));
        }
    }

    /// @dev Puts the cycles on four starting places that are quarter turns of each other, and whose lanes do not cross.
    /// A duel uses opposite places. Three players leave one place empty, so the seed chooses who starts next to it, and
    /// the players change places after each round.
    function _lineUp(World memory world) private pure {
        uint256 players = world.cycles.length;
        uint256 lane = FIRST_LANE + (uint256(keccak256(abi.encode(world.seed, world.round))) % LANES);
        for (uint256 player = 0; player < players; ++player) {
            uint256 place = (uint32(world.seed) + world.round + player) % players;
            uint256 quarterTurns = players == 2 ? 2 * place : place;
            uint256 x = lane + 1;
            uint256 y = lane;
            for (uint256 turned = 0; turned < quarterTurns; ++turned) {
                (x, y) = (SIZE + 1 - y, x);
            }
            Cycle memory cycle = world.cycles[player];
            cycle.cell = uint16(y * ROW + x);
            cycle.heading = uint8((RIGHT + quarterTurns) % 4);
            cycle.crashedAt = 0;
            _toggleWall(world, cycle.cell);
        }
    }

    function _cellAhead(Cycle memory cycle) private pure returns (uint256) {
        uint256 cell = cycle.cell;
        if (cycle.heading == UP) return cell - ROW;
        if (cycle.heading == RIGHT) return cell + 1;
        if (cycle.heading == DOWN) return cell + ROW;
        return cell - 1;
    }

    /// @dev Returns true if the cell has no wall, and is still part of the arena at this step.
    function _isOpen(World memory world, uint256 cell, uint256 step) private pure returns (bool) {
        uint256 margin = step < SHRINK_START ? 0 : 1 + (step - SHRINK_START) / SHRINK_STEPS;
        uint256 last = SIZE - margin;
        uint256 x = cell % ROW;
        uint256 y = cell / ROW;
        if (x <= margin || y <= margin || x > last || y > last) return false;
        return (world.walls[cell / 256] >> (cell % 256)) & 1 == 0;
    }

    function _toggleWall(World memory world, uint256 cell) private pure {
        world.walls[cell / 256] ^= 1 << (cell % 256);
    }

    function _turnCountOf(uint256 input) private pure returns (uint256) {
        return (input >> 8) % TURN_COUNT_MODULUS;
    }

    function _pointsToWin(uint256 players) private pure returns (uint256) {
        return players == 2 ? 3 : 2;
    }

    function _isOver(bytes calldata encoded) private pure returns (bool) {
        return uint8(encoded[1]) == uint8(Phase.MatchOver);
    }

    function _decode(bytes calldata encoded) private pure returns (World memory world) {
        bytes8 header = bytes8(encoded);
        world.timer = uint8(header[0]);
        world.phase = Phase(uint8(header[1]));
        world.round = uint8(header[2]);
        world.cycles = new Cycle[](uint8(header[3]));
        world.seed = bytes4(header << 32);
        world.walls = abi.decode(encoded[WALLS_OFFSET:], (uint256[4]));
        uint256 offset = CYCLES_OFFSET;
        for (uint256 player = 0; player < world.cycles.length; ++player) {
            bytes6 fields = bytes6(encoded[offset:]);
            Cycle memory cycle = world.cycles[player];
            cycle.cell = uint16(bytes2(fields));
            cycle.heading = uint8(fields[2]);
            cycle.points = uint8(fields[3]);
            cycle.turns = uint8(fields[4]);
            cycle.crashedAt = uint8(fields[5]);
            offset += CYCLE_BYTES;
        }
        world.headings = encoded[offset:];
    }

    function _encode(World memory world) private pure returns (bytes memory) {
        bytes memory cycles = "";
        for (uint256 player = 0; player < world.cycles.length; ++player) {
            Cycle memory cycle = world.cycles[player];
            cycles = abi.encodePacked(cycles, cycle.cell, cycle.heading, cycle.points, cycle.turns, cycle.crashedAt);
        }
        bytes memory header = abi.encodePacked(
            uint8(world.timer),
            world.phase,
            uint8(world.round),
            uint8(world.cycles.length),
            world.seed
        );
        return abi.encodePacked(header, world.walls, cycles, world.headings);
    }
}
