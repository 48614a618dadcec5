import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, concat, dataLength, toBeHex } from "ethers";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { Diagnosis } from "../../../protocol/api/indexedDiagnosis";
import type { WholeMessage } from "../../../protocol/api/indexerApi";
import type { Cause, NextStep } from "../../../protocol/api/messageDiagnosis";
import { encodeMessage, interoperableAddress } from "../../../protocol/crosschain/message";
import { inspectMessages, type InspectedMessage } from "../../../relayer/app/status/inspectMessages";
import { taskCommand } from "../../../runtime/hints";
import { describeCause } from "../../../runtime/messages/describeCause";
import { reportOf } from "../../../runtime/messages/messageReport";
import { diagnoseMessage } from "../../../sdk/bridge/diagnosis/diagnoseMessage";
import { findObstacle } from "../../../sdk/bridge/diagnosis/findObstacle";
import { mined } from "../../../sdk/chain/mined";
import type { MessageStatus, TransactionStatus } from "../../../tasks/qcp/status";
import type { BurstSenderMock } from "../../../typechain-types";
import { explainDiagnosis } from "../../../web/src/features/explorer/explainDiagnosis";
import { nextCommand } from "../../../web/src/features/explorer/nextCommand";
import { ATTRIBUTE, PAYLOAD, deploy } from "../../support/contracts/crosschain";
import { listenForRpc } from "../../support/endpoints/loopback";
import { attesters, parts } from "../../support/scenes/deployment";
import { SOURCE, TARGET, startDiagnosisScene, type DiagnosisScene } from "../../support/scenes/diagnosisScene";
import { errorMessageOf, recordingSay, run } from "../../tasks/support";

const EMPTY_ACCOUNT = `0x${"e0".repeat(20)}`;
const FORGERY = 'out of gas"\nnext        \u001b[2J';

const RETURN = "0xf3";
const REVERT = "0xfd";

/** Returns the code of a contract that ends every call with `opcode` and `data`. */
function answering(data: string, opcode: string): string {
  const length = toBeHex(dataLength(data), 2);
  // CODECOPY(0, 12, length) and the opcode, with (0, length), take the 12 bytes before the data.
  return concat(["0x61", length, "0x600c5f3961", length, "0x5f", opcode, data]);
}

const taskIn = (command: string | undefined): string | undefined =>
  command?.slice(taskCommand("").length).split(" ")[0];

describe("Diagnosis of a cross-chain message, in every interface", () => {
  let scene: DiagnosisScene;
  type Sent = Awaited<ReturnType<DiagnosisScene["send"]>>;
  const sent = new Map<string, Sent>();
  const idOf = (name: string): string => sent.get(name)!.id;
  const bothChains = () => ({ source: scene.node.url, peerUrls: scene.peerUrls });
  const status = <Result extends object = MessageStatus>(args: object) =>
    recordingSay(() => run<Result>(scene.file, "qcp:status", { ...bothChains(), quiet: false, ...args }));

  /** Expects the same cause and next step from all four interfaces, and returns what they show. */
  async function expectEverywhere(id: string, cause: Partial<Cause>, action: NextStep["action"]) {
    await scene.settle();
    const task = await status({ id });
    const inspection = await inspectMessages(scene.relayer, [id]);
    const indexed = await scene.indexer.get<Diagnosis>(`/messages/${id}/diagnosis`);
    const diagnosis = task.diagnosis!;
    for (const each of [diagnosis, (inspection.result as InspectedMessage).diagnosis, indexed]) {
      expect(each?.cause).to.deep.include(cause);
      expect(each?.next?.action).to.equal(action);
    }
    const sentence = describeCause(diagnosis.cause);
    expect(task.lines.join("\n")).to.contain(sentence);
    expect(task.lines.at(-1)).to.contain(diagnosis.next.command ?? diagnosis.next.text);
    expect(inspection.lines).to.include(`status      ${diagnosis.status}`);
    if (action !== "retry") {
      expect(await errorMessageOf(run(scene.file, "qcp:retry", { id, ...bothChains() }))).to.contain(sentence);
    }
    const explorer = explainDiagnosis(indexed, diagnosis.status === "failed", String);
    const explorerCommand = nextCommand(await scene.indexer.get<WholeMessage>(`/messages/${id}`), indexed, {});
    expect(taskIn(explorerCommand)).to.equal(taskIn(diagnosis.next.command));
    return { ...diagnosis, lines: task.lines, inspected: inspection.lines, indexed, explorer, explorerCommand };
  }

  /** Runs a printed command, which must be a task without quoted words. */
  function paste<Result>(command: string | undefined): Promise<Result> {
    const [name = "", ...words] = command!.slice(taskCommand("").length).split(" ");
    const flags = words.flatMap((word, at) => (at % 2 === 0 ? [[word.slice(2), words[at + 1]]] : []));
    const { network, "peer-urls": peerUrls, ...args } = Object.fromEntries(flags) as Record<string, string>;
    expect(network).to.equal("hardhat");
    return run(scene.file, name, { ...args, ...(peerUrls && { peerUrls }) });
  }

  before(async () => {
    scene = await startDiagnosisScene();
    const reverts = {
      text: GATEWAY.dynamic.encodeErrorResult("Error", [FORGERY]),
      panic: GATEWAY.dynamic.encodeErrorResult("Panic", [0x12]),
      product: GATEWAY.dynamic.encodeErrorResult("LanePaused", [56]),
    };
    for (const [index, [name, data]] of Object.entries(reverts).entries()) {
      const recipient = toBeHex(0xdead00 + index, 20);
      await setCode(recipient, answering(data, REVERT));
      sent.set(name, await scene.send({ recipient }));
    }
    const deadline = scene.now + 600n;
    const contents = {
      accepted: { payload: PAYLOAD.accept },
      custom: { payload: PAYLOAD.revert },
      gas: { payload: PAYLOAD.accept, gasLimit: 60_000n },
      guardedGas: { payload: PAYLOAD.needGas(900_000n) },
      noCode: { recipient: EMPTY_ACCOUNT },
      wrongResult: { payload: PAYLOAD.wrongSelector },
      expired: { deadline },
      final: { payload: PAYLOAD.wrongSelector, reclaimable: true },
    };
    for (const [name, content] of Object.entries(contents)) sent.set(name, await scene.send(content));
    if (BigInt(await time.latest()) <= deadline) await time.increaseTo(deadline + 1n);
    await scene.deliver();
  });
  after(() => scene.stop());

  it("shows a revert reason on one line, and does not take its words for the node's", async () => {
    const error = { name: "Error", args: 'out of gas"?next        ?[2J' };
    const { explorer, lines } = await expectEverywhere(idOf("text"), { code: "REVERTED", error }, "fixAndRetry");
    expect(explorer[0]?.quote).to.equal(`Error(${error.args})`);
    expect(lines.filter((line) => /^next/m.test(line))).to.have.length(1);
  });

  it("decodes a panic and an error of the product", async () => {
    const panic = await expectEverywhere(idOf("panic"), { error: { name: "Panic", args: "18" } }, "fixAndRetry");
    expect(panic.indexed.revert).to.equal("it reverts with Panic(18)");
    const { cause, indexed, explorer } = await expectEverywhere(idOf("product"), { code: "REVERTED" }, "fixAndRetry");
    expect(cause).to.have.deep.property("error", { name: "LanePaused", args: "56", meaning: indexed.revert });
    expect(explorer[0]?.quote).to.equal("LanePaused(56)");
  });

  it("decodes a project's own error in tasks, and shows its selector elsewhere", async () => {
    const id = idOf("custom");
    const { selector } = scene.receiver.interface.getError("Rejected")!;
    const { cause, explorer } = await expectEverywhere(id, { code: "REVERTED", selector }, "fixAndRetry");
    expect(cause).to.have.deep.property("error", { name: "Rejected", args: id });
    expect(explorer[0]?.quote).to.equal(selector);
  });

  it("names a gas limit that suffices, also if the recipient reverts for lack of gas", async () => {
    for (const name of ["gas", "guardedGas"]) {
      const { id, message } = sent.get(name)!;
      const gasLimit = Number(message.gasLimit);
      const { cause, explorer } = await expectEverywhere(id, { code: "OUT_OF_GAS", gasLimit }, "retry");
      const { sufficientGas = 0 } = cause as Extract<Cause, { code: "OUT_OF_GAS" }>;
      expect(explorer[0]?.text).to.contain(sufficientGas.toLocaleString("en"));
      const again = await scene.send({ payload: message.payload, gasLimit: BigInt(sufficientGas) });
      await scene.deliver();
      expect(await scene.receiver.executions(again.id)).to.equal(1n);
    }
  });

  it("shows a message as retried after the printed command has run", async () => {
    const { id } = await scene.send({ payload: PAYLOAD.accept, gasLimit: 60_000n });
    await scene.deliver();
    await paste((await status({ id })).diagnosis?.next.command);
    expect((await expectEverywhere(id, { code: "RETRIED" }, "none")).status).to.equal("retried");
    expect((await status({ id, source: undefined })).status).to.match(/^retried/);
    expect(await scene.indexer.get(`/messages/${id}`)).to.include({ status: "retried" });
  });

  it("ends in the explorer with a command that retries the message, once it names the right networks", async () => {
    const { id } = await scene.send({ payload: PAYLOAD.accept, gasLimit: 60_000n });
    await scene.deliver();
    const { explorerCommand = "" } = await expectEverywhere(id, { code: "OUT_OF_GAS" }, "retry");
    const networks = `--network hardhat --source ${scene.node.url}`;
    await paste(explorerCommand.replace("--network localhost --source custom", networks));
    expect(await scene.receiver.executions(id)).to.equal(1n);
  });

  it("builds no command in the explorer from an indexer's text", async () => {
    const message = await scene.indexer.get<WholeMessage>(`/messages/${idOf("gas")}`);
    const diagnosis = await scene.indexer.get<Diagnosis>(`/messages/${message.id}/diagnosis`);
    const text = `${ZeroHash} --yes`;
    expect(nextCommand(message, diagnosis, {})).to.contain(message.sent.transaction);
    expect(nextCommand({ ...message, sent: { ...message.sent, transaction: text } }, diagnosis, {})).to.equal(
      undefined,
    );
    expect(nextCommand(message, { ...diagnosis, next: { action: "diagnose", id: text } }, {})).to.equal(undefined);
  });

  it("tells a recipient without code from one that returns the wrong value", async () => {
    const empty = await expectEverywhere(idOf("noCode"), { code: "NO_CODE", recipient: EMPTY_ACCOUNT }, "fixAndRetry");
    const wrong = await expectEverywhere(idOf("wrongResult"), { code: "NOT_A_RECIPIENT" }, "fixAndRetry");
    expect(empty.indexed.revert).to.equal("it is not a contract that accepts messages");
    expect(empty.explorer[0]).not.to.deep.equal(wrong.explorer[0]);
  });

  it("offers no retry of a message to the gateway itself", async () => {
    const { id } = await scene.send({ recipient: await scene.target.gateway.getAddress() });
    await scene.deliver();
    expect((await status({ id })).diagnosis?.next).to.include({ action: "sendAgain" });
  });

  it("offers no retry after the deadline", async () => {
    const { id, message } = sent.get("expired")!;
    const cause = { code: "EXPIRED", deadline: Number(message.deadline) } as const;
    const { next, indexed, explorer } = await expectEverywhere(id, cause, "sendAgain");
    expect(next.command).to.equal(undefined);
    expect(indexed.isExpired).to.equal(true);
    expect(explorer[0]?.text).to.contain("deadline");
  });

  it("shows a success, and a final failure whose refund waits for the acknowledgment", async () => {
    expect((await expectEverywhere(idOf("accepted"), { code: "SUCCEEDED" }, "none")).status).to.equal("executed");
    const { acknowledgment } = await expectEverywhere(idOf("final"), { code: "NOT_A_RECIPIENT" }, "wait");
    expect(acknowledgment).to.include({ code: "SIGNATURES_MISSING", chainId: Number(TARGET) });
    expect((await status({ id: idOf("final"), source: undefined })).status).to.contain("failed for good");
  });

  describe("of an undelivered message", () => {
    let first: Sent;
    let second: Sent;
    before(async () => {
      first = await scene.send({ payload: PAYLOAD.accept });
      second = await scene.send({ recipient: EMPTY_ACCOUNT });
    });
    afterEach(() => {
      scene.published.isDown = false;
    });
    after(() => scene.deliver());

    it("names the missing signers, and does not count a signature under another's name", async () => {
      const [one, two, ...others] = attesters();
      await scene.sign([one!, two!]);
      scene.published.attestations.push({ ...scene.published.attestations[0]!, signer: others[0]!.address });
      const missing = others.map(({ address }) => address.toLowerCase()).toSorted();
      const cause = { code: "SIGNATURES_MISSING", signed: 2, required: 3, missing } as const;
      const { explorer, next } = await expectEverywhere(first.id, cause, "wait");
      expect(explorer[0]?.addresses).to.deep.equal(missing);
      expect((await paste<MessageStatus>(next.command)).diagnosis?.cause).to.deep.include(cause);
    });

    it("says that the signatures are unknown if no validator responds", async () => {
      scene.published.isDown = true;
      const { silentPeers } = await expectEverywhere(first.id, { code: "SIGNERS_UNAVAILABLE" }, "wait");
      expect(silentPeers).to.have.length(4);
    });

    it("names the earlier message that blocks the lane, and predicts a failure", async () => {
      await scene.sign(attesters());
      await expectEverywhere(first.id, { code: "AWAITING_DELIVERY" }, "wait");
      const { next, failure, explorer } = await expectEverywhere(
        second.id,
        { code: "BLOCKED", id: first.id },
        "diagnose",
      );
      expect(failure?.code).to.equal("NO_CODE");
      expect(explorer[0]?.messageId).to.equal(first.id);
      expect((await paste<MessageStatus>(next.command)).id).to.equal(first.id);
    });
  });

  it("accepts the hash of a transaction that sent one message or several", async () => {
    const { id, hash } = sent.get("noCode")!;
    for (const args of [{ id: hash }, { transaction: hash }]) {
      expect((await status<TransactionStatus>(args)).messages.map((each) => each.id)).to.deep.equal([id]);
    }
    const retry = (given: string) => errorMessageOf(run(scene.file, "qcp:retry", { id: given, ...bothChains() }));
    expect(await retry(hash)).to.contain(describeCause({ code: "NO_CODE", recipient: EMPTY_ACCOUNT }));

    const burst = await deploy<BurstSenderMock>("BurstSenderMock", [], scene.sender);
    const to = interoperableAddress(TARGET, EMPTY_ACCOUNT);
    const several = await mined(burst.send(scene.source.gateway, to, "0x", [], 2));
    const content = { sender: String(burst.target), recipient: EMPTY_ACCOUNT };
    const ids = [content, content].map((each) => scene.outbox.receiveId(scene.outbox.send(each).seq));
    await scene.deliver();
    const { result } = await inspectMessages(scene.relayer, [several.hash]);
    for (const { messages } of [
      await status<TransactionStatus>({ id: several.hash }),
      result as { messages: InspectedMessage[] },
    ]) {
      expect(messages.map((each) => [each.id, each.diagnosis?.cause.code])).to.deep.equal(
        ids.map((each) => [each, "NO_CODE"]),
      );
    }
    expect(await retry(several.hash)).to.contain(ids.join("\n  "));
  });

  it("rejects a hash that no chain has, an ID that was never sent, and bytes that differ from the message", async () => {
    const unknown = `0x${"ab".repeat(32)}`;
    expect(await errorMessageOf(status({ id: unknown }))).to.contain("no transaction with this hash");
    expect(await inspectMessages(scene.relayer, [unknown])).to.include({ isComplete: false });
    expect(await errorMessageOf(status({ id: scene.outbox.receiveId(999n) }))).to.contain("has not sent");
    const message = encodeMessage({ ...sent.get("noCode")!.message, payload: ZeroHash });
    expect(await errorMessageOf(run(scene.file, "qcp:retry", { message, chain: `${SOURCE}` }))).to.contain("differ");
  });

  it("diagnoses from the source chain too, and leaves an RPC key out of the next command", async () => {
    const { gateway } = scene.target;
    const { hash } = await mined(gateway.sendMessage(interoperableAddress(SOURCE, EMPTY_ACCOUNT), "0x", []));
    const { messages, lines } = await status<TransactionStatus>({ id: hash, source: `${scene.node.url}/secret-key` });
    expect(messages[0]).to.nested.include({ side: "source", "diagnosis.failure.code": "NO_CODE" });
    expect(JSON.stringify([messages, lines])).not.to.contain("secret-key");
  });

  it("tells a retried message from a failed one after the source has recorded both as failed", async () => {
    const retried = await scene.send({ payload: PAYLOAD.accept, gasLimit: 60_000n });
    await scene.deliver();
    await scene.target.gateway.retry(SOURCE, encodeMessage(retried.message));
    await scene.acknowledge();
    await expectEverywhere(retried.id, { code: "RETRIED" }, "none");
    await expectEverywhere(idOf("noCode"), { code: "NO_CODE" }, "fixAndRetry");
    await expectEverywhere(idOf("final"), { code: "NOT_A_RECIPIENT" }, "reclaim");
  });

  it("reports a block that is not final yet", async () => {
    const { id } = await scene.send({ payload: PAYLOAD.accept });
    const lagging = await listenForRpc(({ method, params }) =>
      scene.node.rpc(method, params[0] === "finalized" ? ["earliest", false] : params),
    );
    try {
      const { diagnosis } = await status({ id, source: lagging.url });
      expect(diagnosis?.cause).to.deep.equal({ code: "NOT_FINAL", chainId: Number(SOURCE) });
    } finally {
      await lagging.stop();
      await scene.deliver();
    }
  });

  it("prints the command that reclaims a bridge's tokens, until they have been reclaimed", async () => {
    const bridge = await deploy<BurstSenderMock>("BurstSenderMock", [], scene.sender);
    const sender = await bridge.getAddress();
    const to = interoperableAddress(TARGET, EMPTY_ACCOUNT);
    await mined(bridge.send(scene.source.gateway, to, "0x", [ATTRIBUTE.reclaimable(true)], 1));
    const id = scene.outbox.receiveId(scene.outbox.send({ sender, recipient: EMPTY_ACCOUNT, reclaimable: true }).seq);
    await scene.deliver();
    await scene.acknowledge();
    const whenOwedTo = async (holder: string) => {
      await scene.node.rpc("hardhat_setCode", [sender, answering(concat([toBeHex(holder, 32), ZeroHash]), RETURN)]);
      return (await status({ id })).diagnosis;
    };
    expect((await whenOwedTo(EMPTY_ACCOUNT))?.next.command).to.contain(`--token ${sender} --id ${id}`);
    expect((await whenOwedTo(ZeroAddress))?.status).to.equal("reclaimed");
  });

  it("overrides the relayer's stored failure after a retry, and falls back on it if the chains are down", async () => {
    const { id, message } = await scene.send({ payload: PAYLOAD.accept, gasLimit: 60_000n });
    await scene.deliver();
    await scene.target.gateway.retry(SOURCE, encodeMessage(message));
    const { config, store } = scene.relayer;
    const { seq } = message;
    const place = { acc: ZeroHash, block: 1n, transactionHash: ZeroHash };
    const messages = [{ seq, packed: encodeMessage(message), leaf: ZeroHash, ...place }];
    const results = [{ index: 1n, first: seq, last: seq, failures: 1n, payout: EMPTY_ACCOUNT, ...place }];
    const { inbound, outbound } = scene.outbox;
    const header = scene.outbox.header({ sourceBlock: 1n });
    await store.blocks.record(inbound, { cursor: 1n, messages, results: [], header });
    await store.blocks.record(outbound, { cursor: 1n, messages: [], results, header: undefined });
    expect((await inspectMessages(scene.relayer, [id])).result).to.include({ status: "retried" });

    const down = await listenForRpc(() => Promise.reject(new Error("down")));
    const endpoints = [{ url: `${down.url}/secret-key`, operator: "down", own: false }];
    const chains = config.chains.map((chain) => ({ ...chain, endpoints }));
    const inspection = await inspectMessages({ ...scene.relayer, config: { ...config, chains } }, [id]).finally(
      down.stop,
    );
    expect(inspection.isComplete).to.equal(false);
    expect(inspection.result).to.nested.include({ "arrival.hasFailed": true });
    expect(inspection.lines.join()).not.to.contain("secret-key");
  });

  // Only the multisig can resume a lane, after a delay, so this comes last.
  describe("on a paused lane", () => {
    it("reports a paused lane for a pending message and for a failed one", async () => {
      const { id } = await scene.send({ payload: PAYLOAD.accept });
      await scene.target.gateway.connect((await parts()).guardian).pauseLane(SOURCE);
      for (const each of [id, idOf("gas")]) {
        const { next, explorer } = await expectEverywhere(
          each,
          { code: "LANE_PAUSED", chainId: Number(TARGET) },
          "unpause",
        );
        expect(next.command).to.contain(`--function unpauseLane --args ${SOURCE}`);
        expect(explorer.map(({ text }) => text).join()).to.contain(`paused on ${TARGET}`);
      }
    });
  });

  it("names the task that renews an expired signer set, which depends on the home chain", async () => {
    const lane = scene.outbox.inbound;
    const id = idOf("accepted");
    const transit = { from: Number(SOURCE), to: Number(TARGET), pause: undefined, isHeaderDue: true };
    const accepted = { epoch: 1, validUntil: 5, signers: [] };
    const obstacle = await findObstacle({ ...transit, accepted, time: 6, signing: async () => undefined });
    const { message } = sent.get("accepted")!;
    const facts = { lane, message, obstacle, received: 0n, isPaused: false, attemptTime: 6n, simulator: undefined };
    const diagnosis = await diagnoseMessage({ ...facts, status: "pending" });
    expect(diagnosis.cause).to.deep.equal({ code: "EPOCH_OVER", chainId: Number(TARGET), since: 5 });
    const words = { task: String, network: String, source: String, diagnose: String, peerSetting: "" };
    const commandIf = (homeChainId: bigint) =>
      reportOf({ lane, id, diagnosis, homeChainId, silentPeers: [] }, words).next.command;
    expect(commandIf(TARGET)).to.contain("qcp:rotate");
    expect(commandIf(SOURCE)).to.contain(`qcp:restore ${TARGET} --home ${SOURCE}`);
  });
});
