// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Offence, SignerKey} from "../../../contracts/validators/IValidatorRegistry.sol";

/// @notice Stands in for the gateway and the validator registry, as far as batch certificates need them. Every epoch
/// has the same signers. A slash is counted, and makes the set unaccountable until it is published again.
contract SignerSetStandIn {
    // The getter must have the name that its callers use.
    // solhint-disable-next-line immutable-vars-naming
    address public immutable registry = address(this);
    mapping(address signer => uint256) public slashesOf;
    address[] private _signers;
    uint64 private _validUntil;
    bool private _isAccountable;

    constructor(address[] memory signers) {
        _signers = signers;
    }

    function publish(uint64 validUntil) external {
        _validUntil = validUntil;
        _isAccountable = true;
    }

    function slash(address signer, Offence, bytes32) external {
        ++slashesOf[signer];
        _isAccountable = false;
    }

    function epochValidUntil(uint64) external view returns (uint64) {
        return _validUntil;
    }

    function isAccountable(uint64) external view returns (bool) {
        return _isAccountable;
    }

    function signersOf(uint64) external view returns (address[] memory) {
        return _signers;
    }

    function epochRecord(uint64) external view returns (uint64 validUntil, address[] memory signers) {
        return (_validUntil, _signers);
    }

    function keyOf(address signer) external pure returns (SignerKey memory key) {
        key.operator = signer;
    }
}
