import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { isoTime } from "../../runtime/isoTime";
import { OPERATOR_STATUS } from "../cassini/operatorStatus";
import type { ChainAccess } from "./chainAccess";

/** The registry's record of the validator that a signing key belongs to. */
export interface OwnValidator {
  readonly account: string;
  /** A value of `OPERATOR_STATUS`. */
  readonly status: bigint;
  /** The Unix time in seconds before which an inactive validator must return, or 0 if it is not inactive. */
  readonly returnDeadline: bigint;
}

/** Reads the validator that registered `signer`, even if it has since replaced that key. */
export async function readOwnValidator(
  access: ChainAccess,
  registry: string,
  signer: string,
  signal: AbortSignal,
): Promise<OwnValidator> {
  const view = access.views(VALIDATOR_REGISTRY, registry, signal);
  const { operator: account } = await view("keyOf", signer);
  const { status } = await view("operatorOf", account);
  const returnDeadline = status === OPERATOR_STATUS.inactive ? await view("closableAt", account) : 0n;
  return { account, status, returnDeadline };
}

/** Describes a validator's status. Unless it is a member, the text also says what follows from that. */
export function describeValidator({ account, status, returnDeadline }: OwnValidator): string {
  switch (status) {
    case OPERATOR_STATUS.active:
      return `${account} is active`;
    case OPERATOR_STATUS.standby:
      return `${account} is on standby`;
    case OPERATOR_STATUS.candidate:
      return `${account} is still a candidate. Ask the current validators to vote for it with validator:vote.`;
    case OPERATOR_STATUS.inactive:
      return `${account} is inactive. Run validator:unjail before ${isoTime(returnDeadline)} to rejoin.`;
    case OPERATOR_STATUS.closed:
      return `${account} is closed, so its signatures no longer count`;
    case OPERATOR_STATUS.slashed:
      return `${account} was slashed, so its signatures no longer count`;
    default:
      return "is not registered. Register it with validator:register.";
  }
}

/** Returns true if a validator with this status is in the active set or on standby. */
export const isMember = (status: bigint): boolean =>
  status === OPERATOR_STATUS.active || status === OPERATOR_STATUS.standby;
