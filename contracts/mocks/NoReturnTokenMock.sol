// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A token whose transfers return the configured data: nothing, a word, a short word, or a lot.
contract NoReturnTokenMock {
    bytes public returnData;
    bool public reverts;

    function setReturnData(bytes calldata value, bool reverting) external {
        (returnData, reverts) = (value, reverting);
    }

    function transfer(address, uint256) external view returns (bool) {
        bytes memory result = returnData;
        bool fails = reverts;
        assembly ("memory-safe") {
            if fails {
                revert(add(result, 32), mload(result))
            }
            return(add(result, 32), mload(result))
        }
    }
}
