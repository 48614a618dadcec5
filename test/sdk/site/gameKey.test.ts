import { expect } from "chai";
import { type BaseWallet } from "ethers";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import type { GameTerms } from "../../../sdk/layer2/terms";
import { grantGameKey } from "../../../sdk/site/gameKey";
import { keyOwner } from "../../../sdk/site/playerAccount";
import { failureOf } from "../../support/failures";
import { accountOf, balanceOf, now } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { until } from "../../support/until";
import { randomWallet } from "../../support/randomWallet";

const WAGER = 10n ** 17n;
const FUNDS = 100n * WAGER;
const NETWORK = { chainId: Number(VENUE.chainId), rollup: VENUE.rollup } as ReadyNetwork;
const rules = () => ({ state: new Uint8Array(3) });

/** Lists a second game, and returns the portal's grant and a key's way to wager. */
async function portalOf({ api, chain, baseUrl }: Scene) {
  chain.enqueue({
    kind: "ListGame",
    gameId: 2n,
    rules: new Uint8Array(20).fill(9),
    asset: 0,
    rakeBps: 0,
    callGas: 1_000_000,
  } as never);
  await until("both games are listed", async () => (await api.games()).length === 2);
  const games = await api.games();
  const { address, privateKey } = walletOf(0);
  const grant = (key: { readonly address: string }, gameId: number, budget = 3n * WAGER) =>
    grantGameKey(
      { origin: baseUrl, fetcher: fetch },
      NETWORK,
      keyOwner(address, async () => privateKey),
      {
        key: key.address,
        gameId,
        budget,
        expiry: now() + 3_600n,
      },
    );
  const as = async (key: BaseWallet) => new L2Account(api, accountOf(0), await walletSigner(key, VENUE));
  const placeWagers = async (key: BaseWallet, id: bigint, wagers: bigint) =>
    (await as(key)).openSession(balanceOf(0), {
      game: games.find(({ gameId }) => gameId === id) as GameTerms,
      stake: wagers * WAGER,
      players: 2,
      setup: new Uint8Array(),
      moveSeconds: 3_600,
      lifeSeconds: 360_000,
      startBy: now() + 3_000n,
    });
  return { grant, as, placeWagers };
}

describe("grantGameKey: session keys for third-party games", () => {
  it("limits a malicious game to wagering its budget in that game, with no transfers, withdrawals or key changes [IDENTITY-6]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { grant, as, placeWagers } = await portalOf(scene);
      const key = randomWallet();
      await grant(key, 1);
      const wider = {
        key: key.address,
        expiry: now() + 3_600n,
        scope: SCOPE.Games,
        gameId: 0n,
        asset: 0,
        budget: FUNDS,
      };
      const thefts = [
        async () =>
          (await as(key)).transfer(balanceOf(0), balanceOf(1), 1n, { receiver: walletOf(1).address, asset: 0 }),
        async () => (await as(key)).withdraw({ index: balanceOf(0), asset: 0 }, WAGER),
        async () => (await as(key)).grantKey(wider),
        async () => (await as(key)).changeOwner(key.address),
        () => placeWagers(key, 2n, 1n),
      ];
      for (const theft of thefts) expect(await failureOf(theft())).to.equal("WRONG_SCOPE");
      await placeWagers(key, 1n, 3n);
      expect(await failureOf(placeWagers(key, 1n, 1n))).to.equal("OVER_BUDGET");
      expect((await (await as(key)).balance(0))?.amount).to.equal(FUNDS - 3n * WAGER);
    }));

  it("keeps another game's key valid, throwing FOREIGN_KEY if that key is requested and NO_FREE_SLOT if all slots are taken [IDENTITY-6]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { grant, placeWagers } = await portalOf(scene);
      const first = randomWallet();
      await grant(first, 1);
      expect(await failureOf(grant(first, 2, 0n))).to.equal("FOREIGN_KEY");
      for (let slot = 2; slot <= 4; slot++) await grant(randomWallet(), 2);
      expect(await failureOf(grant(randomWallet(), 2))).to.equal("NO_FREE_SLOT");
      expect(await failureOf(placeWagers(first, 1n, 3n))).to.equal("done");
    }));
});
