import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { MaxUint256, ZeroAddress, parseEther, type ContractTransactionResponse, type Signer } from "ethers";
import type { AccessManager, COSToken, Delegation } from "../../../typechain-types";
import { deploy } from "./crosschain";
import { UNCAPPED_BPS } from "./token";

export const DAY = 86_400n;
export const UNBONDING = 15n * DAY;
/** Initial value of a share: one wei. */
export const SCALE = 10n ** 27n;
export const cos = (amount: string | number): bigint => parseEther(String(amount));

/** Role of the tests' access manager. */
const TREASURER_ROLE = 2n;

export interface Account {
  readonly signer: Signer;
  readonly address: string;
}

export interface DelegationFixture {
  readonly manager: AccessManager;
  readonly token: COSToken;
  readonly delegation: Delegation;
  readonly address: string;
  /** Account in the place of the registry and of `Liveness`. */
  readonly registry: Account;
  readonly timelock: Account;
  readonly vault: Account;
  readonly treasury: Account;
  readonly community: Account;
  readonly validators: readonly Account[];
  readonly delegators: readonly Account[];
}

export const RICH = cos(10_000_000);
/** Commission of the fixture's validators: 10 %, at most 30 %, 1 % a change: the widest possible terms. */
export const TERMS = { max: 3_000n, change: 100n, commission: 1_000n } as const;

/**
 * Four validators with open pools and a seat, and six delegators; all accounts have enough approved COS, and nothing is
 * bonded.
 */
export async function deployDelegation(maxYearlyBps = UNCAPPED_BPS): Promise<DelegationFixture> {
  const signers = await ethers.getSigners();
  const accounts: Account[] = await Promise.all(
    signers.map(async (signer) => ({ signer, address: await signer.getAddress() })),
  );
  const [admin, registry, timelock, vault, treasury, community] = accounts as [
    Account,
    Account,
    Account,
    Account,
    Account,
    Account,
  ];
  const validators = accounts.slice(6, 10);
  const delegators = accounts.slice(10, 16);
  const manager = await deploy<AccessManager>("CouncilAccessManager", [admin.address]);
  const share = cos(200_000_000);
  const token = await deploy<COSToken>("COSToken", [
    [0, 1, 2, 3, 4].map(() => ({ vault: vault.address, amount: share })),
  ]);
  const delegation = await deploy<Delegation>("Delegation", [
    await manager.getAddress(),
    {
      cos: await token.getAddress(),
      vault: vault.address,
      treasury: treasury.address,
      community: community.address,
      epochSeconds: DAY,
      maxYearlyBps,
    },
  ]);
  const address = await delegation.getAddress();
  await delegation.setRegistry(registry.address);
  await delegation.setLiveness(registry.address);
  const ofTimelock = (["setTreasury", "setCommunity"] as const).map(
    (name) => delegation.interface.getFunction(name).selector,
  );
  await manager.setTargetFunctionRole(address, ofTimelock, TREASURER_ROLE);
  await manager.grantRole(TREASURER_ROLE, timelock.address, 0);
  await token.connect(vault.signer).approve(address, MaxUint256);
  for (const { signer, address: account } of [...validators, ...delegators]) {
    await token.connect(vault.signer).transfer(account, RICH);
    await token.connect(signer).approve(address, MaxUint256);
  }
  for (const validator of validators) {
    await delegation.connect(registry.signer).open(validator.address, TERMS.max, TERMS.change, TERMS.commission);
    await delegation.connect(registry.signer).updateActiveSet(ZeroAddress, validator.address);
  }
  return {
    manager,
    token,
    delegation,
    address,
    registry,
    timelock,
    vault,
    treasury,
    community,
    validators,
    delegators,
  };
}

export const now = async (): Promise<bigint> => BigInt(await time.latest());

/** Sets the time of the next block. */
export const at = (timestamp: bigint): Promise<void> => time.setNextBlockTimestamp(timestamp);

/** Start of the next reward epoch. */
export async function nextEpochStart(): Promise<bigint> {
  return ((await now()) / DAY + 1n) * DAY;
}

/** Sends all transactions in one block, at `timestamp`. Rejects if one reverts or is left out. */
export async function inOneBlock(timestamp: bigint, ...calls: readonly (() => Sent)[]): Promise<void> {
  await ethers.provider.send("evm_setAutomine", [false]);
  try {
    await at(timestamp);
    const hashes: string[] = [];
    for (const call of calls) hashes.push((await call()).hash);
    await mine();
    for (const [index, hash] of hashes.entries()) {
      const receipt = await ethers.provider.getTransactionReceipt(hash);
      if (receipt === null) throw new Error(`Transaction ${index} is not in the block.`);
      if (receipt.status !== 1) throw new Error(`Transaction ${index} of the block reverted.`);
    }
  } finally {
    await ethers.provider.send("evm_setAutomine", [true]);
  }
}

export type Sent = Promise<ContractTransactionResponse>;

/** The fixture's calls by their actors. */
export function actions({ delegation, registry, vault }: DelegationFixture) {
  return {
    delegate: (by: Account, validator: Account, amount: bigint): Sent =>
      delegation.connect(by.signer).delegate(validator.address, amount),
    undelegate: (by: Account, validator: Account, shares: bigint): Sent =>
      delegation.connect(by.signer).undelegate(validator.address, shares),
    withdraw: (by: Account, validator: Account, id: bigint | number, to = by): Sent =>
      delegation.connect(by.signer).withdraw(validator.address, id, to.address),
    claim: (by: Account, validator: Account, to = by): Sent =>
      delegation.connect(by.signer).claim(validator.address, to.address),
    slash: (validator: Account, bps: bigint): Sent => delegation.connect(registry.signer).slash(validator.address, bps),
    close: (validator: Account): Sent => delegation.connect(registry.signer).close(validator.address),
    updateActiveSet: (leaving: Account | undefined, entering: Account | undefined): Sent =>
      delegation
        .connect(registry.signer)
        .updateActiveSet(leaving?.address ?? ZeroAddress, entering?.address ?? ZeroAddress),
    settle: (
      epoch: bigint,
      proposer: Account | undefined,
      signed: readonly Account[],
      absent: readonly Account[] = [],
    ): Sent =>
      delegation.connect(registry.signer).settle(
        epoch,
        proposer?.address ?? ZeroAddress,
        signed.map((account) => account.address),
        absent.map((account) => account.address),
      ),
    fund: (amount: bigint, newEnd: bigint): Sent => delegation.connect(vault.signer).fund(amount, newEnd),
  };
}
