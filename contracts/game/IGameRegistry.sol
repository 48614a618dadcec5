// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Shares} from "../staking/IRevenueSplitter.sol";
import {IGame} from "./IGame.sol";

/// @notice A registered game. Its three revenue shares are fixed at registration and sum to 10,000.
/// @param rules The registry's copy of the game's rules contract.
/// @param rakeBps The share of each pot that is taken as the game's revenue, in basis points. It never changes.
/// @param callGas Gas that each call to the rules receives, on chain, in channels and on layer 2. It never changes.
/// @param retired True if the developer or the guardian has retired the game, so that it accepts no new sessions or
/// channels. Games in progress can still finish.
/// @param developer The account that administers the game and receives the developer's share of its revenue.
/// @param developerBps The developer's share of the revenue, in basis points.
/// @param stakersBps The stakers' share of the revenue, in basis points.
/// @param treasuryBps The treasury's share of the revenue, in basis points.
struct Game {
    IGame rules;
    uint16 rakeBps;
    uint32 callGas;
    bool retired;
    address developer;
    uint16 developerBps;
    uint16 stakersBps;
    uint16 treasuryBps;
}

/// @title Game registry
/// @notice The list of all games. Anyone can register a rules contract (`IGame`) and becomes that game's developer.
/// The developer can appoint game operators, which are accounts that can mint and update the game's items, grant its
/// achievements and pay in its revenue.
/// @dev Game IDs start at 1. The registry holds no assets and has no role in other contracts.
///
/// Source: COS paper (`registerGame`, `callGameFunction`).
interface IGameRegistry {
    /// @notice Emitted when a game is registered.
    /// @param rules The address of the registry's copy of the rules, not the address that the developer submitted.
    event GameRegistered(
        uint256 indexed gameId,
        address indexed developer,
        address indexed rules,
        uint16 rakeBps,
        uint32 callGas
    );
    /// @notice Emitted when the revenue split is set. The split applies only to games that are registered afterwards.
    event SharesSet(uint256 developerBps, uint256 stakersBps, uint256 treasuryBps);
    /// @notice Emitted when a game's metadata URI is set, including at registration.
    event MetadataSet(uint256 indexed gameId, string uri);
    /// @notice Emitted when a game is retired by its developer or by the guardian.
    event GameRetired(uint256 indexed gameId, address by);
    /// @notice Emitted when the guardian's retirement of a game is reversed.
    /// @param retired True if the game still accepts no new sessions, because its developer has retired it too.
    event GameReinstated(uint256 indexed gameId, bool retired);
    /// @notice Emitted when a developer adds or removes a game operator. The operator's rights end with the game's next
    /// `DeveloperChanged` event.
    event OperatorSet(uint256 indexed gameId, address indexed developer, address indexed operator, bool admitted);
    /// @notice Emitted when a game is offered to a new developer. The zero address means that the offer was
    /// cancelled.
    event DeveloperOffered(uint256 indexed gameId, address indexed developer);
    /// @notice Emitted when a new developer accepts a game.
    event DeveloperChanged(uint256 indexed gameId, address indexed developer);

    /// @notice No game is registered with this ID.
    error UnknownGame(uint256 gameId);
    /// @notice The game would receive the ID `gameId` instead of `expected`, usually because another game was
    /// registered first.
    error GameIdMismatch(uint256 gameId, uint256 expected);
    /// @notice The game is retired.
    error GameIsRetired(uint256 gameId);
    /// @notice The game is unknown, or the guardian has not retired it.
    error GameNotReinstatable(uint256 gameId);
    /// @notice The caller is not the game's developer.
    error NotDeveloper(address caller, address developer);
    /// @notice The game has not been offered to the caller.
    error NotOfferedDeveloper(address caller, address offered);
    /// @notice The three revenue shares sum to `bps`, but they must sum to `whole` (10,000).
    error RevenueNotWhole(uint256 bps, uint256 whole);
    /// @notice The rake exceeds `MAX_RAKE_BPS`.
    error RakeTooHigh(uint256 rakeBps, uint256 max);
    /// @notice `callGas` is outside the allowed range of 10,000 to 1,000,000.
    error CallGasOutOfRange(uint256 callGas, uint256 min, uint256 max);
    /// @notice The selector passed to `callGameFunction` does not belong to a function of `IGame`.
    error NotAGameFunction(bytes4 selector);
    /// @notice The rules contract reverted, ran out of gas, or returned no data or too much data.
    error GameCallFailed(uint256 gameId, bytes4 selector);

    /// @notice Registers a game with the caller as its developer. Anyone can call this. The registry checks that the
    /// bytecode at `rules` is pure and deploys a copy of it. Only the copy is used, so later changes at `rules` have
    /// no effect.
    /// @dev Reverts with `NoCode`, `CodeTooLarge` or `ImpureCode` if the bytecode fails the check, and with
    /// `RakeTooHigh`, `CallGasOutOfRange` or `GameIdMismatch` if the corresponding argument is not accepted.
    /// @param rakeBps The share of each pot that is taken as revenue, in basis points. At most `MAX_RAKE_BPS`.
    /// @param callGas Gas for each call to the rules, from 10,000 to 1,000,000. A call that needs more fails. Layer 2
    /// charges the full amount, regardless of how much a call uses.
    /// @param uri URI of the game's metadata, a JSON file in the ERC-1155 format.
    /// @param expectedId The ID that the game must receive (`gameCount` + 1), or 0 to accept any. Set it if the rules
    /// contain the game's ID in order to recognize their own items.
    /// @return gameId The ID of the new game.
    function registerGame(
        IGame rules,
        uint16 rakeBps,
        uint32 callGas,
        string calldata uri,
        uint256 expectedId
    ) external returns (uint256 gameId);

    /// @notice Makes a static call to a game's rules with the game's `callGas`, and returns the raw return data.
    /// @dev Reverts with `UnknownGame`, with `NotAGameFunction` if the selector is not part of `IGame`, with
    /// `NotEnoughGas` if too little gas is left for the call, and with `GameCallFailed` if the call fails.
    /// @param call ABI-encoded call to one of the functions of `IGame`.
    function callGameFunction(uint256 gameId, bytes calldata call) external view returns (bytes memory result);

    /// @notice Sets a game's metadata URI. Only the game's developer can call this.
    function setMetadata(uint256 gameId, string calldata uri) external;

    /// @notice Adds or removes a game operator. Only the game's developer can call this.
    /// @dev All operators lose their rights when the game is transferred, and do not regain them if it returns.
    /// @param admitted True to add the operator, or false to remove it.
    function setOperator(uint256 gameId, address operator, bool admitted) external;

    /// @notice Permanently retires a game's rules, for example because a new version replaces them. No new sessions or
    /// channels can start, and its quests end. Games in progress can still finish, and its items can still be defined,
    /// minted and sold. Only the game's developer can call this.
    /// @dev Reverts with `GameIsRetired` if the developer has already retired the game.
    function retire(uint256 gameId) external;

    /// @notice Retires a game that harms its players, until `reinstate` is called. This has the effects of `retire`,
    /// and also prevents the game's items from being defined or minted. Requires the `GUARDIAN` role.
    /// @dev It also works for a game that its developer has retired. Reverts with `UnknownGame`, or with
    /// `GameIsRetired` if the guardian has already retired the game.
    function retireUnsafe(uint256 gameId) external;

    /// @notice Reverses `retireUnsafe`. The game's items can be minted again, and it accepts new sessions and channels
    /// unless its developer has retired it. Requires the `RECOVERY` role.
    /// @dev Reverts with `GameNotReinstatable` unless `isRetiredByGuardian` is true. If the game was closed on layer 2,
    /// it stays closed there until someone calls `IRollupVault.reopenGame`.
    function reinstate(uint256 gameId) external;

    /// @notice Sets the revenue split for games that are registered from now on. Requires the `PARAMETERS` role.
    /// @dev The shares are in basis points. Reverts with `RevenueNotWhole` unless they sum to 10,000.
    function setShares(uint16 developerBps, uint16 stakersBps, uint16 treasuryBps) external;

    /// @notice Starts a two-step transfer of a game to a new developer, who completes it with `acceptDeveloper`. Only
    /// the game's current developer can call this.
    /// @param developer The new developer, or the zero address to cancel a pending offer.
    function offerDeveloper(uint256 gameId, address developer) external;

    /// @notice Makes the caller the developer of a game. Only the account that was offered the game can call this.
    /// @dev Reverts with `NotOfferedDeveloper` unless the game is currently offered to the caller.
    function acceptDeveloper(uint256 gameId) external;

    /// @notice Returns a registered game. Reverts with `UnknownGame` for an unknown ID.
    function gameOf(uint256 gameId) external view returns (Game memory);

    /// @notice Returns a game's rules contract and gas per call, provided that the game is still active. Other
    /// contracts call this before they start a session, open a channel or pay a quest.
    /// @dev Reverts with `UnknownGame` or `GameIsRetired`.
    function rulesForNew(uint256 gameId) external view returns (IGame rules, uint32 callGas);

    /// @notice Returns true if `account` is the game's developer or one of its operators. Returns false for an
    /// unknown game.
    function isDeveloperOrOperator(uint256 gameId, address account) external view returns (bool);

    /// @notice Returns a game's developer and revenue split. Reverts with `UnknownGame` for an unknown ID.
    function sharesOf(uint256 gameId) external view returns (Shares memory);

    /// @notice Returns true if the guardian has retired the game and it has not been reinstated. The game's items
    /// cannot be defined or minted in this state.
    function isRetiredByGuardian(uint256 gameId) external view returns (bool);

    /// @notice Returns the account to which a game is offered, or the zero address if there is no pending offer.
    function offeredDeveloper(uint256 gameId) external view returns (address);

    /// @notice Returns the revenue split that a game would receive if it were registered now, in basis points.
    function currentShares() external view returns (uint16 developerBps, uint16 stakersBps, uint16 treasuryBps);

    /// @notice Returns the metadata URI that the game's developer set. Reverts with `UnknownGame` for an unknown ID.
    function metadataOf(uint256 gameId) external view returns (string memory);

    /// @notice Returns the number of games registered so far, which is also the ID of the latest game.
    function gameCount() external view returns (uint256);

    // solhint-disable-next-line func-name-mixedcase
    /// @notice Returns the maximum rake that a game can charge, in basis points of the pot.
    function MAX_RAKE_BPS() external view returns (uint256);
}
