import { id as hashOf } from "ethers";
import { task } from "hardhat/config";
import {
  GOVERNOR_KINDS,
  callArguments,
  proposalIdOf,
  signedDescription,
  type GovernorKind,
  type ProposalCall,
} from "../../protocol/governance/proposal";
import { timeInWords } from "../explain";
import { parseWhole, parseAmount } from "../parseValues";
import { callOf } from "../role/functions";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { requireFuture } from "../transactions/future";
import { rehearse, submit } from "../transactions/submit";
import { callsInWords, functionOf, nameOf, openGovernors, type Governed } from "./proposals";

const DAY_SECONDS = 86_400n;

interface ProposeArgs extends CommonArgs {
  readonly calls: string;
  readonly description: string;
}

withCommonParams(task("govern:propose", "Proposes calls to the governor that holds their roles"))
  .addParam("calls", "Such as 'Marketplace.setFee(300)', with ; between calls; role:call lists the functions")
  .addParam("description", "The reasons; its first line is the title")
  .setAction(async (args: ProposeArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const governed = await openGovernors(session);
    const calls: ProposalCall[] = [];
    for (const written of args.calls.split(";")) {
      const [, contract = "", name = "", values = ""] = /^\s*(\w+)\.(\w+)\((.*)\)\s*$/.exec(written) ?? [];
      const known = await functionOf(session, governed.record, contract, name);
      if (known === undefined) throw new TaskError(`--calls ${written}: no Contract.function(…) that role:call lists`);
      calls.push({ ...callOf(known, values), value: "0" });
    }
    if (new Set(calls.map(({ to, data }) => to + data)).size < calls.length)
      throw new TaskError("--calls: has a call twice, which the access manager cannot schedule");
    const kind = await governorFor(governed, calls);
    const { waitSeconds, voteSeconds, delaySeconds } = await governed.governors[kind].rules();
    const [manager, time] = [`${governed.accessManager.target}`, await session.time()];
    for (const { to, data } of calls.filter((call) => call.to !== manager))
      await requireFuture(session, manager, { to, data }, time + waitSeconds + voteSeconds + delaySeconds);
    return propose(session, governed, kind, calls, args.description);
  });

interface GrantArgs extends CommonArgs {
  readonly to: string;
  readonly amount: string;
  readonly purpose: string;
  readonly vestingDays: string;
}

withCommonParams(task("govern:grant", "Proposes a grant from the ordinary governor's budget"))
  .addParam("to", "The receiver")
  .addParam("amount", "COS")
  .addParam("purpose", "What it is for")
  .addOptionalParam("vestingDays", "Days over which it vests; 0 pays at once", "0")
  .setAction(async (args: GrantArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const governed = await openGovernors(session);
    const { interface: abi, target } = governed.governors.ordinary;
    const [receiver, amount] = [await session.account("to", args.to), parseAmount("amount", args.amount, 18)];
    const seconds = parseWhole("vesting-days", args.vestingDays) * DAY_SECONDS;
    const call = { to: `${target}`, data: abi.encodeFunctionData("grant", [receiver, amount, seconds, args.purpose]) };
    await rehearse(session, call.to, call);
    // Equal calls with an equal description would be one proposal, which is executed once.
    const description = `Grant: ${args.purpose}\n${timeInWords(await session.time())}`;
    return propose(session, governed, "ordinary", [{ ...call, value: "0" }], description);
  });

/** Finds the governor that may make all calls. */
async function governorFor({ accessManager, governors }: Governed, calls: readonly ProposalCall[]) {
  for (const kind of GOVERNOR_KINDS) {
    const rights = calls.map(({ to, data }) => accessManager.canCall(governors[kind], to, data.slice(0, 10)));
    if ((await Promise.all(rights)).every(({ immediate, delay }) => immediate || delay > 0n)) return kind;
  }
  throw new TaskError("--calls: no governor holds the roles of all of them; `npx hardhat roles` shows who does");
}

async function propose(session: Session, governed: Governed, kind: GovernorKind, calls: ProposalCall[], text: string) {
  if (text.trim() === "") throw new TaskError("--description: say what the proposal is for");
  const governor = governed.governors[kind];
  const description = signedDescription(text, (await session.signer()).address);
  const data = governor.interface.encodeFunctionData("propose", [...callArguments(calls), description]);
  const what = `Propose to the ${kind} governor:\n${await callsInWords(session, governed.record, calls)}`;
  await submit(session, what, { to: `${governor.target}`, data });
  const id = BigInt(proposalIdOf(calls, hashOf(description)));
  const [from, until] = [await governor.proposalSnapshot(id), await governor.proposalDeadline(id)].map(timeInWords);
  session.say(`  --proposal ${nameOf({ kind, id })}\n  is voted on from ${from} until ${until}`);
  return nameOf({ kind, id });
}
