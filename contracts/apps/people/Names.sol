// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {AccountSignature} from "../../game/libraries/AccountSignature.sol";
import {INames} from "./INames.sol";

/// @title Names
/// @notice A name service for permanent `.cos` names, which are ERC-721 tokens and resolve through the ENS interfaces.
/// `INames` documents its functions, and `docs/specification/apps/people.md` its invariants.
contract Names is INames, ERC721, EIP712 {
    using SafeERC20 for IERC20;

    /// @dev A name's label and the ENS node (namehash) of its parent domain. `domain` is 0 for a name directly under
    /// `.cos`, which is purchased with `register`.
    struct Name {
        string label;
        bytes32 domain;
    }

    /// @inheritdoc INames
    uint256 public constant MIN_COMMITMENT_SECONDS = 10;
    /// @inheritdoc INames
    uint256 public constant MAX_COMMITMENT_SECONDS = 1 days;

    bytes32 private constant TOP = keccak256(abi.encode(0, keccak256("cos")));
    bytes32 private constant REVERSE = keccak256(
        abi.encode(keccak256(abi.encode(0, keccak256("reverse"))), keccak256("addr"))
    );
    bytes32 private constant CONSENT_TYPEHASH = keccak256("Consent(bytes32 node,uint256 deadline)");

    /// @inheritdoc INames
    IERC20 public immutable COS;
    /// @inheritdoc INames
    address public immutable VAULT;
    uint256 private immutable PRICE_OF_THREE;
    uint256 private immutable PRICE_OF_FOUR;
    uint256 private immutable PRICE_OF_MORE;

    /// @inheritdoc INames
    mapping(bytes32 commitment => uint256) public committedAt;
    mapping(bytes32 node => Name) private _names;
    mapping(bytes32 reverseNode => bytes32 node) private _primaries;

    /// @notice Deploys the name service. The token, the vault and the prices cannot be changed.
    /// @param cos The COS token, in which names are paid for.
    /// @param vault The account that receives the payments.
    /// @param prices Prices in wei of COS for labels of three characters, four characters, and five or more.
    constructor(
        IERC20 cos,
        address vault,
        uint256[3] memory prices
    ) ERC721("COS names", "NAME") EIP712("COS names", "1") {
        (COS, VAULT) = (cos, vault);
        (PRICE_OF_THREE, PRICE_OF_FOUR, PRICE_OF_MORE) = (prices[0], prices[1], prices[2]);
    }

    /// @inheritdoc INames
    function commit(bytes32 commitment) external {
        // Keep a valid commitment's original time. Otherwise anyone could block the registration by resubmitting it.
        if (_isValid(commitment)) return;
        committedAt[commitment] = block.timestamp;
        emit NameCommitted(commitment);
    }

    /// @inheritdoc INames
    function register(string calldata label, address to, bytes32 secret) external returns (bytes32 node) {
        // Check
        uint256 price = priceOf(label);
        bytes32 commitment = keccak256(abi.encode(label, to, secret));
        if (!_isValid(commitment)) revert UnknownCommitment(commitment);
        uint256 from = committedAt[commitment] + MIN_COMMITMENT_SECONDS;
        if (block.timestamp < from) revert CommitmentTooYoung(block.timestamp, from);

        // Effect
        delete committedAt[commitment];
        node = _create(0, label, to, price);
        if (to == msg.sender) {
            bytes32 reverseNode = _reverseNode(to);
            if (addr(_primaries[reverseNode]) != to) _show(to, reverseNode, node);
        }

        // Interaction
        COS.safeTransferFrom(msg.sender, VAULT, price);
    }

    /// @inheritdoc INames
    function give(
        bytes32 domain,
        string calldata label,
        address to,
        uint256 deadline,
        bytes calldata consent
    ) external returns (bytes32 node) {
        _requireHolder(domain);
        if (_names[domain].domain != 0) revert NotADomain(domain);
        _requireLabel(label);
        node = _create(domain, label, to, 0);
        if (consent.length == 0) return node;

        if (block.timestamp > deadline) revert ConsentExpired(block.timestamp, deadline);
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(CONSENT_TYPEHASH, node, deadline)));
        if (!AccountSignature.isBy(to, digest, consent)) revert InvalidConsent(to);
        _show(to, _reverseNode(to), node);
    }

    /// @inheritdoc INames
    function setPrimary(bytes32 node) external {
        if (node != 0) _requireHolder(node);
        _show(msg.sender, _reverseNode(msg.sender), node);
    }

    /// @inheritdoc INames
    function primaryOf(address account) external view returns (string memory) {
        return name(_reverseNode(account));
    }

    /// @inheritdoc INames
    function resolver(bytes32) external view returns (address) {
        return address(this);
    }

    /// @inheritdoc INames
    function priceOf(string calldata label) public view returns (uint256) {
        _requireLabel(label);
        uint256 length = bytes(label).length;
        if (length == 3) return PRICE_OF_THREE;
        return length == 4 ? PRICE_OF_FOUR : PRICE_OF_MORE;
    }

    /// @inheritdoc INames
    function nameOf(bytes32 node) public view returns (string memory) {
        if (addr(node) == address(0)) return "";
        Name storage entry = _names[node];
        return string.concat(entry.label, ".", entry.domain == 0 ? "cos" : nameOf(entry.domain));
    }

    /// @inheritdoc INames
    function addr(bytes32 node) public view returns (address) {
        return _ownerOf(uint256(node));
    }

    /// @inheritdoc INames
    function name(bytes32 reverseNode) public view returns (string memory) {
        bytes32 node = _primaries[reverseNode];
        return _reverseNode(addr(node)) == reverseNode ? nameOf(node) : "";
    }

    /// @notice Returns a data URI with JSON metadata that contains the full name, for display in wallets. Reverts if
    /// the name is not registered.
    function tokenURI(uint256 tokenId) public view override returns (string memory) {
        _requireOwned(tokenId);
        return string.concat("data:application/json,%7B%22name%22:%22", nameOf(bytes32(tokenId)), "%22%7D");
    }

    /// @notice Returns true for the ERC-721 interfaces and for the resolver interfaces of ERC-137 and ERC-181.
    function supportsInterface(bytes4 interfaceId) public view override returns (bool) {
        return
            interfaceId == INames.addr.selector ||
            interfaceId == INames.name.selector ||
            super.supportsInterface(interfaceId);
    }

    /// @dev Mints without calling `onERC721Received`, so that a Safe without a fallback handler can hold a name.
    function _create(bytes32 domain, string calldata label, address to, uint256 price) private returns (bytes32 node) {
        node = keccak256(abi.encode(domain == 0 ? TOP : domain, keccak256(bytes(label))));
        if (addr(node) != address(0)) revert NameTaken(node);
        _names[node] = Name(label, domain);
        _mint(to, uint256(node));
        emit NameCreated(node, to, nameOf(node), price);
    }

    function _show(address account, bytes32 reverseNode, bytes32 node) private {
        _primaries[reverseNode] = node;
        emit PrimaryNameSet(account, node);
    }

    function _isValid(bytes32 commitment) private view returns (bool) {
        return block.timestamp <= committedAt[commitment] + MAX_COMMITMENT_SECONDS;
    }

    function _requireHolder(bytes32 node) private view {
        if (addr(node) != msg.sender) revert NotNameHolder(msg.sender, node);
    }

    function _requireLabel(string calldata label) private pure {
        bytes calldata text = bytes(label);
        // A label that starts with "0x" could be mistaken for a shortened address.
        if (text.length < 3 || text.length > 32 || bytes2(text) == "0x") revert InvalidLabel(label);
        bytes1 last = "-";
        for (uint256 i = 0; i < text.length; ++i) {
            bytes1 char = text[i];
            bool isPlain = (char >= "a" && char <= "z") || (char >= "0" && char <= "9");
            if (!isPlain && (char != "-" || last == "-")) revert InvalidLabel(label);
            last = char;
        }
        if (last == "-") revert InvalidLabel(label);
    }

    function _reverseNode(address account) private pure returns (bytes32) {
        return keccak256(abi.encode(REVERSE, keccak256(Bytes.slice(bytes(Strings.toHexString(account)), 2))));
    }
}
