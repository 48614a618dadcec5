// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786Recipient} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {MessageId} from "../crosschain/types/MessageId.sol";

/// @notice A recipient that sends each payload back to its sender twice, and pays the fees from its own balance.
contract ReplierMock is IERC7786Recipient {
    /// @notice True if it reverts after it has sent the replies.
    bool public isRejecting;

    error Rejected();

    receive() external payable {}

    /// @inheritdoc IERC7786Recipient
    function receiveMessage(
        bytes32 receiveId,
        bytes calldata sender,
        bytes calldata payload
    ) external payable returns (bytes4) {
        IOutbox gateway = IOutbox(msg.sender);
        uint256 fee = gateway.quote(MessageId.wrap(receiveId).sourceChainId(), payload.length, 200_000);
        gateway.sendMessage{value: fee}(sender, payload, new bytes[](0));
        gateway.sendMessage{value: fee}(sender, payload, new bytes[](0));
        if (isRejecting) revert Rejected();
        return IERC7786Recipient.receiveMessage.selector;
    }

    function setRejecting(bool value) external {
        isRejecting = value;
    }
}
