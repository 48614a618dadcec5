import type { AddressInfo } from "node:net";
import { Wallet } from "ethers";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { frontOf } from "../layer2/frontOf";
import { addRollupRoutes } from "../../../relayer/layer2/sequencer/api/layer2Routes";
import { SubmissionRate } from "../../../relayer/layer2/sequencer/api/submissionRate";
import type { Sequencer } from "../../../relayer/layer2/sequencer/sequencer";
import { systemClock } from "../../../runtime/systemClock";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { DOMAIN, player } from "../layer2/ledger";
import { MemoryChain, accountOf, fund, newDirectory, start, type StartOptions } from "../layer2/sequencer";
import type { GameTerms } from "../../../sdk/layer2/terms";
import { until } from "../until";

export const VENUE = { chainId: DOMAIN.chainId, rollup: DOMAIN.verifyingContract };

export const walletOf = (number: number): Wallet => new Wallet(player(number).key.privateKey);

export interface Scene {
  readonly baseUrl: string;
  readonly api: SequencerApi;
  readonly chain: MemoryChain;
  readonly sequencer: Sequencer;
  /** The account of player `number`, signed for by its wallet. */
  account(number: number): Promise<L2Account>;
  readonly game: GameTerms;
}

/** Runs a test with a sequencer and its HTTP interface, an in-memory layer 1, three funded players and a game. */
export async function withScene(
  callRules: (call: RulesCall) => RulesResult,
  funds: bigint,
  play: (scene: Scene) => Promise<void>,
  options: StartOptions = {},
): Promise<void> {
  const chain = new MemoryChain();
  fund(chain, 3, funds);
  const rules = new Uint8Array(20).fill(9);
  chain.enqueue({ kind: "ListGame", gameId: 1n, rules, asset: 0, rakeBps: 0, callGas: 100_000 } as never);
  const running = await start(chain, newDirectory(), { callRules, ...options });
  const rate = new SubmissionRate(1_000, 1_000, systemClock);
  const app = frontOf((router) =>
    addRollupRoutes(
      router,
      {
        chainId: DOMAIN.chainId,
        rollup: DOMAIN.verifyingContract.toLowerCase(),
        mode: "calldata",
        fastStakes: new Map([[0, 10n ** 16n]]),
        sequencer: running.sequencer,
      },
      rate,
    ),
  );
  await app.listen({ host: "127.0.0.1", port: 0 });
  try {
    const baseUrl = `http://127.0.0.1:${(app.server.address() as AddressInfo).port}`;
    const api = new SequencerApi(baseUrl, fetch);
    await until(
      "the sequencer has consumed the four queue entries",
      async () => (await api.info()).pending.queue === 4n,
    );
    const [game] = await api.games();
    await play({
      baseUrl,
      api,
      chain,
      sequencer: running.sequencer,
      game: game as GameTerms,
      account: async (number) => new L2Account(api, accountOf(number), await walletSigner(walletOf(number), VENUE)),
    });
  } finally {
    await app.close();
    await running.stop();
  }
}
