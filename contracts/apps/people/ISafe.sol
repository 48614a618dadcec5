// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Safe
/// @notice The functions of a Safe multisig wallet that `SavingsModule` calls. They are the same in Safe 1.4.1 and
/// 1.5.0.
interface ISafe {
    /// @notice Executes a transaction from the Safe, and returns its success flag and return data. Only an enabled
    /// module can call this.
    /// @param operation 0 for a call, or 1 for a delegate call.
    function execTransactionFromModuleReturnData(
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation
    ) external returns (bool success, bytes memory returnData);

    /// @notice Replaces `oldOwner` with `newOwner`. Only the Safe itself can call this.
    /// @param prevOwner The owner that precedes `oldOwner` in `getOwners`, or `address(1)` if `oldOwner` is the first.
    function swapOwner(address prevOwner, address oldOwner, address newOwner) external;

    /// @notice Returns the Safe's owners, in the order of its linked list.
    function getOwners() external view returns (address[] memory);

    /// @notice Returns true if the account is an owner of the Safe.
    function isOwner(address owner) external view returns (bool);
}
