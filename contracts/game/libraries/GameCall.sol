// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../IGame.sol";
import {IGameItems} from "../IGameItems.sol";

/// @notice A game's rules with the gas of their calls, in one word: the gas above the 160 bits of the address.
type Rules is uint256;

/// @title Calls of a game's rules, with bounded gas and returned data
/// @notice A call gets exactly its game's `callGas`, copies no more returned data than a valid answer has, and never
/// reverts because of the rules.
/// If they revert, run out of gas, or return anything but the exact ABI encoding of a value within the
/// limits, `ok` is false and the value empty. The same rules apply off chain, byte for byte:
///
/// - an input beyond its limit fails without a call: a setup or move over `MAX_INPUT_BYTES`, a state that is empty or
/// over `MAX_STATE_BYTES`, zero players or more than `MAX_PLAYERS`;
/// - `bytes`: word 0 is 32, word 1 the length, from 1 to `MAX_STATE_BYTES`, followed by as many words as needed. Bits
/// after the end are ignored;
/// - `turn`: one word, any value;
/// - `outcome`: word 0 is 0 or 1, word 1 is 64, word 2 the number of players, followed by one word for each. If the
/// game is over, they sum to `TOTAL_BPS`.
library GameCall {
    /// @notice Minimum `callGas` of a game. It accounts for the fixed overhead of executing a call off chain.
    uint256 internal constant MIN_GAS = 10_000;
    /// @notice Highest `callGas` of a game.
    uint256 internal constant MAX_GAS = 1_000_000;
    /// @notice Gas beyond `callGas` that must be left before a call: EIP-150 keeps back 1/64, at most 15,874. The rest
    /// covers the code before the call and a cold account, 2,600, with a margin for forks that raise its price.
    uint256 internal constant GAS_MARGIN = 30_000;
    uint256 internal constant MAX_STATE_BYTES = 1_024;
    /// @notice Maximum length of a setup and of a move.
    uint256 internal constant MAX_INPUT_BYTES = 256;
    uint256 internal constant MAX_PLAYERS = 16;
    uint256 internal constant TOTAL_BPS = 10_000;

    /// @notice Too little gas is left to give the rules their full `callGas`. Retry with a higher gas limit.
    /// @dev Without this check, a caller could make the rules fail on purpose by supplying too little gas.
    error NotEnoughGas(uint256 left, uint256 required);

    /// @param callGas At most `MAX_GAS`, as the registry has checked.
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

    /// @param items A word for each player. The caller keeps setup and players within their limits.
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

    /// @param players Number of players, which is also the number of shares.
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
        // The answer already contains the array with its length: a copy would double the cost.
        assembly ("memory-safe") {
            shareBps := add(returnData, 96)
        }
        return (true, over, shareBps);
    }

    /// @dev True if the shares of an answer sum to `TOTAL_BPS`. Larger shares are refused first, so that no sum
    /// overflows.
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

    /// @dev Decodes a state; `ok` is false unless the answer is its exact encoding.
    function _toState(bytes memory returnData) private pure returns (bool ok, bytes memory state) {
        // The shortest answer is a state of one word; an empty state has no third word.
        if (returnData.length < 96 || _word(returnData, 0) != 32) return (false, "");
        uint256 length = _word(returnData, 32);
        if (length > MAX_STATE_BYTES) return (false, "");
        if (returnData.length != 64 + ((length + 31) & ~uint256(31))) return (false, "");
        // The answer already contains the bytes with their length: a copy would double the cost.
        assembly ("memory-safe") {
            state := add(returnData, 64)
        }
        return (true, state);
    }

    /// @dev Word at `offset`; the answer must be long enough.
    function _word(bytes memory returnData, uint256 offset) private pure returns (uint256 word) {
        assembly ("memory-safe") {
            word := mload(add(add(returnData, 32), offset))
        }
    }

    /// @notice Result of any call of the rules; empty if the call failed or returned more than `maxBytes`. Solidity's
    /// own call would copy all returned data, at the caller's cost.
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
