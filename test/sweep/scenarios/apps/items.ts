import { remoteItemParameters } from "../../../../devnet/apps/items/linkItems";
import { idOf, params } from "../../../support/contracts/assets";
import type { Scenario } from "../../harness/scenario";
import { SENDER, onHome, scheduled, type HomeStage } from "../home";
import { SECOND_CHAIN, startSecondChain, type SecondChain } from "./secondChain";

const POTION = idOf("item", 1n);
const ITEM = { chain: `${SECOND_CHAIN}`, item: `${POTION}` };

async function scheduleLink(stage: HomeStage): Promise<{ readonly second: SecondChain; readonly link: object }> {
  const second = await startSecondChain(stage, remoteItemParameters(stage.deployment.deploymentFile));
  const args = { chain: ITEM.chain, target: second.node.url, otherDeployment: second.file };
  return { second, link: await scheduled(stage, "asset:link", args) };
}

/** Links the item bridge, and gives the sender some potions. */
async function linkBridge(stage: HomeStage): Promise<SecondChain> {
  const { second, link } = await scheduleLink(stage);
  await stage.run("asset:link", link);
  const { assets } = stage.deployment.games!;
  await assets.defineItem(1, params({}));
  await assets.mint(SENDER, POTION, 10);
  return second;
}

const transferTo = ({ node }: SecondChain): object => ({ ...ITEM, amount: "3", deadline: "+600", target: node.url });

/** Defines the scenario of a transfer. @param onStart Receives the target chain once it runs. */
export function bridging(onStart?: (second: SecondChain) => void): Scenario {
  return onHome("asset:bridge", {
    async args(stage) {
      const second = await linkBridge(stage);
      onStart?.(second);
      return transferTo(second);
    },
  });
}

export const ITEM_TASKS: readonly Scenario[] = [
  onHome("asset:link", { args: async (stage) => (await scheduleLink(stage)).link }),
  onHome("asset:limit", {
    async args(stage) {
      await linkBridge(stage);
      return scheduled(stage, "asset:limit", { ...ITEM, limit: "1500" });
    },
  }),
  onHome("asset:describe", { args: (stage) => linkBridge(stage).then(() => ITEM) }),
  bridging(),
  onHome("asset:reclaim", {
    async args(stage) {
      const second = await linkBridge(stage);
      const { transaction } = await stage.run<{ transaction: string }>("asset:bridge", transferTo(second));
      await second.acknowledge("failed");
      return { sent: transaction };
    },
  }),
];
