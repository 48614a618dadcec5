// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";

/// @title Echo
/// @notice A recipient for trying out a lane. It accepts every message that the gateway delivers, and emits it.
/// @dev It stores nothing, holds no funds and has no privileged roles. Because it accepts any sender, it is not a model
/// for a recipient that acts on its messages. Source: ERC-7786.
contract Echo is ERC7786Recipient {
    /// @notice The only gateway that can deliver messages to this contract.
    address public immutable GATEWAY;

    /// @notice Emitted for every delivered message.
    /// @param id The message's ID, which the source gateway returned when it was sent.
    /// @param sender The sender's chain and account, as an ERC-7930 address.
    /// @param payload The message's content.
    event Echoed(bytes32 indexed id, bytes sender, bytes payload);

    /// @param gateway The gateway on this chain.
    constructor(address gateway) {
        GATEWAY = gateway;
    }

    /// @dev Emits the message.
    function _processMessage(address, bytes32 id, bytes calldata sender, bytes calldata payload) internal override {
        emit Echoed(id, sender, payload);
    }

    /// @dev Accepts any sender, as long as this chain's gateway makes the call.
    function _isAuthorizedGateway(address gateway, bytes calldata) internal view override returns (bool) {
        return gateway == GATEWAY;
    }
}
