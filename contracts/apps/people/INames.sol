// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Names
/// @notice A name service for names under `.cos`, which are bought once and never expire. Each name is an ERC-721 token
/// and resolves to its holder. Buying takes two steps, `commit` and `register`, to prevent front-running.
///
/// A purchased name such as `dice.cos` is also a domain, whose holder can give away subnames such as `ada.dice.cos`. An
/// account can choose one of its names as its primary name, which reverse lookups return.
/// @dev A name's token ID, called its node, is the ERC-137 namehash of the full name. The contract acts as its own ENS
/// registry and resolver. A label, such as `ada`, has 3 to 32 characters from `a-z`, `0-9` and the hyphen. It cannot
/// start or end with a hyphen, contain two in a row, or start with `0x`. Source: CPS paper (names and domains).
interface INames {
    /// @notice Emitted when a commitment to register a name is stored.
    event NameCommitted(bytes32 indexed commitment);
    /// @notice Emitted when a name is bought or a subname is given away.
    /// @param name The full name, such as `ada.cos`.
    /// @param price The price paid in wei of COS, or 0 for a subname.
    event NameCreated(bytes32 indexed node, address indexed holder, string name, uint256 price);
    /// @notice Emitted when an account's primary name is set. A `node` of 0 means that it was cleared.
    event PrimaryNameSet(address indexed account, bytes32 indexed node);

    /// @notice The label is not 3 to 32 characters from `a-z`, `0-9` and single inner hyphens, or it starts with `0x`.
    error InvalidLabel(string label);
    /// @notice The name is already registered.
    error NameTaken(bytes32 node);
    /// @notice The commitment was never made, was already used, or is older than `MAX_COMMITMENT_SECONDS`. Call
    /// `commit` again.
    error UnknownCommitment(bytes32 commitment);
    /// @notice The commitment is too recent. Register at the Unix time `from` or later.
    error CommitmentTooYoung(uint256 timestamp, uint256 from);
    /// @notice The account does not hold this name.
    error NotNameHolder(address account, bytes32 node);
    /// @notice The name is itself a subname. Only purchased names can have subnames.
    error NotADomain(bytes32 node);
    /// @notice The deadline of the receiver's consent has passed.
    error ConsentExpired(uint256 timestamp, uint256 deadline);
    /// @notice The consent is not the receiver's signature for this name and deadline.
    error InvalidConsent(address account);

    /// @notice Commits to registering a name without revealing it. Repeating a commitment that has not expired has no
    /// effect. Anyone can call this.
    /// @param commitment `keccak256(abi.encode(label, to, secret))`, with the arguments that will be passed to
    /// `register`.
    function commit(bytes32 commitment) external;

    /// @notice Buys the name `<label>.cos` for `to`. The caller pays `priceOf(label)` in COS and must have approved
    /// that amount. If the caller buys for itself and has no primary name, this becomes its primary name. Anyone can
    /// call this.
    /// @dev The matching commitment must be between `MIN_COMMITMENT_SECONDS` and `MAX_COMMITMENT_SECONDS` old, or the
    /// call reverts with `CommitmentTooYoung` or `UnknownCommitment`. It also reverts with `InvalidLabel` or
    /// `NameTaken`.
    /// @param secret The random value used in the commitment.
    /// @return node The namehash of the new name, which is also its token ID.
    function register(string calldata label, address to, bytes32 secret) external returns (bytes32 node);

    /// @notice Creates a subname under `domain` and gives it to `to`. It cannot be taken back. Only the domain's holder
    /// can call this.
    /// @dev Reverts with `NotADomain` if `domain` is itself a subname, and with `InvalidLabel`, `NameTaken`,
    /// `ConsentExpired` or `InvalidConsent`.
    /// @param domain The node of a purchased name.
    /// @param deadline Last Unix time at which the consent is valid. Ignored if `consent` is empty.
    /// @param consent Optional. The receiver's EIP-712 or ERC-1271 signature of
    /// `Consent(bytes32 node,uint256 deadline)`, in the EIP-712 domain `COS names`, version `1`. It makes the subname
    /// the receiver's primary name, without the receiver paying gas.
    /// @return node The namehash of the new subname, which is also its token ID.
    function give(
        bytes32 domain,
        string calldata label,
        address to,
        uint256 deadline,
        bytes calldata consent
    ) external returns (bytes32 node);

    /// @notice Sets the caller's primary name. Only the name's holder can call this, unless `node` is 0.
    /// @dev Reverts with `NotNameHolder` for any other caller.
    /// @param node The name's node, or 0 to clear the primary name.
    function setPrimary(bytes32 node) external;

    /// @notice Returns the price of a label in wei of COS, which depends on its length. Reverts with `InvalidLabel` if
    /// the label is not allowed.
    function priceOf(string calldata label) external view returns (uint256);

    /// @notice Returns the Unix time at which a commitment was made, or 0 if it was never made or has been used.
    function committedAt(bytes32 commitment) external view returns (uint256);

    /// @notice Returns the full name of a node, such as `ada.cos`, or an empty string if it is not registered.
    function nameOf(bytes32 node) external view returns (string memory);

    /// @notice Returns an account's primary name. Returns an empty string if it has not set one or no longer holds it.
    function primaryOf(address account) external view returns (string memory);

    /// @notice Returns this contract's address, because it is the resolver for every node (ERC-137).
    function resolver(bytes32 node) external view returns (address);

    /// @notice Resolves a name to its holder, or to the zero address if it is not registered (ERC-137).
    function addr(bytes32 node) external view returns (address);

    /// @notice Returns an account's primary name as `primaryOf` does, given the node of `<address>.addr.reverse`
    /// (ERC-181).
    function name(bytes32 reverseNode) external view returns (string memory);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the COS token, in which names are paid for.
    function COS() external view returns (IERC20);

    /// @notice Returns the ecosystem vault, which receives all payments for names.
    function VAULT() external view returns (address);

    /// @notice Returns the number of seconds that must pass between `commit` and `register`.
    function MIN_COMMITMENT_SECONDS() external view returns (uint256);

    /// @notice Returns the number of seconds after which a commitment expires.
    function MAX_COMMITMENT_SECONDS() external view returns (uint256);
}
