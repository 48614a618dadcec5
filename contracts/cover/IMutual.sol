// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Mutual cover: clubs whose members vote on each other's claims (CHAOS 4.5)
/// @notice Each member has a balance of its own. Claims take at most the club's cap from it in any 30 days, and at most
/// one cap after its notice. No role has any power here. Amounts are in the token's smallest unit, times in seconds
/// since 1970. A set of seats has bit `i` for seat `i`.
interface IMutual {
    /// @notice An account's state in one club.
    /// @param coveredFrom Start of the cover, which also needs the cap in the balance, and no notice.
    /// @param paidAt Time of its last payment for a claim.
    /// @param leavesAt End of the membership: 0 before it has joined, 2^40 - 1 until a notice.
    /// @param invitedUntil The account can join before this time.
    /// @param motionEndsAt End of the motion to admit or expel this account.
    /// @param backers Seats that have voted for that motion.
    /// @param claimId Its last claim, or 0.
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

    /// @param seats The last holder of each seat. A seat is free from its holder's `leavesAt`.
    struct Club {
        IERC20 token;
        uint96 cap;
        string name;
        address[] seats;
    }

    /// @param asked Amount per head that the claimant asks for.
    /// @param payers Seats of the other members that were covered at the opening. They alone vote and pay.
    /// @param voters Seats that have voted.
    /// @param document SHA-256 of the file that shows the loss.
    /// @param votes Amount per head, by seat.
    struct Claim {
        address claimant;
        uint96 asked;
        uint64 clubId;
        uint64 payers;
        uint64 voters;
        uint40 openedAt;
        bool isSettled;
        bytes32 document;
        uint96[64] votes;
    }

    event ClubFounded(uint64 indexed clubId, address indexed founder, IERC20 token, uint96 cap, string name);
    event AdmissionBacked(uint64 indexed clubId, address indexed member, address indexed account);
    event ExpulsionBacked(uint64 indexed clubId, address indexed member, address indexed account);
    event MemberInvited(uint64 indexed clubId, address indexed account, uint40 until);
    event MemberJoined(uint64 indexed clubId, address indexed member, uint8 seat);
    event MemberExpelled(uint64 indexed clubId, address indexed member, uint40 leavesAt);
    event NoticeGiven(uint64 indexed clubId, address indexed member, uint40 leavesAt);
    event CoverDeposited(uint64 indexed clubId, address indexed member, IERC20 token, uint256 amount);
    event CoverWithdrawn(uint64 indexed clubId, address indexed member, address to, IERC20 token, uint256 amount);
    event ClaimOpened(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 asked,
        uint64 payers,
        bytes32 document
    );
    event ClaimVoted(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 amount
    );
    /// @notice A member has paid its part of a claim.
    event ClaimShared(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint96 amount
    );
    /// @notice The claimant's balance has grown by the sum of the parts, which may be 0.
    event ClaimSettled(
        uint64 indexed clubId,
        address indexed member,
        uint64 indexed claimId,
        IERC20 token,
        uint256 amount
    );

    /// @dev The token has no code, the cap is 0, or the name or the list of friends is too short or too long.
    error InvalidClubTerms();
    /// @dev The account has not joined, has given notice, or was expelled.
    error NotClubMember(address account);
    /// @dev The account is invited, is a member, or its notice still runs.
    error AlreadyInClub(address account);
    error NoClubInvitation(address account);
    error ClubFull();
    /// @dev The token takes a fee on transfer.
    error DepositNotExact(uint256 received, uint256 amount);
    /// @dev The token has taken from this contract's balance, so a deposit would pay for the exits of others.
    error TokenShortfall(uint256 held, uint256 owed);
    error AboveFreeBalance(uint256 amount, uint256 free);
    error NotCovered(address account);
    error ClaimStillOpen(uint64 claimId);
    error PerHeadTooHigh(uint256 amount, uint256 most);
    error TooFewPayers(uint256 payers, uint256 least);
    error NotClaimPayer(address account);
    error ClaimVotingEnded(uint256 endedAt);
    error ClaimVotingRuns(uint256 endsAt);
    /// @dev The claim is settled, has lapsed, or does not exist.
    error ClaimNotOpen(uint64 claimId);
    /// @dev Only the claimant may accept less than was voted.
    error AwardAboveRoom(uint256 award, uint256 room);

    /// @notice Founds a club with the caller as its first member, and invites its friends. Anyone may call.
    /// @param cap The most that a member pays in any 30 days. Like the token, it never changes.
    /// @param name 1 to 64 bytes; not unique.
    /// @param friends 2 to 63 different accounts, without the caller.
    /// @return clubId Counted from 1.
    function found(
        IERC20 token,
        uint96 cap,
        string calldata name,
        address[] calldata friends
    ) external returns (uint64 clubId);

    /// @notice Votes to invite an account. A motion lasts 7 days from its first vote, and passes with the vote after
    /// which more than half of the members back it. Only members without a notice may call, and only they count.
    function admit(uint64 clubId, address account) external;

    /// @notice Votes to give a member notice, by the rules of `admit`. It keeps its balance and its open claim.
    function expel(uint64 clubId, address account) external;

    /// @notice Accepts an invitation within its 14 days, and takes one of the 64 seats.
    function join(uint64 clubId) external;

    /// @notice Ends the caller's cover now, and its membership in 14 days. It still votes on and pays for the claims that
    /// are open. Only a member may call; a notice is final.
    function giveNotice(uint64 clubId) external;

    /// @notice Adds to the caller's balance, by an allowance. Only a member may call. Cover starts 30 days after the
    /// balance reaches the cap; a member who refills it within 14 days of paying for a claim does not wait again.
    function deposit(uint64 clubId, uint256 amount) external;

    /// @notice Sends up to `freeBalanceOf` the caller to `to`. The balance falls by what the transfer costs this contract.
    function withdraw(uint64 clubId, uint256 amount, address to) external;

    /// @notice Opens a claim against the other covered members, who must be at least two. Only a covered member without
    /// an open claim may call.
    /// @param asked Amount per head, up to the cap.
    /// @return claimId Counted from 1, over all clubs.
    function openClaim(uint64 clubId, uint96 asked, bytes32 document) external returns (uint64 claimId);

    /// @notice Names an amount per head, up to what is asked, within 7 days of the opening. Only the claim's payers may
    /// call. A later vote replaces an earlier one, and silence counts as 0.
    function vote(uint64 claimId, uint96 amount) external;

    /// @notice Moves `awardOf` the claim from each payer's balance to the claimant's, in the 7 days after the voting; then
    /// the claim lapses. Anyone may call. If `roomOf` the club is less, only the claimant may, and gets that per head.
    function settle(uint64 claimId) external;

    /// @notice A club, whose cap is 0 if there is none, and the state of the holder of each seat.
    function clubOf(uint64 clubId) external view returns (Club memory club, Member[] memory members);

    /// @notice An account's state, also before it joins and after it has left.
    function memberOf(uint64 clubId, address account) external view returns (Member memory);

    /// @notice A claim; its claimant is the zero address if there is none.
    function claimOf(uint64 claimId) external view returns (Claim memory);

    /// @notice The highest amount per head that more than half of a claim's payers have reached with their votes.
    function awardOf(uint64 claimId) external view returns (uint96);

    /// @notice The cap, less the amounts per head that the club has paid in the last 30 days.
    function roomOf(uint64 clubId) external view returns (uint96);

    /// @notice The part of a balance that is above the cap; all of it once the membership has ended.
    function freeBalanceOf(uint64 clubId, address account) external view returns (uint256);

    /// @notice Sum of the balances in a token, over all clubs.
    function owed(IERC20 token) external view returns (uint256);

    /// @notice Number of clubs.
    function clubCount() external view returns (uint64);
}
