import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { COSStakingClient } from "../../sdk/staking/cosStakingClient";
import { DelegationClient } from "../../sdk/staking/delegationClient";
import { NodeStakingClient } from "../../sdk/staking/nodeStakingClient";
import { addressesOf } from "../../tasks/openDeployment";
import { MeteredChain } from "../../test/support/endpoints/meteredChain";
import { accountScene, fundedHome } from "../../test/support/scenes/accountScene";
import { stakeMany } from "../../test/support/scenes/largeAccount";
import { readPositions } from "../../web/src/features/earn/positions";
import { readStaking } from "../../web/src/features/earn/stakingView";
import { clientCostOf } from "./costs";
import type { Fixture } from "./row";

/** An account with as many nodes, COS stakes and undelegations. */
export const largeAccount: Fixture = {
  usual: 50,
  unit: "positions of each kind",
  async run({ size, seed, measure }) {
    const home = await fundedHome(10_000n);
    const scene = accountScene(home);
    const { address } = scene.wallet;
    await stakeMany(home, scene, size);
    const owner = await ethers.getImpersonatedSigner(address);
    const [validator = ""] = await home.validatorRegistry.activeOperators();
    await home.token.cos.connect(owner).approve(home.delegation, ethers.MaxUint256);
    await home.delegation.connect(owner).delegate(validator, parseEther(`${size}`));
    for (let count = 0; count < size; count++) {
      await home.delegation.connect(owner).undelegate(validator, parseEther("1"));
    }

    using chain = new MeteredChain(seed);
    // A first screen has up to a hundred positions of each pool, so only its requests are flat.
    const firstScreen = () =>
      Promise.all([readStaking(scene.site, address), readPositions(scene.site, address, { isFull: false })]);
    await measure({ name: "the Earn page's first screen", growth: "linear", budget: { requests: 100 } }, () =>
      clientCostOf(chain, firstScreen),
    );
    const addresses = addressesOf(home.deploymentFile);
    const lists: Readonly<Record<string, () => Promise<unknown>>> = {
      "the Wallet and Inbox pages with all positions": () => readPositions(scene.site, address, { isFull: true }),
      "StakePoolClient.positionsOf for nodes": () =>
        new NodeStakingClient(ethers.provider, addresses).positionsOf(address),
      "StakePoolClient.positionsOf for COS": () =>
        new COSStakingClient(ethers.provider, addresses).positionsOf(address),
      "DelegationClient.delegation": () =>
        new DelegationClient(ethers.provider, addresses).delegation(validator, address),
      "DelegationClient.validators": () => new DelegationClient(ethers.provider, addresses).validators(),
    };
    for (const [name, read] of Object.entries(lists)) {
      const row = { name, covers: name.split(" ", 1), growth: "linear", budget: { requests: 30 + size / 5 } } as const;
      await measure(row, () => clientCostOf(chain, read));
    }
  },
};
