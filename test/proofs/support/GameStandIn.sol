// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IGame} from "../../../contracts/game/IGame.sol";
import {Game} from "../../../contracts/game/IGameRegistry.sol";
import {AnyMoveRules} from "./Transition.sol";

/// @notice Stands in for the contracts that the vault calls: the game registry, the items, the marketplace, the games'
/// revenue and the revenue splitter. It has one game, and items that anyone can mint and that need no approvals.
contract GameStandIn is ERC1155("") {
    address public immutable REGISTRY = address(this);
    address public immutable SPLITTER = address(this);
    address public constant ROYALTY_RECEIVER = address(0xb000);
    // The getter must have the name that its callers use.
    // solhint-disable-next-line const-name-snakecase
    uint16 public constant feeBps = 250;
    IGame private immutable _RULES = IGame(address(new AnyMoveRules()));

    function mint(address to, uint256 id, uint256 amount) external {
        _mint(to, id, amount, "");
    }

    function credit(uint256, address token, uint256 amount) external payable {
        if (token != address(0)) IERC20(token).transferFrom(msg.sender, address(this), amount);
    }

    function rulesForNew(uint256) external view returns (IGame rules, uint32 callGas) {
        return (_RULES, 100_000);
    }

    function gameOf(uint256) external view returns (Game memory game) {
        (game.rules, game.rakeBps, game.callGas) = (_RULES, 500, 100_000);
    }

    function supplyOf(uint256) external pure returns (uint256) {
        return 0;
    }

    function royaltyInfo(uint256, uint256 price) external pure returns (address receiver, uint256 royalty) {
        return (ROYALTY_RECEIVER, price / 10);
    }

    function isTokenAllowed(address) external pure returns (bool) {
        return true;
    }

    function isApprovedForAll(address, address) public pure override returns (bool) {
        return true;
    }
}
