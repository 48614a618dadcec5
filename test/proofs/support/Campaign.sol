// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {VM, activatePlant} from "./Cheats.sol";

/// @title Base of the invariant campaigns
/// @notice Forge calls a campaign's actions in random order, and checks its properties after each call. An action is an
/// external function with the `action` modifier. It draws its arguments from a seed, calls the contracts under test and
/// updates a model of what they should do. `npm run prove` finds the properties and the required states by reading the
/// string literals that are passed to `_check` and `_reach`.
abstract contract Campaign {
    uint256 internal constant ACTORS = 4;
    uint256 internal constant BPS = 10_000;

    /// @dev The only property to check, or empty to check all. This lets a planted bug test one property at a time.
    string private _only;
    string private _violation;
    uint256 private _entropy;
    string[] private _states;
    mapping(string state => bool) private _isListed;
    mapping(string state => bool) private _isReached;

    modifier action(uint256 seed) {
        _entropy = seed;
        _;
    }

    function setUp() external {
        VM.warp(1_800_000_000);
        for (uint256 i = 0; i < ACTORS; ++i) VM.deal(_actor(i), 1e9 ether);
        _deploy();
        _only = VM.envOr("PROPERTY", string(""));
        // States that the setup reached do not count.
        while (_states.length != 0) {
            string memory state = _states[_states.length - 1];
            (_isListed[state], _isReached[state]) = (false, false);
            _states.pop();
        }
        activatePlant();
    }

    /// @notice Forge calls this after every action, and discards its changes.
    function invariant_properties() public {
        if (bytes(_violation).length == 0) _checkState();
        require(bytes(_violation).length == 0, _violation);
    }

    /// @notice Forge calls this at the end of every run. It reports which states the run has reached.
    function afterInvariant() external {
        _finish();
        invariant_properties();
        string memory path = VM.envOr("STATES_FILE", string(""));
        for (uint256 i = 0; i < _states.length; ++i) {
            VM.writeLine(path, string.concat(_isReached[_states[i]] ? "1 " : "0 ", _states[i]));
        }
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(this);
    }

    function _deploy() internal virtual;

    /// @dev Checks the properties that hold between any two actions.
    function _checkState() internal virtual;

    /// @dev Winds the system down, and checks that everyone can leave with their funds.
    function _finish() internal virtual;

    /// @dev Records a violation of `property` unless it `holds`.
    function _check(bool holds, string memory property) internal {
        if (holds || bytes(_violation).length != 0) return;
        if (bytes(_only).length == 0 || keccak256(bytes(_only)) == keccak256(bytes(property))) _violation = property;
    }

    /// @dev Declares a state that the campaign must reach in at least one run, and records whether it is `reached` now.
    function _reach(bool reached, string memory state) internal {
        if (!_isListed[state]) _states.push(state);
        _isListed[state] = true;
        if (reached) _isReached[state] = true;
    }

    /// @dev Returns a random number below `bound`.
    function _draw(uint256 bound) internal returns (uint256) {
        _entropy = uint256(keccak256(abi.encode(_entropy)));
        return _entropy % bound;
    }

    function _oneIn(uint256 odds) internal returns (bool) {
        return _draw(odds) == 0;
    }

    /// @dev Returns a random number from 1 to `max`. Half of the results are smaller by up to 12 orders of magnitude.
    function _amount(uint256 max) internal returns (uint256) {
        return 1 + _draw(max) / (_oneIn(2) ? 1 : 10 ** _draw(13));
    }

    function _anyActor() internal returns (address) {
        return _actor(_draw(ACTORS));
    }

    /// @dev Sends a transaction from `sender`, and returns whether it succeeded.
    function _send(address sender, address target, uint256 value, bytes memory data) internal returns (bool ok) {
        VM.prank(sender, sender);
        (ok, ) = target.call{value: value}(data);
    }

    function _actor(uint256 index) internal pure returns (address) {
        return address(uint160(0xa000 + index));
    }

    function _isNear(uint256 a, uint256 b, uint256 tolerance) internal pure returns (bool) {
        return a <= b + tolerance && b <= a + tolerance;
    }
}
