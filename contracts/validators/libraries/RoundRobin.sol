// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SignedMath} from "@openzeppelin/contracts/utils/math/SignedMath.sol";

/// @title Weighted round robin
/// @notice Selects one member per turn, so that each is selected in proportion to its weight. In each turn, every
/// member's credit increases by its weight. The member with the highest credit is selected, and the sum of all weights
/// is subtracted from its credit.
/// @dev While the members and weights are unchanged, each member's number of turns stays close to its exact share.
/// Credits carry over when the weights change. To limit their effect after weights fall, each turn first clamps every
/// member's stored credit to plus or minus the current sum of weights.
library RoundRobin {
    struct Turns {
        mapping(address member => int256) credit;
    }

    /// @notice Advances by one turn and returns the selected member. In a tie, the first in the list is selected.
    /// @param weights One weight per member, each below 2^128. Every weight is increased by 1, so that members with no
    /// weight also get turns.
    /// @return chosen The selected member, or the zero address if the list is empty.
    function next(
        Turns storage self,
        address[] memory members,
        uint256[] memory weights
    ) internal returns (address chosen) {
        int256 total = 0;
        for (uint256 i = 0; i < members.length; ++i) {
            total += int256(weights[i] + 1);
        }
        int256 highest = type(int256).min;
        for (uint256 i = 0; i < members.length; ++i) {
            // Clamp the stored credit, so that a short-lived high weight does not distort the selection for years.
            int256 clamped = SignedMath.max(-total, SignedMath.min(total, self.credit[members[i]]));
            int256 credit = clamped + int256(weights[i] + 1);
            self.credit[members[i]] = credit;
            if (credit > highest) (highest, chosen) = (credit, members[i]);
        }
        if (chosen != address(0)) self.credit[chosen] -= total;
    }
}
