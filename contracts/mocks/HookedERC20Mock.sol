// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice A token that calls a contract before and after its next transfer, as ERC-777 calls the sender and the
/// recipient. The token itself is the holder that reacts, so it can approve, lock and reclaim. It may also move nothing,
/// or return nothing.
contract HookedERC20Mock is ERC20 {
    struct Hook {
        address target;
        bytes data;
    }

    Hook private _before;
    Hook private _after;
    bool private _skipped;
    bool private _returnsNothing;

    constructor() ERC20("Hooked", "HOOK") {}

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    /// @notice Approves `spender` for the token's own balance.
    function approveOwn(address spender) external {
        _approve(address(this), spender, type(uint256).max);
    }

    /// @notice The next transfer makes this call once before the tokens move.
    function setBefore(address target, bytes calldata data) external {
        _before = Hook(target, data);
    }

    /// @notice The next transfer makes this call once after the tokens moved.
    function setAfter(address target, bytes calldata data) external {
        _after = Hook(target, data);
    }

    /// @notice The next transfer moves nothing, but makes its calls and succeeds.
    function skipNext() external {
        _skipped = true;
    }

    function setReturnsNothing(bool value) external {
        _returnsNothing = value;
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        _hookedTransfer(msg.sender, to, amount);
        return _returnValue();
    }

    function transferFrom(address from, address to, uint256 amount) public override returns (bool) {
        _spendAllowance(from, msg.sender, amount);
        _hookedTransfer(from, to, amount);
        return _returnValue();
    }

    function _hookedTransfer(address from, address to, uint256 amount) private {
        bool skipped = _skipped;
        (Hook memory first, Hook memory last) = (_before, _after);
        delete _skipped;
        delete _before;
        delete _after;
        _call(first);
        if (!skipped) _transfer(from, to, amount);
        _call(last);
    }

    /// @dev Passes on an error, so that a refused attack is seen.
    function _call(Hook memory hook) private {
        if (hook.target == address(0)) return;
        (bool success, bytes memory result) = hook.target.call(hook.data);
        if (success) return;
        assembly ("memory-safe") {
            revert(add(result, 0x20), mload(result))
        }
    }

    function _returnValue() private view returns (bool) {
        if (!_returnsNothing) return true;
        assembly ("memory-safe") {
            return(0, 0)
        }
    }
}
