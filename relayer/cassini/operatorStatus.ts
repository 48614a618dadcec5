import type { ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import type { Returned, Views } from "../../protocol/contractAbi";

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

/**
 * Converts the return value of the registry's `operatorOf`. A candidate can register a public URL that is not valid
 * UTF-8, which makes ethers throw when the field is read. Such a URL is replaced with an empty string.
 */
export function operatorView(view: Returned<ValidatorRegistryAbi, "operatorOf">): OperatorView {
  const { status, signer } = view;
  try {
    return { status, signer, publicUrl: view.publicUrl };
  } catch {
    return { status, signer, publicUrl: "" };
  }
}

/** Returns the public URLs that active validators have registered. */
export async function announcedUrls(registry: Views<ValidatorRegistryAbi>): Promise<readonly string[]> {
  const operators = await registry("operators");
  const views = await Promise.all(operators.map((operator) => registry("operatorOf", operator)));
  return views
    .map(operatorView)
    .filter(({ status }) => status === OPERATOR_STATUS.active)
    .map(({ publicUrl }) => publicUrl)
    .filter((publicUrl) => /^https?:\/\//.test(publicUrl) && URL.canParse(publicUrl));
}
