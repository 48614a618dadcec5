// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQSCFactory} from "../../qsc/IQSCFactory.sol";

/// @notice One beneficiary's share of a new token. If `start`, `duration` and `cliff` are all zero, the tokens go
/// directly to the beneficiary. Otherwise they go to a `Vesting` wallet.
/// @param label A name for the allocation, at most 40 bytes long.
/// @param beneficiary The account that ultimately receives the tokens. It must not be the zero address.
/// @param amount The amount in the token's smallest unit. It must not be zero.
/// @param start The Unix time at which vesting starts.
/// @param duration The number of seconds over which the amount vests linearly. With 0, all of it vests at `start`.
/// @param cliff The number of seconds after `start` before anything is released, at most `duration`.
struct Allocation {
    string label;
    address beneficiary;
    uint208 amount;
    uint40 start;
    uint40 duration;
    uint40 cliff;
}

/// @title Token distributions
/// @notice Lets the issuer of a new bridgeable ERC-20 token (QSC) publish how the token will be allocated, and creates
/// a vesting wallet for each locked allocation.
///
/// The issuer first calls `declare`, which creates the wallets empty. It then calls `QSCFactory.createQSC` with the
/// resulting holders as the initial holdings, which creates the token and funds all allocations in one transaction.
/// @dev Nothing forces the issuer to follow its declaration. To verify one, compare it with the `Issued` events of the
/// transaction that created the token. This contract holds no tokens and has no roles. Source: CHAOS paper (4.1, 5.2).
interface IDistributions {
    /// @notice Emitted when an issuer declares a distribution, which replaces any earlier one for the token.
    /// @param token The address at which the token will be created.
    /// @param holders The account to mint each allocation to, which is its vesting wallet or, if it is not locked, its
    /// beneficiary.
    event DistributionDeclared(
        address indexed token,
        address indexed issuer,
        Allocation[] allocations,
        address[] holders
    );

    /// @notice The list of allocations is empty, or has more than `max` entries.
    error AllocationCountOutOfRange(uint256 count, uint256 max);
    /// @notice The allocation at `index` has a zero beneficiary, a zero amount, or a label longer than 40 bytes.
    error InvalidAllocation(uint256 index);

    /// @notice Declares the distribution of a token that the caller will create with this chain as its origin chain.
    /// Only an issuer with a valid certificate in the factory can call this. It can declare again until the symbol is
    /// taken.
    /// @dev Reverts with `NotCertified` if the caller has no valid certificate, and with `SymbolTaken` if a token with
    /// this symbol exists. Reverts with `AllocationCountOutOfRange` or `InvalidAllocation` if the list is invalid, and
    /// with `InvalidCliffDuration` if a cliff is longer than its duration.
    /// @param symbol The symbol of the future token, which together with the caller determines the token's address.
    /// @param allocations The allocations, 1 to 16 of them.
    function declare(string calldata symbol, Allocation[] calldata allocations) external;

    /// @notice Returns the vesting wallets of the token's latest declaration, in the order of its locked allocations. A
    /// listed wallet has not necessarily been funded.
    function walletsOf(address token) external view returns (address[] memory);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the factory that certifies issuers and creates their tokens.
    function FACTORY() external view returns (IQSCFactory);
}
