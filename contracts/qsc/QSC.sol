// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {ERC20Votes} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Votes.sol";
import {Votes} from "@openzeppelin/contracts/governance/utils/Votes.sol";
import {Nonces} from "@openzeppelin/contracts/utils/Nonces.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Time} from "@openzeppelin/contracts/utils/types/Time.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {Inbound} from "./IQCPExchange.sol";
import {IQSC, QSCParams} from "./IQSC.sol";
import {QCPExchange} from "./QCPExchange.sol";

/// @title QSC
/// @notice A bridgeable ERC-20 token with capped issuance, freezing, pausing, permits and votes. `IQSC` documents its
/// functions, and `docs/specification/bridges.md` its invariants.
contract QSC is IQSC, ERC20, ERC20Permit, ERC20Votes, QCPExchange {
    using Checkpoints for Checkpoints.Trace208;

    /// @notice The role that can freeze and unfreeze tokens in any account.
    bytes32 public constant FREEZER_ROLE = keccak256("FREEZER_ROLE");
    /// @notice The role that can issue new tokens, on the origin chain only.
    bytes32 public constant BANKER_ROLE = keccak256("BANKER_ROLE");

    uint64 public immutable HOME_CHAIN_ID;
    uint256 public immutable CAP;
    uint8 private immutable DECIMALS;

    uint256 public issued;
    mapping(address account => uint256 amount) private _frozen;
    mapping(address account => Checkpoints.Trace208 history) private _balances;

    /// @notice Deploys the token and grants its roles. On the origin chain, it also mints the initial balances.
    /// @dev Reverts with `CapOutOfRange` or `CapExceeded` on the origin chain if the cap is too high or too low. On any
    /// other chain, it reverts with `HomeChainOnly` if a cap or initial balances are given.
    /// @param gateway The cross-chain gateway on this chain. It cannot be changed.
    constructor(
        QSCParams memory params,
        IOutbox gateway
    )
        ERC20(params.name, params.symbol)
        ERC20Permit(params.name)
        QCPExchange(gateway, params.roles.adminDelay, params.roles.admin)
    {
        DECIMALS = params.decimals;
        HOME_CHAIN_ID = params.homeChainId;

        if (block.chainid == params.homeChainId) {
            uint256 max = type(uint208).max;
            if (params.cap > max) revert CapOutOfRange(params.cap, max);
            uint256 cap = params.cap == 0 ? max : params.cap;
            CAP = cap;
            for (uint256 i = 0; i < params.holdings.length; ++i) {
                _issue(params.holdings[i].account, params.holdings[i].amount, cap);
            }
        } else if (params.cap != 0 || params.holdings.length != 0) {
            revert HomeChainOnly(block.chainid, params.homeChainId);
        }

        _grantUnlessZero(FREEZER_ROLE, params.roles.freezer);
        _grantUnlessZero(PAUSER_ROLE, params.roles.pauser);
        _grantUnlessZero(BANKER_ROLE, params.roles.banker);
        _grantUnlessZero(LINKER_ROLE, params.roles.linker);
    }

    /// @inheritdoc IQSC
    function frozen(address account, uint256 amount) external onlyRole(FREEZER_ROLE) {
        uint256 before = _frozen[account];
        if (amount > type(uint256).max - before) revert FreezeOverflow(amount, type(uint256).max - before);
        _setFrozen(account, before + amount);
    }

    /// @inheritdoc IQSC
    function unfrozen(address account, uint256 amount) external onlyRole(FREEZER_ROLE) {
        uint256 before = _frozen[account];
        if (amount > before) revert UnfreezeExceedsFrozen(amount, before);
        _setFrozen(account, before - amount);
    }

    /// @inheritdoc IQSC
    function setFrozenTokens(address account, uint256 amount) external onlyRole(FREEZER_ROLE) returns (bool result) {
        _setFrozen(account, amount);
        return true;
    }

    /// @inheritdoc IQSC
    function issue(address to, uint256 amount) external onlyRole(BANKER_ROLE) {
        // Check the current chain ID, so that a fork with a different chain ID cannot issue tokens.
        if (block.chainid != HOME_CHAIN_ID) revert HomeChainOnly(block.chainid, HOME_CHAIN_ID);
        _issue(to, amount, CAP);
    }

    /// @inheritdoc IQSC
    function link(uint64 chainId, address counterpart, Inbound calldata inbound) external onlyRole(LINKER_ROLE) {
        _link(chainId, counterpart, inbound, defaultAdminDelay());
    }

    /// @inheritdoc IQSC
    function frozenAmount(address account) external view returns (uint256) {
        return _frozen[account];
    }

    /// @inheritdoc IQSC
    function getFrozenTokens(address account) external view returns (uint256 amount) {
        return _frozen[account];
    }

    /// @inheritdoc IQSC
    function balanceOfAt(address account, uint256 timepoint) external view returns (uint256) {
        return _balances[account].upperLookupRecent(_validateTimepoint(timepoint));
    }

    /// @inheritdoc IQSC
    function spendable(address account) public view returns (uint256) {
        return Math.saturatingSub(balanceOf(account), _frozen[account]);
    }

    /// @inheritdoc ERC20
    function decimals() public view override returns (uint8) {
        return DECIMALS;
    }

    /// @inheritdoc ERC20Permit
    function nonces(address owner) public view override(ERC20Permit, Nonces) returns (uint256) {
        return super.nonces(owner);
    }

    /// @inheritdoc Votes
    function clock() public view override returns (uint48) {
        return Time.timestamp();
    }

    /// @inheritdoc Votes
    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() public pure override returns (string memory) {
        return "mode=timestamp";
    }

    /// @dev Enforces the pause and frozen amounts. Transfers, issuance and bridge transfers in both directions pass
    /// through here, but refunds do not.
    function _update(address from, address to, uint256 value) internal override(ERC20, ERC20Votes) whenNotPaused {
        if (from != address(0) && _frozen[from] != 0) {
            uint256 free = spendable(from);
            // A value above the balance reverts with ERC-20's own error.
            if (value > free && value <= balanceOf(from)) {
                revert ERC7943InsufficientUnfrozenBalance(from, value, free);
            }
        }
        _move(from, to, value);
    }

    /// @inheritdoc QCPExchange
    function _debit(address from, uint256 amount) internal override {
        _burn(from, amount);
    }

    /// @inheritdoc QCPExchange
    function _credit(address to, uint256 amount) internal override {
        _mint(to, amount);
    }

    /// @inheritdoc QCPExchange
    function _refund(address holder, uint256 amount) internal override {
        // Bypasses `_update`, which reverts during a pause.
        _move(address(0), holder, amount);
    }

    /// @dev Takes `cap` as a parameter because the constructor cannot read the immutable CAP.
    function _issue(address to, uint256 amount, uint256 cap) private {
        uint256 issuable = cap - issued;
        if (amount > issuable) revert CapExceeded(amount, issuable);
        issued += amount;
        _mint(to, amount);
        emit Issued(to, amount);
    }

    function _setFrozen(address account, uint256 amount) private {
        uint256 before = _frozen[account];
        _frozen[account] = amount;
        emit Frozen(account, amount);
        if (amount < before) emit Unfrozen(account, before - amount);
    }

    function _move(address from, address to, uint256 value) private {
        super._update(from, to, value);
        if (from == to || value == 0) return;
        if (from != address(0)) _recordBalance(from);
        if (to != address(0)) _recordBalance(to);
    }

    function _recordBalance(address account) private {
        // This cast cannot truncate, because the total issuance across all chains is below 2^208.
        _balances[account].push(clock(), uint208(balanceOf(account)));
    }
}
