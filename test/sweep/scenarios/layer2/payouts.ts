import type { ForwardedResponse } from "../../../../relayer/layer2/sequencer/api/router";
import { SequencerApi } from "../../../../sdk/layer2/sequencerApi";
import type { Withdrawn } from "../../../../tasks/layer2/withdraw";
import { startLayer2 } from "../../../support/scenes/layer2";
import { until } from "../../../support/until";
import { serve } from "../../../tasks/layer2/restartableSequencer";
import { ALICE, BOB, stockLayer2 } from "../../../tasks/layer2/stockedLayer2";
import { run, running } from "../../../tasks/support";
import { taskScenarios, type Scenario } from "../../harness/scenario";

/**
 * Alice has two final withdrawals, a market's royalties are final too, and Bob's fast withdrawal is posted. The tasks
 * that pay them only read from the sequencer, so its responses are saved, and it is stopped before the chain is reverted.
 */
async function withdrawals() {
  const { deployment, file } = await running();
  const layer2 = await startLayer2(deployment);
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => layer2.stop());
  const api = new SequencerApi(layer2.url, fetch);
  const ask = <Result>(task: string, from: string, args: object): Promise<Result> =>
    run<Result>(file, task, { from, sequencer: layer2.url, ...args });
  const withdraw = async (from: string, fee = "0"): Promise<number> =>
    (await ask<Withdrawn>("layer2:withdraw", from, { amount: "0.25", fee })).exits[0]!;

  const item = await stockLayer2(deployment);
  const { queueLength } = await deployment.rollup!.rollup.head();
  await until("the deposits arrive", async () => (await api.info()).pending.queue === queueLength);
  await ask("layer2:offer", BOB, { item, price: "0.125" });
  await ask("layer2:buy", ALICE, { item, price: "0.125" });
  const exits = [await withdraw(ALICE), await withdraw(ALICE)];
  const royalties = await ask<number>("layer2:collect", ALICE, { item });
  await until("the withdrawals are posted", () => api.proof(royalties, "posted"));
  await layer2.passTime(await deployment.rollup!.rollup.CHALLENGE_SECONDS());
  await until("the withdrawals are final", () => api.proof(royalties, "final"));
  const fast = await withdraw(BOB, "0.01");
  await until("the fast withdrawal is posted", () => api.proof(fast, "posted"));

  const paths = [
    "/rollup",
    `/rollup/owners/${ALICE.toLowerCase()}/exits?after=0`,
    `/rollup/proofs/${fast}?at=posted`,
    ...[...exits, royalties, fast].map((leaf) => `/rollup/leaves/${leaf}`),
    ...[...exits, royalties].map((leaf) => `/rollup/proofs/${leaf}?at=final`),
  ];
  const responses = new Map<string, ForwardedResponse>();
  for (const path of paths) responses.set(path, { status: 200, body: await (await fetch(layer2.url + path)).text() });
  return { deployment, responses, exit: `${exits[0]}`, royalties: `${royalties}`, fast: `${fast}` };
}

const onWithdrawals = taskScenarios(withdrawals);

function paying(
  command: string,
  variant: string,
  args: (fixture: Awaited<ReturnType<typeof withdrawals>>) => object,
): Scenario {
  return onWithdrawals(command, {
    variant,
    async args(stage) {
      const { url, close } = await serve(async (request) => stage.responses.get(request.url)!);
      stage.onClose(close);
      return { sequencer: url, from: ALICE, ...args(stage) };
    },
  });
}

export const LAYER2_PAYOUT_TASKS: readonly Scenario[] = [
  paying("layer2:withdraw", "to claim one withdrawal", ({ exit }) => ({ claim: exit })),
  paying("layer2:withdraw", "to claim all withdrawals", () => ({ claim: "all" })),
  paying("layer2:collect", "to pay out royalties", ({ royalties }) => ({ claim: royalties })),
  paying("layer2:fill-exit", "in BNB", ({ fast }) => ({ exit: fast })),
];
