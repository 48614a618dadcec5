// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../IGame.sol";
import {IGameItems} from "../IGameItems.sol";

/// @notice The address of a game's rules contract and the gas limit for calls to it, packed into one word. The address
/// is in the low 160 bits, and the gas limit is in the bits above.
type Rules is uint256;

/// @title Calls to a game's rules contract with limited gas and return data
/// @notice Calls a game's untrusted rules contract in such a way that it cannot make the caller revert. Each call
/// receives exactly the gas limit in its `Rules` value, which is the game's `callGas` unless a layer 2 batch has
/// lowered it. Return data that is longer than the longest valid result is not copied.
///
/// If the rules contract reverts, runs out of gas, or returns anything other than the exact ABI encoding of a value
/// within the limits, `ok` is false and the returned value is empty.
///
/// Off-chain execution applies the same checks, byte for byte:
///
/// - An input outside its limits fails without a call. This applies to a setup or move longer than `MAX_INPUT_BYTES`, a
/// state that is empty or longer than `MAX_STATE_BYTES`, and a player count of zero or above `MAX_PLAYERS`.
/// `startWithItems` leaves these checks to its caller.
/// - In a `bytes` result, word 0 must be 32 and word 1 must be the length, from 1 to `MAX_STATE_BYTES`. Exactly as many
/// words must follow as that length needs. The padding in the last word is ignored.
/// - The result of `turn` must be exactly one word, which can have any value.
/// - In the result of `outcome`, word 0 must be 0 or 1, word 1 must be 64, and word 2 must be the number of players.
/// One word per player must follow, holding that player's share. If the game is over, the shares must sum to
/// `TOTAL_BPS`.
library GameCall {
    /// @notice Minimum `callGas` of a game. It accounts for the fixed overhead of executing a call off chain.
    uint256 internal constant MIN_GAS = 10_000;
    /// @notice Maximum `callGas` of a game.
    uint256 internal constant MAX_GAS = 1_000_000;
    /// @notice Gas that must be available in addition to `callGas` before a rules contract is called. EIP-150 withholds
    /// 1/64 of the remaining gas from a call, which requires at most 15,874 extra gas. The rest covers the code that
    /// runs before the call and a cold account access (2,600 gas), with a margin for hard forks that raise that cost.
    uint256 internal constant GAS_MARGIN = 30_000;
    uint256 internal constant MAX_STATE_BYTES = 1_024;
    /// @notice Maximum length in bytes of a game's setup data, and of a move.
    uint256 internal constant MAX_INPUT_BYTES = 256;
    uint256 internal constant MAX_PLAYERS = 16;
    uint256 internal constant TOTAL_BPS = 10_000;

    /// @notice Too little gas is left to give the rules their full `callGas`. Retry with a higher gas limit.
    /// @dev Without this check, a caller could make the rules fail on purpose by supplying too little gas.
    error NotEnoughGas(uint256 left, uint256 required);

    /// @dev Packs the address of a rules contract and its gas limit into a `Rules` value.
    /// @param callGas Gas limit for each call. It must be at most `MAX_GAS`, which the registry checks when a game is
    /// registered.
    function rulesOf(IGame code, uint256 callGas) internal pure returns (Rules) {
        return Rules.wrap((callGas << 160) | uint160(address(code)));
    }

    function start(
        Rules rules,
        bytes memory setup,
        uint256 players
    ) internal view returns (bool ok, bytes memory state) {
        if (setup.length > MAX_INPUT_BYTES || players == 0 || players > MAX_PLAYERS) return (false, "");
        return _toState(ask(rules, abi.encodeCall(IGame.start, (setup, players)), 64 + MAX_STATE_BYTES));
    }

    /// @dev Calls `IGameItems.startWithItems` and returns the initial game state. The caller must ensure that the setup
    /// and the number of players are within their limits, because this function does not check them.
    /// @param items The concatenated item IDs, one 32-byte word per player.
    function startWithItems(
        Rules rules,
        bytes memory setup,
        bytes memory items
    ) internal view returns (bool ok, bytes memory state) {
        uint256[] memory ids = new uint256[](items.length / 32);
        for (uint256 i = 0; i < ids.length; ++i) ids[i] = _word(items, 32 * i);
        return _toState(ask(rules, abi.encodeCall(IGameItems.startWithItems, (setup, ids)), 64 + MAX_STATE_BYTES));
    }

    function play(
        Rules rules,
        bytes memory state,
        uint256 player,
        bytes memory move
    ) internal view returns (bool ok, bytes memory next) {
        if (!_isState(state) || move.length > MAX_INPUT_BYTES) return (false, "");
        return _toState(ask(rules, abi.encodeCall(IGame.play, (state, player, move)), 64 + MAX_STATE_BYTES));
    }

    function turn(Rules rules, bytes memory state) internal view returns (bool ok, uint256 player) {
        if (!_isState(state)) return (false, 0);
        bytes memory returnData = ask(rules, abi.encodeCall(IGame.turn, (state)), 32);
        if (returnData.length != 32) return (false, 0);
        return (true, _word(returnData, 0));
    }

    function expire(Rules rules, bytes memory state) internal view returns (bool ok, bytes memory next) {
        if (!_isState(state)) return (false, "");
        return _toState(ask(rules, abi.encodeCall(IGame.expire, (state)), 64 + MAX_STATE_BYTES));
    }

    /// @dev Calls `IGame.outcome`, and returns whether the game is over and each player's share in basis points.
    /// @param players Number of players. The rules contract must return exactly this many shares.
    function outcome(
        Rules rules,
        bytes memory state,
        uint256 players
    ) internal view returns (bool ok, bool over, uint256[] memory shareBps) {
        if (!_isState(state) || players == 0 || players > MAX_PLAYERS) return (false, false, shareBps);
        uint256 size = 96 + 32 * players;
        bytes memory returnData = ask(rules, abi.encodeCall(IGame.outcome, (state)), size);
        if (returnData.length != size || _word(returnData, 0) > 1) return (false, false, shareBps);
        if (_word(returnData, 32) != 64 || _word(returnData, 64) != players) return (false, false, shareBps);
        over = _word(returnData, 0) == 1;
        if (over && !_isWhole(returnData, players)) return (false, false, shareBps);
        // Point into the return data, which already holds the array and its length. A copy would double the cost.
        assembly ("memory-safe") {
            shareBps := add(returnData, 96)
        }
        return (true, over, shareBps);
    }

    /// @dev Returns true if the shares in the return data of `IGame.outcome` sum to `TOTAL_BPS`. A share above
    /// `TOTAL_BPS` is rejected before it is added, so the sum cannot overflow.
    function _isWhole(bytes memory returnData, uint256 players) private pure returns (bool) {
        uint256 sum = 0;
        for (uint256 i = 0; i < players; ++i) {
            uint256 share = _word(returnData, 96 + 32 * i);
            if (share > TOTAL_BPS) return false;
            sum += share;
        }
        return sum == TOTAL_BPS;
    }

    function _isState(bytes memory state) private pure returns (bool) {
        return state.length != 0 && state.length <= MAX_STATE_BYTES;
    }

    /// @dev Decodes a game state from return data. `ok` is false unless the data is exactly the ABI encoding of a
    /// `bytes` value of 1 to `MAX_STATE_BYTES` bytes.
    function _toState(bytes memory returnData) private pure returns (bool ok, bytes memory state) {
        // A valid result has an offset, a length and at least one data word, so this also rejects an empty state.
        if (returnData.length < 96 || _word(returnData, 0) != 32) return (false, "");
        uint256 length = _word(returnData, 32);
        if (length > MAX_STATE_BYTES) return (false, "");
        if (returnData.length != 64 + ((length + 31) & ~uint256(31))) return (false, "");
        // Point into the return data, which already holds the bytes and their length. A copy would double the cost.
        assembly ("memory-safe") {
            state := add(returnData, 64)
        }
        return (true, state);
    }

    /// @dev Returns the 32-byte word at byte `offset` of `returnData`. There is no bounds check, so the caller must
    /// ensure that the data is long enough.
    function _word(bytes memory returnData, uint256 offset) private pure returns (uint256 word) {
        assembly ("memory-safe") {
            word := mload(add(add(returnData, 32), offset))
        }
    }

    /// @notice Makes a static call to the rules contract with the calldata `input`, and returns the raw return data.
    /// The result is empty if the call failed or returned more than `maxBytes`.
    /// @dev Reverts with `NotEnoughGas` if too little gas is left. It uses assembly because a Solidity call would copy
    /// all return data, however long, at the caller's expense.
    function ask(Rules rules, bytes memory input, uint256 maxBytes) internal view returns (bytes memory returnData) {
        uint256 callGas = Rules.unwrap(rules) >> 160;
        (uint256 left, uint256 required) = (gasleft(), callGas + GAS_MARGIN);
        if (left < required) revert NotEnoughGas(left, required);
        assembly ("memory-safe") {
            let size := 0
            if staticcall(callGas, shr(96, shl(96, rules)), add(input, 32), mload(input), 0, 0) {
                size := returndatasize()
            }
            if gt(size, maxBytes) {
                size := 0
            }
            returnData := mload(0x40)
            mstore(returnData, size)
            returndatacopy(add(returnData, 32), 0, size)
            mstore(0x40, and(add(add(returnData, size), 63), not(31)))
        }
    }
}
