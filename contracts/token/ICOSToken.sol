// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The share of the COS supply that one vault or vesting wallet receives at deployment.
/// @dev `amount` is in wei: 10^18 wei are one COS.
struct COSAllocation {
    address vault;
    uint256 amount;
}

/// @title Cosmicbyte (COS)
/// @notice An ERC-20 token with ERC-2612 permits. Its whole supply of one billion COS is minted at deployment. The token
/// has no owner, cannot be paused, and can be neither minted again nor burned.
///
/// The token does not track voting power. Only COS that is staked in `COSStaking` or delegated to a validator in
/// `Delegation` can vote, and those contracts keep the checkpoints.
/// @dev Source: COS paper (token distribution).
interface ICOSToken {
    /// @notice The allocations passed to the constructor do not add up to exactly `SUPPLY`.
    error AllocationSumMismatch(uint256 sum, uint256 supply);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the fixed total supply of 1,000,000,000 COS, in wei.
    function SUPPLY() external view returns (uint256);
}
