import { Contract, parseEther } from "ethers";
import { ethers } from "hardhat";
import { fileDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { createSwapRouter } from "../../../../devnet/apps/swap/createSwapRouter";
import { parts } from "../../../support/scenes/deployment";
import type { Scenario } from "../../harness/scenario";
import { SENDER, onHome, type HomeStage } from "../home";

const DEPOSIT = { token: "BNB", amount: "50", cos: "500" };
const EXCHANGE = [
  "function factory() view returns (address)",
  "function WETH() view returns (address)",
  "function createPair(address, address) returns (address)",
  "function deposit() payable",
  "function transfer(address, uint256)",
  "function mint(address)",
];

/** Adds an exchange without pools to the deployment, and returns its router's address. */
async function addRouter({ deployment, file }: HomeStage): Promise<string> {
  const address = await createSwapRouter((await parts()).deployer);
  const external = { SwapRouter: { address, block: 0 } };
  await fileDeploymentStore(file).save({ ...deployment.deploymentFile, external });
  return address;
}

/** Creates BNB's pool with tiny reserves at another price than the deposit's. */
async function addMispricedPool(stage: HomeStage): Promise<void> {
  const { cos } = stage.deployment.token!;
  const { user } = await parts();
  const at = (address: unknown): Contract => new Contract(`${address}`, EXCHANGE, user);
  const router = at(await addRouter(stage));
  const wrapped = at(await router.getFunction("WETH")());
  const createPair = at(await router.getFunction("factory")()).getFunction("createPair");
  const pool = at(await createPair.staticCall(wrapped, cos));
  await createPair(wrapped, cos);
  await wrapped.getFunction("deposit")({ value: 1_001n });
  await wrapped.getFunction("transfer")(pool, 1_001n);
  await cos.transfer(pool, 1_001n);
  await pool.getFunction("mint")(user);
}

function swapping(variant: string, args: object): Scenario {
  return onHome("swap", {
    variant,
    async args(stage) {
      await addRouter(stage);
      await stage.run("swap:pool", DEPOSIT);
      return args;
    },
  });
}

export const CORRECTING_PRICE = onHome("swap:pool", {
  variant: "after correcting the price",
  args: (stage) => addMispricedPool(stage).then(() => DEPOSIT),
});

export const SELLING_TOKEN = swapping("of a token, with an approval", { sell: "COS", buy: "BNB", amount: "5" });

export const SWAP_TASKS: readonly Scenario[] = [
  swapping("of BNB", { sell: "BNB", buy: "COS", amount: "0.5" }),
  SELLING_TOKEN,
  onHome("swap:pool", {
    variant: "with two approvals",
    async args(stage) {
      await addRouter(stage);
      const token = await ethers.deployContract("HostileERC20Mock");
      await token.mint(SENDER, parseEther("1000"));
      return { ...DEPOSIT, token: await token.getAddress() };
    },
  }),
  CORRECTING_PRICE,
];
