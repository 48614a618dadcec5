import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, id, parseEther, type Addressable, type Signer } from "ethers";
import { ethers, network } from "hardhat";
import { deployChain, handOver } from "../../../deploy/deployment";
import { appContracts, optionalContracts } from "../../../services/supervisor/describeNetwork";
import { fundGrants } from "../../../devnet/apps/governance/fundGrants";
import { LOCAL_AIRDROP, fundEconomy } from "../../../devnet/economy";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import type { Fetch } from "../../../sdk/transport/fetch";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import type { Review } from "../../../web/src/ui/review";
import { Site } from "../../../web/src/chain/site";
import { connectAccount } from "../../../web/src/chain/transact";
import { loadSharedFixture } from "../sharedFixture";
import { homeParameters, optionsFor, startValidators } from "./deployment";
import { installApps } from "../../../web/src/chain/webApps";
import { NAME_SERVICE } from "../../../web/src/features/people/names/nameService";
import { NAME_RESOLVER } from "../../../web/src/features/people/names/names";

const KEY = new Wallet(id("holder"));

/**
 * Returns a funded home chain with validators and many places, on which the holder has BNB and COS. A process deploys
 * it once, and every call restores it, which undoes what the test has done on the chain so far.
 */
export function deployForWebApp(): ReturnType<typeof fundedHome> {
  return loadSharedFixture(fundedHome);
}

/** Deploys the chain of {@link deployForWebApp} anew, with room for the given number of cellular nodes. */
export async function fundedHome(cellularCap = 200n) {
  const parameters = await homeParameters();
  const registry = parameters.registry && {
    ...parameters.registry,
    nodes: { ...parameters.registry.nodes, cellularCap },
  };
  const options = await optionsFor({ ...parameters, registry });
  const unfinished = await deployChain(options);
  await fundEconomy(unfinished, KEY.address);
  await fundGrants(unfinished);
  const deployment = await handOver(options);
  await startValidators(deployment);
  await setBalance(KEY.address, parseEther("200"));
  const { token, nodeStaking, delegation, validatorRegistry, revenueSplitter, games } = deployment;
  if (!token || !nodeStaking || !delegation || !validatorRegistry || !revenueSplitter || !games) {
    throw new Error("not the home chain");
  }
  return { ...deployment, token, nodeStaking, delegation, validatorRegistry, revenueSplitter, games };
}

export async function signerAs(contract: Addressable): Promise<Signer> {
  await setBalance(await contract.getAddress(), parseEther("1000"));
  return ethers.getImpersonatedSigner(await contract.getAddress());
}

/** Answers in place of the chain or the wallet, unless it returns undefined. */
type Interception = (method: string, params: readonly unknown[]) => unknown;

interface Script {
  chain?: Interception;
  wallet?: Interception;
  /** Runs while a review is shown; it may throw. */
  review?: () => unknown;
  /** Seconds by which the index is behind. */
  lag?: number;
  /** The sequencer's answers, by the last part of their paths. */
  sequencer?: Readonly<Record<string, object>>;
  /** Events of the index; without them it is silent. */
  events?: readonly { readonly name: string; readonly args: object }[];
}

/** Returns a holder on the in-process chain, whose endpoint, wallet and index follow `script`. */
export function accountScene({ deploymentFile, gateway }: Awaited<ReturnType<typeof deployForWebApp>>) {
  // In tests, `import()` cannot load TypeScript.
  installApps([{ contract: "Names", nameService: { ...NAME_SERVICE, loadResolver: async () => NAME_RESOLVER } }]);
  const script: Script = {};
  const { chainId } = deploymentFile;
  const contracts = appContracts(deploymentFile);
  const rollup = deploymentFile.contracts.Rollup?.address ?? "";
  const site = new Site(
    { origin: "http://pages.example", fetcher: serverOf(script) },
    {
      state: "ready",
      name: "trial",
      id: "trial",
      chainId,
      rollup,
      challengeSeconds: 60,
      isTestnet: true,
      games: {},
      stake: "1",
      exitFee: "0",
    },
    {
      chains: [
        {
          chainId,
          name: "Home",
          nativeSymbol: "BNB",
          walletRpc: "",
          gateway: `${gateway.target}`,
          optional: optionalContracts(deploymentFile),
        },
      ],
      contracts,
      tokens: [{ symbol: "COS", decimals: 18, contracts: [{ chainId, address: contracts.COSToken }] }],
    },
  );
  const key = keyWallet(site, { address: KEY.address, unlock: async () => KEY.privateKey });
  const prompts: string[] = [];
  const request: typeof key.request = async ({ method, params = [] }) => {
    if (/sign|send/.test(method)) prompts.push(method);
    return (await script.wallet?.(method, params)) ?? key.request({ method, params });
  };
  const reviews: Review[] = [];
  const review = async (shown: Review): Promise<void> => {
    reviews.push(shown);
    await script.review?.();
  };
  return {
    script,
    reviews,
    site,
    key,
    wallet: KEY.connect(ethers.provider),
    prompts,
    user: connectAccount(site, { address: KEY.address, wallet: { ...key, request } }, memoryTextStore(), review),
  };
}

function serverOf(script: Script): Fetch {
  const call = async ({ id, method, params }: { id: number; method: string; params: unknown[] }): Promise<object> => {
    try {
      return { id, result: await (script.chain?.(method, params) ?? network.provider.send(method, params)) };
    } catch (error) {
      const { message, data } = error as { readonly message: string; readonly data?: unknown };
      return { id, error: { message, data } };
    }
  };
  const respond = async ({ pathname, searchParams }: URL, body = ""): Promise<unknown> => {
    if (pathname === "/rpc") return Promise.all((JSON.parse(body) as Parameters<typeof call>[0][]).map(call));
    if (pathname.startsWith("/rollup")) return script.sequencer?.[pathname.split("/").at(-1) ?? ""];
    if (pathname === "/api/chains") return [{ read: { time: (await time.latest()) - (script.lag ?? 0) } }];
    if (pathname === "/api/events") {
      const events = script.events?.filter(({ name }) => name === (searchParams.get("name") ?? name));
      const from = Number(searchParams.get("before"));
      const to = from + Number(searchParams.get("limit") ?? Infinity);
      return events && { rows: events.slice(from, to), ...(to < events.length && { next: `${to}` }) };
    }
    const claim = LOCAL_AIRDROP.claimOf(pathname.replace("/airdrops/", ""));
    return claim === undefined ? [] : [claim];
  };
  return async (url, { body }) => {
    const value = await respond(new URL(url), body);
    return {
      ok: value !== undefined,
      status: value === undefined ? 502 : 200,
      text: async () => JSON.stringify(value),
    };
  };
}
