// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice A token whose transfers spend gas, as those that pay dividends do, and cost one account more or less than the
/// amount, as those with a fee on top or with reflections do.
contract TaxingERC20Mock is ERC20 {
    uint256 private _transferGas;
    mapping(address sender => int256 amount) private _surcharges;

    constructor(address holder, uint256 supply) ERC20("Taxing", "TAX") {
        _mint(holder, supply);
    }

    function setTransferGas(uint256 gas) external {
        _transferGas = gas;
    }

    /// @notice Each transfer from `sender` costs it `amount` more; a negative amount returns to it.
    function setSurcharge(address sender, int256 amount) external {
        _surcharges[sender] = amount;
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        int256 surcharge = _surcharges[from];
        if (surcharge > 0) super._update(from, address(0), uint256(surcharge));
        if (surcharge < 0) super._update(address(0), from, uint256(-surcharge));
        uint256 gas = _transferGas;
        // Hashes, because a loop of cheap steps is slow to simulate.
        bytes memory data = new bytes(gas == 0 ? 0 : 8_192);
        for (uint256 start = gasleft(); start - gasleft() < gas;) data[0] = keccak256(data)[0];
    }
}
