// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../../game/IGame.sol";
import {GameCall, Rules} from "../../game/libraries/GameCall.sol";
import {LedgerLeaves} from "./LedgerLeaves.sol";

/// @title Payout of a game session that was still open when the rollup froze
library SessionEnd {
    using LedgerLeaves for bytes;

    uint256 private constant BPS = 10_000;

    /// @notice Returns the amount owed to each player who joined the session. If the game is over, the pot is divided
    /// according to its outcome, without a rake, and the last player receives the rounding remainder. Otherwise, or if
    /// the outcome cannot be determined, each player's wager is refunded.
    function partsOf(bytes memory session, bytes memory game) internal view returns (uint256[] memory parts) {
        uint256 players = session.get(LedgerLeaves.JOINED);
        uint256 stake = session.get(LedgerLeaves.STAKE);
        if (session.get(LedgerLeaves.PHASE) == LedgerLeaves.RUNNING) {
            IGame code = IGame(address(uint160(game.get(LedgerLeaves.RULES))));
            Rules rules = GameCall.rulesOf(code, game.get(LedgerLeaves.CALL_GAS));
            (bool ok, bool over, uint256[] memory shares) = GameCall.outcome(rules, session.stateOf(), players);
            if (ok && over) return _divide(stake * players, shares);
        }
        parts = new uint256[](players);
        for (uint256 i = 0; i < players; ++i) parts[i] = stake;
    }

    /// @dev Converts `shares` of `pot` from basis points into amounts, in place. The last element receives the rounding
    /// remainder.
    function _divide(uint256 pot, uint256[] memory shares) private pure returns (uint256[] memory) {
        uint256 left = pot;
        uint256 last = shares.length - 1;
        for (uint256 i = 0; i < last; ++i) {
            shares[i] = (pot * shares[i]) / BPS;
            left -= shares[i];
        }
        shares[last] = left;
        return shares;
    }
}
