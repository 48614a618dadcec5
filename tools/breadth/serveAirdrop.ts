import fastify from "fastify";
import type { AirdropClaim } from "../../protocol/token/airdrop";
import { addAirdropRoute } from "../../services/web/airdropLists";

// Serves a folder of tree files as the web server does, and requests an account's proof. The tasks read a tree with the
// same code.

const REQUESTS = 100;

async function main([folder, account]: readonly string[]): Promise<void> {
  const app = fastify();
  await addAirdropRoute(app, folder);
  for (let count = 0; count < REQUESTS; count++) {
    const claims = (await app.inject(`/airdrops/${account}`)).json<readonly AirdropClaim[]>();
    if (claims[0]?.account !== account) throw new Error(`${account} has no proof.`);
  }
}

void main(process.argv.slice(2));
