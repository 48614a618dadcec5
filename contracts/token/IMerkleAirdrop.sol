// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice One round of an airdrop.
/// @param root The Merkle root of the round's entries. A leaf is `keccak256(keccak256(abi.encode(index, account,
/// amount)))`, and each pair of nodes is sorted before hashing.
/// @param remaining The funds that the round has left, or 0 once it has been swept.
/// @param start The Unix time from which claims are accepted.
/// @param end The Unix time from which claims are no longer accepted.
struct AirdropRound {
    bytes32 root;
    uint128 remaining;
    uint64 start;
    uint64 end;
}

/// @title Merkle airdrop
/// @notice Distributes tokens in rounds. Each round commits to a list of accounts and amounts with a Merkle root, and
/// is funded from a vault. Listed accounts claim with a Merkle proof while `start <= block.timestamp < end`. From
/// `end`, anyone can return the unclaimed tokens to the vault.
/// @dev Rounds are numbered from 0, and their funds are accounted for separately. Amounts are in the token's smallest
/// unit. Source: COS paper (airdrop).
interface IMerkleAirdrop {
    /// @notice Emitted when a round is created and funded with `amount`.
    event RoundOpened(uint256 indexed round, bytes32 root, uint256 amount, uint64 start, uint64 end);
    /// @notice Emitted when `amount` is added to a round's funds.
    event RoundToppedUp(uint256 indexed round, uint256 amount);
    /// @notice Emitted when the entry at `index` is paid to its account.
    event AirdropClaimed(uint256 indexed round, uint256 index, address indexed account, uint256 amount);
    /// @notice Emitted when a round's unclaimed tokens are returned to the vault.
    event RoundSwept(uint256 indexed round, uint256 amount);

    /// @notice The Merkle root is zero.
    error EmptyRoot();
    /// @notice The claim window is invalid, because `end` is not after `start` or is not in the future.
    error InvalidWindow(uint64 start, uint64 end, uint256 timestamp);
    /// @notice The contract received no tokens from the vault.
    error EmptyRound();
    /// @notice The round does not exist. `count` is the number of rounds opened so far.
    error UnknownRound(uint256 round, uint256 count);
    /// @notice The round does not accept claims before `start`.
    error RoundNotStarted(uint256 timestamp, uint64 start);
    /// @notice The round has ended, and accepts no more claims or funds.
    error RoundEnded(uint256 timestamp, uint64 end);
    /// @notice The round cannot be swept before `end`.
    error RoundNotEnded(uint256 timestamp, uint64 end);
    /// @notice The entry was already paid.
    error AlreadyClaimed(uint256 round, uint256 index);
    /// @notice The entry and proof hash to `root` instead of the round's root. Check the index, account and amount.
    error ProofMismatch(bytes32 root, bytes32 expected);
    /// @notice The round has too little left to pay the claim, because its entries add up to more than its funds. The
    /// claim can be retried after a `topUp`.
    error RoundExhausted(uint256 amount, uint256 remaining);
    /// @notice The signature is not a valid signature by `account` over `claimDigest`.
    error ClaimNotSigned(address account);
    /// @notice The round has no tokens left to sweep.
    error NothingLeft(uint256 round);

    /// @notice Creates the next round and funds it from the vault. The amount actually received is the round's budget.
    /// Requires the `TREASURER` role.
    /// @dev Reverts with `EmptyRoot` if `root` is zero, with `InvalidWindow` if the window is empty or over, and with
    /// `EmptyRound` if no tokens are received.
    /// @param root The Merkle root of the entries. See `AirdropRound` for the leaf format.
    /// @param amount The amount to transfer, which the vault must have approved to this contract.
    /// @param start The Unix time from which claims are accepted.
    /// @param end The Unix time from which claims are no longer accepted.
    /// @return round The number of the new round.
    function openRound(bytes32 root, uint256 amount, uint64 start, uint64 end) external returns (uint256 round);

    /// @notice Adds tokens from the vault to a round that has not ended. The amount actually received is added.
    /// Requires the `TREASURER` role.
    /// @dev Reverts with `UnknownRound` or `RoundEnded` if the round does not exist or has ended, and with `EmptyRound`
    /// if no tokens are received.
    /// @param amount The amount to transfer, which the vault must have approved to this contract.
    function topUp(uint256 round, uint256 amount) external;

    /// @notice Pays the caller its entry in a round. Each entry can be claimed once. Only the entry's account can call
    /// this.
    /// @dev Reverts with `UnknownRound`, `RoundNotStarted` or `RoundEnded` unless the round is accepting claims.
    /// Reverts with `AlreadyClaimed` if the entry was paid, with `ProofMismatch` if the proof is invalid, and with
    /// `RoundExhausted` if the round has too little left.
    /// @param index The position of the entry in the round's list.
    /// @param amount The exact amount of the entry.
    /// @param proof The Merkle proof of the entry.
    function claim(uint256 round, uint256 index, uint256 amount, bytes32[] calldata proof) external;

    /// @notice Claims an entry on behalf of `account`, which receives the tokens. Anyone can call this with the
    /// account's signature, so the account needs no gas.
    /// @dev Reverts with `ClaimNotSigned` if the signature is invalid, and otherwise like `claim`.
    /// @param signature The account's signature over `claimDigest`. It is checked with ERC-1271 if the account has
    /// code, and with ECDSA otherwise.
    function claimFor(
        uint256 round,
        uint256 index,
        address account,
        uint256 amount,
        bytes32[] calldata proof,
        bytes calldata signature
    ) external;

    /// @notice Returns the unclaimed tokens of an ended round to the vault. Anyone can call this.
    /// @dev Reverts with `UnknownRound` if the round does not exist, with `RoundNotEnded` before its end, and with
    /// `NothingLeft` if it has no tokens left.
    function sweep(uint256 round) external;

    /// @notice Returns the Merkle root, remaining funds and claim window of a round.
    /// @dev Reverts with `UnknownRound` if the round does not exist.
    function roundOf(uint256 round) external view returns (AirdropRound memory);

    /// @notice Returns the number of rounds opened so far.
    function roundCount() external view returns (uint256);

    /// @notice Returns true if the entry at `index` was paid. Returns false if the round or entry does not exist.
    function isClaimed(uint256 round, uint256 index) external view returns (bool);

    /// @notice Returns the digest that an account signs to authorize `claimFor`.
    /// @dev This is the EIP-712 digest of `Claim(uint256 round,uint256 index,address account,uint256 amount)`. The
    /// domain has the name `MerkleAirdrop`, the version `1`, this chain's ID and this contract's address.
    function claimDigest(uint256 round, uint256 index, address account, uint256 amount) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the token that is distributed.
    function TOKEN() external view returns (IERC20);

    /// @notice Returns the vault that funds the rounds and receives their unclaimed tokens.
    function VAULT() external view returns (address);
}
