import { time } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther } from "ethers";
import { accountOf } from "../../../support/localAccounts";
import type { Scenario } from "../../harness/scenario";
import { DAY, OTHER, SENDER, onHome, type HomeStage } from "../home";

const club = "1";
const FRIENDS = [8, 9].map((index) => accountOf(index).address);
const [friend = ""] = FRIENDS;
const CREATION = { name: "Bikes", cap: "10", friends: FRIENDS.join() };
const CLAIM = { club, amount: "4", document: __filename };
const VOTE = { club, claim: "1", amount: "4" };

async function createClub({ run }: HomeStage): Promise<void> {
  await run("cover:create", CREATION);
}

/** The sender and both friends are covered, and each has deposited more than the cap. */
async function coverMembers(stage: HomeStage): Promise<void> {
  const { run, deployment } = stage;
  await createClub(stage);
  for (const from of FRIENDS) {
    await deployment.token!.cos.transfer(from, parseEther("20"));
    await run("cover:join", { club, from });
  }
  for (const from of [SENDER, ...FRIENDS]) await run("cover:deposit", { club, amount: "20", from });
  await time.increase(30 * DAY);
}

async function openClaim(stage: HomeStage): Promise<void> {
  await coverMembers(stage);
  await stage.run("cover:claim", CLAIM);
}

async function endVote(stage: HomeStage): Promise<void> {
  await openClaim(stage);
  for (const from of FRIENDS) await stage.run("cover:vote", { ...VOTE, from });
  await time.increase(7 * DAY);
}

export const COVER_TASKS: readonly Scenario[] = [
  onHome("cover:create", { args: () => CREATION }),
  onHome("cover:join", { args: (stage) => createClub(stage).then(() => ({ club, from: friend })) }),
  onHome("cover:deposit", { args: (stage) => createClub(stage).then(() => ({ club, amount: "10" })) }),
  onHome("cover:admit", { args: (stage) => coverMembers(stage).then(() => ({ club, account: OTHER })) }),
  onHome("cover:expel", { args: (stage) => coverMembers(stage).then(() => ({ club, account: friend })) }),
  onHome("cover:leave", { args: (stage) => coverMembers(stage).then(() => ({ club })) }),
  onHome("cover:withdraw", { args: (stage) => coverMembers(stage).then(() => ({ club, amount: "3" })) }),
  onHome("cover:claim", { args: (stage) => coverMembers(stage).then(() => CLAIM) }),
  onHome("cover:vote", { args: (stage) => openClaim(stage).then(() => ({ ...VOTE, from: friend })) }),
  onHome("cover:settle", { args: (stage) => endVote(stage).then(() => ({ club, claim: "1" })) }),
];
