import type { ChainAccess } from "../chainAccess";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { OPERATOR_STATUS, operatorView, type OperatorView } from "../../cassini/operatorStatus";
import { fail, find, type Finding } from "./finding";

/** Problems by operator status, with their remedies. */
const REMEDIES: Readonly<Record<string, string>> = {
  [`${OPERATOR_STATUS.candidate}`]: "is a candidate: let members vote for it (validator:vote)",
  [`${OPERATOR_STATUS.inactive}`]: "is inactive: come back within eight hours (validator:unjail)",
  [`${OPERATOR_STATUS.closed}`]: "is closed: nothing it signs counts any more",
  [`${OPERATOR_STATUS.slashed}`]: "was slashed: nothing it signs counts any more",
};

/** Checks the registration of the operator with this signing key, and its registered endpoint. */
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
  // Each finding awaits the promise; without this handler an early rejection would end the process.
  operator.catch(() => undefined);
  return [
    find(
      subject,
      "has an operator with this signer",
      "register it (validator:register), or name the operator's present key in `signer` (validator:status shows it) and restart",
      async () => {
        const { account, status } = await operator;
        const wrong = REMEDIES[`${status}`];
        if (wrong !== undefined) fail(`${account} ${wrong}`);
        return `${account} is ${status === OPERATOR_STATUS.active ? "active" : "on standby"}`;
      },
    ),
    find(
      subject,
      "announces the public endpoint",
      "set both to the same URL: api.publicUrl here, the registry's by validator:change; peers collect signatures there",
      async () => {
        const { publicUrl } = await operator;
        if (own.publicUrl === undefined) return fail(`it announces ${publicUrl}, and api.publicUrl is missing`);
        return sameUrl(publicUrl, own.publicUrl)
          ? publicUrl
          : fail(`it announces ${publicUrl}, configured is ${own.publicUrl}`);
      },
    ),
  ];
}

const sameUrl = (one: string, other: string): boolean =>
  URL.canParse(one) && URL.canParse(other) && new URL(one).href === new URL(other).href;
