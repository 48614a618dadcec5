// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IGame} from "../../game/IGame.sol";
import {IGameAssets, ItemParams, Kind} from "../../game/IGameAssets.sol";
import {IGameRevenue} from "../../game/IGameRevenue.sol";
import {IMarketplace} from "../../game/IMarketplace.sol";
import {GameCall} from "../../game/libraries/GameCall.sol";
import {IRevenueSplitter} from "../../staking/IRevenueSplitter.sol";
import {IWorld} from "./IWorld.sol";

/// @title World
/// @notice Sells the virtual world's land parcels and user creations. See `IWorld` for the API and
/// `docs/specification/apps/world.md` for the invariants.
contract World is IWorld {
    using SafeERC20 for IERC20;

    struct Parcel {
        bytes32 digest;
        uint32 size;
        uint32 serial;
    }

    struct Creation {
        address creator;
        uint96 price;
    }

    /// @inheritdoc IWorld
    int16 public constant EDGE = 150;
    /// @inheritdoc IWorld
    uint32 public constant MAX_SCENE_BYTES = 16_384;
    /// @dev Number of parcels that can be claimed, which is the whole grid except for the central plaza at (0, 0).
    uint128 private constant PARCELS = 301 * 301 - 1;
    uint256 private constant BPS = 10_000;
    /// @dev Init code of a contract that consists of one INVALID opcode. Every registered game needs a rules
    /// contract, but the world's game is not playable, so its rules fail on every call.
    bytes private constant NO_RULES = hex"60fe_5f_53_6001_5f_f3";

    /// @inheritdoc IWorld
    IERC20 public immutable COS;
    /// @inheritdoc IWorld
    IGameAssets public immutable ASSETS;
    /// @inheritdoc IWorld
    IMarketplace public immutable MARKET;
    /// @inheritdoc IWorld
    uint256 public immutable GAME;
    /// @inheritdoc IWorld
    uint256 public immutable LAND;
    /// @inheritdoc IWorld
    uint256 public immutable LAND_PRICE;

    /// @inheritdoc IWorld
    mapping(int16 x => mapping(int16 y => Parcel)) public parcelAt;
    /// @inheritdoc IWorld
    mapping(uint256 itemId => Creation) public creationOf;
    /// @dev Serial number of the next parcel. It equals the minted amount of `LAND` plus one, and is tracked here
    /// because reading that amount from `ASSETS` costs more gas.
    uint32 private _nextSerial = 1;

    /// @notice Registers the world's game, with this contract as its developer, and defines the land item.
    /// @param cos The COS token, in which all prices are paid.
    /// @param market The marketplace. It also supplies the addresses of the asset and revenue contracts.
    /// @param landPrice The price of a parcel, in the smallest unit of COS. It cannot be changed later.
    /// @param landUri The metadata URI of the land item. It cannot be changed later.
    constructor(IERC20 cos, IMarketplace market, uint256 landPrice, string memory landUri) {
        (COS, MARKET, ASSETS, LAND_PRICE) = (cos, market, market.ASSETS(), landPrice);
        IGame rules = IGame(Create2.deploy(0, 0, NO_RULES));
        GAME = ASSETS.REGISTRY().registerGame(rules, 0, uint32(GameCall.MIN_GAS), "", 0);
        LAND = ASSETS.defineItem(GAME, ItemParams(Kind.Item, true, false, PARCELS, address(0), 0, landUri));
    }

    /// @inheritdoc IWorld
    function claim(int16 x, int16 y) external returns (uint256 id) {
        // Check
        if (x < -EDGE || x > EDGE || y < -EDGE || y > EDGE) revert OutsideWorld(x, y);
        if (_isTaken(x, y)) revert ParcelTaken(x, y);
        if (!(_isTaken(x - 1, y) || _isTaken(x + 1, y) || _isTaken(x, y - 1) || _isTaken(x, y + 1))) {
            revert NoNeighbour(x, y);
        }

        // Effect
        uint32 serial = _nextSerial++;
        parcelAt[x][y].serial = serial;
        id = LAND + serial;
        emit ParcelClaimed(x, y, id, msg.sender);

        // Interaction: the mint comes last, because it calls the caller's ERC-1155 receiver hook.
        COS.safeTransferFrom(msg.sender, address(this), LAND_PRICE);
        ASSETS.mint(msg.sender, LAND, 1);
    }

    /// @inheritdoc IWorld
    function build(int16 x, int16 y, bytes32 digest, uint32 size) external {
        // Check: an unclaimed parcel has serial 0. That token is never minted, so nobody passes the balance check.
        Parcel storage parcel = parcelAt[x][y];
        if (ASSETS.balanceOf(msg.sender, LAND + parcel.serial) == 0) revert NotParcelHolder(msg.sender);
        if (size > MAX_SCENE_BYTES) revert SceneTooLarge(size, MAX_SCENE_BYTES);

        // Effect
        (parcel.digest, parcel.size) = (digest, size);
        emit ParcelBuilt(x, y, msg.sender, digest, size);
    }

    /// @inheritdoc IWorld
    function publish(
        string calldata uri,
        uint128 cap,
        bool bound,
        uint16 royaltyBps,
        uint96 price
    ) external returns (uint256 itemId) {
        // Interaction: this call comes first because it assigns the item ID. It runs no untrusted code.
        itemId = ASSETS.defineItem(GAME, ItemParams(Kind.Item, false, bound, cap, msg.sender, royaltyBps, uri));

        // Effect
        creationOf[itemId] = Creation(msg.sender, price);
        emit CreationPriced(itemId, msg.sender, price);
    }

    /// @inheritdoc IWorld
    function setPrice(uint256 itemId, uint96 price) external {
        // Check
        Creation storage creation = creationOf[itemId];
        if (msg.sender != creation.creator) revert NotTheCreator(msg.sender, creation.creator);

        // Effect
        creation.price = price;
        emit CreationPriced(itemId, msg.sender, price);
    }

    /// @inheritdoc IWorld
    function buy(uint256 itemId, uint256 maxPrice) external {
        // Check
        Creation memory creation = creationOf[itemId];
        if (creation.price == 0) revert NotForSale(itemId);
        if (creation.price > maxPrice) revert PriceAboveLimit(creation.price, maxPrice);

        // Effect
        uint256 fee = (uint256(creation.price) * MARKET.feeBps()) / BPS;
        emit CreationBought(itemId, msg.sender, creation.price, fee);

        // Interaction: the mint comes last, because it calls the caller's ERC-1155 receiver hook.
        COS.safeTransferFrom(msg.sender, address(this), creation.price);
        COS.safeTransfer(creation.creator, creation.price - fee);
        ASSETS.mint(msg.sender, itemId, 1);
    }

    /// @inheritdoc IWorld
    function creditRevenue() external {
        // Keep one wei, because a zero balance would cost the next buyer 17,100 more gas.
        uint256 amount = Math.saturatingSub(COS.balanceOf(address(this)), 1);
        IGameRevenue revenue = MARKET.REVENUE();
        COS.forceApprove(address(revenue), amount);
        revenue.credit(GAME, address(COS), amount);
    }

    /// @inheritdoc IWorld
    function payTreasury(address token) external {
        IRevenueSplitter splitter = MARKET.SPLITTER();
        splitter.withdraw(token, splitter.treasury());
    }

    function _isTaken(int16 x, int16 y) private view returns (bool) {
        return (x == 0 && y == 0) || parcelAt[x][y].serial != 0;
    }
}
