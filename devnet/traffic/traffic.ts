import { parseEther, type TransactionReceipt } from "ethers";
import { QSC } from "../../protocol/abi/qsc";
import type { ContractTypes } from "../../deploy/contracts";
import { interoperableAddress, messageIdSeq } from "../../protocol/crosschain/message";
import { mined } from "../../sdk/chain/mined";
import { ACCOUNTS, type LocalChain, type LocalNetwork } from "../network";
import type { LinkedToken } from "../tokens";

/** A bridge transfer and its progress, as read from both chains. */
export interface BridgeTransfer {
  readonly from: LocalChain;
  readonly to: LocalChain;
  readonly symbol: string;
  readonly sendId: string;
  readonly seq: bigint;
  /** The value of `performance.now()` when the transfer was sent. */
  readonly sentAt: number;
  status: "sent" | "executed" | "failed" | "acknowledged" | "reclaimed";
  /** Milliseconds from inclusion on the source to the observed delivery on the target. */
  latencyMs?: number;
}

/**
 * A fixed gas limit. An estimate made in the same second as the holder's last checkpoint misses a storage slot that the
 * transaction writes if it is mined a second later.
 */
const MAX_GAS = 500_000n;

/**
 * Bridges one token from the chain `from` to the chain `to`. Alice sends to bob from the home chain, and bob sends to
 * alice from the remote chain.
 */
export async function bridgeToken(
  token: LinkedToken,
  from: LocalChain,
  to: LocalChain,
  network: LocalNetwork,
): Promise<BridgeTransfer> {
  const atHome = from === network.home;
  const holder = from.account(atHome ? ACCOUNTS.alice : ACCOUNTS.bob);
  const receiver = await to.account(atHome ? ACCOUNTS.bob : ACCOUNTS.alice).getAddress();
  const qsc = (atHome ? token.home : token.remote).connect(holder) as ContractTypes["QSC"];
  const recipient = interoperableAddress(BigInt(to.node.chainId), receiver);
  const value = await qsc.qcpFee(to.node.chainId);
  const sent = await qsc.qcpExchange(recipient, parseEther("1"), { gasLimit: MAX_GAS, value });
  const receipt = await mined(sent);
  const sendId = sendIdOf(qsc, receipt);
  return {
    from,
    to,
    symbol: token.symbol,
    sendId,
    seq: messageIdSeq(sendId),
    sentAt: performance.now(),
    status: "sent",
  };
}

/**
 * Reclaims the burned tokens of a failed bridge transfer on the source chain. Anyone can do this, and here the issuer
 * does.
 */
export async function reclaim(token: LinkedToken, failed: BridgeTransfer, network: LocalNetwork): Promise<void> {
  const qsc = failed.from === network.home ? token.home : token.remote;
  const sent = await qsc.qcpReclaim(failed.sendId, { gasLimit: MAX_GAS });
  await mined(sent);
  failed.status = "reclaimed";
}

function sendIdOf(qsc: ContractTypes["QSC"], receipt: TransactionReceipt): string {
  for (const log of receipt.logs) {
    const parsed = QSC.parseLog(log);
    if (parsed?.name === "Exchanged") return parsed.args.sendId;
  }
  throw new Error("cannot find the bridge transfer's message ID, because its receipt has no Exchanged event");
}
