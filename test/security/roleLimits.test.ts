import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import {
  ZeroAddress,
  ZeroHash,
  concat,
  dataSlice,
  parseEther,
  parseUnits,
  type BaseContract,
  type Signer,
} from "ethers";
import { PUBLIC_ROLE, ROLES, roleName } from "../../deploy/roles/roles";
import type { AccessManager, IGame } from "../../typechain-types";
import { DAY, expectRevertsUntil, sendAt, timeOf } from "../support/boundary";
import { LIMITS, REMOTE_CHAIN, deploy } from "../support/contracts/crosschain";
import { KIND } from "../support/contracts/staking";
import { messagesEvidence, now } from "../support/contracts/validators";
import { segmentOf } from "../support/layer2/ledger";
import { Layer2, commit } from "../support/layer2/rollup";
import { executeDelayed, fundedAccount, giveCos, type Call } from "../support/scenes/mainnet";
import {
  LEAF,
  deployMainnetRollup,
  deposit,
  forceWithdrawal,
  leafProof,
  postInvalid,
  type MainnetRollup,
} from "../support/scenes/mainnetRollup";

// The numbers in this file are those of docs/security/admin-powers.md. They are written out on purpose, so that a
// change to a contract or to the mainnet values fails a test.

const BNB = parseEther("1");
const COS = parseEther("1000");
const idOf = (role: string): bigint => ROLES.find(({ name }) => name === role)!.id;

/** Encodes a call of a contract's function. */
function callOf(target: BaseContract, name: string, ...args: unknown[]): Call {
  return [target, target.interface.encodeFunctionData(name, args)];
}

/** Returns the names of the roles that an account has, each with its execution delay. */
async function rolesOf(manager: AccessManager, account: string): Promise<Record<string, bigint>> {
  const roles: Record<string, bigint> = {};
  for (const { args } of await manager.queryFilter(manager.filters.RoleGranted(undefined, account))) {
    const [isMember, delay] = await manager.hasRole(args.roleId, account);
    if (isMember) roles[roleName(args.roleId)] = delay;
  }
  return roles;
}

/** Registers a game for `developer`, and returns its ID. */
async function registerGame({ deployment }: MainnetRollup, developer: Signer): Promise<bigint> {
  const registry = deployment.games!.registry.connect(developer);
  await registry.registerGame(await deploy<IGame>("TicTacToe"), 0, 200_000, "", 0);
  return registry.gameCount();
}

/** The multisig's roles that have a delay, apart from `ADMIN`, each with its delay and one of its calls. */
const DELAYED: readonly (readonly [role: string, days: bigint, call: (scene: MainnetRollup) => Call])[] = [
  ["LANE_ADMIN", 1n, ({ gateway }) => callOf(gateway, "setLimits", REMOTE_CHAIN, LIMITS)],
  ["PARAMETERS", 2n, ({ deployment }) => callOf(deployment.games!.marketplace, "setFee", 0)],
  ["RECOVERY", 2n, ({ gateway }) => callOf(gateway, "unpauseLane", REMOTE_CHAIN)],
  ["TREASURER", 2n, ({ deployment, guardian }) => callOf(deployment.nodeStaking!, "setTreasury", guardian.address)],
  ["ROLLUP_ADMIN", 2n, ({ rollup, guardian }) => callOf(rollup, "setSequencer", guardian.address, true)],
];

/**
 * Mainnet with a user's funds in the contracts, after a thief has used the multisig to move those contracts to an
 * access manager of its own. The thief can then call their restricted functions without a delay, and nobody else can.
 */
async function takenOver() {
  const scene = await loadFixture(deployMainnetRollup);
  const { deployment, rollup, bank, gateway, manager } = scene;
  const user = await fundedAccount("user");
  const thief = await fundedAccount("thief");
  const nodes = deployment.nodeStaking!;
  const delegation = deployment.delegation!;
  const staking = deployment.cosStaking!;
  const registry = deployment.validatorRegistry!;
  const splitter = deployment.revenueSplitter!;
  const games = deployment.games!;
  const { cos } = deployment.token!;
  await giveCos(scene, user, 2n * COS);
  for (const pool of [delegation, staking]) await cos.connect(user).approve(pool, COS);
  await delegation.connect(user).delegate(scene.operators[0]!, COS);
  await staking.connect(user).pledge(0, COS, 0);
  const node = await nodes.connect(user).pledge.staticCall(KIND.cellular, 0, { value: BNB });
  await nodes.connect(user).pledge(KIND.cellular, 0, { value: BNB });
  await games.marketplace.connect(user).deposit({ value: BNB });
  const game = await registerGame(scene, user);
  const table = {
    setup: "0x",
    players: 2,
    token: ZeroAddress,
    stake: BNB,
    moveSeconds: 60,
    lifeSeconds: DAY,
    invited: [],
  };
  await games.engine.connect(user).createGame(game, table, { value: BNB });
  await games.revenue.connect(user).credit(game, ZeroAddress, BNB, { value: BNB });
  const layer2 = new Layer2(scene);
  await deposit(layer2, bank, user, BNB);
  await layer2.run([segmentOf(1)]);

  const authority = await deploy<AccessManager>("AccessManager", [thief.address], thief);
  const targets = [gateway, registry, nodes, delegation, splitter, games.revenue, games.marketplace, rollup, bank];
  const moves = targets.map(({ target }) => callOf(manager, "updateAuthority", target, authority.target));
  await executeDelayed(scene, scene.multisig, ...moves);
  return {
    ...scene,
    user,
    thief,
    nodes,
    delegation,
    staking,
    registry,
    splitter,
    games,
    cos,
    node,
    layer2,
    authority,
    targets,
  };
}

/** Like `takenOver`, after the thief has stopped everything that it can. A halt of moves is in effect. */
async function shutDown() {
  const scene = await loadFixture(takenOver);
  const { thief, authority } = scene;
  const rollup = scene.rollup.connect(thief);
  const from = (await now()) + 9n * DAY;
  await rollup.setMovesHalt(from, from + 30n * DAY);
  await rollup.setSequencer(scene.sequencer, false);
  await rollup.setL1QueueGasPrice(parseUnits("1", "gwei"));
  await scene.gateway.connect(thief).pauseAll();
  for (const token of [ZeroAddress, scene.cos]) await scene.splitter.connect(thief).setTokenAllowed(token, false);
  for (const target of scene.targets) await authority.setTargetClosed(target, true);
  await time.increaseTo(from);
  return { ...scene, movesHalt: { from, to: from + 30n * DAY, before: 0n } };
}

describe("AccessManager: limits of admin roles with mainnet parameters", () => {
  describe("after the deployment", () => {
    it("leaves the deployer no role and no scheduled call, and makes no restricted function public", async () => {
      const { manager, deployment } = await loadFixture(deployMainnetRollup);
      expect(await rolesOf(manager, deployment.deploymentFile.deployer)).to.deep.equal({});
      expect(await manager.queryFilter(manager.filters.OperationScheduled())).to.deep.equal([]);
      const opened = manager.filters.TargetFunctionRoleUpdated(undefined, undefined, PUBLIC_ROLE);
      expect(await manager.queryFilter(opened)).to.deep.equal([]);
    });

    it("gives the guardian only the GUARDIAN and PAUSER roles", async () => {
      const { manager, guardian } = await loadFixture(deployMainnetRollup);
      expect(await rolesOf(manager, guardian.address)).to.deep.equal({ GUARDIAN: 0n, PAUSER: 0n });
    });

    it("lets the multisig use only the CERTIFIER and ARBITER roles without a delay", async () => {
      const { manager, multisig } = await loadFixture(deployMainnetRollup);
      const roles = Object.entries(await rolesOf(manager, multisig.address));
      expect(roles.filter(([, delay]) => delay === 0n).map(([name]) => name)).to.have.members(["CERTIFIER", "ARBITER"]);
    });
  });

  for (const [role, days, callIn] of DELAYED) {
    describe(`the ${role} role`, () => {
      async function load() {
        const scene = await loadFixture(deployMainnetRollup);
        const [target, data] = callIn(scene);
        return { ...scene, target, data, manager: scene.manager.connect(scene.multisig) };
      }

      it(`must wait ${days * 24n} hours for a call, whether it is made directly, through the manager or in a multicall`, async () => {
        const { manager, multisig, target, data } = await load();
        const direct = multisig.sendTransaction({ to: target, data });
        await expect(direct).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
        const both = [
          callOf(manager, "schedule", target.target, data, 0)[1],
          callOf(manager, "execute", target.target, data)[1],
        ];
        await expect(manager.multicall(both)).to.be.revertedWithCustomError(manager, "AccessManagerNotReady");
        const backdated = manager.schedule(target, data, (await now()) + days * DAY);
        await expect(backdated).to.be.revertedWithCustomError(manager, "AccessManagerUnauthorizedCall");

        const execute = () => manager.execute(target, data);
        const scheduledAt = await timeOf(manager.schedule(target, data, 0));
        await expectRevertsUntil(scheduledAt + days * DAY, execute, manager, "AccessManagerNotReady");
        await expect(execute()).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
      });

      it("lets the guardian cancel a scheduled call until the last second, and restarts the delay if it is rescheduled", async () => {
        const { manager, multisig, guardian, stranger, target, data } = await load();
        const ready = (await timeOf(manager.schedule(target, data, 0))) + days * DAY;
        const byStranger = manager.connect(stranger).cancel(multisig, target, data);
        await expect(byStranger).to.be.revertedWithCustomError(manager, "AccessManagerUnauthorizedCancel");
        await sendAt(ready - 1n, () => manager.connect(guardian).cancel(multisig, target, data));
        const execute = () => manager.execute(target, data);
        await expect(execute()).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
        const again = await timeOf(manager.schedule(target, data, 0));
        await expectRevertsUntil(again + days * DAY, execute, manager, "AccessManagerNotReady");
      });

      it("keeps its delay even if the multisig uses its ADMIN role to regrant the role, make the call public or swap the manager", async () => {
        const { manager, multisig, stranger, vault: authority, target, data } = await load();
        const shortcuts = [
          callOf(manager, "grantRole", idOf(role), await stranger.getAddress(), 0),
          callOf(manager, "setTargetFunctionRole", target.target, [dataSlice(data, 0, 4)], PUBLIC_ROLE),
          callOf(manager, "updateAuthority", target.target, authority.target),
          callOf(target, "setAuthority", authority.target),
        ];
        const schedules = shortcuts.map(([to, call]) => callOf(manager, "schedule", to.target, call, 0)[1]);
        const scheduledAt = await timeOf(manager.multicall(schedules));
        for (const [to, call] of shortcuts) {
          const ready = await manager.getSchedule(await manager.hashOperation(multisig, to, call));
          expect(ready).to.be.at.least(scheduledAt + days * DAY);
        }
      });
    });
  }

  describe("scheduled calls", () => {
    it("lets the RECOVERY role unpause a lane immediately with a call that it scheduled before the pause", async () => {
      const { manager, gateway, multisig, guardian } = await loadFixture(deployMainnetRollup);
      const unpause = callOf(gateway, "unpauseLane", REMOTE_CHAIN);
      await manager.connect(multisig).schedule(...unpause, 0);
      await time.increase(2n * DAY);
      await gateway.connect(guardian).pauseLane(REMOTE_CHAIN);
      await manager.connect(multisig).execute(...unpause);
      expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(false);
    });

    it("treats calldata with an extra trailing byte as a different call, which the guardian must cancel separately", async () => {
      const { manager, rollup, multisig, guardian, stranger } = await loadFixture(deployMainnetRollup);
      const [, data] = callOf(rollup, "setSequencer", await stranger.getAddress(), true);
      const copy = concat([data, "0x00"]);
      for (const call of [data, copy]) await manager.connect(multisig).schedule(rollup, call, 0);
      await manager.connect(guardian).cancel(multisig, rollup, data);
      await time.increase(2n * DAY);
      await expect(manager.connect(multisig).execute(rollup, copy)).to.emit(rollup, "SequencerSet");
    });
  });

  describe("caps on fees and shares", () => {
    const CAPS: readonly (readonly [string, bigint, string, (scene: MainnetRollup, value: bigint) => Call])[] = [
      [
        "the marketplace fee at 10%",
        1_000n,
        "FeeOutOfRange",
        ({ deployment }, bps) => callOf(deployment.games!.marketplace, "setFee", bps),
      ],
      [
        "the L1 queue's base gas price at 1 gwei",
        parseUnits("1", "gwei"),
        "L1QueueGasPriceTooHigh",
        ({ rollup }, wei) => callOf(rollup, "setL1QueueGasPrice", wei),
      ],
      [
        "the share of fees that reimburses batch posting at 20%",
        2_000n,
        "RepaymentTooHigh",
        ({ bank, multisig }, bps) => callOf(bank, "setPostingRepayment", multisig.address, bps),
      ],
    ];
    for (const [what, cap, error, set] of CAPS) {
      it(`caps ${what}`, async () => {
        const scene = await loadFixture(deployMainnetRollup);
        const above = set(scene, cap + 1n);
        await expect(executeDelayed(scene, scene.multisig, above)).to.be.revertedWithCustomError(above[0], error);
        await executeDelayed(scene, scene.multisig, set(scene, cap));
      });
    }

    it("keeps an already registered game's 70% revenue share if the default shares are changed to pay only the treasury", async () => {
      const scene = await loadFixture(deployMainnetRollup);
      const { games, revenueSplitter } = scene.deployment;
      const game = await registerGame(scene, scene.stranger);
      await executeDelayed(scene, scene.multisig, callOf(games!.registry, "setShares", 0, 0, 10_000));
      await games!.revenue.connect(scene.stranger).credit(game, ZeroAddress, BNB, { value: BNB });
      expect(await revenueSplitter!.owed(scene.stranger, ZeroAddress)).to.equal(parseEther("0.7"));
    });
  });

  describe("an attacker with every role and no delay", () => {
    it("cannot change which contracts may slash, install a signer set or queue deposits", async () => {
      const { thief, gateway, registry, nodes, delegation, rollup, authority } = await loadFixture(takenOver);
      const own = authority.target;
      for (const [[target, data], error] of [
        [callOf(gateway, "setRegistry", own), "EpochsBegun"],
        [callOf(nodes, "setRegistry", own), "AlreadySet"],
        [callOf(delegation, "setRegistry", own), "AlreadySet"],
        [callOf(delegation, "setLiveness", own), "AlreadySet"],
        [callOf(registry, "setLiveness", own), "AlreadySet"],
        [callOf(registry, "setSlashers", own, own), "AlreadySet"],
        [callOf(rollup, "setVault", own), "VaultIsSet"],
      ] as const) {
        await expect(thief.sendTransaction({ to: target, data })).to.be.revertedWithCustomError(target, error);
      }
    });

    it("cannot slash, install a signer set, queue a deposit or withdraw a user's stake, even through its own access manager", async () => {
      const scene = await loadFixture(takenOver);
      const { thief, gateway, registry, nodes, delegation, rollup, authority } = scene;
      const validator = scene.operators[0]!.address;
      const key = scene.attesters[0]!.address;
      for (const [[target, data], error] of [
        [callOf(gateway, "setEpoch", { epoch: 2, validUntil: 0, signers: [] }), "WrongCaller"],
        [callOf(registry, "slash", key, 0, ZeroHash), "WrongCaller"],
        [callOf(registry, "jailMissing", validator), "WrongCaller"],
        [callOf(nodes, "slash", validator), "WrongCaller"],
        [callOf(delegation, "slash", validator, 10_000), "WrongCaller"],
        [callOf(nodes, "withdraw", scene.node, thief.address), "NotPositionOwner"],
        [callOf(rollup, "enqueue", "0x"), "NotTheVault"],
      ] as const) {
        await expect(thief.sendTransaction({ to: target, data })).to.be.revertedWithCustomError(target, error);
        await expect(authority.execute(target, data)).to.be.revertedWithCustomError(target, error);
      }
    });

    it("can take only the L1 queue fees from the rollup, not a sequencer bond or a fraud prover's reward", async () => {
      const scene = await loadFixture(takenOver);
      const { rollup, thief, prover } = scene;
      const layer2 = await scene.layer2.copy();
      await layer2.run([segmentOf(0)]);
      const invalid = await postInvalid(layer2);
      await commit(scene, invalid, 0);
      await rollup.proveFraud(layer2.proofOf(invalid, 0, await prover.getAddress()));
      const collect = () => rollup.connect(thief).withdrawL1QueueFees(thief);
      await expect(collect()).to.changeEtherBalance(thief, await rollup.depositPrice());
      await expect(collect()).to.be.revertedWithCustomError(rollup, "NothingToWithdraw");
    });

    it("cannot stop withdrawals of stakes and delegations", async () => {
      const { user, cos, node, operators, ...scene } = await loadFixture(shutDown);
      const nodes = scene.nodes.connect(user);
      const delegation = scene.delegation.connect(user);
      const staking = scene.staking.connect(user);
      await delegation.undelegate(operators[0]!, COS);
      await staking.leave(1);
      await time.increase(730n * DAY);
      await expect(delegation.withdraw(operators[0]!, 0, user)).to.changeTokenBalance(cos, user, COS);
      await expect(staking.withdraw(1, user)).to.changeTokenBalance(cos, user, COS);
      await expect(nodes.withdraw(node, user)).to.changeEtherBalance(user, BNB);
    });

    it("cannot stop withdrawals of wagers, marketplace funds and earned revenue", async () => {
      const { user, games, splitter } = await loadFixture(shutDown);
      await games.engine.connect(user).leaveGame(await games.engine.sessionCount());
      for (const holder of [games.engine.connect(user), games.marketplace.connect(user)]) {
        await expect(holder.withdraw(ZeroAddress, user)).to.changeEtherBalance(user, BNB);
      }
      await expect(splitter.connect(user).withdraw(ZeroAddress, user)).to.changeEtherBalance(user, parseEther("0.7"));
    });

    it("cannot stop a forced withdrawal from layer 2 or a fraud proof", async () => {
      const scene = await loadFixture(shutDown);
      const { rollup, bank, user, other, prover, movesHalt } = scene;
      const layer2 = await scene.layer2.copy();
      await forceWithdrawal(layer2, user, BNB);
      const { batch } = await layer2.post(await layer2.draft([segmentOf(1)], { movesHalt }), other);
      const exit = leafProof(layer2, LEAF.exit);
      await time.increase(DAY);
      const invalid = await postInvalid(layer2, other);
      await commit(scene, invalid, 0);
      await expect(rollup.proveFraud(layer2.proofOf(invalid, 0, await prover.getAddress()))).to.emit(
        rollup,
        "FraudProven",
      );
      await time.increaseTo(batch.postedAt + 7n * DAY);
      await expect(bank.claimExit(batch, exit)).to.changeEtherBalance(user, BNB);
    });

    it("cannot stop a signer set rotation, a slashing or a validator's exit", async () => {
      const { deployment, gateway, registry, nodes, attesters, operators } = await loadFixture(shutDown);
      await expect(registry.publishEpoch()).to.emit(gateway, "EpochRotated");
      // The second slash is a third of the set, so the registry also tries, and fails, to pause the lanes.
      for (const key of attesters.slice(0, 2)) await deployment.slashing!.proveMessages(...messagesEvidence(key));
      expect(await nodes.unswept()).to.equal(parseEther("200"));
      await expect(registry.connect(operators[2]).revoke()).to.emit(registry, "StatusSet");
    });
  });
});
