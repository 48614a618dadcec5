import { hexlify, toBeHex, getBytes } from "ethers";
import { SCOPE } from "../../protocol/layer2/transactions/transactions";
import { L2Account } from "../../sdk/layer2/l2Account";
import { NEVER, player } from "../../test/support/layer2/ledger";
import { accountOf, balanceOf } from "../../test/support/layer2/sequencer";
import { counting } from "../../test/support/layer2/sequencerScene";
import { VENUE, walletOf, withScene, type Scene } from "../../test/support/scenes/layer2Scene";
import { walletSigner } from "../../sdk/layer2/l2Signer";
import { until, LONG_WAIT } from "../../test/support/until";
import { costOf } from "./costs";
import type { Fixture, Run } from "./row";

const REQUESTS = 50;
const ITEM = 1n << 128n;
const KEY = hexlify(player(5).address);
const OWNER = hexlify(player(0).address);

/** A row's work, and the routes that it requests. Its name is that of the SDK function. */
type Rows = Readonly<Record<string, readonly [routes: readonly string[], work: () => Promise<unknown>]>>;

/** Deposits into new accounts, a tenth of which belong to the first player, and sends that player as many items. */
async function fill({ api, chain }: Scene, size: number): Promise<void> {
  const to = player(0).address;
  for (let at = 0; at < size; at++) {
    const isOwn = at % 10 === 0;
    const owner = isOwn ? to : getBytes(toBeHex(1_000 + at, 20));
    chain.enqueue({ kind: "Deposit", to: owner, balance: 0, asset: 0, amount: 1n });
    if (isOwn) chain.enqueue({ kind: "ItemDeposit", to, account: accountOf(0), id: ITEM + BigInt(at), amount: 1n });
  }
  const isConsumed = async (): Promise<boolean> => (await api.info()).pending.queue === BigInt(chain.entries.length);
  await until("the sequencer has consumed the queue", isConsumed, LONG_WAIT);
}

async function rowsOf(scene: Scene): Promise<Rows> {
  const { api, game } = scene;
  const first = await scene.account(0);
  const second = await scene.account(1);
  const signer = await walletSigner(walletOf(0), VENUE);
  const terms = { game, stake: 0n, players: 2, moveSeconds: 3_600, lifeSeconds: 360_000, setup: new Uint8Array() };
  const open = () => first.openSession(balanceOf(0), { ...terms, startBy: scene.chain.time + 600n });
  const { session, hash } = await open();
  await second.joinSession(session, balanceOf(1), NEVER);
  const grant = { key: KEY, expiry: NEVER, scope: SCOPE.Games, gameId: 0n, asset: 0, budget: 0n };
  const account = accountOf(0);
  return {
    "SequencerApi.info": [["GET /rollup"], () => api.info()],
    "SequencerApi.games": [["GET /rollup/games"], () => api.games()],
    "SequencerApi.leaf": [["GET /rollup/leaves/*"], () => api.leaf(account)],
    "SequencerApi.stateOf": [[], () => api.stateOf(account)],
    "SequencerApi.nonce": [["GET /rollup/accounts/*/nonce"], () => api.nonce(account)],
    "SequencerApi.account": [["GET /rollup/accounts/*"], () => api.account(account)],
    "SequencerApi.accountsOf": [["GET /rollup/owners/*/accounts"], () => api.accountsOf(OWNER)],
    "SequencerApi.allAccountsOf": [["GET /rollup/owners/*"], () => api.allAccountsOf(OWNER)],
    "SequencerApi.accountsOfKey": [["GET /rollup/keys/*"], () => api.accountsOfKey(KEY)],
    "SequencerApi.exitsOf": [["GET /rollup/owners/*/exits"], () => api.exitsOf(OWNER)],
    "SequencerApi.loansOf": [["GET /rollup/owners/*/loans"], () => api.loansOf(OWNER)],
    "SequencerApi.itemsOf": [["GET /rollup/accounts/*/items"], () => api.itemsOf(account)],
    "SequencerApi.marketsOf": [["GET /rollup/markets"], () => api.marketsOf(ITEM)],
    "SequencerApi.offersOf": [["GET /rollup/offers"], () => api.offersOf(ITEM)],
    "SequencerApi.session": [["GET /rollup/sessions/*"], () => api.session(session)],
    "SequencerApi.sessionsOf": [["GET /rollup/accounts/*/sessions"], () => api.sessionsOf(account)],
    "SequencerApi.finished": [[], () => api.finished(session)],
    "SequencerApi.receipt": [["GET /rollup/transactions/*"], () => api.receipt(hash)],
    "L2Account.of": [[], () => L2Account.of(api, signer)],
    "L2Account.items": [[], () => first.items()],
    "L2Account.balance": [[], () => first.balance(0)],
    "L2Account.transferToNew": [["POST /rollup/transactions"], () => first.transferToNew(balanceOf(0), KEY, 1n, 0)],
    "L2Account.withdraw": [[], () => first.withdraw({ index: balanceOf(0), asset: 0 }, 1n)],
    "L2Account.grantKey": [[], () => first.grantKey(grant)],
    "L2Account.play": [[], () => first.play(session, 0, Uint8Array.of(1))],
  };
}

async function measureAll(scene: Scene, { size, measure }: Run): Promise<void> {
  await fill(scene, size);
  for (const [name, [routes, work]] of Object.entries(await rowsOf(scene))) {
    const covers = [name, ...routes.map((route) => `relayer ${route}`)];
    await measure({ name, covers, growth: "flat", budget: { longestStepMs: 50 } }, () =>
      costOf(async () => {
        for (let count = 0; count < REQUESTS; count++) await work();
      }),
    );
  }
}

/** A sequencer with a large state, which is called through the SDK. Each row includes the time of both sides. */
export const fullSequencer: Fixture = {
  usual: 2_000,
  unit: "accounts",
  run: (run) => withScene(counting, 10n ** 18n, (scene) => measureAll(scene, run)),
};
