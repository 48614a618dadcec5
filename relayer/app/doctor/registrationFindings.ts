import type { ChainAccess } from "../chainAccess";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { operatorView, type OperatorView } from "../../cassini/operatorStatus";
import type { SigningKeys } from "../keyRotation";
import { describeValidator, isMember } from "../ownValidator";
import { fail, find, type Finding } from "./finding";

/**
 * Checks that a validator with this signing key is registered, and that its registered public URL matches the
 * configuration.
 */
export function registrationFindings(
  access: ChainAccess,
  registry: string,
  own: SigningKeys & { readonly publicUrl: string | undefined },
  signal: AbortSignal,
): Promise<Finding>[] {
  const subject = `${access.config.name} registry`;
  const view = access.views(VALIDATOR_REGISTRY, registry, signal);
  const operator = (async (): Promise<OperatorView & { readonly account: string }> => {
    for (const account of await view("operators")) {
      const { status, signer, publicUrl } = operatorView(await view("operatorOf", account));
      if (signer === own.signer || signer === own.nextSigner) return { account, status, signer, publicUrl };
    }
    return fail(`no operator signs with ${own.signer}`);
  })();
  // The findings await this promise later. Without a handler, an early rejection would crash the process.
  operator.catch(() => undefined);
  return [
    find(
      subject,
      "has an operator with this signer",
      "Register with validator:register. If you are already registered, set `signer` or `nextSigner` to your " +
        "current signing key, which validator:status shows, and restart.",
      async () => {
        const { account, status } = await operator;
        const { absence } = await view("operatorOf", account);
        const returnDeadline = await view("closableAt", account);
        const description = describeValidator({ account, status, absence, returnDeadline }, access.config.chainId);
        return isMember(status) ? description : fail(description);
      },
    ),
    find(
      subject,
      "lists this relayer's public URL",
      "Peers fetch signatures from the registered URL, so it must match api.publicUrl. Edit api.publicUrl, or " +
        "update the registry with validator:change.",
      async () => {
        const { publicUrl } = await operator;
        if (own.publicUrl === undefined) return fail(`the registry lists ${publicUrl}, but api.publicUrl is not set`);
        return sameUrl(publicUrl, own.publicUrl)
          ? publicUrl
          : fail(`the registry lists ${publicUrl}, but api.publicUrl is ${own.publicUrl}`);
      },
    ),
  ];
}

const sameUrl = (one: string, other: string): boolean =>
  URL.canParse(one) && URL.canParse(other) && new URL(one).href === new URL(other).href;
