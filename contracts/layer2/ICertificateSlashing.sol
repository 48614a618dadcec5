// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IValidatorRegistry} from "../validators/IValidatorRegistry.sol";
import {IRollup} from "./IRollup.sol";

/// @title Certificate slashing
/// @notice Slashes validators who approved an invalid chain of batches. A certificate states that a batch was posted,
/// and that it and all of its ancestors are valid. Signing one is therefore a slashable offence if the batch is proven
/// invalid, descends from a batch that is proven invalid, or was never posted.
/// @dev A posted batch stops being canonical only through a fraud proof against it or an ancestor, or through a freeze.
/// One lookup thus covers all three cases, and a proof costs the same however many batches follow the invalid one.
/// Validators must sign a batch only after the layer 1 block that posted it is finalized. Errors about the signer are
/// declared in `ISlashing`. Source: COS paper (rollup).
interface ICertificateSlashing {
    /// @notice The batch was posted, and neither it nor an ancestor has been proven invalid. Call `IRollup.proveFraud`
    /// first.
    error BatchNotProvenInvalid(bytes32 batchHash);

    /// @notice Slashes the validator whose signing key signed a certificate for a batch that a fraud proof rolled back,
    /// or that was never posted. Anyone can call this.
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
