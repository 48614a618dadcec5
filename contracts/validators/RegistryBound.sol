// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRegistryBound} from "./IRegistryBound.sol";

/// @title RegistryBound
/// @notice Base contract that stores the validator registry's address, which can be set only once, and provides the
/// `onlyRegistry` modifier. See `IRegistryBound`.
/// @dev The inheriting contract implements `setRegistry` with access control, and calls `_setRegistry`.
abstract contract RegistryBound is IRegistryBound {
    /// @inheritdoc IRegistryBound
    address public registry;

    modifier onlyRegistry() {
        _requireRegistry();
        _;
    }

    function _setRegistry(address account) internal {
        if (registry != address(0)) revert AlreadySet(registry);
        registry = account;
        emit RegistrySet(account);
    }

    function _requireRegistry() internal view {
        if (msg.sender != registry) revert WrongCaller(msg.sender, registry);
    }
}
