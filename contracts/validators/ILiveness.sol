// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Header} from "../crosschain/types/QCP.sol";
import {IEmission} from "../token/IEmission.sol";
import {IDelegation} from "./IDelegation.sol";
import {IValidatorRegistry} from "./IValidatorRegistry.sol";

/// @notice A liveness check: a recent lane header, and the validators whose signatures of it were submitted.
/// @param digest The header's EIP-712 digest for the lane's target gateway, or zero if the slot has no check.
/// @param epoch The epoch whose signer set had to sign the header.
/// @param signed A bitmap in which bit `i` is set if the signature of the set's `i`-th key, in ascending order, was
/// verified.
struct LivenessCheck {
    bytes32 digest;
    uint64 epoch;
    uint32 signed;
}

/// @notice The uptime statistics of an operator.
/// @param window A bitmap of its last `WINDOW_CHECKS` checks. A set bit is a missed check, and bit 0 is the latest.
/// @param period The oldest period that was still unpaid when its last check was counted. Several periods are paid
/// together if they are closed late.
/// @param checked The number of checks that it had to sign from `period` onward.
/// @param missed The number of those checks that it did not sign.
struct Uptime {
    uint128 window;
    uint64 period;
    uint32 checked;
    uint32 missed;
}

/// @title Validator liveness
/// @notice Measures the uptime of validators, decides which of them earn rewards, and jails those that miss too many
/// signatures.
///
/// Time is divided into reward periods, and each period into `SLOTS` slots. Once per slot, anyone can open a liveness
/// check (a `LivenessCheck`) by submitting a recent lane header that at least two thirds of a signer set have signed. Missing
/// signatures can be added until the period is closed.
///
/// A validator is paid if it signed at least 70% of its checks since the last payment, or if there were no checks at
/// all. It is jailed if it missed more than 30 of its last 100 checks. In each period, one validator is the proposer
/// and earns an extra share of the rewards. Validators take turns as proposer in proportion to their delegated COS.
/// @dev The number of a period is `timestamp / PERIOD`, which is the same as the reward epoch in `IDelegation`. One
/// check counts as 100 attestations. Source: QOS paper (validators' status, proposer, rewards).
interface ILiveness {
    /// @notice Emitted when a liveness check is opened for `slot`.
    /// @param target The ID of the target chain of the header's lane.
    /// @param signers The bitmap of the keys whose signatures were verified.
    event CheckOpened(
        uint256 indexed slot,
        uint64 indexed target,
        uint64 epoch,
        uint64 sourceBlock,
        bytes32 digest,
        uint256 signers
    );
    /// @notice Emitted when signatures are added to a check. `signers` is the bitmap submitted in this call.
    event SignaturesAdded(uint256 indexed slot, uint256 signers);
    /// @notice Emitted when an operator has missed more than 30 of its last 100 checks. Its window is reset, and it is
    /// jailed unless it is already closed or slashed.
    /// @param missed The number of missed attestations in the window, counting 100 for each check.
    event DowntimeLimitExceeded(address indexed operator, uint256 indexed period, uint256 missed);
    /// @notice Emitted when a reward period is closed.
    /// @dev If the next period can already be closed too, payment is deferred to it. In that case `proposer` is zero
    /// and `signed` is empty.
    /// @param checks The number of checks in this period.
    /// @param proposer The proposer that is paid, or zero if none was elected or it is not in `signed`.
    /// @param signed The operators that are paid for the time since the last payment.
    event PeriodClosed(uint256 indexed period, uint256 checks, address proposer, address[] signed);
    /// @notice Emitted when the proposer of `period` is chosen. It is zero if the active set is empty.
    event ProposerElected(uint256 indexed period, address proposer);

    /// @notice The release schedule given at deployment has no code.
    error NotAContract(address account);
    /// @notice The number of slots is zero, or does not evenly divide the length of a period in seconds.
    error InvalidSlots(uint256 slots, uint256 period);
    /// @notice The grace time given at deployment is longer than a period.
    error GraceTooLong(uint256 grace, uint256 max);

    /// @notice The current slot already has a check. Use `addSignatures`, or wait for the next slot.
    error CheckExists(uint256 slot);
    /// @notice The slot has no check to add signatures to.
    error CheckNotFound(uint256 slot);
    /// @notice The header's source is not this chain.
    error WrongSource(uint256 source, uint256 chainId);
    /// @notice The header's source block is too old, or is not before the current block.
    /// @param min The block after that of the previous check, or 256 blocks ago, whichever is later.
    /// @param max The block before the current one.
    error SourceBlockOutOfRange(uint256 sourceBlock, uint256 min, uint256 max);
    /// @notice The header's epoch has expired or is unknown to the gateway.
    error CheckEpochExpired(uint64 epoch, uint256 timestamp, uint256 validUntil);
    /// @notice Fewer than two thirds of the signer set signed the header.
    error NoQuorum(uint256 signatures, uint256 setSize);
    /// @notice The `signers` bitmap is empty, or has a bit set beyond the size of the signer set.
    error SignersOutsideSet(uint256 signers, uint256 setSize);
    /// @notice The signatures do not take exactly 64 bytes for each bit that is set in the bitmap.
    error SignaturesMismatch(uint256 length, uint256 expected);
    /// @notice The signature for position `index` in the signer set does not recover to the key `member`.
    error NotSignedByMember(uint256 index, address recovered, address member);
    /// @notice The period or its grace time has not ended. Try again at `closableAt`.
    error PeriodStillOpen(uint256 period, uint256 timestamp, uint256 closableAt);
    /// @notice The slot's period is closed, so no more signatures can be added. `next` is the oldest open period.
    error PeriodAlreadyClosed(uint256 period, uint256 next);

    /// @notice Opens the liveness check of the current slot with a signed header of this chain's gateway. Anyone can
    /// call this.
    /// @dev Reverts with `CheckExists` if the slot has a check. Reverts with `WrongSource`, `SourceBlockOutOfRange`,
    /// `CheckEpochExpired` or `EpochNotAccountable` if the header is not eligible, and with `NoQuorum` if too few
    /// keys signed. The signatures are validated as in `addSignatures`.
    /// @param target The ID of the target chain of the header's lane.
    /// @param header A header whose source block is at most 256 blocks old and later than that of the previous check.
    /// @param signers A bitmap over the signer set of the header's epoch, with at least two thirds of its bits set.
    /// @param signatures The concatenated 64-byte EIP-2098 signatures, starting with the lowest set bit.
    /// @return slot The number of the current slot.
    function openCheck(
        uint64 target,
        Header calldata header,
        uint256 signers,
        bytes calldata signatures
    ) external returns (uint256 slot);

    /// @notice Adds signatures to an existing check, at any time until its period is closed. Anyone can call this, so a
    /// validator that was left out can add its own signature.
    /// @dev Reverts with `PeriodAlreadyClosed` or `CheckNotFound` if the slot has no open check. Reverts with
    /// `SignersOutsideSet`, `SignaturesMismatch` or `NotSignedByMember` if the bitmap or a signature is invalid.
    /// @param signers A bitmap over the signer set of the check's epoch.
    /// @param signatures The concatenated 64-byte EIP-2098 signatures, starting with the lowest set bit.
    function addSignatures(uint256 slot, uint256 signers, bytes calldata signatures) external;

    /// @notice Closes the oldest open period, counts its checks, and jails the operators that missed too many. Anyone
    /// can call this.
    ///
    /// It then elects the next proposer, releases the COS that is due from `SCHEDULE`, and credits the rewards to the
    /// operators with enough uptime for their time in the active set. If the next period can already be closed too,
    /// these three steps are deferred to it.
    /// @dev Reverts with `PeriodStillOpen` before `closableAt`. If the release fails, the period is still closed.
    /// @return period The number of the closed period.
    function closePeriod() external returns (uint256 period);

    /// @notice Returns the number of the oldest open period, which `closePeriod` closes next.
    function openPeriod() external view returns (uint256);

    /// @notice Returns the Unix time from which `closePeriod` can be called, `GRACE` seconds after the period ends.
    function closableAt() external view returns (uint256);

    /// @notice Returns the current slot number. Period `p` has the slots `p * SLOTS` to `(p + 1) * SLOTS - 1`.
    function currentSlot() external view returns (uint256);

    /// @notice Returns the liveness check of a slot. All fields are zero if there is none.
    function checkOf(uint256 slot) external view returns (LivenessCheck memory);

    /// @notice Returns an operator's uptime statistics. All fields are zero if no check has been counted for it.
    function uptimeOf(address operator) external view returns (Uptime memory);

    /// @notice Returns how many of its last 10,000 attestations an operator missed, counting 100 for each check. Only
    /// closed periods are included.
    function missedOf(address operator) external view returns (uint256);

    /// @notice Returns the proposer of the oldest open period, or the zero address if none was elected.
    function proposer() external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the validator registry, which provides the signer sets and jails operators.
    function REGISTRY() external view returns (IValidatorRegistry);

    /// @notice Returns the contract that distributes the rewards and defines the length of a period.
    function DELEGATION() external view returns (IDelegation);

    /// @notice Returns the release schedule that funds the validators' rewards.
    function SCHEDULE() external view returns (IEmission);

    /// @notice Returns the length of a reward period, in seconds.
    function PERIOD() external view returns (uint64);

    /// @notice Returns the number of slots in a period, which is also its maximum number of checks.
    function SLOTS() external view returns (uint64);

    /// @notice Returns the number of seconds between the end of a period and the time when it can be closed. This
    /// leaves time to add missing signatures.
    function GRACE() external view returns (uint64);
}
