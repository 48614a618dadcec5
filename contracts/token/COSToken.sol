// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {COSAllocation, ICOSToken} from "./ICOSToken.sol";

/// @title COSToken
/// @notice The COS token: an ERC-20 token with permits and a fixed supply. See `ICOSToken`.
contract COSToken is ICOSToken, ERC20, ERC20Permit {
    /// @inheritdoc ICOSToken
    uint256 public constant SUPPLY = 1_000_000_000e18;

    /// @notice Mints the whole supply. Reverts with `AllocationSumMismatch` unless the allocations add up to `SUPPLY`.
    /// @param table The allocations of the ecosystem, code contributors, advisors, early investors and the airdrop.
    constructor(COSAllocation[5] memory table) ERC20("Cosmicbyte", "COS") ERC20Permit("Cosmicbyte") {
        uint256 sum = 0;
        for (uint256 i = 0; i < table.length; ++i) {
            sum += table[i].amount;
            _mint(table[i].vault, table[i].amount);
        }
        if (sum != SUPPLY) revert AllocationSumMismatch(sum, SUPPLY);
    }
}
