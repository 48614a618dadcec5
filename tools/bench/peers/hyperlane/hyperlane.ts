import { copyFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet, parseEther, zeroPadValue } from "ethers";
import type { ChainNode } from "../../../../devnet/localChains";
import { mined } from "../../../../sdk/chain/mined";
import { PAYLOAD } from "../../relay/messages";
import { VALIDATORS } from "../chains";
import type { Contestant } from "../contestant";
import { startProcess, type MeasuredProcess } from "../measuredProcess";
import type { ValidatorOptions } from "../validators";
import { Checkpoints } from "./checkpoints";
import { deployHyperlane, deployRecipient, deploySender, loadFactories } from "./contracts";
import type { Factories, HyperlaneContracts } from "./contracts";
import { installHyperlane } from "./install";

const NAME = "hyperlane";
/** An account of the development mnemonic that has no role in the local network. */
const ACCOUNT = 16;
const DISPATCH_GAS = 250_000n;

export interface Packages {
  readonly folder: string;
  readonly factories: Factories;
}

interface Side {
  readonly chain: ChainNode;
  readonly contracts: HyperlaneContracts;
}

interface RelayerOptions extends ValidatorOptions {
  /** The folder in which Hyperlane is installed. */
  readonly folder: string;
  readonly sides: readonly Side[];
  readonly privateKey: string;
  readonly bucketsUrl: string;
}

async function startRelayer(options: RelayerOptions): Promise<MeasuredProcess> {
  const { folder, sides, meter, privateKey, bucketsUrl } = options;
  const chains: Record<string, object> = {};
  const addresses: Record<string, object> = {};
  for (const { chain, contracts } of sides) {
    const { name } = chain;
    const { chainId } = chain.node;
    const rpcUrls = (await meter.urlsFor(NAME, chain)).map((http) => ({ http }));
    chains[name] = { name, protocol: "ethereum", chainId, domainId: chainId, rpcUrls, blocks: { confirmations: 1 } };
    addresses[name] = { mailbox: contracts.mailbox.target, validatorAnnounce: contracts.validatorAnnounce.target };
  }
  const directory = join(options.directory, NAME);
  mkdirSync(directory);
  const readyFile = join(directory, "ready");
  const settings = join(directory, "settings.json");
  writeFileSync(settings, JSON.stringify({ chains, addresses, privateKey, readyFile }));
  const program = join(folder, "relayer.mjs");
  copyFileSync(join(__dirname, "relayer.mjs"), program);
  // These keep the S3 client away from Amazon and from the user's own settings.
  const env = { AWS_ENDPOINT_URL_S3: bucketsUrl, AWS_EC2_METADATA_DISABLED: "true", HOME: directory };
  const isReady = async (): Promise<boolean> => existsSync(readyFile);
  return startProcess({ name: NAME, directory, args: [program, settings], env, isReady });
}

/** Installs Hyperlane and loads its contracts. Call this before the chains start, because loading blocks their endpoint. */
export async function loadHyperlane(): Promise<Packages> {
  const folder = installHyperlane();
  return { folder, factories: await loadFactories(folder) };
}

/** Deploys Hyperlane on both chains, and starts its relayer. */
export async function startHyperlane(options: ValidatorOptions, { folder, factories }: Packages): Promise<Contestant> {
  const { home, remote } = options.network;
  const validators = Array.from({ length: VALIDATORS }, () => Wallet.createRandom());
  validators.sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
  const members = validators.map(({ address }) => address);
  const { address, privateKey } = Wallet.createRandom();
  const deployOn = async (chain: ChainNode): Promise<Side> => {
    const deployer = chain.account(ACCOUNT);
    await mined(deployer.sendTransaction({ to: address, value: parseEther("10") }));
    return { chain, contracts: await deployHyperlane(factories, deployer, chain.node.chainId, members) };
  };
  const sides = await Promise.all([deployOn(home), deployOn(remote)]);
  const [{ contracts: source }] = sides;
  const recipient = zeroPadValue(await deployRecipient(remote.account(ACCOUNT)), 32);
  const sender = source.mailbox.attach(await deploySender(home.account(ACCOUNT), source.mailbox));
  const dispatch = sender.getFunction("dispatch(uint32,bytes32,bytes)");
  const buckets = await new Checkpoints(home, source, validators).start();
  const relayer = await startRelayer({ ...options, folder, sides, privateKey, bucketsUrl: buckets.url });
  return {
    processes: [relayer],
    senders: [address.toLowerCase()],
    hasAcknowledgments: false,
    async send(count) {
      const sent = [];
      while (sent.length < count) {
        sent.push(await dispatch.send(remote.node.chainId, recipient, PAYLOAD, { gasLimit: DISPATCH_GAS }));
      }
      const receipts = [];
      for (const transaction of sent) receipts.push(await mined(transaction));
      return receipts;
    },
    purposeOf: ({ status }) => ({ step: "delivery", messages: status === 1 ? 1 : 0 }),
    async stop() {
      await relayer.stop();
      buckets.stop();
    },
  };
}
