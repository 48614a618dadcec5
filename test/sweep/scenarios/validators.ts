import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroHash } from "ethers";
import { ethers } from "hardhat";
import { consentOf } from "../../../deploy/operators";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { RemoteChain } from "../../support/contracts/crosschain";
import { messagesEvidence } from "../../support/contracts/validators";
import { accountOf } from "../../support/localAccounts";
import { namedWallet } from "../../support/namedWallet";
import { signerAs } from "../../support/scenes/accountScene";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../../support/scenes/deployment";
import type { Scenario } from "../harness/scenario";
import { AS_MULTISIG, DAY, SENDER, onHome, scheduled, type HomeStage } from "./home";

/** The indexes of the validators' accounts. */
const VALIDATORS = ["3", "4", "5", "6"] as const;
const AS_VALIDATOR = { from: VALIDATORS[0] };
const validator = accountOf(Number(VALIDATORS[0])).address;

async function newKey({ deployment }: HomeStage, operator: string): Promise<object> {
  const key = namedWallet("new signing key");
  return { signer: key.address, consent: await consentOf(deployment.validatorRegistry!, operator, key) };
}

/** Opens the places for core nodes, and returns the arguments with which the sender registers. */
async function registration(stage: HomeStage): Promise<object> {
  while (!(await stage.deployment.nodeStaking!.coreOpen())) await stage.run("node:pledge", { kind: "cellular" });
  return { publicUrl: "https://relayer.example", ...(await newKey(stage, SENDER)) };
}

/** Makes the sender a candidate, for whom the first two validators have voted. */
async function withTwoVotes(stage: HomeStage): Promise<object> {
  await stage.run("validator:register", await registration(stage));
  for (const from of VALIDATORS.slice(0, 2)) await stage.run("validator:vote", { candidate: SENDER, from });
  return { candidate: SENDER };
}

async function delegated({ run }: HomeStage): Promise<object> {
  await run("validator:delegate", { validator, amount: "300" });
  return { validator };
}

/** Returns the calldata of a delivery whose header all four validators have forged. */
function forgedDelivery(): string {
  const remote = new RemoteChain({ chainId: REMOTE_CHAIN, gateway: REMOTE_GATEWAY });
  const header = {
    source: 31_337n,
    sourceBlock: 1n,
    epoch: 1n,
    toSeq: 999n,
    acc: ZeroHash,
    ackSeq: 0n,
    resAcc: ZeroHash,
  };
  return GATEWAY.encodeFunctionData("deliver", [encodeDelivery(remote.delivery(attesters(), { header }))]);
}

const OPERATING: readonly Scenario[] = [
  onHome("validator:register", { variant: "with a new core node", args: registration }),
  onHome("validator:register", { variant: "with a new core node", signing: "node", args: registration }),
  onHome("validator:vote", {
    variant: "with the deciding vote",
    args: async (stage) => ({ ...(await withTwoVotes(stage)), from: VALIDATORS[2] }),
  }),
  onHome("validator:recover", { variant: "to schedule", args: () => ({ candidate: SENDER, ...AS_MULTISIG }) }),
  onHome("validator:recover", {
    variant: "to execute",
    args: async (stage) => scheduled(stage, "validator:recover", await withTwoVotes(stage)),
  }),
  onHome("validator:revoke", { args: () => AS_VALIDATOR }),
  onHome("validator:unjail", {
    async args({ run }) {
      await run("validator:revoke", AS_VALIDATOR);
      return AS_VALIDATOR;
    },
  }),
  onHome("validator:close", {
    async args({ run }) {
      const { closableAt } = await run<{ closableAt: bigint }>("validator:revoke", AS_VALIDATOR);
      await time.increaseTo(closableAt);
      return { validator };
    },
  }),
  onHome("validator:rotate-key", { args: async (stage) => ({ ...(await newKey(stage, validator)), ...AS_VALIDATOR }) }),
  onHome("validator:change", { args: () => ({ publicUrl: "https://moved.example", ...AS_VALIDATOR }) }),
  onHome("validator:commission", {
    async args({ deployment }) {
      await time.increase(DAY);
      const { commissionBps } = await deployment.delegation!.poolOf(validator);
      return { percent: `${Number(commissionBps) / 100 + 0.5}`, ...AS_VALIDATOR };
    },
  }),
];

const SLASHING: readonly Scenario[] = [
  onHome("validator:slash", {
    args({ folder }) {
      const file = join(folder, "evidence");
      writeFileSync(file, forgedDelivery());
      return { file, chain: `${REMOTE_CHAIN}` };
    },
  }),
  onHome("validator:pause-lanes", {
    async args({ deployment: { accessManager, slashing } }) {
      // An access manager without code of its own permits nothing, so the automatic pause fails.
      const manager = await accessManager.getAddress();
      const code = await ethers.provider.getCode(manager);
      await setCode(manager, "0x00");
      for (const key of attesters().slice(0, 2)) await slashing!.proveMessages(...messagesEvidence(key));
      await setCode(manager, code);
      return {};
    },
  }),
];

const DELEGATING: readonly Scenario[] = [
  onHome("validator:delegate", { args: () => ({ validator, amount: "100" }) }),
  onHome("validator:undelegate", { args: async (stage) => ({ ...(await delegated(stage)), amount: "100" }) }),
  onHome("validator:withdraw", {
    variant: "with two unbondings",
    async args(stage) {
      await delegated(stage);
      for (const amount of ["100", "50"]) await stage.run("validator:undelegate", { validator, amount });
      await time.increase(16 * DAY);
      return { validator };
    },
  }),
  onHome("validator:claim", {
    async args(stage) {
      await delegated(stage);
      await time.increase(DAY);
      const { delegation, liveness } = stage.deployment;
      const epoch = (await delegation!.currentRewardEpoch()) - 1n;
      await delegation!.connect(await signerAs(liveness!)).settle(epoch, validator, [validator], []);
      return { validator };
    },
  }),
];

export const VALIDATOR_TASKS: readonly Scenario[] = [...OPERATING, ...SLASHING, ...DELEGATING];
