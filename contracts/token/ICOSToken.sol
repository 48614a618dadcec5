// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice Amount of COS that one vault receives at deployment.
/// @param amount Wei of COS: 10^18 are one COS.
struct COSAllocation {
    address vault;
    uint256 amount;
}

/// @title Cosmicbyte (COS): a fixed supply of a billion, minted at deployment
/// @notice ERC-20, ERC-2612 permits, ERC-5805 votes on a timestamp clock (ERC-6372). It has no owner, no pause, no
/// further minting and no burning. `constructor(COSAllocation[5] table)`: ecosystem, code contributors, advisors, early
/// investors, airdrop; each is its own delegate from the start. Source: COS paper (token distribution).
interface ICOSToken {
    /// @dev The table's amounts must sum to the supply exactly.
    error AllocationSumMismatch(uint256 sum, uint256 supply);

    // solhint-disable func-name-mixedcase
    /// @notice Total supply, for good: 1,000,000,000 COS, in wei.
    function SUPPLY() external view returns (uint256);
}
