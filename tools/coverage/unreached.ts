import type { ExplainedGap } from "./gaps";

const LOCAL_CHAIN = "the tests measured run on chain 31337, which is local";

/**
 * The known coverage gaps, each with its reason. `npm run coverage` fails if a new gap appears or if one of these
 * becomes covered.
 */
export const UNREACHED: readonly ExplainedGap[] = [
  {
    source: "crosschain/Inbox.sol",
    function: "_domainSeparator",
    text: "return QCPHash.domainSeparator(block.chainid, address(this));",
    reason:
      "only after a fork that changes the chain's number: on a separate node, where nothing is counted, a test refuses every " +
      "signature of before it",
  },
  {
    source: "crosschain/Inbox.sol",
    function: "_domainSeparator",
    text: "if (block.chainid == DEPLOYED_CHAIN_ID) return DEPLOYED_DOMAIN;",
    way: "where it does not hold",
    reason: "likewise",
  },
  {
    source: "crosschain/Quorum.sol",
    function: "constructor",
    text: "uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 4;",
    way: "where it is 1",
    reason: 'taken by every test, and not counted: the counter is on the second side of an "or" whose first side holds',
  },
  {
    source: "crosschain/Quorum.sol",
    function: "constructor",
    text: "uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 4;",
    way: "where it is 4",
    reason: `${LOCAL_CHAIN}: a test deploys it on a separate node with another number`,
  },
  {
    source: "layer2/PosterBonds.sol",
    function: "constructor",
    text: "uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 1 days;",
    way: "where it is 1",
    reason: 'taken by every test, and not counted: the counter is on the second side of an "or" whose first side holds',
  },
  {
    source: "layer2/PosterBonds.sol",
    function: "constructor",
    text: "uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 1 days;",
    way: "where it is 1 days",
    reason: `${LOCAL_CHAIN}: a test deploys it on a separate node with another number`,
  },
  {
    source: "staking/NodeStaking.sol",
    function: "constructor",
    text: "if (price == 0 || (block.chainid == BSC_CHAIN_ID && price != CELLULAR_WEIGHT)) revert InvalidPrice(price);",
    way: "where this decides: (block.chainid == BSC_CHAIN_ID && price != CELLULAR_WEIGHT)",
    reason: `${LOCAL_CHAIN}: a test deploys it on a separate node with the number 56`,
  },
];
