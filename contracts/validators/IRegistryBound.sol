// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title A contract that obeys one validator registry, permanently
/// @notice The deployment names the registry. After that no role can replace it, act in its place or stop its calls.
interface IRegistryBound {
    event RegistrySet(address indexed registry);

    error AlreadySet(address account);
    error WrongCaller(address caller, address expected);

    /// @notice Names the registry, once. ADMIN, in the deployment; reverts with `AlreadySet`. A gateway that has had an
    /// epoch reverts with `EpochsBegun`, so the gateway of a business chain never gets a registry.
    function setRegistry(address account) external;

    /// @notice The validator registry; zero if there is none.
    function registry() external view returns (address);
}
