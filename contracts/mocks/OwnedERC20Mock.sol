// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {HostileERC20Mock} from "./HostileERC20Mock.sol";

/// @notice A hostile token that its deployer owns, and that can also take a fee on top of each transfer.
contract OwnedERC20Mock is HostileERC20Mock, Ownable(msg.sender) {
    uint256 private _surcharge;

    function setSurcharge(uint256 amount) external {
        _surcharge = amount;
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        if (_surcharge != 0) super._update(from, address(0), _surcharge);
    }
}
