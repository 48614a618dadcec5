import { task } from "hardhat/config";
import { MUTUAL } from "../../../protocol/abi/mutual";
import { tallyOf } from "../../../protocol/apps/cover/club";
import { unitOf } from "../../currency";
import { openCOS, openToken } from "../../openDeployment";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit, eventIn } from "../../transactions/submit";
import { clubTask, openClub, openMutual, outcomeOf, type ClubArgs } from "./openClub";

withCommonParams(task("cover:create", "Creates a mutual cover club and invites its first members"), "club")
  .addParam("name", "Name of the club, up to 64 bytes")
  .addParam("cap", "Maximum amount that a member pays in any 30 days, such as 12.5")
  .addParam("friends", "Accounts to invite: 2 to 63 names or addresses, separated by commas")
  .addOptionalParam("token", "Token that the club uses, as an address or a symbol", "COS")
  .setAction(async (args: CommonArgs & Record<"name" | "cap" | "friends" | "token", string>, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call } = await openMutual(session);
    const token = await openToken(
      session,
      args.token === "COS" ? await (await openCOS(session)).cos.getAddress() : args.token,
    );
    const unit = await unitOf(token);
    const cap = unit.parse("cap", args.cap);
    if (cap >= 2n ** 96n) throw new TaskError(`--cap ${args.cap}: the cap must be less than ${unit.show(2n ** 96n)}.`);
    const friends = await Promise.all(args.friends.split(",").map((each) => session.account("friends", each.trim())));
    const what = `Create a club with a cap of ${unit.show(cap)}, and invite ${friends.join(", ")}`;
    const receipt = await submit(session, what, call("createClub", await token.getAddress(), cap, args.name, friends));
    const { clubId } = eventIn(receipt, mutual, MUTUAL, "ClubCreated");
    session.say(`Created club ${clubId}. The invited accounts have 14 days to run cover:join.`);
    return clubId;
  });

for (const [motion, effect] of [
  ["admit", "is invited for 14 days"],
  ["expel", "leaves the club in 14 days"],
] as const) {
  clubTask(
    `cover:${motion}`,
    `Votes to ${motion} an account. With more than half of the votes, the account ${effect}`,
    "hasPassed",
  )
    .addParam("account", "Account to vote on, as a name or an address")
    .setAction(async (args: ClubArgs<"account">, hre): Promise<boolean> => {
      const session = await openSession(hre, args);
      const { mutual, call, id, members } = await openClub(session, args.club);
      const account = await session.account("account", args.account);
      const receipt = await submit(session, `Vote in club ${id} to ${motion} ${account}`, call(motion, id, account));
      const outcome = outcomeOf(receipt)?.name;
      const hasPassed = outcome === "MemberInvited" || outcome === "MemberExpelled";
      const { votes, needed } = tallyOf(await mutual.memberOf(id, account), members, await session.time());
      session.say(hasPassed ? `${account} ${effect}` : `The motion has ${votes} of the ${needed} votes that it needs`);
      return hasPassed;
    });
}

clubTask("cover:join", "Accepts an invitation to a club").setAction(async (args: ClubArgs, hre) => {
  const session = await openSession(hre, args);
  const { call, id, risk } = await openClub(session, args.club);
  await submit(session, `Join club ${id}. ${risk}`, call("join", id));
});

clubTask("cover:leave", "Gives notice that you are leaving a club").setAction(async (args: ClubArgs, hre) => {
  const session = await openSession(hre, args);
  const { call, id } = await openClub(session, args.club);
  const what =
    `Leave club ${id}. Your cover ends now, and you still pay for open claims. In 14 days, you can ` +
    "withdraw the rest with cover:withdraw";
  await submit(session, what, call("giveNotice", id));
});
