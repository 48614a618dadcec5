import { setTimeout as delay } from "node:timers/promises";
import { ZeroAddress, hexlify, randomBytes } from "ethers";
import { task } from "hardhat/config";
import { nameCommitment } from "../../../protocol/apps/people/nameClaims";
import { labelsOf, nodeOf } from "../../../protocol/names";
import { showCOS } from "../../currency";
import { parseName } from "../../namedAccounts";
import { openCOS } from "../../openDeployment";
import { openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submitPaid } from "../../transactions/allowance";
import { submit } from "../../transactions/submit";
import { openNames } from "./openNames";
import { receiverOf } from "../../receivers";
import { followedBy } from "../../dryRun/dryRun";

interface RegisterArgs extends CommonArgs {
  readonly name: string;
  readonly to?: string;
}

const POLL_MS = 500;
const MAX_POLLS = 240;

withCommonParams(
  task("name:register", "Registers a name permanently: sends a commitment, waits ten seconds, then pays in COS"),
  "name",
)
  .addParam("name", "The name, such as ada")
  .addOptionalParam("to", "Account that will own the name (default: the sender)")
  .setAction(async (args: RegisterArgs, hre): Promise<string> => register(await openSession(hre, args), args));

async function register(session: Session, args: RegisterArgs): Promise<string> {
  const { names, to } = await openNames(session);
  const { cos } = await openCOS(session);
  const name = parseName("name", args.name);
  const { address } = await session.signer();
  const [label = "", domain] = labelsOf(name);
  if (domain !== undefined) {
    throw new TaskError(
      `Cannot register ${args.name} because it is a subname. The owner of ${domain} can create it with name:give.`,
    );
  }
  const isTaken = async (): Promise<boolean> => (await names.addr(nodeOf(name))) !== ZeroAddress;
  if (await isTaken()) {
    throw new TaskError(`The name ${args.name} is already taken. Choose another --name.`);
  }
  const holder = await receiverOf(session, "to", args.to);
  const price = await names.priceOf(label);
  const held = await cos.balanceOf(address);
  if (held < price) {
    throw new TaskError(
      `Insufficient COS balance: ${name} costs ${showCOS(price)}, but ${address} has only ${showCOS(held)}.`,
    );
  }

  const secret = await session.remember("secret", () => hexlify(randomBytes(32)));
  const commitment = nameCommitment(label, holder, secret);
  const data = names.interface.encodeFunctionData("commit", [commitment]);
  const isResumed = session.record.isReplaying;
  await followedBy([`Register ${name} for ${holder}, for ${showCOS(price)}`], () =>
    submit(session, `Commit to ${name} without revealing it`, { to, data }),
  );
  const committedAt = await names.committedAt(commitment);
  const expiresAt = committedAt + (await names.MAX_COMMITMENT_SECONDS());
  const isLost = (await session.time()) > expiresAt || (await isTaken());
  if (isResumed && isLost) {
    session.say("The commitment of the earlier run can no longer be used, so this run starts from the beginning.");
    await session.record.discard();
    return register(session, args);
  }
  const delaySeconds = await names.MIN_COMMITMENT_SECONDS();
  const readyAt = committedAt + delaySeconds;
  await session.waitFor(`the commitment to be ${delaySeconds} seconds old`, waitUntil(session, readyAt));
  const call = { to, data: names.interface.encodeFunctionData("register", [label, holder, secret]) };
  await submitPaid(session, `Register ${name} for ${holder}`, call, await cos.getAddress(), price);
  return name;
}

/**
 * Waits until the next block's timestamp is later than `second`. On a live chain, the latest block has then reached
 * `second`.
 */
async function waitUntil(session: Session, second: bigint): Promise<void> {
  for (let polls = 0; (await session.time()) <= second; polls++) {
    if (polls === MAX_POLLS) {
      throw new TaskError("Timed out waiting for the chain's time to advance. You have paid only for gas.");
    }
    await delay(POLL_MS);
  }
}
