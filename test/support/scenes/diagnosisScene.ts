import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import type { Wallet } from "ethers";
import { ethers } from "hardhat";
import { stringify } from "yaml";
import { deploy } from "../../../deploy/deployment";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { LOCAL_LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { headerDigest } from "../../../protocol/crosschain/header";
import { interoperableAddress, type Message } from "../../../protocol/crosschain/message";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { Store } from "../../../relayer/store/store";
import { toJson } from "../../../runtime/json";
import type { Attestation } from "../../../runtime/ports";
import { mined } from "../../../sdk/chain/mined";
import type { AccessManager, Gateway, ReceiverMock } from "../../../typechain-types";
import {
  ATTRIBUTE,
  DAY,
  MIN_SIGNERS,
  OVERLAP,
  ROTATION_DELAY,
  RemoteChain,
  deploy as deployMock,
  signDigest,
} from "../contracts/crosschain";
import { startInProcessEndpoint } from "../endpoints/inProcessEndpoint";
import { startInProcessNode } from "../endpoints/inProcessNode";
import { listen } from "../endpoints/loopback";
import { providerAt } from "../localAccounts";
import { temporaryFolder } from "../temporaryFolder";
import { attesters, businessParameters, optionsFor } from "./deployment";
import { runIndexer } from "./runningIndexer";

export const SOURCE = 31_338n;
export const TARGET = 31_337n;
const LIMITS = { ...LOCAL_LANE_LIMITS, headerInterval: 1n };

export type DiagnosisScene = Awaited<ReturnType<typeof startDiagnosisScene>>;

/** Deploys a gateway on a new chain and one on Hardhat's own, with a lane between them. */
async function deployLane(folder: string) {
  const node = await startInProcessNode({ chainId: Number(SOURCE) });
  const provider = providerAt(node.url, node.chainId);
  const sender = await provider.getSigner(0);
  const now = BigInt((await provider.getBlock("latest"))!.timestamp);
  const signers = sortSigners(attesters().map(({ address }) => address));
  const genesis = { epoch: 1n, validUntil: now + DAY, signers };
  const manager = await deployMock<AccessManager>("AccessManager", [sender], sender);
  const gateway = await deployMock<Gateway>(
    "Gateway",
    [manager, MIN_SIGNERS, ROTATION_DELAY, OVERLAP, genesis],
    sender,
  );
  const address = await gateway.getAddress();
  const deploymentFile = { chainId: node.chainId, contracts: { Gateway: { address, block: 1 } } };
  writeFileSync(join(folder, "source.json"), JSON.stringify(deploymentFile));

  const file = join(folder, "target.json");
  const parameters = await businessParameters({ lanes: [{ chainId: SOURCE, gateway: address, limits: LIMITS }] });
  const target = await deploy({ ...(await optionsFor(parameters)), deploymentStore: fileDeploymentStore(file) });
  await mined(gateway.addLane(TARGET, target.gateway, LIMITS));
  return { node, provider, source: { gateway, deploymentFile }, target, file, now, sender };
}

/**
 * Two chains in this process, with an indexer, a relayer's configuration and the validators' public URLs. Messages go
 * to Hardhat's own chain, on which tasks run. No relayer runs, so a test signs and delivers them.
 */
export async function startDiagnosisScene() {
  const snapshot = await takeSnapshot();
  const folder = temporaryFolder("diagnosis-");
  const lane = await deployLane(folder);
  const { node, provider, source, target, sender } = lane;
  const receiver = await deployMock<ReceiverMock>("ReceiverMock");
  const inbox = { chainId: TARGET, gateway: await target.gateway.getAddress() };
  const outbox = new RemoteChain(inbox, SOURCE, await source.gateway.getAddress());
  const endpoint = await startInProcessEndpoint();

  const published = { attestations: [] as Attestation[], isDown: false };
  const validators = await listen((request, response) => {
    const attestations = published.attestations.filter(({ signer }) => request.url?.startsWith(`/${signer}/`));
    response.writeHead(published.isDown ? 503 : 200).end(JSON.stringify(toJson({ attestations })));
  });
  const peers = { static: attesters().map(({ address }) => `${validators.url}/${address}`), fromRegistry: false };

  const chains = [
    { name: "target", deploymentFile: target.deploymentFile, rpcUrls: [endpoint.url] },
    { name: "source", deploymentFile: source.deploymentFile, rpcUrls: [node.url] },
  ];
  const indexer = await runIndexer(chains, { peers });
  const relayerChains = chains.map(({ name, rpcUrls }) => ({ name, rpcUrls, deployment: `${name}.json` }));
  const settings = { operator: "one", chains: relayerChains, lanes: [["source", "target"]], peers };
  const config = parseConfig(stringify(settings), folder, {});
  const store = await Store.open({ sqlite: ":memory:" });

  return {
    ...lane,
    receiver,
    outbox,
    published,
    peerUrls: peers.static.join(","),
    indexer,
    relayer: { config, configPath: "relayer.yaml", store, problems: [], signal: new AbortController().signal },
    /** Sends a message, by default to `receiver`. */
    async send(content: Partial<Message>) {
      const message = outbox.send({ sender: sender.address, recipient: String(receiver.target), ...content });
      const attributes = [ATTRIBUTE.gasLimit(message.gasLimit), ATTRIBUTE.reclaimable(message.reclaimable)];
      if (message.deadline !== 0n) attributes.push(ATTRIBUTE.deadline(message.deadline));
      const recipient = interoperableAddress(TARGET, message.recipient);
      const { hash } = await mined(source.gateway.sendMessage(recipient, message.payload, attributes));
      return { id: outbox.receiveId(message.seq), message, hash };
    },
    /** Publishes signatures for all messages that have been sent. */
    async sign(wallets: readonly Wallet[]): Promise<void> {
      const header = outbox.header({ sourceBlock: BigInt(await provider.getBlockNumber()) });
      const signatureOf = (wallet: Wallet): string => signDigest(wallet, headerDigest(header, inbox));
      published.attestations = wallets.map((wallet) => {
        return { header, target: inbox, signer: wallet.address, signature: signatureOf(wallet) };
      });
    },
    /** Delivers all messages that have been sent. */
    async deliver(): Promise<void> {
      const from = (await target.gateway.laneState(SOURCE)).inSeq + 1n;
      await target.gateway.deliver(encodeDelivery(outbox.delivery(attesters(), { from })), { gasLimit: 10_000_000 });
    },
    /** Delivers all new acknowledgments to the source. */
    async acknowledge(): Promise<void> {
      const back = new RemoteChain({ chainId: SOURCE, gateway: outbox.gateway }, TARGET, inbox.gateway);
      for (const { args } of await target.gateway.queryFilter(target.gateway.filters.BatchDelivered())) {
        back.deliverBatch(args.last, args.failures, args.payout);
      }
      const { ackSeq } = await source.gateway.laneState(TARGET);
      const resultsFrom = back.results.findIndex(({ first }) => first > ackSeq);
      await mined(source.gateway.deliver(encodeDelivery(back.delivery(attesters(), { resultsFrom }))));
    },
    /** Waits until the indexer has read both chains. */
    async settle(): Promise<void> {
      await indexer.reached(await ethers.provider.getBlockNumber(), await provider.getBlockNumber());
    },
    async stop(): Promise<void> {
      await indexer.stop();
      provider.destroy();
      await Promise.all([store.close(), validators.stop(), endpoint.stop(), node.stop()]);
      await snapshot.restore();
    },
  };
}
