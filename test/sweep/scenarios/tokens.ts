import { time } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import type { TransferSent } from "../../../tasks/qsc/exchange";
import { startCounterpartChain } from "../../support/scenes/counterparts";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../../support/scenes/deployment";
import type { Scenario } from "../harness/scenario";
import { AS_MULTISIG, DAY, OTHER, SENDER, onHome, scheduled, type HomeStage } from "./home";
import { remoteOf } from "./messages";

const token = "GAME";
const chain = `${REMOTE_CHAIN}`;
const CERTIFICATE = { issuer: SENDER, ...AS_MULTISIG };
const CREATION = { name: "Game", symbol: token, cap: "1000", holders: `${SENDER}:100`, adminDelay: "60" };
const LINK = { token, chain, counterpart: REMOTE_GATEWAY, limit: "1000" };
const TRANSFER = { token, chain, to: OTHER, amount: "10", deadline: "+600", unchecked: true };
const FREEZE = { token, account: SENDER, amount: "40" };

async function createToken({ run }: HomeStage): Promise<void> {
  await run("qsc:certify", CERTIFICATE);
  await run("qsc:create", { ...CREATION, freezer: SENDER });
}

async function linkToken(stage: HomeStage): Promise<void> {
  await createToken(stage);
  await stage.run("qsc:link", LINK);
  await time.increase(DAY);
}

/** Defines a scenario that starts with a linked token, all of whose roles the sender has. */
function withToken(command: string, args: object): Scenario {
  return onHome(command, {
    async args(stage) {
      await linkToken(stage);
      return args;
    },
  });
}

/** Each run of `qsc:renounce` takes one step, so a second run by mistake would take the next one. */
function renouncing(variant: string, earlierRuns: number): Scenario {
  return onHome("qsc:renounce", {
    variant,
    async args(stage) {
      await linkToken(stage);
      for (const role of ["banker", "freezer", "pauser"]) await stage.run("qsc:renounce", { token, role });
      for (let count = 0; count < earlierRuns; count++) await stage.run("qsc:renounce", { token });
      await time.increase(DAY);
      return { token };
    },
  });
}

/** Creates a token that has no permits, and returns the arguments that create its lockbox. */
async function plainTokenLockbox(): Promise<{ readonly token: string }> {
  const plain = await ethers.deployContract("HostileERC20Mock");
  await plain.mint(SENDER, parseEther("100"));
  const args = { ...LINK, token: await plain.getAddress(), noCompile: true };
  return args;
}

/** Creates a lockbox, and returns the argument that names it. */
async function createLockbox({ run }: HomeStage, changes: object = {}): Promise<{ readonly token: string }> {
  const lockbox = await plainTokenLockbox();
  await run("qsc:lockbox", { ...lockbox, unchecked: true, ...changes });
  return { token: lockbox.token };
}

export const TOKEN_TASKS: readonly Scenario[] = [
  onHome("qsc:certify", { args: () => CERTIFICATE }),
  onHome("qsc:create", {
    async args({ run }) {
      await run("qsc:certify", CERTIFICATE);
      return CREATION;
    },
  }),
  onHome("qsc:link", {
    async args(stage) {
      await createToken(stage);
      return LINK;
    },
  }),
  withToken("qsc:limit", { token, chain, limit: "500" }),
  withToken("qsc:issue", { token, to: OTHER, amount: "5" }),
  withToken("qsc:freeze", FREEZE),
  onHome("qsc:unfreeze", {
    async args(stage) {
      await createToken(stage);
      await stage.run("qsc:freeze", FREEZE);
      return { ...FREEZE, amount: "10" };
    },
  }),
  withToken("qsc:pause", { token }),
  withToken("qsc:revoke", { token, role: "pauser", account: SENDER }),
  onHome("qsc:grant", {
    variant: "through the AccessManager",
    async args(stage) {
      return scheduled(stage, "qsc:grant", { ...(await createLockbox(stage)), role: "pauser", account: OTHER });
    },
  }),
  onHome("qsc:hand-over", {
    async args(stage) {
      const admin = stage.deployment.parameters.multisig;
      return { ...(await createLockbox(stage, { admin })), ...AS_MULTISIG };
    },
  }),
  renouncing("for the linker role", 0),
  renouncing("for the admin role", 2),
  withToken("qsc:exchange", TRANSFER),
  onHome("qsc:exchange", {
    variant: "through a lockbox, with an approval",
    args: async (stage) => ({ ...TRANSFER, ...(await createLockbox(stage)) }),
  }),
  onHome("qsc:lockbox", {
    async args({ onClose }) {
      const other = await startCounterpartChain(31_337n);
      onClose(() => other.stop());
      return { ...(await plainTokenLockbox()), counterpart: await other.create(), target: other.node.url };
    },
  }),
  onHome("qcp:reclaim", {
    async args(stage) {
      await linkToken(stage);
      const { id } = await stage.run<TransferSent>("qsc:exchange", TRANSFER);
      const remote = await remoteOf(stage.deployment);
      remote.deliverBatch(1n, 1n);
      await stage.deployment.gateway.deliver(encodeDelivery(remote.delivery(attesters(), { resultsFrom: 0 })));
      return { token, id };
    },
  }),
];
