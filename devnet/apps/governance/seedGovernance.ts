import { parseEther } from "ethers";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { AdminTxReader, withAdminTx } from "../../../deploy/roles/adminTxs";
import { mined } from "../../../sdk/chain/mined";
import { handoverCalls } from "../../../tasks/apps/governance/handovers";
import { callArguments } from "../../../protocol/apps/governance/proposal";
import { AMPLE_GAS } from "../../economy";
import { ACCOUNTS } from "../../network";
import type { Seeding } from "../../seeding";

/**
 * The amount of COS that each validator delegates to itself. Four of these exceed three times the local quorum, and the
 * COS from one faucet request outvotes any one of them.
 */
const BOND = parseEther("8000");
const GRANT = { amount: parseEther("2000"), vestingSeconds: 365 * 86_400, purpose: "A board for Liar's Dice" } as const;

/**
 * Activates governance on a local network. The validators delegate COS to themselves, and the multisig hands control of
 * the parameters over to the governor. Two validators then pass a grant proposal, which the keeper executes.
 */
export async function seedGovernance({ network, deploymentPath, fund, pass }: Seeding): Promise<void> {
  const { home, artifacts, relayers } = network;
  const { deployment } = home;
  const { accessManager, token, delegation, governor, parameters } = deployment;
  if (!token || !delegation || !governor) throw new Error("not the home chain");
  const multisig = home.account(ACCOUNTS.multisig);
  const manager = accessManager.connect(multisig);
  const calls = await handoverCalls(deployment, "parameters", parameters.multisig);
  const send = async (encode: (data: string) => string) => {
    // Reset the nonce, because Hardhat tasks use this account too.
    multisig.reset();
    return mined(
      manager.multicall(
        calls.map(({ data }) => encode(data)),
        AMPLE_GAS,
      ),
    );
  };
  await send((data) => manager.interface.encodeFunctionData("schedule", [manager.target, data, 0]));

  const validators = relayers.map((_, index) => home.account(ACCOUNTS.operators + index));
  const bonded = [];
  for (const validator of validators) {
    if ((await delegation.poolOf(validator)).closed) continue;
    await fund(await validator.getAddress());
    validator.reset();
    await token.cos.connect(validator).approve(delegation, BOND, AMPLE_GAS);
    await mined(delegation.connect(validator).delegate(validator, BOND, AMPLE_GAS));
    bonded.push(governor.connect(validator));
  }
  // A proposer must have had its votes at the latest checkpoint, and checkpoints are one voting delay apart.
  await pass(await governor.votingDelay());
  const [first = governor, second = first] = bonded;
  const receiver = await home.account(ACCOUNTS.alice).getAddress();
  const data = first.interface.encodeFunctionData("grant", [
    receiver,
    GRANT.amount,
    GRANT.vestingSeconds,
    GRANT.purpose,
  ]);
  const proposal = [
    ...callArguments([{ to: `${first.target}`, value: "0", data }]),
    `Grant: ${GRANT.purpose}`,
  ] as const;
  const id = await first.propose.staticCall(...proposal);
  await mined(first.propose(...proposal, AMPLE_GAS));

  await pass(parameters.delays.admin);
  for (const voter of [first, second]) await voter.castVote(id, 1, AMPLE_GAS);
  const receipt = await send((data) => manager.interface.encodeFunctionData("execute", [manager.target, data]));
  const deploymentStore = fileDeploymentStore(deploymentPath);
  const reader = await AdminTxReader.over(deployment.deploymentFile, artifacts);
  const deploymentFile = await deploymentStore.load();
  const adminTx = receipt && reader.adminTxOf(receipt);
  if (deploymentFile && adminTx) await deploymentStore.save(withAdminTx(deploymentFile, adminTx));
}
