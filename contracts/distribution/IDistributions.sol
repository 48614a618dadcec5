// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQSCFactory} from "../qsc/IQSCFactory.sol";

/// @notice One row of a token's distribution. If all three times are zero, the beneficiary gets the amount at once;
/// otherwise a `Vesting` wallet does.
/// @param label Name of the row, at most 40 bytes.
/// @param amount In the token's smallest unit.
/// @param start Unix second from which the amount vests.
/// @param duration Seconds over which it vests evenly; 0: all of it at the start.
/// @param cliff Seconds after the start before which nothing is released; at most `duration`.
struct Allocation {
    string label;
    address beneficiary;
    uint208 amount;
    uint40 start;
    uint40 duration;
    uint40 cliff;
}

/// @title Distributions: the allocations of application tokens, and their vesting wallets
/// @notice An issuer declares a distribution, which creates empty wallets. Then `QSCFactory.createQSC`, with the
/// holders as its holdings, creates the token and fills all allocations in one transaction. A declaration alone is the
/// issuer's word: compare it with the `Issued` events of that transaction. This contract holds no tokens and has no
/// roles. Source: CHAOS paper (4.1, 5.2).
interface IDistributions {
    /// @dev Replaces the token's earlier declaration. `holders` has each allocation's wallet, or its beneficiary.
    event DistributionDeclared(
        address indexed token,
        address indexed issuer,
        Allocation[] allocations,
        address[] holders
    );

    error AllocationCountOutOfRange(uint256 count, uint256 most);
    /// @dev The allocation has no beneficiary, no amount, or too long a label.
    error InvalidAllocation(uint256 index);

    /// @notice Declares the distribution of the token that the caller will create with this chain as its home. Certified
    /// issuers only, until the symbol is taken. Reverts with `NotCertified`, `SymbolTaken`,
    /// `AllocationCountOutOfRange`, `InvalidAllocation` and `InvalidCliffDuration`.
    /// @param allocations 1 to 16.
    function declare(string calldata symbol, Allocation[] calldata allocations) external;

    /// @notice Vesting wallets of the token's last declaration, in its order.
    function walletsOf(address token) external view returns (address[] memory);

    // solhint-disable func-name-mixedcase
    /// @notice Factory that certifies the issuers and creates the tokens.
    function FACTORY() external view returns (IQSCFactory);
}
