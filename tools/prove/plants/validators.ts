import type { Plants } from "../plant";

/** Bugs in the validator registry and in the contracts that decide who is a validator. */
export const VALIDATOR_PLANTS: Plants = {
  Validators: [
    {
      breaks: ["VAL-1: Every operator has the status of the model"],
      at: "validators/ValidatorRegistry.sol:slash",
      code: "_setStatus(account, OperatorStatus.Slashed);",
      bug: "_setStatus(account, OperatorStatus.Closed);",
    },
    {
      breaks: ["VAL-1: The member count matches the model"],
      at: "validators/ValidatorRegistry.sol:_leave",
      code: "--members;",
      bug: "",
    },
    {
      breaks: ["VAL-2: The gateway has the keys that were active at the last publication"],
      at: "validators/ValidatorRegistry.sol:_setSigner",
      code: "operator.status == OperatorStatus.Active",
      bug: "false",
    },
    {
      breaks: ["VAL-3: The count of jailed operators matches the model"],
      at: "validators/ValidatorRegistry.sol:_setStatus",
      code: "operator.status == OperatorStatus.Inactive",
      bug: "operator.status == OperatorStatus.Inactive && status == OperatorStatus.Active",
    },
    {
      breaks: ["VAL-3: A group below two thirds gains no quorum without an outage or ADMIN"],
      at: "validators/Admission.sol:votesNeeded",
      code: "(ADMISSION_BPS * electorate()) / BPS",
      bug: "electorate() / 2",
    },
    {
      breaks: ["VAL-3: An admission takes the votes of more than two thirds of the electorate"],
      at: "validators/Admission.sol:electorate",
      code: "members + jailed",
      bug: "members",
    },
    {
      breaks: ["VAL-3: An admission takes the votes of more than two thirds of the electorate"],
      at: "validators/Admission.sol:presentVotes",
      code: "_isMember(voters[i])",
      bug: "true",
    },
    {
      breaks: ["VAL-3: Only members vote, once per proposal"],
      at: "validators/Admission.sol:vote",
      code: "_votedIn[candidate][msg.sender] = expiresAt;",
      bug: "",
    },
    {
      breaks: ["VAL-3: Genesis operators skip the vote only at the launch"],
      at: "validators/ValidatorRegistry.sol:_joinsWithoutVote",
      code: "block.timestamp < genesisEndsAt",
      bug: "true",
    },
    {
      breaks: ["VAL-5: An operator can be closed once it has been inactive for seven days"],
      at: "validators/ValidatorRegistry.sol:close",
      code: "block.timestamp < earliest",
      bug: "false",
    },
    {
      breaks: ["VAL-7: An offender is slashed once, even if it has left"],
      at: "validators/ValidatorRegistry.sol:slash",
      code: "status < OperatorStatus.Slashed",
      bug: "status < OperatorStatus.Inactive",
    },
    {
      breaks: ["VAL-9: A liveness check takes a quorum"],
      at: "validators/Liveness.sol:openCheck",
      code: "3 * count < 2 * set.length",
      bug: "2 * count <= set.length",
    },
    {
      breaks: ["VAL-11: A member is jailed once it has missed more than 30 of 100 checks"],
      at: "validators/Liveness.sol:_count",
      code: "ones > MAX_MISSED_CHECKS",
      bug: "ones >= MAX_MISSED_CHECKS",
    },
    {
      breaks: ["VAL-12: Slashing a third pauses the lanes"],
      at: "validators/ValidatorRegistry.sol:_countSlash",
      code: "3 * recent < signers.length",
      bug: "3 * recent <= signers.length",
    },
    {
      breaks: ["VAL-14: A recovery takes the votes of more than a third"],
      at: "validators/Admission.sol:recoveryVotesNeeded",
      code: "operators / 3 + 1",
      bug: "operators / 3",
    },
    {
      breaks: ["VAL-14: A recovery takes ADMIN and its full delay"],
      at: "access/CouncilAccessManager.sol:_consumeScheduledOp",
      code: "return super._consumeScheduledOp(operationId);",
      bug: "return 0;",
    },
    {
      breaks: ["VAL-14: More than a third and ADMIN can always restore a working set"],
      at: "validators/Admission.sol:recoveryVotesNeeded",
      code: "members + jailed",
      bug: "electorate()",
    },
    {
      breaks: ["VAL-15: A quorum cannot install a set", "VAL-15: A role cannot install a set"],
      at: "crosschain/Gateway.sol:_installEpoch",
      code: "registry != address(0)",
      bug: "false",
    },
    {
      breaks: ["VAL-16: Only the last two sets are accountable, until one of their keys is slashed"],
      at: "validators/ValidatorRegistry.sol:_countSlash",
      code: "_latest.isPreviousSlashed = true;",
      bug: "",
    },
    {
      breaks: ["VAL-16: A set with a slashed key opens no liveness check"],
      at: "validators/Liveness.sol:_setOf",
      code: "!REGISTRY.isAccountable(epoch)",
      bug: "false",
    },
    {
      breaks: ["DEPLOY-7: A cancelled admission is never executed"],
      at: "access/CouncilAccessManager.sol:_consumeScheduledOp",
      code: "_isCanceled(operationId)",
      bug: "false",
    },
    {
      breaks: ["DEPLOY-11: A suspension cancels every scheduled admission"],
      at: "access/CouncilAccessManager.sol:suspend",
      code: "_cancelAll(account);",
      bug: "",
    },
    {
      breaks: ["DEPLOY-11: A suspended ADMIN schedules no admission"],
      at: "access/CouncilAccessManager.sol:schedule",
      code: "block.timestamp < until",
      bug: "false",
    },
  ],
};
