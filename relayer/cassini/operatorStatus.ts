import type { ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import type { Returned } from "../../protocol/contractAbi";

/** Values of the registry's `OperatorStatus`. */
export const OPERATOR_STATUS = {
  candidate: 1n,
  active: 2n,
  standby: 3n,
  inactive: 4n,
  closed: 5n,
  slashed: 6n,
} as const;

/** Fields of `operatorOf` that the relayer uses. */
export interface OperatorView {
  readonly status: bigint;
  readonly signer: string;
  readonly publicUrl: string;
}

/** Reads an answer of `operatorOf`. A candidate may register an endpoint that is not UTF-8, for which ethers throws: it is dropped. */
export function operatorView(view: Returned<ValidatorRegistryAbi, "operatorOf">): OperatorView {
  const { status, signer } = view;
  try {
    return { status, signer, publicUrl: view.publicUrl };
  } catch {
    return { status, signer, publicUrl: "" };
  }
}
