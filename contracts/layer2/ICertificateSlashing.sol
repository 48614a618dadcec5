// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IValidatorRegistry} from "../validators/IValidatorRegistry.sol";
import {IRollup} from "./IRollup.sol";

/// @title Certificate slashing
/// @notice Slashes validators who approved an invalid batch. A validator must re-execute a batch before signing a
/// certificate for it, so a signature for a batch that is later proven invalid is a slashable offence.
/// @dev Batches built on an invalid batch are rolled back but not marked invalid, so signing them is not slashable.
/// Errors about the signer are declared in `ISlashing`. Source: COS paper (rollup).
interface ICertificateSlashing {
    /// @notice The batch has not been proven invalid. Call `IRollup.proveFraud` first.
    error BatchNotProvenInvalid(bytes32 batchHash);

    /// @notice Slashes the validator whose signing key signed a certificate for an invalid batch. Anyone can call this.
    /// @dev Reverts with `BatchNotProvenInvalid`, with `MalformedSignature` if no signer can be recovered, with
    /// `UnknownSigner` if the key is not registered, and with `NotInEpoch` if it was not in the epoch's signer set.
    /// @param number The batch number in the certificate.
    /// @param epoch The epoch in the certificate. The validator registry must have published it with this signer.
    /// @param signature A 64-byte EIP-2098 signature over `IRollup.certificateDigest(batchHash, number, epoch)`.
    function proveInvalidCertificate(bytes32 batchHash, uint64 number, uint64 epoch, bytes calldata signature) external;

    // solhint-disable func-name-mixedcase
    /// @notice Returns the validator registry, which slashes the validator's collateral.
    function REGISTRY() external view returns (IValidatorRegistry);

    /// @notice Returns the rollup, which records the batches that were proven invalid.
    function ROLLUP() external view returns (IRollup);
}
