import { Signature, getBytes, solidityPackedKeccak256, zeroPadValue } from "ethers";
import type { BaseContract, BaseWallet, EventLog } from "ethers";
import type { ChainNode } from "../../../../devnet/localChains";
import { until } from "../../../../devnet/site/passTime";
import { mined } from "../../../../sdk/chain/mined";
import { serveOnLoopback, type LoopbackServer, type Reply } from "../loopbackServer";
import type { HyperlaneContracts } from "./contracts";
import { merkleRoot } from "./merkleRoot";

const FILE = /^\/validator(?<validator>\d+)\/(?:announcement|checkpoint_(?<index>\d+)_with_id)\.json/;
const MISSING: Reply = {
  status: 404,
  body: "<Error><Code>NoSuchKey</Code><Message>The specified key does not exist.</Message></Error>",
};

const wordOf = ({ target }: BaseContract): string => zeroPadValue(target as string, 32);

/**
 * Plays Hyperlane's validators, which are not on npm, and the S3 buckets in which they publish. They are ideal: a
 * checkpoint is there as soon as its block is final, and an earlier request waits for it instead of failing.
 */
export class Checkpoints {
  /** The IDs of the messages in finalized blocks. */
  private messageIds: readonly string[] = [];

  constructor(
    private readonly chain: ChainNode,
    private readonly contracts: HyperlaneContracts,
    private readonly validators: readonly BaseWallet[],
  ) {}

  /** Announces the validators' buckets on the chain, and serves them. */
  async start(): Promise<LoopbackServer> {
    const { mailbox, validatorAnnounce } = this.contracts;
    const domain = this.domainOf(mailbox, "HYPERLANE_ANNOUNCEMENT");
    for (const [number, validator] of this.validators.entries()) {
      const location = `s3://validator${number}/us-east-1`;
      const digest = solidityPackedKeccak256(["bytes32", "string"], [domain, location]);
      const signature = validator.signMessageSync(getBytes(digest));
      await mined(validatorAnnounce.getFunction("announce").send(validator.address, location, signature));
    }
    return serveOnLoopback(({ url = "" }) => this.fileAt(url));
  }

  private async fileAt(path: string): Promise<Reply> {
    const { validator: number, index } = FILE.exec(path)?.groups ?? {};
    const validator = this.validators[Number(number)];
    if (validator === undefined) return MISSING;
    const file = index === undefined ? this.announcement(validator) : await this.checkpoint(validator, Number(index));
    return { status: 200, body: JSON.stringify(file) };
  }

  private announcement({ address }: BaseWallet): object {
    const mailbox = wordOf(this.contracts.mailbox);
    return { value: { validator: address, mailbox_domain: this.chain.node.chainId, mailbox_address: mailbox } };
  }

  private async checkpoint(validator: BaseWallet, index: number): Promise<object> {
    await until(`the finality of message ${index}`, () => this.isFinal(index));
    const { merkleTreeHook } = this.contracts;
    const messageId = this.messageIds[index];
    const root = merkleRoot(this.messageIds.slice(0, index + 1));
    const values = [this.domainOf(merkleTreeHook, "HYPERLANE"), root, index, messageId];
    const digest = solidityPackedKeccak256(["bytes32", "bytes32", "uint32", "bytes32"], values);
    const { r, s, v } = Signature.from(validator.signMessageSync(getBytes(digest)));
    const tree = { merkle_tree_hook_address: wordOf(merkleTreeHook), mailbox_domain: this.chain.node.chainId };
    return { value: { checkpoint: { ...tree, root, index }, message_id: messageId }, signature: { r, s, v } };
  }

  private async isFinal(index: number): Promise<boolean> {
    if (index < this.messageIds.length) return true;
    const finalized = await this.chain.provider.getBlock("finalized");
    const logs = await this.contracts.merkleTreeHook.queryFilter("InsertedIntoTree", 0, finalized?.number ?? 0);
    if (logs.length > this.messageIds.length) {
      this.messageIds = logs.map((log) => (log as EventLog).args.messageId as string);
    }
    return index < this.messageIds.length;
  }

  private domainOf(contract: BaseContract, name: string): string {
    return solidityPackedKeccak256(["uint32", "bytes32", "string"], [this.chain.node.chainId, wordOf(contract), name]);
  }
}
