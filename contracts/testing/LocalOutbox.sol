// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Outbox} from "../crosschain/Outbox.sol";
import {HashChain} from "../crosschain/libraries/HashChain.sol";
import {Lane, LaneStorage} from "../crosschain/types/Lane.sol";

/// @title LocalOutbox
/// @notice The real `Outbox`, which `LocalGateway` runs with `delegatecall`. Tests do not use it directly.
/// @dev `LocalGateway` cannot inherit `Outbox`, because it must keep a copy of each message and `sendMessage` is not
/// virtual. As two contracts, they also fit the size limit without the optimizer.
contract LocalOutbox is Outbox {
    /// @notice Records the acknowledgment of the oldest pending message to a chain.
    function recordResult(uint64 chainId, bytes calldata result) external {
        Lane storage lane = LaneStorage.lanes()[chainId];
        bytes32 resAcc = HashChain.extend(lane.ackAcc, keccak256(result));
        lane.ackSeq = _acknowledge(chainId, lane, lane.ackSeq + 1, resAcc, 1, result);
    }
}
