import { setTimeout as delay } from "node:timers/promises";
import { Wallet, formatEther } from "ethers";
import { TrialUser } from "../../test/support/processes/trial";
import { record } from "./record";

// Runs the tutorial's three commands for a trial on the rehearsal chain, which has BSC's block time. It measures the time
// from the funding to the acknowledgment, the RPC calls of the idle validators, and the funds that `end` returns.

const SETTLE_MS = 20_000;
const IDLE_SECONDS = 120;

async function main(): Promise<void> {
  const user = await TrialUser.start();
  const calls = new Map<string, number>();
  user.environment.BSC_TESTNET_RPC = await user.addEndpoint(({ method }) => {
    calls.set(method, (calls.get(method) ?? 0) + 1);
  });
  try {
    console.log("deploying");
    await user.deploy();
    const deployedAt = performance.now();
    console.log("starting the validators");
    const trial = await user.startTrial();
    await user.run(user.commands.echo);
    const secondsSinceFunding = (time: number): number => Math.round((time - user.fundedAt) / 1_000);
    const seconds = { deployed: secondsSinceFunding(deployedAt), acknowledged: secondsSinceFunding(performance.now()) };

    console.log(`counting RPC calls for ${IDLE_SECONDS} s`);
    await delay(SETTLE_MS);
    calls.clear();
    await delay(1_000 * IDLE_SECONDS);
    const perSecond = (count: number): number => Number((count / IDLE_SECONDS).toFixed(1));
    const idleCallsPerSecond = perSecond([...calls.values()].reduce((sum, count) => sum + count, 0));
    const idleCallsByMethod = Object.fromEntries([...calls].map(([method, count]) => [method, perSecond(count)]));
    await trial.interrupt();

    const recipient = Wallet.createRandom().address;
    await user.run(`npm run trial -- end --to ${recipient}`);
    const returnedTbnb = Number(Number(formatEther(await user.provider.getBalance(recipient))).toFixed(4));
    const results = { seconds, idleCallsPerSecond, idleCallsByMethod, returnedTbnb };
    console.log(results);
    record("trial", results);
  } finally {
    await user.stop();
  }
}

void main();
