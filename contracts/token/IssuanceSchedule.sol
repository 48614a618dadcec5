// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQSC} from "../qsc/IQSC.sol";
import {Emission} from "./Emission.sol";

/// @title IssuanceSchedule
/// @notice An emission schedule that mints a bridgeable ERC-20 token (QSC) over time, within the token's supply cap.
/// See `IEmission` for the schedule.
/// @dev It must be deployed on the token's origin chain and hold the token's `BANKER_ROLE`. The budget is checked
/// against the cap only at deployment, so `release` reverts if another minter later uses up the cap. The issuer's own
/// `AccessManager` decides who can call the restricted functions.
contract IssuanceSchedule is Emission {
    /// @notice The token that this schedule mints.
    IQSC public immutable TOKEN;

    /// @notice The budget exceeds `issuable`, the amount that can still be minted under the token's cap.
    error BudgetBeyondCap(uint256 budget, uint256 issuable);

    /// @notice Deploys the schedule.
    /// @dev Reverts with `BudgetBeyondCap` if the budget does not fit under the cap, and with `ZeroRecipient` if the
    /// recipient is zero.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param token The token to mint.
    /// @param budget The total to mint, in the token's smallest unit.
    /// @param start The Unix time at which the first phase begins.
    /// @param initialRecipient The account that receives the minted tokens.
    constructor(
        address authority,
        IQSC token,
        uint128 budget,
        uint64 start,
        address initialRecipient
    ) Emission(authority, budget, start, initialRecipient) {
        uint256 issuable = token.CAP() - token.issued();
        if (budget > issuable) revert BudgetBeyondCap(budget, issuable);
        TOKEN = token;
    }

    /// @inheritdoc Emission
    function _pay(address to, uint256 amount) internal override {
        TOKEN.issue(to, amount);
    }
}
