import { task } from "hardhat/config";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { parseUrl, parseWhole, parseBps } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { formatTime } from "../explain";
import { coreNodeOf } from "../node/coreNode";
import { keyWithConsent, openRegistry, STATUS, STATUS_LABELS, withKeyParams, type KeyArgs } from "./registry";

interface RegisterArgs extends CommonArgs, KeyArgs {
  readonly position?: string;
  readonly publicUrl: string;
  readonly payout?: string;
  readonly commission: string;
  readonly maxCommission: string;
  readonly maxChange: string;
}

withKeyParams(
  withCommonParams(
    task(
      "validator:register",
      "Registers the account that sends as a validator, and pledges a core node if it has none",
    ),
  ),
)
  .addOptionalParam("position", "Number of its core node; default: the one that it has, or a new one")
  .addParam("publicUrl", "URL at which its relayer answers with attestations")
  .addOptionalParam("payout", "Where it is paid; default: the account that sends")
  .addOptionalParam("commission", "Percent of the rewards that it keeps", "5")
  .addOptionalParam("maxCommission", "The most that this can ever be, in percent", "20")
  .addOptionalParam("maxChange", "The most that one change of it can be, in percent; 1 is the largest", "1")
  .setAction(async (args: RegisterArgs, hre): Promise<{ readonly status: string }> => {
    const session = await openSession(hre, args);
    const { registry, nodes, address } = await openRegistry(session);
    const { address: operator } = await session.signer();
    const { status: present } = await registry.operatorOf(operator);
    if (present !== STATUS.none) {
      throw new TaskError(`${operator} is ${STATUS_LABELS[Number(present)]}: an account registers once`);
    }
    const registration = {
      ...(await keyWithConsent(registry, operator, args)),
      payout: args.payout === undefined ? operator : await session.account("payout", args.payout),
      maxCommissionBps: parseBps("max-commission", args.maxCommission),
      maxChangeBps: parseBps("max-change", args.maxChange),
      commissionBps: parseBps("commission", args.commission),
      publicUrl: parseUrl("public-url", args.publicUrl),
    };
    // Last, so that no coin is locked for a command that cannot be read.
    const position =
      args.position === undefined ? await coreNodeOf(session, nodes) : parseWhole("position", args.position);
    const data = registry.interface.encodeFunctionData("register", [{ ...registration, position }]);
    const terms = `commission ${args.commission} %, never above ${args.maxCommission} %`;
    await submit(
      session,
      `Register ${operator} with core node ${position} and signing key ${registration.signer}, ${terms}`,
      { to: address, data },
    );
    const { status } = await registry.operatorOf(operator);
    const label = STATUS_LABELS[Number(status)] ?? "unknown";
    const { expiresAt } = await registry.proposalOf(operator);
    session.say(
      status === STATUS.candidate
        ? `  a candidate: members say yes with validator:vote until ${formatTime(expiresAt)}`
        : `  ${label}`,
    );
    return { status: label };
  });
