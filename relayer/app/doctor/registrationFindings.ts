import type { ChainAccess } from "../chainAccess";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { OPERATOR_STATUS, operatorView, type OperatorView } from "../../cassini/operatorStatus";
import { fail, find, type Finding } from "./finding";

/** The problem description and remedy for each validator status that prevents signing. */
const REMEDIES: Readonly<Record<string, string>> = {
  [`${OPERATOR_STATUS.candidate}`]:
    "is still a candidate. Ask the current validators to vote for it with validator:vote.",
  [`${OPERATOR_STATUS.inactive}`]: "is inactive. Run validator:unjail within eight hours to rejoin.",
  [`${OPERATOR_STATUS.closed}`]: "is closed, so its signatures no longer count",
  [`${OPERATOR_STATUS.slashed}`]: "was slashed, so its signatures no longer count",
};

/**
 * Checks that a validator with this signing key is registered, and that its registered public URL matches the
 * configuration.
 */
export function registrationFindings(
  access: ChainAccess,
  registry: string,
  own: { readonly signer: string; readonly publicUrl: string | undefined },
  signal: AbortSignal,
): Promise<Finding>[] {
  const subject = `${access.config.name} registry`;
  const view = access.views(VALIDATOR_REGISTRY, registry, signal);
  const operator = (async (): Promise<OperatorView & { readonly account: string }> => {
    for (const account of await view("operators")) {
      const { status, signer, publicUrl } = operatorView(await view("operatorOf", account));
      if (signer === own.signer) return { account, status, signer, publicUrl };
    }
    return fail(`no operator signs with ${own.signer}`);
  })();
  // The findings await this promise later. Without a handler, an early rejection would crash the process.
  operator.catch(() => undefined);
  return [
    find(
      subject,
      "has an operator with this signer",
      "Register with validator:register. If you are already registered, set `signer` to your current signing " +
        "key, which validator:status shows, and restart.",
      async () => {
        const { account, status } = await operator;
        const wrong = REMEDIES[`${status}`];
        if (wrong !== undefined) fail(`${account} ${wrong}`);
        return `${account} is ${status === OPERATOR_STATUS.active ? "active" : "on standby"}`;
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
