import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { parseEther, type Signer } from "ethers";
import type { AccessManager, COSStaking, COSToken, NodeStaking, Vault } from "../../../typechain-types";
import { deploy } from "./crosschain";
import { UNCAPPED_BPS, deployCOS } from "./token";

export const DAY = 86_400n;
export const WEEK = 7n * DAY;
export const LOCK = 63_072_000n;
export const IDLE = 30n * DAY;
export const BOND = 15n * DAY;
export const COOLDOWN = 7n * DAY;
export const MINIMUM = parseEther("100");
export const TERMS = [0n, 90n * DAY, 180n * DAY, 365n * DAY, 730n * DAY];
export const FOREVER = (1n << 64n) - 1n;
export const SCALE = 1n << 128n;
export const ACC = 10n ** 27n;
/** Rate of the stream that `stream` funds, per second. */
export const RATE = parseEther("1");
/** `NodeKind` and `NodeState` in the contract's order. */
export const KIND = { cellular: 0n, core: 1n } as const;
export const STATE = { held: 0n, released: 1n, withdrawn: 2n, renewed: 3n, slashed: 4n } as const;
export const PRICE = [parseEther("1"), parseEther("100")] as const;

const TREASURER_ROLE = 3n;
const SETTER_ROLE = 2n;

export interface PoolFixture {
  readonly manager: AccessManager;
  readonly cos: COSToken;
  readonly vault: Vault;
  readonly admin: Signer;
  readonly registry: Signer;
  readonly timelock: Signer;
  readonly treasury: string;
  readonly alice: Signer;
  readonly bob: Signer;
  readonly carol: Signer;
  /** Four operators, as at genesis. */
  readonly operators: readonly Signer[];
}

export interface NodeFixture extends PoolFixture {
  readonly pool: NodeStaking;
}

export interface COSFixture extends PoolFixture {
  readonly pool: COSStaking;
}

export interface NodeChoice {
  readonly cellularPrice?: bigint;
  /** 0 by default: a single node gets the whole stream. */
  readonly minTakenBps?: number;
  readonly cellularCap?: number;
  readonly coreCap?: number;
  readonly coreOpensAt?: number;
  readonly cos?: string;
}

async function deployParts(): Promise<PoolFixture> {
  const [admin, registry, timelock, alice, bob, carol, ...others] = await ethers.getSigners();
  if (!admin || !registry || !timelock || !alice || !bob || !carol) throw new Error("too few accounts");
  const manager = await deploy<AccessManager>("AccessManager", [admin.address]);
  const vault = await deploy<Vault>("Vault", [await manager.getAddress()]);
  const cos = await deployCOS(await vault.getAddress());
  const spending = (["fund", "transfer"] as const).map((name) => vault.interface.getFunction(name).selector);
  await manager.setTargetFunctionRole(vault, spending, TREASURER_ROLE);
  await manager.grantRole(TREASURER_ROLE, admin, 0);
  for (const account of [alice, bob, carol]) await setBalance(account.address, parseEther("100000"));
  const treasury = ethers.getAddress("0x7000000000000000000000000000000000000007");
  const operators = others.slice(0, 4);
  return { manager, cos, vault, admin, registry, timelock, treasury, alice, bob, carol, operators };
}

/** A node pool with small capacities, without stakes and funding. */
export async function deployNodes({
  cellularPrice = PRICE[0],
  minTakenBps = 0,
  cellularCap = 3,
  coreCap = 6,
  coreOpensAt = cellularCap,
  cos,
}: NodeChoice = {}): Promise<NodeFixture> {
  const parts = await deployParts();
  const pool = await deploy<NodeStaking>("NodeStaking", [
    await parts.manager.getAddress(),
    cos ?? (await parts.cos.getAddress()),
    await parts.vault.getAddress(),
    {
      cellularPrice,
      minTakenBps,
      cellularCap,
      coreCap,
      coreOpensAt,
      idleSeconds: IDLE,
      treasury: parts.treasury,
      genesisOperators: await Promise.all(parts.operators.map((operator) => operator.getAddress())),
    },
  ]);
  await parts.manager.setTargetFunctionRole(pool, [pool.interface.getFunction("setTreasury").selector], SETTER_ROLE);
  await parts.manager.grantRole(SETTER_ROLE, parts.timelock, 0);
  await pool.setRegistry(parts.registry);
  return { ...parts, pool };
}

/** A COS pool without stakes and funding; three accounts have 1,000,000 COS each, approved. */
export async function deployCOSPool(
  terms: readonly bigint[] = TERMS,
  cos?: string,
  maxYearlyBps = UNCAPPED_BPS,
): Promise<COSFixture> {
  const parts = await deployParts();
  const pool = await deploy<COSStaking>("COSStaking", [
    cos ?? (await parts.cos.getAddress()),
    await parts.vault.getAddress(),
    { minimum: MINIMUM, cooldownSeconds: COOLDOWN, termSeconds: terms, maxYearlyBps },
  ]);
  for (const account of [parts.alice, parts.bob, parts.carol]) {
    await parts.vault.transfer(parts.cos, account, parseEther("1000000"));
    await parts.cos.connect(account).approve(pool, ethers.MaxUint256);
  }
  return { ...parts, pool };
}

/** Funds the pool through the vault. */
export async function fund(
  { vault, cos }: PoolFixture,
  pool: NodeStaking | COSStaking,
  amount: bigint,
  newEnd: bigint,
) {
  return vault.fund(cos, pool, amount, newEnd);
}

/** Funds 1 COS a second from the next block on, for `duration`; returns the time of its start. */
export async function stream(
  parts: PoolFixture,
  pool: NodeStaking | COSStaking,
  duration = 1_000n * DAY,
): Promise<bigint> {
  const start = (await now()) + 10n;
  await at(start);
  await fund(parts, pool, RATE * duration, start + duration);
  return start;
}

/** Calls as the vault, for a token that the vault cannot use for funding. */
export async function asVault<Result>(
  { vault }: PoolFixture,
  act: (vault: Signer) => Promise<Result>,
): Promise<Result> {
  const address = await vault.getAddress();
  await setBalance(address, parseEther("100"));
  return act(await ethers.getImpersonatedSigner(address));
}

/** Sets the time of the next block. */
export async function at(timestamp: bigint): Promise<void> {
  await time.setNextBlockTimestamp(timestamp);
}

export async function now(): Promise<bigint> {
  return BigInt(await time.latest());
}

/** Stakes a node of the given kind for `owner`; returns its number. */
export async function stakeNode(pool: NodeStaking, owner: Signer, kind: 0n | 1n): Promise<bigint> {
  await pool.connect(owner).pledge(kind, 0, { value: await pool.priceOf(kind) });
  return pool.lastPosition();
}

export async function stakeCOS(pool: COSStaking, owner: Signer, term: number, amount: bigint): Promise<bigint> {
  await pool.connect(owner).pledge(term, amount, 0);
  return pool.lastPosition();
}
