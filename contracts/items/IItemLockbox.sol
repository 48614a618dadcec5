// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGameAssets} from "../game/IGameAssets.sol";
import {IItemBridge} from "./IItemBridge.sol";

/// @title The home chain's end of the bridge for items
/// @notice Holds the pieces that are on other chains. A chain can unlock only what was sent to it. Plain transfers and
/// mints to the lockbox are refused.
interface IItemLockbox is IItemBridge {
    /// @notice Names the `BridgedItems` of another chain (InvalidLink), for good (ItemChainAlreadyLinked). Restricted.
    function link(uint64 chainId, address counterpart) external;

    /// @notice Copies an item's present URI and royalty to a linked chain, for wallets and markets there. Anyone may
    /// call; the value of the call must be `describeFee`.
    /// @param id The item, or any of its pieces.
    function describe(uint64 chainId, uint256 id) external payable returns (bytes32 sendId);

    /// @notice Current fee of `describe`, in wei. It grows with the URI.
    function describeFee(uint64 chainId, uint256 id) external view returns (uint256);

    /// @notice Pieces that are locked for a chain: those that exist there, are under way, or wait for their reclaim.
    function locked(uint64 chainId, uint256 id) external view returns (uint256);

    /// @notice The `ItemCustody` that holds the pieces of a linked chain.
    function custodyOf(uint64 chainId) external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice The items that it locks.
    function ASSETS() external view returns (IGameAssets);
}
