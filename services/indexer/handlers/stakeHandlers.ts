import type { COSStakingAbi } from "../../../protocol/abi/cosStaking";
import type { DelegationAbi } from "../../../protocol/abi/delegation";
import type { NodeStakingAbi } from "../../../protocol/abi/nodeStaking";
import type { RevenueSplitterAbi } from "../../../protocol/abi/revenueSplitter";
import type { ValidatorRegistryAbi } from "../../../protocol/abi/validatorRegistry";
import type { IndexedPosition } from "../../../protocol/api/indexerApi";
import type { Changes } from "../changes";
import { plus } from "../entities";
import type { Handlers, Occurrence } from "./handler";

function countNode(changes: Changes, owner: string, { isCore }: IndexedPosition, by: number): void {
  if (isCore === undefined) return;
  changes.update("nodes", `${isCore ? "core" : "cellular"}:${owner}`, (count = 0) => count + by || undefined);
}

function open(
  { changes, text, number }: Occurrence<"owner" | "position" | "end">,
  part: Pick<IndexedPosition, "contract" | "amount" | "isCore">,
): void {
  const owner = text("owner");
  const id = text("position");
  const position = { ...part, id, end: number("end"), isClosed: false };
  changes.set("owner", `${part.contract}:${id}`, owner);
  changes.set("position", `${owner}:${part.contract}:${id}`, position);
  countNode(changes, owner, position, 1);
}

function close({ changes, contract, text }: Occurrence<"position">): void {
  const id = `${contract}:${text("position")}`;
  changes.update("owner", id, (owner) => {
    if (owner === undefined) return undefined;
    changes.update("position", `${owner}:${id}`, (position) => {
      if (position !== undefined) countNode(changes, owner, position, -1);
      return position && { ...position, isClosed: true };
    });
    return undefined;
  });
}

function delegate({ changes, text }: Occurrence<"validator" | "delegator" | "shares">, sign: bigint): void {
  const id = text("validator");
  changes.update("position", `${text("delegator")}:Delegation:${id}`, (known) => {
    const amount = plus(known?.amount, sign * BigInt(text("shares")));
    return { contract: "Delegation", id, amount, isClosed: amount === "0" };
  });
}

/** Event handlers for node stakes, COS staking, delegations, revenue and the validator registry. */
export const STAKE_HANDLERS: Handlers<
  COSStakingAbi | NodeStakingAbi | DelegationAbi | ValidatorRegistryAbi | RevenueSplitterAbi
> = {
  RevenueCredited: ({ changes, text }) =>
    changes.update(
      "revenue",
      text("token"),
      (sum = "0") => `${BigInt(sum) + BigInt(text("nodes")) + BigInt(text("pledges"))}`,
    ),
  NodePledged: (event) => open(event, { contract: "NodeStaking", isCore: event.number("kind") === 1 }),
  NodeRenewed: close,
  NodeWithdrawn: close,
  Pledged: (event) => open(event, { contract: "COSStaking", amount: event.text("amount") }),
  PledgeWithdrawn: close,
  Delegated: (event) => delegate(event, 1n),
  Withdrawn: (event) => delegate(event, -1n),
  OperatorRegistered: ({ changes, text }) => changes.set("operator", text("operator"), true),
};
