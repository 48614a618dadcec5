// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Result codes of layer 2 transactions and L1 queue entries
/// @notice `protocol/layer2/transition/result.ts` defines the same codes and explains each one. Every code other than
/// `APPLIED` means that no leaf was changed.
library LedgerResult {
    uint256 internal constant APPLIED = 0;
    uint256 internal constant WRONG_LEAF = 1;
    uint256 internal constant WRONG_AMOUNT = 2;
    uint256 internal constant OVERFLOW = 3;
    uint256 internal constant NOT_AUTHORIZED = 4;
    uint256 internal constant TREE_FULL = 5;
    uint256 internal constant WRONG_TERMS = 6;
    uint256 internal constant WRONG_PHASE = 7;
    uint256 internal constant WRONG_TIME = 8;
    uint256 internal constant RULES_REJECTED = 9;
    uint256 internal constant MALFORMED = 10;
    uint256 internal constant OVER_BUDGET = 11;
    uint256 internal constant GAME_RETIRED = 12;
}
