// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC2981} from "@openzeppelin/contracts/interfaces/IERC2981.sol";
import {IERC1155MetadataURI} from "@openzeppelin/contracts/token/ERC1155/extensions/IERC1155MetadataURI.sol";
import {IGameRegistry} from "./IGameRegistry.sol";

/// @notice Characters wear equipment; items do neither.
enum Kind {
    Character,
    Item,
    Equipment
}

/// @notice Definition of an item.
/// @param unique True if each piece has its own id and serial; otherwise all pieces share one id. Characters are
/// unique.
/// @param bound True if pieces cannot be transferred, only burned.
/// @param cap Maximum number of pieces ever minted, burned ones included; never changes. Above zero.
/// @param royaltyReceiver Gets `royaltyBps` of each sale; zero only if that is zero.
/// @param royaltyBps At most `MAX_ROYALTY_BPS`; can only be lowered later.
/// @param uri URI of its metadata; clients replace `{id}` as in ERC-1155.
struct ItemParams {
    Kind kind;
    bool unique;
    bool bound;
    uint128 cap;
    address royaltyReceiver;
    uint16 royaltyBps;
    string uri;
}

/// @notice An item as stored. Its supply is `minted - burned`.
struct Item {
    uint128 cap;
    uint128 minted;
    uint128 burned;
    uint16 royaltyBps;
    address royaltyReceiver;
    string uri;
}

/// @notice A property of an item or a piece: see `AttributeKey`.
struct Attribute {
    bytes32 key;
    bytes32 value;
}

/// @notice A mint that the game's developer or an operator has signed.
/// @param to Receives the pieces, no matter who redeems the voucher.
/// @param nonce Can be used once per game; consecutive nonces cost less gas.
/// @param expiry Unix seconds from which the voucher is void.
struct MintVoucher {
    address to;
    uint256 itemId;
    uint256 amount;
    uint256 nonce;
    uint256 expiry;
}

/// @title Assets of all games: ERC-1155 tokens
/// @notice Amounts are whole pieces. An id contains its game: see `AssetId`. The game's developer and operators
/// (`IGameRegistry`) define, mint and change its items. Only holders, and accounts that they approved, can transfer
/// assets. Source: COS paper (characters, items and equipment as assets of players), ERC-1155, ERC-2981, ERC-4906,
/// ERC-5192.
interface IGameAssets is IERC1155MetadataURI, IERC2981 {
    event ItemDefined(
        uint256 indexed gameId,
        uint256 indexed itemId,
        Kind kind,
        bool unique,
        bool bound,
        uint128 cap,
        string uri
    );
    event RoyaltySet(uint256 indexed itemId, address receiver, uint16 bps);
    event AttributeSet(uint256 indexed id, bytes32 indexed key, bytes32 value);
    /// @dev ERC-4906, for one id.
    event MetadataUpdate(uint256 tokenId);
    /// @dev ERC-4906, for all ids in the range.
    event BatchMetadataUpdate(uint256 fromTokenId, uint256 toTokenId);
    /// @dev ERC-5192: `tokenId` can never be transferred. Emitted once for a stackable item, at its definition.
    event Locked(uint256 tokenId);
    event VoucherRedeemed(uint256 indexed gameId, uint256 indexed nonce, address signer);
    event VoucherVoided(uint256 indexed gameId, uint256 indexed nonce);
    event ConsentSet(address indexed holder, uint256 indexed gameId, bool given);
    event Equipped(uint256 indexed character, uint256 indexed slot, uint256 indexed piece, address holder);
    event Unequipped(uint256 indexed character, uint256 indexed slot, uint256 indexed piece, address by);
    event Consumed(uint256 indexed gameId, address indexed holder, uint256[] ids, uint256[] amounts);

    error NotAContract(address account);
    /// @dev The caller or the voucher's signer is neither the game's developer nor one of its operators.
    error NotAuthorizedForGame(uint256 gameId, address account);
    error UnknownAsset(uint256 id);
    error AssetOfOtherGame(uint256 id, uint256 gameId);

    error CharacterNotUnique();
    error ZeroCap();
    error RoyaltyTooHigh(uint256 bps, uint256 max);
    error RoyaltyReceiverMissing(uint256 bps);
    error AttributeKeyMalformed(bytes32 key);
    error AttributeValueMalformed(bytes32 key, bytes32 value);

    error MintsNothing(uint256 itemId);
    /// @dev `left` pieces can still be minted.
    error ItemCapExceeded(uint256 itemId, uint256 amount, uint256 left);
    error VoucherExpired(uint256 timestamp, uint256 expiry);
    error VoucherUsed(uint256 gameId, uint256 nonce);
    error VoucherNotSigned(address signer);

    error ConsentMissing(address holder, uint256 gameId);
    error ConsentExpired(uint256 timestamp, uint256 expiry);
    error ConsentNotSigned(address holder);

    /// @dev A bound asset can only be minted and burned.
    error AssetBound(uint256 id);
    /// @dev `held` pieces would remain, but `worn` of them are worn.
    error AssetWorn(uint256 id, uint256 held, uint256 worn);
    error CharacterDressed(uint256 id, uint256 pieces);
    error NotACharacter(uint256 id);
    error NotEquipment(uint256 id);
    /// @dev The holder does not have the character, or has no piece that is not worn already.
    error NothingToEquip(address holder, uint256 id);
    error SlotTaken(uint256 character, uint256 slot, uint256 piece);
    error SlotEmpty(uint256 character, uint256 slot);

    /// @notice Defines an item of the game. Developer and operators of the game only; not for a retired game.
    function defineItem(uint256 gameId, ItemParams calldata params) external returns (uint256 itemId);

    /// @notice Replaces an item's metadata URI. Developer and operators of the game only.
    function setURI(uint256 itemId, string calldata uri) external;

    /// @notice Changes the receiver of the royalty, and can lower it. Developer and operators of the game only.
    function setRoyalty(uint256 itemId, address receiver, uint16 bps) external;

    /// @notice Sets attributes of a piece or, given an item's id, the defaults of all its pieces. The value zero
    /// removes an attribute. Developer and operators of the game only.
    function setAttributes(uint256 id, Attribute[] calldata attributes) external;

    /// @notice Mints `amount` pieces to `to`, with consecutive serials for a unique item. Developer and operators of
    /// the game only; not for a retired game. A receiving contract must accept them (ERC-1155).
    /// @return firstId Id of the pieces, or of the first of them.
    function mint(address to, uint256 itemId, uint256 amount) external returns (uint256 firstId);

    /// @notice Mints several items of one game in one transfer; otherwise like `mint`.
    function mintBatch(
        uint256 gameId,
        address to,
        uint256[] calldata itemIds,
        uint256[] calldata amounts
    ) external returns (uint256[] memory firstIds);

    /// @notice Mints the pieces of a voucher, once. Anyone may call.
    /// @param signer Signer of the voucher, now developer or operator of the game; an account, or a contract by
    /// ERC-1271.
    function redeem(
        MintVoucher calldata voucher,
        address signer,
        bytes calldata signature
    ) external returns (uint256 firstId);

    /// @notice Voids unused vouchers. Developer and operators of the game only.
    function voidVouchers(uint256 gameId, uint256[] calldata nonces) external;

    /// @notice Gives or withdraws the caller's consent that the game equips the caller's characters and consumes the
    /// caller's items of that game. Voids all earlier signatures of the caller for `setConsentFor`.
    function setConsent(uint256 gameId, bool given) external;

    /// @notice Like `setConsent`, for a holder that signed `consentDigest`. Anyone may call.
    /// @param expiry Unix seconds from which the signature is void.
    function setConsentFor(
        address holder,
        uint256 gameId,
        bool given,
        uint256 expiry,
        bytes calldata signature
    ) external;

    /// @notice Puts one piece of the holder on the holder's character. Until it is taken off, neither of them can leave
    /// the holder. Developer and operators of the game only, with the holder's consent.
    function equip(address holder, uint256 character, uint8 slot, uint256 piece) external;

    /// @notice Takes off the piece in the slot. Developer and operators of the game, and the holder at any time.
    function unequip(uint256 character, uint8 slot) external;

    /// @notice Burns items that the game used up. Developer and operators of the game only, with the holder's consent.
    function consume(uint256 gameId, address holder, uint256[] calldata ids, uint256[] calldata amounts) external;

    /// @notice Burns pieces of `account`; the caller must be `account` or approved by it.
    function burn(address account, uint256 id, uint256 value) external;

    /// @notice Like `burn`, for several ids at once; both lists have the same length.
    function burnBatch(address account, uint256[] calldata ids, uint256[] calldata values) external;

    /// @notice An item, by its own id or the id of one of its pieces. Reverts for an unknown one.
    function itemOf(uint256 id) external view returns (Item memory);

    /// @notice Number of items defined for the game.
    function itemCount(uint256 gameId) external view returns (uint256);

    /// @notice Current number of pieces of an item.
    function supplyOf(uint256 itemId) external view returns (uint256);

    /// @notice Value of an attribute of a piece: its own, else its item's, else zero.
    function attributeOf(uint256 id, bytes32 key) external view returns (bytes32);

    /// @notice ERC-5192: true if `id` can never be transferred. Reverts for an unknown one.
    function locked(uint256 id) external view returns (bool);

    /// @notice Number of the holder's pieces of `id` that can be transferred now.
    function transferableOf(address holder, uint256 id) external view returns (uint256);

    /// @notice Number of the holder's pieces of `id` that its characters wear.
    function wornOf(address holder, uint256 id) external view returns (uint256);

    /// @notice Piece that the character wears in the slot; zero if the slot is empty.
    function equippedIn(uint256 character, uint8 slot) external view returns (uint256 piece);

    /// @notice Number of occupied slots of the character.
    function piecesOn(uint256 character) external view returns (uint256);

    /// @notice True if the holder lets the game equip and consume its items.
    function consents(address holder, uint256 gameId) external view returns (bool);

    /// @notice True if the game's voucher with that nonce was redeemed or voided.
    function isVoucherUsed(uint256 gameId, uint256 nonce) external view returns (bool);

    /// @notice EIP-712 digest of a voucher.
    function voucherDigest(MintVoucher calldata voucher) external view returns (bytes32);

    /// @notice EIP-712 digest of a consent, with the holder's current nonce.
    function consentDigest(address holder, uint256 gameId, bool given, uint256 expiry) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Registry of the games, with their developers and operators.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Highest possible royalty, in basis points.
    function MAX_ROYALTY_BPS() external view returns (uint16);
}
