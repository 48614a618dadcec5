// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Emission} from "./Emission.sol";
import {ICreditable} from "./ICreditable.sol";

/// @title ReleaseSchedule
/// @notice An emission schedule that holds its budget and releases it over time. See `IEmission` for the schedule.
/// @dev Fund it by transferring the budget to it. Tokens can leave only through `release`, so no role can take them
/// before they are due. The recipient must implement `ICreditable`, through which it accounts for each payment.
contract ReleaseSchedule is Emission {
    using SafeERC20 for IERC20;

    /// @notice The token that this schedule releases.
    IERC20 public immutable TOKEN;

    /// @notice The recipient's `credit` function did not collect exactly the released `amount`. `taken` is the amount
    /// that it collected.
    error CreditMismatch(uint256 taken, uint256 amount);

    /// @notice Deploys the schedule.
    /// @dev Reverts with `ZeroRecipient` if the recipient is zero.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param token The token to release.
    /// @param budget The total to release, in the token's smallest unit.
    /// @param start The Unix time at which the first phase begins.
    /// @param initialRecipient The `ICreditable` contract that receives the releases.
    constructor(
        address authority,
        IERC20 token,
        uint128 budget,
        uint64 start,
        address initialRecipient
    ) Emission(authority, budget, start, initialRecipient) {
        TOKEN = token;
    }

    /// @inheritdoc Emission
    function _pay(address to, uint256 amount) internal override {
        uint256 held = TOKEN.balanceOf(address(this));
        TOKEN.forceApprove(to, amount);
        ICreditable(to).credit(amount);
        uint256 taken = held - TOKEN.balanceOf(address(this));
        if (taken != amount) revert CreditMismatch(taken, amount);
    }
}
