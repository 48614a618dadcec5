/** Two players at one screen. Each move is a transaction on the local chain, where the rules decide. */
import { DeploymentRecord } from "cos-gamenet/deployment";
import { RuleBook } from "cos-gamenet/rules";
import { SessionClient } from "cos-gamenet/session";
import { JsonRpcProvider, ZeroAddress, formatEther, getBytes, parseEther, toBeHex } from "ethers";

const GAME = 1n;
const TERMS = {
  setup: "0x",
  players: 2,
  token: ZeroAddress, // the chain's own coin
  stake: parseEther("1"),
  moveSeconds: 3_600,
  lifeSeconds: 360_000,
  invited: [],
};

// `npm start` writes this file.
const network = await (await fetch("/network.json")).json();
const provider = new JsonRpcProvider(network.url, undefined, { pollingInterval: 100, cacheTimeout: -1 });
const engine = DeploymentRecord.read(network).contract("GameEngine").address;
const sessions = new SessionClient(engine, provider, new RuleBook(provider));
const players = [
  { name: "Alice", wallet: await provider.getSigner(1) },
  { name: "Bob", wallet: await provider.getSigner(2) },
] as const;
const [alice, bob] = players;

const session = await sessions.create(alice.wallet, GAME, TERMS);
await sessions.join(bob.wallet, session, TERMS);
await show();

/** Shows the table as it is on the chain. */
async function show(): Promise<void> {
  const { phase, state } = await sessions.view(session);
  const [turn = 0, stones = 0] = getBytes(state);
  const [player, other] = turn === 0 ? [alice, bob] : [bob, alice];
  write("stones", "●".repeat(stones));
  if (phase === "settled") {
    const won = await sessions.owed(other.wallet.address, ZeroAddress);
    write("status", `${other.name} has won ${formatEther(won)} coins.`);
    return offer([]);
  }
  write("status", `${player.name}, it is your turn.`);
  offer([1, 2, 3].filter((count) => count <= stones));
}

/** Shows a button for each number of stones that the player may take. */
function offer(counts: readonly number[]): void {
  const buttons = counts.map((count) => {
    const button = document.createElement("button");
    button.textContent = `Take ${count}`;
    button.onclick = () => void take(count);
    return button;
  });
  document.getElementById("choices")?.replaceChildren(...buttons);
}

async function take(count: number): Promise<void> {
  offer([]);
  const { state } = await sessions.view(session);
  const player = getBytes(state)[0] === 0 ? alice : bob;
  await sessions.play(player.wallet, session, toBeHex(count, 1));
  await show();
}

function write(id: string, text: string): void {
  const element = document.getElementById(id);
  if (element !== null) element.textContent = text;
}
