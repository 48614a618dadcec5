import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { id } from "ethers";
import { fileAt } from "../../../../protocol/files/cid";
import type { Scenario } from "../../harness/scenario";
import { DAY, onHome, type HomeStage } from "../home";

const PARCEL = { at: "0,-1" };
const COMPLAINT = { subject: fileAt(id("a file"), 1).cid, reason: "Stolen" };

function writeScene({ folder }: HomeStage): string {
  const path = join(folder, "scene.json");
  writeFileSync(path, JSON.stringify({ name: "Home", models: [], tables: [] }));
  return path;
}

export const WORLD_TASKS: readonly Scenario[] = [
  onHome("world:claim", { args: () => PARCEL }),
  onHome("world:build", {
    async args(stage) {
      await stage.run("world:claim", PARCEL);
      return { ...PARCEL, scene: writeScene(stage) };
    },
  }),
  onHome("world:collect", {
    async args({ run }) {
      await run("world:claim", PARCEL);
      return {};
    },
  }),
  onHome("files:pin", {
    async args(stage) {
      await stage.run("cos:pledge", { amount: "100", term: "open" });
      return { file: writeScene(stage) };
    },
  }),
  onHome("files:complain", { args: () => COMPLAINT }),
  onHome("files:respond", {
    async args({ run }) {
      await run("files:complain", COMPLAINT);
      return { complaint: "1", text: "It is mine" };
    },
  }),
  onHome("files:expire-complaint", {
    async args({ run }) {
      await run("files:complain", COMPLAINT);
      await time.increase(46 * DAY);
      return { complaint: "1" };
    },
  }),
];
