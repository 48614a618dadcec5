// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice An account that makes the given calls, and refuses coin or makes a configured call in response.
contract OperatorMock {
    bool public rejects;
    address public callee;
    bytes public reaction;
    /// @notice True if the call in response to the last coin succeeded.
    bool public reacted;
    bytes public returnData;

    error NativeTransferRejected(uint256 value);

    receive() external payable {
        if (rejects) revert NativeTransferRejected(msg.value);
        if (callee != address(0)) (reacted, returnData) = callee.call(reaction);
    }

    function setRejects(bool value) external {
        rejects = value;
    }

    function setReaction(address to, bytes calldata data) external {
        callee = to;
        reaction = data;
    }

    function execute(address to, bytes calldata data) external payable {
        (bool success, bytes memory result) = to.call{value: msg.value}(data);
        if (success) return;
        assembly ("memory-safe") {
            revert(add(result, 0x20), mload(result))
        }
    }
}
