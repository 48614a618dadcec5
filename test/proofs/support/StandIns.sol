// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice Stands in for the access manager, and allows every call. Roles are tested in `test/deploy`.
contract OpenAuthority {
    function canCall(address, address, bytes4) external pure returns (bool immediate, uint32 delay) {
        return (true, 0);
    }
}

/// @notice An ERC-20 token that anyone can mint, that needs no approvals, and that can block one receiver.
contract Token is ERC20("Token", "TOKEN") {
    address private _blocked;

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function blockReceiver(address account) external {
        _blocked = account;
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        require(to != _blocked);
        return super.transfer(to, amount);
    }

    function allowance(address, address) public pure override returns (uint256) {
        return type(uint256).max;
    }
}
