// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Registry-bound contract
/// @notice A contract with functions that only the validator registry can call. The registry's address is set once,
/// during deployment. After that, no role can replace the registry, act in its place or block its calls.
interface IRegistryBound {
    /// @notice Emitted when the validator registry is set.
    event RegistrySet(address indexed registry);

    /// @notice The address can be set only once, and is already set to `account`.
    error AlreadySet(address account);
    /// @notice Only the contract `expected` can call this function.
    error WrongCaller(address caller, address expected);

    /// @notice Sets the validator registry. This is done once, during deployment. Requires the `ADMIN` role.
    /// @dev Reverts with `AlreadySet` if a registry is already set. A gateway also reverts with `EpochsBegun` if it has
    /// ever had a signer set, so a gateway on a remote chain can never be given a registry.
    function setRegistry(address account) external;

    /// @notice Returns the validator registry, or the zero address if none is set.
    function registry() external view returns (address);
}
