// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice Metadata of an early token, whose name and symbol are words of 32 bytes.
contract WordSymbolERC20Mock {
    function name() external pure returns (bytes32) {
        return "Old Token";
    }

    function symbol() external pure returns (bytes32) {
        return "OLD";
    }

    function decimals() external pure returns (uint8) {
        return 18;
    }
}
