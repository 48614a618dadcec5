// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice One round of an airdrop.
/// @param root Root of the tree over its leaves, keccak256(keccak256(abi.encode(index, account, amount))), pairs
/// sorted.
/// @param remaining Amount that it can still pay; 0 once swept.
/// @param start First Unix second of claims.
/// @param end First Unix second without claims.
struct AirdropRound {
    bytes32 root;
    uint128 remaining;
    uint64 start;
    uint64 end;
}

/// @title Airdrop in rounds: listed accounts claim tokens by a Merkle proof
/// @notice Claims are valid while start ≤ t < end, the sweep from t = end on. Rounds are numbered from 0 and have
/// separate funds. `constructor(address authority, IERC20 token, address vault)`. Amounts are in the token's smallest
/// unit. Source: COS paper (airdrop).
interface IMerkleAirdrop {
    event RoundOpened(uint256 indexed round, bytes32 root, uint256 amount, uint64 start, uint64 end);
    event RoundToppedUp(uint256 indexed round, uint256 amount);
    event AirdropClaimed(uint256 indexed round, uint256 index, address indexed account, uint256 amount);
    event RoundSwept(uint256 indexed round, uint256 amount);

    error EmptyRoot();
    /// @dev The window is empty or already over.
    error InvalidWindow(uint64 start, uint64 end, uint256 timestamp);
    error EmptyRound();
    error UnknownRound(uint256 round, uint256 count);
    error RoundNotStarted(uint256 timestamp, uint64 start);
    error RoundEnded(uint256 timestamp, uint64 end);
    error RoundNotEnded(uint256 timestamp, uint64 end);
    error AlreadyClaimed(uint256 round, uint256 index);
    /// @dev `root` is computed from the leaf and the proof.
    error ProofMismatch(bytes32 root, bytes32 expected);
    /// @dev The listed amounts sum to more than the round's funds.
    error RoundExhausted(uint256 amount, uint256 remaining);
    error ClaimNotSigned(address account);
    error NothingLeft(uint256 round);

    /// @notice Opens the next round and takes `amount` from the vault, which must have approved it. The received amount
    /// is the round's budget. Treasurer only; reverts with EmptyRoot, InvalidWindow, EmptyRound.
    function openRound(bytes32 root, uint256 amount, uint64 start, uint64 end) external returns (uint256 round);

    /// @notice Adds `amount` from the vault, which must have approved it, to a round that has not ended. The received
    /// amount counts. Treasurer only; reverts with UnknownRound, RoundEnded, EmptyRound.
    function topUp(uint256 round, uint256 amount) external;

    /// @notice Pays the caller the amount listed for it at `index` of `round`, once.
    function claim(uint256 round, uint256 index, uint256 amount, bytes32[] calldata proof) external;

    /// @notice Like `claim`, but sent by anyone: pays `account`, which has signed `claimDigest` (ECDSA, or ERC-1271 if
    /// it is a contract).
    function claimFor(
        uint256 round,
        uint256 index,
        address account,
        uint256 amount,
        bytes32[] calldata proof,
        bytes calldata signature
    ) external;

    /// @notice Returns a round's unclaimed tokens to the vault, from the round's end on. Anyone may call.
    function sweep(uint256 round) external;

    /// @notice A round; reverts with UnknownRound.
    function roundOf(uint256 round) external view returns (AirdropRound memory);

    /// @notice Number of rounds opened so far.
    function roundCount() external view returns (uint256);

    /// @notice True if the entry at `index` was paid; false for a round or an index that does not exist.
    function isClaimed(uint256 round, uint256 index) external view returns (bool);

    /// @notice EIP-712 digest of `Claim(uint256 round,uint256 index,address account,uint256 amount)`; domain name
    /// `MerkleAirdrop`, version `1`, chain id and address of this contract.
    function claimDigest(uint256 round, uint256 index, address account, uint256 amount) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Token of the airdrop.
    function TOKEN() external view returns (IERC20);

    /// @notice Vault that funds the rounds and receives their unclaimed tokens.
    function VAULT() external view returns (address);
}
