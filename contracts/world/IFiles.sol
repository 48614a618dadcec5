// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ICOSStaking} from "../staking/ICOSStaking.sol";
import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";

/// @title Files that hosts keep, and complaints about content
/// @notice The deposit for storage is the account's pledge in `COSStaking`, which this contract only reads. A subject
/// is a file's SHA-256 digest, or the id of a parcel or a work in `GameAssets`. Source: CPS paper (storage for a
/// deposit, arbitration).
interface IFiles {
    /// @dev The size 0 drops the file.
    event FileKept(address indexed account, bytes32 indexed digest, uint32 size);
    event Complained(uint256 indexed complaintId, bytes32 indexed subject, address indexed plaintiff, string reason);
    event ComplaintAnswered(uint256 indexed complaintId, address indexed account, string answer);
    /// @dev `until` is the subject's `blockedUntil` after the ruling.
    event ComplaintRuled(uint256 indexed complaintId, bytes32 indexed subject, bool upheld, uint64 until);
    event ComplaintLapsed(uint256 indexed complaintId);

    error NothingPledged(address account);
    error FileTooLarge(uint32 size, uint32 max);
    error TextTooLong(uint256 length, uint256 max);
    /// @dev It was never made, or is closed.
    error ComplaintNotOpen(uint256 complaintId);
    error ComplaintTooYoung(uint256 timestamp, uint256 from);
    error ComplaintTooOld(uint256 timestamp, uint256 until);

    /// @notice Lists a file for the caller, who must have a pledge; the size 0 drops it, also without one.
    /// @param digest SHA-256 of the file's only block, or of its root.
    /// @param size In bytes, at most `MAX_FILE_BYTES`.
    function keep(bytes32 digest, uint32 size) external;

    /// @notice Opens a complaint for `COMPLAINT_FEE`, which the caller has approved. It blocks nothing yet. An appeal is
    /// a complaint too. Anyone may call.
    /// @param reason At most `MAX_TEXT_BYTES`.
    /// @return complaintId Counts from 1.
    function complain(bytes32 subject, string calldata reason) external returns (uint256 complaintId);

    /// @notice Publishes an answer to an open complaint. Anyone may call.
    /// @param text At most `MAX_TEXT_BYTES`.
    function answer(uint256 complaintId, string calldata text) external;

    /// @notice Closes a complaint, from `ANSWER_SECONDS` after its opening and before `LAPSE_SECONDS`. Its fee returns
    /// if it is upheld, and goes to the splitter's treasury otherwise. Role ARBITER.
    /// @param until Unix seconds until which an upheld complaint's subject is blocked; 0 lifts a block. A dismissal
    /// ignores it.
    function rule(uint256 complaintId, bool upheld, uint64 until) external;

    /// @notice Closes a complaint without a ruling, from `LAPSE_SECONDS` after its opening, and returns its fee to the
    /// plaintiff. Anyone may call.
    function lapse(uint256 complaintId) external;

    /// @notice Size with which the account has listed a file; 0 if it has not.
    function sizeOf(address account, bytes32 digest) external view returns (uint32);

    /// @notice Unix seconds until which hosts and pages withhold the subject.
    function blockedUntil(bytes32 subject) external view returns (uint64);

    /// @notice An open complaint, with its time in Unix seconds; zeros for any other.
    function complaintOf(
        uint256 complaintId
    ) external view returns (bytes32 subject, address plaintiff, uint64 openedAt);

    /// @notice Number of complaints so far.
    function complaintCount() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice The token of the fee.
    function COS() external view returns (IERC20);

    /// @notice The pool of the pledges.
    function STAKING() external view returns (ICOSStaking);

    /// @notice The splitter, which names the treasury.
    function SPLITTER() external view returns (IRevenueSplitter);

    /// @notice Fee of a complaint, in wei of COS.
    function COMPLAINT_FEE() external view returns (uint256);

    /// @notice Largest file, in bytes.
    function MAX_FILE_BYTES() external view returns (uint32);

    /// @notice Longest reason or answer, in bytes.
    function MAX_TEXT_BYTES() external view returns (uint256);

    /// @notice Time for answers, before a ruling is possible.
    function ANSWER_SECONDS() external view returns (uint256);

    /// @notice Time after which a complaint can only lapse.
    function LAPSE_SECONDS() external view returns (uint256);
}
