// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ICOSStaking} from "../../staking/ICOSStaking.sol";
import {IRevenueSplitter} from "../../staking/IRevenueSplitter.sol";

/// @title File pinning and content complaints
/// @notice Lists the files that accounts want off-chain file servers to store, and handles complaints about content.
/// Only hashes and sizes are stored on chain.
///
/// To pin a file, an account must have COS staked in `COSStaking`. That stake serves as the storage deposit, but this
/// contract only reads it and cannot move or slash it.
///
/// Anyone can pay a fee to file a complaint about a subject. A subject is a file's SHA-256 digest, or the
/// `GameAssets` ID of a land parcel or a user creation. After a response period, an arbiter can uphold the complaint
/// and block the subject.
/// @dev Pins and blocks are requests to file servers and the web app. The contract cannot enforce them.
///
/// Source: CPS paper (storage for a deposit, arbitration).
interface IFiles {
    /// @notice Emitted when an account pins or unpins a file.
    /// @param size The file's size in bytes, or 0 if the file was unpinned.
    event FilePinned(address indexed account, bytes32 indexed digest, uint32 size);
    /// @notice Emitted when a complaint is filed.
    event Complained(uint256 indexed complaintId, bytes32 indexed subject, address indexed plaintiff, string reason);
    /// @notice Emitted when an account responds to an open complaint.
    event ComplaintResponded(uint256 indexed complaintId, address indexed account, string response);
    /// @notice Emitted when the arbiter upholds or dismisses a complaint.
    /// @param until The subject's `blockedUntil` value after the ruling.
    event ComplaintRuled(uint256 indexed complaintId, bytes32 indexed subject, bool upheld, uint64 until);
    /// @notice Emitted when a complaint is closed as expired and its fee is refunded.
    event ComplaintExpired(uint256 indexed complaintId);

    /// @notice The account has no COS staked. Stake COS before pinning a file.
    error NothingPledged(address account);
    /// @notice The file's size exceeds `MAX_FILE_BYTES`.
    error FileTooLarge(uint32 size, uint32 max);
    /// @notice The reason or response is longer than `MAX_TEXT_BYTES`.
    error TextTooLong(uint256 length, uint256 max);
    /// @notice The complaint does not exist or has already been closed.
    error ComplaintNotOpen(uint256 complaintId);
    /// @notice It is too early to rule on the complaint or to close it as expired. Try again at the Unix timestamp
    /// `from`.
    error ComplaintTooYoung(uint256 timestamp, uint256 from);
    /// @notice The period for a ruling ended at the Unix timestamp `until`. The complaint can now only be closed with
    /// `expireComplaint`.
    error ComplaintTooOld(uint256 timestamp, uint256 until);

    /// @notice Pins a file for the caller, or unpins it if `size` is 0. Anyone can call this, but pinning requires
    /// staked COS.
    /// @dev Reverts with `FileTooLarge` above the size limit, and with `NothingPledged` if the caller pins a file
    /// without a stake. The contract does not verify the size.
    /// @param digest The SHA-256 digest of the file's only block, or of its root block if it has several.
    /// @param size The file's size in bytes, at most `MAX_FILE_BYTES`.
    function pin(bytes32 digest, uint32 size) external;

    /// @notice Files a complaint and collects `COMPLAINT_FEE` in COS, which the caller must have approved. Anyone can
    /// call this. Filing a complaint does not block the subject. To appeal against a block, file a new complaint
    /// about the same subject.
    /// @param subject A file's SHA-256 digest, or the `GameAssets` ID of a parcel or a creation.
    /// @param reason The grounds for the complaint. Reverts with `TextTooLong` above `MAX_TEXT_BYTES`.
    /// @return complaintId The ID of the new complaint. IDs start at 1.
    function complain(bytes32 subject, string calldata reason) external returns (uint256 complaintId);

    /// @notice Publishes a response to an open complaint as an event. Anyone can call this.
    /// @dev Reverts with `ComplaintNotOpen` if the complaint is unknown or closed.
    /// @param text The response. Reverts with `TextTooLong` above `MAX_TEXT_BYTES`.
    function respond(uint256 complaintId, string calldata text) external;

    /// @notice Upholds or dismisses a complaint and closes it. Requires the `ARBITER` role. If the complaint is upheld,
    /// the fee is refunded to the account that filed it. Otherwise the fee goes to the revenue splitter's treasury.
    /// @dev Reverts with `ComplaintNotOpen` if the complaint is unknown or closed, with `ComplaintTooYoung` until
    /// `RESPONSE_SECONDS` have passed since it was filed, and with `ComplaintTooOld` once `EXPIRY_SECONDS` have passed.
    /// @param upheld True to uphold the complaint, or false to dismiss it.
    /// @param until Unix timestamp until which the subject is blocked. It replaces any earlier block, so 0 unblocks
    /// the subject. It is ignored if the complaint is dismissed.
    function rule(uint256 complaintId, bool upheld, uint64 until) external;

    /// @notice Closes a complaint that has expired without a ruling, and refunds the fee to the account that filed
    /// it. Anyone can call this.
    /// @dev Reverts with `ComplaintNotOpen` if the complaint is unknown or closed, and with `ComplaintTooYoung` until
    /// `EXPIRY_SECONDS` have passed since it was filed.
    function expireComplaint(uint256 complaintId) external;

    /// @notice Returns the size in bytes that `account` declared when it pinned a file, or 0 if the account does not
    /// currently pin that file.
    function sizeOf(address account, bytes32 digest) external view returns (uint32);

    /// @notice Returns the Unix timestamp until which file servers and the web app should withhold the subject.
    function blockedUntil(bytes32 subject) external view returns (uint64);

    /// @notice Returns an open complaint's subject, the account that filed it, and the Unix timestamp at which it was
    /// filed. All values are zero if the complaint is unknown or closed.
    function complaintOf(
        uint256 complaintId
    ) external view returns (bytes32 subject, address plaintiff, uint64 openedAt);

    /// @notice Returns the number of complaints filed so far, which is also the ID of the latest complaint.
    function complaintCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the COS token, in which complaint fees are paid.
    function COS() external view returns (IERC20);

    /// @notice Returns the staking contract in which an account needs a stake in order to pin files.
    function STAKING() external view returns (ICOSStaking);

    /// @notice Returns the revenue splitter, whose treasury receives the fees of dismissed complaints.
    function SPLITTER() external view returns (IRevenueSplitter);

    /// @notice Returns the fee for filing a complaint, in the smallest unit of COS.
    function COMPLAINT_FEE() external view returns (uint256);

    /// @notice Returns the maximum size of a pinned file, in bytes.
    function MAX_FILE_BYTES() external view returns (uint32);

    /// @notice Returns the maximum length of a complaint's reason or of a response, in bytes.
    function MAX_TEXT_BYTES() external view returns (uint256);

    /// @notice Returns the response period: the number of seconds after filing before the arbiter can rule.
    function RESPONSE_SECONDS() external view returns (uint256);

    /// @notice Returns the number of seconds after filing at which a complaint expires and can no longer be ruled on.
    function EXPIRY_SECONDS() external view returns (uint256);
}
