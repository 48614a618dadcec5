import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/polls/Polls.sol", "apps/polls/RingSignature.sol"],
      contracts: { Polls: "apps/polls/Polls.sol" },
      tests: ["test/contracts/apps/polls/Polls.test.ts"],
    },
  ],
  equivalent: {
    "apps/polls/RingSignature.sol": [
      [
        "uint256 private constant ROOT = (FIELD + 1) / 4;",
        "uint256 private constant ROOT = (FIELD + 2) / 4;",
        "the division rounds down to the same number",
      ],
      [
        "return point.x < FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
        "return point.x <= FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
        "no point has an x of 0: it would have the order 3, and the group's order is prime",
      ],
      [
        "return point.x < FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
        "return point.x < FIELD && point.y <= FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
        "no point has a y of 0: it would have the order 2, and the group's order is prime",
      ],
      [
        "return response < ORDER && challenge == _scalarOf(abi.encodePacked(context, key.x, key.y, commitment));",
        "return response <= ORDER && challenge == _scalarOf(abi.encodePacked(context, key.x, key.y, commitment));",
        "a proof with the response 0 needs a challenge that is a fixed point of the hash",
      ],
    ],
  },
};
