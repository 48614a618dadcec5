import type { ContractTypes } from "../../deploy/contracts";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { parseId } from "../parseValues";
import type { Session } from "../session";

/** Maps each staking pool's name to its ID in the `RevenueSplitter` contract. */
export const POOLS = { node: 0, cos: 1 } as const;
export type PoolName = keyof typeof POOLS;

export interface Revenue {
  readonly splitter: ContractTypes["RevenueSplitter"];
  readonly address: string;
}

export async function openRevenue(session: Session): Promise<Revenue> {
  const { revenueSplitter } = await openDeployment(session);
  if (revenueSplitter === undefined) {
    throw new TaskError("The revenue splitter is not deployed on this chain. Set --network to the home chain.");
  }
  return { splitter: revenueSplitter, address: await revenueSplitter.getAddress() };
}

export function parsePool(name: string): PoolName {
  if (name !== "node" && name !== "cos") throw new TaskError(`Invalid --pool ${name}. Expected node or cos.`);
  return name;
}

export function parsePosition(value: string): bigint {
  const position = parseId("position", value);
  if (position === 0n) throw new TaskError("Invalid --position 0. Position IDs start at 1.");
  return position;
}
