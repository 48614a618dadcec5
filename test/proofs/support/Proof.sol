// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {VM, activatePlant} from "./Cheats.sol";

/// @title Base of the symbolic proofs
/// @notice Halmos runs each function whose name starts with `check_` on symbolic arguments, and searches for a failing
/// `assert`. It ignores paths that revert for any other reason, so `require` states an assumption. To prove that a call
/// succeeds, a proof must catch its failure.
abstract contract Proof {
    function setUp() external {
        VM.warp(1_800_000_000);
        _deploy();
        activatePlant();
    }

    function _deploy() internal virtual {}

    function _succeeds(address target, bytes memory data) internal view returns (bool ok) {
        (ok, ) = target.staticcall(data);
    }

    /// @dev Returns the result of a call to this contract, and fails the proof if the call reverts.
    function _mustReturn(bytes memory data) internal view returns (bytes memory result) {
        bool ok;
        (ok, result) = address(this).staticcall(data);
        assert(ok);
    }
}
