// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

// The campaign keeps a model of several contracts.
// solhint-disable max-states-count

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {CouncilAccessManager} from "../../../contracts/access/CouncilAccessManager.sol";
import {Gateway} from "../../../contracts/crosschain/Gateway.sol";
import {LaneLimits} from "../../../contracts/crosschain/IGateway.sol";
import {QCPHash} from "../../../contracts/crosschain/libraries/QCPHash.sol";
import {Header, Rotation} from "../../../contracts/crosschain/types/QCP.sol";
import {NodeKind, NodeParams} from "../../../contracts/staking/INodeStaking.sol";
import {NodeStaking} from "../../../contracts/staking/NodeStaking.sol";
import {IEmission} from "../../../contracts/token/IEmission.sol";
import {Delegation} from "../../../contracts/validators/Delegation.sol";
import {ICoreNodes} from "../../../contracts/validators/ICoreNodes.sol";
import {DelegationParams} from "../../../contracts/validators/IDelegation.sol";
import {SignedHeader, Target} from "../../../contracts/validators/ISlashing.sol";
import {OperatorStatus, Registration, RegistryParams} from "../../../contracts/validators/IValidatorRegistry.sol";
import {Liveness} from "../../../contracts/validators/Liveness.sol";
import {Slashing} from "../../../contracts/validators/Slashing.sol";
import {ValidatorRegistry} from "../../../contracts/validators/ValidatorRegistry.sol";
import {Campaign} from "../support/Campaign.sol";
import {VM} from "../support/Cheats.sol";
import {Token} from "../support/StandIns.sol";

/// @notice Fuzzes the validator registry together with the home gateway, the liveness checks, the proofs of offences,
/// the collateral and the access manager. Three of the five first validators form a group that tries to gain a quorum.
/// The others are outsiders, who never vote for the group's candidates.
/// @dev An operator is identified by its index, and a set of operators by a bitmap of their indices.
///
/// The active set is never full, there are no delegators, rewards or certificates, and only one kind of offense is
/// proven. The group's share is not checked once fewer than two outsiders were left, or once `ADMIN` has admitted one
/// of the group's candidates.
contract ValidatorsCampaign is Campaign {
    enum Veto {
        None,
        Cancellation,
        Suspension
    }

    /// @param voters The operators that have voted in its latest proposal.
    /// @param misses One bit for each of its last 100 liveness checks, which is set if it missed that check.
    /// @param dueAt When its latest scheduled admission by recovery is due, or 0 if none was scheduled.
    /// @param veto What the council has done since that admission was scheduled.
    struct Validator {
        OperatorStatus status;
        address signer;
        bool isJailed;
        uint256 inactiveSince;
        uint256 expiresAt;
        uint256 voters;
        uint256 misses;
        uint256 dueAt;
        Veto veto;
    }

    struct Key {
        uint256 secret;
        uint256 operator;
    }

    struct Check {
        uint256 period;
        uint64 epoch;
        uint256 online;
    }

    address private constant ADMIN = address(0xb000);
    address private constant COUNCIL = address(0xb001);
    address private constant TREASURY = address(0xb002);
    address private constant REMOTE_GATEWAY = address(0xb003);
    uint64 private constant REMOTE_CHAIN = 8453;
    uint32 private constant ADMIN_DELAY = 16 days;
    uint16 private constant ADMISSION_BPS = 6_667;
    uint256 private constant FIRST_VALIDATORS = 5;
    uint256 private constant GENESIS_OPERATORS = 7;
    /// @dev Admissions stop at this many active and inactive operators, so that a recovery fits in the active set.
    uint256 private constant MAX_VALIDATORS = 9;
    uint256 private constant EVERYONE = type(uint256).max;

    CouncilAccessManager private _manager;
    Gateway private _gateway;
    NodeStaking private _nodes;
    ValidatorRegistry private _registry;
    Liveness private _liveness;
    Slashing private _slashing;

    Validator[] private _validators;
    mapping(OperatorStatus status => uint256 operators) private _withStatus;
    mapping(address signer => Key) private _keys;
    uint256 private _keyCount;
    uint256 private _group;
    /// @dev True once fewer than two outsiders were members, or `ADMIN` has admitted a candidate of the group.
    bool private _hadHelp;
    uint256 private _launchEndsAt;
    uint256 private _suspendedUntil;
    uint64 private _epoch;
    mapping(uint64 epoch => address[]) private _signers;
    mapping(uint64 epoch => uint256 operators) private _operatorsOf;
    uint256 private _recentSlashes;
    Check[] private _checks;
    uint256 private _countedChecks;
    uint256 private _openPeriod;
    uint64 private _sourceBlock;

    /// @notice Collects votes for a candidate and tries to admit it. A voter may be absent during the count.
    function elect(uint256 seed) external action(seed) {
        if (_isFull()) return;
        uint256 candidate = _anyCandidate();
        _collectVotes(candidate, _oneIn(2) ? _narrowTurnout(candidate) : _anyTurnout(candidate));
        uint256 voter = _keys[_anySigner(_epoch)].operator;
        bool hasLeft = _oneIn(2) && _has(_members() & _validators[candidate].voters, voter) && _revoke(voter);
        if (_oneIn(5)) VM.warp(_validators[candidate].expiresAt - _draw(2));
        _admit(candidate);
        if (hasLeft) _unjail(voter);
        if (_oneIn(2)) _publishWhenDue();
    }

    /// @notice Lets the group vote for a candidate of its own, and publish a set with it if that succeeds.
    function conspire(uint256 seed) external action(seed) {
        if (_isFull()) return;
        uint256 candidate = _anyCandidate();
        if (_validators[candidate].voters == 0) _group |= 1 << candidate;
        _collectVotes(candidate, _group);
        _admit(candidate);
        _publishWhenDue();
    }

    /// @notice Tries an admission by recovery, which the council may veto after it has been scheduled.
    function recover(uint256 seed) external action(seed) {
        if (_isFull()) return;
        uint256 candidate = _anyCandidate();
        if (!_oneIn(4)) _schedule(candidate);
        if (_oneIn(3)) _veto(candidate);
        uint256 dueAt = _validators[candidate].dueAt;
        if (dueAt > block.timestamp) VM.warp(_oneIn(6) ? dueAt - 1 : dueAt);
        _collectVotes(candidate, _anyTurnout(candidate));
        _admitByRecovery(candidate, _oneIn(8) ? _anyActor() : ADMIN);
    }

    function changeMembership(uint256 seed) external action(seed) {
        uint256 operator = _draw(_validators.length);
        if (_oneIn(3)) _revoke(operator);
        else _replaceKey(operator);
        for (uint256 i = 0; i < _validators.length; ++i) {
            if (_validators[i].status != OperatorStatus.Inactive || _oneIn(3)) continue;
            if (_oneIn(3)) _close(i);
            else _unjail(i);
        }
    }

    function publish(uint256 seed) external action(seed) {
        _publishWhenDue();
    }

    /// @notice Opens liveness checks while some signers are offline, at times for long enough to get them jailed.
    /// The remaining members then try to elect a candidate without them.
    function checkLiveness(uint256 seed) external action(seed) {
        if (_oneIn(2)) _publishWhenDue();
        uint64 epoch = _epoch > 1 && _oneIn(4) ? _epoch - 1 : _epoch;
        uint256 online = _oneIn(4) ? _group : ~(1 << _keys[_anySigner(epoch)].operator);
        uint256 count = _oneIn(3) ? 30 + _draw(2) : 1;
        for (uint256 i = 0; i < count; ++i) {
            if (!_openCheck(epoch, online)) break;
        }
        if (count > 1) VM.warp(block.timestamp + 25 hours);
        _closePeriods();
        if (_jailed() == 0 || _isFull()) return;
        uint256 candidate = _anyCandidate();
        _collectVotes(candidate, _narrowTurnout(candidate));
        _admit(candidate);
    }

    /// @notice Proves an offence of a key in one of the last three sets, and then tries to use that set. The offender
    /// may leave first.
    function offend(uint256 seed) external action(seed) {
        if (_oneIn(2)) return;
        uint64 epoch = _epoch - uint64(_draw(Math.min(_epoch, 3)));
        address signer = _anySigner(epoch);
        if (_oneIn(2) && _revoke(_keys[signer].operator)) _publishWhenDue();
        _slash(epoch, signer);
        if (_oneIn(2)) _publish();
        _openCheck(epoch, EVERYONE);
    }

    /// @notice Tries to renew the latest set without the registry, in ways that would work on a remote chain.
    function bypassRegistry(uint256 seed) external action(seed) {
        uint64 current = _gateway.currentEpoch();
        Rotation memory rotation = Rotation(current + 1, uint64(block.timestamp + 1 days), _signers[_epoch]);
        bool isExpired = block.timestamp > _gateway.epochValidUntil(current);
        _reach(isExpired, "a role tries to restore an expired set");
        _reach(!isExpired && !_isAccountable(_epoch), "a set with a slashed key tries to renew itself");

        uint256 quorum = (1 << Math.ceilDiv(2 * rotation.signers.length, 3)) - 1;
        bytes memory signatures = _signAll(_epoch, quorum, _gateway.rotationDigest(rotation));
        bytes memory data = abi.encodeCall(_gateway.rotate, (rotation, quorum, signatures));
        _check(!_send(_anyActor(), address(_gateway), 0, data), "VAL-15: A quorum cannot install a set");

        data =
            _oneIn(4)
                ? abi.encodeCall(_gateway.setEpoch, (rotation))
                : abi.encodeCall(_gateway.restoreEpoch, (rotation));
        _check(!_send(address(this), address(_gateway), 0, data), "VAL-15: A role cannot install a set");
    }

    function passTime(uint256 seed) external action(seed) {
        VM.warp(block.timestamp + _draw(_oneIn(4) ? 8 days : 1 days));
        if (_oneIn(2)) _closePeriods();
        if (_oneIn(2)) _liftSuspension();
    }

    /// @dev The campaign keeps the admin role without a delay, which it uses only for the gateway.
    function _deploy() internal override {
        _manager = new CouncilAccessManager(address(this));
        _manager.grantRole(_manager.ADMIN_ROLE(), ADMIN, ADMIN_DELAY);
        _manager.appointCouncil(COUNCIL);
        _deployGateway();
        _deployRegistry();

        bytes4[] memory selectors = new bytes4[](1);
        selectors[0] = Gateway.pauseAll.selector;
        _manager.setTargetFunctionRole(address(_gateway), selectors, _manager.PAUSER_ROLE());
        _manager.grantRole(_manager.PAUSER_ROLE(), address(_registry), 0);

        _openPeriod = block.timestamp / 1 days;
        _launchEndsAt = block.timestamp + 7 days;
        for (uint256 i = 0; i < FIRST_VALIDATORS; ++i) _register();
        _group = 0x07;
        _hadHelp = false;
        require(_publish());
    }

    function _checkState() internal override {
        for (uint256 i = 0; i < _validators.length; ++i) {
            _check(_statusOf(i) == _validators[i].status, "VAL-1: Every operator has the status of the model");
        }
        _check(_registry.members() == _count(_members()), "VAL-1: The member count matches the model");
        _check(_registry.jailed() == _jailed(), "VAL-3: The count of jailed operators matches the model");

        address[] memory signers = _gateway.signersOf(_gateway.currentEpoch());
        _check(
            keccak256(abi.encode(signers)) == keccak256(abi.encode(_signers[_epoch])),
            "VAL-2: The gateway has the keys that were active at the last publication"
        );
        uint256 groupKeys = 0;
        for (uint256 i = 0; i < signers.length; ++i) {
            if (_has(_group, _keys[signers[i]].operator)) ++groupKeys;
        }
        _check(
            _hadHelp || !_isQuorum(groupKeys, signers.length),
            "VAL-3: A group below two thirds gains no quorum without an outage or ADMIN"
        );
        for (uint64 epoch = _epoch > 2 ? _epoch - 2 : 0; epoch <= _epoch + 1; ++epoch) {
            _check(
                _registry.isAccountable(epoch) == _isAccountable(epoch),
                "VAL-16: Only the last two sets are accountable, until one of their keys is slashed"
            );
        }
    }

    /// @dev Slashes some of the latest set. The smallest coalition of more than a third then recovers with `ADMIN`,
    /// while all other validators neither vote nor sign.
    function _finish() internal override {
        uint256 slashes = _oneIn(2) ? 0 : _draw(_signers[_epoch].length + 1);
        for (uint256 i = 0; i < slashes; ++i) _slash(_epoch, _signers[_epoch][i]);
        _liftSuspension();
        // Jailed operators cannot vote. If they outnumber the members too far, the coalition waits to close them.
        if (3 * _count(_members()) <= _electorate()) {
            VM.warp(block.timestamp + 7 days);
            for (uint256 i = 0; i < _validators.length; ++i) _close(i);
        }
        _reach(_electorate() == 0, "a recovery starts without any validator");
        _reach(_electorate() == 1 || _electorate() == 2, "a recovery starts with one or two validators");
        _reach(_electorate() >= 6, "a recovery outnumbers validators that refuse to sign");
        _reach(_jailed() != 0, "a recovery starts with a jailed operator");

        uint256 coalition = 0;
        for (uint256 i = 0; i < _validators.length && 3 * _count(coalition) <= _electorate(); ++i) {
            coalition |= _members() & (1 << i);
        }
        _check(_restore(coalition), "VAL-14: More than a third and ADMIN can always restore a working set");
    }

    /// @dev Admits newcomers to `coalition` until it has a quorum. Returns whether it can then open a liveness check.
    function _restore(uint256 coalition) private returns (bool) {
        while (_count(_members()) < 4 || !_isQuorum(_count(coalition), _count(_members()))) {
            uint256 newcomer = _register();
            if (_validators[newcomer].status == OperatorStatus.Candidate) {
                _schedule(newcomer);
                VM.warp(block.timestamp + ADMIN_DELAY);
                _collectVotes(newcomer, coalition);
                if (!_admitByRecovery(newcomer, ADMIN)) return false;
            }
            coalition |= 1 << newcomer;
        }
        return _publishWhenDue() && _openCheck(_epoch, coalition);
    }

    function _deployGateway() private {
        Rotation memory noGenesis;
        _gateway = new Gateway(address(_manager), 4, 6 hours, 6 hours, noGenesis);
        LaneLimits memory limits;
        limits.headerInterval = 1;
        limits.maxGas = 1_000_000;
        _gateway.addLane(REMOTE_CHAIN, REMOTE_GATEWAY, limits);
    }

    function _deployRegistry() private {
        Token cos = new Token();
        _deployNodes(cos);
        DelegationParams memory pools;
        pools.cos = cos;
        pools.vault = TREASURY;
        pools.treasury = TREASURY;
        pools.community = TREASURY;
        pools.epochSeconds = 1 days;
        Delegation delegation = new Delegation(address(_manager), pools);

        ICoreNodes nodes = ICoreNodes(address(_nodes));
        RegistryParams memory params = RegistryParams(nodes, delegation, 3 days, 7 days, ADMISSION_BPS);
        _registry = new ValidatorRegistry(address(_manager), _gateway, params);
        // There are no rewards. The token rejects the call to release them, which `Liveness` tolerates.
        _liveness = new Liveness(_registry, IEmission(address(cos)), 24, 1 hours);
        _slashing = new Slashing(_registry);
        _registry.setSlashers(address(_slashing), address(0));
        _registry.setLiveness(address(_liveness));
        _gateway.setRegistry(address(_registry));
        _nodes.setRegistry(address(_registry));
        delegation.setRegistry(address(_registry));
        delegation.setLiveness(address(_liveness));
    }

    function _deployNodes(Token cos) private {
        NodeParams memory params;
        params.cellularPrice = 1 ether;
        params.cellularCap = 1;
        params.coreCap = 256;
        params.treasury = TREASURY;
        params.genesisOperators = new address[](GENESIS_OPERATORS);
        for (uint256 i = 0; i < GENESIS_OPERATORS; ++i) params.genesisOperators[i] = _account(i);
        _nodes = new NodeStaking(address(_manager), cos, address(this), params);
    }

    function _register() private returns (uint256 operator) {
        operator = _validators.length;
        address account = _account(operator);
        Registration memory registration;
        registration.publicUrl = "https://example.com";
        (registration.signer, registration.consent) = _newKey(operator);
        VM.deal(account, 100 ether);
        VM.prank(account, account);
        registration.position = _nodes.pledge{value: 100 ether}(NodeKind.Core, 0);
        require(_sendAs(operator, abi.encodeCall(_registry.register, (registration))));

        Validator storage validator = _validators.push();
        validator.signer = registration.signer;
        validator.expiresAt = block.timestamp + 7 days;
        bool joins = operator < GENESIS_OPERATORS && block.timestamp < _launchEndsAt;
        _setStatus(operator, joins ? OperatorStatus.Active : OperatorStatus.Candidate);
        if (!joins && _oneIn(4)) _group |= 1 << operator;
        _check(_statusOf(operator) == validator.status, "VAL-3: Genesis operators skip the vote only at the launch");
        _reach(joins, "a spare genesis operator joins during the launch");
        _reach(!joins && operator < GENESIS_OPERATORS, "a genesis operator registers after the launch");
    }

    /// @dev Returns an existing candidate or a new one. Most runs end the launch first, with the group in the majority.
    function _anyCandidate() private returns (uint256 operator) {
        if (block.timestamp < _launchEndsAt && !_oneIn(3)) VM.warp(_launchEndsAt);
        for (; operator < _validators.length; ++operator) {
            if (_validators[operator].status == OperatorStatus.Candidate && _oneIn(2)) return operator;
        }
        do {
            operator = _register();
        } while (_validators[operator].status != OperatorStatus.Candidate);
    }

    function _anyTurnout(uint256 candidate) private returns (uint256) {
        uint256 supporters = _supportersOf(candidate);
        return _oneIn(2) ? supporters : supporters & _draw(EVERYONE);
    }

    /// @dev Returns the fewest supporters that could elect the candidate if jailed operators did not count.
    function _narrowTurnout(uint256 candidate) private view returns (uint256 voters) {
        uint256 members = _members();
        for (uint256 i = 0; i < _validators.length && !_isEnough(_count(voters), _count(members)); ++i) {
            voters |= _supportersOf(candidate) & members & (1 << i);
        }
    }

    function _supportersOf(uint256 candidate) private view returns (uint256) {
        return _has(_group, candidate) ? _group : EVERYONE;
    }

    /// @dev Reopens the candidate's proposal if it has expired, and lets `voters` try to vote, whatever their status.
    function _collectVotes(uint256 candidate, uint256 voters) private {
        Validator storage validator = _validators[candidate];
        if (_sendAs(candidate, abi.encodeCall(_registry.propose, ()))) {
            validator.expiresAt = block.timestamp + 7 days;
            validator.voters = 0;
        }
        bytes memory data = abi.encodeCall(_registry.vote, (_account(candidate)));
        for (uint256 i = 0; i < _validators.length; ++i) {
            if (!_has(voters, i)) continue;
            bool canVote = _has(_members() & ~validator.voters, i);
            bool ok = _sendAs(i, data);
            _check(ok == canVote, "VAL-3: Only members vote, once per proposal");
            if (ok) validator.voters |= 1 << i;
        }
    }

    function _admit(uint256 candidate) private {
        Validator storage validator = _validators[candidate];
        uint256 votes = _count(validator.voters & _members());
        bool isOpen = block.timestamp < validator.expiresAt;
        bool ok = _send(_anyActor(), address(_registry), 0, abi.encodeCall(_registry.admit, (_account(candidate))));
        _check(
            ok == (isOpen && _isEnough(votes, _electorate())),
            "VAL-3: An admission takes the votes of more than two thirds of the electorate"
        );
        _reach(ok, "a candidate is elected");
        _reach(!isOpen && _isEnough(votes, _electorate()), "a proposal with enough votes expires");
        if (ok) return _setStatus(candidate, OperatorStatus.Active);
        if (!isOpen) return;
        _reach(_isEnough(votes, _count(_members())), "a jailed operator decides an election");
        _reach(_isEnough(_count(validator.voters), _electorate()), "a voter that has left decides an election");
        _reach(
            !_hadHelp && _has(_group, candidate) && 2 * votes > _electorate(),
            "the group's majority fails to elect its candidate"
        );
    }

    function _schedule(uint256 candidate) private {
        bytes memory data = abi.encodeCall(_manager.schedule, (address(_registry), _recoveryCall(candidate), 0));
        bool isSuspended = block.timestamp < _suspendedUntil;
        bool ok = _send(ADMIN, address(_manager), 0, data);
        _check(!ok || !isSuspended, "DEPLOY-11: A suspended ADMIN schedules no admission");
        _reach(isSuspended, "a suspended ADMIN tries to schedule an admission");
        if (!ok) return;
        Validator storage validator = _validators[candidate];
        _reach(validator.veto != Veto.None, "a vetoed admission is scheduled again");
        validator.dueAt = block.timestamp + ADMIN_DELAY;
        validator.veto = Veto.None;
    }

    /// @dev Lets the council cancel the candidate's admission, cancel all of `ADMIN`'s calls, or suspend `ADMIN`.
    function _veto(uint256 candidate) private {
        if (_oneIn(3)) {
            bytes memory data = abi.encodeCall(_manager.cancel, (ADMIN, address(_registry), _recoveryCall(candidate)));
            if (_send(COUNCIL, address(_manager), 0, data)) _validators[candidate].veto = Veto.Cancellation;
        } else if (_oneIn(2)) {
            _vetoAll(Veto.Cancellation, abi.encodeCall(_manager.cancelAll, (ADMIN)));
        } else {
            _vetoAll(Veto.Suspension, abi.encodeCall(_manager.suspend, (ADMIN)));
            _suspendedUntil = Math.min(block.timestamp + 90 days, _manager.councilExpiresAt());
        }
    }

    function _vetoAll(Veto veto, bytes memory data) private {
        if (!_send(COUNCIL, address(_manager), 0, data)) return;
        for (uint256 i = 0; i < _validators.length; ++i) {
            if (_validators[i].dueAt != 0 && _validators[i].veto == Veto.None) _validators[i].veto = veto;
        }
    }

    function _liftSuspension() private {
        _send(COUNCIL, address(_manager), 0, abi.encodeCall(_manager.liftSuspension, (ADMIN)));
        _suspendedUntil = 0;
    }

    /// @dev Calls the registry either directly or through the access manager.
    function _admitByRecovery(uint256 candidate, address sender) private returns (bool ok) {
        Validator storage validator = _validators[candidate];
        bool hasVotes = _electorate() == 0 || 3 * _count(validator.voters & _members()) > _electorate();
        bool isDue = sender == ADMIN && validator.dueAt != 0 && block.timestamp >= validator.dueAt;
        bytes memory data = _recoveryCall(candidate);
        if (_oneIn(2)) ok = _send(sender, address(_registry), 0, data);
        else ok = _send(sender, address(_manager), 0, abi.encodeCall(_manager.execute, (address(_registry), data)));

        _check(!ok || hasVotes, "VAL-14: A recovery takes the votes of more than a third");
        _check(!ok || isDue, "VAL-14: A recovery takes ADMIN and its full delay");
        _check(!ok || validator.veto != Veto.Cancellation, "DEPLOY-7: A cancelled admission is never executed");
        _check(!ok || validator.veto != Veto.Suspension, "DEPLOY-11: A suspension cancels every scheduled admission");
        _reach(isDue && !hasVotes && validator.veto == Veto.None, "a recovery has too few votes");
        _reach(isDue && hasVotes && validator.veto == Veto.Cancellation, "only a cancellation stops a recovery");
        _reach(isDue && hasVotes && validator.veto == Veto.Suspension, "only a suspension stops a recovery");
        if (!ok) return false;
        if (_has(_group, candidate)) _hadHelp = true;
        _setStatus(candidate, OperatorStatus.Active);
    }

    function _revoke(uint256 operator) private returns (bool ok) {
        ok = _sendAs(operator, abi.encodeCall(_registry.revoke, ()));
        if (!ok) return false;
        if (_validators[operator].status == OperatorStatus.Candidate) _setStatus(operator, OperatorStatus.Closed);
        else _setStatus(operator, OperatorStatus.Inactive);
    }

    function _unjail(uint256 operator) private {
        if (!_sendAs(operator, abi.encodeCall(_registry.unjail, ()))) return;
        _reach(_validators[operator].isJailed, "a jailed operator returns");
        _setStatus(operator, OperatorStatus.Active);
    }

    function _close(uint256 operator) private {
        Validator storage validator = _validators[operator];
        bool isDue = validator.status == OperatorStatus.Inactive && block.timestamp >= validator.inactiveSince + 7 days;
        bool ok = _send(_anyActor(), address(_registry), 0, abi.encodeCall(_registry.close, (_account(operator))));
        _check(ok == isDue, "VAL-5: An operator can be closed once it has been inactive for seven days");
        if (!ok) return;
        _reach(validator.isJailed, "a jailed operator is closed");
        _setStatus(operator, OperatorStatus.Closed);
    }

    function _replaceKey(uint256 operator) private {
        (address signer, bytes memory consent) = _newKey(operator);
        bool ok = _sendAs(operator, abi.encodeCall(_registry.setSigner, (signer, consent)));
        if (ok) _validators[operator].signer = signer;
    }

    function _newKey(uint256 operator) private returns (address signer, bytes memory consent) {
        signer = VM.addr(++_keyCount);
        _keys[signer] = Key(_keyCount, operator);
        consent = _sign(signer, _registry.signerClaimDigest(_account(operator), signer));
    }

    function _publishWhenDue() private returns (bool) {
        VM.warp(Math.max(block.timestamp, _registry.publishableFrom()));
        return _publish();
    }

    function _publish() private returns (bool) {
        if (!_send(_anyActor(), address(_registry), 0, abi.encodeCall(_registry.publishEpoch, ()))) return false;
        if (_isAccountable(_epoch)) _recentSlashes = 0;
        ++_epoch;
        _operatorsOf[_epoch] = _members();
        address[] storage signers = _signers[_epoch];
        for (uint256 i = 0; i < _validators.length; ++i) {
            if (!_has(_members(), i)) continue;
            address signer = _validators[i].signer;
            uint256 position = signers.length;
            signers.push();
            for (; position != 0 && signers[position - 1] > signer; --position) {
                signers[position] = signers[position - 1];
            }
            signers[position] = signer;
        }
        _reach(_isQuorum(_count(_group & _members()), signers.length), "the group gains a quorum with help");
        return true;
    }

    /// @dev Opens a check in the next slot, with the signatures of the operators in `epoch` that are `online`.
    function _openCheck(uint64 epoch, uint256 online) private returns (bool ok) {
        VM.warp(block.timestamp + 1 hours);
        Header memory header = _nextHeader(epoch);
        uint256 bits = 0;
        for (uint256 i = 0; i < _signers[epoch].length; ++i) {
            if (_has(online, _keys[_signers[epoch][i]].operator)) bits |= 1 << i;
        }
        bytes memory data = _signAll(epoch, bits, _digest(header));
        data = abi.encodeCall(_liveness.openCheck, (REMOTE_CHAIN, header, bits, data));
        ok = _send(_anyActor(), address(_liveness), 0, data);

        bool isQuorum = _isQuorum(_count(bits), _signers[epoch].length);
        _check(!ok || isQuorum, "VAL-9: A liveness check takes a quorum");
        _check(!ok || _isAccountable(epoch), "VAL-16: A set with a slashed key opens no liveness check");
        if (block.timestamp <= _gateway.epochValidUntil(epoch)) {
            _reach(!isQuorum && _isAccountable(epoch), "a liveness check has too few signatures");
            _reach(isQuorum && !_isAccountable(epoch) && epoch == _epoch, "the latest set signs after a slash");
            _reach(isQuorum && !_isAccountable(epoch) && epoch < _epoch, "the previous set signs after a slash");
        }
        if (ok) _checks.push(Check(block.timestamp / 1 days, epoch, online));
    }

    function _closePeriods() private {
        while (block.timestamp >= (_openPeriod + 1) * 1 days + 1 hours) {
            _liveness.closePeriod();
            ++_openPeriod;
        }
        for (; _countedChecks < _checks.length && _checks[_countedChecks].period < _openPeriod; ++_countedChecks) {
            Check memory check = _checks[_countedChecks];
            uint256 operators = _operatorsOf[check.epoch];
            for (uint256 i = 0; operators >> i != 0; ++i) {
                if (_has(operators, i)) _countCheck(i, !_has(check.online, i));
            }
        }
        uint256 members = _members();
        for (uint256 i = 0; i < _validators.length; ++i) {
            _check(
                _has(members, i) == (_statusOf(i) == OperatorStatus.Active),
                "VAL-11: A member is jailed once it has missed more than 30 of 100 checks"
            );
        }
    }

    function _countCheck(uint256 operator, bool isMissed) private {
        Validator storage validator = _validators[operator];
        validator.misses = ((validator.misses << 1) | (isMissed ? 1 : 0)) % (1 << 100);
        if (!isMissed || _count(validator.misses) <= 30) return;
        validator.misses = 0;
        if (validator.status != OperatorStatus.Active) return;
        _setStatus(operator, OperatorStatus.Inactive);
        validator.isJailed = true;
    }

    function _slash(uint64 epoch, address signer) private {
        uint256 operator = _keys[signer].operator;
        Validator storage validator = _validators[operator];
        bool ok = _proveConflict(epoch, signer);
        _check(
            ok == (validator.status != OperatorStatus.Slashed),
            "VAL-7: An offender is slashed once, even if it has left"
        );
        if (!ok) return;
        bool isInLatest = _has(_operatorsOf[_epoch], operator);
        _reach(validator.isJailed, "a jailed operator is slashed");
        _reach(validator.signer != signer, "a replaced key is slashed");
        _reach(!isInLatest && _has(_operatorsOf[_epoch - 1], operator), "a slash affects only the previous set");
        _setStatus(operator, OperatorStatus.Slashed);

        if (isInLatest) ++_recentSlashes;
        bool mustPause = isInLatest && 3 * _recentSlashes >= _signers[_epoch].length;
        _check(_gateway.laneState(REMOTE_CHAIN).paused == mustPause, "VAL-12: Slashing a third pauses the lanes");
        _reach(mustPause, "the lanes are paused");
        if (mustPause) _recentSlashes = 0;
        _gateway.unpauseLane(REMOTE_CHAIN);
    }

    function _proveConflict(uint64 epoch, address signer) private returns (bool) {
        SignedHeader[2] memory signed;
        for (uint256 i = 0; i < 2; ++i) {
            Header memory header = _nextHeader(epoch);
            header.acc = bytes32(i);
            signed[i] = SignedHeader(header, _sign(signer, _digest(header)));
        }
        Target memory target = Target(REMOTE_CHAIN, REMOTE_GATEWAY);
        bytes memory data = abi.encodeCall(_slashing.proveMessages, (target, signed[0], signed[1]));
        return _send(_anyActor(), address(_slashing), 0, data);
    }

    /// @dev Mines a block, and returns a lane header for its parent.
    function _nextHeader(uint64 epoch) private returns (Header memory header) {
        header.source = uint64(block.chainid);
        header.sourceBlock = ++_sourceBlock;
        header.epoch = epoch;
        VM.roll(_sourceBlock + 1);
    }

    function _setStatus(uint256 operator, OperatorStatus status) private {
        Validator storage validator = _validators[operator];
        _withStatus[validator.status] &= ~(1 << operator);
        _withStatus[status] |= 1 << operator;
        validator.status = status;
        validator.isJailed = false;
        if (status == OperatorStatus.Inactive) validator.inactiveSince = block.timestamp;
        if (_count(_members() & ~_group) < 2) _hadHelp = true;
    }

    function _anySigner(uint64 epoch) private returns (address) {
        return _signers[epoch][_draw(_signers[epoch].length)];
    }

    function _sendAs(uint256 operator, bytes memory data) private returns (bool) {
        return _send(_account(operator), address(_registry), 0, data);
    }

    /// @dev Signs with the keys of `epoch` whose positions in that set are in `bits`.
    function _signAll(uint64 epoch, uint256 bits, bytes32 digest) private view returns (bytes memory signatures) {
        for (uint256 i = 0; i < _signers[epoch].length; ++i) {
            if (_has(bits, i)) signatures = bytes.concat(signatures, _sign(_signers[epoch][i], digest));
        }
    }

    function _sign(address signer, bytes32 digest) private view returns (bytes memory) {
        (bytes32 r, bytes32 vs) = VM.signCompact(_keys[signer].secret, digest);
        return bytes.concat(r, vs);
    }

    function _statusOf(uint256 operator) private view returns (OperatorStatus) {
        return _registry.operatorOf(_account(operator)).status;
    }

    function _members() private view returns (uint256) {
        return _withStatus[OperatorStatus.Active];
    }

    function _jailed() private view returns (uint256 count) {
        for (uint256 i = 0; i < _validators.length; ++i) {
            if (_validators[i].isJailed) ++count;
        }
    }

    /// @dev Returns the number of members and jailed operators, without the minimum of four.
    function _electorate() private view returns (uint256) {
        return _count(_members()) + _jailed();
    }

    function _isFull() private view returns (bool) {
        return _count(_members() | _withStatus[OperatorStatus.Inactive]) >= MAX_VALIDATORS;
    }

    function _isAccountable(uint64 epoch) private view returns (bool) {
        bool isRecent = epoch != 0 && (epoch == _epoch || epoch + 1 == _epoch);
        return isRecent && (_operatorsOf[epoch] & _withStatus[OperatorStatus.Slashed]) == 0;
    }

    function _recoveryCall(uint256 candidate) private view returns (bytes memory) {
        return abi.encodeCall(_registry.admitByRecovery, (_account(candidate)));
    }

    function _digest(Header memory header) private pure returns (bytes32) {
        return QCPHash.digest(header, REMOTE_CHAIN, REMOTE_GATEWAY);
    }

    function _account(uint256 operator) private pure returns (address) {
        return address(uint160(0xc000 + operator));
    }

    function _isEnough(uint256 votes, uint256 electorate) private pure returns (bool) {
        return votes * BPS > ADMISSION_BPS * Math.max(electorate, 4);
    }

    function _isQuorum(uint256 count, uint256 size) private pure returns (bool) {
        return 3 * count >= 2 * size;
    }

    function _has(uint256 bitmap, uint256 index) private pure returns (bool) {
        return (bitmap >> index) & 1 == 1;
    }

    function _count(uint256 bitmap) private pure returns (uint256 count) {
        for (; bitmap != 0; bitmap &= bitmap - 1) ++count;
    }
}
