// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IGameAssets} from "../game/IGameAssets.sol";
import {IMarketplace} from "../game/IMarketplace.sol";

/// @title Land and works of the world
/// @notice Parcels and works are items of `GameAssets`, in one game whose developer is this contract for ever. Amounts
/// are wei of COS, which the payer has approved. It has no roles. Source: Cosmos Cyber Reality paper (land, models,
/// entrance fees, paid unlock).
interface IWorld {
    /// @dev `id` is the parcel's id in `GameAssets`.
    event ParcelClaimed(int16 indexed x, int16 indexed y, uint256 indexed id, address holder);
    event ParcelBuilt(int16 indexed x, int16 indexed y, address indexed holder, bytes32 digest, uint32 size);
    /// @dev Also at the publication.
    event WorkPriced(uint256 indexed itemId, address indexed maker, uint96 price);
    /// @dev The maker has got `price - fee`.
    event WorkBought(uint256 indexed itemId, address indexed buyer, uint256 price, uint256 fee);

    error OutsideWorld(int16 x, int16 y);
    error ParcelTaken(int16 x, int16 y);
    /// @dev The parcel shares no side with a claimed one or with the plaza.
    error NoNeighbour(int16 x, int16 y);
    error NotParcelHolder(address caller);
    error SceneTooLarge(uint32 size, uint32 max);
    error NotTheMaker(address caller, address maker);
    error NotForSale(uint256 itemId);
    error PriceAboveLimit(uint256 price, uint256 limit);

    /// @notice Mints a free parcel to the caller for `LAND_PRICE`. It must share a side with a claimed one, or with the
    /// plaza at (0, 0), which is never claimed. Anyone may call; a contract must accept ERC-1155 tokens.
    /// @return id The parcel's id in `GameAssets`.
    function claim(int16 x, int16 y) external returns (uint256 id);

    /// @notice Names the parcel's scene, which stays after a transfer. Holder of the parcel only.
    /// @param digest SHA-256 of the scene's file.
    /// @param size Bytes of that file, at most `MAX_SCENE_BYTES`; 0 empties the parcel.
    function build(int16 x, int16 y, bytes32 digest, uint32 size) external;

    /// @notice Defines a work, such as a model, a wearable or a ticket, with the caller as its maker. Only its price can
    /// change later. Anyone may call; reverts as `IGameAssets.defineItem`.
    /// @param uri URI of its metadata.
    /// @param cap Most pieces ever sold.
    /// @param bound True if a buyer cannot pass a piece on.
    /// @param royaltyBps The maker's part of each resale.
    /// @param price Price of a piece; 0 if it is not for sale yet.
    function publish(
        string calldata uri,
        uint128 cap,
        bool bound,
        uint16 royaltyBps,
        uint96 price
    ) external returns (uint256 itemId);

    /// @notice Changes a work's price; 0 ends the sale. Maker of the work only.
    function setPrice(uint256 itemId, uint96 price) external;

    /// @notice Mints one piece of a work to the caller, and pays its maker the price less the market's fee, which is
    /// rounded down. Anyone may call; reverts with `ItemCapExceeded` once all are sold.
    /// @param maxPrice Highest price that the caller accepts.
    function buy(uint256 itemId, uint256 maxPrice) external;

    /// @notice Credits the prices of land and the fees as the game's revenue, but for one wei. Anyone may call; reverts
    /// if there is no more.
    function creditRevenue() external;

    /// @notice Pays the developer's share of the game's revenue to the splitter's treasury. Anyone may call; reverts
    /// as `IPayouts.withdraw`.
    /// @param token An ERC-20, or zero for BNB.
    function payTreasury(address token) external;

    /// @notice A parcel's scene, and its serial: its id is `LAND + serial`. All are zero for a free one.
    function parcelAt(int16 x, int16 y) external view returns (bytes32 digest, uint32 size, uint32 serial);

    /// @notice A work's maker and price; zero for any other item.
    function workOf(uint256 itemId) external view returns (address maker, uint96 price);

    // solhint-disable func-name-mixedcase
    /// @notice The token of all prices.
    function COS() external view returns (IERC20);

    /// @notice The contract of all items.
    function ASSETS() external view returns (IGameAssets);

    /// @notice The market, whose fee works pay too.
    function MARKET() external view returns (IMarketplace);

    /// @notice Number of the world's game in `GameRegistry`.
    function GAME() external view returns (uint256);

    /// @notice Item id of land.
    function LAND() external view returns (uint256);

    /// @notice Price of a parcel.
    function LAND_PRICE() external view returns (uint256);

    /// @notice Highest coordinate, and the negative of the lowest.
    function EDGE() external view returns (int16);

    /// @notice Largest scene, in bytes.
    function MAX_SCENE_BYTES() external view returns (uint32);
}
