import type { ContractTransactionResponse } from "ethers";
import { ethers } from "hardhat";
import { LANE_FEES } from "../../../deploy/parameters/lanes";
import { mined } from "../../../sdk/chain/mined";
import type { BridgedItems, ItemLockbox } from "../../../typechain-types";
import { mint, withItems } from "./assets";
import { REMOTE_CHAIN, REMOTE_GATEWAY, deployGateway } from "./crosschain";
import { HOME, REMOTE } from "./qsc";

/** Potions that alice has at first. She also has 30 heroes, two swords and two medals. */
export const POTIONS = 5_000n;

async function withHolder() {
  const fixture = await withItems();
  const { alice, potion, hero, sword, medal } = fixture;
  await mint(fixture, alice, potion, POTIONS);
  await mint(fixture, alice, hero, 30n);
  for (const item of [sword, medal]) await mint(fixture, alice, item, 2n);
  return fixture;
}

/** Both ends, linked over gateways whose deliveries the test decides. Alice and bob have approved the lockbox. */
export async function deployItemBridge() {
  const fixture = await withHolder();
  const { manager, assets, alice, bob } = fixture;
  const homeGateway = await ethers.deployContract("GatewayMock", [HOME]);
  const remoteGateway = await ethers.deployContract("GatewayMock", [REMOTE]);
  const lockbox = await ethers.deployContract("ItemLockbox", [manager, homeGateway, assets]);
  const bridged = await ethers.deployContract("BridgedItems", [manager, remoteGateway, HOME, lockbox]);
  await lockbox.link(REMOTE, bridged);
  for (const holder of [alice, bob]) await assets.connect(holder).setApprovalForAll(lockbox, true);
  return { ...fixture, homeGateway, remoteGateway, lockbox, bridged };
}
export type ItemBridgeFixture = Awaited<ReturnType<typeof deployItemBridge>>;

/** A lockbox, connected to alice, on a real gateway whose lane has the fees of a live one. */
export async function deployPaidItemLockbox() {
  const fixture = await withHolder();
  const { gateway, remote, wallets } = await deployGateway();
  const { manager, assets, alice } = fixture;
  await gateway.setFees(REMOTE_CHAIN, LANE_FEES);
  const lockbox = await ethers.deployContract("ItemLockbox", [manager, gateway, assets]);
  await lockbox.link(REMOTE_CHAIN, REMOTE_GATEWAY);
  await assets.connect(alice).setApprovalForAll(lockbox, true);
  return { ...fixture, gateway, remote, wallets, lockbox: lockbox.connect(alice) };
}

/** The gateway's id of the one transfer in a transaction. */
export async function itemSendId(
  end: ItemLockbox | BridgedItems,
  sent: Promise<ContractTransactionResponse>,
): Promise<string> {
  const { topicHash } = end.filters.ItemSent().fragment;
  return (await mined(sent)).logs.find(({ topics }) => topics[0] === topicHash)!.topics[1]!;
}
