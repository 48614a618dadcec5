import { setTimeout as delay } from "node:timers/promises";
import { getBytes, hexlify, randomBytes } from "ethers";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import {
  SCOPE,
  encodeSigned,
  type LeafContext,
  type Transaction,
} from "../../../protocol/layer2/transactions/transactions";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import { TEMPORARY_REJECTIONS } from "../../../sdk/layer2/l2Sender";
import { keySigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import type { Receipt } from "../../../sdk/layer2/sequencerApi";
import { keyName, memoryKeyStore, returning, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { chainSeconds, type Server } from "../../../sdk/site/server";
import { apiOf, venueOf } from "../../../sdk/site/siteL2";
import { inParallel } from "./game";

/** Native signing. All players share one thread, which signing in JavaScript would saturate. */
export const SIGNATURES = nodeSignatures();
/** The number of accounts that one account opens. That many transfers fit into a signer's burst quota. */
const GROUP = 50;
const KEY_SECONDS = 30 * 86_400;
const AT_ONCE = 16;
const ATTEMPTS = 100;
const RETRY_MS = 500;

interface Owner {
  readonly server: Server;
  readonly signer: L2Signer;
}

interface Account extends Owner {
  readonly index: number;
  readonly balance: number;
}

const randomSecret = (): string => hexlify(randomBytes(32));

/** Signs transactions with consecutive nonces, and submits them together until all of them are accepted. */
async function submitAll(
  { server, signer, index }: Account,
  transactions: readonly Transaction[],
  context: LeafContext,
): Promise<readonly Receipt[]> {
  const api = apiOf(server);
  const first = await api.nonce(index);
  const signing = transactions.map(async (unsigned, ahead) => {
    const transaction = { ...unsigned, signerSlot: 0 };
    const signedAs = { holder: index, owner: getBytes(signer.address), nonce: first + BigInt(ahead) };
    return encodeSigned({ transaction, signature: await signer.sign(transaction, context, signedAs) });
  });
  const signed = await Promise.all(signing);
  for (let attempt = 1; ; attempt++) {
    const results = await api.submit(signed);
    const rejection = results.find((result) => !("status" in result));
    if (rejection === undefined) return results as readonly Receipt[];
    if (attempt === ATTEMPTS || !TEMPORARY_REJECTIONS.includes(rejection.error ?? "")) {
      throw new Error(`the sequencer rejected a transaction of the setup with ${rejection.error}`);
    }
    await delay(RETRY_MS);
  }
}

/** Opens an account for each owner, with a transfer of `amount` wei. */
async function fund(funder: Account, owners: readonly Owner[], amount: bigint): Promise<readonly Account[]> {
  if (owners.length === 0) return [];
  const transfers = owners.map(({ signer }): Transaction => ({
    kind: "TransferToNew",
    from: funder.balance,
    to: getBytes(signer.address),
    amount,
  }));
  const receipts = await submitAll(funder, transfers, { asset: 0 });
  return owners.map((owner, at) => {
    const [index, balance] = receipts[at]?.leaves as [number, number];
    return { ...owner, index, balance };
  });
}

/** Grants a session key, and signs in with it. */
async function signIn(network: ReadyNetwork, account: Account): Promise<PlayerAccount> {
  const secret = randomSecret();
  const key = getBytes(SIGNATURES.keyOf(secret).address);
  const expiry = BigInt(chainSeconds(network) + KEY_SECONDS);
  const rights = { expiry, scope: SCOPE.Games, gameId: 0n, asset: 0, budget: 0n };
  await submitAll(account, [{ kind: "GrantKey", account: account.index, slot: 1, key, ...rights }], {});
  const owner = account.signer.address;
  const keys = { ...memoryKeyStore(), signatures: SIGNATURES };
  await keys.put(keyName(network, owner), secret);
  const player = await returning(account.server, network, owner, keys);
  if (player === undefined) throw new Error("an account does not have the session key that it has granted");
  return player;
}

/**
 * Creates a signed-in player for each client, with transfers that are submitted in bulk instead of through the sponsor.
 * @param funderKey The private key of an owner with a layer 2 balance.
 */
export async function createPlayers(
  network: ReadyNetwork,
  funderKey: string,
  servers: readonly Server[],
): Promise<readonly PlayerAccount[]> {
  const signerOf = (secret: string): L2Signer => keySigner(SIGNATURES.keyOf(secret), venueOf(network));
  const funder = { server: servers[0] as Server, signer: signerOf(funderKey) };
  const [funded] = await apiOf(funder.server).accountsOf(funder.signer.address);
  const purse = funded?.balances[0];
  if (purse === undefined) throw new Error("the funder has no balance on layer 2");

  const owners = servers.map((server) => ({ server, signer: signerOf(randomSecret()) }));
  const firstOfGroups = owners.filter((_, at) => at % GROUP === 0);
  const heads = await fund({ ...funder, index: purse.account, balance: purse.index }, firstOfGroups, BigInt(GROUP));
  const groups = heads.map(async (head, group) => {
    const others = owners.slice(group * GROUP + 1, (group + 1) * GROUP);
    return [head, ...(await fund(head, others, 1n))];
  });
  const accounts = (await Promise.all(groups)).flat();
  return inParallel(accounts.length, AT_ONCE, (at) => signIn(network, accounts[at] as Account));
}
