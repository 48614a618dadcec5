// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Time} from "@openzeppelin/contracts/utils/types/Time.sol";
import {ICOSStaking} from "../../staking/ICOSStaking.sol";
import {IRevenueSplitter} from "../../staking/IRevenueSplitter.sol";
import {IFiles} from "./IFiles.sol";

/// @title Files
/// @notice Lists pinned files and handles complaints about content. See `IFiles` for the API and
/// `docs/specification/apps/world.md` for the invariants.
contract Files is IFiles, AccessManaged {
    using SafeERC20 for IERC20;

    struct Complaint {
        bytes32 subject;
        address plaintiff;
        uint64 openedAt;
    }

    /// @inheritdoc IFiles
    uint32 public constant MAX_FILE_BYTES = 64 * 2 ** 20;
    /// @inheritdoc IFiles
    uint256 public constant MAX_TEXT_BYTES = 2_000;
    /// @inheritdoc IFiles
    uint256 public constant RESPONSE_SECONDS = 7 days;
    /// @inheritdoc IFiles
    uint256 public constant EXPIRY_SECONDS = 45 days;

    /// @inheritdoc IFiles
    IERC20 public immutable COS;
    /// @inheritdoc IFiles
    ICOSStaking public immutable STAKING;
    /// @inheritdoc IFiles
    IRevenueSplitter public immutable SPLITTER;
    /// @inheritdoc IFiles
    uint256 public immutable COMPLAINT_FEE;

    /// @inheritdoc IFiles
    mapping(address account => mapping(bytes32 digest => uint32)) public sizeOf;
    /// @inheritdoc IFiles
    mapping(bytes32 subject => uint64) public blockedUntil;
    /// @inheritdoc IFiles
    mapping(uint256 complaintId => Complaint) public complaintOf;
    /// @inheritdoc IFiles
    uint256 public complaintCount;

    /// @param authority The `AccessManager` that controls who can call `rule`.
    /// @param cos The COS token, in which complaint fees are paid.
    /// @param staking The staking contract in which an account needs a stake in order to pin files.
    /// @param splitter The revenue splitter, whose treasury receives the fees of dismissed complaints.
    /// @param complaintFee The fee for filing a complaint, in the smallest unit of COS. It cannot be changed later.
    constructor(
        address authority,
        IERC20 cos,
        ICOSStaking staking,
        IRevenueSplitter splitter,
        uint256 complaintFee
    ) AccessManaged(authority) {
        (COS, STAKING, SPLITTER, COMPLAINT_FEE) = (cos, staking, splitter, complaintFee);
    }

    /// @inheritdoc IFiles
    function pin(bytes32 digest, uint32 size) external {
        // Check
        if (size > MAX_FILE_BYTES) revert FileTooLarge(size, MAX_FILE_BYTES);
        if (size != 0 && STAKING.stakedOf(msg.sender) == 0) revert NothingPledged(msg.sender);

        // Effect
        sizeOf[msg.sender][digest] = size;
        emit FilePinned(msg.sender, digest, size);
    }

    /// @inheritdoc IFiles
    function complain(bytes32 subject, string calldata reason) external returns (uint256 complaintId) {
        // Check
        _requireShort(reason);

        // Effect
        complaintId = ++complaintCount;
        complaintOf[complaintId] = Complaint(subject, msg.sender, Time.timestamp());
        emit Complained(complaintId, subject, msg.sender, reason);

        // Interaction
        COS.safeTransferFrom(msg.sender, address(this), COMPLAINT_FEE);
    }

    /// @inheritdoc IFiles
    function respond(uint256 complaintId, string calldata text) external {
        _open(complaintId);
        _requireShort(text);
        emit ComplaintResponded(complaintId, msg.sender, text);
    }

    /// @inheritdoc IFiles
    function rule(uint256 complaintId, bool upheld, uint64 until) external restricted {
        // Check
        Complaint memory complaint = _open(complaintId);
        _requireAge(complaint, RESPONSE_SECONDS);
        uint256 expiresAt = complaint.openedAt + EXPIRY_SECONDS;
        if (block.timestamp >= expiresAt) revert ComplaintTooOld(block.timestamp, expiresAt);

        // Effect
        delete complaintOf[complaintId];
        if (upheld) blockedUntil[complaint.subject] = until;
        emit ComplaintRuled(complaintId, complaint.subject, upheld, blockedUntil[complaint.subject]);

        // Interaction
        COS.safeTransfer(upheld ? complaint.plaintiff : SPLITTER.treasury(), COMPLAINT_FEE);
    }

    /// @inheritdoc IFiles
    function expireComplaint(uint256 complaintId) external {
        // Check
        Complaint memory complaint = _open(complaintId);
        _requireAge(complaint, EXPIRY_SECONDS);

        // Effect
        delete complaintOf[complaintId];
        emit ComplaintExpired(complaintId);

        // Interaction
        COS.safeTransfer(complaint.plaintiff, COMPLAINT_FEE);
    }

    function _open(uint256 complaintId) private view returns (Complaint memory complaint) {
        complaint = complaintOf[complaintId];
        if (complaint.plaintiff == address(0)) revert ComplaintNotOpen(complaintId);
    }

    function _requireAge(Complaint memory complaint, uint256 ageSeconds) private view {
        uint256 from = complaint.openedAt + ageSeconds;
        if (block.timestamp < from) revert ComplaintTooYoung(block.timestamp, from);
    }

    function _requireShort(string calldata text) private pure {
        if (bytes(text).length > MAX_TEXT_BYTES) revert TextTooLong(bytes(text).length, MAX_TEXT_BYTES);
    }
}
