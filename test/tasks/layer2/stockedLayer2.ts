import { parseEther } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { accountOf } from "../../support/localAccounts";
import { signerAs } from "../../support/scenes/accountScene";
import { parts } from "../../support/scenes/deployment";
import { running, type TasksFixture } from "../support";
import { bondedLayer2 } from "./postedLayer2";

export const ALICE = accountOf(10).address;
export const BOB = accountOf(11).address;
/** An address that has no account on layer 2. */
export const CAROL = accountOf(12).address;
export const TIC_TAC_TOE = "1";

/** The leaf index of the second account that deposits open. */
export const BOBS_ACCOUNT = 3;

/**
 * Fills an empty L1 queue. Alice and Bob get 2 BNB each on layer 2, Bob gets four items whose ID is returned, and
 * tic-tac-toe is listed in BNB and COS. Alice gets 5 COS on layer 1.
 */
export async function stockLayer2({ rollup: contracts, games, token }: Deployment): Promise<string> {
  const { assets, registry } = games!;
  const developer = await ethers.getSigner((await registry.gameOf(TIC_TAC_TOE)).developer);
  const vault = contracts!.vault.connect(developer);
  const price = { value: 2n * (await contracts!.rollup.depositPrice()) };
  const amount = parseEther("2");
  for (const owner of [ALICE, BOB]) await vault.deposit(0, amount, owner, 0, { value: amount + price.value });
  for (const asset of [0, 1]) await vault.listGame(TIC_TAC_TOE, asset, price);
  const own = assets.connect(developer);
  const params = { kind: 1, unique: false, bound: false, cap: 9n, royaltyReceiver: CAROL, royaltyBps: 1_000, uri: "" };
  const id = await own.defineItem.staticCall(TIC_TAC_TOE, params);
  await own.defineItem(TIC_TAC_TOE, params);
  await own.mint(developer, id, 4n);
  await own.setApprovalForAll(vault, true);
  await vault.depositItems(id, 4n, BOB, BOBS_ACCOUNT, price);
  await token!.cos.connect(await signerAs(token!.ecosystemVault)).transfer(ALICE, parseEther("5"));
  return `${id}`;
}

/** A home chain whose rollup has launched, with the L1 queue of {@link stockLayer2}. */
export async function stockedLayer2(): Promise<TasksFixture & { readonly item: string }> {
  const fixture = await running();
  const layer2 = await bondedLayer2(fixture, (await parts()).sequencer);
  await layer2.launch();
  return { ...fixture, item: await stockLayer2(fixture.deployment) };
}
