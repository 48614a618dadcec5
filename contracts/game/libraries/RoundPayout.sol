// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title State channel round payout
/// @notice Computes the balances of a state channel after a round has ended.
/// @dev `roundResult` in `protocol/game/roundResult.ts` is the TypeScript equivalent.
library RoundPayout {
    uint256 private constant BPS = 10_000;

    /// @notice Deducts the wager from each balance and adds that participant's share of the pot, rounded down. The
    /// last participant receives the rounding remainder.
    /// @param stake Each participant's wager. It must not exceed the lowest balance, and the pot must be below 2^242.
    /// @param shareBps One share per balance, in basis points. The shares must sum to 10,000.
    function settle(
        uint256[] memory balances,
        uint256 stake,
        uint256[] memory shareBps
    ) internal pure returns (uint256[] memory payouts) {
        uint256 last = balances.length - 1;
        uint256 pot = stake * balances.length;
        uint256 rest = pot;
        payouts = new uint256[](balances.length);
        for (uint256 i = 0; i < last; ++i) {
            uint256 part = (pot * shareBps[i]) / BPS;
            rest -= part;
            payouts[i] = balances[i] - stake + part;
        }
        payouts[last] = balances[last] - stake + rest;
    }
}
