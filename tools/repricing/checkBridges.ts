import { strict as assert } from "node:assert";
import { createRequire } from "node:module";
import { setTimeout as delay } from "node:timers/promises";
import { AbiCoder, Wallet, ZeroAddress, solidityPacked } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import { EXCHANGE_GAS } from "../../protocol/crosschain/bridgeTransfer";
import { headerDigest } from "../../protocol/crosschain/header";
import { DEFAULT_GAS_LIMIT, encodeMessage, messageLeaf, type Message } from "../../protocol/crosschain/message";
import { DEFAULT_LIMITS, batchesOf, deliveryOf, type Backlog } from "../../relayer/cassini/deliverer/deliveryPlan";
import { mined } from "../../sdk/chain/mined";
import { RemoteChain, onRemote, proveQuorum, sendIdOf } from "../../test/support/contracts/crosschain";
import { lockboxRolesOf } from "../../test/support/contracts/lockbox";
import { UNLIMITED, actors, paramsOf } from "../../test/support/contracts/qsc";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../../test/support/scenes/deployment";
import type { Lockbox, OpenZeppelinERC20CrosschainMock, QSC } from "../../typechain-types";
import { appToolFiles } from "../modules";
import { create, formatGas, say, type GethChain } from "./gethChain";

/** The value that the guide to a repricing sets with `setMinGas`. */
const MIN_GAS = 1_200_000n;
export const AMOUNT = 5n;
const MAX_ATTEMPTS = 6;
/** The address of every bridge's counterpart on the simulated remote chain. */
export const COUNTERPART = "0x1111111111111111111111111111111111111111";

/** A bridge contract, described by the message of a default transfer to it and by its balances. */
export interface Bridge {
  readonly name: string;
  messageTo(holder: string): Pick<Message, "recipient" | "payload" | "gasLimit" | "reclaimable">;
  balanceOf(holder: string): Promise<bigint>;
}

/** A gateway on geth, and the simulated chain at the other end of its lane. */
class Lane {
  readonly remote: RemoteChain;
  private readonly signers = attesters().toSorted((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));

  constructor(readonly deployment: Deployment) {
    const target = { chainId: deployment.parameters.chainId, gateway: `${deployment.gateway.target}` };
    this.remote = new RemoteChain(target, REMOTE_CHAIN, REMOTE_GATEWAY);
  }

  /** Delivers all that is waiting, with the gas limits that a relayer would choose. Returns a summary. */
  async deliver(): Promise<string> {
    const { gateway } = this.deployment;
    const { inSeq, ackSeq, minGas } = await gateway.laneState(REMOTE_CHAIN);
    const backlog = this.backlog(Number(inSeq), ackSeq);
    for (let failures = 0; failures < MAX_ATTEMPTS; failures++) {
      const batch = batchesOf(backlog, DEFAULT_LIMITS, { minGas, failures })[0] ?? assert.fail("no delivery fits");
      const sent = gateway.deliver(deliveryOf(backlog, batch, ZeroAddress), { gasLimit: batch.gas });
      const receipt = await mined(sent).catch(() => undefined);
      if (receipt !== undefined) return `${formatGas(receipt.gasUsed)} gas in attempt ${failures + 1}`;
    }
    return assert.fail(`the delivery failed ${MAX_ATTEMPTS} times`);
  }

  private backlog(inSeq: number, ackSeq: bigint): Backlog {
    const { remote } = this;
    const header = remote.header();
    const messages = remote.messages.slice(inSeq);
    const digest = headerDigest(header, remote.target);
    return {
      proven: { header, digest, proof: proveQuorum(this.signers, digest), quorum: "" },
      accBefore: remote.accs[inSeq] as string,
      leaves: messages.map(messageLeaf),
      messages: messages.map((message) => ({ packed: encodeMessage(message), block: 0n })),
      results: remote.results.filter(({ last }) => last > ackSeq).map((result) => ({ ...result, block: 0n })),
    };
  }

  /** Sends a transfer to a new holder and delivers it. */
  async transfer(bridge: Bridge, label: string, changes: Partial<Message> = {}) {
    const holder = Wallet.createRandom().address;
    const message = this.remote.send({ sender: COUNTERPART, ...bridge.messageTo(holder), ...changes });
    const delivery = await this.deliver();
    const hasArrived = (await bridge.balanceOf(holder)) === AMOUNT;
    say(`${bridge.name}, ${label}: ${hasArrived ? "arrived" : "failed"}, ${delivery}`);
    return { holder, message, hasArrived };
  }
}

function tokenBridge(name: string, contract: QSC | Lockbox, token: QSC): Bridge {
  return {
    name,
    messageTo: (holder) => ({
      recipient: `${contract.target}`,
      payload: solidityPacked(["address", "address", "uint96"], [holder, holder, AMOUNT]),
      gasLimit: EXCHANGE_GAS,
      reclaimable: true,
    }),
    balanceOf: (holder) => token.balanceOf(holder),
  };
}

/** Deploys a QSC whose home is the remote chain, and a lockbox that has sent another QSC there in message 1. */
async function deployTokenBridges(chain: GethChain, { gateway }: Deployment) {
  const named = await actors();
  const of = { ...named, linker: named.admin, alice: named.admin };
  const roles = { ...paramsOf(of).roles, adminDelay: 0 };
  const qsc = await create<QSC>(
    chain,
    "QSC",
    paramsOf(of, { homeChainId: REMOTE_CHAIN, cap: 0n, holdings: [], roles }),
    gateway,
  );
  await mined(qsc.link(REMOTE_CHAIN, COUNTERPART, UNLIMITED));
  const { chainId } = await chain.provider.getNetwork();
  const token = await create<QSC>(chain, "QSC", paramsOf(of, { homeChainId: chainId }), gateway);
  const links = [{ chainId: REMOTE_CHAIN, counterpart: COUNTERPART, inbound: UNLIMITED }];
  const lockbox = await create<Lockbox>(chain, "Lockbox", token, gateway, lockboxRolesOf(of), links);
  await mined(token.approve(lockbox, 1_000n));
  await mined(lockbox.qcpExchange(onRemote(COUNTERPART), 900n));
  return { token, lockbox, bridges: [tokenBridge("QSC", qsc, qsc), tokenBridge("Lockbox", lockbox, token)] as const };
}

/** Deploys the bridges of the optional applications, which export them from `repricing.ts` in `tools/apps`. */
async function deployAppBridges(chain: GethChain, deployment: Deployment): Promise<readonly Bridge[]> {
  const bridges: Bridge[] = [];
  for (const file of appToolFiles("repricing.ts")) {
    const app = createRequire(__filename)(file) as { readonly deployBridge: typeof deployStandardBridge };
    bridges.push(await app.deployBridge(chain, deployment));
  }
  return bridges;
}

/** Deploys OpenZeppelin's cross-chain token, whose messages have no attributes. */
async function deployStandardBridge(chain: GethChain, { gateway }: Deployment): Promise<Bridge> {
  const token = await create<OpenZeppelinERC20CrosschainMock>(
    chain,
    "OpenZeppelinERC20CrosschainMock",
    COUNTERPART,
    0n,
  );
  await mined(token.link(gateway, onRemote(COUNTERPART)));
  return {
    name: "ERC20Crosschain",
    messageTo: (holder) => ({
      recipient: `${token.target}`,
      payload: AbiCoder.defaultAbiCoder().encode(["bytes", "bytes", "uint256"], [onRemote(holder), holder, AMOUNT]),
      gasLimit: DEFAULT_GAS_LIMIT,
      reclaimable: false,
    }),
    balanceOf: (holder) => token.balanceOf(holder),
  };
}

async function raiseMinGas({ multisig }: GethChain, { gateway, accessManager, parameters }: Deployment): Promise<void> {
  const manager = accessManager.connect(multisig);
  const data = gateway.interface.encodeFunctionData("setMinGas", [REMOTE_CHAIN, MIN_GAS]);
  await mined(manager.schedule(gateway, data, 0));
  await delay(1_000 * Number(parameters.delays.lanes));
  // Gas is estimated against the latest block, so that block must be from after the delay.
  for (let block = 0n; block <= parameters.delays.lanes; block++) {
    await mined(multisig.sendTransaction({ to: multisig }));
  }
  await mined(manager.execute(gateway, data));
}

/** Checks that transfers reach new holders once the lane's minimum is raised, and that failed ones are recoverable. */
export async function checkBridges(chain: GethChain, deployment: Deployment): Promise<void> {
  const lane = new Lane(deployment);
  const { token, lockbox, bridges: tokenBridges } = await deployTokenBridges(chain, deployment);
  const standard = await deployStandardBridge(chain, deployment);
  const bridges = [...tokenBridges, ...(await deployAppBridges(chain, deployment)), standard];

  for (const bridge of bridges) await lane.transfer(bridge, "default gas");
  assert((await lane.transfer(tokenBridges[0], "gas chosen by the sender", { gasLimit: MIN_GAS })).hasArrived);

  const { holder, message } = await lane.transfer(standard, "20,000 gas", { gasLimit: 20_000n });
  const retry = await mined(deployment.gateway.retry(REMOTE_CHAIN, encodeMessage(message)));
  assert.equal(await standard.balanceOf(holder), AMOUNT);
  say(`retry of that message: arrived, ${formatGas(retry.gasUsed)} gas`);

  const before = await token.balanceOf(chain.deployer);
  await mined(lockbox.qcpExchange(onRemote(COUNTERPART), AMOUNT));
  lane.remote.deliverBatch(2n, 0b10n);
  say(`acknowledgment of a failed outgoing transfer: ${await lane.deliver()}`);
  const refund = await mined(lockbox.qcpReclaim(sendIdOf(lane.remote.target, 2n)));
  assert.equal(await token.balanceOf(chain.deployer), before);
  say(`refund of that transfer: paid, ${formatGas(refund.gasUsed)} gas`);

  await raiseMinGas(chain, deployment);
  // New contracts make every storage slot new again, which is the most expensive case.
  const { bridges: fresh } = await deployTokenBridges(chain, deployment);
  for (const bridge of [
    ...fresh,
    ...(await deployAppBridges(chain, deployment)),
    await deployStandardBridge(chain, deployment),
  ]) {
    assert((await lane.transfer(bridge, `default gas and a minimum of ${formatGas(MIN_GAS)}`)).hasArrived);
  }
}
