// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";

/// @title Account signature verification
/// @notice Verifies signatures from EOAs (65 bytes of ECDSA with a low `s`) and from contracts (ERC-1271).
/// @dev ECDSA is tried first, so an EOA with delegated code (EIP-7702) can use either method. An account without code
/// is never called.
library AccountSignature {
    /// @notice Returns true if `signature` is a valid signature of `digest` by `account`.
    function isBy(address account, bytes32 digest, bytes calldata signature) internal view returns (bool) {
        (address signer, ECDSA.RecoverError failure, ) = ECDSA.tryRecoverCalldata(digest, signature);
        if (failure == ECDSA.RecoverError.NoError && signer == account) return true;
        return
            account.code.length != 0 && SignatureChecker.isValidERC1271SignatureNowCalldata(account, digest, signature);
    }
}
