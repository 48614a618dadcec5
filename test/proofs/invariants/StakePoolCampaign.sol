// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {WEEK_SECONDS} from "../../../contracts/staking/IRevenuePool.sol";
import {IStakePool} from "../../../contracts/staking/IStakePool.sol";
import {Campaign} from "../support/Campaign.sol";
import {VM} from "../support/Cheats.sol";
import {Token} from "../support/StandIns.sol";

/// @notice The actions and properties that both staking pools share. The campaign acts as the ecosystem vault. Its
/// model credits every position directly whenever time passes, whereas the pools use accumulators and settle lazily.
abstract contract StakePoolCampaign is Campaign {
    /// @param stake The amount that was staked.
    /// @param principal The part of it that the pool still holds.
    /// @param end The time at which the position stops earning.
    /// @param earned The total reward, multiplied by `PRECISION`.
    struct Position {
        address owner;
        uint256 stake;
        uint256 principal;
        uint256 weight;
        uint256 end;
        uint256 earned;
        uint256 claimed;
    }

    uint256 internal constant NEVER = type(uint64).max;
    uint256 internal constant MAX_POSITIONS = 16;
    uint256 private constant PRECISION = 1e9;

    Token internal _cos;
    IStakePool internal _pool;
    /// @dev Position `id` is at index `id - 1`.
    Position[] internal _positions;
    uint256 private _rate;
    uint256 private _streamEnd;
    uint256[] private _weeks;
    mapping(uint256 week => uint256) private _integrals;

    function fund(uint256 seed) external action(seed) {
        uint256 amount = _amount(1e25);
        uint256 end = Math.max(_streamEnd, block.timestamp) - 10 days + _draw(300 days);
        _cos.mint(address(this), amount);
        if (!_send(address(this), address(_pool), 0, abi.encodeCall(_pool.fund, (amount, uint64(end))))) return;
        bool wasRunning = block.timestamp < _streamEnd;
        _check(end >= _streamEnd && (!wasRunning || _pool.rewardRate() >= _rate), "STAKE-4: A stream never shrinks");
        _reach(wasRunning, "a running stream is extended");
        (_rate, _streamEnd) = (_pool.rewardRate(), end);
    }

    /// @notice Lets time pass. It often stops at a position's expiry, or one second before.
    function wait(uint256 seed) external action(seed) {
        uint256 end = _positions.length == 0 ? NEVER : _positions[_draw(_positions.length)].end;
        if (end != NEVER && end > block.timestamp && _oneIn(2)) _waitUntil(end - _draw(2));
        else _waitUntil(block.timestamp + 1 + _draw(_oneIn(2) ? 20 days : 300 days));
    }

    function maintain(uint256 seed) external action(seed) {
        _reach(!_pool.poke(_draw(2)), "a poke leaves expired positions unsettled");
        if (_oneIn(2)) {
            bool ok = _send(_anyActor(), address(_pool), 0, abi.encodeCall(_pool.sweepUndistributed, ()));
            _reach(ok, "undistributed rewards are swept");
        }
        uint256 week = _pool.syncedAt() / WEEK_SECONDS;
        if (_weeks.length != 0 && _weeks[_weeks.length - 1] == week) return;
        _weeks.push(week);
        _integrals[week] = _pool.integralAt(week);
    }

    function claim(uint256 seed) external action(seed) {
        if (_positions.length != 0) _reach(_claim(_anyPosition()), "a reward is claimed");
    }

    function withdraw(uint256 seed) external action(seed) {
        if (_positions.length != 0) _reach(_withdraw(_anyPosition()), "a principal is withdrawn");
    }

    function _checkState() internal virtual override {
        _pool.sync();
        (uint256 weight, uint256 stake) = _earning();
        _check(_pool.totalWeight() == weight, "STAKE-5: Only unexpired positions have weight");
        _check(_pool.paidRate() == _paidRate(weight, stake), "STAKE-11: The paid rate is capped");
        uint256 rewards = _pool.paid();
        for (uint256 i = 0; i < _positions.length; ++i) {
            uint256 reward = _pool.rewardOf(i + 1);
            bool isExact = _isNear(reward + _positions[i].claimed, _positions[i].earned / PRECISION, 2);
            _check(isExact, "STAKE-3: A reward is proportional to weight and time");
            rewards += reward;
        }
        _check(rewards <= _pool.emitted(), "STAKE-2: Rewards never exceed what was emitted");
        uint256 unelapsed = _rate * Math.saturatingSub(_streamEnd, block.timestamp);
        uint256 accounted = unelapsed + _pool.undistributed() + _pool.emitted() + _stakedCOS();
        _check(_cos.balanceOf(address(_pool)) + _pool.paid() == accounted, "STAKE-2: All COS is accounted for");
        for (uint256 i = 0; i < _weeks.length; ++i) {
            _check(_pool.integralAt(_weeks[i]) == _integrals[_weeks[i]], "STAKE-6: Weekly history never changes");
        }
    }

    function _finish() internal override {
        _unlockAll();
        _waitUntil(block.timestamp + 800 days);
        for (uint256 id = 1; id <= _positions.length; ++id) {
            _withdraw(id);
            _claim(id);
            bool isPaid = _positions[id - 1].principal == 0 && _pool.rewardOf(id) == 0;
            _check(isPaid, "STAKE-7: Every staker can leave with principal and reward");
        }
    }

    /// @dev Starts every waiting period that stands between a staker and a withdrawal.
    function _unlockAll() internal virtual;

    /// @dev Tries to withdraw a position's principal, and returns whether that succeeded.
    function _withdraw(uint256 id) internal virtual returns (bool);

    /// @dev Returns the most that the pool may pay per second from a stream of `rate`.
    function _cappedRate(uint256 rate, uint256 weight, uint256 stake) internal view virtual returns (uint256);

    function _stakedCOS() internal view virtual returns (uint256);

    function _anyPosition() internal returns (uint256 id) {
        return 1 + _draw(_positions.length);
    }

    function _totalPrincipal() internal view returns (uint256 total) {
        for (uint256 i = 0; i < _positions.length; ++i) total += _positions[i].principal;
    }

    function _waitUntil(uint256 time) internal {
        while (block.timestamp < time) {
            uint256 next = _streamEnd > block.timestamp ? Math.min(time, _streamEnd) : time;
            for (uint256 i = 0; i < _positions.length; ++i) {
                if (_positions[i].end > block.timestamp) next = Math.min(next, _positions[i].end);
            }
            (uint256 weight, uint256 stake) = _earning();
            uint256 rate = _paidRate(weight, stake);
            _reach(rate != 0 && rate < _rate, "the cap lowers the paid rate");
            _reach(rate != 0 && rate == _rate, "the whole stream is paid");
            for (uint256 i = 0; rate != 0 && i < _positions.length; ++i) {
                Position storage position = _positions[i];
                if (position.end <= block.timestamp) continue;
                position.earned += (rate * (next - block.timestamp) * PRECISION * position.weight) / weight;
            }
            VM.warp(next);
        }
    }

    function _claim(uint256 id) private returns (bool ok) {
        Position storage position = _positions[id - 1];
        uint256 before = _cos.balanceOf(position.owner);
        ok = _send(position.owner, address(_pool), 0, abi.encodeCall(_pool.claim, (id, position.owner)));
        position.claimed += _cos.balanceOf(position.owner) - before;
        _check(position.claimed <= position.earned / PRECISION + 1, "STAKE-3: A reward is paid once");
    }

    function _earning() private view returns (uint256 weight, uint256 stake) {
        for (uint256 i = 0; i < _positions.length; ++i) {
            if (_positions[i].end <= block.timestamp) continue;
            weight += _positions[i].weight;
            stake += _positions[i].stake;
        }
    }

    function _paidRate(uint256 weight, uint256 stake) private view returns (uint256) {
        return weight == 0 || block.timestamp >= _streamEnd ? 0 : Math.min(_rate, _cappedRate(_rate, weight, stake));
    }
}
