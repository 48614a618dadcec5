// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IValidatorRegistry} from "../validators/IValidatorRegistry.sol";
import {IRollup} from "./IRollup.sol";

/// @title Slashing of certifiers
/// @notice Certifiers must re-execute a batch before they sign it. A certificate over a batch that was proven false is
/// therefore an offence. Descendants of such a batch are rolled back, but not proven false. Errors about the signer are
/// those of `ISlashing`. Source: COS paper (rollup).
interface ICertificateSlashing {
    error BatchNotProvenFalse(bytes32 batchHash);

    /// @notice Slashes the deposit behind the key that signed this certificate. Anyone may call.
    /// @param number Batch number in the certificate.
    /// @param epoch Epoch in the certificate; the registry must have published it with the signer.
    /// @param signature 64 bytes (EIP-2098) over `IRollup.certificateDigest(batchHash, number, epoch)`.
    function proveFalseCertificate(bytes32 batchHash, uint64 number, uint64 epoch, bytes calldata signature) external;

    // solhint-disable func-name-mixedcase
    /// @notice Registry that slashes the deposit.
    function REGISTRY() external view returns (IValidatorRegistry);

    /// @notice Rollup that knows the batches proven false.
    function ROLLUP() external view returns (IRollup);
}
