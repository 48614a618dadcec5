// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {IMutual} from "./IMutual.sol";

/// @title Mutual
/// @notice Manages mutual cover clubs, whose members vote on each other's claims and share the cost. See `IMutual` for
/// the rules.
/// @dev The invariants, design decisions and limitations are in `docs/specification/apps/cover.md`.
contract Mutual is IMutual, ReentrancyGuardTransient {
    using Checkpoints for Checkpoints.Trace208;
    using SafeERC20 for IERC20;

    uint256 private constant SEATS = 64;
    uint256 private constant MIN_PAYERS = 2;
    uint256 private constant MAX_NAME_BYTES = 64;
    uint40 private constant VOTING_SECONDS = 7 days;
    /// @dev The notice period that a member must serve before leaving a club. It is also the lifetime of a claim. A
    /// claim therefore always expires before any of its payers (the members who share its cost) can leave or be
    /// replaced in its seat.
    uint40 private constant NOTICE_SECONDS = 14 days;
    uint40 private constant INVITATION_SECONDS = 14 days;
    uint40 private constant REFILL_SECONDS = 14 days;
    uint40 private constant WAITING_SECONDS = 30 days;
    uint40 private constant CAP_SECONDS = 30 days;
    uint40 private constant NEVER = type(uint40).max;

    /// @inheritdoc IMutual
    uint64 public clubCount;
    uint64 private _claimCount;
    /// @inheritdoc IMutual
    mapping(IERC20 token => uint256) public owed;

    mapping(uint64 clubId => Club) private _clubs;
    mapping(uint64 clubId => mapping(address account => Member)) private _members;
    /// @dev For each club, checkpoints of the cumulative amount that settled claims have charged per payer, keyed by
    /// Unix time. `remainingCap` uses them to compute the amount charged in the last `CAP_SECONDS`.
    mapping(uint64 clubId => Checkpoints.Trace208) private _paid;
    mapping(uint64 claimId => Claim) private _claims;

    /// @inheritdoc IMutual
    function createClub(
        IERC20 token,
        uint96 cap,
        string calldata name,
        address[] calldata friends
    ) external returns (uint64 clubId) {
        if (address(token).code.length == 0 || cap == 0) revert InvalidClubTerms();
        if (bytes(name).length == 0 || bytes(name).length > MAX_NAME_BYTES) revert InvalidClubTerms();
        if (friends.length < MIN_PAYERS || friends.length >= SEATS) revert InvalidClubTerms();

        clubId = ++clubCount;
        Club storage club = _clubs[clubId];
        (club.token, club.cap, club.name) = (token, cap, name);
        emit ClubCreated(clubId, msg.sender, token, cap, name);
        _takeSeat(clubId);
        for (uint256 i; i < friends.length; ++i) {
            _requireOutsider(clubId, friends[i]);
            _invite(clubId, friends[i]);
        }
    }

    /// @inheritdoc IMutual
    function admit(uint64 clubId, address account) external {
        _requireOutsider(clubId, account);
        bool hasPassed = _back(clubId, _members[clubId][account]);
        emit AdmissionBacked(clubId, msg.sender, account);
        if (hasPassed) _invite(clubId, account);
    }

    /// @inheritdoc IMutual
    function expel(uint64 clubId, address account) external {
        Member storage member = _member(clubId, account);
        bool hasPassed = _back(clubId, member);
        emit ExpulsionBacked(clubId, msg.sender, account);
        if (!hasPassed) return;
        member.leavesAt = _now() + NOTICE_SECONDS;
        emit MemberExpelled(clubId, account, member.leavesAt);
    }

    /// @inheritdoc IMutual
    function join(uint64 clubId) external {
        Member storage member = _members[clubId][msg.sender];
        if (_now() >= member.invitedUntil) revert NoClubInvitation(msg.sender);
        delete member.invitedUntil;
        _takeSeat(clubId);
    }

    /// @inheritdoc IMutual
    function giveNotice(uint64 clubId) external {
        Member storage member = _member(clubId, msg.sender);
        member.leavesAt = _now() + NOTICE_SECONDS;
        emit NoticeGiven(clubId, msg.sender, member.leavesAt);
    }

    /// @inheritdoc IMutual
    function deposit(uint64 clubId, uint256 amount) external nonReentrant {
        // Check
        Member storage member = _member(clubId, msg.sender);
        IERC20 token = _clubs[clubId].token;
        uint256 held = token.balanceOf(address(this));
        if (held < owed[token]) revert TokenShortfall(held, owed[token]);

        // Effect
        _credit(member, amount, _clubs[clubId].cap);
        owed[token] += amount;
        emit CoverDeposited(clubId, msg.sender, token, amount);

        // Interaction
        token.safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = token.balanceOf(address(this)) - held;
        if (received != amount) revert DepositNotExact(received, amount);
    }

    /// @inheritdoc IMutual
    function withdraw(uint64 clubId, uint256 amount, address to) external nonReentrant {
        // Check
        _requireFree(clubId, amount);

        // Interaction: comes before the effect, so that a fee that the token charges the sender is measured and
        // deducted from this member's balance instead of from other clubs' funds.
        IERC20 token = _clubs[clubId].token;
        uint256 held = token.balanceOf(address(this));
        token.safeTransfer(to, amount);
        uint256 cost = held - token.balanceOf(address(this));

        // Effect
        _requireFree(clubId, cost);
        _members[clubId][msg.sender].balance -= uint128(cost);
        owed[token] -= cost;
        emit CoverWithdrawn(clubId, msg.sender, to, token, cost);
    }

    /// @inheritdoc IMutual
    function openClaim(uint64 clubId, uint96 asked, bytes32 document) external returns (uint64 claimId) {
        // Check
        Club storage club = _clubs[clubId];
        Member storage member = _members[clubId][msg.sender];
        if (!_isCovered(member, club.cap)) revert NotCovered(msg.sender);
        if (_isOpen(_claims[member.claimId])) revert ClaimStillOpen(member.claimId);
        if (asked > club.cap) revert PerHeadTooHigh(asked, club.cap);
        uint64 payers;
        for (uint256 seat; seat < club.seats.length; ++seat) {
            if (seat != member.seat && _isCovered(_members[clubId][club.seats[seat]], club.cap)) payers |= _bit(seat);
        }
        // Members without cover count as votes for 0. Otherwise a few members could decide a claim at a moment when the
        // others are not covered, such as right after a payment.
        uint256 majority = Math.max(_majorityOf(_staying(clubId) & ~_bit(member.seat)), MIN_PAYERS);
        if (_count(payers) < majority) revert TooFewPayers(_count(payers), majority);

        // Effect
        claimId = ++_claimCount;
        member.claimId = claimId;
        Claim storage claim = _claims[claimId];
        (claim.claimant, claim.asked, claim.document) = (msg.sender, asked, document);
        (claim.clubId, claim.payers, claim.openedAt, claim.majority) = (clubId, payers, _now(), uint8(majority));
        emit ClaimOpened(clubId, msg.sender, claimId, club.token, asked, payers, document);
    }

    /// @inheritdoc IMutual
    function vote(uint64 claimId, uint96 amount) external {
        // Check
        Claim storage claim = _open(claimId);
        uint256 endsAt = claim.openedAt + VOTING_SECONDS;
        if (_now() >= endsAt) revert ClaimVotingEnded(endsAt);
        Club storage club = _clubs[claim.clubId];
        uint256 seat = _members[claim.clubId][msg.sender].seat;
        if (club.seats[seat] != msg.sender || !_has(claim.payers, seat)) revert NotClaimPayer(msg.sender);
        if (amount > claim.asked) revert PerHeadTooHigh(amount, claim.asked);

        // Effect
        claim.voters |= _bit(seat);
        claim.votes[seat] = amount;
        emit ClaimVoted(claim.clubId, msg.sender, claimId, club.token, amount);
    }

    /// @inheritdoc IMutual
    function settle(uint64 claimId) external {
        // Check
        Claim storage claim = _open(claimId);
        uint256 endsAt = claim.openedAt + VOTING_SECONDS;
        if (_now() < endsAt) revert ClaimVotingRuns(endsAt);
        uint64 clubId = claim.clubId;
        (uint96 award, uint96 room) = (awardOf(claimId), remainingCap(clubId));
        if (award > room && msg.sender != claim.claimant) revert AwardAboveRoom(award, room);

        // Effect
        claim.isSettled = true;
        uint96 perHead = uint96(Math.min(award, room));
        uint256 total = perHead * _count(claim.payers);
        if (perHead != 0) _collect(clubId, claimId, perHead);
        _credit(_members[clubId][claim.claimant], total, _clubs[clubId].cap);
        emit ClaimSettled(clubId, claim.claimant, claimId, _clubs[clubId].token, total);
    }

    /// @inheritdoc IMutual
    function clubOf(uint64 clubId) external view returns (Club memory club, Member[] memory members) {
        club = _clubs[clubId];
        members = new Member[](club.seats.length);
        for (uint256 seat; seat < members.length; ++seat) members[seat] = _members[clubId][club.seats[seat]];
    }

    /// @inheritdoc IMutual
    function memberOf(uint64 clubId, address account) external view returns (Member memory) {
        return _members[clubId][account];
    }

    /// @inheritdoc IMutual
    function claimOf(uint64 claimId) external view returns (Claim memory) {
        return _claims[claimId];
    }

    /// @inheritdoc IMutual
    function awardOf(uint64 claimId) public view returns (uint96) {
        Claim storage claim = _claims[claimId];
        if (claim.voters == 0) return 0;
        // Seats that are not payers have a vote of 0, so they sort first and do not affect the result.
        uint256[] memory votes = new uint256[](_clubs[claim.clubId].seats.length);
        for (uint256 seat; seat < votes.length; ++seat) votes[seat] = claim.votes[seat];
        return uint96(Arrays.sort(votes)[votes.length - claim.majority]);
    }

    /// @inheritdoc IMutual
    function remainingCap(uint64 clubId) public view returns (uint96) {
        Checkpoints.Trace208 storage paid = _paid[clubId];
        return _clubs[clubId].cap - uint96(paid.latest() - paid.upperLookup(_now() - CAP_SECONDS));
    }

    /// @inheritdoc IMutual
    function freeBalanceOf(uint64 clubId, address account) public view returns (uint256) {
        Member storage member = _members[clubId][account];
        return _isOutside(member) ? member.balance : Math.saturatingSub(member.balance, _clubs[clubId].cap);
    }

    function _invite(uint64 clubId, address account) private {
        uint40 until = _now() + INVITATION_SECONDS;
        _members[clubId][account].invitedUntil = until;
        emit MemberInvited(clubId, account, until);
    }

    function _takeSeat(uint64 clubId) private {
        address[] storage seats = _clubs[clubId].seats;
        Member storage member = _members[clubId][msg.sender];
        // A returning member reuses its old seat if nobody else has taken it, so that it is never listed twice.
        uint8 seat = member.seat;
        if (member.leavesAt == 0 || seats[seat] != msg.sender) {
            seat = 0;
            while (seat < seats.length && !_isOutside(_members[clubId][seats[seat]])) ++seat;
            if (seat == SEATS) revert ClubFull();
            if (seat == seats.length) seats.push();
            seats[seat] = msg.sender;
        }
        (member.seat, member.leavesAt, member.coveredFrom) = (seat, NEVER, _now() + WAITING_SECONDS);
        delete member.paidAt;
        emit MemberJoined(clubId, msg.sender, seat);
    }

    /// @dev Records the caller's vote on the motion to admit or expel `subject`, and starts a new motion if none is
    /// running. Returns true if more than half of the members who are not leaving have voted for it.
    ///
    /// A motion's voting period is shorter than the notice period. A voter's seat therefore cannot change hands during
    /// a motion, and a vote to expel an account can never be counted as a vote to admit it.
    function _back(uint64 clubId, Member storage subject) private returns (bool hasPassed) {
        if (_now() >= subject.motionEndsAt) (subject.backers, subject.motionEndsAt) = (0, _now() + VOTING_SECONDS);
        subject.backers |= _bit(_member(clubId, msg.sender).seat);
        uint64 staying = _staying(clubId);
        hasPassed = _count(subject.backers & staying) >= _majorityOf(staying);
        if (hasPassed) delete subject.motionEndsAt;
    }

    /// @dev Deducts `perHead` from the balance of each of the claim's payers. This cannot underflow, because `perHead`
    /// is at most `remainingCap`. Each payer's balance was at least the club's cap when the claim was opened. The payer
    /// cannot withdraw that amount while the claim is open, and has since paid at most the cap minus `remainingCap`.
    function _collect(uint64 clubId, uint64 claimId, uint96 perHead) private {
        _paid[clubId].push(_now(), _paid[clubId].latest() + perHead);
        Club memory club = _clubs[clubId];
        uint64 payers = _claims[claimId].payers;
        for (uint256 seat; seat < club.seats.length; ++seat) {
            if (!_has(payers, seat)) continue;
            Member storage payer = _members[clubId][club.seats[seat]];
            payer.balance -= perHead;
            payer.paidAt = _now();
            emit ClaimShared(clubId, club.seats[seat], claimId, club.token, perHead);
        }
    }

    /// @dev Adds `amount` to a member's balance. If the balance was below the club's cap, the waiting period before the
    /// member is covered restarts, unless the member paid toward a claim in the last 14 days. Without this rule, a
    /// member could stay below the cap, pay for no claims, and top up on the day of its own loss.
    function _credit(Member storage member, uint256 amount, uint96 cap) private {
        if (member.balance < cap && _now() >= member.paidAt + REFILL_SECONDS)
            member.coveredFrom = _now() + WAITING_SECONDS;
        member.balance += SafeCast.toUint128(amount);
    }

    /// @dev Returns the bitmap of the members who are not leaving.
    function _staying(uint64 clubId) private view returns (uint64 staying) {
        address[] storage seats = _clubs[clubId].seats;
        for (uint256 seat; seat < seats.length; ++seat) {
            if (_members[clubId][seats[seat]].leavesAt == NEVER) staying |= _bit(seat);
        }
    }

    function _member(uint64 clubId, address account) private view returns (Member storage member) {
        member = _members[clubId][account];
        if (member.leavesAt != NEVER) revert NotClubMember(account);
    }

    function _open(uint64 claimId) private view returns (Claim storage claim) {
        claim = _claims[claimId];
        if (!_isOpen(claim)) revert ClaimNotOpen(claimId);
    }

    function _requireOutsider(uint64 clubId, address account) private view {
        Member storage member = _members[clubId][account];
        if (!_isOutside(member) || _now() < member.invitedUntil) revert AlreadyInClub(account);
    }

    function _requireFree(uint64 clubId, uint256 amount) private view {
        uint256 free = freeBalanceOf(clubId, msg.sender);
        if (amount > free) revert AboveFreeBalance(amount, free);
    }

    function _isOutside(Member storage member) private view returns (bool) {
        return _now() >= member.leavesAt;
    }

    function _isCovered(Member storage member, uint96 cap) private view returns (bool) {
        return member.leavesAt == NEVER && member.balance >= cap && _now() >= member.coveredFrom;
    }

    function _isOpen(Claim storage claim) private view returns (bool) {
        return !claim.isSettled && _now() < claim.openedAt + NOTICE_SECONDS;
    }

    function _now() private view returns (uint40) {
        return uint40(block.timestamp);
    }

    function _majorityOf(uint64 seats) private pure returns (uint256) {
        return _count(seats) / 2 + 1;
    }

    function _count(uint64 seats) private pure returns (uint256 count) {
        for (; seats != 0; seats >>= 1) count += seats & 1;
    }

    function _has(uint64 seats, uint256 seat) private pure returns (bool) {
        return seats & _bit(seat) != 0;
    }

    function _bit(uint256 seat) private pure returns (uint64) {
        return uint64(1 << seat);
    }
}
