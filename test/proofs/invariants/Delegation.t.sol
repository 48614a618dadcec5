// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Delegation} from "../../../contracts/validators/Delegation.sol";
import {BondPool, BondPosition, DelegationParams} from "../../../contracts/validators/IDelegation.sol";
import {Campaign} from "../support/Campaign.sol";
import {VM} from "../support/Cheats.sol";
import {OpenAuthority, Token} from "../support/StandIns.sol";

/// @notice Fuzzes `Delegation`. The campaign acts as the registry, the liveness contract and the vault. The first two
/// actors are validators, and every actor delegates.
/// @dev The campaign reads each delegator's reward from the contract. It checks the sum of the rewards and that each
/// can be claimed, but not how they are divided.
contract DelegationCampaign is Campaign {
    /// @param shareSeconds The pool's shares, summed over each second in the active set since it was last settled.
    struct Pool {
        bool isActive;
        uint256 index;
        uint256 shareSeconds;
        uint256 commissionSetAt;
    }

    struct Request {
        address validator;
        address delegator;
        uint256 id;
        uint256 shares;
        uint256 readyAt;
    }

    struct PastBond {
        address validator;
        uint256 time;
        uint256 bond;
    }

    uint256 private constant VALIDATORS = 2;
    uint256 private constant SCALE = 1e27;
    uint128 private constant MAX_YEARLY_BPS = 2_000;
    uint16 private constant MAX_COMMISSION_BPS = 1_050;
    /// @dev The most wei that rounding may lose in one run. Each action loses a few at most.
    uint256 private constant DUST = 1_000;

    Token private _cos;
    Delegation private _delegation;
    mapping(address validator => Pool) private _pools;
    /// @dev The value of each delegation, including the part that is unbonding.
    mapping(address validator => mapping(address delegator => uint256)) private _values;
    Request[] private _requests;
    PastBond[] private _history;

    function delegate(uint256 seed) external action(seed) {
        (address validator, address delegator, uint256 amount) = (_anyValidator(), _anyActor(), _amount(1e24));
        _cos.mint(delegator, amount);
        if (!_call(delegator, abi.encodeCall(_delegation.delegate, (validator, amount)))) return;
        _values[validator][delegator] += amount;
        _reach(_pools[validator].index < SCALE, "COS is delegated to a slashed pool");
    }

    function undelegate(uint256 seed) external action(seed) {
        (address validator, address delegator) = (_anyValidator(), _anyActor());
        uint256 shares = _delegation.positionOf(validator, delegator).shares;
        if (shares != 0) _undelegate(validator, delegator, _oneIn(3) ? shares : _amount(shares));
    }

    function withdraw(uint256 seed) external action(seed) {
        if (_requests.length == 0) return;
        Request storage request = _requests[_draw(_requests.length)];
        if (request.readyAt > block.timestamp && _oneIn(2)) _wait(request.readyAt - block.timestamp - _draw(2));
        _reach(_withdraw(request), "unbonded COS is withdrawn");
    }

    function collect(uint256 seed) external action(seed) {
        _reach(_claim(_anyValidator(), _anyActor()), "a reward is claimed");
        if (_oneIn(3)) _sweep();
    }

    function fund(uint256 seed) external action(seed) {
        uint256 amount = _amount(1e23);
        uint64 end = uint64(Math.max(_delegation.emissionEnd(), block.timestamp) + _draw(30 days));
        _cos.mint(address(this), amount);
        if (_oneIn(3)) _delegation.credit(amount);
        else _call(address(this), abi.encodeCall(_delegation.fund, (amount, end)));
    }

    function manage(uint256 seed) external action(seed) {
        address validator = _anyValidator();
        uint256 choice = _draw(24);
        if (choice == 0) _delegation.close(validator);
        else if (choice < 9) _slash(validator, _oneIn(12) ? BPS : _draw(BPS / 2));
        else if (choice < 17) for (uint256 i = 0; i < 2; ++i) _setCommission(validator);
        else _setActive(validator, !_pools[validator].isActive);
    }

    function wait(uint256 seed) external action(seed) {
        address validator = _anyValidator();
        _history.push(PastBond(validator, block.timestamp, _delegation.bondOf(validator)));
        _wait(1 + _draw(3 days));
    }

    /// @notice Settles all reward periods that have ended. Each validator has either signed or been absent.
    function settle(uint256 seed) external action(seed) {
        if (_delegation.currentRewardEpoch() == _delegation.nextRewardEpoch()) _wait(1 days);
        address[] memory signed = new address[](_draw(4) == 0 ? _draw(VALIDATORS) : VALIDATORS);
        address[] memory absent = new address[](VALIDATORS - signed.length);
        (uint256 first, uint256 bondSeconds) = (_draw(VALIDATORS), 0);
        for (uint256 i = 0; i < VALIDATORS; ++i) {
            address validator = _actor((first + i) % VALIDATORS);
            Pool storage pool = _pools[validator];
            if (i < signed.length) {
                signed[i] = validator;
                bondSeconds += (pool.shareSeconds * pool.index) / SCALE;
                _reach(!pool.isActive && pool.shareSeconds != 0, "a validator is paid after leaving the active set");
            } else absent[i - signed.length] = validator;
            pool.shareSeconds = 0;
        }
        uint256 before = _rewards() + _delegation.unsweptCommunity();
        _delegation.settle(_delegation.currentRewardEpoch() - 1, _anyValidator(), signed, absent);
        uint256 paid = _rewards() + _delegation.unsweptCommunity() - before;
        uint256 cap = (bondSeconds * MAX_YEARLY_BPS) / (BPS * 365 days);
        // Fractions of a wei from earlier settlements can add up to one more wei for each position.
        _check(paid <= cap + VALIDATORS * ACTORS, "BOND-9: A settlement pays at most the yearly rate");
        _reach(paid > DUST && _isNear(paid, cap, DUST), "the cap limits a settlement");
        _reach(paid > DUST && paid + DUST < cap, "a settlement pays its whole reward");
    }

    function _deploy() internal override {
        _cos = new Token();
        DelegationParams memory params;
        (params.cos, params.vault) = (_cos, address(this));
        (params.treasury, params.community) = (address(0xb000), address(0xb001));
        (params.epochSeconds, params.maxYearlyBps) = (1 days, MAX_YEARLY_BPS);
        _delegation = new Delegation(address(new OpenAuthority()), params);
        _delegation.setRegistry(address(this));
        _delegation.setLiveness(address(this));
        for (uint256 i = 0; i < VALIDATORS; ++i) {
            _delegation.open(_actor(i), MAX_COMMISSION_BPS, 100, 1_000);
            _pools[_actor(i)] = Pool(false, SCALE, 0, block.timestamp);
            _setActive(_actor(i), true);
        }
    }

    function _checkState() internal override {
        uint256 unstreamed = _delegation.emissionEnd() - _delegation.streamedUntil();
        uint256 owed = _delegation.rewardRate() * unstreamed + _delegation.unsettled() + _delegation.undistributed();
        owed += _delegation.unsweptSlashed() + _delegation.unsweptCommunity();
        for (uint256 i = 0; i < VALIDATORS; ++i) owed += _checkPool(_actor(i));
        uint256 balance = _cos.balanceOf(address(_delegation));
        _check(balance >= owed, "BOND-1: The balance covers all that is owed");
        _check(balance <= owed + DUST, "BOND-4: No reward is lost, apart from rounding");
        for (uint256 i = 0; i < _history.length; ++i) {
            PastBond storage past = _history[i];
            _check(_delegation.pastBondOf(past.validator, past.time) == past.bond, "BOND-8: A past bond never changes");
        }
    }

    function _finish() internal override {
        for (uint256 i = 0; i < VALIDATORS * ACTORS; ++i) {
            (address validator, address delegator) = (_actor(i / ACTORS), _actor(i % ACTORS));
            _delegation.close(validator);
            uint256 shares = _delegation.positionOf(validator, delegator).shares;
            if (shares != 0) _undelegate(validator, delegator, shares);
            _claim(validator, delegator);
        }
        _sweep();
        _wait(15 days);
        for (uint256 i = 0; i < _requests.length; ++i) _withdraw(_requests[i]);
    }

    /// @dev Checks the shares of a pool, and returns the COS that the contract owes to its delegators.
    function _checkPool(address validator) private returns (uint256 owed) {
        BondPool memory pool = _delegation.poolOf(validator);
        _check(pool.index == _pools[validator].index, "BOND-2: Only a slash changes the value of a share");
        (uint256 active, uint256 unbonding) = (0, 0);
        for (uint256 i = 0; i < ACTORS; ++i) {
            BondPosition memory position = _delegation.positionOf(validator, _actor(i));
            uint256 requested = _unbondingShares(validator, _actor(i));
            uint256 value = ((position.shares + requested) * pool.index) / SCALE;
            _check(
                _isNear(value, _values[validator][_actor(i)], DUST),
                "BOND-5: A delegation is worth its deposit, less later slashes"
            );
            active += position.shares;
            unbonding += requested;
            owed += position.reward;
        }
        _check(pool.activeShares == active && pool.unbondingShares == unbonding, "BOND-3: Shares add up");
        owed += ((active + unbonding) * pool.index) / SCALE;
    }

    function _undelegate(address validator, address delegator, uint256 shares) private {
        uint256 id = _delegation.positionOf(validator, delegator).unbondings;
        bool ok = _call(delegator, abi.encodeCall(_delegation.undelegate, (validator, shares)));
        _check(ok, "BOND-7: Shares can always be undelegated");
        if (ok) _requests.push(Request(validator, delegator, id, shares, block.timestamp + 15 days));
    }

    function _withdraw(Request storage request) private returns (bool ok) {
        (address validator, address delegator) = (request.validator, request.delegator);
        uint256 before = _cos.balanceOf(delegator);
        ok = _call(delegator, abi.encodeCall(_delegation.withdraw, (validator, request.id, delegator)));
        bool isReady = request.shares != 0 && block.timestamp >= request.readyAt;
        _check(ok == isReady, "BOND-7: An unbonding request is paid once, as soon as it is ready");
        if (!ok) return false;
        uint256 paid = _cos.balanceOf(delegator) - before;
        _values[validator][delegator] = Math.saturatingSub(_values[validator][delegator], paid);
        request.shares = 0;
    }

    function _claim(address validator, address delegator) private returns (bool ok) {
        uint256 expected = _cos.balanceOf(delegator) + _delegation.positionOf(validator, delegator).reward;
        ok = _call(delegator, abi.encodeCall(_delegation.claim, (validator, delegator)));
        _check(
            _cos.balanceOf(delegator) == expected && _delegation.positionOf(validator, delegator).reward == 0,
            "BOND-7: A reward can always be claimed, once"
        );
    }

    function _slash(address validator, uint256 bps) private {
        _reach(_delegation.poolOf(validator).unbondingShares != 0, "unbonding COS is slashed");
        _delegation.slash(validator, bps);
        _pools[validator].index = (_pools[validator].index * (BPS - bps)) / BPS;
        for (uint256 i = 0; i < ACTORS; ++i) {
            _values[validator][_actor(i)] = (_values[validator][_actor(i)] * (BPS - bps)) / BPS;
        }
    }

    function _setCommission(address validator) private {
        uint256 before = _delegation.poolOf(validator).commissionBps;
        uint16 bps = uint16(Math.saturatingSub(before + _draw(241), 120));
        if (!_call(validator, abi.encodeCall(_delegation.setCommission, (bps)))) return;
        bool isDue = block.timestamp >= _pools[validator].commissionSetAt + 24 hours;
        _check(isDue && bps <= MAX_COMMISSION_BPS && _isNear(bps, before, 100), "BOND-6: Commissions are bounded");
        _reach(true, "a commission changes");
        _pools[validator].commissionSetAt = block.timestamp;
    }

    function _setActive(address validator, bool isActive) private {
        _delegation.updateActiveSet(isActive ? address(0) : validator, isActive ? validator : address(0));
        _pools[validator].isActive = isActive;
    }

    function _sweep() private {
        _call(address(this), abi.encodeCall(_delegation.sweepSlashed, ()));
        _call(address(this), abi.encodeCall(_delegation.sweepCommunity, ()));
        _call(address(this), abi.encodeCall(_delegation.sweepUndistributed, ()));
    }

    function _wait(uint256 duration) private {
        for (uint256 i = 0; i < VALIDATORS; ++i) {
            Pool storage pool = _pools[_actor(i)];
            if (pool.isActive) pool.shareSeconds += _delegation.poolOf(_actor(i)).activeShares * duration;
        }
        VM.warp(block.timestamp + duration);
    }

    function _call(address sender, bytes memory data) private returns (bool) {
        return _send(sender, address(_delegation), 0, data);
    }

    function _anyValidator() private returns (address) {
        return _actor(_draw(VALIDATORS));
    }

    function _rewards() private view returns (uint256 total) {
        for (uint256 i = 0; i < VALIDATORS * ACTORS; ++i) {
            total += _delegation.positionOf(_actor(i / ACTORS), _actor(i % ACTORS)).reward;
        }
    }

    function _unbondingShares(address validator, address delegator) private view returns (uint256 shares) {
        for (uint256 i = 0; i < _requests.length; ++i) {
            Request storage request = _requests[i];
            if (request.validator == validator && request.delegator == delegator) shares += request.shares;
        }
    }
}
