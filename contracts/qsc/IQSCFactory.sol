// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IOutbox} from "../crosschain/IOutbox.sol";
import {QSCParams} from "./IQSC.sol";

/// @notice An issuer's permission to create tokens through the factory.
/// @param validUntil Expiry in Unix seconds. The certificate is valid while `block.timestamp < validUntil`.
/// @param subject Hash of the issuer's off-chain identity.
struct Certificate {
    uint64 validUntil;
    bytes32 subject;
}

/// @title QSC factory
/// @notice Deploys bridgeable ERC-20 tokens (QSC) and keeps a registry of them. Only accounts with a valid certificate,
/// called issuers, can create tokens, and each symbol can be used once per chain. The factory has no role in the tokens
/// that it creates.
interface IQSCFactory {
    /// @notice Emitted when an issuer's certificate is granted or replaced.
    event IssuerCertified(address indexed issuer, uint64 validUntil, bytes32 subject);
    /// @notice Emitted when an issuer's certificate is revoked.
    event IssuerRevoked(address indexed issuer);
    /// @notice Emitted when a token is deployed. `homeChainId` is the ID of its origin chain.
    event QSCCreated(address indexed token, address indexed issuer, string symbol, uint64 homeChainId);

    /// @notice The issuer is the zero address.
    error InvalidIssuer(address issuer);
    /// @notice The expiry of the new certificate is not in the future.
    error CertificateEnded(uint64 validUntil, uint256 timestamp);
    /// @notice The issuer's certificate has expired or, if `validUntil` is 0, does not exist.
    error NotCertified(address issuer, uint64 validUntil);
    /// @notice The symbol is not 1 to 11 characters from `A–Z` and `0–9`.
    error InvalidSymbol(string symbol);
    /// @notice This factory has already created `token` with the same symbol.
    error SymbolTaken(string symbol, address token);

    /// @notice The hash of the supplied creation code is not `CREATION_CODE_HASH`.
    error CreationCodeMismatch(bytes32 hash, bytes32 expected);

    /// @notice Grants or renews an issuer's certificate. Requires the `CERTIFIER` role in the `AccessManager`.
    /// @param validUntil Expiry in Unix seconds. The call reverts with `CertificateEnded` unless it is in the future.
    /// @param subject Hash of the issuer's off-chain identity.
    function certify(address issuer, uint64 validUntil, bytes32 subject) external;

    /// @notice Revokes an issuer's certificate. Its existing tokens and their roles are not affected. Requires the
    /// `CERTIFIER` role in the `AccessManager`.
    /// @dev Reverts with `NotCertified` if the issuer has no certificate.
    function revoke(address issuer) external;

    /// @notice Deploys a new token, or the counterpart of a token that originates on another chain. Only an issuer with
    /// a valid certificate can call this.
    /// @dev Reverts with `NotCertified`, `InvalidSymbol`, `SymbolTaken` or `CreationCodeMismatch`. Errors from the
    /// token's constructor bubble up.
    /// @param params The token's parameters. The symbol must be 1 to 11 characters from `A–Z` and `0–9`, and not yet
    /// taken on this chain.
    /// @param creationCode The creation code of `QSC`, without constructor arguments. The caller supplies it because it
    /// is too large to embed in the factory. Its hash must be `CREATION_CODE_HASH`.
    function createQSC(QSCParams calldata params, bytes calldata creationCode) external returns (address token);

    /// @notice Returns the address at which `createQSC` deploys a token with this issuer, symbol and origin chain. It
    /// is the same on every chain where the factory has the same address.
    function addressOf(
        address issuer,
        string calldata symbol,
        uint64 homeChainId
    ) external view returns (address token);

    /// @notice Returns an issuer's certificate, which may have expired. Returns zeros if there is none or it was
    /// revoked.
    function certificateOf(address issuer) external view returns (Certificate memory);

    /// @notice Returns the token with this symbol, or the zero address if there is none.
    function tokenOf(string calldata symbol) external view returns (address token);

    /// @notice Returns the issuer that created a token, or the zero address if this factory did not deploy it.
    function issuerOf(address token) external view returns (address issuer);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the cross-chain gateway that all tokens from this factory use.
    function GATEWAY() external view returns (IOutbox);

    /// @notice Returns the keccak256 hash of the creation code of `QSC`.
    function CREATION_CODE_HASH() external view returns (bytes32);
}
