// A studio's page, in the settings of Vite's TypeScript template.
import { JsonRpcProvider, Wallet } from "ethers";
import { ChannelClient, IndexedDbStore } from "cos-gamenet/channel";
import { DeploymentFile } from "cos-gamenet/deployment";
import { ticTacToe } from "cos-gamenet/games";
import { nobleSignatures } from "cos-gamenet/keys";
import { ASSET, Layer2 } from "cos-gamenet/layer2";
import { RuleBook } from "cos-gamenet/rules";
import { SessionClient } from "cos-gamenet/session";

async function open(deploymentFile: unknown): Promise<void> {
  const provider = new JsonRpcProvider("http://127.0.0.1:8545");
  const deployment = DeploymentFile.read(deploymentFile);
  const wallet = Wallet.createRandom(provider);
  const sessions = new SessionClient(deployment.contract("GameEngine").address, provider, new RuleBook(provider));
  const layer2 = await Layer2.connect(deployment.contract("Rollup").address, "http://localhost:7480", provider, fetch);
  const account = await layer2.deposit(wallet, ASSET.BNB, 10n ** 18n, AbortSignal.timeout(60_000));
  console.log(account.index, sessions, ChannelClient, IndexedDbStore, nobleSignatures, ticTacToe);
}

void open({}).catch((error: unknown) => {
  document.body.textContent = String(error);
});
