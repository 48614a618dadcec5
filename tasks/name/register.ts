import { setTimeout as delay } from "node:timers/promises";
import { ZeroAddress, hexlify, randomBytes } from "ethers";
import { task } from "hardhat/config";
import { nameCommitment } from "../../protocol/people/nameClaims";
import { labelsOf, nodeOf } from "../../protocol/people/names";
import { showCOS } from "../currency";
import { parseName } from "../namedAccounts";
import { openCOS } from "../openDeployment";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submitPaid } from "../transactions/allowance";
import { submit } from "../transactions/submit";
import { openNames } from "./openNames";

interface RegisterArgs extends CommonArgs {
  readonly name: string;
  readonly to?: string;
}

const POLL_MS = 500;
const MAX_POLLS = 240;

withCommonParams(task("name:register", "Buys a name for good: commits, waits ten seconds, and pays"))
  .addParam("name", "The name, such as ada")
  .addOptionalParam("to", "Its holder; default: the sender")
  .setAction(async (args: RegisterArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const [{ names, to }, { cos }] = [await openNames(session), await openCOS(session)];
    const [name, { address }] = [parseName("name", args.name), await session.signer()];
    const [label = "", domain] = labelsOf(name);
    if (domain !== undefined)
      throw new TaskError(`--name ${args.name}: the holder of ${domain} gives it, by name:give`);
    if ((await names.addr(nodeOf(name))) !== ZeroAddress) throw new TaskError(`--name ${args.name}: somebody has it`);
    const holder = args.to === undefined ? address : await session.account("to", args.to);
    const [price, held] = [await names.priceOf(label), await cos.balanceOf(address)];
    if (held < price) throw new TaskError(`${name} costs ${showCOS(price)}, and ${address} has ${showCOS(held)}`);

    const secret = hexlify(randomBytes(32));
    const commitment = nameCommitment(label, holder, secret);
    const data = names.interface.encodeFunctionData("commit", [commitment]);
    await submit(session, `Commit to ${name}, without showing it`, { to, data });
    await waitUntil(session, (await names.committedAt(commitment)) + (await names.MIN_COMMITMENT_SECONDS()));
    const call = { to, data: names.interface.encodeFunctionData("register", [label, holder, secret]) };
    await submitPaid(session, `Register ${name} for ${holder}`, call, await cos.getAddress(), price);
    return name;
  });

/** Waits until the next block is later than `second`: on a live chain the latest one then has reached it. */
async function waitUntil(session: Session, second: bigint): Promise<void> {
  for (let polls = 0; (await session.time()) <= second; polls++) {
    if (polls === MAX_POLLS) throw new TaskError("the chain's clock stands still: run this again. Only gas was paid");
    await delay(POLL_MS);
  }
}
