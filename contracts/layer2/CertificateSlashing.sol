// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../crosschain/libraries/CompactSignature.sol";
import {ISlashing} from "../validators/ISlashing.sol";
import {IValidatorRegistry, Offence} from "../validators/IValidatorRegistry.sol";
import {ICertificateSlashing} from "./ICertificateSlashing.sol";
import {IRollup} from "./IRollup.sol";

/// @title CertificateSlashing
/// @notice Slashes validators who certified an invalid chain of batches. It has no storage, because the rollup records
/// the batches and the validator registry does the slashing. See `ICertificateSlashing`.
contract CertificateSlashing is ICertificateSlashing {
    /// @inheritdoc ICertificateSlashing
    IValidatorRegistry public immutable REGISTRY;
    /// @inheritdoc ICertificateSlashing
    IRollup public immutable ROLLUP;

    constructor(IValidatorRegistry registry, IRollup rollup) {
        REGISTRY = registry;
        ROLLUP = rollup;
    }

    /// @inheritdoc ICertificateSlashing
    function proveInvalidCertificate(
        bytes32 batchHash,
        uint64 number,
        uint64 epoch,
        bytes calldata signature
    ) external {
        if (ROLLUP.isCanonicalOrDiscarded(batchHash, number)) revert BatchNotProvenInvalid(batchHash);
        bytes32 digest = ROLLUP.certificateDigest(batchHash, number, epoch);
        address signer = CompactSignature.recover(digest, signature);
        if (signer == address(0)) revert ISlashing.MalformedSignature(0);
        if (REGISTRY.keyOf(signer).operator == address(0)) revert ISlashing.UnknownSigner(signer);
        _requireInEpoch(signer, epoch);
        REGISTRY.slash(signer, Offence.InvalidCertificate, keccak256(abi.encode(digest, bytes32(0))));
    }

    /// @dev Reverts unless `signer` is in the signer set that the validator registry recorded for `epoch`. A signer set
    /// that the registry did not publish does not count.
    function _requireInEpoch(address signer, uint64 epoch) private view {
        (, address[] memory signers) = REGISTRY.epochRecord(epoch);
        for (uint256 i = 0; i < signers.length; ++i) {
            if (signers[i] == signer) return;
        }
        revert ISlashing.NotInEpoch(signer, epoch);
    }
}
