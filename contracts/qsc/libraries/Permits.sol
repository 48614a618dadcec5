// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";

/// @notice An ERC-2612 signature by the caller, which approves the called contract for exactly the amount in the call.
/// @param deadline Last Unix time at which the signature is valid.
struct Permit {
    uint256 deadline;
    uint8 v;
    bytes32 r;
    bytes32 s;
}

/// @title Permits
/// @notice Lets a function accept an ERC-2612 permit, so that approving and spending take one transaction.
library Permits {
    /// @notice Submits the caller's permit to approve this contract for `amount` of `token`.
    /// @dev A failing permit is ignored, because anyone can submit it first and some tokens do not support permits. If
    /// the allowance is insufficient, the transfer that follows reverts.
    function approve(Permit calldata permit, IERC20 token, uint256 amount) internal {
        try
            IERC20Permit(address(token)).permit(
                msg.sender,
                address(this),
                amount,
                permit.deadline,
                permit.v,
                permit.r,
                permit.s
            )
        {} catch {}
    }
}
