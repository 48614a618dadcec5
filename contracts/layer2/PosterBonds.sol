// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Payouts} from "../token/Payouts.sol";
import {IRollup, Poster} from "./IRollup.sol";

/// @title Bonds of batch posters
/// @notice Holds posters' bonds. A bond unlocks one challenge window after `announceLeaving`, when all of the poster's
/// batches are final, so posting does not need to update it.
abstract contract PosterBonds is IRollup, AccessManaged, Payouts {
    /// @inheritdoc IRollup
    uint256 public immutable BOND;
    /// @inheritdoc IRollup
    uint256 public immutable CHALLENGE_SECONDS;

    mapping(address account => Poster) private _posters;
    /// @dev Total of the posters' bonds and the provers' unclaimed rewards that this contract holds, in wei. The rest
    /// of its balance is treated as L1 queue fees.
    uint256 internal _owed;

    constructor(uint128 bond, uint32 challengeSeconds) {
        if (bond == 0) revert ZeroBond();
        // On a public chain, a fraud proof needs time to be included. Only local chains may use a shorter window.
        uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 1 days;
        if (challengeSeconds < min) revert WindowTooShort(challengeSeconds, min);
        BOND = bond;
        CHALLENGE_SECONDS = challengeSeconds;
    }

    /// @inheritdoc IRollup
    function payBond() external payable {
        Poster storage poster = _posters[msg.sender];
        uint256 required = BOND - poster.bond;
        if (required == 0 || msg.value != required) revert WrongBond(msg.value, required);
        poster.bond = uint128(BOND);
        poster.leavingAt = 0;
        _owed += msg.value;
        emit BondPaid(msg.sender, msg.value);
    }

    /// @inheritdoc IRollup
    function announceLeaving() external {
        Poster storage poster = _posters[msg.sender];
        if (poster.bond == 0) revert BondMissing(msg.sender, 0, BOND);
        if (poster.leavingAt != 0) revert PosterIsLeaving(msg.sender);
        poster.leavingAt = uint64(block.timestamp);
        emit LeavingAnnounced(msg.sender, block.timestamp + CHALLENGE_SECONDS);
    }

    /// @inheritdoc IRollup
    function withdrawBond(address payable to) external {
        // Check
        Poster storage poster = _posters[msg.sender];
        uint256 bond = poster.bond;
        if (bond == 0) revert NothingToWithdraw(msg.sender);
        if (poster.leavingAt == 0) revert PosterIsNotLeaving(msg.sender);
        uint256 until = poster.leavingAt + CHALLENGE_SECONDS;
        if (block.timestamp < until) revert BondInUse(until);

        // Effect
        poster.bond = 0;
        poster.leavingAt = 0;
        emit BondWithdrawn(msg.sender, to, bond);

        // Interaction
        _transferOut(BNB, to, bond);
    }

    /// @inheritdoc IRollup
    function setSequencer(address sequencer, bool admitted) external restricted {
        _posters[sequencer].sequencer = admitted;
        emit SequencerSet(sequencer, admitted);
    }

    /// @inheritdoc IRollup
    function posterOf(address account) external view returns (Poster memory) {
        return _posters[account];
    }

    /// @dev Sends a bond or a prover's reward to `to` and deducts it from `_owed`. The token argument is ignored
    /// because both are always in BNB.
    function _transferOut(address, address to, uint256 amount) internal override {
        _owed -= amount;
        Address.sendValue(payable(to), amount);
    }

    /// @dev Reverts unless `account` has paid the full bond and has not called `announceLeaving`. Returns true if the
    /// account is a sequencer.
    function _requireBonded(address account) internal view returns (bool sequencer) {
        Poster storage poster = _posters[account];
        uint256 word;
        // Load the packed slot once. Reading each field separately would cost 300 more gas per batch.
        assembly ("memory-safe") {
            word := sload(poster.slot)
        }
        if (uint128(word) != BOND) revert BondMissing(account, uint128(word), BOND);
        if (uint64(word >> 128) != 0) revert PosterIsLeaving(account);
        return word >> 192 != 0;
    }

    /// @dev Slashes the entire remaining bond of `account`, and credits half of it to `prover` for later withdrawal.
    /// @return reward The half that is credited to the prover, rounded down.
    /// @return burned The remainder, which the calling function must burn.
    function _takeBond(address account, address prover) internal returns (uint256 reward, uint256 burned) {
        Poster storage poster = _posters[account];
        uint256 bond = poster.bond;
        reward = bond / 2;
        burned = bond - reward;
        poster.bond = 0;
        _owe(prover, BNB, reward);
        _owed -= burned;
    }
}
