// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Mutual cover
/// @notice Lets a club of up to 64 members share each other's losses. There is no common pool: each member deposits
/// into its own balance. When a member files a claim, the other covered members (the claim's payers) vote on an amount
/// per payer, and each of them pays that amount to the claimant.
///
/// Each club has a fixed token and a fixed cap. Claims take at most the cap from a member in any 30 days, and at most
/// one cap in total after the member gives notice to leave. A member is covered if its balance is at least the cap, its
/// 30-day waiting period is over, and it is not leaving. The contract has no privileged roles.
/// @dev Amounts are in the token's smallest unit, and times are Unix seconds. Each member occupies a numbered seat, and
/// sets of members are bitmaps in which bit `i` stands for seat `i`. Source: CHAOS paper (4.5).
interface IMutual {
    /// @notice An account's state in one club.
    /// - `balance`: Its deposits and received awards, minus its payments and withdrawals.
    /// - `coveredFrom`: The time at which its waiting period ends.
    /// - `paidAt`: The time at which it last paid toward a claim.
    /// - `leavesAt`: The time at which its membership ends. This is 0 if it never joined, and `type(uint40).max` until
    ///   it gives notice or is expelled.
    /// - `seat`: Its seat number.
    /// - `invitedUntil`: The time at which its invitation expires.
    /// - `motionEndsAt`: The time at which the motion to admit or expel this account expires.
    /// - `backers`: The bitmap of the seats that voted for that motion.
    /// - `claimId`: The ID of its latest claim, or 0 if it has none.
    struct Member {
        uint128 balance;
        uint40 coveredFrom;
        uint40 paidAt;
        uint40 leavesAt;
        uint8 seat;
        uint40 invitedUntil;
        uint40 motionEndsAt;
        uint64 backers;
        uint64 claimId;
    }

    /// @notice The settings and seats of a club.
    /// - `token`: The token of all its balances and claims.
    /// - `cap`: The maximum that a member pays in any 30 days, which is also the balance required for cover.
    /// - `name`: Its display name, which need not be unique.
    /// - `seats`: The latest occupant of each seat. A seat is free from its occupant's `leavesAt`.
    struct Club {
        IERC20 token;
        uint96 cap;
        string name;
        address[] seats;
    }

    /// @notice A member's request for compensation.
    /// - `claimant`: The member that opened the claim.
    /// - `asked`: The amount that the claimant requests from each payer.
    /// - `clubId`: The club in which the claim was opened.
    /// - `payers`: The bitmap of the other members that were covered when the claim was opened. Only they vote and pay.
    /// - `voters`: The bitmap of the payers that have voted.
    /// - `openedAt`: The time at which the claim was opened.
    /// - `isSettled`: True once the claim has been settled.
    /// - `majority`: The number of votes that an award needs. This is more than half of the other members who were not
    ///   leaving when the claim was opened, whether or not they were covered.
    /// - `document`: The SHA-256 hash of a file that documents the loss.
    /// - `votes`: The amount per payer that each seat voted for.
    struct Claim {
        address claimant;
        uint96 asked;
        uint64 clubId;
        uint64 payers;
        uint64 voters;
        uint40 openedAt;
        bool isSettled;
        uint8 majority;
        bytes32 document;
        uint96[64] votes;
    }

    /// @notice Emitted when a club is created.
    event ClubCreated(uint64 indexed clubId, address indexed creator, IERC20 token, uint96 cap, string name);
    /// @notice Emitted when `member` votes to invite `account`.
    event AdmissionBacked(uint64 indexed clubId, address indexed member, address indexed account);
    /// @notice Emitted when `member` votes to expel `account`.
    event ExpulsionBacked(uint64 indexed clubId, address indexed member, address indexed account);
    /// @notice Emitted when an account is invited. It can join before the Unix time `until`.
    event MemberInvited(uint64 indexed clubId, address indexed account, uint40 until);
    /// @notice Emitted when the club's creator or an invited account becomes a member.
    event MemberJoined(uint64 indexed clubId, address indexed member, uint8 seat);
    /// @notice Emitted when a motion to expel `member` passes. Its membership ends at `leavesAt`.
    event MemberExpelled(uint64 indexed clubId, address indexed member, uint40 leavesAt);
    /// @notice Emitted when a member gives notice to leave. Its membership ends at `leavesAt`.
    event NoticeGiven(uint64 indexed clubId, address indexed member, uint40 leavesAt);
    /// @notice Emitted when a member adds to its balance.
    event CoverDeposited(uint64 indexed clubId, address indexed member, IERC20 token, uint256 amount);
    /// @notice Emitted when an account withdraws from its balance.
    /// @param amount The amount deducted from the balance, including any fee that the token charged this contract.
    event CoverWithdrawn(uint64 indexed clubId, address indexed member, address to, IERC20 token, uint256 amount);
    /// @notice Emitted when `member` opens a claim for `asked` from each seat in the `payers` bitmap.
    event ClaimOpened(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 asked,
        uint64 payers,
        bytes32 document
    );
    /// @notice Emitted when a payer casts or changes its vote. `amount` is the amount per payer that it supports.
    event ClaimVoted(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 amount
    );
    /// @notice Emitted for each payer when its part of a claim is deducted from its balance.
    event ClaimShared(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 amount
    );
    /// @notice Emitted when a claim is settled. `amount` is the total added to the claimant's balance, and can be 0.
    event ClaimSettled(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint256 amount
    );

    /// @notice The token has no code, the cap is 0, the name is not 1 to 64 bytes long, or the list of initial invitees
    /// does not have 2 to 63 entries.
    error InvalidClubTerms();
    /// @notice The account has not joined the club, has given notice, or was expelled.
    error NotClubMember(address account);
    /// @notice The account has a pending invitation, is a member, or is still in its notice period.
    error AlreadyInClub(address account);
    /// @notice The account was not invited, or its invitation has expired or been used.
    error NoClubInvitation(address account);
    /// @notice All 64 seats of the club are occupied.
    error ClubFull();
    /// @notice The contract did not receive exactly the deposited amount. Tokens with a transfer fee cannot be
    /// deposited.
    error DepositNotExact(uint256 received, uint256 amount);
    /// @notice The contract holds less of the token than it owes, for example because the issuer confiscated some.
    /// Deposits are rejected because they would fund other members' withdrawals.
    error TokenShortfall(uint256 held, uint256 owed);
    /// @notice The withdrawal, including any fee that the token charges this contract, exceeds `freeBalanceOf`.
    error AboveFreeBalance(uint256 amount, uint256 free);
    /// @notice The account is not a member, is leaving, has less than the cap, or is still in its waiting period.
    error NotCovered(address account);
    /// @notice The caller's previous claim must be settled or expire before it can open another.
    error ClaimStillOpen(uint64 claimId);
    /// @notice A claim asks for more than the club's cap, or a vote is for more than the claim asks for.
    error PerHeadTooHigh(uint256 amount, uint256 max);
    /// @notice Too few other members are covered. A claim needs more than half of them, and at least two.
    error TooFewPayers(uint256 payers, uint256 min);
    /// @notice The account is not one of the claim's payers, so it cannot vote.
    error NotClaimPayer(address account);
    /// @notice The claim's 7-day voting period is over.
    error ClaimVotingEnded(uint256 endedAt);
    /// @notice The claim cannot be settled before its voting period ends at `endsAt`.
    error ClaimVotingRuns(uint256 endsAt);
    /// @notice The claim was settled, has expired, or does not exist.
    error ClaimNotOpen(uint64 claimId);
    /// @notice The award per payer exceeds the club's remaining cap. Only the claimant can settle for the lower amount.
    error AwardAboveRoom(uint256 award, uint256 room);

    /// @notice Creates a club with the caller as its first member, and invites the initial members. Anyone can call
    /// this.
    /// @dev Reverts with `InvalidClubTerms` if a parameter is out of range, and with `AlreadyInClub` if `friends`
    /// contains the caller or a duplicate.
    /// @param token The ERC-20 token of the club. It cannot be changed.
    /// @param cap The maximum that a member pays in any 30 days. It cannot be changed.
    /// @param name A display name of 1 to 64 bytes, which need not be unique.
    /// @param friends The 2 to 63 accounts to invite.
    /// @return clubId The ID of the new club. IDs start at 1.
    function createClub(
        IERC20 token,
        uint96 cap,
        string calldata name,
        address[] calldata friends
    ) external returns (uint64 clubId);

    /// @notice Votes to invite `account` to the club. The first vote starts a motion that lasts 7 days. The motion
    /// passes as soon as a vote is cast that leaves more than half of the members in favor. Only a member that is not
    /// leaving can call this. Leaving members are not counted.
    /// @dev Reverts with `NotClubMember` if the caller cannot vote, and with `AlreadyInClub` if the account is already
    /// invited or in the club.
    function admit(uint64 clubId, address account) external;

    /// @notice Votes to expel a member, under the same voting rules as `admit`. If the motion passes, the effect is the
    /// same as if the member had called `giveNotice`. It keeps its balance and any open claim. Only a member that is
    /// not leaving can call this.
    /// @dev Reverts with `NotClubMember` if the caller or `account` is not a member or is already leaving.
    function expel(uint64 clubId, address account) external;

    /// @notice Accepts the caller's invitation, which is valid for 14 days, and gives it one of the club's 64 seats.
    /// Only an invited account can call this.
    /// @dev Reverts with `NoClubInvitation` without a valid invitation, and with `ClubFull` if no seat is free.
    function join(uint64 clubId) external;

    /// @notice Ends the caller's cover immediately, and its membership after 14 days. The caller still votes on and
    /// pays for claims that are already open. A notice cannot be revoked. Only a member that is not leaving can call
    /// this.
    /// @dev Reverts with `NotClubMember` if the caller is not a member or is already leaving.
    function giveNotice(uint64 clubId) external;

    /// @notice Adds tokens to the caller's balance in a club. Cover starts 30 days after the balance reaches the cap. A
    /// member that refills its balance within 14 days of paying toward a claim does not have to wait again. Only a
    /// member that is not leaving can call this.
    /// @dev Reverts with `NotClubMember` if the caller is not a member or is leaving, with `TokenShortfall` if the
    /// contract holds less of the token than it owes, and with `DepositNotExact` if a different amount arrives.
    /// @param amount The amount, which the caller must have approved to this contract.
    function deposit(uint64 clubId, uint256 amount) external;

    /// @notice Sends tokens from the caller's balance to `to`. If the token charges this contract a fee on top of
    /// `amount`, the fee is also deducted from the caller's balance. Anyone can call this.
    /// @dev Reverts with `AboveFreeBalance` if the amount or the total deduction exceeds `freeBalanceOf`.
    function withdraw(uint64 clubId, uint256 amount, address to) external;

    /// @notice Opens a claim for a loss. The other members that are covered at this moment become its payers, and have
    /// 7 days to vote. Only a covered member can call this.
    /// @dev Reverts with `NotCovered` if the caller is not covered, and with `ClaimStillOpen` if it has an open claim
    /// in this club. Reverts with `PerHeadTooHigh` if `asked` exceeds the cap, and with `TooFewPayers` unless more
    /// than half of the other members, and at least two, are covered.
    /// @param asked The amount requested from each payer.
    /// @param document The SHA-256 hash of a file that documents the loss. The contract does not verify it.
    /// @return claimId The ID of the new claim. IDs start at 1 and are unique across clubs.
    function openClaim(uint64 clubId, uint96 asked, bytes32 document) external returns (uint64 claimId);

    /// @notice Votes on how much each payer should pay for a claim. Only the claim's payers can call this. A new vote
    /// replaces the caller's previous one, and not voting counts as a vote for 0.
    /// @dev Reverts with `ClaimNotOpen` or `ClaimVotingEnded` unless the claim was opened less than 7 days ago. Reverts
    /// with `NotClaimPayer` if the caller is not a payer, and with `PerHeadTooHigh` if `amount` exceeds what was asked.
    /// @param amount The amount per payer.
    function vote(uint64 claimId, uint96 amount) external;

    /// @notice Settles a claim by moving the award (`awardOf`) from each payer's balance to the claimant's. This must
    /// happen within 7 days after the voting ends, or the claim expires.
    ///
    /// Anyone can call this, unless the award exceeds the club's remaining cap (`remainingCap`). In that case only the
    /// claimant can, and each payer pays the remaining cap instead.
    /// @dev Reverts with `ClaimNotOpen` if the claim is settled, expired or unknown, and with `ClaimVotingRuns` during
    /// the voting period. Reverts with `AwardAboveRoom` if only the claimant can settle and the caller is someone else.
    function settle(uint64 claimId) external;

    /// @notice Returns a club and its members.
    /// @return club The club. Its `cap` is 0 if it does not exist.
    /// @return members The state of the latest occupant of each seat, in the order of `club.seats`.
    function clubOf(uint64 clubId) external view returns (Club memory club, Member[] memory members);

    /// @notice Returns an account's state in a club. This also works for invited accounts and former members.
    function memberOf(uint64 clubId, address account) external view returns (Member memory);

    /// @notice Returns a claim. Its `claimant` is the zero address if it does not exist.
    function claimOf(uint64 claimId) external view returns (Claim memory);

    /// @notice Returns a claim's award per payer under the current votes. This is the highest amount that `majority`
    /// payers voted for or exceeded. For example, in a club of five, votes of 0, 5, 8 and 10 give an award of 5.
    function awardOf(uint64 claimId) external view returns (uint96);

    /// @notice Returns the club's remaining cap, which is its cap minus the amounts per payer settled in the last 30
    /// days.
    function remainingCap(uint64 clubId) external view returns (uint96);

    /// @notice Returns the amount that an account can withdraw. This is the part of its balance above the cap, or the
    /// whole balance once its membership has ended.
    function freeBalanceOf(uint64 clubId, address account) external view returns (uint256);

    /// @notice Returns the sum of all balances in `token`, across all clubs.
    function owed(IERC20 token) external view returns (uint256);

    /// @notice Returns the number of clubs created so far, which is also the highest club ID.
    function clubCount() external view returns (uint64);
}
