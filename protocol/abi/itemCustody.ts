// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const ITEM_CUSTODY = new Interface([
  "constructor(address assets)",
  "function onERC1155Received(address operator, address, uint256, uint256, bytes data) view returns (bytes4)",
]);
