/** A mutant that behaves exactly as the contract does, with the reason. */
export interface EquivalentMutant {
  readonly source: string;
  /** The trimmed line before and after the mutation. */
  readonly before: string;
  readonly after: string;
  readonly reason: string;
}

export const EQUIVALENT: readonly EquivalentMutant[] = [
  {
    source: "polls/RingSignature.sol",
    before: "uint256 private constant ROOT = (FIELD + 1) / 4;",
    after: "uint256 private constant ROOT = (FIELD + 2) / 4;",
    reason: "the division rounds down to the same number",
  },
  {
    source: "polls/RingSignature.sol",
    before: "return point.x < FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
    after: "return point.x <= FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
    reason: "no point has an x of 0: it would have the order 3, and the group's order is prime",
  },
  {
    source: "polls/RingSignature.sol",
    before: "return point.x < FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
    after: "return point.x < FIELD && point.y <= FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);",
    reason: "no point has a y of 0: it would have the order 2, and the group's order is prime",
  },
  {
    source: "polls/RingSignature.sol",
    before: "return response < ORDER && challenge == _scalarOf(abi.encodePacked(context, key.x, key.y, commitment));",
    after: "return response <= ORDER && challenge == _scalarOf(abi.encodePacked(context, key.x, key.y, commitment));",
    reason: "a proof with the response 0 needs a challenge that is a fixed point of the hash",
  },
  {
    source: "cover/Mutual.sol",
    before: "for (uint256 seat; seat < club.seats.length; ++seat) {",
    after: "for (uint256 seat; seat <= club.seats.length; ++seat) {",
    reason: "a settlement skips a seat beyond the last, which is no payer",
  },
  {
    source: "people/SavingsModule.sol",
    before: "block.timestamp < lapsesAt ? 0 : 1 + (block.timestamp - lapsesAt) / Math.max(plan.everySeconds, 1);",
    after: "block.timestamp < lapsesAt ? 0 : 1 + (block.timestamp - lapsesAt) / Math.max(plan.everySeconds, 2);",
    reason: "only a plan of one run has an interval below an hour, and one missed run ends it",
  },
  {
    source: "token/Payouts.sol",
    before: "if (amount != 0) _setOwed(account, token, _owedTo(account, token) + amount);",
    after: "if (true) _setOwed(account, token, _owedTo(account, token) + amount);",
    reason: "adding zero changes no amount: the condition only saves gas",
  },
  {
    source: "token/libraries/EmissionSchedule.sol",
    before: "if (timestamp < end) {",
    after: "if (timestamp <= end) {",
    reason:
      "in a phase's last second the share of what is left is all of it: the same amount is emitted, and the cursor, left " +
      "in a finished phase, moves on with the next call",
  },
  {
    source: "staking/RevenueSplitter.sol",
    before: "if (amount != 0) sum += amount * (integral - target.integralAt(epoch));",
    after: "if (true) sum += amount * (integral - target.integralAt(epoch));",
    reason: "adds 0 times what the pool always answers: its integral at the start of a week that it has reached",
  },
  {
    source: "staking/libraries/WeekHistory.sol",
    before: "if (week >= lastWeek) return last;",
    after: "if (week > lastWeek) return last;",
    reason:
      "of the last knot's own week the search finds that knot: its first and its last candidate are the last knot",
  },
  {
    source: "validators/ValidatorRegistry.sol",
    before: "if (entering != address(0) && entering < before[i]) {",
    after: "if (entering != address(0) && entering <= before[i]) {",
    reason: "a key that enters has no seat: a key is used once, and its operator had none",
  },
  {
    source: "validators/ValidatorRegistry.sol",
    before: "if (!free) (, greatest) = _weakestSeated();",
    after: "if (true) (, greatest) = _weakestSeated();",
    reason: "where a seat is free the first on standby is taken whatever `greatest` is, and its bond replaces that",
  },
  {
    source: "items/ItemBridge.sol",
    before: "if (present.level == 0) return 0;",
    after: "if (false) return 0;",
    reason: "stores an empty bucket, which only costs gas",
  },
  {
    source: "game/GameQuests.sol",
    before:
      "if (bits & 1 != 0 && earnedAt[gameId][account][bit] < timestamp) earnedAt[gameId][account][bit] = timestamp;",
    after:
      "if (bits & 1 != 0 && earnedAt[gameId][account][bit] <= timestamp) earnedAt[gameId][account][bit] = timestamp;",
    reason: "writes the time that is there already once more",
  },
];
