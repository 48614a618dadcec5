import { ethers } from "hardhat";
import { MaxUint256, parseEther } from "ethers";
import { deployMarket } from "./market";
import { COOLDOWN, MINIMUM, TERMS } from "./staking";
import { deployCOS } from "./token";

export const LAND_PRICE = parseEther("100");
export const COMPLAINT_FEE = parseEther("70");
/** As long as a real one, which costs gas to read. */
export const URI = "ipfs://bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu";
const ARBITER_ROLE = 9n;

/** `World` and `Files` beside the market. Alice, Bob and Carol have COS that both may take; `admin` is the arbiter. */
export async function deployWorld() {
  const fixture = await deployMarket();
  const { market, splitter, admin, alice, bob, carol } = fixture;
  const manager = await ethers.getContractAt("AccessManager", await market.authority());
  const cos = await deployCOS(admin.address);
  await splitter.connect(admin).setTokenAllowed(cos, true);
  const stakingTerms = { minimum: MINIMUM, cooldownSeconds: COOLDOWN, termSeconds: TERMS, maxYearlyBps: 5_000 };
  const staking = await ethers.deployContract("COSStaking", [cos, manager, stakingTerms]);
  const world = await ethers.deployContract("World", [cos, market, LAND_PRICE, URI]);
  const files = await ethers.deployContract("Files", [manager, cos, staking, splitter, COMPLAINT_FEE]);
  await manager.setTargetFunctionRole(files, [files.interface.getFunction("rule").selector], ARBITER_ROLE);
  await manager.grantRole(ARBITER_ROLE, admin, 0);
  for (const account of [alice, bob, carol]) {
    await cos.connect(admin).transfer(account, parseEther("100000"));
    for (const spender of [world, files, staking]) await cos.connect(account).approve(spender, MaxUint256);
  }
  const land = await world.LAND();
  const game = await world.GAME();
  const treasury = await splitter.treasury();
  return { ...fixture, cos, staking, world, files, land, game, treasury };
}

export type WorldFixture = Awaited<ReturnType<typeof deployWorld>>;

/** Publishes a work of Alice, and returns its id. */
export async function publish({ world, alice }: WorldFixture, price: bigint, { cap = 10, bound = false } = {}) {
  const terms = [URI, cap, bound, 500, price] as const;
  const itemId = await world.connect(alice).publish.staticCall(...terms);
  await world.connect(alice).publish(...terms);
  return itemId;
}
