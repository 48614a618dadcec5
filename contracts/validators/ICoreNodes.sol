// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Validator collateral
/// @notice The functions of `NodeStaking` that the validator registry uses to manage collateral. A validator's
/// collateral is the principal of a core node, which is a staking position of 100 BNB on BSC. It is confiscated if the
/// validator is proven to have signed a conflicting or invalid statement.
interface ICoreNodes {
    /// @notice Binds the core node `position` as the collateral of `operator`. Only the registry can call this.
    /// @dev Reverts unless the position is a core node that `operator` owns, is in the `Held` state and is not already
    /// bound. See `INodeStaking.bind` for the errors.
    function bind(address operator, uint256 position) external;

    /// @notice Starts the 15-day unbonding period of the operator's collateral, during which it cannot be withdrawn.
    /// Only the registry can call this.
    function unbind(address operator) external;

    /// @notice Confiscates the operator's whole collateral, even if it has been unbound. Only the registry can call
    /// this.
    /// @dev Reverts if the collateral was already withdrawn or slashed.
    /// @return amount The confiscated amount, in wei of BNB.
    function slash(address operator) external returns (uint256 amount);

    /// @notice Returns the core node that is, or last was, the operator's collateral.
    /// @return position The ID of the position, or 0 if there never was one. It follows renewals, and remains set after
    /// `unbind`.
    /// @return bondedUntil The Unix time at which unbonding ends, or `type(uint64).max` while the position is bound.
    function depositOf(address operator) external view returns (uint256 position, uint64 bondedUntil);

    /// @notice Returns the BNB held for `position` in wei, or 0 once it has been withdrawn, renewed or slashed.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice Returns true if `account` was listed at deployment as a genesis operator. These operators need no
    /// admission vote, so their keys can form the first signer set.
    function isGenesisOperator(address account) external view returns (bool);
}
