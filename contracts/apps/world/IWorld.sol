// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IGameAssets} from "../../game/IGameAssets.sol";
import {IMarketplace} from "../../game/IMarketplace.sol";

/// @title Virtual world land and creations
/// @notice Sells the land of the virtual world and the creations that users publish for it. The land is a square grid
/// of parcels around a central plaza at (0, 0). A parcel's holder chooses its scene, a file that describes what
/// stands on the parcel. A creation (`Work` in the code) is an item such as a 3D model, a wearable or a ticket.
///
/// Parcels and creations are ordinary `GameAssets` tokens, so they can be traded like any other game item. They
/// belong to a dedicated game whose developer is permanently this contract.
/// @dev Prices are in the smallest unit of COS, and the buyer must approve them to this contract first. The contract
/// has no administrator or roles. If the guardian retires the world's game, claiming, publishing and buying stop
/// permanently.
///
/// Source: Cosmos Cyber Reality paper (land, models, entrance fees, paid unlock).
interface IWorld {
    /// @notice Emitted when an unclaimed parcel is bought.
    /// @param id The parcel's token ID in `GameAssets`.
    event ParcelClaimed(int16 indexed x, int16 indexed y, uint256 indexed id, address holder);
    /// @notice Emitted when a parcel's holder sets or clears its scene.
    event ParcelBuilt(int16 indexed x, int16 indexed y, address indexed holder, bytes32 digest, uint32 size);
    /// @notice Emitted when a creation is published and whenever its creator sets its price.
    event CreationPriced(uint256 indexed itemId, address indexed creator, uint96 price);
    /// @notice Emitted when one unit of a creation is bought. The creator receives `price - fee`.
    event CreationBought(uint256 indexed itemId, address indexed buyer, uint256 price, uint256 fee);

    /// @notice A coordinate is outside the range from `-EDGE` to `EDGE`.
    error OutsideWorld(int16 x, int16 y);
    /// @notice The parcel has already been claimed, or it is the plaza.
    error ParcelTaken(int16 x, int16 y);
    /// @notice The parcel does not share a side with a claimed parcel or with the plaza.
    error NoNeighbour(int16 x, int16 y);
    /// @notice The caller does not hold the parcel's token, or the parcel is unclaimed.
    error NotParcelHolder(address caller);
    /// @notice The scene's size exceeds `MAX_SCENE_BYTES`.
    error SceneTooLarge(uint32 size, uint32 max);
    /// @notice The caller is not the creator of this creation.
    error NotTheCreator(address caller, address creator);
    /// @notice The creation's price is zero, or the item is not a creation.
    error NotForSale(uint256 itemId);
    /// @notice The creation's current price is higher than the buyer's `maxPrice`.
    error PriceAboveLimit(uint256 price, uint256 limit);

    /// @notice Buys an unclaimed parcel for `LAND_PRICE` and mints it to the caller. Anyone can call this. The parcel
    /// must share a side with a claimed parcel or with the plaza at (0, 0), which cannot be claimed itself.
    /// @dev Reverts with `OutsideWorld`, `ParcelTaken` or `NoNeighbour` if the parcel is not available. A caller that
    /// is a contract must accept ERC-1155 tokens.
    /// @return id The parcel's token ID in `GameAssets`.
    function claim(int16 x, int16 y) external returns (uint256 id);

    /// @notice Sets a parcel's scene. Only the parcel's holder can call this. The scene stays in place when the
    /// parcel is transferred.
    /// @dev Reverts with `NotParcelHolder` for any other caller, and with `SceneTooLarge` above the size limit.
    /// @param digest The SHA-256 digest of the scene file, which is stored off chain.
    /// @param size The file's size in bytes, at most `MAX_SCENE_BYTES`. Pass 0 to clear the parcel.
    function build(int16 x, int16 y, bytes32 digest, uint32 size) external;

    /// @notice Publishes a creation as a new stackable item, with the caller as its creator. Anyone can call this.
    /// Only the price can be changed afterwards.
    /// @dev Reverts under the same conditions as `IGameAssets.defineItem`.
    /// @param uri The creation's metadata URI.
    /// @param cap Maximum number of units that can ever be sold.
    /// @param bound True to make the item soulbound, so that buyers cannot transfer it.
    /// @param royaltyBps The creator's royalty on each resale, in basis points.
    /// @param price The price of one unit, or 0 if the creation is not for sale yet.
    /// @return itemId The creation's item ID in `GameAssets`.
    function publish(
        string calldata uri,
        uint128 cap,
        bool bound,
        uint16 royaltyBps,
        uint96 price
    ) external returns (uint256 itemId);

    /// @notice Sets a creation's price. A price of 0 takes it off sale. Only its creator can call this.
    /// @dev Reverts with `NotTheCreator` for any other caller.
    function setPrice(uint256 itemId, uint96 price) external;

    /// @notice Buys one unit of a creation and mints it to the caller. Anyone can call this. The creator receives the
    /// price minus a fee at the marketplace's current rate. The fee is rounded down.
    /// @dev Reverts with `NotForSale` if the price is zero, with `PriceAboveLimit` if it exceeds `maxPrice`, and with
    /// `ItemCapExceeded` if the creation is sold out.
    /// @param maxPrice The highest price that the caller accepts. It protects against a last-minute price change.
    function buy(uint256 itemId, uint256 maxPrice) external;

    /// @notice Forwards the COS collected from land sales and fees to the revenue splitter, as revenue of the world's
    /// game. Anyone can call this.
    /// @dev One wei of COS stays in the contract to save gas for the next buyer. Reverts with `NothingReceived` if
    /// the balance is no larger than that.
    function creditRevenue() external;

    /// @notice Withdraws this contract's share of the revenue, which it earns as the game's developer, from the
    /// revenue splitter to the splitter's treasury. Anyone can call this.
    /// @dev Reverts under the same conditions as `IPayouts.withdraw`.
    /// @param token An ERC-20 token, or the zero address for BNB.
    function payTreasury(address token) external;

    /// @notice Returns the digest and size of a parcel's scene, and the parcel's serial number. Its token ID is
    /// `LAND + serial`. All values are zero for an unclaimed parcel.
    function parcelAt(int16 x, int16 y) external view returns (bytes32 digest, uint32 size, uint32 serial);

    /// @notice Returns a creation's creator and price. Both are zero if the item is not a creation.
    function creationOf(uint256 itemId) external view returns (address creator, uint96 price);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the COS token, in which all prices are paid.
    function COS() external view returns (IERC20);

    /// @notice Returns the ERC-1155 contract in which parcels and creations are minted.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Returns the marketplace, whose fee rate also applies to `buy`.
    function MARKET() external view returns (IMarketplace);

    /// @notice Returns the ID of the world's game in `GameRegistry`.
    function GAME() external view returns (uint256);

    /// @notice Returns the ID of the land item in `GameAssets`. Each parcel is a unique token of this item.
    function LAND() external view returns (uint256);

    /// @notice Returns the price of an unclaimed parcel, in the smallest unit of COS.
    function LAND_PRICE() external view returns (uint256);

    /// @notice Returns the largest coordinate. Both `x` and `y` range from `-EDGE` to `EDGE`, inclusive.
    function EDGE() external view returns (int16);

    /// @notice Returns the maximum size of a scene file, in bytes.
    function MAX_SCENE_BYTES() external view returns (uint32);
}
