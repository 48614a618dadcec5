// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title The part of a Safe that its savings module calls
/// @notice The same in Safe 1.4.1 and 1.5.0.
interface ISafe {
    /// @notice Has the Safe make a call. Only an enabled module may call.
    /// @param operation 0 for a call, 1 for a delegate call.
    function execTransactionFromModuleReturnData(
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation
    ) external returns (bool success, bytes memory returnData);

    /// @notice Replaces an owner. Only the Safe may call.
    /// @param prevOwner The owner before `oldOwner` in `getOwners`, or the address 1.
    function swapOwner(address prevOwner, address oldOwner, address newOwner) external;

    /// @notice The owners, in the order of the Safe's list.
    function getOwners() external view returns (address[] memory);

    /// @notice True for an owner.
    function isOwner(address owner) external view returns (bool);
}
