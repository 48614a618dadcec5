import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { Watchtower } from "../../../sdk/channel/watchtower";
import { SdkError } from "../../../sdk/errors";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { keySigner } from "../../../sdk/layer2/l2Signer";
import { IndexedDbStore } from "../../../sdk/store/indexedDbStore";

/** The network's addresses, and keys, for a studio's page. */
export interface StudioOptions {
  readonly sequencer: string;
  readonly tower: string;
  readonly chainId: number;
  readonly rollup: string;
  /** Unix seconds of layer 1. */
  readonly now: number;
  /** Private keys of an owner with coins, and of a key for games. */
  readonly secrets: readonly [owner: string, game: string];
}

/** Runs in a studio's page: plays on layer 2 as the SDK's guide shows, with the browser's own `fetch`. */
async function studio({ sequencer, tower, chainId, rollup, now, secrets }: StudioOptions): Promise<object> {
  const api = new SequencerApi(sequencer, fetch);
  const venue = { chainId: BigInt(chainId), rollup };
  const owner = keySigner(nobleSignatures.keyOf(secrets[0]), venue);
  const [mine] = await L2Account.of(api, owner, owner.address);
  const purse = await mine?.balance(0);
  const [game] = await api.games();
  if (mine === undefined || purse === undefined || game === undefined) throw new Error("nothing to play with");

  const key = nobleSignatures.keyOf(secrets[1]);
  const expiry = BigInt(now + 3_600);
  await mine.grantKey({ key: key.address, expiry, scope: SCOPE.Games, gameId: game.gameId, asset: 0, budget: 1_000n });
  const [player] = await L2Account.of(api, keySigner(key, venue), owner.address);
  const times = { moveSeconds: 7_200, lifeSeconds: 720_000, startBy: BigInt(now + 300) };
  const terms = { game, stake: 1_000n, players: 2, setup: new Uint8Array(), ...times };
  const opened = await player?.openSession(purse.index, terms);
  const session = await api.session(opened?.leaves[0] ?? 0);

  const store = await IndexedDbStore.open(indexedDB, navigator.locks, "studio");
  await store.close();
  const channel = {
    gameId: 1n,
    rules: rollup,
    callGas: 1_000_000n,
    token: rollup,
    participants: [],
    challengeSeconds: 1n,
    lifeSeconds: 1n,
    nonce: 1n,
  };
  const kept = await new Watchtower(tower, fetch)
    .newest(channel, { chainId: venue.chainId, channels: rollup })
    .catch((error: unknown) => (error instanceof SdkError ? error.code : String(error)));
  return { phase: session?.phase, players: session?.players.length, stake: session?.stake.toString(), kept };
}

Object.assign(globalThis, { studio });
