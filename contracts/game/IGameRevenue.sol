// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {IGameRegistry} from "./IGameRegistry.sol";

/// @title Game revenue forwarder
/// @notice Forwards a game's revenue, such as rake and marketplace fees, to the revenue splitter. The splitter
/// divides it among the developer, the stakers and the treasury, using the shares that the registry stores for that
/// game.
/// @dev A token is an ERC-20 address, or the zero address for BNB. The contract holds no funds between calls.
interface IGameRevenue {
    /// @notice Emitted when revenue is forwarded for a game.
    /// @dev The splitter's `RevenueCredited` event shows how the amount was divided. Its `source` is the game's ID.
    /// @param received The amount that arrived from the payer and was forwarded.
    event GamePaid(uint256 indexed gameId, address indexed payer, address indexed token, uint256 received);

    /// @notice `msg.value` is wrong. It must equal the amount for BNB, and be zero for an ERC-20 token.
    error RevenueValueMismatch(uint256 value, uint256 expected);

    /// @notice Collects `amount` of `token` from the caller and forwards the amount that arrives as the game's
    /// revenue. Requires the `GAME_CREDITOR` role, unless the caller is the game's developer or one of its operators.
    /// @dev Reverts with `UnknownGame` for an unknown game, with `TokenNotAllowed` if the splitter does not allow the
    /// token, and with `RevenueValueMismatch` if `msg.value` is wrong.
    /// @param amount The amount in the token's smallest unit, greater than zero. Send BNB as `msg.value`, or approve
    /// an ERC-20 amount to this contract first.
    function credit(uint256 gameId, address token, uint256 amount) external payable;

    // solhint-disable func-name-mixedcase
    /// @notice Returns the registry that stores each game's revenue split.
    function REGISTRY() external view returns (IGameRegistry);

    /// @notice Returns the revenue splitter, which divides the forwarded revenue.
    function SPLITTER() external view returns (IRevenueSplitter);
}
