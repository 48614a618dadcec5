import { BOB, BOBS_ACCOUNT, CAROL } from "../../../tasks/layer2/stockedLayer2";
import type { Scenario } from "../../harness/scenario";
import { AS_BOB, onSequencer, type Layer2Stage } from "./onSequencer";

const PRICE = { price: "0.125" };

async function offered({ run, item }: Layer2Stage): Promise<object> {
  await run("layer2:offer", { item, amount: "3", ...PRICE, ...AS_BOB });
  return { item, ...PRICE };
}

export const LAYER2_ACCOUNT_TASKS: readonly Scenario[] = [
  onSequencer("layer2:deposit", "of BNB for a new account", () => ({ amount: "1", to: CAROL })),
  onSequencer("layer2:deposit", "of COS, which opens a balance first", () => ({ amount: "5", asset: "COS" })),
  onSequencer("layer2:transfer", "of a whole balance", () => ({ amount: "2", to: BOB })),
  onSequencer("layer2:transfer", "to a new account", () => ({ amount: "0.25", to: CAROL })),
  onSequencer("layer2:withdraw", "to start a fast withdrawal", () => ({ amount: "0.5", fee: "0.01" })),
  onSequencer("layer2:change-owner", undefined, () => ({ to: CAROL })),
  onSequencer("layer2:grant-key", undefined, () => ({ key: CAROL, budget: "0.5" })),
  onSequencer("layer2:revoke-key", "of a key that has made an offer", async ({ run, item }) => {
    await run("layer2:grant-key", { key: CAROL, scope: "items", ...AS_BOB });
    await run("layer2:offer", { item, ...PRICE, from: CAROL, account: `${BOBS_ACCOUNT}` });
    return { key: CAROL, ...AS_BOB };
  }),
  onSequencer("layer2:lend", undefined, () => ({ percent: "10", to: BOB })),
  onSequencer("layer2:list-item", undefined, ({ item }) => ({ item })),
  onSequencer("layer2:offer", "which opens the market first", ({ item }) => ({ item, ...PRICE, ...AS_BOB })),
  onSequencer("layer2:buy", undefined, offered),
  onSequencer("layer2:collect", "to withdraw royalties", async (stage) => {
    await stage.run("layer2:buy", await offered(stage));
    return { item: stage.item };
  }),
];
