// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQuorum} from "../crosschain/IQuorum.sol";
import {Rotation} from "../crosschain/types/QCP.sol";

/// @notice A validator registry without operators. It publishes any signer set, and none of its keys is ever slashed.
contract RegistryMock {
    function publish(IQuorum gateway, Rotation calldata rotation) external {
        gateway.setEpoch(rotation);
    }

    function isAccountable(uint64) external pure returns (bool) {
        return true;
    }
}
