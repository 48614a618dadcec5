import { ethers } from "hardhat";
import { MaxUint256, type BaseContract } from "ethers";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import {
  IERC20__factory,
  type COSToken,
  type GatewayMock,
  type HookedERC20Mock,
  type HostileERC20Mock,
  type Lockbox,
  type QSC,
  type TaxingERC20Mock,
} from "../../../typechain-types";
import type { LockboxRolesStruct } from "../../../typechain-types/contracts/qsc/Lockbox";
import { ADMIN_DELAY, HOME, REMOTE, UNLIMITED, actors, remoteParamsOf, type Actors } from "./qsc";
import { deployCOS } from "./token";

/** A lockbox of an existing token on the home chain, and its counterpart on the remote chain. */
export interface Bridge<Token> extends Actors {
  readonly token: Token;
  readonly lockbox: Lockbox;
  readonly remote: QSC;
  readonly homeGateway: GatewayMock;
  readonly remoteGateway: GatewayMock;
}

/** Tokens that alice has at first. */
export const HELD = 1_000_000n;

export function lockboxRolesOf({ admin, pauser, linker }: Actors): LockboxRolesStruct {
  return { admin: admin.address, adminDelay: ADMIN_DELAY, pauser: pauser.address, linker: linker.address };
}

/** Deploys a lockbox and its counterpart for a token, and approves the lockbox for alice and bob. */
async function deployBridge<Token extends BaseContract>(token: Token): Promise<Bridge<Token>> {
  const of = await actors();
  const homeGateway = await ethers.deployContract("GatewayMock", [HOME], of.admin);
  const remoteGateway = await ethers.deployContract("GatewayMock", [REMOTE], of.admin);
  const remote = await ethers.deployContract("QSC", [remoteParamsOf(of), remoteGateway], of.admin);
  const links = [{ chainId: REMOTE, counterpart: remote, inbound: UNLIMITED }];
  const lockbox = await ethers.deployContract("Lockbox", [token, homeGateway, lockboxRolesOf(of), links], of.admin);
  await remote.connect(of.linker).link(HOME, lockbox, UNLIMITED);
  await time.increase(ADMIN_DELAY);
  for (const holder of [of.alice, of.bob]) {
    await IERC20__factory.connect(await token.getAddress(), holder).approve(lockbox, MaxUint256);
  }
  return { ...of, token, lockbox, remote, homeGateway, remoteGateway };
}

/** A bridge for COS: alice has `HELD`, the admin the rest. */
export async function deployCOSBridge(): Promise<Bridge<COSToken>> {
  const { admin, alice } = await actors();
  const token = await deployCOS(admin.address);
  await token.connect(admin).transfer(alice, HELD);
  return deployBridge(token);
}

/** A bridge for a token that takes fees, returns false or changes balances. */
export async function deployHostileBridge(): Promise<Bridge<HostileERC20Mock>> {
  const { alice } = await actors();
  const token = await ethers.deployContract("HostileERC20Mock");
  await token.mint(alice, HELD);
  return deployBridge(token);
}

/** A bridge for a token whose transfers can become costly, in gas or in tokens. */
export async function deployTaxingBridge(): Promise<Bridge<TaxingERC20Mock>> {
  return deployBridge(await ethers.deployContract("TaxingERC20Mock", [(await actors()).alice, HELD]));
}

/** A bridge for a token that calls out during transfers. Alice and the token itself have `HELD` each. */
export async function deployHookedBridge(): Promise<Bridge<HookedERC20Mock>> {
  const { alice } = await actors();
  const token = await ethers.deployContract("HookedERC20Mock");
  await token.mint(alice, HELD);
  await token.mint(token, HELD);
  const bridge = await deployBridge(token);
  await token.approveOwn(bridge.lockbox);
  return bridge;
}
