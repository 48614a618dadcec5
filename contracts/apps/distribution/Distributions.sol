// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQSCFactory} from "../../qsc/IQSCFactory.sol";
import {Vesting} from "../../token/Vesting.sol";
import {Allocation, IDistributions} from "./IDistributions.sol";

/// @title Distributions
/// @notice Publishes the allocations of new bridgeable tokens, and creates their vesting wallets. See `IDistributions`.
/// @dev The invariants and limitations are in `docs/specification/apps/distribution.md`.
contract Distributions is IDistributions {
    /// @dev Maximum number of allocations in one declaration. Each allocation can deploy a vesting wallet, and this
    /// many wallets fit in one transaction on BSC with gas to spare.
    uint256 private constant MAX_ALLOCATIONS = 16;
    uint256 private constant MAX_LABEL_BYTES = 40;

    /// @inheritdoc IDistributions
    IQSCFactory public immutable FACTORY;

    mapping(address token => address[] wallets) private _wallets;
    mapping(address token => uint256 count) private _walletsEverCreated;

    /// @notice Deploys the contract.
    /// @param factory The factory that certifies issuers and creates their tokens.
    constructor(IQSCFactory factory) {
        FACTORY = factory;
    }

    /// @inheritdoc IDistributions
    function declare(string calldata symbol, Allocation[] calldata allocations) external {
        // Check
        uint64 validUntil = FACTORY.certificateOf(msg.sender).validUntil;
        if (validUntil <= block.timestamp) revert IQSCFactory.NotCertified(msg.sender, validUntil);
        address taken = FACTORY.tokenOf(symbol);
        if (taken != address(0)) revert IQSCFactory.SymbolTaken(symbol, taken);
        uint256 count = allocations.length;
        if (count == 0 || count > MAX_ALLOCATIONS) revert AllocationCountOutOfRange(count, MAX_ALLOCATIONS);

        // Effect
        address token = FACTORY.addressOf(msg.sender, symbol, uint64(block.chainid));
        delete _wallets[token];
        address[] memory holders = new address[](count);
        for (uint256 i = 0; i < count; ++i) {
            Allocation calldata row = allocations[i];
            if (row.beneficiary == address(0) || row.amount == 0 || bytes(row.label).length > MAX_LABEL_BYTES) {
                revert InvalidAllocation(i);
            }
            bool isLocked = row.start != 0 || row.duration != 0 || row.cliff != 0;
            holders[i] = isLocked ? _createWallet(token, row) : row.beneficiary;
        }
        emit DistributionDeclared(token, msg.sender, allocations, holders);
    }

    /// @inheritdoc IDistributions
    function walletsOf(address token) external view returns (address[] memory) {
        return _wallets[token];
    }

    /// @dev Deploys a vesting wallet with CREATE2, so that its address depends on the token and the vesting terms. With
    /// CREATE, a reorg could put another issuer's wallet at the address to which this token is minted.
    function _createWallet(address token, Allocation calldata row) private returns (address wallet) {
        bytes32 salt = keccak256(abi.encode(token, _walletsEverCreated[token]++));
        wallet = address(new Vesting{salt: salt}(row.beneficiary, row.start, row.duration, row.cliff));
        _wallets[token].push(wallet);
    }
}
