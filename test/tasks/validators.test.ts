import { writeFile } from "node:fs/promises";
import { join, dirname } from "node:path";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { Wallet, id, parseEther } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { consentOf } from "../../deploy/operators";
import type { MeasureMachine } from "../../relayer/layer2/speed/judgeMachine";
import { writeKeystore } from "../../runtime/config/keystore";
import { NodeStakingClient } from "../../sdk/staking/nodeStakingClient";
import { addressesOf } from "../../tasks/openDeployment";
import { findCoreNode } from "../../deploy/operators";
import { KIND } from "../support/contracts/staking";
import { rejection } from "../support/expectError";
import { openSession, type Session } from "../../tasks/session";
import { register } from "../../tasks/validator/register";
import { requireFastMachine } from "../../tasks/validator/speedCheck";
import type { ValidatorStatus } from "../../tasks/validator/showValidators";
import { parts, startValidators, announceBytes } from "../support/scenes/deployment";
import { temporaryFolder } from "../support/temporaryFolder";
import { recordingSay, errorMessageOf, run, deployed, writeDeploymentFile } from "./support";
import { markKey } from "../../relayer/app/homeNetwork/networkMarks";
import type { DryRunResult } from "../../tasks/dryRun/runDry";

/** The account index of the first of the four operators. */
const FIRST = 3;
/** The account index of the candidate, who has no role yet. */
const CANDIDATE = 12;
const PASSWORD = "correct horse";

interface ValidatorsFixture {
  readonly file: string;
  readonly folder: string;
  readonly deployment: Deployment;
  readonly candidate: string;
  /** The candidate's core node. */
  readonly position: bigint;
}

/** Four validators with epoch 1; one more account has a core node. */
async function running(): Promise<ValidatorsFixture> {
  const { deployment, file } = await deployed();
  await startValidators(deployment);
  const { nodeStaking } = deployment;
  if (nodeStaking === undefined) throw new Error("not the home chain");
  const owner = (await ethers.getSigners())[CANDIDATE]!;
  // Cellular places open first.
  while (!(await nodeStaking.coreOpen())) await nodeStaking.connect(owner).pledge(0, 0, { value: parseEther("1") });
  const position = await nodeStaking.connect(owner).pledge.staticCall(KIND.core, 0, { value: parseEther("100") });
  await nodeStaking.connect(owner).pledge(KIND.core, 0, { value: parseEther("100") });
  return { file, folder: dirname(file), deployment, candidate: owner.address, position };
}

/** As {@link running}, with the fifth account registered as a candidate. */
async function registered(): Promise<ValidatorsFixture> {
  const fixture = await running();
  await run(fixture.file, "validator:register", await registration(fixture));
  return fixture;
}

async function registration({ deployment, candidate, position }: ValidatorsFixture) {
  const key = new Wallet(id("candidate's key"));
  const consent = await consentOf(deployment.validatorRegistry!, candidate, key);
  return {
    from: String(CANDIDATE),
    position: String(position),
    publicUrl: "https://relayer.example",
    signer: key.address,
    consent,
    commission: "7.5",
  };
}

const operator = async (index: number): Promise<string> => (await parts()).operators[index]!.getAddress();

describe("validator:* tasks", () => {
  describe("validator:register", () => {
    it("registers the owner of a core node (100 BNB stake) as a candidate with the given commission", async () => {
      const fixture = await loadFixture(running);
      const { deployment, candidate } = fixture;
      expect(await run(fixture.file, "validator:register", await registration(fixture))).to.deep.equal({
        status: "candidate",
      });
      const pool = await deployment.delegation!.poolOf(candidate);
      expect([pool.commissionBps, pool.maxCommissionBps, pool.maxChangeBps]).to.deep.equal([750n, 2_000n, 100n]);
      expect(await deployment.nodeStaking!.boundPosition(candidate)).to.equal(fixture.position);
    });

    /** The registration of an account without a node, by its index. */
    async function newcomer(fixture: ValidatorsFixture, index: number) {
      const { address } = (await ethers.getSigners())[index]!;
      const args = await registration({ ...fixture, candidate: address });
      return { address, args: { ...args, from: String(index), position: undefined } };
    }

    it("stakes a core node for an account without one, and only once if the first registration fails", async () => {
      const fixture = await loadFixture(running);
      const nodes = fixture.deployment.nodeStaking!;
      const { address, args } = await newcomer(fixture, 13);
      const last = await nodes.lastPosition();
      const before = await nodes.totalPrincipal();
      await errorMessageOf(run(fixture.file, "validator:register", { ...args, publicUrl: "relayer" }));
      expect(await nodes.totalPrincipal()).to.equal(before);
      await errorMessageOf(run(fixture.file, "validator:register", { ...args, commission: "21" }));
      expect(await run(fixture.file, "validator:register", args)).to.deep.equal({ status: "candidate" });
      expect(await nodes.boundPosition(address)).to.equal(last + 1n);
      expect(await nodes.totalPrincipal()).to.equal(before + parseEther("100"));
    });

    describe("on a machine that is too slow to follow the rollup safely", () => {
      const slow: MeasureMachine = async () => ({ share: 0.9, cores: 2, hasNativeRecovery: true });

      /** A session of account 13 that treats the local deployment as one on a live chain, and records its output. */
      async function sessionOn(
        chainId: bigint,
        { deployment }: ValidatorsFixture,
        lines: string[] = [],
      ): Promise<Session> {
        const file = await writeDeploymentFile();
        await fileDeploymentStore(file).save({ ...deployment.deploymentFile, chainId: Number(chainId) });
        const session = await openSession(hre, { deployment: file, from: "13", quiet: true });
        return { ...session, chainId, live: true, say: (line) => void lines.push(line) };
      }

      it("fails on the mainnet before it sends a transaction", async () => {
        const fixture = await loadFixture(running);
        const { address, args } = await newcomer(fixture, 13);
        const { position: _position, ...rest } = args;
        const nonce = await ethers.provider.getTransactionCount(address);
        const registering = register(
          await sessionOn(56n, fixture),
          { ...rest, maxCommission: "20", maxChange: "1" },
          slow,
        );
        expect(await errorMessageOf(registering)).to.contain("90%");
        expect(await ethers.provider.getTransactionCount(address)).to.equal(nonce);
      });

      it("only warns on the testnet", async () => {
        const lines: string[] = [];
        await requireFastMachine(await sessionOn(97n, await loadFixture(running), lines), {}, slow);
        expect(lines.at(-1)).to.match(/^! .*90%/);
      });

      it("skips the speed check with --skip-speed-check, or on a local chain", async () => {
        const session = await sessionOn(56n, await loadFixture(running));
        const unmeasured: MeasureMachine = () => expect.fail("the machine was measured");
        await requireFastMachine(session, { skipSpeedCheck: true }, unmeasured);
        await requireFastMachine({ ...session, live: false }, {}, unmeasured);
      });
    });

    it("refuses to stake another 100 BNB while the account has a pending transaction or may already have such a stake", async () => {
      const fixture = await loadFixture(running);
      const nodes = fixture.deployment.nodeStaking!;
      const { address, args } = await newcomer(fixture, 13);
      const client = new NodeStakingClient(ethers.provider, addressesOf(fixture.deployment.deploymentFile));
      expect(await findCoreNode(client, address, await nodes.lastPosition())).to.equal(undefined);
      expect((await rejection(findCoreNode(client, address, 2n))).message).to.contain("--position");
      await ethers.provider.send("evm_setAutomine", [false]);
      try {
        await nodes.connect(await ethers.getSigner(address)).pledge(KIND.core, 0, { value: parseEther("100") });
        expect(await errorMessageOf(run(fixture.file, "validator:register", args))).to.contain(
          "has a pending transaction",
        );
      } finally {
        await ethers.provider.send("evm_mine", []);
        await ethers.provider.send("evm_setAutomine", [true]);
      }
    });

    it("finds the account's 100 BNB stake to use as collateral, but not after that stake has been withdrawn", async () => {
      const { deployment, candidate, position } = await loadFixture(running);
      const nodes = deployment.nodeStaking!;
      const client = new NodeStakingClient(ethers.provider, addressesOf(deployment.deploymentFile));
      expect(await findCoreNode(client, candidate)).to.equal(position);
      await time.increaseTo(await nodes.withdrawableAt(position));
      await nodes.connect(await ethers.getSigner(candidate)).withdraw(position, candidate);
      expect(await findCoreNode(client, candidate)).to.equal(undefined);
    });

    it("reports the account to fund and the price of a core node if the balance is too low", async () => {
      const fixture = await loadFixture(running);
      const { address, args } = await newcomer(fixture, 13);
      await setBalance(address, parseEther("1"));
      expect(await errorMessageOf(run(fixture.file, "validator:register", args)))
        .to.contain(address)
        .and.contain("100.0");
    });

    it("reads the signing key from a keystore", async () => {
      const fixture = await loadFixture(running);
      const keystore = join(fixture.folder, "key.json");
      const passwordFile = join(fixture.folder, "password");
      const key = new Wallet(id("key in a keystore"));
      await writeKeystore(keystore, key.privateKey, PASSWORD, { light: true });
      await writeFile(passwordFile, `${PASSWORD}\n`, { mode: 0o600 });
      const { signer: _signer, consent: _consent, ...rest } = await registration(fixture);
      const preview = await run<DryRunResult>(fixture.file, "validator:register", { ...rest, keystore, dryRun: true });
      expect(preview.actions.join(), "a dry run needs no password").to.contain(key.address);
      await run(fixture.file, "validator:register", { ...rest, keystore, passwordFile });
      expect((await fixture.deployment.validatorRegistry!.operatorOf(fixture.candidate)).signer).to.equal(key.address);
      const wrong = { ...rest, from: "13", keystore, passwordFile: keystore };
      expect(await errorMessageOf(run(fixture.file, "validator:register", wrong))).to.contain(
        "does not open the keystore",
      );
    });

    it("rejects invalid options and an already registered account with readable errors", async () => {
      const fixture = await loadFixture(running);
      const valid = await registration(fixture);
      const words = (args: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(fixture.file, "validator:register", { ...valid, ...args }));
      expect(await words({ position: "one" })).to.contain("--position one: not a whole number");
      expect(await words({ commission: "21" })).to.contain("the commission is above the pool's maximum");
      expect(await words({ maxCommission: "all" })).to.contain("--max-commission all: not a percentage");
      expect(await words({ publicUrl: "relayer" })).to.contain("--public-url relayer: not a URL");
      expect(await words({ signer: undefined })).to.contain("The signing key is missing");
      expect(await words({ consent: undefined })).to.contain("sign the digest 0x");
      expect(await words({ from: String(FIRST) })).to.contain("is already active. An account can register only once");
    });
  });

  describe("validator:vote", () => {
    it("admits the candidate once enough validators have voted, and rejects duplicate or unauthorized votes", async () => {
      const fixture = await loadFixture(registered);
      const { candidate } = fixture;
      const vote = (from: number) => run(fixture.file, "validator:vote", { candidate, from: String(from) });
      expect(await vote(FIRST)).to.deep.equal({ votes: 1n, status: "candidate" });
      expect(await vote(FIRST + 1)).to.deep.equal({ votes: 2n, status: "candidate" });
      expect(await errorMessageOf(vote(FIRST))).to.contain("has already voted");
      expect(await errorMessageOf(vote(0))).to.contain("is not an active or standby validator");
      expect(((await vote(FIRST + 2)) as { status: string }).status).to.equal("active");
      expect(await errorMessageOf(vote(FIRST + 3))).to.contain("is active");
    });

    it("lets a candidate reopen its admission proposal only after the previous one has expired", async () => {
      const fixture = await loadFixture(registered);
      const { candidate, deployment } = fixture;
      const registry = deployment.validatorRegistry!;
      const { expiresAt } = await registry.proposalOf(candidate);
      expect(
        await errorMessageOf(run(fixture.file, "validator:vote", { candidate, from: String(CANDIDATE) })),
      ).to.contain("Proposal open");
      await time.increaseTo(expiresAt);
      expect(await errorMessageOf(run(fixture.file, "validator:vote", { candidate, from: String(FIRST) }))).to.contain(
        "Proposal expired",
      );
      await run(fixture.file, "validator:vote", { candidate, from: String(CANDIDATE) });
      expect((await registry.proposalOf(candidate)).expiresAt).to.be.greaterThan(expiresAt);
    });
  });

  describe("validator:revoke, validator:unjail and validator:close", () => {
    it("deactivate a validator, and reactivate it with validator:unjail", async () => {
      const fixture = await loadFixture(running);
      const from = String(FIRST);
      const { status } = await run<{ status: string }>(fixture.file, "validator:revoke", { from });
      expect(status).to.equal("inactive");
      expect(await run(fixture.file, "validator:unjail", { from })).to.deep.equal({ status: "active" });
      expect(await errorMessageOf(run(fixture.file, "validator:unjail", { from }))).to.contain("Wrong operator status");
    });

    it("permanently close a validator only after it has been inactive for the waiting period", async () => {
      const fixture = await loadFixture(running);
      const from = String(FIRST);
      const validator = await operator(0);
      expect(await errorMessageOf(run(fixture.file, "validator:close", { validator }))).to.contain(
        "is active. Only an inactive validator",
      );
      const { closableAt } = await run<{ closableAt: bigint }>(fixture.file, "validator:revoke", { from });
      expect(await errorMessageOf(run(fixture.file, "validator:close", { validator }))).to.contain(
        "can be closed from",
      );
      await time.increaseTo(closableAt);
      expect(await run(fixture.file, "validator:close", { validator })).to.deep.equal({ status: "closed" });
      expect((await fixture.deployment.delegation!.poolOf(validator)).closed).to.equal(true);
    });

    it("close a candidate immediately when it runs validator:revoke", async () => {
      const fixture = await loadFixture(registered);
      expect(await run(fixture.file, "validator:revoke", { from: String(CANDIDATE) })).to.deep.equal({
        status: "closed",
        closableAt: 0n,
      });
    });
  });

  describe("validator:rotate-key", () => {
    it("rejects a keystore that is marked for another network", async () => {
      const { file, deployment } = await loadFixture(running);
      const folder = temporaryFolder("keys-");
      const keystore = join(folder, "signer.json");
      const passwordFile = join(folder, "signer.password");
      await writeFile(passwordFile, "secret", { mode: 0o600 });
      const address = await writeKeystore(keystore, id("a key of the mainnet"), "secret", { light: true });
      markKey(folder, { name: "signer", address }, { chainId: 56n });
      const rotating = run(file, "validator:rotate-key", { from: String(FIRST), keystore, passwordFile });
      expect(await errorMessageOf(rotating)).to.contain("signer.network");
      expect(await deployment.validatorRegistry!.activeSigners()).not.to.include(address);
    });

    it("replaces a validator's signing key, and rejects a key that is already in use", async () => {
      const fixture = await loadFixture(running);
      const { deployment } = fixture;
      const registry = deployment.validatorRegistry!;
      const account = await operator(0);
      const key = new Wallet(id("rotated key"));
      const consent = await consentOf(registry, account, key);
      const args = { from: String(FIRST), signer: key.address, consent };
      expect(await run(fixture.file, "validator:rotate-key", args)).to.deep.equal({ signer: key.address });
      expect(await registry.activeSigners()).to.include(key.address);
      expect(await errorMessageOf(run(fixture.file, "validator:rotate-key", args))).to.contain("Signer taken");
    });
  });

  describe("validator:change", () => {
    it("changes the public URL, and keeps the signing key", async () => {
      const fixture = await loadFixture(running);
      const registry = fixture.deployment.validatorRegistry!;
      const before = await registry.operatorOf(await operator(0));
      const publicUrl = "https://moved.example";
      expect(await run(fixture.file, "validator:change", { from: String(FIRST), publicUrl })).to.deep.equal({
        publicUrl,
      });
      const after = await registry.operatorOf(await operator(0));
      expect([after.signer, after.publicUrl]).to.deep.equal([before.signer, publicUrl]);
    });

    it("rejects an invalid URL, and an account that is not a validator", async () => {
      const fixture = await loadFixture(running);
      const words = (args: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(fixture.file, "validator:change", { from: String(FIRST), ...args }));
      expect(await words({ publicUrl: "relayer.example" })).to.contain("--public-url relayer.example: not a URL");
      expect(await words({ from: String(CANDIDATE), publicUrl: "https://me.example" })).to.contain(fixture.candidate);
    });
  });

  describe("validator:status", () => {
    it("lists every validator with its status, collateral, delegations and missed signatures", async () => {
      const fixture = await loadFixture(registered);
      const all = await run<readonly ValidatorStatus[]>(fixture.file, "validator:status");
      expect(all.map(({ status }) => status)).to.deep.equal(["active", "active", "active", "active", "candidate"]);
      for (const { deposit, bond, missed } of all) {
        expect([deposit, bond, missed]).to.deep.equal([parseEther("100"), 0n, 0n]);
      }
    });

    it("lists all validators even if a public URL is not valid UTF-8, and replaces control characters in URLs", async () => {
      const fixture = await loadFixture(registered);
      const [first, second] = (await parts()).operators;
      await announceBytes(fixture.deployment, first!, Uint8Array.of(0xff));
      await fixture.deployment.validatorRegistry!.connect(second).setPublicUrl("a\n\x1b[2Jb");
      const { lines } = await recordingSay(() => run<object>(fixture.file, "validator:status", { quiet: false }));
      const endpoints = lines.flatMap((line) => line.split(", public URL ").slice(1));
      expect(endpoints).to.have.lengthOf(5).and.include.members(["", "a??[2Jb"]);
      await run(fixture.file, "validator:change", { from: String(FIRST), publicUrl: "https://me.example" });
    });

    it("shows a single candidate or inactive validator, and rejects an address that never registered", async () => {
      const fixture = await loadFixture(registered);
      const of = async (validator: string) =>
        (await run<readonly ValidatorStatus[]>(fixture.file, "validator:status", { validator }))[0];
      expect(await of(fixture.candidate)).to.include({ status: "candidate", commissionBps: 750n });
      await run(fixture.file, "validator:revoke", { from: String(FIRST) });
      expect(await of(await operator(0))).to.include({ status: "inactive", operator: await operator(0) });
      expect(await errorMessageOf(of("0x00000000000000000000000000000000c0ffee97"))).to.contain("never registered");
    });
  });
});
