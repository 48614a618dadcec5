// SPDX-License-Identifier: MIT
// solhint-disable one-contract-per-file
pragma solidity 0.8.30;

import {LiveGame} from "../game/LiveGame.sol";

/// @dev A real-time game for two or three players, which the first player wins after 50 ticks. A world is the number of
/// ticks and the number of players, in one byte each. Each of the contracts below adds one defect.
contract SoundLiveGameMock is LiveGame {
    uint8 internal constant MATCH_TICKS = 50;

    error Rejected(uint256 value);

    function begin(bytes32, uint256 players) external pure returns (bytes memory) {
        if (players > 3) revert Rejected(players);
        return abi.encodePacked(uint8(0), uint8(players));
    }

    function tick(bytes calldata world, bytes calldata inputs) external pure returns (bytes memory) {
        uint8 ticks = uint8(world[0]);
        bytes memory extra = _onTick(ticks, _inputOf(inputs, 1));
        return abi.encodePacked(ticks < MATCH_TICKS ? ticks + 1 : ticks, world[1], extra);
    }

    function standing(bytes calldata world) external pure returns (bool over, uint256[] memory shareBps) {
        shareBps = new uint256[](uint8(world[1]));
        shareBps[0] = _winnerBps();
        over = _isOver(world);
    }

    /// @dev Receives the second player's input, and returns bytes that are appended to the world.
    function _onTick(uint8, uint256) internal pure virtual returns (bytes memory) {
        return "";
    }

    function _winnerBps() internal pure virtual returns (uint256) {
        return 10_000;
    }

    function _isOver(bytes calldata world) internal pure virtual returns (bool) {
        return uint8(world[0]) == MATCH_TICKS;
    }
}

contract RejectsAbsentLiveGameMock is SoundLiveGameMock {
    function _onTick(uint8, uint256 input) internal pure override returns (bytes memory) {
        if (input == ABSENT) revert Rejected(input);
        return "";
    }
}

contract OverflowingLiveGameMock is SoundLiveGameMock {
    function _onTick(uint8 ticks, uint256 input) internal pure override returns (bytes memory) {
        return abi.encodePacked(input == ABSENT ? 0 : uint16(input) + ticks);
    }
}

contract RevertsAfterEndLiveGameMock is SoundLiveGameMock {
    function _onTick(uint8 ticks, uint256) internal pure override returns (bytes memory) {
        if (ticks == MATCH_TICKS) revert Rejected(ticks);
        return "";
    }
}

contract ExpensiveLiveGameMock is SoundLiveGameMock {
    function _onTick(uint8 ticks, uint256) internal pure override returns (bytes memory extra) {
        for (uint256 round = 0; round < 20 * uint256(ticks); ++round) extra = abi.encodePacked(keccak256(extra));
    }
}

contract GrowingLiveGameMock is SoundLiveGameMock {
    function _onTick(uint8 ticks, uint256) internal pure override returns (bytes memory) {
        return new bytes(33 * uint256(ticks));
    }
}

contract BadSharesLiveGameMock is SoundLiveGameMock {
    function _winnerBps() internal pure override returns (uint256) {
        return 100;
    }
}

contract EndlessLiveGameMock is SoundLiveGameMock {
    function _isOver(bytes calldata) internal pure override returns (bool) {
        return false;
    }
}
