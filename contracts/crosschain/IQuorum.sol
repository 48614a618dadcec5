// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Rotation} from "./types/QCP.sol";

/// @title Quorum
/// @notice Tracks the validators whose signatures a gateway accepts. An epoch is a numbered set of signing keys with an
/// expiry time, and a rotation replaces the current epoch with a new one. A quorum is at least two thirds of an epoch's
/// signers: `k` distinct signers out of `n`, where `3k ≥ 2n`.
/// @dev An epoch is valid for at most 7 days. After a rotation, the previous epoch stays valid for up to `OVERLAP`
/// seconds. On the home chain, where a validator registry is set, only that registry can install an epoch.
///
/// Source: QOS paper (Cassini, two thirds of independent relayers).
interface IQuorum {
    /// @notice Emitted when `epoch` becomes the current epoch.
    event EpochRotated(uint64 indexed epoch, uint64 validUntil, address[] signers);
    /// @notice Emitted when all epochs below `floor` are invalidated.
    event FloorRaised(uint64 floor);

    /// @notice The epoch has expired, was invalidated, or is unknown to this gateway.
    error EpochNotAccepted(uint64 epoch, uint64 validUntil, uint256 timestamp);
    /// @notice The new epoch's number is not greater than the current one.
    error EpochNotNewer(uint64 epoch, uint64 current);
    /// @notice The new epoch's number exceeds the current one by more than `MAX_EPOCH_STEP`.
    error EpochTooFar(uint64 epoch, uint64 max);
    /// @notice `restoreEpoch` was called before the current epoch expired.
    error EpochStillValid(uint64 epoch, uint64 validUntil);
    /// @notice The validator registry cannot be set because an epoch has already been installed.
    error EpochsBegun();
    /// @notice The restored signer set shares too few keys with the last set that was installed normally. See
    /// `restoreEpoch`.
    error TooFewSignersRetained(uint256 retained, uint256 needed);
    /// @notice `floor` is above the current epoch, which cannot be invalidated.
    error FloorAboveCurrent(uint64 floor, uint64 current);
    /// @notice Signed rotations are arriving faster than one per `ROTATION_DELAY`. Try again at the Unix time
    /// `earliest`.
    error RotationTooEarly(uint256 timestamp, uint256 earliest);
    /// @notice The new epoch's expiry is not in the future, or is more than 7 days away.
    error ValidityOutOfRange(uint64 validUntil, uint256 latest);
    /// @notice The signer set has fewer than `MIN_SIGNERS` or more than `MAX_SIGNERS` members.
    error SetSizeOutOfRange(uint256 size, uint256 min, uint256 max);
    /// @notice The signer at `index` is the zero address, a duplicate, or not in ascending order.
    error SignersNotAscending(uint256 index, address signer);
    /// @notice The signer bitmap has a bit set beyond the size of the signer set.
    error SignerBitOutOfRange(uint256 signers, uint256 setSize);
    /// @notice The number of bits set in the signer bitmap is not exactly a quorum. Counting stops at `needed + 1`, so
    /// `given` is never higher.
    error WrongSignatureCount(uint256 given, uint256 needed);
    /// @notice The signatures are not 64 bytes for each member of the quorum.
    error SignaturesLength(uint256 length, uint256 expected);
    /// @notice The signature for the signer at `index` in the set is malformed or was made by another key.
    error InvalidSignature(uint256 index, address recovered, address expected);
    /// @notice The constructor was given a minimum set size below 4, or below 1 on a local development chain.
    error MinSignersTooFew(uint256 minSigners, uint256 floor);
    /// @notice The constructor was given an overlap that is longer than the rotation delay.
    error OverlapTooLong(uint256 overlap, uint256 rotationDelay);

    /// @notice Installs the next epoch on a remote chain, authorized by a quorum of the current one. Anyone can call
    /// this, even while lanes are paused.
    /// @dev Reverts with `EpochNotAccepted` if the current epoch has expired, with `RotationTooEarly` if rotations
    /// arrive faster than `ROTATION_DELAY` allows, and with `WrongCaller` on the home chain.
    /// @param signers Bitmap in which bit `i` is set if signer `i` of the current set, sorted by address, signed.
    /// Exactly a quorum of bits must be set.
    /// @param signatures Concatenated 64-byte EIP-2098 signatures over `rotationDigest(rotation)`, in the order of the
    /// bits.
    function rotate(Rotation calldata rotation, uint256 signers, bytes calldata signatures) external;

    /// @notice Installs the next epoch without signatures. Only the validator registry on this chain can call this.
    function setEpoch(Rotation calldata rotation) external;

    /// @notice Installs a new epoch on a remote chain after the current one has expired and can no longer sign a
    /// rotation. Requires the `RECOVERY` role.
    /// @dev To keep this role from replacing the validators, every quorum of the new set must contain more than a third
    /// of the last set that was not itself restored. If the two sets have `m` and `n` keys, they must share at least
    /// `⌊m/3⌋ + ⌊n/3⌋ + 1`, or the call reverts with `TooFewSignersRetained`. Reverts with `EpochStillValid` if the current
    /// epoch has not expired, and with `WrongCaller` on the home chain, where `publishEpoch` replaces an expired set.
    function restoreEpoch(Rotation calldata rotation) external;

    /// @notice Immediately invalidates all epochs below `floor`, including one that is still in its overlap period.
    /// Requires the `RECOVERY` role.
    /// @dev Reverts with `FloorAboveCurrent` if `floor` is above the current epoch.
    function raiseFloor(uint64 floor) external;

    /// @notice Returns the number of the most recently installed epoch, or 0 if there has been none.
    function currentEpoch() external view returns (uint64);

    /// @notice Returns the last Unix time at which an epoch's signatures are accepted, which may be in the past.
    /// Returns 0 if the epoch is unknown, was invalidated by `raiseFloor`, or is older than the previous epoch.
    function epochValidUntil(uint64 epoch) external view returns (uint64);

    /// @notice Returns an epoch's signers, sorted by address, or an empty array if the epoch is unknown.
    function signersOf(uint64 epoch) external view returns (address[] memory);

    /// @notice Returns the EIP-712 digest that validators sign to authorize a rotation on this gateway.
    function rotationDigest(Rotation calldata rotation) external view returns (bytes32);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the minimum size of a signer set.
    function MIN_SIGNERS() external view returns (uint256);

    /// @notice Returns the rate limit on signed rotations, in seconds per rotation. Unused time accumulates for up to
    /// seven days. A gateway that has fallen behind can therefore install several rotations at once, and catches up
    /// even if it receives an older rotation first.
    function ROTATION_DELAY() external view returns (uint64);

    /// @notice Returns the maximum number of seconds for which the previous epoch stays valid after a rotation.
    function OVERLAP() external view returns (uint64);
}
