import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, ZeroHash, parseEther } from "ethers";
import { namedWallet } from "../../support/namedWallet";
import { signerAs } from "../../support/scenes/accountScene";
import type { Scenario, Stage } from "../harness/scenario";
import { AS_MULTISIG, DAY, OTHER, SENDER, onHome, scheduled, type HomeStage } from "./home";

const WEEK = 7 * DAY;

function fundingList({ folder }: Stage): object {
  const list = join(folder, "funds.json");
  const keys = ["first key", "second key"].map(namedWallet);
  writeFileSync(list, JSON.stringify(Object.fromEntries(keys.map(({ address }) => [address, "1000"]))));
  return { list };
}

/** Builds an airdrop's tree for the sender, and returns the arguments that open its round. */
async function round({ folder, run }: Stage, amount = 100n): Promise<{ readonly tree: string }> {
  const csv = join(folder, "list.csv");
  const tree = join(folder, "tree.json");
  writeFileSync(csv, `${SENDER},${amount}\n${OTHER},1`);
  await run("airdrop:build", { csv, out: tree, unit: "wei" });
  const now = await time.latest();
  const args = { tree, start: `${now + DAY}`, end: `${now + WEEK}` };
  return args;
}

/** Credits a sale of the sender's game to the revenue splitter, two weeks ago. */
async function sell({ deployment: { revenueSplitter, games } }: HomeStage): Promise<void> {
  const amount = parseEther("1");
  const shares = { developer: SENDER, developerBps: 7_000, stakersBps: 2_000, treasuryBps: 1_000 };
  const creditor = await signerAs(games!.revenue);
  await revenueSplitter!.connect(creditor).credit(ZeroHash, ZeroAddress, amount, shares, { value: amount });
  await time.increase(2 * WEEK);
}

function afterSale(command: string, variant: string, args: object): Scenario {
  return onHome(command, {
    variant,
    async args(stage) {
      await sell(stage);
      return args;
    },
  });
}

export const PAYMENT_TASKS: readonly Scenario[] = [
  onHome("fund", { args: fundingList }),
  onHome("fund", { signing: "node", args: fundingList }),
  onHome("vesting:release", { args: () => ({ group: "contributors" }) }),
  onHome("airdrop:open", {
    variant: "to release vested COS and schedule",
    async args(stage) {
      const { cos, airdropVault, reserves } = stage.deployment.token!;
      await cos.connect(await signerAs(airdropVault)).transfer(reserves.airdrop, parseEther("1000"));
      return { ...(await round(stage, await cos.balanceOf(airdropVault))), ...AS_MULTISIG };
    },
  }),
  onHome("airdrop:open", {
    variant: "to execute",
    args: async (stage) => scheduled(stage, "airdrop:open", await round(stage)),
  }),
  onHome("airdrop:claim", {
    async args(stage) {
      const opening = await round(stage);
      await stage.run("airdrop:open", await scheduled(stage, "airdrop:open", opening));
      await time.increase(DAY);
      return { tree: opening.tree, round: "0" };
    },
  }),
  afterSale("revenue:close-epoch", "in both pools", { token: "BNB", max: "1" }),
  afterSale("revenue:withdraw", "for the treasury", { token: "BNB", treasury: true }),
  afterSale("revenue:withdraw", "for a position", { token: "BNB", pool: "node", position: "1", from: "3" }),
  onHome("payouts", {
    variant: "from two contracts",
    async args(stage) {
      await sell(stage);
      await stage.deployment.games!.marketplace.deposit({ value: 7 });
      return { withdraw: true };
    },
  }),
];
