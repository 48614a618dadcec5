import { ZeroAddress } from "ethers";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { taskCommand } from "../../runtime/hints";
import { isoTime } from "../../runtime/isoTime";
import { OPERATOR_STATUS } from "../cassini/operatorStatus";
import type { ChainAccess } from "./chainAccess";
import { NETWORK_NAMES } from "./homeNetwork/homeNetwork";

/** The registry's record of the validator that a signing key belongs to. */
export interface OwnValidator {
  readonly account: string;
  /** A value of `OPERATOR_STATUS`. */
  readonly status: bigint;
  /** The reason for its latest inactivity, as a value of the registry's `Absence`. */
  readonly absence: bigint;
  /** The address of its registered signing key. */
  readonly signer: string;
  /** The Unix time in seconds before which an inactive validator must return, or 0 if it is not inactive. */
  readonly returnDeadline: bigint;
}

/**
 * Reads the validator that registered one of `signers`, even if it has since replaced that key. If none of them is
 * registered, the result has the zero address and status 0.
 */
export async function readOwnValidator(
  access: ChainAccess,
  registry: string,
  signers: readonly string[],
  signal: AbortSignal,
): Promise<OwnValidator> {
  const view = access.views(VALIDATOR_REGISTRY, registry, signal);
  const keys = await Promise.all(signers.map((each) => view("keyOf", each)));
  const account = keys.find(({ operator }) => operator !== ZeroAddress)?.operator ?? ZeroAddress;
  const { status, absence, signer } = await view("operatorOf", account);
  const returnDeadline = status === OPERATOR_STATUS.inactive ? await view("closableAt", account) : 0n;
  return { account, status, absence, signer, returnDeadline };
}

/** Why a validator is inactive, by the value of the registry's `Absence`. */
const ABSENCES = ["is inactive", "has left", "was jailed for missing liveness checks"];

/** Describes a validator's status. Unless it is a member, the text also says what follows from that. */
export function describeValidator(
  { account, status, absence, returnDeadline }: Omit<OwnValidator, "signer">,
  chainId: bigint,
): string {
  switch (status) {
    case OPERATOR_STATUS.active:
      return `${account} is active`;
    case OPERATOR_STATUS.standby:
      return `${account} is on standby`;
    case OPERATOR_STATUS.candidate:
      return `${account} is still a candidate. Ask the current validators to vote for it with validator:vote.`;
    case OPERATOR_STATUS.inactive:
      return (
        `${account} ${ABSENCES[Number(absence)] ?? ABSENCES[0]}, and can never return after ` +
        `${isoTime(returnDeadline)}. Before then, set KEYSTORE to the owner's keystore and run: ` +
        `${taskCommand("validator:unjail")} --network ${NETWORK_NAMES.get(chainId) ?? "custom"}`
      );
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
