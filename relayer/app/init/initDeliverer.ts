import { dirname, join, relative, resolve } from "node:path";
import { formatEther, getAddress } from "ethers";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { isBsc, isLocalChain, isTestChain } from "../../../protocol/chains";
import type { ChainEndpoint } from "../../../runtime/config/endpointRules";
import { configError } from "../../../runtime/config/settings";
import { documentLink, taskCommand } from "../../../runtime/hints";
import { isLoopback } from "../../../runtime/http/outbound/outboundProxy";
import type { ChainConfig } from "../../config/config";
import { readDeploymentFile } from "../../config/deploymentFile";
import { ChainAccess } from "../chainAccess";
import { checkChain } from "./checkChain";
import { keystoreVariables, shown, startStep, taskOptions } from "./commandText";
import type { InitOptions } from "./initOptions";
import { gasMoney, initialize, writeFundingList, type Initializer } from "./initialize";
import { shellWord } from "../../../runtime/shellWord";

/**
 * The maximum gas price on BSC's testnet, which is five times its minimum. The sender's balance must cover a reserve at
 * this price, and the general default would take a sixth of a day's allowance from the faucet.
 */
const TESTNET_MAX_GWEI = 0.5;

const homeSettings = (chainId: bigint): object => (isTestChain(chainId) ? { maxGasPriceGwei: TESTNET_MAX_GWEI } : {});

interface DelivererOptions extends InitOptions {
  readonly remote: string;
  readonly remoteRpc: readonly string[];
}

/**
 * Sets up a relayer that only delivers the messages between the home chain and one remote chain, with
 * {@link initialize}. It has one key, which pays for gas on both chains.
 */
export async function initDeliverer(options: DelivererOptions, signal: AbortSignal): Promise<readonly string[]> {
  const { config, port, remoteRpc } = options;
  const folder = dirname(resolve(config));
  const chainId = remoteChainId(options.remote);
  const entryOf = (urls: readonly string[]): object => ({
    name: "remote",
    deployment: relative(folder, options.remote),
    rpcUrls: isLocalChain(chainId) ? urls : independentEndpoints(urls, chainId),
  });
  const given = { urls: remoteRpc, entryOf, folder, rpcOption: "--remote-rpc", fileOption: "--remote" };
  const prepare: Initializer["prepare"] = async ({ access, keyOf }) => {
    const checked = await checkChain(given, signal);
    const remote = checked.chain;
    await requireLane(access.config, remote, signal);
    await requireLane(remote, access.config, signal);

    const sender = await keyOf("sender");
    const list = join(folder, "keys", "relayer-remote-funds.json");
    const wei = gasMoney(new ChainAccess(remote));
    await writeFundingList(list, [{ key: sender, wei }]);
    const variables = `CUSTOM_RPC=${shellWord(printableRpc(remote.endpoints[0]?.url as string))} CUSTOM_CHAIN_ID=${chainId}`;
    const onRemote = taskOptions({ network: "custom", deployment: options.remote });
    const isLocal = isLocalChain(chainId);
    // `--token` spares the task a search of the logs, which public endpoints reject.
    const withdraw = `${keystoreVariables(sender)} ${taskCommand("payouts")} --withdraw --token BNB`;
    return {
      remotes: [checked],
      settings: {
        operator: "deliverer",
        send: true,
        roles: { deliverer: true },
        sender: sender.source,
        store: { sqlite: "data/relayer.sqlite" },
        api: { host: "127.0.0.1", port },
        peers: { fromRegistry: true },
      },
      funds: [{ key: sender, wei: gasMoney(access), use: `gas on chain ${access.config.chainId}` }],
      steps: [
        [
          `Send this amount of the native token of chain ${chainId} from any wallet, or run the task below ` +
            `to pay from ${isLocal ? "an account of its local node" : "the account in KEYSTORE"}:`,
          `${formatEther(wei)} to the sender ${sender.address}, for gas on chain ${chainId}`,
          `${variables} ${taskCommand("fund")} ${onRemote} --list ${shown(list)}`,
        ].join("\n"),
        startStep(config),
        [
          "A message's fee is credited on its source chain. To withdraw your fees, stop the relayer and run:",
          `${withdraw} ${taskOptions(options)}`,
          // On a local chain, tasks send only from the node's own accounts, and fees have no value.
          ...(isLocal ? [] : [`${variables} ${withdraw} ${onRemote}`]),
        ].join("\n"),
      ],
    };
  };
  return initialize({ name: "relayer", outlivesTrials: true, homeSettings, prepare }, options, signal);
}

/** Returns the chain ID in a deployment file. Throws CONFIG_INVALID unless the file describes a remote chain. */
function remoteChainId(remote: string): bigint {
  const { chainId, contracts } = readDeploymentFile(remote, "--remote");
  if (isBsc(BigInt(chainId)) || contracts.ValidatorRegistry !== undefined) {
    throw configError([
      `--remote: ${remote} describes BSC or another home chain. Pass the deployment file of the chain at the other ` +
        "end of the lane.",
    ]);
  }
  return BigInt(chainId);
}

/** Returns the endpoints of a live chain without votes. Throws CONFIG_INVALID if they would trust one provider. */
function independentEndpoints(urls: readonly string[], chainId: bigint): readonly ChainEndpoint[] {
  const endpoints = urls.map(endpointAt);
  const providers = new Set(endpoints.map(({ operator }) => operator));
  if (providers.size < 2 && !endpoints.every(({ own }) => own)) {
    throw configError([
      `--remote-rpc: The relayer cannot verify the finality of chain ${chainId}, so two RPC providers must agree on ` +
        "it. Add a working URL from another provider, or use a node on this machine.",
    ]);
  }
  return endpoints;
}

/** Returns an RPC URL for a printed command, or a placeholder if the URL may contain a key. */
function printableRpc(url: string): string {
  const { origin, href, host } = new URL(url);
  return href === `${origin}/` ? url : `<your RPC URL at ${host}>`;
}

/** Names an endpoint's RPC provider after its host. A node on this machine counts as the operator's own. */
function endpointAt(url: string): ChainEndpoint {
  const { hostname } = new URL(url);
  const own = isLoopback(hostname);
  const operator = own ? "localhost" : hostname.replace(/[^a-z0-9.]/g, "-").slice(-64);
  return { url, operator, own };
}

/** Throws CONFIG_INVALID unless the source chain's gateway has a lane to the target chain's gateway. */
async function requireLane(source: ChainConfig, target: ChainConfig, signal: AbortSignal): Promise<void> {
  const access = new ChainAccess(source);
  const chainIds = await access.view(GATEWAY, source.gateway, "laneChainIds", [], signal);
  if (!chainIds.includes(target.chainId)) {
    throw configError([
      `--remote: The gateway on chain ${source.chainId} has no lane to chain ${target.chainId}. Use deployment ` +
        "files of the same network, or open the lane first as described in " +
        `${documentLink("docs/guides/deploy/add-chain.md")}.`,
    ]);
  }
  const { remoteGateway } = await access.lane(target.chainId, signal);
  if (remoteGateway.toLowerCase() !== target.gateway) {
    throw configError([
      `--remote: The lane from chain ${source.chainId} to chain ${target.chainId} leads to the gateway ` +
        `${remoteGateway}, but the deployment file lists ${getAddress(target.gateway)}. Use deployment files of the ` +
        "same network.",
    ]);
  }
}
