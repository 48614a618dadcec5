import { OPERATOR_STATUS } from "../../cassini/operatorStatus";
import type { ChainAccess } from "../chainAccess";
import { describeValidator, readOwnValidator, type OwnValidator } from "../ownValidator";
import { onChain, problemIf, type Problem, type StateCheck } from "./stateCheck";

/**
 * Checks that the validator is in the active set, and that this relayer holds its registered signing key.
 * @param signers The addresses of the signing keys that this relayer holds.
 */
export function validatorCheck(access: ChainAccess, registry: string, signers: readonly string[]): StateCheck {
  const { subject, labels } = onChain(access.config);
  return {
    name: "validator",
    subject,
    labels,
    async read(signal) {
      const validator = await readOwnValidator(access, registry, signers, signal);
      const { account, status, signer, returnDeadline } = validator;
      const summary = `this validator ${describeValidator(validator, access.config.chainId)}`;
      const canSign = status >= OPERATOR_STATUS.candidate && status <= OPERATOR_STATUS.inactive;
      return {
        summary,
        problems: [
          ...statusProblems(validator, `${subject}: ${summary}`),
          ...problemIf(
            canSign && !signers.includes(signer),
            "SignerReplaced",
            `the registered signing key of ${account} is ${signer}, which this relayer does not hold. Configure that ` +
              "key before the next epoch. If you did not register it, your owner key has been stolen.",
          ),
        ],
        record(metrics) {
          metrics.validatorStatus.set(labels, Number(status));
          metrics.returnDeadline.set(labels, Number(returnDeadline));
        },
      };
    },
  };
}

function statusProblems({ status }: OwnValidator, message: string): readonly Problem[] {
  switch (status) {
    case OPERATOR_STATUS.active:
      return [];
    case OPERATOR_STATUS.inactive:
      return [{ name: "ValidatorRemoved", message }];
    case OPERATOR_STATUS.closed:
    case OPERATOR_STATUS.slashed:
      return [{ name: "ValidatorClosed", message }];
    case OPERATOR_STATUS.standby: {
      const remedy = "It earns no validator rewards. To outrank an active validator, run validator:delegate.";
      return [{ name: "ValidatorNotActive", message: `${message}. ${remedy}` }];
    }
    default:
      return [{ name: "ValidatorNotActive", message }];
  }
}
