// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {INTEGRAL_SCALE, WEEK_SECONDS, IRevenuePool, EarningPeriod} from "../staking/IRevenuePool.sol";

/// @notice A pool whose positions begin and end by calls, with any weight.
contract RevenuePoolMock is IRevenuePool {
    uint256 public integral;
    uint256 public idle;
    uint64 public syncedAt = uint64(block.timestamp);
    uint256 public weight;
    bool public rejects;

    EarningPeriod[] private _earningPeriods;
    mapping(uint256 week => uint256) private _integrals;
    mapping(uint256 week => uint256) private _idles;

    error WeekNotReached(uint256 week, uint256 syncedWeek);
    error UnknownPosition(uint256 position);
    error SyncRejected();

    function begin(address owner, uint256 amount) external returns (uint256 position) {
        sync();
        weight += amount;
        _earningPeriods.push(EarningPeriod(owner, amount, uint64(block.timestamp), 0, integral, 0));
        return _earningPeriods.length;
    }

    function end(uint256 position) external {
        sync();
        EarningPeriod storage period = _earningPeriods[position - 1];
        weight -= period.weight;
        (period.to, period.integralTo) = (uint64(block.timestamp), integral);
    }

    function setRejects(bool value) external {
        rejects = value;
    }

    function sync() public {
        if (rejects) revert SyncRejected();
        for (uint256 week = syncedAt / WEEK_SECONDS + 1; week * WEEK_SECONDS <= block.timestamp; ++week) {
            _advance(week * WEEK_SECONDS);
            (_integrals[week], _idles[week]) = (integral, idle);
        }
        _advance(block.timestamp);
    }

    function integralAt(uint256 week) external view returns (uint256) {
        _requireBegun(week);
        return _integrals[week];
    }

    function idleAt(uint256 week) external view returns (uint256) {
        _requireBegun(week);
        return _idles[week];
    }

    function earningPeriodOf(uint256 position) external view returns (EarningPeriod memory) {
        if (position == 0 || position > _earningPeriods.length) revert UnknownPosition(position);
        return _earningPeriods[position - 1];
    }

    function _advance(uint256 to) private {
        uint256 elapsed = to - syncedAt;
        if (weight == 0) idle += elapsed;
        else integral += (elapsed * INTEGRAL_SCALE) / weight;
        syncedAt = uint64(to);
    }

    function _requireBegun(uint256 week) private view {
        if (week * WEEK_SECONDS > syncedAt) revert WeekNotReached(week, syncedAt / WEEK_SECONDS);
    }
}
