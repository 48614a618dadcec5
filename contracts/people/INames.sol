// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Names below `.cos`, bought once
/// @notice A name is an ERC-721 token that resolves to its holder. Its id, the node, is the ERC-137 hash of its ENS
/// form: `ada.cos`, or `ada.dice.cos` below the domain `dice`. The contract is its own ENS registry and resolver. A
/// label has 3 to 32 characters of `a-z`, `0-9` and single inner hyphens, and does not begin with `0x`. Source: CPS
/// paper (names and domains).
interface INames {
    event NameCommitted(bytes32 indexed commitment);
    /// @dev `name` is the ENS form. `price` is in wei of COS, and 0 for a name that was given.
    event NameCreated(bytes32 indexed node, address indexed holder, string name, uint256 price);
    /// @dev The node 0 is no name.
    event PrimaryNameSet(address indexed account, bytes32 indexed node);

    error InvalidLabel(string label);
    error NameTaken(bytes32 node);
    /// @dev It was never made, was used, or is older than `MAX_COMMITMENT_SECONDS`.
    error UnknownCommitment(bytes32 commitment);
    error CommitmentTooYoung(uint256 timestamp, uint256 from);
    error NotNameHolder(address account, bytes32 node);
    /// @dev Only a name that was bought is a domain.
    error NotADomain(bytes32 node);
    error ConsentExpired(uint256 timestamp, uint256 deadline);
    error InvalidConsent(address account);

    /// @notice Announces a registration without showing its name. A commitment that is still valid keeps its time.
    /// Anyone may call.
    /// @param commitment `keccak256(abi.encode(label, to, secret))`.
    function commit(bytes32 commitment) external;

    /// @notice Buys a name for `priceOf(label)`, which the caller has approved, from `MIN_COMMITMENT_SECONDS` to
    /// `MAX_COMMITMENT_SECONDS` after its commitment. A caller that buys for itself and shows no name shows this one.
    /// Anyone may call.
    function register(string calldata label, address to, bytes32 secret) external returns (bytes32 node);

    /// @notice Gives a name below a domain away for good. Only the domain's holder may call.
    /// @param deadline Unix seconds until which the consent counts.
    /// @param consent Empty, or the receiver's EIP-712 or ERC-1271 signature of `Consent(bytes32 node,uint256 deadline)`
    /// in the domain `COS names`, version `1`. With it the receiver shows this name, and needs no gas.
    function give(
        bytes32 domain,
        string calldata label,
        address to,
        uint256 deadline,
        bytes calldata consent
    ) external returns (bytes32 node);

    /// @notice Chooses the name that the caller shows, among those that it holds; 0 for none.
    function setPrimary(bytes32 node) external;

    /// @notice Price of a label in wei of COS. Reverts with `InvalidLabel`.
    function priceOf(string calldata label) external view returns (uint256);

    /// @notice Unix seconds at which a commitment was made; 0 if it was not, or was used.
    function committedAt(bytes32 commitment) external view returns (uint256);

    /// @notice ENS form of a name; empty if nobody has it.
    function nameOf(bytes32 node) external view returns (string memory);

    /// @notice ENS form of the name that an account shows; empty if it has chosen none, or no longer holds it.
    function primaryOf(address account) external view returns (string memory);

    /// @notice This contract, for any node (ERC-137).
    function resolver(bytes32 node) external view returns (address);

    /// @notice Holder of a name, or the zero address (ERC-137).
    function addr(bytes32 node) external view returns (address);

    /// @notice `primaryOf` by the node of `<address>.addr.reverse` (ERC-181).
    function name(bytes32 reverseNode) external view returns (string memory);

    // solhint-disable func-name-mixedcase
    /// @notice The token of the prices.
    function COS() external view returns (IERC20);

    /// @notice Receiver of the prices: the ecosystem's vault.
    function VAULT() external view returns (address);

    /// @notice Least age of a commitment.
    function MIN_COMMITMENT_SECONDS() external view returns (uint256);

    /// @notice Greatest age of a commitment.
    function MAX_COMMITMENT_SECONDS() external view returns (uint256);
}
