// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Point} from "./RingSignature.sol";

/// @title Secret polls
/// @notice The members of a poll register keys, and each key votes once by a linkable ring signature, which does not
/// show the key. A poll decides nothing on chain, and holds only the BNB that its creator has prepaid for gas. Source:
/// COS paper 7.5.
interface IPolls {
    enum Stage {
        Registration,
        Voting,
        Ended
    }

    /// @param question 1 to 400 bytes.
    /// @param choices 2 to 8, each of 1 to 100 bytes.
    /// @param members 5 to 128 accounts, in ascending order. A member's place in this list is its seat.
    /// @param registrationPay Wei that each registration pays to its payee.
    /// @param votePay Wei that each vote pays to its payee.
    /// @param salt Tells polls with the same terms apart.
    struct Terms {
        string question;
        string[] choices;
        address[] members;
        uint96 registrationPay;
        uint96 votePay;
        bytes32 salt;
    }

    /// @param registersUntil Unix seconds at which the registration ends at the latest.
    /// @param endsAt Unix seconds at which the voting ends at the latest.
    /// @param votes Number of votes so far.
    /// @param funds Wei that are left of the prepayment.
    /// @param registered One bit for each seat that has a key; the lowest is seat 0.
    /// @param ring The keys, in the order of their registration.
    /// @param counts Votes by choice.
    struct Poll {
        address creator;
        uint40 registersUntil;
        uint40 endsAt;
        uint8 votes;
        uint96 registrationPay;
        uint96 votePay;
        uint256 funds;
        uint256 registered;
        string question;
        string[] choices;
        address[] members;
        Point[] ring;
        uint8[8] counts;
    }

    /// @param challenge With `response`, the proof that the member knows the key's secret.
    /// @param consent The member's EIP-712 signature of `Registration(bytes32 poll,uint256 x,uint256 y,address payee)` in
    /// the domain `COS polls`, version `1`. Not read if the member calls.
    struct Registration {
        uint256 seat;
        Point key;
        uint256 challenge;
        uint256 response;
        address payee;
        bytes consent;
    }

    /// @param choice Place among the choices, from 0.
    /// @param tag The same for all ballots of one key in one poll.
    /// @param responses One for each key of the ring.
    struct Ballot {
        uint256 choice;
        address payee;
        Point tag;
        uint256 challenge;
        uint256[] responses;
    }

    event PollCreated(
        bytes32 indexed pollId,
        address indexed creator,
        Terms terms,
        uint40 registersUntil,
        uint40 endsAt
    );
    event RingKeyRegistered(bytes32 indexed pollId, address indexed member, Point key);
    event BallotCast(bytes32 indexed pollId, uint256 choice, Point tag);
    event PrepaymentReclaimed(bytes32 indexed pollId, address indexed to, uint256 amount);

    error PollExists(bytes32 pollId);
    /// @dev The length counts the question's bytes, the choices, a choice's bytes, or the members.
    error LengthOutOfRange(uint256 length, uint256 least, uint256 most);
    error MembersNotAscending(address member);
    error WrongPrepayment(uint256 value, uint256 required);
    /// @dev A poll that does not exist counts as ended.
    error WrongPollStage(Stage stage, Stage required);
    /// @dev The poll has no such seat, or the seat has a key.
    error SeatNotOpen(uint256 seat);
    error NoMemberConsent(address member);
    /// @dev A key or tag is zero, off the curve, or has a coordinate that is not reduced.
    error InvalidCurvePoint(uint256 x, uint256 y);
    error RingKeyNotProven();
    error RingKeyRepeated();
    error UnknownChoice(uint256 choice, uint256 choices);
    error TagUsed();
    error InvalidRingSignature();
    error NotPollCreator(address account);

    /// @notice Creates a poll. The value is both pays for each member. Anyone may call.
    /// @return pollId `keccak256(abi.encode(creator, terms))`.
    function create(Terms calldata terms) external payable returns (bytes32 pollId);

    /// @notice Adds a member's key to the ring, during the registration. The member may call, or anyone with its consent.
    /// @return paid Wei that the payee got; 0 if it refused them.
    function register(bytes32 pollId, Registration calldata registration) external returns (uint256 paid);

    /// @notice Counts a ballot, during the voting. Anyone may call; a voter who does shows its choice.
    /// @return paid Wei that the payee got; 0 if it refused them.
    function vote(bytes32 pollId, Ballot calldata ballot) external returns (uint256 paid);

    /// @notice Sends what is left of an ended poll's prepayment to `to`. Only its creator may call.
    function reclaim(bytes32 pollId, address payable to) external;

    /// @notice A poll; its creator is the zero address if there is none.
    function pollOf(bytes32 pollId) external view returns (Poll memory);

    /// @notice The registration ends early once all members have a key. With at least five keys the voting follows,
    /// which ends early once all keys have voted.
    function stageOf(bytes32 pollId) external view returns (Stage);

    // solhint-disable func-name-mixedcase
    /// @notice Longest time from a poll's creation to the end of its registration.
    function REGISTRATION_SECONDS() external view returns (uint32);

    /// @notice Longest time from then to the end of its voting.
    function VOTING_SECONDS() external view returns (uint32);
}
