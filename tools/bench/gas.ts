import { ethers } from "hardhat";
import { concat, hexlify, parseEther } from "ethers";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import {
  REMOTE_CHAIN,
  onRemote,
  deployGateway,
  sendBurst,
  type GatewayFixture,
} from "../../test/support/contracts/crosschain";
import { lockboxRolesOf } from "../../test/support/contracts/lockbox";
import { UNLIMITED, actors } from "../../test/support/contracts/qsc";
import { deployCOS } from "../../test/support/contracts/token";
import { gasOf } from "./receipts";
import { record } from "./record";

/**
 * Measures the gas of sending and delivering cross-chain messages from transaction receipts, on Hardhat with Prague
 * rules. Payloads contain no zero bytes. The results are for storage slots that were already initialized, and the first
 * use is printed separately.
 */
const SETS = [4, 7, 21];
const PAYLOADS = [32, 256];
const BATCHES = [1, 10, 100];

const payload = (length: number): string => hexlify(Uint8Array.from({ length }, (_, index) => (index % 255) + 1));

async function measureSend(fixture: GatewayFixture, length: number): Promise<{ first: number; warm: number }> {
  const recipient = onRemote("0x1111111111111111111111111111111111111111");
  const send = (): Promise<number> => gasOf(fixture.gateway.sendMessage(recipient, payload(length), []));
  const first = await send();
  await send();
  return { first, warm: await send() };
}

/**
 * Measures a bridge transfer of COS through a lockbox, which locks the tokens and sends the message. The exact amount
 * is approved first, as `qsc:exchange` does.
 */
async function measureLockAndSend(): Promise<{ first: number; warm: number }> {
  const { gateway } = await deployGateway();
  const of = await actors();
  const token = await deployCOS(of.alice.address);
  const counterpart = "0x1111111111111111111111111111111111111111";
  const links = [{ chainId: REMOTE_CHAIN, counterpart, inbound: UNLIMITED }];
  const lockbox = await ethers.deployContract("Lockbox", [token, gateway, lockboxRolesOf(of), links]);
  const send = async (): Promise<number> => {
    await token.connect(of.alice).approve(lockbox, parseEther("12.5"));
    return gasOf(lockbox.connect(of.alice).qcpExchange(onRemote(of.bob.address), parseEther("12.5")));
  };
  const first = await send();
  await send();
  return { first, warm: await send() };
}

async function measureDelivery(
  signers: number,
  length: number,
): Promise<{ first: number; perMessage: Record<string, number> }> {
  const fixture = await deployGateway(signers);
  const { gateway, remote, wallets } = fixture;
  const recipient = await (await ethers.deployContract("RecipientMock")).getAddress();
  const sender = concat(["0x1234", payload(18)]);
  const deliver = async (count: number): Promise<number> => {
    const from = BigInt(remote.messages.length) + 1n;
    for (let index = 0; index < count; index++) remote.send({ sender, recipient, payload: payload(length) });
    const gas = await gasOf(gateway.deliver(encodeDelivery(remote.delivery(wallets, { from }))));
    if ((await gateway.laneState(remote.chainId)).inSeq !== BigInt(remote.messages.length)) {
      throw new Error(
        `the gateway did not accept all ${count} messages of the batch, so the gas measurement is invalid`,
      );
    }
    const [delivered] = await gateway.queryFilter(gateway.filters.BatchDelivered(), "latest");
    if (delivered?.args.failures !== 0n) throw new Error("a message failed");
    return gas;
  };
  const first = await deliver(1);
  const perMessage: Record<string, number> = {};
  for (const count of BATCHES) perMessage[count] = Math.round((await deliver(count)) / count);
  return { first, perMessage };
}

/**
 * Measures the gas of delivering the acknowledgments of 64 messages, which the target chain executed in batches of
 * `atOnce`.
 */
async function measureResults(atOnce: bigint): Promise<number> {
  const { gateway, remote, wallets } = await deployGateway();
  await sendBurst(gateway, 64);
  for (let last = atOnce; last <= 64n; last += atOnce) remote.deliverBatch(last);
  return gasOf(gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }))));
}

async function main(): Promise<void> {
  const send: Record<string, number> = {};
  const deliver: Record<string, Record<string, Record<string, number>>> = {};
  for (const length of PAYLOADS) {
    const { first, warm } = await measureSend(await deployGateway(), length);
    send[length] = warm;
    console.log(`send, ${length} B: ${warm} (first use ${first})`);
  }
  const lockAndSend = await measureLockAndSend();
  console.log(`lock and send: ${lockAndSend.warm} (first use ${lockAndSend.first})`);
  for (const signers of SETS) {
    const byPayload: Record<string, Record<string, number>> = {};
    for (const length of PAYLOADS) {
      const { first, perMessage } = await measureDelivery(signers, length);
      byPayload[length] = perMessage;
      console.log(
        `deliver, n = ${signers}, ${length} B: ${JSON.stringify(perMessage)} per message (first use ${first})`,
      );
    }
    deliver[signers] = byPayload;
  }
  for (const atOnce of [64n, 1n]) {
    console.log(`results of 64 messages, delivered ${atOnce} at a time: ${await measureResults(atOnce)}`);
  }
  record("crosschain-gas", { send, lockAndSend: lockAndSend.warm, deliver });
}

void main();
