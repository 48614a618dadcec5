import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { Interface, SigningKey, parseEther } from "ethers";
import { deploy, deployChain, openLane, type Deployment } from "../../deploy/deployment";
import { localParameters } from "../../deploy/parameters";
import { LOCAL_LANE_LIMITS } from "../../deploy/parameters/lanes";
import { fileDeploymentStore, memoryDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../../deploy/deploymentFile/deploymentLock";
import { GUARDIAN_ROLE } from "../../deploy/roles/roles";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { rotationDigest, type Rotation } from "../../protocol/crosschain/header";
import { encodeMessage, interoperableAddress } from "../../protocol/crosschain/message";
import { sortSigners } from "../../protocol/crosschain/quorum";
import { toJson } from "../../runtime/json";
import { mined } from "../../sdk/chain/mined";
import type { RoleOutcome } from "../../tasks/role/act";
import type { SafeBatch } from "../../tasks/role/safeBatch";
import { ATTRIBUTE, PAYLOAD, RemoteChain } from "../support/contracts/crosschain";
import { messagesEvidence } from "../support/contracts/validators";
import {
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  attesters,
  businessParameters,
  optionsFor,
  parts,
  testArtifacts,
} from "../support/scenes/deployment";
import { startCannedEndpoint } from "../support/endpoints/cannedEndpoint";
import { startInProcessNode } from "../support/endpoints/inProcessNode";
import {
  afresh,
  writeDeploymentFile,
  recordingSay,
  errorMessageOf,
  run,
  running,
  deployed,
  type TasksFixture,
} from "./support";
import { listen, type Listening } from "../support/endpoints/loopback";
import { providerAt } from "../support/localAccounts";

const business = async (): Promise<TasksFixture> => deployed(await businessParameters());

/** A running home chain whose first account may issue and has created GAME, linked to a counterpart. */
async function withToken(): Promise<TasksFixture & { readonly token: string; readonly holder: string }> {
  const { deployment, file } = await running();
  const holder = await (await parts()).deployer.getAddress();
  await run(file, "qsc:certify", { from: "1", issuer: holder });
  const created = await run<{ token: string }>(file, "qsc:create", {
    name: "Game",
    symbol: "GAME",
    cap: "1000",
    holders: `${holder}:100.5`,
    freezer: holder,
  });
  await run(file, "qsc:link", { token: "GAME", chain: "56", counterpart: REMOTE_GATEWAY, limit: "1000" });
  return { deployment, file, token: created.token, holder };
}

async function remoteOf({ gateway }: Deployment): Promise<RemoteChain> {
  const { chainId } = await ethers.provider.getNetwork();
  return new RemoteChain({ chainId, gateway: await gateway.getAddress() }, REMOTE_CHAIN, REMOTE_GATEWAY);
}

describe("Hardhat tasks", () => {
  it("reject home-chain-only tasks when connected to a remote chain", async () => {
    const { file } = await loadFixture(business);
    for (const [name, args] of Object.entries({
      "validator:claim": { validator: REMOTE_GATEWAY },
      "validator:status": {},
      "node:claim": { position: "1" },
      "cos:claim": { position: "1" },
      "revenue:withdraw": { token: "BNB" },
      "game:play": { session: "1" },
      "market:buy": { order: "order.json" },
    })) {
      expect(await errorMessageOf(run(file, name, args)), name).to.contain("home chain");
    }
  });

  describe("deploy and verify:state", () => {
    async function deployedByTask() {
      const file = await writeDeploymentFile();
      const { lines, ...deploymentFile } = await recordingSay(() =>
        run<Deployment["deploymentFile"]>(file, "deploy", { noCompile: true, quiet: false }),
      );
      return { file, lines, deploymentFile };
    }

    it("deploy the contracts, send nothing on a second run, and verify the state without differences", async () => {
      const { file, lines, deploymentFile } = await loadFixture(deployedByTask);
      expect(lines.join("\n")).to.contain("of the supply) in the first 30 days");
      expect(await fileDeploymentStore(file).load()).to.deep.equal(deploymentFile);
      const height = await ethers.provider.getBlockNumber();
      await run(file, "deploy", { noCompile: true });
      expect(await ethers.provider.getBlockNumber()).to.equal(height);
      expect(await run<readonly unknown[]>(file, "verify:state", { noCompile: true })).to.have.length.greaterThan(40);
    });

    it("fail if the roles on chain differ from roles.ts, and list the missing role", async () => {
      const { file, deploymentFile } = await loadFixture(deployedByTask);
      const { contracts } = deploymentFile;
      const { guardian } = await parts();
      const manager = await ethers.getContractAt("AccessManager", contracts.AccessManager?.address ?? "", guardian);
      await manager.renounceRole(GUARDIAN_ROLE, guardian);
      expect(await errorMessageOf(run(file, "deploy", { noCompile: true }))).to.contain(
        "missing: GUARDIAN, Gateway.pauseLane",
      );
    });

    it("fail if the on-chain state differs from the deployment file, and show the expected and actual values", async () => {
      const { file, deployment } = await afresh(running);
      const { guardian } = await parts();
      await deployment.gateway.connect(guardian).pauseAll();
      expect(await errorMessageOf(run(file, "verify:state", { noCompile: true }))).to.contain(
        "lane 56 paused: expected false, found true",
      );
    });

    it("fail and suggest choosing a network if the default one has no deployment file", async () => {
      const missing = join(tmpdir(), "no", "record.json");
      expect(await errorMessageOf(run(missing, "verify:state", { noCompile: true }))).to.contain("--network localhost");
      expect(await errorMessageOf(run(missing, "qcp:status", {}))).to.contain("No deployment file was found");
    });
  });

  describe("qcp:add-lane", () => {
    const lane = { chain: "97", gateway: REMOTE_GATEWAY, headerInterval: "4", maxGas: "1000000", maxBytes: "1000" };

    it("prints the multisig's schedule and execute calls in turn, and then saves the lane in the deployment file", async () => {
      const { file, deployment } = await afresh(running);
      const { multisig } = await parts();
      for (const step of ["schedule", "execute"]) {
        const result = await run<RoleOutcome>(file, "qcp:add-lane", lane);
        if (result.outcome !== "printed") throw new Error(result.outcome);
        expect([result.step, result.member]).to.deep.equal([step, await multisig.getAddress()]);
        await multisig.sendTransaction(result.call);
        await time.increase(61);
      }
      expect(await deployment.gateway.laneChainIds()).to.deep.equal([56n, 97n]);
      expect((await run<RoleOutcome>(file, "qcp:add-lane", lane)).outcome).to.equal("done");
      const added = { chainId: "97", gateway: REMOTE_GATEWAY };
      expect((await fileDeploymentStore(file).load())?.lanes).to.deep.equal([
        ...deployment.deploymentFile.lanes,
        added,
      ]);
      expect((await run<RoleOutcome>(file, "qcp:add-lane", lane)).outcome).to.equal("done");
      const otherLimits = { ...lane, maxBytes: "2000" };
      expect(await errorMessageOf(run(file, "qcp:add-lane", otherLimits))).to.contain("A lane is permanent");
    });

    it("schedules the call as the multisig, executes it after the timelock, and saves the lane in the deployment file", async () => {
      const { file, deployment } = await afresh(running);
      const first = await run<RoleOutcome>(file, "qcp:add-lane", { ...lane, from: "1" });
      expect(first.outcome).to.equal("scheduled");
      const early = await run<RoleOutcome>(file, "qcp:add-lane", { ...lane, from: "1" });
      expect(early.outcome).to.equal("scheduled");
      // No block is mined meanwhile, as on a local node that nobody else uses.
      await ethers.provider.send("evm_increaseTime", [61]);
      const second = await run<RoleOutcome>(file, "qcp:add-lane", { ...lane, from: "1" });
      expect(second.outcome).to.equal("executed");
      expect((await deployment.gateway.laneState(97)).maxBytes).to.equal(1_000n);
      expect((await fileDeploymentStore(file).load())?.lanes).to.have.lengthOf(2);
    });

    it("refuses to schedule or print a call that would revert when its timelock ends", async () => {
      const { file } = await afresh(running);
      const { multisig } = await parts();
      const sent = await multisig.getNonce();
      for (const from of ["0", "1"]) {
        const words = await errorMessageOf(run(file, "qcp:add-lane", { ...lane, maxGas: "4000000000", from }));
        expect(words, from).to.contain("when its delay ends: Limits undeliverable");
      }
      expect(await multisig.getNonce()).to.equal(sent);
    });

    it("fails while another task holds the lock on the deployment file", async () => {
      const { file } = await afresh(running);
      const busy = withDeploymentLock(file, () => errorMessageOf(run(file, "qcp:add-lane", { ...lane, from: "1" })));
      expect(await busy).to.contain("Another task is writing");
    });

    it("rejects an existing lane, a non-numeric --chain, and the ID of the connected chain", async () => {
      const { file } = await afresh(running);
      expect(await errorMessageOf(run(file, "qcp:add-lane", { ...lane, chain: "56" }))).to.contain(
        "A lane is permanent",
      );
      expect(await errorMessageOf(run(file, "qcp:add-lane", { ...lane, chain: "bsc" }))).to.contain("--chain bsc");
      expect(await errorMessageOf(run(file, "qcp:add-lane", { ...lane, chain: "31337" }))).to.contain(
        "you are connected to that chain",
      );
    });
  });

  describe("qcp:fees, qcp:top-up and payouts", () => {
    const prices = { chain: "56", base: "9000000", perGas: "100", perByte: "6400" };
    const fee = (9_000_000n + 100n * 200_000n + 6_400n * 2n) * 1_000_000n;

    it("set a lane's message fees, charge and top up a message's fee, and pay it out to the deliverer", async () => {
      const { file, deployment } = await afresh(running);
      const { gateway } = deployment;
      await run<RoleOutcome>(file, "qcp:fees", { ...prices, from: "1" });
      await ethers.provider.send("evm_increaseTime", [61]);
      const set = await run<RoleOutcome>(file, "qcp:fees", { ...prices, from: "1" });
      expect(set.outcome).to.equal("executed");
      const [shown] = await run<readonly { base: bigint; perGas: bigint; perByte: bigint }[]>(file, "qcp:fees", {});
      expect(shown).to.deep.equal({ chainId: 56n, base: 9_000_000n, perGas: 100n, perByte: 6_400n });

      const message = { chain: "56", to: REMOTE_GATEWAY, payload: "0x1234" };
      const sent = await run<{ id: string; fee: bigint }>(file, "qcp:send", message);
      expect([sent.fee, await gateway.feeOf(sent.id)]).to.deep.equal([fee, fee]);
      const raised = await run<{ fee: bigint }>(file, "qcp:top-up", { id: sent.id, amount: "0.5" });
      expect(raised.fee).to.equal(fee + ethers.parseEther("0.5"));

      const remote = await remoteOf(deployment);
      const { deployer, user } = await parts();
      remote.deliverBatch(1n, 0n, await deployer.getAddress());
      await gateway.connect(user).deliver(encodeDelivery(remote.delivery([...attesters()], { resultsFrom: 0 })));
      const to = ethers.Wallet.createRandom().address;
      await run(file, "payouts", { to, withdraw: true });
      expect(await ethers.provider.getBalance(to)).to.equal(fee + ethers.parseEther("0.5"));
    });

    it("reject incomplete fee options and a top-up of a message that is not pending, and withdraw nothing if nothing is owed", async () => {
      const { file } = await afresh(running);
      expect(await errorMessageOf(run(file, "qcp:fees", { chain: "56" }))).to.contain("--per-byte");
      expect(await errorMessageOf(run(file, "qcp:top-up", { id: "0x12", amount: "1" }))).to.contain("32 bytes");
      const unknown = `0x${"11".repeat(32)}`;
      expect(await errorMessageOf(run(file, "qcp:top-up", { id: unknown, amount: "1" }))).to.contain("Not pending");
      expect(await run(file, "payouts", { withdraw: true })).to.deep.equal([]);
    });
  });

  describe("qcp:send and qcp:status", () => {
    const message = { chain: "56", to: REMOTE_GATEWAY, payload: "0x1234" };

    it("send a message with its attributes and show it as pending", async () => {
      const { file, deployment } = await afresh(running);
      const sent = await run<{ id: string; seq: bigint }>(file, "qcp:send", {
        ...message,
        gasLimit: "300000",
        deadline: "+600",
        reclaimable: true,
      });
      expect(sent.seq).to.equal(1n);
      expect(await deployment.gateway.statusOf(sent.id)).to.equal(1n);
      const status = await run<{ side: string; status: string }>(file, "qcp:status", { id: sent.id });
      expect(status.side).to.equal("source");
      expect(status.status).to.contain("pending");
      const [lane] = await run<readonly { sent: bigint; acknowledged: bigint }[]>(file, "qcp:status", {});
      expect([lane?.sent, lane?.acknowledged]).to.deep.equal([1n, 0n]);
    });

    it("print the GENESIS_SIGNERS value for deploying a new remote chain only while no key in the signer set is slashed", async () => {
      const { file, deployment } = await afresh(running);
      const status = async () =>
        (await recordingSay(() => run<object>(file, "qcp:status", { quiet: false }))).lines.join();
      expect(await status()).to.contain("GENESIS_SIGNERS");
      await deployment.slashing!.proveMessages(...messagesEvidence(attesters()[0]!));
      expect(await status())
        .to.contain("epoch 1")
        .and.not.contain("GENESIS_");
    });

    it("accept an ERC-7930 interoperable address as the recipient", async () => {
      const { file } = await afresh(running);
      const recipient = interoperableAddress(56n, REMOTE_GATEWAY);
      expect((await run<{ seq: bigint }>(file, "qcp:send", { recipient, payload: "0x" })).seq).to.equal(1n);
    });

    it("reject invalid chains, recipients, payloads, gas limits, deadlines and senders with readable errors", async () => {
      const { file } = await afresh(running);
      const send = (change: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(file, "qcp:send", { ...message, ...change }));
      expect(await send({ chain: "999" }))
        .to.contain("Unknown lane (chainId 999)")
        .and.contain("qcp:status lists");
      expect(await send({ to: "0x1234" })).to.contain("--to 0x1234: not an address");
      expect(await send({ payload: "0x123" })).to.contain("--payload 0x123");
      expect(await send({ gasLimit: "9000000" })).to.contain("Gas limit too high (gasLimit 9000000, maxGas 5000000)");
      expect(await send({ deadline: "1000000000" })).to.contain("Deadline out of range");
      expect(await send({ recipient: "0x12" })).to.contain("Do not combine --recipient");
      expect(await send({ chain: undefined })).to.contain("The recipient is missing");
      expect(await send({ from: "99" })).to.contain("--from 99");
      expect(await send({ from: REMOTE_GATEWAY })).to.contain("no key is configured for this account");
    });

    it("reject a malformed message ID, and the ID of a message between other chains", async () => {
      const { file } = await afresh(running);
      const status = (id: string): Promise<string> => errorMessageOf(run(file, "qcp:status", { id }));
      expect(await status("0x12")).to.contain("32 bytes");
      expect(await status(`0x${"00".repeat(7)}01${"00".repeat(7)}02${"00".repeat(16)}`)).to.contain(
        "this is chain 31337",
      );
    });
  });

  describe("qcp:retry", () => {
    it("re-executes a failed message, and rejects a retry after it has succeeded", async () => {
      const { file, deployment } = await afresh(running);
      const remote = await remoteOf(deployment);
      const receiver = await ethers.deployContract("ReceiverMock");
      const message = remote.send({ recipient: await receiver.getAddress(), payload: PAYLOAD.revert });
      await deployment.gateway.deliver(encodeDelivery(remote.delivery([...attesters()])));
      const id = remote.receiveId(1n);
      const before = await run<{ side: string; status: string }>(file, "qcp:status", { id });
      expect(before.status).to.contain("qcp:retry");

      const args = { message: encodeMessage(message), chain: "56" };
      expect(await errorMessageOf(run(file, "qcp:retry", args))).to.contain("Retry failed (seq 1)");
      await receiver.getFunction("setHealed")(true);
      await run(file, "qcp:retry", args);
      const after = await run<{ status: string }>(file, "qcp:status", { id });
      expect(after.status).to.match(/^retried/);
      expect(await errorMessageOf(run(file, "qcp:retry", args))).to.contain("Not retriable (sourceChainId 56, seq 1)");
    });

    it("looks up a failed message by its ID in the source chain's logs, and retries it", async () => {
      const node = await startInProcessNode({ chainId: 31_338 });
      const source = providerAt(node.url, node.chainId);
      try {
        const { multisig, guardian } = await parts();
        const latest = await source.getBlock("latest");
        const signers = sortSigners(attesters().map(({ address }) => address));
        const genesis = { epoch: 1n, validUntil: BigInt(latest!.timestamp) + 86_400n, signers };
        const holders = { multisig: await multisig.getAddress(), guardian: await guardian.getAddress() };
        const limits = LOCAL_LANE_LIMITS;
        const there = {
          signer: await source.getSigner(0),
          parameters: localParameters({ chainId: 31_338n, ...holders, genesis }),
          deploymentStore: memoryDeploymentStore(),
          artifacts: testArtifacts,
        };
        const gateway = (await deployChain(there)).gateway;
        const remoteGateway = await gateway.getAddress();
        const file = await writeDeploymentFile();
        const lanes = [{ chainId: 31_338n, gateway: remoteGateway, limits }];
        const options = {
          ...(await optionsFor(await businessParameters({ lanes }))),
          deploymentStore: fileDeploymentStore(file),
        };
        const here = await deploy(options);
        await openLane(there, { chainId: 31_337n, gateway: await here.gateway.getAddress(), limits });

        const receiver = await ethers.deployContract("ReceiverMock");
        const recipient = await receiver.getAddress();
        const to = interoperableAddress(31_337n, recipient);
        const sent = await gateway.sendMessage(to, PAYLOAD.revert, [ATTRIBUTE.gasLimit(300_000n)]);
        await mined(sent);

        const target = { chainId: 31_337n, gateway: await here.gateway.getAddress() };
        const remote = new RemoteChain(target, 31_338n, remoteGateway);
        const sender = await there.signer.getAddress();
        remote.send({ sender, recipient, payload: PAYLOAD.revert, gasLimit: 300_000n });
        await here.gateway.deliver(encodeDelivery(remote.delivery([...attesters()])));
        await receiver.getFunction("setHealed")(true);

        const id = remote.receiveId(1n);
        const other = { id, source: node.url, transaction: `0x${"11".repeat(32)}` };
        expect(await errorMessageOf(run(file, "qcp:retry", other))).to.contain("did not send message");
        expect(await errorMessageOf(run(file, "qcp:retry", { id: remote.receiveId(2n), source: node.url }))).to.contain(
          "was not found in the source chain's recent logs",
        );
        await run(file, "qcp:retry", { id, source: node.url });
        expect(await receiver.getFunction("executions")(id)).to.equal(1n);
      } finally {
        source.destroy();
        await node.stop();
      }
    });

    it("rejects missing or malformed options with readable errors", async () => {
      const { file } = await afresh(running);
      const retry = (args: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(file, "qcp:retry", args));
      expect(await retry({})).to.contain("--id and --source, or --message and --chain");
      expect(await retry({ message: "0x12", chain: "56" })).to.contain("at least 58 bytes");
      expect(await retry({ message: "0x12", chain: "57" })).to.contain("no lane from chain 57");
      expect(await retry({ message: "0x12" })).to.contain("--chain is missing");
      const remote = await remoteOf((await afresh(running)).deployment);
      const id = remote.receiveId(1n);
      expect(await retry({ id, source: "nowhere" })).to.contain("--source nowhere");
    });
  });

  describe("qcp:rotate", () => {
    let server: Listening | undefined;
    afterEach(async () => {
      await server?.stop();
      server = undefined;
    });

    /** An attestor's endpoint that serves `rotation` with the signatures of the first `signers` attesters. */
    async function serve(deployment: Deployment, rotation: Rotation, signers: number): Promise<string> {
      const { chainId } = await ethers.provider.getNetwork();
      const target = { chainId, gateway: await deployment.gateway.getAddress() };
      const rotations = attesters()
        .slice(0, signers)
        .map((wallet) => ({
          rotation,
          target,
          signer: wallet.address,
          signature: new SigningKey(wallet.privateKey).sign(rotationDigest(rotation, target)).compactSerialized,
        }));
      server = await listen((request, response) => {
        const url = new URL(request.url ?? "/", "http://127.0.0.1");
        const asked = url.pathname === "/rotations" && url.searchParams.get("target") === chainId.toString();
        response.statusCode = asked ? 200 : 404;
        response.setHeader("content-type", "application/json");
        response.end(JSON.stringify({ rotations: toJson(rotations) }));
      });
      return server.url;
    }

    async function nextRotation(): Promise<Rotation> {
      const now = BigInt(await time.latest());
      return { epoch: 2n, validUntil: now + 86_400n, signers: sortSigners(attesters().map(({ address }) => address)) };
    }

    it("publishes the next signer set on the home chain once it is due, and not earlier", async () => {
      const { file, deployment } = await afresh(running);
      await time.increase(301);
      expect((await run<{ epoch: bigint }>(file, "qcp:rotate", {})).epoch).to.equal(2n);
      expect(await deployment.gateway.currentEpoch()).to.equal(2n);
      expect(await errorMessageOf(run(file, "qcp:rotate", {}))).to.contain("not yet");
    });

    it("replaces an expired signer set on the home chain", async () => {
      const { file, deployment } = await afresh(running);
      await time.increase(8 * 86_400);
      await run(file, "qcp:rotate", {});
      expect(await deployment.gateway.epochValidUntil(2n)).to.be.above(await time.latest());
    });

    it("collects a quorum of signatures from validators, and rotates a remote chain's signer set", async () => {
      const { file, deployment } = await loadFixture(business);
      await time.increase(30);
      const peerUrls = await serve(deployment, await nextRotation(), 3);
      const done = await run<{ epoch: bigint }>(file, "qcp:rotate", { peerUrls });
      expect(done.epoch).to.equal(2n);
      expect(await deployment.gateway.currentEpoch()).to.equal(2n);
    });

    it("fails if there are too few signatures, lists unavailable peers, and rejects missing or invalid --peer-urls", async () => {
      const { file, deployment } = await loadFixture(business);
      const peerUrls = await serve(deployment, await nextRotation(), 2);
      const few = await errorMessageOf(run(file, "qcp:rotate", { peerUrls: `${peerUrls},http://127.0.0.1:1` }));
      expect(few).to.contain("2 of 3 signatures").and.contain("no response from http://127.0.0.1:1");
      expect(await errorMessageOf(run(file, "qcp:rotate", {}))).to.contain("--peer-urls is missing");
      expect(await errorMessageOf(run(file, "qcp:rotate", { peerUrls: "localhost" }))).to.contain("not an http URL");
    });
  });

  describe("qsc:* tasks (bridgeable tokens)", () => {
    it("let a certified issuer create a token with a supply cap and initial holders", async () => {
      const { deployment, token, holder } = await loadFixture(withToken);
      expect(await deployment.qscFactory.issuerOf(token)).to.equal(holder);
      const qsc = await ethers.getContractAt("QSC", token);
      expect(await qsc.balanceOf(holder)).to.equal(ethers.parseEther("100.5"));
      expect(await qsc.CAP()).to.equal(ethers.parseEther("1000"));
    });

    it("reject creating a token without an issuer certificate or with invalid options", async () => {
      const { file } = await loadFixture(withToken);
      const create = (change: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(file, "qsc:create", { name: "Game", symbol: "NEXT", ...change }));
      expect(await create({ from: "7" }))
        .to.contain("has no certificate")
        .and.contain("qsc:certify");
      expect(await create({ symbol: "game" })).to.contain("--symbol game");
      expect(await create({ symbol: "GAME" })).to.contain("Symbol taken");
      expect(await create({ name: "x".repeat(32) })).to.contain("--name");
      expect(await create({ holders: "someone" })).to.contain("address:amount");
      expect(await create({ home: "56", cap: "5" })).to.contain("apply only on the token's origin chain");
      expect(await create({ decimals: "99" })).to.contain("--decimals");
    });

    it("print the call for the multisig instead of sending it if qsc:certify is run by an account without the required role", async () => {
      const { file, holder } = await loadFixture(withToken);
      const result = await run<RoleOutcome>(file, "qsc:certify", { issuer: holder });
      expect(result.outcome).to.equal("printed");
      expect(await errorMessageOf(run(file, "qsc:certify", { issuer: "0x12" }))).to.contain("--issuer 0x12");
    });

    it("send no link transaction without the linker role, and reject the connected chain or an invalid counterpart", async () => {
      const { file } = await loadFixture(withToken);
      const link = { token: "GAME", chain: "97", counterpart: REMOTE_GATEWAY, limit: "10" };
      expect(await run(file, "qsc:link", { ...link, from: "7" })).to.deep.equal({ transaction: undefined });
      expect(await errorMessageOf(run(file, "qsc:link", { ...link, chain: "31337" }))).to.contain(
        "you are connected to that chain",
      );
      expect(await errorMessageOf(run(file, "qsc:link", { ...link, counterpart: "x" }))).to.contain("--counterpart x");
    });

    it("apply an inbound limit of 1,000 tokens a day if qsc:link is run without --limit", async () => {
      const { file } = await loadFixture(withToken);
      await run(file, "qsc:link", { token: "GAME", chain: "97", counterpart: REMOTE_GATEWAY });
      const limit = () =>
        run<{ capacity: bigint; window: bigint; nextFrom: bigint }>(file, "qsc:limit", { token: "GAME", chain: "97" });
      await time.increaseTo((await limit()).nextFrom);
      expect(await limit()).to.include({ capacity: ethers.parseEther("1000"), window: 86_400n });
    });

    it("lower a token's inbound limit immediately, but raise it only after a delay", async () => {
      const { file } = await loadFixture(withToken);
      const limit = (change: Readonly<Record<string, unknown>>) =>
        run<{ capacity: bigint; window: bigint; available: bigint; nextFrom: bigint }>(file, "qsc:limit", {
          token: "GAME",
          chain: "56",
          ...change,
        });
      const linked = await limit({});
      expect([linked.capacity, linked.nextFrom > 0n]).to.deep.equal([0n, true]);
      await time.increaseTo(linked.nextFrom);
      const capacity = ethers.parseEther("1000");
      expect(await limit({})).to.deep.equal({ capacity, window: 86_400n, available: capacity, nextFrom: 0n });
      expect((await limit({ limit: "500" })).capacity).to.equal(ethers.parseEther("500"));
      const raised = await limit({ limit: "2000", window: "3600" });
      expect([raised.capacity, raised.nextFrom > 0n]).to.deep.equal([ethers.parseEther("500"), true]);
      expect(await errorMessageOf(limit({ chain: "97" }))).to.contain("no counterpart on chain 97");
    });

    it("mint tokens only within the supply cap, and only for an account with the banker role", async () => {
      const { file, holder } = await loadFixture(withToken);
      const issue = { token: "GAME", to: holder, amount: "9.5" };
      expect(await run(file, "qsc:issue", issue)).to.deep.equal({
        balance: ethers.parseEther("110"),
        issued: ethers.parseEther("110"),
      });
      expect(await errorMessageOf(run(file, "qsc:issue", { ...issue, amount: "891" }))).to.contain("Cap exceeded");
      expect(await errorMessageOf(run(file, "qsc:issue", { ...issue, amount: "-1" }))).to.contain("--amount -1");
      const issued = ethers.parseEther("110");
      expect(await run(file, "qsc:issue", { ...issue, from: "7" })).to.deep.equal({ balance: issued, issued });
      expect(await errorMessageOf(run(file, "qsc:issue", { ...issue, token: "NONE" }))).to.contain(
        "no token with this symbol",
      );
      const nowhere = await errorMessageOf(run(file, "qsc:issue", { ...issue, token: REMOTE_GATEWAY }));
      expect(nowhere).to.contain("no contract at this address");
    });

    it("freeze and unfreeze part of a balance, only for an account with the freezer role", async () => {
      const { file, holder } = await loadFixture(withToken);
      const part = { token: "GAME", account: holder, amount: "100" };
      expect(await run(file, "qsc:freeze", part)).to.deep.equal({
        frozen: ethers.parseEther("100"),
        spendable: ethers.parseEther("0.5"),
      });
      const exchange = { token: "GAME", chain: "56", to: holder, amount: "1" };
      expect(await errorMessageOf(run(file, "qsc:exchange", exchange))).to.contain(
        "can spend 0.5 GAME, but --amount is 1.0 GAME",
      );
      expect(await errorMessageOf(run(file, "qsc:unfreeze", { ...part, amount: "101" }))).to.contain(
        "Unfreeze exceeds frozen",
      );
      expect(await run(file, "qsc:unfreeze", { ...part, amount: "60" })).to.deep.equal({
        frozen: ethers.parseEther("40"),
        spendable: ethers.parseEther("60.5"),
      });
      for (const name of ["qsc:freeze", "qsc:unfreeze"]) {
        const { frozen } = await run<{ frozen: bigint }>(file, name, { ...part, from: "7" });
        expect(frozen).to.equal(ethers.parseEther("40"));
        expect(await errorMessageOf(run(file, name, { ...part, account: "0x1" }))).to.contain("--account 0x1");
      }
    });

    it("pause and unpause a token, and reject bridge transfers while it is paused", async () => {
      const { file, holder } = await loadFixture(withToken);
      expect(await run(file, "qsc:pause", { token: "GAME" })).to.deep.equal({ paused: true });
      const exchange = { token: "GAME", chain: "56", to: holder, amount: "1", unchecked: true };
      expect(await errorMessageOf(run(file, "qsc:exchange", exchange))).to.contain(
        "Enforced pause: the token is paused",
      );
      expect(await errorMessageOf(run(file, "qsc:pause", { token: "GAME" }))).to.contain("paused");
      expect(await run(file, "qsc:pause", { token: "GAME", unpause: true })).to.deep.equal({ paused: false });
      expect(await errorMessageOf(run(file, "qsc:pause", { token: "GAME", unpause: true }))).to.contain("not paused");
      expect(await errorMessageOf(run(file, "qsc:pause", { token: "COS" }))).to.contain("COS is not a QSC");
      expect(await errorMessageOf(run(file, "qsc:pause", { token: "NONE" }))).to.contain("no token with this symbol");
    });

    it("write a Safe batch file that pauses the token when it is executed", async () => {
      const { file, token, holder } = await loadFixture(withToken);
      const safe = join(dirname(file), "batch.json");
      expect(await run(file, "qsc:pause", { token: "GAME", safe })).to.deep.equal({ paused: false });
      const { meta, transactions } = JSON.parse(await readFile(safe, "utf8")) as SafeBatch;
      expect([meta.createdFromSafeAddress, transactions.length]).to.deep.equal([holder, 1]);
      for (const { to, data } of transactions) await (await parts()).deployer.sendTransaction({ to, data });
      expect(await (await ethers.getContractAt("QSC", token)).paused()).to.equal(true);
    });

    it("bridge tokens, and refund them exactly once after the delivery fails", async () => {
      const { file, deployment, holder, token } = await loadFixture(withToken);
      const sent = await run<{ id: string }>(file, "qsc:exchange", {
        token,
        chain: "56",
        to: holder,
        amount: "10",
        deadline: "+600",
        unchecked: true,
      });
      const qsc = await ethers.getContractAt("QSC", token);
      expect(await qsc.balanceOf(holder)).to.equal(ethers.parseEther("90.5"));
      const reclaim = { token: "GAME", id: sent.id };
      expect(await errorMessageOf(run(file, "qcp:reclaim", reclaim))).to.contain("Not reclaimable");

      const remote = await remoteOf(deployment);
      remote.deliverBatch(1n, 1n);
      const delivery = remote.delivery([...attesters()], { resultsFrom: 0 });
      await deployment.gateway.deliver(encodeDelivery(delivery));
      const status = await run<{ status: string }>(file, "qcp:status", { id: sent.id });
      expect(status.status).to.contain("failed for good");
      expect(await run(file, "qcp:reclaim", reclaim)).to.deep.equal({ holder, amount: ethers.parseEther("10") });
      expect(await qsc.balanceOf(holder)).to.equal(ethers.parseEther("100.5"));
      expect(await errorMessageOf(run(file, "qcp:reclaim", reclaim))).to.contain("Nothing to reclaim");
      expect(await errorMessageOf(run(file, "qcp:reclaim", { token: "GAME", id: "0x1" }))).to.contain("32 bytes");
    });

    describe("when the target chain's inbound limit would block a bridge transfer", () => {
      const from = 1_900_000_000n;
      const none = [0n, 0n];
      /** The other chain's answers about its limit: the present one, what is left of it, the next one, and its time. */
      const cases = {
        "the time at which a new link's limit takes effect": [none, 0n, [parseEther("5"), 86_400n], from],
        "the time at which the limit will allow the amount": [[parseEther("5"), 5_000_000_000n], 0n, none, 0n],
        "that the amount must be sent in parts": [[parseEther("0.5"), 60n], parseEther("0.5"), none, 0n],
        "that the token is not linked on the target chain": [none, 0n, none, 0n],
      };
      const words = ["from 2030-03-17", "will allow this amount from", "send it in parts", "link it there first"];
      for (const [index, [name, limit]] of Object.entries(cases).entries()) {
        it(`send no transaction, and report ${name}`, async () => {
          const { file, holder } = await loadFixture(withToken);
          const qsc = new Interface((await testArtifacts("QSC")).abi);
          const other = await startCannedEndpoint({
            eth_chainId: "0x38",
            eth_call: qsc.encodeFunctionResult("inboundLimit", limit),
            eth_getCode: "0x",
          });
          const sent = await ethers.provider.getTransactionCount(holder);
          const exchange = { token: "GAME", chain: "56", to: holder, amount: "1", target: other.url };
          try {
            expect(await errorMessageOf(run(file, "qsc:exchange", exchange))).to.contain(words[index]);
            expect(await errorMessageOf(run(file, "qsc:exchange", { ...exchange, target: undefined }))).to.contain(
              "--target",
            );
          } finally {
            await other.stop();
          }
          expect(await ethers.provider.getTransactionCount(holder)).to.equal(sent);
        });
      }
    });

    it("reject a bridge transfer to a chain that the token is not linked to", async () => {
      const { file, holder } = await loadFixture(withToken);
      const exchange = { token: "GAME", chain: "97", to: holder, amount: "1" };
      const words = await errorMessageOf(run(file, "qsc:exchange", exchange));
      expect(words).to.contain(
        "Chain not linked (chainId 97): the token has no counterpart on that chain; it must be linked first",
      );
      expect(await errorMessageOf(run(file, "qsc:exchange", { ...exchange, to: "me" }))).to.contain("--to me");
    });
  });
});
