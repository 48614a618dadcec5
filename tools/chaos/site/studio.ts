import { randomBytes } from "node:crypto";
import { Wallet } from "ethers";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { loginMessage, type AccountLogins, type Greeting, type Proof } from "../../../protocol/api/identity";
import { fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import { ask, type ServerError } from "../../../sdk/site/server";
import type { Actor } from "../actors/actor";
import { serverFor, type Step, type Visit } from "./visit";

const BOARD_BYTES = 4 * BLOCK_BYTES;
const PICTURE = Buffer.from("\x89PNG\r\n\x1a\n", "latin1");
const REDIRECT = "https://game.example/back";
const RESPONSE_TIMEOUT_MS = 30_000;

/**
 * Scenario in which a game studio repeatedly publishes new boards for its game. The file server must keep every upload
 * that it accepted. After an interrupted upload, it must serve either the complete file or nothing.
 */
export function studio({ network, promises, signal }: Visit, developer: Actor, game: number): Step {
  const { origin, home } = network;
  const registry = `${home.deployment.deploymentFile.contracts.GameRegistry?.address}`;
  /** Downloads a file by CID and returns the CID of the bytes received, or undefined on a 404. */
  const served = async (cid: string): Promise<string | undefined> => {
    const response = await fetch(`${origin}/files/${cid}`, { signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) });
    const bytes = new Uint8Array(await response.arrayBuffer());
    return response.status === 404 ? undefined : fileIdOf(bytes).cid;
  };
  return async () => {
    const bytes = randomBytes(BOARD_BYTES);
    const board = fileIdOf(bytes);
    const picture = fileIdOf(PICTURE);
    const tables = [{ seats: 2, moves: 9 }];
    const texts = { name: "Furnace", line: "Burns gas" };
    const manifest = Buffer.from(JSON.stringify({ ...texts, board, picture, tables, redirects: [REDIRECT] }));
    const data = GAME_REGISTRY.encodeFunctionData("setMetadata", [game, `ipfs://${fileIdOf(manifest).cid}`]);
    await developer.send({ to: registry, data }, signal);
    await uploadFiles(origin, [manifest, PICTURE], { game }, { signal });
    const { cid } = board;
    await uploadFiles(origin, [bytes], { game }, { signal, pausesMs: [] }).then(
      () => promises.add("upload", cid, cid, () => served(cid)),
      () => promises.add("cut upload", cid, cid, async () => (await served(cid)) ?? cid),
    );
  };
}

/**
 * Scenario in which new players log in to the studio's game. The identity service must keep its keys, record every
 * login, and reject a replayed signature.
 */
export async function players({ network, promises }: Visit, game: number): Promise<Step> {
  const realm = { origin: network.origin, chainId: network.home.node.chainId };
  const keys = async () => JSON.stringify(await ask(serverFor(network, 0), "/identity/jwks"));
  promises.add("key", "of identity", await keys(), keys);
  const query = `${new URLSearchParams({
    client_id: `${game}`,
    redirect_uri: REDIRECT,
    response_type: "code",
    scope: "openid",
    code_challenge_method: "S256",
    code_challenge: randomBytes(32).toString("base64url"),
  })}`;
  let visitor = 0;
  return async () => {
    const player = Wallet.createRandom();
    const server = serverFor(network, visitor++);
    const sign = async (request?: string): Promise<Proof> => {
      const { nonce, issuedAt } = await ask<Greeting>(server, "/identity/challenge", {});
      const fields = { address: player.address, nonce, issuedAt };
      return { ...fields, signature: await player.signMessage(loginMessage(realm, fields, request)) };
    };
    const login = { query, proof: await sign(query) };
    const { redirect } = await ask<{ readonly redirect: string }>(server, "/identity/login", login);
    if (!new URL(redirect).searchParams.has("code")) throw new Error(`no code in ${redirect}`);
    promises.add("login", `of ${player.address}`, ["BAD_PROOF", "login"], async () => {
      const again = await ask(server, "/identity/login", login).then(
        () => "taken again",
        ({ code }: ServerError) => code,
      );
      const { log } = await ask<AccountLogins>(server, "/identity/account", { proof: await sign() });
      return [again, ...log.map(({ event }) => event)];
    });
  };
}
