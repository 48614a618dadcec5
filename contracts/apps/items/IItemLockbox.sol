// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGameAssets} from "../../game/IGameAssets.sol";
import {IItemBridge} from "./IItemBridge.sol";

/// @title Item lockbox
/// @notice The home chain's end of the item bridge (see `IItemBridge`). It keeps `GameAssets` tokens locked while
/// they are on a remote chain.
/// @dev Each linked chain has its own `ItemCustody` contract, so a chain can unlock only the tokens that were sent to
/// it. Direct transfers and mints to the lockbox revert. Use `send` instead.
interface IItemLockbox is IItemBridge {
    /// @notice Permanently links a remote chain and deploys its `ItemCustody`. Requires the `LANE_ADMIN` role.
    /// @dev Reverts with `InvalidLink` for a zero counterpart or this chain's own ID, and with
    /// `ItemChainAlreadyLinked` if the chain is already linked.
    /// @param counterpart The address of the `BridgedItems` contract on the remote chain.
    function link(uint64 chainId, address counterpart) external;

    /// @notice Sends an item's current metadata URI and royalty to a linked chain, so that wallets and marketplaces
    /// there can read them. Anyone can call this. `msg.value` must equal the quote from `describeFee`.
    /// @dev Reverts with `UnknownAsset` for an undefined item, and with `ItemChainNotLinked` for an unlinked chain.
    /// @param id The item ID, or the ID of any of the item's tokens.
    /// @param gasLimit Gas for storing the description on the target chain. Values below 250,000 plus 750 for each byte
    /// of the URI are raised to that amount, so 0 selects the default.
    /// @return sendId The gateway's ID of the message.
    function describe(uint64 chainId, uint256 id, uint256 gasLimit) external payable returns (bytes32 sendId);

    /// @notice Returns the current fee for `describe`, in wei. The fee increases with the length of the item's URI.
    function describeFee(uint64 chainId, uint256 id, uint256 gasLimit) external view returns (uint256);

    /// @notice Returns how many units of `id` are locked for a remote chain. This covers tokens that exist on that
    /// chain, tokens in transit, and failed transfers that have not been reclaimed yet.
    function locked(uint64 chainId, uint256 id) external view returns (uint256);

    /// @notice Returns the address of the `ItemCustody` contract that holds the tokens locked for a remote chain. The
    /// address is computed with CREATE2 and has no code until the chain is linked.
    function custodyOf(uint64 chainId) external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the ERC-1155 contract whose tokens the lockbox bridges.
    function ASSETS() external view returns (IGameAssets);
}
