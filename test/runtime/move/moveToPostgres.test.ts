import { join } from "node:path";
import { whereMoved } from "../../../runtime/files/movedData";
import { moveToPostgres, type Move } from "../../../runtime/move/moveToPostgres";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";

describe("moveToPostgres", () => {
  it("keeps the SQLite file marked as migrated if the power fails after the migration [STORE-2]", () =>
    expectToSurvivePowerLoss({
      initial: false,
      async run(disk) {
        const move: Move = {
          path: join(disk.root, "relayer.sqlite"),
          postgres: "postgres://127.0.0.1/relayer",
          lock: () => ({ check: async () => undefined, copy: async () => "0 rows", release: () => undefined }),
        };
        await disk.writeFile(move.path, "");
        await disk.change(true, () => moveToPostgres([move], () => undefined, disk));
      },
      recover: async (root) => whereMoved(join(root, "relayer.sqlite")) !== undefined,
    }));
});
