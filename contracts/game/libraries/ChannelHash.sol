// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Channel, ChannelState} from "../IStateChannels.sol";

/// @title State channel hashes
/// @notice Computes channel IDs and the EIP-712 struct hashes of the messages that participants sign.
/// @dev `protocol/game/channel.ts` computes the same hashes in TypeScript.
library ChannelHash {
    bytes32 private constant STATE_TYPEHASH = keccak256(
        "State(bytes32 channelId,uint64 version,uint256 stake,uint256[] balances,bytes gameState)"
    );
    bytes32 private constant CLOSE_TYPEHASH = keccak256("Close(bytes32 channelId,uint64 version,uint256[] balances)");

    /// @dev Returns the channel ID, a hash of the chain ID, the contract address and the channel's parameters.
    /// @param channels Address of the `StateChannels` contract that holds the channel on chain `chainId`.
    function idOf(Channel calldata channel, uint256 chainId, address channels) internal pure returns (bytes32) {
        return keccak256(abi.encode(chainId, channels, channel));
    }

    function ofState(bytes32 channelId, ChannelState calldata state) internal pure returns (bytes32) {
        return _ofState(channelId, state, keccak256(state.gameState));
    }

    /// @notice Returns the EIP-712 struct hash of `state` with its game state replaced by `gameState`.
    function ofState(
        bytes32 channelId,
        ChannelState calldata state,
        bytes memory gameState
    ) internal pure returns (bytes32) {
        return _ofState(channelId, state, keccak256(gameState));
    }

    function ofClose(bytes32 channelId, uint64 version, uint256[] calldata balances) internal pure returns (bytes32) {
        return keccak256(abi.encode(CLOSE_TYPEHASH, channelId, version, keccak256(abi.encodePacked(balances))));
    }

    function _ofState(
        bytes32 channelId,
        ChannelState calldata state,
        bytes32 gameState
    ) private pure returns (bytes32) {
        bytes32 balances = keccak256(abi.encodePacked(state.balances));
        return keccak256(abi.encode(STATE_TYPEHASH, channelId, state.version, state.stake, balances, gameState));
    }
}
