import { task } from "hardhat/config";
import type { MeasureMachine } from "../../relayer/layer2/speed/judgeMachine";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseBps, parseId, parseUrl } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { formatTime } from "../explain";
import { coreNodeOf } from "../node/coreNode";
import { publicUrlProblem } from "../../runtime/secretUrl";
import { keyWithConsent, openRegistry, STATUS, STATUS_LABELS, withKeyParams, type KeyArgs } from "./registry";
import { requireFastMachine, type SpeedArgs } from "./speedCheck";
import { requireKeyOfNetwork } from "./keyNetwork";
import { followedBy } from "../dryRun/dryRun";

interface RegisterArgs extends CommonArgs, KeyArgs, SpeedArgs {
  readonly position?: string;
  readonly publicUrl: string;
  readonly commission: string;
  readonly maxCommission: string;
  readonly maxChange: string;
}

withKeyParams(
  withCommonParams(
    task("validator:register", "Registers the sender as a validator, and stakes a core node first if it has none"),
  ),
)
  .addOptionalParam(
    "position",
    "Position ID of the core node to use as collateral (default: the sender's core node, or a new one)",
  )
  .addParam("publicUrl", "Public URL at which the validator's relayer serves its attestations")
  .addOptionalParam("commission", "Commission that the validator keeps, in percent of rewards", "5")
  .addOptionalParam("maxCommission", "Maximum commission that the validator can ever set, in percent", "20")
  .addOptionalParam("maxChange", "Maximum size of a single commission change, in percentage points (at most 1)", "1")
  .addFlag(
    "skipSpeedCheck",
    "Do not measure this machine, because the relayer runs on another one or does not follow the rollup",
  )
  .setAction(async (args: RegisterArgs, hre) => register(await openSession(hre, args), args));

/**
 * Registers the sender as a validator.
 * @param measure Replaces the measurement of this machine.
 */
export async function register(
  session: Session,
  args: RegisterArgs,
  measure?: MeasureMachine,
): Promise<{ readonly status: string }> {
  const { registry, address } = await openRegistry(session);
  const { address: operator } = await session.signer();
  const { status: present } = await registry.operatorOf(operator);
  if (present !== STATUS.none) {
    throw new TaskError(
      `Cannot register ${operator} because it is already ${STATUS_LABELS[Number(present)]}. An account can ` +
        "register only once.",
    );
  }
  const registration = {
    ...(await keyWithConsent(registry, operator, args)),
    maxCommissionBps: parseBps("max-commission", args.maxCommission),
    maxChangeBps: parseBps("max-change", args.maxChange),
    commissionBps: parseBps("commission", args.commission),
    publicUrl: parseUrl("public-url", args.publicUrl, publicUrlProblem),
  };
  await requireKeyOfNetwork(session, registration.signer, args.keystore);
  await requireFastMachine(session, args, measure);
  // Do this last, so that no BNB is staked if another argument is invalid or the machine is too slow.
  const position =
    args.position === undefined
      ? await followedBy([`Register ${operator} with that core node`], () => coreNodeOf(session))
      : parseId("position", args.position);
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
      ? "  registered as a candidate; members can vote to admit it with validator:vote until " +
          `${formatTime(expiresAt)}`
      : `  ${label}`,
  );
  return { status: label };
}
