import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ZeroHash, concat, formatEther, getCreate2Address, keccak256 } from "ethers";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { ROLLUP } from "../../protocol/abi/rollup";
import { GAMES, type GameName } from "../../protocol/api/siteNetwork";
import { CREATE2_PROXY, isLocalChain } from "../../protocol/chains";
import { creationOf, needsGameId, withGameId } from "../../protocol/game/ownItems";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { RESERVE_GAS } from "../../runtime/txManager/fees/gasLimit";
import { sendOnce, type Call } from "../../relayer/layer2/contract/sendOnce";
import { Store } from "../../relayer/store/store";
import { EndpointQuorum } from "../../runtime/chain/endpointQuorum";
import { addressOf, type KeySource } from "../../runtime/config/keystore";
import { configError } from "../../runtime/config/settings";
import { RelayerError } from "../../runtime/errors";
import { openKey } from "../../runtime/signers/openKey";
import { SimpleTxManager } from "../../runtime/txManager/simpleTxManager";
import { systemClock as clock } from "../../runtime/systemClock";
import { LOCAL_POLL_MS } from "../../sdk/chain/awaitReceipt";
import { samplesIn } from "../web/gameRoutes";
import { GAS_PURPOSES } from "../sponsor/budget";
import { SITE_FILES, type SiteConfig } from "./siteConfig";
import { findGames, registryOf, siteFacts } from "./siteFacts";

/**
 * Number of attempts for a call that would revert. Retrying helps because an RPC endpoint may not have the block with
 * the previous call yet.
 */
const ATTEMPTS = 10;
const RETRY_MS = 1_000;

/** The on-chain setup that a site's first start still has to do. */
export interface Launch {
  /** Amount in wei that still has to be paid into the sequencer bond. */
  readonly bond: bigint;
  readonly games: readonly GameName[];
}

/** Sends a call at most once per key. */
type Send = (prepare: () => Promise<readonly [key: string, call: Call]>) => Promise<void>;

/**
 * Determines which on-chain setup is missing. Returns undefined if nothing is, or if it is another machine's task.
 *
 * The sequencer bond counts as missing only before the first batch, so a bond that was slashed for an invalid batch is
 * never paid again automatically.
 * @throws CONFIG_INVALID if the sequencer's account cannot afford the bond.
 */
export async function planLaunch(site: SiteConfig, signal: AbortSignal): Promise<Launch | undefined> {
  if (site.sequencer === undefined || !site.layout.launches) return undefined;
  const access = new ChainAccess(site.chains[0]);
  const sequencer = await addressOf(site.sequencer.sender as KeySource);
  const view = access.views(ROLLUP, site.rollup.address, signal);
  const [head, poster, required, found] = await Promise.all([
    view("head"),
    view("posterOf", sequencer),
    view("BOND"),
    findGames(site, signal),
  ]);
  const bond = head.number === 0n && head.queueLength === 0n ? required - poster.bond : 0n;
  const lacking = bond + RESERVE_GAS * access.config.maxGasPrice - (await access.balance(sequencer, signal));
  if (bond > 0n && lacking > 0n) {
    throw configError([
      `sequencer.sender: send ${sequencer} ${formatEther(lacking)} BNB more to cover the sequencer bond and gas`,
    ]);
  }
  const games = GAMES.filter((game) => !(game in found));
  return bond === 0n && games.length === 0 ? undefined : { bond, games };
}

/** Formats a summary for the operator of what the first start pays for, and what the site may spend afterwards. */
export function formatLaunch({ sponsor }: SiteConfig, { bond, games }: Launch): string {
  const gasBudgets = BigInt(GAS_PURPOSES.length);
  const [gas, fastWithdrawal] = [gasBudgets * sponsor.dailyGas, sponsor.maxFastWithdrawal].map(formatEther);
  return [
    "This is the site's first start. It will",
    ...(bond === 0n
      ? []
      : [`- pay the sequencer's bond of ${formatEther(bond)} BNB, which is slashed if it posts an invalid batch;`]),
    ...(games.length === 0 ? [] : [`- register ${games.join(", ")} without a rake, with the sponsor as developer;`]),
    `- let the sponsor spend up to ${gas} BNB a day on players' gas (and, on a testnet, ` +
      `${formatEther(sponsor.dailyGifts)} BNB on gifts),`,
    `  and fill fast withdrawals of up to ${fastWithdrawal} BNB each.`,
  ].join("\n");
}

/**
 * Pays the sequencer bond and registers the sample games. After an interruption, it first completes the transactions
 * that were already sent.
 */
export async function launch(site: SiteConfig, say: (line: string) => void, signal: AbortSignal): Promise<void> {
  const store = await Store.open({ sqlite: join(site.directory, SITE_FILES.launch) });
  try {
    const senders = [site.sequencer?.sender, site.sponsor.relayer.sender] as KeySource[];
    const [asSequencer, asSponsor] = (await Promise.all(
      senders.map((key) => sendAs(key, site, store, say, signal)),
    )) as [Send, Send];
    const { bond = 0n, games = [] } = (await planLaunch(site, signal)) ?? {};
    const paying = async (): Promise<void> => {
      if (bond === 0n) return;
      const to = site.rollup.address;
      await asSequencer(async () => [`bond ${to}`, { to, data: ROLLUP.encodeFunctionData("payBond"), value: bond }]);
      say("bond paid");
    };
    const done = await Promise.allSettled([paying(), register(site, games, asSponsor, say, signal)]);
    for (const each of done) if (each.status === "rejected") throw each.reason;
  } finally {
    await store.close();
  }
  // Retry, because an RPC endpoint may not have the latest block yet.
  for (let attempt = 1; attempt < ATTEMPTS; attempt++) {
    if (await siteFacts(site, signal).catch(() => false)) return;
    await delay(RETRY_MS, undefined, { signal });
  }
  await siteFacts(site, signal);
}

async function register(
  site: SiteConfig,
  games: readonly GameName[],
  send: Send,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const access = new ChainAccess(site.chains[0]);
  const registry = registryOf(site);
  const deploy = async (code: string): Promise<string> => {
    const creation = creationOf(code);
    const rules = getCreate2Address(CREATE2_PROXY, ZeroHash, keccak256(creation));
    if ((await access.request("eth_getCode", [rules, "latest"], signal)) === "0x") {
      await send(async () => [`deploy ${rules}`, { to: CREATE2_PROXY, data: concat([ZeroHash, creation]) }]);
    }
    return rules;
  };
  const codes = games.map((game) => SAMPLE_RULES[game]);
  await Promise.all(codes.filter((code) => !needsGameId(code)).map(deploy));
  for (const game of games) {
    const sample = samplesIn(site.web.appDirectory).find(({ contract }) => contract === game);
    const uri = sample === undefined ? "" : `ipfs://${sample.cid}`;
    let id = 0n;
    await send(async () => {
      id = (await access.view(GAME_REGISTRY, registry, "gameCount", [], signal)) + 1n;
      const rules = await deploy(withGameId(SAMPLE_RULES[game], id));
      const data = GAME_REGISTRY.encodeFunctionData("registerGame", [rules, 0, SAMPLE_CALL_GAS[game], uri, id]);
      return [`register ${game} as ${id} in ${registry}`, { to: registry, data }];
    });
    if (site.shopkeeper !== undefined && sample?.manifest.items.length) {
      for (const operator of [site.shopkeeper, site.sponsor.quests]) {
        const data = GAME_REGISTRY.encodeFunctionData("setOperator", [id, operator, true]);
        await send(async () => [`operator ${operator} of ${id} in ${registry}`, { to: registry, data }]);
      }
    }
    say(`${game} registered`);
  }
}

/**
 * Creates a transaction manager for a key, completes its pending transactions, and returns a function that sends calls
 * with it.
 */
async function sendAs(
  key: KeySource,
  site: SiteConfig,
  store: Store,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<Send> {
  const [home] = site.chains;
  const signer = await openKey(key, { prompt: undefined, warn: () => undefined }, () => (error) => {
    if (error !== undefined) say(`! ${error.message} The request will be repeated.`);
  });
  const chain = { chainId: home.chainId, endpoints: home.endpoints, timeoutMs: home.requestTimeoutMs };
  const fees = { minGasPrice: home.minGasPrice, maxGasPrice: home.maxGasPrice };
  const txManager = new SimpleTxManager({
    ...chain,
    signer,
    store: store.transactions,
    clock,
    fees,
    pollMs: isLocalChain(home.chainId) ? LOCAL_POLL_MS : home.pollMs,
  });
  await txManager.recover(signal);
  const reader = new EndpointQuorum({ ...chain, quorum: home.quorum, finality: home.finality });
  const rollup = { chainId: home.chainId, rollup: site.rollup.address };
  return async (prepare) => {
    for (let attempt = 1; ; attempt++) {
      const [name, call] = await prepare();
      const sent = await sendOnce({ rollup, reader, txManager, store }, name, call, signal);
      if (typeof sent !== "string" && sent.outcome.succeeded) return;
      if (attempt === ATTEMPTS) {
        const reason = typeof sent === "string" ? sent : sent.outcome.hash;
        throw new RelayerError(
          "TRANSACTION_REVERTED",
          `Transaction "${name}" reverts (${reason}). Run site doctor to find the cause.`,
        );
      }
      await delay(RETRY_MS, undefined, { signal });
    }
  };
}
