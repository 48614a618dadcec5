// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../game/IGame.sol";

/// @notice Pure rules for two players, without a winner; both may move at any time. A move of two bytes is a number of hashes to
/// compute, which cost the gas that the caller wants to burn. `outcome` always burns about half a million.
contract FurnaceGameMock is IGame {
    function start(bytes calldata, uint256) external pure returns (bytes memory state) {
        return new bytes(32);
    }

    function play(bytes calldata state, uint256, bytes calldata move) external pure returns (bytes memory next) {
        bytes32 ash = bytes32(state);
        for (uint256 left = uint16(bytes2(move)); left > 0; --left) ash = keccak256(abi.encode(ash));
        return abi.encode(ash);
    }

    function turn(bytes calldata) external pure returns (uint256 player) {
        return type(uint256).max;
    }

    function expire(bytes calldata state) external pure returns (bytes memory next) {
        return abi.encode(keccak256(state));
    }

    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        bytes32 ash = bytes32(state);
        for (uint256 left = 2_000; left > 0; --left) ash = keccak256(abi.encode(ash));
        return (ash == 0, new uint256[](2));
    }
}
