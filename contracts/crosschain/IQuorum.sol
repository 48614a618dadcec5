// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Rotation} from "./types/QCP.sol";

/// @title Epochs of signer sets
/// @notice `k` distinct signers of an epoch's set of `n` suffice iff `3k ≥ 2n`. A set is valid for at most 7 days; the
/// one before stays valid for a short overlap. Source: QOS paper (Cassini, two thirds of independent relayers).
interface IQuorum {
    /// @dev `epoch` is now the current one.
    event EpochRotated(uint64 indexed epoch, uint64 validUntil, address[] signers);
    /// @dev Every epoch below `floor` is now void.
    event FloorRaised(uint64 floor);

    error EpochNotAccepted(uint64 epoch, uint64 validUntil, uint256 timestamp);
    error EpochNotNewer(uint64 epoch, uint64 current);
    error EpochTooFar(uint64 epoch, uint64 max);
    error EpochStillValid(uint64 epoch, uint64 validUntil);
    error EpochsBegun();
    /// @dev A restored set has too few keys of the latest set that was not restored.
    error TooFewSignersKept(uint256 kept, uint256 needed);
    error FloorAboveCurrent(uint64 floor, uint64 current);
    /// @dev Signed rotations arrived faster than one per `ROTATION_DELAY`.
    error RotationTooEarly(uint256 timestamp, uint256 earliest);
    error ValidityOutOfRange(uint64 validUntil, uint256 latest);
    error SetSizeOutOfRange(uint256 size, uint256 min, uint256 max);
    error SignersNotAscending(uint256 index, address signer);
    error SignerBitOutOfRange(uint256 signers, uint256 setSize);
    /// @dev `given` is counted up to `needed + 1` at most.
    error WrongSignatureCount(uint256 given, uint256 needed);
    error SignaturesLength(uint256 length, uint256 expected);
    error InvalidSignature(uint256 index, address recovered, address expected);
    error MinSignersTooFew(uint256 minSigners, uint256 floor);
    error OverlapTooLong(uint256 overlap, uint256 rotationDelay);

    /// @notice Installs the next epoch, signed by a quorum of the current one. Anyone may call; no pause stops it.
    /// @param signers Bitmap over the current set, ascending by address; exactly a quorum of bits.
    /// @param signatures 64-byte EIP-2098 signatures in the order of the bits.
    function rotate(Rotation calldata rotation, uint256 signers, bytes calldata signatures) external;

    /// @notice Installs the next epoch without signatures. Only the validator registry of this chain.
    function setEpoch(Rotation calldata rotation) external;

    /// @notice Installs the next epoch after the current one has expired. Role RECOVERY. Every quorum of the new set
    /// must contain more than a third of the latest set that was not restored: with `m` and `n` keys in them, they share
    /// at least `⌊m/3⌋ + ⌊n/3⌋ + 1`, or it reverts with TooFewSignersKept.
    function restoreEpoch(Rotation calldata rotation) external;

    /// @notice Voids all epochs below `floor`, the overlap included. Role RECOVERY.
    function raiseFloor(uint64 floor) external;

    /// @notice Number of the epoch that was installed last; 0 before the first.
    function currentEpoch() external view returns (uint64);

    /// @notice Unix seconds until which signatures of `epoch` are valid; 0 if they never were or no longer are.
    function epochValidUntil(uint64 epoch) external view returns (uint64);

    /// @notice Signer set of `epoch`, ascending by address; empty if unknown.
    function signersOf(uint64 epoch) external view returns (address[] memory);

    /// @notice EIP-712 digest of a rotation for this gateway.
    function rotationDigest(Rotation calldata rotation) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Smallest signer set that is accepted.
    function MIN_SIGNERS() external view returns (uint256);

    /// @notice Seconds between two signed rotations. Rotations that were due within the last seven days but did not
    /// arrive may be installed at once, so a lagging gateway catches up even if it receives an older rotation first.
    function ROTATION_DELAY() external view returns (uint64);

    /// @notice Seconds for which the previous epoch stays valid.
    function OVERLAP() external view returns (uint64);
}
