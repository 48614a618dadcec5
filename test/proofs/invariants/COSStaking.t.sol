// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {COSStaking} from "../../../contracts/staking/COSStaking.sol";
import {COSStakingParams} from "../../../contracts/staking/ICOSStaking.sol";
import {Token} from "../support/StandIns.sol";
import {StakePoolCampaign} from "./StakePoolCampaign.sol";

/// @notice Fuzzes `COSStaking` with flexible positions and three lock periods.
contract COSStakingCampaign is StakePoolCampaign {
    uint64 private constant COOLDOWN_SECONDS = 7 days;
    uint128 private constant MAX_YEARLY_BPS = 2_000;

    uint64[] private _terms = [0, 30 days, 180 days, 730 days];
    COSStaking private _staking;
    mapping(uint256 id => uint256 time) private _unlocksAt;
    mapping(address account => address) private _delegates;

    function pledge(uint256 seed) external action(seed) {
        if (_positions.length == MAX_POSITIONS) return;
        (address owner, uint256 term, uint256 amount) = (_anyActor(), _draw(_terms.length), 1e18 + _amount(1e25));
        _cos.mint(owner, amount);
        require(_send(owner, address(_staking), 0, abi.encodeCall(_staking.pledge, (term, amount, 0))));
        uint256 weight = (amount * (BPS + (3 * BPS * _terms[term]) / 730 days)) / BPS;
        uint256 end = term == 0 ? NEVER : block.timestamp + _terms[term];
        _positions.push(Position(owner, amount, amount, weight, end, 0, 0));
        _unlocksAt[_positions.length] = end;
    }

    function leave(uint256 seed) external action(seed) {
        if (_positions.length == 0) return;
        uint256 id = _anyPosition();
        if (!_leave(id)) return;
        _reach(true, "a flexible position starts its cooldown");
        if (_oneIn(2)) return;
        _waitUntil(block.timestamp + COOLDOWN_SECONDS - _draw(2));
        _withdraw(id);
    }

    function delegate(uint256 seed) external action(seed) {
        (address account, address delegatee) = (_anyActor(), _oneIn(4) ? address(0) : _anyActor());
        require(_send(account, address(_staking), 0, abi.encodeCall(_staking.delegate, (delegatee))));
        _delegates[account] = delegatee;
    }

    function _deploy() internal override {
        _cos = new Token();
        COSStakingParams memory params;
        (params.minimum, params.cooldownSeconds) = (1e18, COOLDOWN_SECONDS);
        (params.termSeconds, params.maxYearlyBps) = (_terms, MAX_YEARLY_BPS);
        _pool = _staking = new COSStaking(_cos, address(this), params);
    }

    function _checkState() internal override {
        super._checkState();
        _check(_staking.totalStaked() == _totalPrincipal(), "STAKE-2: The total stake is the sum of all principals");
        for (uint256 i = 0; i < ACTORS; ++i) {
            _check(_staking.getVotes(_actor(i)) == _votesOf(_actor(i)), "STAKE-10: Exactly the earning COS votes");
        }
    }

    function _unlockAll() internal override {
        for (uint256 id = 1; id <= _positions.length; ++id) _leave(id);
    }

    function _withdraw(uint256 id) internal override returns (bool ok) {
        Position storage position = _positions[id - 1];
        address owner = position.owner;
        bool isFree = position.principal != 0 && block.timestamp >= _unlocksAt[id];
        uint256 expected = _cos.balanceOf(owner) + position.principal;
        ok = _send(owner, address(_staking), 0, abi.encodeCall(_staking.withdraw, (id, owner)));
        _check(
            ok == isFree && (!ok || _cos.balanceOf(owner) == expected),
            "STAKE-7: Staked COS is repaid in full, once, as soon as it unlocks"
        );
        _reach(ok && _staking.syncedAt() < position.end, "a position is withdrawn before it is settled");
        if (ok) position.principal = 0;
    }

    function _cappedRate(uint256, uint256, uint256 stake) internal pure override returns (uint256) {
        return (stake * MAX_YEARLY_BPS) / (BPS * 365 days);
    }

    function _stakedCOS() internal view override returns (uint256) {
        return _totalPrincipal();
    }

    function _leave(uint256 id) private returns (bool ok) {
        Position storage position = _positions[id - 1];
        ok = _send(position.owner, address(_staking), 0, abi.encodeCall(_staking.leave, (id)));
        if (!ok || position.end != NEVER) return false;
        (position.end, _unlocksAt[id]) = (block.timestamp, block.timestamp + COOLDOWN_SECONDS);
    }

    function _votesOf(address account) private view returns (uint256 votes) {
        for (uint256 i = 0; i < _positions.length; ++i) {
            Position storage position = _positions[i];
            address delegatee = _delegates[position.owner] == address(0) ? position.owner : _delegates[position.owner];
            if (delegatee == account && position.end > block.timestamp) votes += position.principal;
        }
    }
}
