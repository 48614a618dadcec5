// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Shares} from "../staking/IRevenueSplitter.sol";
import {IGame} from "./IGame.sol";

/// @notice A registered game.
/// @param rules Its pure rule contract.
/// @param rakeBps Share of a pot that is the game's revenue; never changes.
/// @param callGas Gas that each call of its rules gets, in every venue; never changes.
/// @param retired True if no new session, channel or item can begin; running ones continue to their end.
/// @param developer Receives the developer's part and administers the game.
/// @param developerBps Division of its revenue, fixed at registration. The three parts sum to 10,000.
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

/// @title Registry of games
/// @notice Numbers games from 1. It holds no assets and no roles. Source: COS paper (`registerGame`,
/// `callGameFunction`).
interface IGameRegistry {
    event GameRegistered(
        uint256 indexed gameId,
        address indexed developer,
        address indexed rules,
        uint16 rakeBps,
        uint32 callGas
    );
    /// @dev Applies to games registered from now on.
    event SharesSet(uint256 developerBps, uint256 stakersBps, uint256 treasuryBps);
    event MetadataSet(uint256 indexed gameId, string uri);
    event GameRetired(uint256 indexed gameId, address by);
    /// @dev While `developer` is the game's developer, an admitted `operator` can mint and change its items, grant its
    /// achievements and pay in revenue.
    event OperatorSet(uint256 indexed gameId, address indexed developer, address indexed operator, bool admitted);
    event DeveloperOffered(uint256 indexed gameId, address indexed developer);
    event DeveloperChanged(uint256 indexed gameId, address indexed developer);

    error UnknownGame(uint256 gameId);
    /// @dev Another game was registered first.
    error OtherGameId(uint256 gameId, uint256 expected);
    error GameIsRetired(uint256 gameId);
    error NotDeveloper(address caller, address developer);
    error NotOfferedDeveloper(address caller, address offered);
    /// @dev The three parts sum to `bps`.
    error RevenueNotWhole(uint256 bps, uint256 whole);
    error RakeTooHigh(uint256 rakeBps, uint256 max);
    error CallGasOutOfRange(uint256 callGas, uint256 least, uint256 most);
    /// @dev `callGameFunction` forwards to the functions of `IGame` only.
    error NotAGameFunction(bytes4 selector);
    /// @dev The rules reverted, ran out of gas, or returned too much.
    error GameCallFailed(uint256 gameId, bytes4 selector);

    /// @notice Registers the caller's game. Anyone may call; reverts if the code of `rules` is not pure. The registry
    /// deploys a copy of that code and uses only the copy, so later changes at `rules` have no effect.
    /// @param rakeBps At most `MAX_RAKE_BPS`.
    /// @param callGas Gas of each call of the rules, 10,000 to 1,000,000. A call that needs more fails; layer 2 charges
    /// all of it, whatever a call uses.
    /// @param uri URI of the game's description: metadata JSON as in ERC-1155.
    /// @param expectedId Number that the game must get (`gameCount` + 1), for rules that know their items by it; 0 for
    /// any.
    function registerGame(
        IGame rules,
        uint16 rakeBps,
        uint32 callGas,
        string calldata uri,
        uint256 expectedId
    ) external returns (uint256 gameId);

    /// @notice Calls a function of the game's rules without value, and returns its raw result.
    /// @param call ABI-encoded call of one of the functions of `IGame`.
    function callGameFunction(uint256 gameId, bytes calldata call) external view returns (bytes memory result);

    /// @notice Sets the URI of the game's description. Developer of the game only.
    function setMetadata(uint256 gameId, string calldata uri) external;

    /// @notice Admits or dismisses an operator. Developer of the game only. A change of the developer dismisses all
    /// operators.
    function setOperator(uint256 gameId, address operator, bool admitted) external;

    /// @notice Retires the game, permanently: no new session, channel or item can begin. Developer of the game only.
    function retire(uint256 gameId) external;

    /// @notice Retires a game that harms its players. Role GUARDIAN.
    function retireUnsafe(uint256 gameId) external;

    /// @notice Changes the revenue division of games registered later, in basis points that sum to 10,000. Role
    /// PARAMETERS.
    function setShares(uint16 developerBps, uint16 stakersBps, uint16 treasuryBps) external;

    /// @notice Offers the game to another developer, who must accept; zero withdraws the offer. Developer of the game
    /// only.
    function offerDeveloper(uint256 gameId, address developer) external;

    /// @notice Takes over an offered game. Offered developer only.
    function acceptDeveloper(uint256 gameId) external;

    /// @notice A registered game; reverts for an unknown one.
    function gameOf(uint256 gameId) external view returns (Game memory);

    /// @notice The game's rules and their gas, for something new to begin; reverts if it is unknown or retired.
    function rulesForNew(uint256 gameId) external view returns (IGame rules, uint32 callGas);

    /// @notice True if `account` is the game's developer or one of its operators; false for an unknown game.
    function speaksFor(uint256 gameId, address account) external view returns (bool);

    /// @notice Division of the game's revenue.
    function sharesOf(uint256 gameId) external view returns (Shares memory);

    /// @notice Account to which the game is offered; zero if there is no offer.
    function offeredDeveloper(uint256 gameId) external view returns (address);

    /// @notice Revenue division of games registered now.
    function currentShares() external view returns (uint16 developerBps, uint16 stakersBps, uint16 treasuryBps);

    /// @notice URI of the game's description, set by its developer. Reverts for an unknown game.
    function metadataOf(uint256 gameId) external view returns (string memory);

    /// @notice Number of games registered so far, which is also the latest game's number.
    function gameCount() external view returns (uint256);

    // solhint-disable-next-line func-name-mixedcase
    /// @notice Highest possible rake, in basis points of the stakes.
    function MAX_RAKE_BPS() external view returns (uint256);
}
