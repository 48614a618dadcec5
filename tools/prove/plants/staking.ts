import type { Plants } from "../plant";

/** Bugs in the staking pools and in delegation. The code that both pools share is tested with `COSStaking`. */
export const STAKING_PLANTS: Plants = {
  COSStaking: [
    {
      breaks: ["STAKE-2: All COS is accounted for"],
      at: "staking/libraries/Accrual.sol:takeUndistributed",
      code: "self.funded -= uint128(amount);",
      bug: "",
    },
    {
      breaks: ["STAKE-2: Rewards never exceed what was emitted"],
      at: "staking/libraries/Accrual.sol:_stream",
      code: "(rate - paidRate) * elapsed",
      bug: "rate * elapsed",
    },
    {
      breaks: ["STAKE-2: The total stake is the sum of all principals"],
      at: "staking/COSStaking.sol:withdraw",
      code: "totalStaked -= uint128(amount);",
      bug: "",
    },
    {
      breaks: ["STAKE-3: A reward is proportional to weight and time"],
      at: "staking/StakePool.sol:_walk",
      code: "_accrual.advance(end, paidRate());",
      bug: "_accrual.advance(block.timestamp, paidRate());",
    },
    {
      breaks: ["STAKE-3: A reward is paid once"],
      at: "staking/StakePool.sol:claim",
      code: "stake.rewardFrom = stake.rewardTo;",
      bug: "",
    },
    {
      breaks: ["STAKE-4: A stream never shrinks"],
      at: "staking/libraries/Accrual.sol:fund",
      code: "newRate < minRate",
      bug: "newRate == 0",
    },
    {
      breaks: ["STAKE-5: Only unexpired positions have weight"],
      at: "staking/StakePool.sol:_walk",
      code: "end <= block.timestamp",
      bug: "end < block.timestamp",
    },
    {
      breaks: ["STAKE-6: Weekly history never changes"],
      at: "staking/libraries/WeekHistory.sol:_indexOf",
      code: "knots[middle].week <= week",
      bug: "knots[middle].week < week",
    },
    {
      breaks: ["STAKE-7: Every staker can leave with principal and reward"],
      at: "staking/StakePool.sol:claim",
      code: "if (stake.to == 0) _sync();",
      bug: "",
    },
    {
      breaks: ["STAKE-7: Staked COS is repaid in full, once, as soon as it unlocks"],
      at: "staking/COSStaking.sol:_freeAt",
      code: "end + COOLDOWN_SECONDS",
      bug: "end + COOLDOWN_SECONDS - 1",
    },
    {
      breaks: ["STAKE-10: Exactly the earning COS votes"],
      at: "staking/COSStaking.sol:withdraw",
      code: "if (stake.to == 0) _endVotes(msg.sender, amount);",
      bug: "",
    },
    {
      breaks: ["STAKE-11: The paid rate is capped"],
      at: "staking/COSStaking.sol:_paidOf",
      code: "totalEarning",
      bug: "totalStaked",
    },
  ],
  NodeStaking: [
    {
      breaks: ["STAKE-1: All BNB is covered"],
      at: "staking/NodeStaking.sol:sweepSlashed",
      code: "unswept = 0;",
      bug: "",
    },
    {
      breaks: ["STAKE-7: A node is repaid in full, once, as soon as it unlocks"],
      at: "staking/NodeStaking.sol:repledge",
      code: "stake.state = uint8(NodeState.Renewed);",
      bug: "",
    },
    {
      breaks: ["STAKE-8: Caps and reservations hold"],
      at: "staking/NodeStaking.sol:_increaseNodeCount",
      code: "_coreCount + reservedCoreNodes",
      bug: "_coreCount",
    },
    {
      breaks: ["STAKE-9: A slash takes the whole collateral, once"],
      at: "staking/NodeStaking.sol:slash",
      code: "_takePrincipal(stake, NodeState.Slashed, amount);",
      bug: "",
    },
    {
      breaks: ["STAKE-9: Collateral is locked until 15 days after it is unbound"],
      at: "staking/NodeStaking.sol:unbind",
      code: "BOND_SECONDS",
      bug: "BOND_SECONDS - 1",
    },
    {
      breaks: ["STAKE-11: The paid rate is capped"],
      at: "staking/NodeStaking.sol:_paidOf",
      code: "weight < FLOOR_WEIGHT",
      bug: "weight == 0",
    },
  ],
  Delegation: [
    {
      breaks: ["BOND-1: The balance covers all that is owed"],
      at: "validators/Delegation.sol:settle",
      code: "unsettled = 0;",
      bug: "",
    },
    {
      breaks: ["BOND-2: Only a slash changes the value of a share"],
      at: "validators/Delegation.sol:close",
      code: "pool.closed = true;",
      bug: "pool.closed = true; _setIndex(pool, BondMath.SCALE);",
    },
    {
      breaks: ["BOND-3: Shares add up"],
      at: "validators/Delegation.sol:withdraw",
      code: "pool.unbondingShares -= unbonding.shares;",
      bug: "",
    },
    {
      breaks: ["BOND-4: No reward is lost, apart from rounding"],
      at: "validators/Delegation.sol:settle",
      code: "unsweptCommunity += divided - assigned;",
      bug: "",
    },
    {
      breaks: ["BOND-5: A delegation is worth its deposit, less later slashes"],
      at: "validators/Delegation.sol:delegate",
      code: "BondMath.toSharesDown(amount, index)",
      bug: "amount",
    },
    {
      breaks: ["BOND-6: Commissions are bounded"],
      at: "validators/Delegation.sol:setCommission",
      code: "pool.commissionSetAt = uint48(block.timestamp);",
      bug: "",
    },
    {
      breaks: ["BOND-7: Shares can always be undelegated"],
      at: "validators/Delegation.sol:undelegate",
      code: "shares > held",
      bug: "shares > held || _pools[validator].closed",
    },
    {
      breaks: ["BOND-7: An unbonding request is paid once, as soon as it is ready"],
      at: "validators/Delegation.sol:withdraw",
      code: "delete _unbondings[validator][msg.sender][id];",
      bug: "",
    },
    {
      breaks: ["BOND-7: A reward can always be claimed, once"],
      at: "validators/Delegation.sol:claim",
      code: "position.accrued = 0;",
      bug: "",
    },
    {
      breaks: ["BOND-8: A past bond never changes"],
      at: "validators/Delegation.sol:pastBondOf",
      code: "pool.indexes.upperLookupRecent(key)",
      bug: "pool.index",
    },
    {
      breaks: ["BOND-9: A settlement pays at most the yearly rate"],
      at: "validators/Delegation.sol:_divide",
      code: "MAX_YEARLY_BPS",
      bug: "MAX_YEARLY_BPS + 1",
    },
  ],
};
