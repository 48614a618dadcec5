import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { startInProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { Layer2, bodyOf, commitmentOf } from "../../../support/layer2/rollup";
import { postedLayer2 } from "../../../tasks/layer2/postedLayer2";
import { ALICE, BOB } from "../../../tasks/layer2/stockedLayer2";
import { taskScenarios, type Scenario } from "../../harness/scenario";
import { AS_MULTISIG } from "../home";

const onPosted = taskScenarios(postedLayer2);

export const LAYER2_CONTRACT_TASKS: readonly Scenario[] = [
  onPosted("layer2:bond", { args: () => ({ from: ALICE }) }),
  onPosted("layer2:deposit-cap", { args: () => ({ asset: "COS", cap: "7", ...AS_MULTISIG }) }),
  onPosted("layer2:challenge", {
    variant: "to withdraw a reward",
    async args({ rollup, layer2: shared }) {
      const layer2 = await shared.copy();
      const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
      const prover = rollup.connect(await ethers.getSigner(ALICE));
      await prover.commitProof(commitmentOf(lie, 0, ALICE));
      await mine();
      await prover.proveFraud(layer2.proofOf(lie, 0, ALICE));
      await time.increase(await rollup.CHALLENGE_SECONDS());
      return { from: ALICE, to: BOB };
    },
  }),
  onPosted("layer2:escape", {
    variant: "to freeze, pay a balance and refund a deposit",
    async args({ rollup, vault, onClose }) {
      await vault.deposit(0, 70n, BOB, 0, { value: 70n + (await rollup.depositPrice()) });
      await time.increase((await rollup.OPEN_SECONDS()) + (await rollup.CHALLENGE_SECONDS()));
      const endpoint = await startInProcessEndpoint();
      onClose(() => endpoint.stop());
      return { all: true, rpcUrls: endpoint.url };
    },
  }),
];
