import { once } from "node:events";
import { copyFileSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { Wallet } from "ethers";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { readGameFile } from "../../sdk/command/gameFile";
import { publish } from "../../sdk/command/publish";
import { withStudio } from "../../sdk/command/studio";

// `npm run example -- login [site]`, beside `npm start`: publishes a game, and serves `page.ts` at an origin of its own.

const SAMPLE = join(__dirname, "../../web/samples/tic-tac-toe");
const PAGE = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Noughts</title><style>div { display: grid; grid: repeat(3, 4em) / repeat(3, 4em) } code { word-break: break-all }</style>
<h1>Noughts</h1><p>You are <code>not logged in</code></p><div>${"<button disabled>·</button>".repeat(9)}</div>
<p><output></output></p><script type="module" src="/page.js"></script></html>`;

/** Publishes the game on a local network's site, and serves its page until `stop`. */
export async function serveExample(site: string) {
  let script = "";
  const server = createServer(({ url }, response) => {
    const [type, body] = url === "/page.js" ? ["text/javascript", script] : ["text/html", PAGE];
    response.writeHead(200, { "content-type": type }).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const stop = () => server.close().closeAllConnections();
  try {
    const gameId = await publishAt(site, url);
    const define = { SITE: JSON.stringify(site), GAME_ID: `${gameId}` };
    const { outputFiles } = await build({
      entryPoints: [join(__dirname, "page.ts")],
      bundle: true,
      write: false,
      format: "esm",
      define,
    });
    script = outputFiles[0]?.text ?? "";
    return { url, gameId, stop };
  } catch (error) {
    stop();
    throw error;
  }
}

/** Does what `cos-gamenet publish` does in a studio's folder. `redirects` is all that a login needs of it. */
async function publishAt(site: string, page: string): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "noughts-"));
  const game = {
    name: "Noughts",
    translations: {},
    contract: "rules.json",
    board: join(SAMPLE, "board.tsx"),
    redirects: [page],
  };
  const rules = { deployedBytecode: SAMPLE_RULES.TicTacToe, callGas: SAMPLE_CALL_GAS.TicTacToe };
  writeFileSync(join(folder.path, "game.json"), JSON.stringify({ ...readGameFile(SAMPLE), ...game }));
  writeFileSync(join(folder.path, "rules.json"), JSON.stringify(rules));
  copyFileSync(join(SAMPLE, "picture.png"), join(folder.path, "picture.png"));
  const key = Wallet.createRandom().privateKey;
  return await withStudio({ site, key, say: () => undefined }, (studio) => publish(studio, folder.path));
}

if (require.main === module) {
  serveExample(new URL(process.argv[2] ?? "http://localhost:7480").origin).then(
    ({ url, gameId }) =>
      console.log(`Game ${gameId} is at ${url} until Ctrl-C. Open it here, and in a private window.`),
    (error: Error) => {
      console.error(`${error.message}\nThis example needs \`npm start\` in another terminal.`);
      process.exitCode = 1;
    },
  );
}
