// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC2981} from "@openzeppelin/contracts/interfaces/IERC2981.sol";
import {IERC1155MetadataURI} from "@openzeppelin/contracts/token/ERC1155/extensions/IERC1155MetadataURI.sol";
import {IGameRegistry} from "./IGameRegistry.sol";

/// @notice The category of an item. A `Character` can wear `Equipment`. A plain `Item` can neither wear nor be worn.
enum Kind {
    Character,
    Item,
    Equipment
}

/// @notice The parameters of a new item.
/// @param kind The item's category.
/// @param unique True if every unit has its own token ID and serial number (non-fungible). False if all units share
/// one token ID (stackable). Characters must be unique.
/// @param bound True if the item is soulbound, which means that holders can burn it but cannot transfer it.
/// @param cap Maximum number of units that can ever be minted, including those that are later burned. It must be
/// greater than zero and never changes.
/// @param royaltyReceiver The account that receives royalties. It can be the zero address only if `royaltyBps` is 0.
/// @param royaltyBps The royalty on each sale, in basis points. At most `MAX_ROYALTY_BPS`, and can never be raised.
/// @param uri The metadata URI. Clients substitute `{id}` as specified in ERC-1155.
struct ItemParams {
    Kind kind;
    bool unique;
    bool bound;
    uint128 cap;
    address royaltyReceiver;
    uint16 royaltyBps;
    string uri;
}

/// @notice The stored data of an item. Its current supply is `minted - burned`. See `ItemParams` for the other
/// fields.
struct Item {
    uint128 cap;
    uint128 minted;
    uint128 burned;
    uint16 royaltyBps;
    address royaltyReceiver;
    string uri;
}

/// @notice An on-chain property of an item or of one unique token. `AttributeKey` defines how the key encodes the
/// property's name and type.
struct Attribute {
    bytes32 key;
    bytes32 value;
}

/// @notice A permission to mint, signed with EIP-712 by the game's developer or one of its operators.
/// @param to The recipient of the tokens, regardless of who redeems the voucher.
/// @param itemId The item to mint.
/// @param amount Number of units to mint.
/// @param nonce A number that can be used once per game. Consecutive nonces cost less gas.
/// @param expiry Unix timestamp from which the voucher is no longer valid.
struct MintVoucher {
    address to;
    uint256 itemId;
    uint256 amount;
    uint256 nonce;
    uint256 expiry;
}

/// @title Game assets
/// @notice One ERC-1155 contract that holds the characters, items and equipment of all games. A game's developer and
/// operators (see `IGameRegistry`) define, mint and update its items. Only holders and the accounts that they approve
/// can transfer tokens. A game can equip or burn a holder's tokens only with that holder's consent.
///
/// An item is either stackable or unique. All units of a stackable item use the item ID as their token ID. Each unit
/// of a unique item has its own token ID, which is the item ID plus a serial number.
/// @dev Amounts are whole units without decimals. Every ID contains the ID of its game (see `AssetId`). Functions
/// that are limited to a game's developer and operators revert with `NotAuthorizedForGame` for other callers.
///
/// Source: COS paper (characters, items and equipment as assets of players), ERC-1155, ERC-2981, ERC-4906 and
/// ERC-5192.
interface IGameAssets is IERC1155MetadataURI, IERC2981 {
    /// @notice Emitted when a game defines an item.
    event ItemDefined(
        uint256 indexed gameId,
        uint256 indexed itemId,
        Kind kind,
        bool unique,
        bool bound,
        uint128 cap,
        string uri
    );
    /// @notice Emitted when an item's royalty is set, including when the item is defined.
    event RoyaltySet(uint256 indexed itemId, address receiver, uint16 bps);
    /// @notice Emitted when an attribute is set. A zero `value` means that the attribute was removed.
    event AttributeSet(uint256 indexed id, bytes32 indexed key, bytes32 value);
    /// @notice Emitted when the metadata of one token changes (ERC-4906).
    event MetadataUpdate(uint256 tokenId);
    /// @notice Emitted when the metadata of all tokens in a range of IDs changes (ERC-4906).
    event BatchMetadataUpdate(uint256 fromTokenId, uint256 toTokenId);
    /// @notice Emitted when a token ID becomes permanently non-transferable (ERC-5192). This happens once when a
    /// stackable soulbound item is defined, and for each token when a unique soulbound item is minted.
    event Locked(uint256 tokenId);
    /// @notice Emitted when a mint voucher is redeemed.
    event VoucherRedeemed(uint256 indexed gameId, uint256 indexed nonce, address signer);
    /// @notice Emitted when an unused voucher nonce is cancelled.
    event VoucherVoided(uint256 indexed gameId, uint256 indexed nonce);
    /// @notice Emitted when a holder gives or withdraws consent for a game to equip and consume the holder's tokens.
    event ConsentSet(address indexed holder, uint256 indexed gameId, bool given);
    /// @notice Emitted when the equipment token `equipmentId` is placed in one of a character's slots.
    event Equipped(uint256 indexed character, uint256 indexed slot, uint256 indexed equipmentId, address holder);
    /// @notice Emitted when the equipment token `equipmentId` is removed from one of a character's slots.
    event Unequipped(uint256 indexed character, uint256 indexed slot, uint256 indexed equipmentId, address by);
    /// @notice Emitted when a game burns a holder's tokens with `consume`.
    event Consumed(uint256 indexed gameId, address indexed holder, uint256[] ids, uint256[] amounts);

    /// @notice The registry address passed to the constructor has no code.
    error NotAContract(address account);
    /// @notice The caller, or the voucher's signer, is neither the game's developer nor one of its operators.
    error NotAuthorizedForGame(uint256 gameId, address account);
    /// @notice The item has not been defined, or the unique token has not been minted.
    error UnknownAsset(uint256 id);
    /// @notice The ID does not belong to the game `gameId`.
    error AssetGameMismatch(uint256 id, uint256 gameId);

    /// @notice A character was defined as stackable. Set `unique` to true.
    error CharacterNotUnique();
    /// @notice The item's mint cap is zero.
    error ZeroCap();
    /// @notice The royalty exceeds `max`, which is `MAX_ROYALTY_BPS` for a new item and the current royalty
    /// otherwise.
    error RoyaltyTooHigh(uint256 bps, uint256 max);
    /// @notice The royalty is greater than zero, but its receiver is the zero address.
    error RoyaltyReceiverMissing(uint256 bps);
    /// @notice The attribute key does not have the format that `AttributeKey` defines.
    error AttributeKeyMalformed(bytes32 key);
    /// @notice The attribute value is not valid for the type that its key specifies.
    error AttributeValueMalformed(bytes32 key, bytes32 value);

    /// @notice The amount to mint is zero.
    error MintsNothing(uint256 itemId);
    /// @notice The mint would exceed the item's cap. Only `left` more units can be minted.
    error ItemCapExceeded(uint256 itemId, uint256 amount, uint256 left);
    /// @notice The voucher has expired.
    error VoucherExpired(uint256 timestamp, uint256 expiry);
    /// @notice The voucher's nonce has already been redeemed or cancelled for this game.
    error VoucherUsed(uint256 gameId, uint256 nonce);
    /// @notice The signature is not a valid signature of the voucher by `signer`.
    error VoucherNotSigned(address signer);

    /// @notice The holder has not allowed this game to equip or consume the holder's tokens. See `setConsent`.
    error ConsentMissing(address holder, uint256 gameId);
    /// @notice The signed consent has expired.
    error ConsentExpired(uint256 timestamp, uint256 expiry);
    /// @notice The signature is not the holder's signature of `consentDigest`. It may have been made with an old
    /// nonce.
    error ConsentNotSigned(address holder);

    /// @notice The token is soulbound. It can be minted and burned, but not transferred.
    error AssetBound(uint256 id);
    /// @notice The transfer or burn would leave the holder with `held` units although `worn` units are equipped.
    /// Unequip them first.
    error AssetWorn(uint256 id, uint256 held, uint256 worn);
    /// @notice The character cannot be transferred or burned while it wears equipment. Unequip every slot first.
    error CharacterDressed(uint256 id, uint256 equipped);
    /// @notice The ID is not that of a character.
    error NotACharacter(uint256 id);
    /// @notice The ID is not that of equipment.
    error NotEquipment(uint256 id);
    /// @notice The holder does not own the character, or has no unequipped unit of the equipment.
    error NothingToEquip(address holder, uint256 id);
    /// @notice The character's slot already holds equipment. Unequip it first.
    error SlotTaken(uint256 character, uint256 slot, uint256 equipmentId);
    /// @notice The character's slot holds no equipment.
    error SlotEmpty(uint256 character, uint256 slot);

    /// @notice Defines a new item for a game. Only the game's developer and operators can call this.
    /// @dev Reverts with `GameIsRetired` if the guardian has retired the game. Invalid parameters revert with
    /// `CharacterNotUnique`, `ZeroCap`, `RoyaltyTooHigh` or `RoyaltyReceiverMissing`.
    function defineItem(uint256 gameId, ItemParams calldata params) external returns (uint256 itemId);

    /// @notice Replaces an item's metadata URI. Only the game's developer and operators can call this.
    function setURI(uint256 itemId, string calldata uri) external;

    /// @notice Sets an item's royalty receiver and rate. Only the game's developer and operators can call this.
    /// @dev Reverts with `RoyaltyTooHigh` if the rate would increase, and with `RoyaltyReceiverMissing` if a non-zero
    /// rate has no receiver.
    /// @param bps The new royalty, in basis points.
    function setRoyalty(uint256 itemId, address receiver, uint16 bps) external;

    /// @notice Sets on-chain attributes. A zero value removes an attribute. Only the game's developer and operators
    /// can call this.
    /// @dev Reverts with `UnknownAsset`, `AttributeKeyMalformed` or `AttributeValueMalformed` for invalid arguments.
    /// @param id The ID of one unique token, or an item ID to set the defaults for all tokens of that item.
    function setAttributes(uint256 id, Attribute[] calldata attributes) external;

    /// @notice Mints `amount` units of an item to `to`. The tokens of a unique item receive consecutive serial
    /// numbers. Only the game's developer and operators can call this.
    /// @dev Reverts with `GameIsRetired` if the guardian has retired the game, with `UnknownAsset` for an undefined
    /// item, with `MintsNothing` if `amount` is zero, and with `ItemCapExceeded` above the cap. A recipient that is a
    /// contract must accept ERC-1155 tokens.
    /// @return firstId The item ID for a stackable item, or the ID of the first new token for a unique item.
    function mint(address to, uint256 itemId, uint256 amount) external returns (uint256 firstId);

    /// @notice Mints several items of one game in a single ERC-1155 batch transfer. The conditions of `mint` apply.
    /// Only the game's developer and operators can call this.
    /// @dev Also reverts with `AssetGameMismatch` if an item belongs to another game, and with
    /// `ERC1155InvalidArrayLength` if the arrays differ in length.
    /// @return firstIds For each item, the ID that `mint` would return.
    function mintBatch(
        uint256 gameId,
        address to,
        uint256[] calldata itemIds,
        uint256[] calldata amounts
    ) external returns (uint256[] memory firstIds);

    /// @notice Mints the tokens that a signed voucher specifies. Anyone can call this, once per voucher.
    /// @dev Reverts with `VoucherExpired`, `VoucherUsed` or `VoucherNotSigned` for an invalid voucher. The conditions
    /// of `mint` also apply, with `signer` in place of the caller.
    /// @param signer The EOA or ERC-1271 contract that signed the voucher. It must be the game's developer or one of
    /// its operators at the time of redemption.
    /// @return firstId The ID that `mint` would return.
    function redeem(
        MintVoucher calldata voucher,
        address signer,
        bytes calldata signature
    ) external returns (uint256 firstId);

    /// @notice Cancels vouchers by nonce, skipping nonces that are already used. Only the game's developer and
    /// operators can call this.
    function voidVouchers(uint256 gameId, uint256[] calldata nonces) external;

    /// @notice Gives or withdraws the caller's consent for a game to equip the caller's characters and to burn the
    /// caller's tokens of that game. Anyone can call this.
    /// @dev Also increments the caller's nonce, which invalidates signatures already made for `setConsentFor`.
    function setConsent(uint256 gameId, bool given) external;

    /// @notice Does the same as `setConsent` for a holder who has signed `consentDigest`. Anyone can call this.
    /// @dev Reverts with `ConsentExpired` or `ConsentNotSigned` if the signature is expired or invalid.
    /// @param expiry Unix timestamp from which the signature is no longer valid. The consent itself does not expire.
    function setConsentFor(
        address holder,
        uint256 gameId,
        bool given,
        uint256 expiry,
        bytes calldata signature
    ) external;

    /// @notice Places one unit of the holder's equipment in a slot of the holder's character. Neither can be
    /// transferred or burned until the equipment is removed. Only the game's developer and operators can call this.
    /// @dev Reverts with `ConsentMissing` without the holder's consent, with `NothingToEquip` if the holder lacks
    /// either token, and with `SlotTaken` if the slot is occupied. Unsuitable IDs revert with `NotACharacter`,
    /// `NotEquipment` or `AssetGameMismatch`.
    /// @param equipmentId The token ID of the equipment.
    function equip(address holder, uint256 character, uint8 slot, uint256 equipmentId) external;

    /// @notice Removes the equipment from a character's slot. Only the character's holder, the game's developer and its
    /// operators can call this.
    /// @dev Reverts with `SlotEmpty` if the slot holds nothing.
    function unequip(uint256 character, uint8 slot) external;

    /// @notice Burns a holder's tokens that were used up in a game. Only the game's developer and operators can call
    /// this.
    /// @dev Reverts with `ConsentMissing` without the holder's consent, and with `AssetGameMismatch` if a token
    /// belongs to another game.
    function consume(uint256 gameId, address holder, uint256[] calldata ids, uint256[] calldata amounts) external;

    /// @notice Burns `value` units of `id` from `account`. Only `account` or an address that it approved can call this.
    /// @dev Reverts with `AssetWorn` for equipped units, and with `CharacterDressed` for a character with equipment.
    function burn(address account, uint256 id, uint256 value) external;

    /// @notice Does the same as `burn` for several token IDs. Both arrays must have the same length. Only `account` or
    /// an address that it approved can call this.
    function burnBatch(address account, uint256[] calldata ids, uint256[] calldata values) external;

    /// @notice Returns an item's stored data. Reverts with `UnknownAsset` for an undefined item.
    /// @param id The item ID, or the ID of one of the item's tokens.
    function itemOf(uint256 id) external view returns (Item memory);

    /// @notice Returns the number of items that a game has defined.
    function itemCount(uint256 gameId) external view returns (uint256);

    /// @notice Returns the number of units of an item that have been minted and not burned.
    function supplyOf(uint256 itemId) external view returns (uint256);

    /// @notice Returns a token's attribute. If the token has no value of its own, this returns the item's default, or
    /// zero if there is none.
    function attributeOf(uint256 id, bytes32 key) external view returns (bytes32);

    /// @notice Returns true if `id` is soulbound (ERC-5192). Reverts with `UnknownAsset` for an unknown ID.
    function locked(uint256 id) external view returns (bool);

    /// @notice Returns how many units of `id` the holder can transfer now. This excludes soulbound tokens, equipped
    /// units and characters that wear equipment.
    function transferableOf(address holder, uint256 id) external view returns (uint256);

    /// @notice Returns how many of the holder's units of `id` are equipped on the holder's characters.
    function wornOf(address holder, uint256 id) external view returns (uint256);

    /// @notice Returns the token ID of the equipment in a character's slot, or zero if the slot is empty.
    function equippedIn(uint256 character, uint8 slot) external view returns (uint256 equipmentId);

    /// @notice Returns how many of a character's slots hold equipment.
    function equippedCount(uint256 character) external view returns (uint256);

    /// @notice Returns true if the holder allows the game to equip and consume the holder's tokens of that game.
    function consents(address holder, uint256 gameId) external view returns (bool);

    /// @notice Returns true if the game's voucher nonce has been redeemed or cancelled.
    function isVoucherUsed(uint256 gameId, uint256 nonce) external view returns (bool);

    /// @notice Returns the EIP-712 digest to sign for `redeem`.
    function voucherDigest(MintVoucher calldata voucher) external view returns (bytes32);

    /// @notice Returns the EIP-712 digest to sign for `setConsentFor`. It includes the holder's current nonce.
    function consentDigest(address holder, uint256 gameId, bool given, uint256 expiry) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the registry that stores each game's developer and operators.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Returns the maximum royalty, in basis points of the sale price.
    function MAX_ROYALTY_BPS() external view returns (uint16);
}
