import { setTimeout as sleep } from "node:timers/promises";
import { parseEther } from "ethers";
import { ACCOUNTS, type LocalChain, type LocalChains } from "../../../devnet/network";
import type { LinkedToken } from "../../../devnet/tokens";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { mined } from "../../../sdk/chain/mined";
import { LONG_WAIT, until } from "../../support/until";

const INTERVAL_MS = 2_000;

/** Bridges a token from the home chain at a steady pace, until it is stopped. */
export class BridgeTraffic {
  private readonly stopping = new AbortController();
  private readonly sending: Promise<void>;

  constructor(
    private readonly chains: LocalChains,
    private readonly token: LinkedToken,
  ) {
    this.sending = this.send(chains.home, chains.remote);
    // A failure is reported by `stop`.
    this.sending.catch(() => undefined);
  }

  private async send(source: LocalChain, target: LocalChain): Promise<void> {
    const holder = source.account(ACCOUNTS.alice);
    const recipient = interoperableAddress(BigInt(target.node.chainId), await holder.getAddress());
    while (!this.stopping.signal.aborted) {
      await mined(this.token.home.connect(holder).qcpExchange(recipient, parseEther("0.01")));
      await sleep(INTERVAL_MS);
    }
  }

  private lane() {
    const { home, remote } = this.chains;
    return home.deployment.gateway.laneState(remote.node.chainId);
  }

  private async acknowledges(seq: bigint): Promise<void> {
    await until(`message ${seq} is acknowledged`, async () => (await this.lane()).ackSeq >= seq, LONG_WAIT);
  }

  /** Waits until a message that has not been sent yet is delivered and acknowledged, which needs both chains' quorums. */
  async flows(): Promise<void> {
    const { outSeq } = await this.lane();
    await this.acknowledges(outSeq + 1n);
  }

  /** Waits until every message that has been sent is acknowledged. */
  async settles(): Promise<void> {
    const { outSeq } = await this.lane();
    await this.acknowledges(outSeq);
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.sending;
  }
}
