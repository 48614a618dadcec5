import { Wallet, parseEther, type HDNodeWallet } from "ethers";
import type { ArtifactSource } from "../../deploy/contracts";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { describeHolders } from "./describeHolders";
import { fillFaucet, giveTestCoins } from "./faucet";
import { startLocalIndex } from "./localIndex";
import { ACCOUNTS, deployLocalNetwork, type LocalNetwork, type LocalNetworkOptions } from "../network";
import { freePort } from "../nodes/nodes";
import { startPages, type Pages } from "./pages";
import { passTime } from "./passTime";
import type { RelayerProcess } from "../relayerProcess";
import { startSponsor } from "./sponsor";
import { createLocalTokens, type LocalTokens } from "../tokens";

/** Numbers of the sample games in a local deployment's `GameRegistry`. */
const GAMES = { TicTacToe: 1, RockPaperScissors: 2, LiarsDice: 3 } as const;
/** The sponsor's total funds. */
const SPONSOR_FUNDS = parseEther("5000");
const OPERATORS = 4;
/** BSC's block time. */
const BLOCK_TIME_SECONDS = 0.45;

export interface PlaygroundOptions extends Pick<LocalNetworkOptions, "endpointsOf"> {
  /** Folder of the network, which is emptied first. */
  readonly directory: string;
  /** Folder of the pages' server, which starts before the network. */
  readonly webDirectory: string;
  /** Returns the compiled contracts; called after the pages have started, because it may have to compile. */
  readonly artifacts: () => Promise<ArtifactSource>;
  readonly onProgress: (line: string) => void;
  /** Time until a batch is final, and its payouts with it. Default one minute. */
  readonly challengeSeconds?: number;
  /** Time between two polls of a chain by a relayer. Default one block. */
  readonly pollMs?: number;
  /** Port of the pages; 0 for any free one. Default 7480, or a free one if that is taken. */
  readonly port?: number;
}

/** A local network with pages for players. */
export interface Playground {
  readonly network: LocalNetwork;
  readonly pages: Pages;
  readonly index: RelayerProcess;
  readonly tokens: LocalTokens;
  stop(): Promise<void>;
}

/** Serves the pages, then starts the network behind them; the pages show the progress. */
export async function startPlayground(options: PlaygroundOptions): Promise<Playground> {
  const { directory, webDirectory, artifacts, onProgress, challengeSeconds, pollMs, endpointsOf } = options;
  const [home, away, sequencer, sponsor] = await Promise.all([freePort(), freePort(), freePort(), freePort()]);
  const ports = { home, away, sequencer, sponsor, index: await freePort() };
  const pages = await startPages(webDirectory, ports, options.port);
  onProgress(`Open ${pages.url} to play: in this browser, and in a private window as somebody else`);
  const stops = [() => pages.stop()];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  try {
    const deployed = await deployLocalNetwork({
      ...{ directory, artifacts: await artifacts(), onProgress, ports },
      operators: OPERATORS,
      blockTime: BLOCK_TIME_SECONDS,
      layer2: true,
      sponsored: Object.values(GAMES),
      isFunded: true,
      ...(challengeSeconds !== undefined && { challengeSeconds }),
      ...(pollMs !== undefined && { pollMs }),
      ...(endpointsOf && { endpointsOf }),
    });
    stops.push(() => deployed.stop());
    const purse = Wallet.createRandom();
    const tokens = await createLocalTokens(deployed);
    await fillFaucet(deployed, tokens);
    onProgress(
      "tokens: COS and GOLD on both chains; FROST, whose counterpart away is paused, so that an exchange fails there",
    );
    pages.done("the contracts");
    const network = await deployed.start();
    const lockboxes = [await tokens.cos.lockbox.getAddress()];
    const bringing = bringGames(network, purse);
    bringing.catch(() => undefined);
    const index = await startLocalIndex(network, { directory, port: ports.index, lockboxes, endpointsOf });
    stops.push(() => index.stop());
    await bringing;
    pages.done("relayers and game server");
    const description = { ...(await describe(network)), holders: describeHolders(network, tokens), secondsAhead: 0 };
    const paying = await startSponsor(network, purse, sponsor, {
      giveTestCoins: (address) => giveTestCoins(network, tokens, address),
      passDays: (days) =>
        passTime(network, days * 86_400, (seconds) => {
          description.secondsAhead += seconds;
          pages.ready(description);
        }),
    });
    stops.push(() => paying.stop());
    pages.ready(description);
    onProgress(`${pages.url}: ready for players`);
    return { network, pages, index, tokens, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Queues the sample games and the sponsor's coins for layer 2. The deposit is last: once it is credited, all is there. */
async function bringGames({ home }: LocalNetwork, purse: HDNodeWallet): Promise<void> {
  const { rollup } = home.deployment;
  if (rollup === undefined) throw new Error("the home chain has no rollup");
  const venue = { rollup: await rollup.rollup.getAddress(), vault: await rollup.vault.getAddress() };
  const client = new RollupClient(venue, home.provider);
  const payer = home.account(ACCOUNTS.sponsor);
  for (const game of Object.values(GAMES)) await client.listGame(payer, BigInt(game), ASSET.BNB);
  await client.deposit(payer, ASSET.BNB, SPONSOR_FUNDS, purse.address);
}

async function describe({ home }: LocalNetwork): Promise<Parameters<Pages["ready"]>[0]> {
  const { rollup } = home.deployment;
  const genesis = await home.provider.getBlock(0);
  if (rollup === undefined || genesis?.hash == null) throw new Error("the home chain has no rollup");
  return {
    // Identifies the run by its first block: contracts have the same addresses in each run.
    id: genesis.hash,
    chainId: home.node.chainId,
    rollup: await rollup.rollup.getAddress(),
    challengeSeconds: Number(await rollup.rollup.CHALLENGE_SECONDS()),
    testCoins: true,
    games: GAMES,
  };
}
